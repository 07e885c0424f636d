internal import KeyValue

/// The hashes of recently changed pairs. The digest of a state needs the old hash of each changed
/// pair; without this cache it would be read from the store.
///
/// The cache has two halves, and the older one is dropped as a whole.
struct KeyValueHashCache {
    private struct Generation {
        var keys = KeyTable()
        var known: [CachedKeyValueHash] = []

        var byteCount: Int {
            keys.byteCount + MemoryLayout<CachedKeyValueHash>.stride * known.count
        }

        subscript(key: RawSpan) -> CachedKeyValueHash? {
            keys.number(of: key).map { known[$0] }
        }
    }

    private var newer = Generation()
    private var older = Generation()

    /// The memory used by the cache's newer generation. The older generation is about as large.
    var byteCountNewer: Int { newer.byteCount }

    subscript(key: RawSpan) -> CachedKeyValueHash? { newer[key] ?? older[key] }

    /// Caches the hash of a written pair. Unless the pair `isWorthCaching`, only an existing cache
    /// item is updated.
    mutating func keep(_ known: CachedKeyValueHash, of key: RawSpan, isWorthCaching: Bool) {
        if !isWorthCaching, self[key] == nil { return }
        let number = newer.keys.add(key)
        if number == newer.known.count {
            newer.known.append(known)
        } else {
            newer.known[number] = known
        }
    }

    /// Drops the cache's older generation. Only hashes that were added since the last call remain.
    mutating func age() {
        older = newer
        newer = Generation()
    }
}
