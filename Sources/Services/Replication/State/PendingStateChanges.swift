internal import KeyValue

/// A pair's hash or its absence, known without reading the store.
enum CachedKeyValueHash: Sendable {
    case pair(KeyValueHash)
    /// The pair doesn't exist.
    case nothing
}

/// The latest change of each pair.
///
/// Keys and values are stored contiguously in reused memory, and are found by hash. So a change
/// needs no allocation and no ordered search. Keys are sorted only for range scans, and for the
/// write to the store. Large values, such as the contents of small files, aren't copied.
struct PendingStateChanges: ChangedRowValues, Sendable {
    private struct Change {
        var known: CachedKeyValueHash
        /// The offset in `values`, or the index in `largeValues` if the value is large.
        var valueStart: Int
        /// A new value of at most this size overwrites the old one in place.
        var valueByteCount: Int
        /// Whether `KeyValueHashCache` should keep the pair's hash after it is written.
        var isWorthCaching: Bool

        var isLarge: Bool { valueByteCount >= 1 << 10 }
    }

    private var keys = SortedKeys()
    private var values: [UInt8] = []
    private var largeValues: [[UInt8]] = []
    private var byteCountLarge = 0
    /// The changes, indexed by the number that each key was given when it was added.
    private var changes: [Change] = []

    var isEmpty: Bool { changes.isEmpty }

    /// The memory in use.
    var byteCount: Int {
        keys.byteCount + values.count + byteCountLarge + MemoryLayout<Change>.stride * changes.count
    }

    mutating func put(
        _ key: RawSpan, _ value: [UInt8], hash: KeyValueHash, isWorthCaching: Bool
    ) {
        let number = keys.add(key)
        var change = Change(
            known: .pair(hash), valueStart: values.count, valueByteCount: value.count,
            isWorthCaching: isWorthCaching)
        let old = number < changes.count ? changes[number] : nil
        if change.isLarge {
            if let old, old.isLarge {
                change.valueStart = old.valueStart
                largeValues[old.valueStart] = value
                byteCountLarge -= old.valueByteCount
            } else {
                change.valueStart = largeValues.count
                largeValues.append(value)
            }
            byteCountLarge += value.count
        } else if let old, !old.isLarge, value.count <= old.valueByteCount {
            change.valueStart = old.valueStart
            values.replaceSubrange(old.valueStart..<(old.valueStart + value.count), with: value)
        } else {
            values += value
        }
        keep(change, number)
    }

    mutating func remove(_ key: RawSpan) {
        let number = keys.add(key)
        keep(
            Change(known: .nothing, valueStart: 0, valueByteCount: 0, isWorthCaching: true),
            number)
    }

    private mutating func keep(_ change: Change, _ number: Int) {
        if number == changes.count { changes.append(change) } else { changes[number] = change }
    }

    // MARK: Reading

    func known(_ key: RawSpan) -> CachedKeyValueHash? {
        keys.number(of: key).map { changes[$0].known }
    }

    /// Calls `body` with a change's value. Returns nil if the pair was removed.
    func withValue<Result>(_ number: Int, _ body: (RawSpan) -> Result) -> Result? {
        let change = changes[number]
        guard case .pair = change.known else { return nil }
        if change.isLarge {
            let value = largeValues[change.valueStart]
            return unsafe body(value.span.bytes)
        }
        let end = change.valueStart + change.valueByteCount
        return unsafe body(values.span.bytes.extracting(change.valueStart..<end))
    }

    /// Scans `base` with the changes on top. The changes must be sorted.
    func scan(
        _ range: KeyRange, descending: Bool, over base: any StoreReader,
        _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        try keys.scan(range, descending: descending, of: self, over: base, body)
    }

    var unsortedCount: Int { keys.unsortedCount }

    mutating func sort() { keys.sort() }

    func read<Result>(
        _ key: RawSpan, over base: any StoreReader, _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        guard let number = keys.number(of: key) else { return try base.read(key, body) }
        return withValue(number, body)
    }

    // MARK: Writing out

    /// Adds the changes to a write batch in key order. They must have been sorted first.
    func add(to batch: inout WriteBatch) {
        for number in keys.order {
            keys.withKey(number) { key in
                if changes[number].isLarge {
                    batch.put(key, sharing: largeValues[changes[number].valueStart])
                } else if withValue(number, { batch.put(key, $0) }) == nil {
                    batch.remove(key)
                }
            }
        }
    }

    /// Removes the changes, and saves their hashes in `hashes`. Keeps the memory.
    mutating func removeAll(keeping hashes: inout KeyValueHashCache) {
        for (number, change) in changes.enumerated() {
            keys.withKey(number) {
                hashes.keep(change.known, of: $0, isWorthCaching: change.isWorthCaching)
            }
        }
        keys.removeAll()
        values.removeAll(keepingCapacity: true)
        largeValues.removeAll(keepingCapacity: true)
        byteCountLarge = 0
        changes.removeAll(keepingCapacity: true)
    }
}

/// A read-only view of fixed changes on top of a store.
struct OverlayStore: StoreReader {
    /// The changes, which must be sorted.
    let changes: PendingStateChanges
    let base: any StoreReader

    func read<Result>(_ key: RawSpan, _ body: (RawSpan) -> Result) throws(StoreError) -> Result? {
        try changes.read(key, over: base, body)
    }

    func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        try changes.scan(range, descending: descending, over: base, body)
    }
}
