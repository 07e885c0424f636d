package import Crypto
internal import Synchronization

/// The names and lengths of a disk's chunks, in memory: about 40 bytes for each. Every upload asks
/// which chunks are stored, and the index on disk answers twenty times as slowly.
///
/// `ChunkStore` fills it at its start, and updates it after each change of the index. Any thread
/// may ask.
package final class ChunkInventory: Sendable {
    private struct Entry {
        let id: Digest
        var byteCount: UInt32
    }

    /// Chunks whose names begin alike. Small enough that an insertion moves little memory.
    private struct Bucket {
        /// Sorted by name.
        var entries: [Entry] = []
        var condemnations: [Digest: Condemnation] = [:]

        /// Where the chunk is, or would be inserted.
        func search(_ id: Digest) -> (place: Int, isFound: Bool) {
            var (low, high) = (0, entries.count)
            while low < high {
                let middle = (low + high) / 2
                if entries[middle].id < id { low = middle + 1 } else { high = middle }
            }
            return (low, low < entries.count && entries[low].id == id)
        }
    }

    private let buckets = Mutex([Bucket](repeating: Bucket(), count: 4096))

    private static func bucket(of id: Digest) -> Int {
        Int(id.bytes[0]) << 4 | Int(id.bytes[1]) >> 4
    }

    /// The lengths of chunks; nil for those that aren't stored, or are condemned.
    package func byteCounts(of ids: [Digest], at time: UInt64) -> [Int?] {
        buckets.withLock { buckets in
            ids.map { id in
                let number = Self.bucket(of: id)
                let (place, isFound) = buckets[number].search(id)
                guard isFound, buckets[number].condemnations[id]?.isInForce(at: time) != true else {
                    return nil
                }
                return Int(buckets[number].entries[place].byteCount)
            }
        }
    }

    func put(_ id: Digest, byteCount: UInt32, _ condemnation: Condemnation? = nil) {
        change(id) { bucket in
            bucket.condemnations[id] = condemnation
            let (place, isFound) = bucket.search(id)
            guard !isFound else { return bucket.entries[place].byteCount = byteCount }
            // Doubling would leave up to half of the memory unused.
            bucket.entries.reserveCapacity((bucket.entries.count + 16) & ~15)
            bucket.entries.insert(Entry(id: id, byteCount: byteCount), at: place)
        }
    }

    func remove(_ id: Digest) {
        change(id) { bucket in
            bucket.condemnations[id] = nil
            let (place, isFound) = bucket.search(id)
            if isFound { bucket.entries.remove(at: place) }
        }
    }

    private func change(_ id: Digest, _ body: (inout Bucket) -> Void) {
        buckets.withLock { body(&$0[Self.bucket(of: id)]) }
    }
}
