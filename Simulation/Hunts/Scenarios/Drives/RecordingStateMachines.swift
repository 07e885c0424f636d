internal import Cluster
internal import Control
internal import Drive
internal import DriveModel
internal import KeyValue
internal import Replication
internal import Schema

/// The state machines of a cluster. Reports each executed command to the checkers.
struct RecordingStateMachines: StateMachine {
    private let record: SharedCheckerState
    private let drive: Drive
    private let machines: StateMachineFactory

    init(_ record: SharedCheckerState, watch: DriveChangeNotifier? = nil) {
        self.record = record
        drive = Drive(limits: record.shards.limits)
        machines = StateMachineFactory(
            control: Control(limits: record.control.limits), drive: drive, watch: watch)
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
        guard let command = decoded(DriveCommand.self, bytes) else {
            return try machines.apply(bytes[...], index: index, time: time, to: &state)
        }
        var sweptDrive: UInt64?
        if case .sweep = command.body, index > record.shards.indexes[state.group] ?? 0,
            case .due(let next) = try drive.answer(
                ShardQuery(question: .due(DueQuery())), from: state),
            let due = next.due, due <= time
        {
            sweptDrive = next.drive
        }
        let answer = try machines.apply(bytes[...], index: index, time: time, to: &state)
        if case .transaction(let transaction) = command.body, !transaction.onlyReservesSpace {
            // A command that is refused for a moved slot or a missing drive doesn't count as
            // executed, because gateways retry it.
            let refused = decoded(DriveAnswer.self, answer)?.refused
            let isDone = refused?.isAboutSlot != true && refused?.code != .noDrive
            if let flaw = record.ledger.executed(bytes, at: index, isDone: isDone),
                !beginsUploadAgain(transaction, at: index, of: state.group)
            {
                record.note(CheckFailure(flaw.checker, "\(flaw.reason): \(transaction)"))
            }
        }
        var swept: ShardChecker.Sweep?
        if let sweptDrive { swept = (sweptDrive, try StoredDrive(sweptDrive, in: state)) }
        record.shards.executed(
            command, bytes, swept: swept, of: state.group, at: index, time: time, answer)
        return answer
    }

    /// Whether the command begins an upload for a sync commit that doesn't exist now. One request
    /// may do that twice, with equal commands, if its first upload ends in between.
    private func beginsUploadAgain(
        _ transaction: DriveTransaction, at index: UInt64, of group: UInt64
    ) -> Bool {
        guard case .beginUpload(let begin) = transaction.operations.first?.action,
            begin.label?.hasPrefix("sync/") == true
        else { return false }
        // The model has applied the command already if another replica was first.
        guard index > record.shards.indexes[group] ?? 0 else { return true }
        let uploads = record.shards.model(of: transaction.drive)?.uploads.values
        return uploads?.contains { $0.label == begin.label } != true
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
