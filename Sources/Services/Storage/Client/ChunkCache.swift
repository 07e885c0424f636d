package import Crypto
internal import Synchronization
internal import World

/// The chunks that a gateway has served repeatedly in the last seconds. Thread-safe.
///
/// 1. An entry was verified when it was read, and never changes: a hash names one content.
/// 2. An entry proves neither that the chunk is stored nor that a caller may read it. So only
///    downloads look here, after the shard has answered with the file's chunks.
/// 3. The buffers take at most `byteCountMax` bytes. Entries without a recent hit leave first.
/// 4. A chunk enters at its second read, so that copying a whole tree evicts nothing.
/// 5. `StorageClient` empties the cache `cacheTime` after the first entry. So an idle node holds no
///    chunks, and a popular chunk is still verified again and again.
package final class ChunkCache: Sendable {
    private struct Entry {
        let bytes: ChunkBytes
        var wasHit = false
    }

    private struct State {
        var entries: [Digest: Entry] = [:]
        /// The keys of `entries`, in the order in which eviction visits them.
        var queue: [Digest] = []
        var byteCount = 0
        /// The fingerprints of chunks that were read lately, by slot (invariant 4).
        var seen = [UInt16](repeating: 0, count: 1 << 12)
    }

    private let byteCountMax: Int
    private let state = Mutex(State())

    init(byteCountMax: Int) { self.byteCountMax = byteCountMax }

    /// The size of the largest file whose chunks belong here. A larger one would evict too much.
    package var fileByteCountMax: Int { byteCountMax / 4 }

    var byteCount: Int { state.withLock { $0.byteCount } }

    /// Returns a range of a chunk, or nil if it isn't cached. The caller must not change the buffer.
    package func bytes(_ range: Range<Int>, of id: Digest) -> ChunkBytes? {
        let whole = state.withLock { state in
            state.entries[id]?.wasHit = true
            return state.entries[id]?.bytes
        }
        guard let whole, range.upperBound <= whole.byteCount else { return nil }
        let start = whole.range.lowerBound + range.lowerBound
        return ChunkBytes(buffer: whole.buffer, range: start..<start + range.count)
    }

    /// Notes that a whole chunk was read and verified, and keeps it unless that was its first read.
    /// Returns whether it has entered an empty cache (invariant 5).
    @discardableResult func offer(_ bytes: ChunkBytes, of id: Digest) -> Bool {
        let cost = bytes.buffer.capacity
        let slot = Int(id.bytes[2] & 15) << 8 | Int(id.bytes[3])
        let fingerprint = UInt16(id.bytes[4] | 128) << 8 | UInt16(id.bytes[5])
        return state.withLock { state in
            guard exchange(&state.seen[slot], with: fingerprint) == fingerprint,
                cost <= byteCountMax, state.entries[id] == nil
            else { return false }
            let wasEmpty = state.entries.isEmpty
            while state.byteCount + cost > byteCountMax {
                let oldest = state.queue.removeFirst()
                if state.entries[oldest]?.wasHit == true {
                    state.entries[oldest]?.wasHit = false
                    state.queue.append(oldest)
                } else if let evicted = state.entries.removeValue(forKey: oldest) {
                    state.byteCount -= evicted.bytes.buffer.capacity
                }
            }
            state.entries[id] = Entry(bytes: bytes)
            state.queue.append(id)
            state.byteCount += cost
            return wasEmpty
        }
    }

    func removeAll() { state.withLock { $0 = State(seen: $0.seen) } }
}
