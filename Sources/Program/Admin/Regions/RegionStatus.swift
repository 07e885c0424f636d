internal import Backup
internal import Cluster
internal import CommandLine
internal import JSON
internal import Schema

/// What a region has, and what it still needs.
struct RegionStatus: Sendable {
    let name: String
    /// Nil for the default region.
    let row: RegionRow?
    let nodes: [ClusterNodeInfo]
    let shards: [UInt64]
    let backups: BackupHealth?

    static func all(
        of table: RegionTable, _ nodes: [ClusterNodeInfo], _ shards: [ShardInfo],
        _ cluster: ClusterConnection
    ) async -> [RegionStatus] {
        let shards = shards.filter { $0.shard != StateMachineFactory.control }
        var all: [RegionStatus] = []
        for region in table.numbers {
            all.append(
                RegionStatus(
                    name: table.name(of: region), row: table[region],
                    nodes: nodes.inRegion(region).filter { $0.row.state != .removed },
                    shards: shards.filter { $0.row.region == region }.map(\.shard),
                    backups: (try? await cluster.backupSchedule(of: region)).map {
                        BackupHealth($0, among: nodes)
                    }))
        }
        return all
    }

    var isReady: Bool { row?.isReady != false }

    /// Whether the region was only named, perhaps by mistake.
    var isUnused: Bool { !isReady && nodes.isEmpty }

    private var state: String { isReady ? "ready" : isUnused ? "unused" : "starting" }

    var advice: [String] {
        var advice: [String] = []
        let roles = nodes.filter { $0.row.state == .active }.flatMap(\.row.roles.list)
        let missing = Role.allCases.filter { !roles.contains($0) }
        if !missing.isEmpty {
            advice.append(
                "no active node has the role \(missing.map(\.rawValue).joined(separator: " or ")); "
                    + "run `cairn admin node add --region \(name)`")
        } else if let count = row?.pendingSlotCount, count > 0 {
            advice.append(
                "\(count) slots have yet to move there, which needs `shard.auto` and all nodes healthy"
            )
        }
        // The status reports the default region's backups by itself.
        if row != nil { advice += (backups?.problems ?? []).map { Terminal.escaped($0) } }
        return advice.map { "region \(name): \($0)" }
    }

    var columns: [String] {
        [
            name, state, nodes.map { "\($0.node)" }.joined(separator: " "),
            shards.map { "\($0)" }.joined(separator: " "), backups?.state.rawValue ?? "",
        ]
    }

    /// The line for `cairn admin status`.
    func summary(_ groups: [ClusterStatus.Group]) -> String {
        if isUnused { return "Region \(name): unused" }
        let isDown = isReady && groups.contains { shards.contains($0.number) && $0.leader == nil }
        return
            "Region \(name): \(isDown ? "degraded" : state), with nodes \(nodes.map(\.node)); backups: "
            + (backups?.row.destination?.location ?? "not scheduled")
    }

    var json: JSONValue {
        object([
            ("region", .string(name)), ("state", .string(state)),
            ("nodes", array(nodes.map { JSONValue(number($0.node)) })),
            ("shards", array(shards.map { JSONValue(number($0)) })),
            ("backups", backups?.json.content ?? .null),
            ("advice", array(advice.map { JSONValue(.string($0)) })),
        ])
    }
}

extension ClusterStatus {
    /// Why the cluster isn't healthy, if a region's backups are the reason.
    var regionAlarm: String? {
        layout.regions.compactMap { region in
            region.backups?.alarm.map { "\($0) in region \(region.name)" }
        }.first
    }

    var regionAdvice: [String] {
        let regions = layout.regions.filter { !$0.isUnused }
        let hasBackups = regions.contains { $0.backups?.row.destination != nil }
        let forgotten = regions.filter { hasBackups && $0.isReady && $0.backups?.state == .off }
        return regions.flatMap(\.advice)
            + forgotten.map {
                "region \($0.name): no scheduled backup has its drives; run `cairn admin backup "
                    + "schedule set --data-region \($0.name)`"
            }
    }

    /// Refuses to let a node leave if no other node of its region can take over its roles.
    func requireSuccessor(of node: ClusterNodeInfo) throws {
        guard node.row.state == .active,
            let region = layout.regions.first(where: { $0.row?.number == node.row.region })
        else { return }
        let roles = region.nodes.filter { $0.node != node.node && $0.row.state == .active }
            .flatMap(\.row.roles.list)
        guard let role = node.row.roles.list.first(where: { !roles.contains($0) }) else { return }
        throw AdminCommands.Refused(
            description: "node \(node.node) is the last \(role.rawValue) node of region "
                + "\(region.name); add another first (`cairn admin node add --region \(region.name)`)"
        )
    }
}
