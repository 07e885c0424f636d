/// Changes that become visible together, in the order in which they were added. The memory is kept
/// for reuse when the batch is emptied.
package struct WriteBatch: Sendable {
    package enum Change {
        case put
        case remove
        case removeRange
    }

    private struct Entry {
        let change: Change
        let keyByteCount: Int
        let valueByteCount: Int
        /// Whether the value is the next one in `sharedValues` instead of following its key.
        var isShared = false
    }

    /// Keys and values, concatenated. A range stores its lower bound as the key and its upper bound
    /// as the value.
    private var bytes: [UInt8] = []
    private var entries: [Entry] = []
    private var sharedValues: [[UInt8]] = []
    private var byteCountShared = 0

    package init() {}

    package var count: Int { entries.count }
    package var byteCount: Int { bytes.count + byteCountShared }

    package mutating func put(_ key: RawSpan, _ value: RawSpan) {
        add(.put, key, value)
    }

    package mutating func put(_ key: [UInt8], _ value: [UInt8]) {
        unsafe add(.put, key.span.bytes, value.span.bytes)
    }

    /// Like `put`, but keeps a reference to the value instead of a copy. That is cheaper for large
    /// values.
    package mutating func put(_ key: RawSpan, sharing value: [UInt8]) {
        add(.put, key, RawSpan())
        entries[entries.count - 1].isShared = true
        sharedValues.append(value)
        byteCountShared += value.count
    }

    package mutating func remove(_ key: RawSpan) {
        add(.remove, key, RawSpan())
    }

    package mutating func remove(_ key: [UInt8]) {
        unsafe add(.remove, key.span.bytes, RawSpan())
    }

    /// Removes a range of keys. The cost doesn't depend on the number of pairs. The range must have
    /// an upper bound, because no caller owns all keys above some key.
    package mutating func removeAll(in range: KeyRange) {
        guard let upper = range.upper else { preconditionFailure("the range has no upper bound") }
        guard !range.isEmpty else { return }
        unsafe add(.removeRange, range.lower.span.bytes, upper.span.bytes)
    }

    package mutating func removeAll() {
        bytes.removeAll(keepingCapacity: true)
        entries.removeAll(keepingCapacity: true)
        sharedValues.removeAll(keepingCapacity: true)
        byteCountShared = 0
    }

    /// Calls `body` for each change, in the order in which they were added.
    package func forEach(_ body: (Change, _ key: RawSpan, _ value: RawSpan) -> Void) {
        let all = unsafe bytes.span.bytes
        var (offset, sharedCount) = (0, 0)
        for entry in entries {
            let valueStart = offset + entry.keyByteCount
            let end = valueStart + entry.valueByteCount
            let key = all.extracting(offset..<valueStart)
            if entry.isShared {
                let value = sharedValues[sharedCount]
                unsafe body(entry.change, key, value.span.bytes)
                sharedCount += 1
            } else {
                body(entry.change, key, all.extracting(valueStart..<end))
            }
            offset = end
        }
    }

    private mutating func add(_ change: Change, _ key: RawSpan, _ value: RawSpan) {
        unsafe key.withUnsafeBytes { unsafe bytes.append(contentsOf: $0) }
        unsafe value.withUnsafeBytes { unsafe bytes.append(contentsOf: $0) }
        entries.append(
            Entry(change: change, keyByteCount: key.byteCount, valueByteCount: value.byteCount))
    }
}
