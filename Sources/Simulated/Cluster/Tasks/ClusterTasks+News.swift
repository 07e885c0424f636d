package import Raft
internal import Replication
package import Schema

// Tells nodes outside a shard which of its drives have changed, for the listeners of their
// `DriveWatch`.
//
// 1. The leader sends news at once, but at most once a tick. Further changes wait for the next
//    tick.
// 2. A node may have missed news after a change of the leader, of its link or of the membership. It
//    is then told that any drive may have changed.
extension ClusterTasks {
    struct News {
        /// For each shard led here, the nodes that have missed no news.
        fileprivate var informed: [UInt64: NodeSet] = [:]
        /// Shards whose news was sent in this tick, and shards that wait for the next: (1).
        fileprivate var sent: Set<UInt64> = []
        fileprivate var due: Set<UInt64> = []
    }

    package nonisolated func heard(_ news: GroupNews) { watch?.hear(news) }

    package nonisolated func linked(_ node: NodeID) {
        assumeIsolated { tasks in
            for shard in Array(tasks.news.informed.keys) {
                tasks.news.informed[shard]?.remove(node)
                tasks.news.due.insert(shard)
            }
        }
    }

    /// This node has become the leader: (2).
    func beginNews(of shard: UInt64) { news.informed[shard] = nil }

    func sendDueNews() {
        let due = news.due.sorted()
        (news.sent, news.due) = ([], [])
        for shard in due { sendNews(of: shard) }
    }

    func sendNews(of shard: UInt64) {
        guard let watch, GroupMachines.hasDrives(shard) else { return }
        guard news.sent.insert(shard).inserted else {
            news.due.insert(shard)
            return
        }
        let (latest, informed) = (watch.takeNews(of: shard), news.informed[shard] ?? [])
        news.informed[shard] = host.assumeIsolated { host in
            guard host.leads(shard), let status = host.status(of: shard) else { return nil }
            let outside = host.peersReached.subtracting(
                status.membership.configuration.incoming.voters)
            for node in outside {
                if let news = informed.contains(node) ? latest : GroupNews() {
                    host.send(news, to: node)
                }
            }
            return outside
        }
    }
}
