internal import Glibc

/// An ordered map from bytes to bytes, which holds the state of replicas. Keys are compared byte by
/// byte as unsigned numbers; a prefix comes before longer keys.
///
/// Every store guarantees:
/// 1. Batches are written atomically, in the order of the calls. After a crash the store holds the
///    effects of a prefix of the batches.
/// 2. `flush` makes all earlier writes durable. No other call does, because the Raft log is the
///    only log. So each batch includes the index up to which the log is applied, and a restart
///    continues from there.
/// 3. A snapshot never changes.
/// 4. Damaged data is reported, never returned.
///
/// All calls may block, except those of `nonblocking`. Several threads may read at once, and one may
/// write.
package protocol Store: StoreReader, AnyObject, Sendable {
    func write(_ batch: WriteBatch) throws(StoreError)
    func flush() throws(StoreError)
    func snapshot() -> any StoreSnapshot

    /// Reads the current pairs from memory only, so an event loop may use it. A read that needs the
    /// disk throws `wouldBlock`. A scan may throw that after it has passed on some pairs.
    var nonblocking: any StoreReader & Sendable { get }

    /// Bulk-loads pairs in strictly ascending order, bypassing the normal write path. On return,
    /// the pairs and all earlier writes are visible and durable. No existing key may lie between
    /// the first and the last pair.
    func load(_ fill: (inout any StoreLoader) throws(StoreError) -> Void) throws(StoreError)

    /// An estimate of a range's size on disk. Unflushed writes may be left out.
    func approximateByteCount(of range: KeyRange) throws(StoreError) -> Int
}

package protocol StoreReader {
    /// Calls `body` with the value of `key` and returns its result; nil if the key has no value.
    func read<Result>(_ key: RawSpan, _ body: (RawSpan) -> Result) throws(StoreError) -> Result?

    /// Calls `body` with each pair of the range, in ascending or descending order, until it returns
    /// false.
    func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError)
}

package protocol StoreSnapshot: StoreReader, AnyObject, Sendable {}

/// Receives the key-value pairs of a bulk load (`Store.load`).
package protocol StoreLoader {
    mutating func add(_ key: RawSpan, _ value: RawSpan) throws(StoreError)
}

extension StoreReader {
    package func read(_ key: [UInt8]) throws(StoreError) -> [UInt8]? {
        try unsafe read(key.span.bytes) { [UInt8](copying: $0) }
    }

    package func scan(
        _ range: KeyRange, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        try scan(range, descending: false, body)
    }

    /// All pairs of a range, for tests and small ranges.
    package func pairs(
        in range: KeyRange = .all, descending: Bool = false
    ) throws(StoreError) -> [Pair] {
        var pairs: [Pair] = []
        try scan(range, descending: descending) { key, value in
            pairs.append(Pair(key: [UInt8](copying: key), value: [UInt8](copying: value)))
            return true
        }
        return pairs
    }

    /// Copies all pairs into an empty store.
    package func copy(to store: any Store) throws(StoreError) {
        try store.load { (loader) throws(StoreError) in
            for pair in try pairs() {
                try unsafe loader.add(pair.key.span.bytes, pair.value.span.bytes)
            }
        }
    }
}

package struct Pair: Equatable, Sendable {
    package let key: [UInt8]
    package let value: [UInt8]

    package init(key: [UInt8], value: [UInt8]) {
        self.key = key
        self.value = value
    }
}

/// The keys from `lower` (inclusive) to `upper` (exclusive). A nil `upper` means unbounded.
package struct KeyRange: Equatable, Sendable {
    package let lower: [UInt8]
    package let upper: [UInt8]?

    package static let all = KeyRange(from: [], to: nil)

    package init(from lower: [UInt8], to upper: [UInt8]?) {
        self.lower = lower
        self.upper = upper
    }

    /// All keys that begin with `prefix`.
    package init(prefix: [UInt8]) {
        lower = prefix
        // Compute the smallest key above all keys with the prefix: drop trailing 0xff bytes, then
        // increment the last byte.
        var upper = prefix
        while upper.last == 0xff { upper.removeLast() }
        if let last = upper.popLast() { upper.append(last + 1) }
        self.upper = upper.isEmpty ? nil : upper
    }

    package var isEmpty: Bool {
        upper.map { !precedes(lower, $0) } ?? false
    }

    package func contains(_ key: [UInt8]) -> Bool {
        !precedes(key, lower) && (upper.map { precedes(key, $0) } ?? true)
    }
}

/// Whether `left` sorts before `right` in the store's bytewise key order.
func precedes(_ left: [UInt8], _ right: [UInt8]) -> Bool {
    unsafe precedes(left.span.bytes, right.span.bytes)
}

package func precedes(_ left: RawSpan, _ right: RawSpan) -> Bool {
    order(left, right) < 0
}

/// Compares two keys. The result is negative if `left` comes first, and 0 if they are equal.
func order(_ left: RawSpan, _ right: RawSpan) -> Int {
    let order = unsafe left.withUnsafeBytes { left in
        unsafe right.withUnsafeBytes { right -> Int32 in
            guard let first = left.baseAddress, let second = right.baseAddress else { return 0 }
            return unsafe memcmp(first, second, min(left.count, right.count))
        }
    }
    return order == 0 ? left.byteCount - right.byteCount : Int(order)
}

extension [UInt8] {
    package init(copying bytes: RawSpan) {
        self = unsafe bytes.withUnsafeBytes { unsafe Array($0) }
    }
}
