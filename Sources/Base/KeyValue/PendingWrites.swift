/// Unwritten changes on top of a store. A state machine that applies many commands in one batch
/// reads through this type, and so sees the changes of earlier commands.
///
/// The type is copy-on-write: the first change to a copy duplicates all pending changes.
package struct PendingWrites: StoreReader {
    private let base: any StoreReader
    private var changes = ChangedRows()

    package init(on base: any StoreReader) {
        self.base = base
    }

    /// The size of all changes since the last reset, including overwritten ones.
    package var byteCount: Int { changes.byteCount }
    package var isEmpty: Bool { changes.isEmpty }

    package mutating func put(_ key: [UInt8], _ value: [UInt8]) {
        ensureUnique()
        changes.put(key, value)
    }

    package mutating func remove(_ key: [UInt8]) {
        ensureUnique()
        changes.remove(key)
    }

    private mutating func ensureUnique() {
        if !isKnownUniquelyReferenced(&changes) { changes = changes.copy() }
    }

    /// Removes the rows in the range one by one, unlike `WriteBatch.removeAll(in:)`.
    package mutating func removeAll(in range: KeyRange) throws(StoreError) {
        for pair in try pairs(in: range) { remove(pair.key) }
    }

    package func add(to batch: inout WriteBatch) {
        changes.add(to: &batch)
    }

    /// Writes the changes to the underlying store, and clears them here.
    package mutating func write(to store: any Store) throws(StoreError) {
        var batch = WriteBatch()
        add(to: &batch)
        try store.write(batch)
        removeAll()
    }

    /// Applies the pending changes to `state` instead of the underlying store.
    package func add(to state: inout some StateMachineRows) throws(StoreError) {
        try changes.add(to: &state)
    }

    /// Clears the changes. Call this after they have been written.
    package mutating func removeAll() {
        if isKnownUniquelyReferenced(&changes) {
            changes.removeAll()
        } else {
            changes = ChangedRows()
        }
    }

    package func read(_ key: [UInt8]) throws(StoreError) -> [UInt8]? {
        try changes.read(key, over: base)
    }

    package func read<Result>(
        _ key: RawSpan, _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        try changes.read(key, over: base, body)
    }

    package func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        try changes.scan(range, descending: descending, over: base, body)
    }
}
