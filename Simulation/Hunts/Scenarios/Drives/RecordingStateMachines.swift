internal import Cluster
internal import Control
internal import Drive
internal import DriveModel
internal import KeyValue
internal import Replication
internal import Schema
internal import Servers

/// The state machines of a cluster. Reports each executed command to the checkers.
struct RecordingStateMachines: StateMachine {
    private let record: SharedCheckerState
    private let machines: StateMachineFactory

    init(_ record: SharedCheckerState) {
        self.record = record
        machines = StateMachineFactory(
            control: Control(limits: record.control.limits),
            drive: Drive(limits: record.shards.limits), watch: nil)
    }

    func apply(
        _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
        to state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8] {
        record.passed(time, in: state.group)
        let bytes = Array(operation)
        switch state.group {
        case StateMachineFactory.control:
            let answer = try machines.apply(operation, index: index, time: time, to: &state)
            if let command = decoded(ControlCommand.self, bytes) {
                record.control.executed(command, at: index, time: time, answer)
            }
            return answer
        case StateMachineFactory.map:
            return try machines.apply(operation, index: index, time: time, to: &state)
        default: return try apply(bytes, index: index, time: time, toDrivesOf: &state)
        }
    }

    private func apply(
        _ bytes: [UInt8], index: UInt64, time: UInt64,
        toDrivesOf state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8] {
        let answer = try record.shards.check(bytes, index: index, time: time, in: &state) {
            (state) throws(StoreError) in
            try machines.apply(bytes[...], index: index, time: time, to: &state)
        }
        if case .transaction(let transaction)? = decoded(DriveCommand.self, bytes)?.body,
            !transaction.onlyReservesSpace
        {
            // A command that is refused for a moved slot or a missing drive doesn't count as
            // executed, because gateways retry it.
            let refused = decoded(DriveAnswer.self, answer)?.refused
            let isDone = refused?.isAboutSlot != true && refused?.code != .noDrive
            if let flaw = record.ledger.executed(bytes, at: index, isDone: isDone) {
                record.note(CheckFailure(flaw.checker, "\(flaw.reason): \(transaction)"))
            }
        }
        return answer
    }

    func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView) throws(StoreError)
        -> [UInt8]
    {
        try machines.answer(query, from: state)
    }

    func makeMemory(for group: UInt64) -> AnyObject? { machines.makeMemory(for: group) }
}

extension DriveError {
    /// Whether the error says that another shard has the drive, or will have it soon. The caller
    /// retries there.
    fileprivate var isAboutSlot: Bool {
        switch code {
        case .slotFrozen, .slotMoved, .slotElsewhere: true
        default: false
        }
    }
}

extension DriveTransaction {
    /// Whether the command only reserves space for an upload's chunk. Such requests are distinct,
    /// but their bytes can be equal.
    fileprivate var onlyReservesSpace: Bool {
        operations.allSatisfy { if case .reserveSpace = $0.action { true } else { false } }
    }
}
