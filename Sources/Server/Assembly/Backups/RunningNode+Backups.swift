package import Backup
internal import Cluster
package import Crypto
internal import Placement
internal import Replication
package import Schema
internal import Storage
package import World

// What scheduled backups need from their node.
extension RunningNode {
    /// The schedule of this node's region, from its replica, which may be stale. Nil if it can't be
    /// read.
    package func backupSchedule() async -> BackupScheduleAnswer? {
        let own = try? await LocalControlClient(replicas).queryLocal(.node(NodeQuery(node: node)))
        guard case .nodes(let found) = own, let row = found.nodes.first?.row else { return nil }
        return await backupSchedule(of: row.region)
    }

    package func backupSchedule(of region: UInt32?) async -> BackupScheduleAnswer? {
        let answer = try? await LocalControlClient(replicas).queryLocal(
            .backupSchedule(BackupScheduleQuery(region: region)))
        guard case .backupSchedule(let schedule) = answer else { return nil }
        return schedule
    }

    package func backupHealth() async -> BackupHealth? { await health(of: backupSchedule()) }

    package func health(of schedule: BackupScheduleAnswer?) async -> BackupHealth? {
        let nodes = await replicas.tasks.reconciler?.map?.nodes ?? []
        return schedule.map { BackupHealth($0, at: date, among: nodes) }
    }

    /// The backups of each region that can hold drives. Empty if there is only the default region.
    package func backupHealth(of regions: RegionTable) async -> [(
        name: String, health: BackupHealth?
    )] {
        guard regions.regions.contains(where: \.isReady) else { return [] }
        var all: [(name: String, health: BackupHealth?)] = []
        for region in regions.numbers where regions[region]?.isReady != false {
            all.append((regions.name(of: region), await health(of: backupSchedule(of: region))))
        }
        return all
    }

    /// The chunks that the nodes of this region report as lost, also those of deleted files.
    package func lostChunks() async -> Set<Digest> {
        let members = await storage.client.view?.current.members.map(\.node) ?? []
        let reports = await storage.client.problems(of: Set(members + [node])).values
        let lost = reports.compactMap(\.storage).flatMap { $0.lost + $0.lostRetained }
        return Set(lost.compactMap { Digest(hex: $0) })
    }

    /// See `StorageMaintenance.restoreLostChunks`.
    package func restoreLostChunks(
        reported: Set<Digest>, from backups: @Sendable (Digest) async throws -> [UInt8]?
    ) async throws -> Int {
        try await storage.maintenance.restoreLostChunks(reported: reported.sorted(), from: backups)
    }

    /// The addresses for native clients, beginning with this node's.
    package func adminAddresses() async -> [Endpoint] {
        let others = await replicas.tasks.reconciler?.map?.nodes.filter {
            $0.row.state == .active && $0.node != node
        }
        return [settings.advertised(nativeEndpoint)]
            + (others ?? []).compactMap(\.row.addressForClients)
    }

    package var leadsControlGroup: Bool {
        get async { await replicas.look { $0.leads(StateMachineFactory.control) } }
    }
}
