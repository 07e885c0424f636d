internal import Synchronization

/// The memory budget for the `AncestorCache` of a server's shards. Each shard gets an equal part.
package final class AncestorCacheBudget: Sendable {
    /// The cache of decoded folders gets the memory budget divided by this number. So does the
    /// cache of small files, up to `contentByteCountLimit`. The cache of encoded rows gets the rest.
    private static let messagesShare = 8
    /// The system's page cache has the small files too, so only the hottest need a second copy.
    private static let contentByteCountLimit = 32 << 20
    /// The approximate memory for one folder and one listed child, over all caches and both
    /// generations.
    private static let messageByteCount = 2 << 10

    private let countMax: Int
    private let byteCountMax: Int
    private let contentByteCountMax: Int
    private let shardCount = Atomic(0)

    package init(byteCountMax: Int) {
        let messages = byteCountMax / Self.messagesShare
        countMax = messages / Self.messageByteCount
        contentByteCountMax = min(messages, Self.contentByteCountLimit)
        self.byteCountMax = byteCountMax - messages - contentByteCountMax
    }

    /// The number of folders that one shard may keep in each generation of each cache.
    package var countMaxOfShard: Int { max(1, countMax / shardCountNow) }

    /// The memory for one shard's encoded rows.
    package var byteCountMaxOfShard: Int { byteCountMax / shardCountNow }

    /// The memory for the bytes of one shard's small files.
    package var contentByteCountMaxOfShard: Int { contentByteCountMax / shardCountNow }

    private var shardCountNow: Int { max(1, shardCount.load(ordering: .relaxed)) }

    func enter() { shardCount.add(1, ordering: .relaxed) }
    func leave() { shardCount.subtract(1, ordering: .relaxed) }
}
