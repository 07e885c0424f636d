internal import KeyValue

/// The hashes of recently written pairs. The digest of a state needs the old hash of each changed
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

    /// The memory of the newer half. The older half was about as large when it was the newer one.
    var byteCountNewer: Int { newer.byteCount }

    subscript(key: RawSpan) -> CachedKeyValueHash? { newer[key] ?? older[key] }

    /// Remembers a written pair. With `isKnownElsewhere`, it only updates an existing item.
    mutating func keep(_ known: CachedKeyValueHash, of key: RawSpan, isKnownElsewhere: Bool) {
        if isKnownElsewhere, self[key] == nil { return }
        let number = newer.keys.add(key)
        if number == newer.known.count {
            newer.known.append(known)
        } else {
            newer.known[number] = known
        }
    }

    /// Drops the older half. Only hashes that were added since the last call remain.
    mutating func age() {
        older = newer
        newer = Generation()
    }
}
