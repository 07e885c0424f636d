internal import KeyValue
internal import Replication

/// A state machine with bugs, for tests with real nodes. It traps on every operation that contains
/// `poison-pill`, and writes a row of a drive that doesn't exist for each that contains `stray-row`.
struct CrashingStateMachine: StateMachine {
    let machine: any StateMachine

    func apply(
        _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
        to state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8] {
        func contains(_ text: String) -> Bool {
            operation.indices.contains { operation[$0...].starts(with: text.utf8) }
        }
        precondition(!contains("poison-pill"), "injected trap")
        if contains("stray-row") { try state.put([UInt8](repeating: 1, count: 18), [1]) }
        return try machine.apply(operation, index: index, time: time, to: &state)
    }

    func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView) throws(StoreError)
        -> [UInt8]
    {
        try machine.answer(query, from: state)
    }

    func makeMemory(for group: UInt64) -> AnyObject? { machine.makeMemory(for: group) }
}
