internal import Synchronization

/// The memory budget for the `AncestorCache` of a server's shards. Each shard gets an equal part.
package final class AncestorCacheBudget: Sendable {
    /// The cache of decoded folders gets the memory budget divided by this number. The cache of
    /// encoded rows gets the rest.
    private static let messagesShare = 8
    /// The approximate memory for one folder, over all caches and both generations.
    private static let messageByteCount = 2 << 10

    private let countMax: Int
    private let byteCountMax: Int
    private let shardCount = Atomic(0)

    package init(byteCountMax: Int) {
        let messages = byteCountMax / Self.messagesShare
        countMax = messages / Self.messageByteCount
        self.byteCountMax = byteCountMax - messages
    }

    /// The number of folders that one shard may keep in each generation of each cache.
    package var countMaxOfShard: Int { max(1, countMax / shardCountNow) }

    /// The memory for one shard's encoded rows.
    package var byteCountMaxOfShard: Int { byteCountMax / shardCountNow }

    private var shardCountNow: Int { max(1, shardCount.load(ordering: .relaxed)) }

    func enter() { shardCount.add(1, ordering: .relaxed) }
    func leave() { shardCount.subtract(1, ordering: .relaxed) }
}
