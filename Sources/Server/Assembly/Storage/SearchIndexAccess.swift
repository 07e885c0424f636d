internal import Cluster
internal import Raft
internal import Replication
package import Schema
internal import Storage
internal import Synchronization

/// How a node reaches its search indexes, which start after it.
package struct SearchIndexAccess: Sendable {
    let answer: @Sendable ([UInt8]) async -> [UInt8]?
    let manage: @Sendable (ClientSearchIndexes) async throws -> SearchIndexReport
    package let problem: @Sendable () -> String?
    package let lag: @Sendable () -> SearchLag

    package init(
        answer: @escaping @Sendable ([UInt8]) async -> [UInt8]?,
        manage: @escaping @Sendable (ClientSearchIndexes) async throws -> SearchIndexReport,
        problem: @escaping @Sendable () -> String?, lag: @escaping @Sendable () -> SearchLag
    ) {
        self.answer = answer
        self.manage = manage
        self.problem = problem
        self.lag = lag
    }
}

extension RunningNode {
    package func serve(_ indexes: SearchIndexAccess) async {
        storage.searchIndexes.withLock { $0 = indexes }
        await storage.disk.setIndexService(indexes.answer)
    }

    /// The active gateways that aren't lost, and those of them without a connection to this node.
    package func indexingGateways() async -> (
        all: [UInt64], unreachable: Set<UInt64>, regions: [UInt64: UInt32]
    ) {
        guard let reconciler = await replicas.tasks.reconciler else { return ([], [], [:]) }
        let lost = reconciler.lostNodes(at: now)
        let all = (reconciler.map?.nodes ?? []).filter {
            $0.row.state == .active && $0.row.roles.gateway && !lost.contains($0.node)
        }.map(\.node)
        var regions: [UInt64: UInt32] = [:]
        for item in reconciler.map?.nodes ?? [] { regions[item.node] = item.row.region }
        let connected = await replicas.look { $0.connectedPeers }
        return (all, Set(all.filter { $0 != node && !connected.contains(NodeID($0)) }), regions)
    }
}

extension NodeStorage {
    func answer(_ request: ClientSearchIndexes) async -> ClientAnswerBody {
        guard let indexes = searchIndexes.withLock({ $0 }) else {
            return .refused(.notDone(.notNow, "the node is starting", retryAfter: .seconds(1)))
        }
        do { return .searchIndexes(try await indexes.manage(request)) } catch {
            return .refused(.notDone(.notNow, "\(error)"))
        }
    }
}
