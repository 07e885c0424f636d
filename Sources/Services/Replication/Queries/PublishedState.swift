internal import KeyValue
internal import Synchronization

/// A group's applied changes at one index, for queries. It never changes. It shares its memory with
/// the applier's `WriteBuffer` by copy-on-write, so publishing copies no rows.
///
/// `@unchecked Sendable` because `memory` is safe for concurrent queries (`StateMachine`).
final class PublishedState: @unchecked Sendable {
    let index: UInt64
    let memory: AnyObject?
    fileprivate let layers: WriteBuffer.Layers
    /// A sorted copy of `layers`, if a scan has needed one.
    private let sortedLayers = Mutex<WriteBuffer.Layers?>(nil)
    private let hasScans = Atomic(false)

    init(index: UInt64, layers: WriteBuffer.Layers, memory: AnyObject?) {
        self.index = index
        self.layers = layers
        self.memory = memory
    }

    var isScanned: Bool { hasScans.load(ordering: .relaxed) }

    /// The layers in key order. Nil if more than `countMax` keys would have to be sorted.
    fileprivate func sorted(countMax: Int) -> WriteBuffer.Layers? {
        if !isScanned { hasScans.store(true, ordering: .relaxed) }
        guard layers.unsortedCount > 0 else { return layers }
        if let known = sortedLayers.withLock({ $0 }) { return known }
        guard layers.unsortedCount <= countMax else { return nil }
        // Sort without the lock, because event loops take it too.
        var sorted = layers
        sorted.changes.sort()
        sorted.aside?.sort()
        sortedLayers.withLock { [sorted] in $0 = sorted }
        return sorted
    }
}

/// The rows that one query reads: a published state on top of the store. A read throws `wouldBlock`
/// once the query has done more work than it may.
final class QueryRows: StoreReader {
    private let state: PublishedState
    private let base: any StoreReader
    private var workLeft: Int

    /// This many bytes count as much as one more row.
    private static let byteCountPerRow = 512

    init(_ state: PublishedState, over base: any StoreReader, workMax: Int?) {
        self.state = state
        self.base = base
        workLeft = workMax ?? .max
    }

    private func spend(onByteCount byteCount: Int) -> Bool {
        workLeft -= 1 + byteCount / Self.byteCountPerRow
        return workLeft >= 0
    }

    func read<Result>(_ key: RawSpan, _ body: (RawSpan) -> Result) throws(StoreError) -> Result? {
        guard spend(onByteCount: 0) else { throw .wouldBlock }
        return try state.layers.read(key, over: base) { value in
            workLeft -= value.byteCount / Self.byteCountPerRow
            return body(value)
        }
    }

    func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        guard !range.isEmpty else { return }
        guard spend(onByteCount: 0), let layers = state.sorted(countMax: workLeft) else {
            throw .wouldBlock
        }
        try layers.scan(range, descending: descending, over: base) { key, value in
            spend(onByteCount: value.byteCount) && body(key, value)
        }
        guard workLeft >= 0 else { throw .wouldBlock }
    }
}

extension WriteBuffer {
    /// A copy of a buffer's changes.
    struct Layers: Sendable {
        var changes: PendingStateChanges
        var aside: PendingStateChanges?

        var unsortedCount: Int { changes.unsortedCount + (aside?.unsortedCount ?? 0) }

        func read<Result>(
            _ key: RawSpan, over base: any StoreReader, _ body: (RawSpan) -> Result
        ) throws(StoreError) -> Result? {
            if let aside, changes.known(key) == nil { return try aside.read(key, over: base, body) }
            return try changes.read(key, over: base, body)
        }

        /// The layers must be sorted.
        func scan(
            _ range: KeyRange, descending: Bool, over base: any StoreReader,
            _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
        ) throws(StoreError) {
            let below = aside.map { OverlayStore(changes: $0, base: base) } ?? base
            try changes.scan(range, descending: descending, over: below, body)
        }
    }
}
