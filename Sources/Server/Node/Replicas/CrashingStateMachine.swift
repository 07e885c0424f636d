internal import Glibc
internal import KeyValue
internal import Replication

/// A state machine with a bug, for tests with real nodes. It traps on every operation that contains
/// the text in the environment variable `INJECTED_TRAP`. Builds without assertions, such as
/// releases, never read that variable.
struct CrashingStateMachine: StateMachine {
    private let machine: any StateMachine
    private let text: [UInt8]

    /// Returns `machine` itself unless a trap is injected.
    static func around(_ machine: any StateMachine) -> any StateMachine {
        var text: [UInt8] = []
        assert(
            {
                if let value = unsafe getenv("INJECTED_TRAP") {
                    text = Array(unsafe String(cString: value).utf8)
                }
                return true
            }())
        return text.isEmpty ? machine : CrashingStateMachine(machine: machine, text: text)
    }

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
