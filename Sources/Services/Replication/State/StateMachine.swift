package import KeyValue
package import Schema

/// Applies a group's log. It must be deterministic across replicas and replays: `apply` may depend
/// only on the operation, its index, the date (`time` and `dateContext`) and the state.
package protocol StateMachine: Sendable {
    /// Returns the answer for the caller. An invalid or impossible operation also gets an answer. A
    /// thrown error means that the store has failed.
    func apply(
        _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
        to state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8]

    /// Several threads may answer queries of a group at once, but never while `apply` runs for it.
    func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView) throws(StoreError)
        -> [UInt8]

    /// Creates the group's `memory`, so that queries have it before the first command.
    func makeMemory(for group: UInt64) -> AnyObject?
}

extension StateMachine {
    package func makeMemory(for group: UInt64) -> AnyObject? { nil }
}

/// A machine's part of its group's state, while commands are applied.
package struct MutableStateMachineView: StateMachineRows {
    var state: GroupState
    /// The state machine's cache of its rows. It is dropped when the group is reopened or its state
    /// is replaced.
    package var memory: AnyObject?
    package internal(set) var dateContext = DateContext()

    package var group: UInt64 { state.keys.group }

    init(state: GroupState) {
        self.state = state
    }

    /// A read-only view of the same rows, as a base for further changes.
    var rows: ReadOnlyStateMachineView {
        ReadOnlyStateMachineView(keys: state.keys, store: state.pending)
    }

    package func read<Result>(
        _ key: RawSpan, _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        try state.read(.machine, [UInt8](copying: key), body)
    }

    package func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        try state.scan(.machine, range, descending: descending, body)
    }

    package mutating func put(_ key: [UInt8], _ value: [UInt8]) throws(StoreError) {
        try state.put(.machine, key, value)
    }

    package mutating func insert(_ key: [UInt8], _ value: [UInt8]) {
        state.insert(.machine, key, value)
    }

    package mutating func remove(_ key: [UInt8]) throws(StoreError) {
        try state.remove(.machine, key)
    }
}

/// A machine's stored state, for queries.
package struct ReadOnlyStateMachineView: StoreReader {
    let keys: GroupKeys
    let store: any StoreReader
    /// The `MutableStateMachineView.memory` of the group's live state.
    package let memory: AnyObject?
    /// How many rows the query may read while it holds the lock, or else nil. The view counts
    /// its own reads. A machine throws `wouldBlock` before it does more work than that in memory.
    package let workMax: Int?

    package var group: UInt64 { keys.group }

    init(keys: GroupKeys, store: any StoreReader, memory: AnyObject? = nil, workMax: Int? = nil) {
        self.workMax = workMax
        self.keys = keys
        self.store = store
        self.memory = memory
    }

    /// Reads directly from a snapshot, or from the store of a group that isn't running.
    package init(of group: UInt64, in store: any StoreReader) {
        self.init(keys: GroupKeys(group: group), store: store)
    }

    package func read<Result>(
        _ key: RawSpan, _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        try unsafe store.read(keys.key(.machine, key).span.bytes, body)
    }

    package func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        try store.scan(keys.range(.machine, range), descending: descending) { key, value in
            body(key.extracting(droppingFirst: GroupKeys.prefixByteCount), value)
        }
    }
}
