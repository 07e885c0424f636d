internal import KeyValue

/// A shard's rows, in a store that can fail at a chosen access.
struct FailingRows: StateMachineRows {
    /// The state of the store's fault. Copies of the rows share it.
    final class Fault {
        /// The number of accesses before the one that fails. Nil if none will fail.
        var countdown: Int?
        var hasStruck = false

        fileprivate func strikes() -> Bool {
            guard let left = countdown else { return false }
            countdown = left > 0 ? left - 1 : nil
            hasStruck = left == 0
            return hasStruck
        }
    }

    let fault = Fault()
    private(set) var writeCount = 0
    private let store: MemoryStore
    private var pending: PendingWrites

    private static let failure = StoreError(.corrupt, "the disk has failed")

    init() {
        store = MemoryStore(on: InMemoryDisk())
        pending = PendingWrites(on: store)
    }

    /// Moves the pending changes into the store. Earlier copies of the rows must not be used again.
    mutating func flush() throws(StoreError) { try pending.write(to: store) }

    func read<Result>(_ key: RawSpan, _ body: (RawSpan) -> Result) throws(StoreError) -> Result? {
        if fault.strikes() { throw Self.failure }
        return try pending.read(key, body)
    }

    func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        if fault.strikes() { throw Self.failure }
        var hasFailed = false
        try pending.scan(range, descending: descending) { key, value in
            hasFailed = fault.strikes()
            return !hasFailed && body(key, value)
        }
        if hasFailed { throw Self.failure }
    }

    mutating func put(_ key: [UInt8], _ value: [UInt8]) throws(StoreError) {
        if fault.strikes() { throw Self.failure }
        writeCount += 1
        pending.put(key, value)
    }

    mutating func remove(_ key: [UInt8]) throws(StoreError) {
        if fault.strikes() { throw Self.failure }
        writeCount += 1
        pending.remove(key)
    }

    mutating func insert(_ key: [UInt8], _ value: [UInt8]) throws(StoreError) {
        guard pending.isAbsent(key) else { throw StoreError(.failed, "\(key) is inserted twice") }
        try put(key, value)
    }
}
