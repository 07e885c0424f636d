internal import KeyValue
internal import Replication

/// A state machine with a bug, for tests with real nodes. It traps on every operation that contains
/// `poison-pill`.
struct CrashingStateMachine: StateMachine {
    let machine: any StateMachine
    private let text = Array("poison-pill".utf8)

    func apply(
        _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
        to state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8] {
        let isHit = operation.indices.contains { operation[$0...].starts(with: text) }
        precondition(!isHit, "injected trap")
        return try machine.apply(operation, index: index, time: time, to: &state)
    }

    func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView) throws(StoreError)
        -> [UInt8]
    {
        try machine.answer(query, from: state)
    }

    func makeMemory(for group: UInt64) -> AnyObject? { machine.makeMemory(for: group) }
}
