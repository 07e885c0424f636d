package import Raft
internal import Replication
package import Schema

// Notifies nodes outside a shard of changes to its drives, for the listeners of their `DriveChangeNotifier`.
//
// 1. The leader sends a notification at once, but at most once a tick. Further changes wait for the
//    next tick.
// 2. A node may have missed notifications after a change of the leader, of its connection or of the
//    membership. It is then told that any drive may have changed.
// 3. Nodes with only the storage role rarely have listeners. They are told the same, at most once a
//    second.
extension ClusterBackgroundTasks {
    struct NotificationState {
        /// For each shard led here, the nodes that have missed no notification.
        fileprivate var informed: [UInt64: NodeSet] = [:]
        /// Shards whose notification was sent in this tick, and shards that wait for the next tick
        /// (invariant 1).
        fileprivate var sent: Set<UInt64> = []
        fileprivate var due: Set<UInt64> = []
        /// Whether storage nodes wait for a notification, and the first tick for it (invariant 3).
        fileprivate var storage = (isDue: false, tick: 0)
    }

    package nonisolated func heard(_ news: ChangeNotification) { watch?.hear(news) }

    package nonisolated func linked(_ node: NodeID) {
        assumeIsolated { tasks in
            for shard in Array(tasks.news.informed.keys) {
                tasks.news.informed[shard]?.remove(node)
                tasks.news.due.insert(shard)
            }
        }
    }

    /// Called when this node becomes a shard's leader. Other nodes may have missed notifications
    /// (invariant 2).
    func resetNotifications(of shard: UInt64) { news.informed[shard] = nil }

    func sendDueNotifications() {
        let due = news.due.sorted()
        (news.sent, news.due) = ([], [])
        for shard in due { sendNotification(of: shard) }
        let (tick, storageNodes) = (host.assumeIsolated { $0.tick }, reconciler?.storageNodes ?? [])
        guard news.storage.isDue, tick >= news.storage.tick else { return }
        news.storage = (false, tick + Self.pauseTicks)
        host.assumeIsolated { host in
            for node in storageNodes.sorted() { host.send(ChangeNotification(), to: node) }
        }
    }

    func sendNotification(of shard: UInt64) {
        guard let watch, StateMachineFactory.hasDrives(shard) else { return }
        guard news.sent.insert(shard).inserted else {
            news.due.insert(shard)
            return
        }
        let (latest, informed) = (watch.takeNotification(of: shard), news.informed[shard] ?? [])
        let storageNodes = reconciler?.storageNodes ?? []
        news.informed[shard] = host.assumeIsolated { host in
            guard host.leads(shard), let status = host.status(of: shard) else { return nil }
            let voters = status.membership.configuration.incoming.voters
            let outside = NodeSet(
                host.connectedPeers.filter { !voters.contains($0) && !storageNodes.contains($0) })
            for node in outside {
                if let news = informed.contains(node) ? latest : ChangeNotification() {
                    host.send(news, to: node)
                }
            }
            return outside
        }
        if news.informed[shard] != nil { news.storage.isDue = true }
    }
}
