/// The latest change of each row, and a view of a store with these changes on top.
///
/// Changes are found by hash, and keys are sorted only when a range is scanned. The memory is kept
/// for reuse after `removeAll`.
///
/// This is a class, because copies are rarely wanted. `PendingWrites` adds value semantics.
package final class ChangedRows {
    /// The state is one struct, so that a change needs one exclusivity check instead of five.
    private struct Rows {
        var keys = SortedKeys()
        /// The new value of each changed key, by the key's index; nil for a removed row.
        var values: [[UInt8]?] = []
        /// For each changed key, by its index: whether the key is absent from the underlying store.
        var areNew: [Bool] = []
        var byteCount = 0

        mutating func change(_ key: [UInt8], _ value: [UInt8]?, isNew: Bool = false) {
            byteCount += key.count + (value?.count ?? 0)
            let number = unsafe keys.add(key.span.bytes)
            if number == values.count {
                values.append(value)
                areNew.append(isNew)
            } else {
                values[number] = value
            }
        }

        mutating func removeAll() {
            keys.removeAll()
            values.removeAll(keepingCapacity: true)
            areNew.removeAll(keepingCapacity: true)
            byteCount = 0
        }
    }

    private var rows = Rows()

    package init() {}

    package var isEmpty: Bool { rows.values.isEmpty }
    package var count: Int { rows.values.count }
    /// The size of all changes since the last `removeAll`, including overwritten ones.
    package var byteCount: Int { rows.byteCount }

    package func put(_ key: [UInt8], _ value: [UInt8]) { rows.change(key, value) }

    /// Adds a row. The key must be absent both here and in the underlying store.
    package func insert(_ key: [UInt8], _ value: [UInt8]) { rows.change(key, value, isNew: true) }

    package func remove(_ key: [UInt8]) { rows.change(key, nil) }

    /// Discards all changes. Frees the memory if there were more than `countKept` rows.
    package func removeAll(countKept: Int = .max) {
        guard !isEmpty else { return }
        if count <= countKept { rows.removeAll() } else { rows = Rows() }
    }

    package func hasKey(where predicate: ([UInt8]) -> Bool) -> Bool {
        rows.values.indices.contains { predicate(rows.keys.key($0)) }
    }

    package func copy() -> ChangedRows {
        let copy = ChangedRows()
        copy.rows = rows
        return copy
    }

    // MARK: Writing out

    /// Applies the changes to `state`, in the order in which their keys were first changed.
    package func add(to state: inout some StateMachineRows) throws(StoreError) {
        let rows = rows
        for number in rows.values.indices {
            let key = rows.keys.key(number)
            switch rows.values[number] {
            case let value? where rows.areNew[number]: try state.insert(key, value)
            case let value?: try state.put(key, value)
            case nil where rows.areNew[number]: break
            case nil: try state.remove(key)
            }
        }
    }

    /// Adds the changes to `batch`, in key order.
    package func add(to batch: inout WriteBatch) {
        rows.keys.sort()
        let rows = rows
        for number in rows.keys.order {
            rows.keys.withKey(number) { key in
                if let value = rows.values[number] {
                    unsafe batch.put(key, value.span.bytes)
                } else {
                    batch.remove(key)
                }
            }
        }
    }

    // MARK: Reading

    package func read(_ key: [UInt8], over base: any StoreReader) throws(StoreError) -> [UInt8]? {
        guard !isEmpty, let number = unsafe rows.keys.number(of: key.span.bytes) else {
            return try base.read(key)
        }
        return rows.values[number]
    }

    /// The changed value: `.some(nil)` for a removed row, and nil for an unchanged key.
    package func known(_ key: [UInt8]) -> [UInt8]?? {
        guard !isEmpty, let number = unsafe rows.keys.number(of: key.span.bytes) else {
            return .none
        }
        return .some(rows.values[number])
    }

    func read<Result>(
        _ key: RawSpan, over base: any StoreReader, _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        guard let number = rows.keys.number(of: key) else { return try base.read(key, body) }
        return rows.values[number].map { unsafe body($0.span.bytes) }
    }

    /// `body` may read rows during the scan, but must not change any.
    package func scan(
        _ range: KeyRange, descending: Bool, over base: any StoreReader,
        _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        guard !range.isEmpty else { return }
        rows.keys.sort()
        // Scan a local copy of the changed rows, because `body` may start another scan.
        let rows = rows
        try rows.keys.scan(range, descending: descending, of: rows.values, over: base, body)
    }
}
