internal import Cluster
package import Schema
internal import Synchronization

/// Connects a node's report to its worker for background jobs, which starts after the node.
package final class JobReports: Sendable {
    private let source = Mutex<(@Sendable () async -> [JobWorkerReport])?>(nil)

    package func setSource(_ source: @escaping @Sendable () async -> [JobWorkerReport]) {
        self.source.withLock { $0 = source }
    }

    package func take() async -> [JobWorkerReport] { await source.withLock { $0 }?() ?? [] }
}

extension RunningNode {
    /// Only gateways run jobs, and not while they are drained.
    package var mayRunJobs: Bool {
        get async {
            let nodes = await replicas.tasks.reconciler?.map?.nodes ?? []
            guard let row = nodes.first(where: { $0.node == node })?.row else { return true }
            return row.roles.gateway && row.state != .drained
        }
    }
}
