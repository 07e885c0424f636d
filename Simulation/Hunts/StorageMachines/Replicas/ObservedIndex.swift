internal import Crypto
internal import KeyValue

/// A node's chunk index that reports each change of a chunk's state. `ChunkIndex` has the layout.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class ObservedIndex: Store, @unchecked Sendable {
    enum Change {
        case stored, damaged, condemned, deleted, dropped, purged
    }

    /// Nil during recovery, which only repeats earlier changes.
    var whenChanged: ((Digest, Change) -> Void)?
    var whenWritten: ((WriteBatch) -> Void)?
    private let base: any Store

    private static let storedPrefix: UInt8 = 1
    private static let deletedPrefix: UInt8 = 4
    /// The length of an entry without a deletion mark. A damage mark adds one byte.
    private static let unmarkedByteCount = 20

    init(_ base: any Store) {
        self.base = base
    }

    /// Lists the changes that would build the index from nothing.
    func contents() throws -> [(id: Digest, change: Change)] {
        var found: [(id: Digest, change: Change)] = []
        for prefix in [Self.storedPrefix, Self.deletedPrefix] {
            try base.scan(KeyRange(prefix: [prefix])) { key, value in
                if let change = Self.change(.put, key, value) { found.append(change) }
                return true
            }
        }
        return found
    }

    var nonblocking: any StoreReader & Sendable { base.nonblocking }

    func write(_ batch: WriteBatch) throws(StoreError) {
        try base.write(batch)
        whenWritten?(batch)
        guard let whenChanged else { return }
        var changes: [(id: Digest, change: Change)] = []
        batch.forEach { kind, key, value in
            guard let change = Self.change(kind, key, value) else { return }
            // A deletion removes the chunk's entry, and then adds it to the deleted chunks.
            if change.change == .deleted { changes.removeAll { $0 == (change.id, .dropped) } }
            changes.append(change)
        }
        for (id, change) in changes { whenChanged(id, change) }
    }

    private static func change(
        _ kind: WriteBatch.Change, _ key: RawSpan, _ value: RawSpan
    ) -> (id: Digest, change: Change)? {
        guard key.byteCount == 1 + Digest.byteCount, let id = Digest(copying: key.extracting(1...))
        else { return nil }
        switch (unsafe key.unsafeLoad(as: UInt8.self), kind) {
        case (storedPrefix, .put):
            if value.byteCount == unmarkedByteCount + 1 { return (id, .damaged) }
            return (id, value.byteCount > unmarkedByteCount ? .condemned : .stored)
        case (storedPrefix, .remove): return (id, .dropped)
        case (deletedPrefix, .put): return (id, .deleted)
        case (deletedPrefix, .remove): return (id, .purged)
        default: return nil
        }
    }

    func read<Result>(_ key: RawSpan, _ body: (RawSpan) -> Result) throws(StoreError) -> Result? {
        try base.read(key, body)
    }

    func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        try base.scan(range, descending: descending, body)
    }

    func flush() throws(StoreError) { try base.flush() }

    func snapshot() -> any StoreSnapshot { base.snapshot() }

    func load(_ fill: (inout any StoreLoader) throws(StoreError) -> Void) throws(StoreError) {
        try base.load(fill)
    }

    func approximateByteCount(of range: KeyRange) throws(StoreError) -> Int {
        try base.approximateByteCount(of: range)
    }
}
