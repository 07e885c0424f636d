import AllocationCounter
import KeyValue
import Raft
import Replication

/// Counts the work of all nodes of a virtual cluster.
///
/// `@unchecked Sendable`, because the object is only used on the test's thread.
final class CostMeter: ReplicaObserver, @unchecked Sendable {
    var barrierCount = 0
    var entryCount = 0
    var syncCount = 0
    var queryCount = 0
    var readCount = 0
    private var excluded = (count: UInt64(0), byteCount: UInt64(0))

    /// The heap's counters belong to this thread, so tests that run in parallel don't disturb them.
    var allocationCount: Int { Int(allocation_count() - excluded.count) }
    var allocatedByteCount: Int { Int(allocated_byte_count() - excluded.byteCount) }

    func excludingAllocations(_ body: () throws(StoreError) -> Void) throws(StoreError) {
        let (count, byteCount) = (allocation_count(), allocated_byte_count())
        try body()
        excluded.count += allocation_count() - count
        excluded.byteCount += allocated_byte_count() - byteCount
    }

    func stepped(_ group: UInt64, _ core: Replica, after input: Input, _ effects: Effects) {
        if case .read = input { barrierCount += 1 }
        for write in effects.writes { entryCount += write.entries.count }
    }

    func balanced(_ group: UInt64, to node: NodeID) {}
    func held(_ group: UInt64, byteCount: Int) {}
    func took(_ report: ApplierJobResult) {}
}

struct MeteredMachine: StateMachine {
    let base: any StateMachine
    let meter: CostMeter

    func apply(
        _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
        to state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8] {
        try base.apply(operation, index: index, time: time, to: &state)
    }

    func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView) throws(StoreError)
        -> [UInt8]
    {
        meter.queryCount += 1
        return try base.answer(query, from: state)
    }
}

/// Counts the reads of a store or of its snapshot.
class MeteredReader: StoreSnapshot, @unchecked Sendable {
    private let reader: any StoreReader & Sendable
    let meter: CostMeter

    init(_ reader: any StoreReader & Sendable, _ meter: CostMeter) {
        self.reader = reader
        self.meter = meter
    }

    func read<Result>(_ key: RawSpan, _ body: (RawSpan) -> Result) throws(StoreError) -> Result? {
        meter.readCount += 1
        return try reader.read(key, body)
    }

    func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        meter.readCount += 1
        try reader.scan(range, descending: descending, body)
    }
}

final class MeteredStore: MeteredReader, Store, @unchecked Sendable {
    private let store: MemoryStore

    init(on device: InMemoryDisk, _ meter: CostMeter) {
        store = MemoryStore(on: device)
        super.init(store, meter)
    }

    var nonblocking: any StoreReader & Sendable { self }

    /// The store in memory keeps a copy of each state, which says nothing about the product.
    func write(_ batch: WriteBatch) throws(StoreError) {
        try meter.excludingAllocations { () throws(StoreError) in try store.write(batch) }
    }

    func flush() throws(StoreError) { try store.flush() }

    func snapshot() -> any StoreSnapshot { MeteredReader(store.snapshot(), meter) }

    func load(_ fill: (inout any StoreLoader) throws(StoreError) -> Void) throws(StoreError) {
        try store.load(fill)
    }

    func approximateByteCount(of range: KeyRange) throws(StoreError) -> Int {
        try store.approximateByteCount(of: range)
    }
}
