package import Crypto
internal import Synchronization

/// An in-memory table of the hashes and sizes of a disk's chunks, about 60 bytes each. Every upload
/// checks which chunks are stored, and this check needs neither the disk nor a blocking lane.
///
/// `ChunkStore` fills the table at startup, and updates it after each change of the index. Queries
/// are thread-safe.
package final class ChunkInventory: Sendable {
    private struct Entry {
        let id: Digest
        var byteCount: UInt32
    }

    /// The chunks of one partition. Small enough that an insertion moves little memory.
    private struct Bucket {
        /// The entries, sorted by hash.
        var entries: [Entry] = []
        var condemnations: [Digest: DeletionMark] = [:]

        /// Estimates the chunk's position in the sorted entries by interpolation, since hashes are
        /// uniformly distributed.
        func guess(_ id: Digest) -> Int {
            let fraction = (Int(id.bytes[1]) & 15) << 16 | Int(id.bytes[2]) << 8 | Int(id.bytes[3])
            return (fraction * entries.count) >> 20
        }

        /// Finds the chunk's position in the sorted entries, or its insertion point. The search
        /// starts at an interpolated estimate.
        func search(_ id: Digest) -> (place: Int, isFound: Bool) {
            var (low, high) = (0, entries.count)
            var (middle, step) = (guess(id), 1)
            while low < high {
                if !(low..<high).contains(middle) { (middle, step) = ((low + high) / 2, 0) }
                if entries[middle].id < id {
                    (low, middle) = (middle + 1, middle + step)
                } else {
                    (high, middle) = (middle, middle - step)
                }
                step *= 2
            }
            return (low, low < entries.count && entries[low].id == id)
        }

        func byteCount(of id: Digest, guessed: Entry?, at time: UInt64) -> Int? {
            guard condemnations[id]?.isActive(at: time) != true else { return nil }
            if let guessed, guessed.id == id { return Int(guessed.byteCount) }
            let (place, isFound) = search(id)
            return isFound ? Int(entries[place].byteCount) : nil
        }
    }

    private let buckets = Mutex(
        [Bucket](repeating: Bucket(), count: PartitionDigests.partitionCount))

    /// The lengths of chunks; nil for those that are absent, damaged, or marked for deletion.
    package func byteCounts(of ids: [Digest], at time: UInt64) -> [Int?] {
        buckets.withLock { buckets in
            // Each lookup misses the processor's cache twice. In these two short loops, the misses of
            // many lookups overlap.
            let guesses = ids.map { buckets[PartitionDigests.partition(of: $0)].guess($0) }
            let guessed = zip(ids, guesses).map { id, guess in
                let number = PartitionDigests.partition(of: id)
                return guess < buckets[number].entries.count ? buckets[number].entries[guess] : nil
            }
            return zip(ids, guessed).map { id, entry in
                buckets[PartitionDigests.partition(of: id)].byteCount(
                    of: id, guessed: entry, at: time)
            }
        }
    }

    /// Whether the chunk is stored, even if it is marked for deletion.
    package func contains(_ id: Digest) -> Bool {
        buckets.withLock { $0[PartitionDigests.partition(of: id)].search(id).isFound }
    }

    package func isDamaged(_ id: Digest) -> Bool {
        buckets.withLock { $0[PartitionDigests.partition(of: id)].condemnations[id] == .damaged }
    }

    func put(_ id: Digest, byteCount: UInt32, _ condemnation: DeletionMark? = nil) {
        change(id) { bucket in
            bucket.condemnations[id] = condemnation
            let (place, isFound) = bucket.search(id)
            guard !isFound else { return bucket.entries[place].byteCount = byteCount }
            // Grow the array in small steps: doubling would leave up to half of its memory unused.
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
        buckets.withLock { body(&$0[PartitionDigests.partition(of: id)]) }
    }
}
