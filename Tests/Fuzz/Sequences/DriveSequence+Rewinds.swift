internal import Schema

// Turns the choices of a step into a rewind, or into a sweep that advances one.
extension DriveSequence {
    func rewindCommand(_ step: Step) -> DriveCommandBody {
        var step = step
        guard step.oneIn(7) else { return .sweep(SweepDrives()) }
        let age: UInt64 = step.pick([2, 5, 20, 500]) * 1_000_000_000
        let target = RewindTarget(
            folder: step.pick(folders), time: time - age,
            user: step.pick([nil, nil, Self.owner, 20]))
        let begin = BeginRewind(target: target, isConfirmed: !step.oneIn(4))
        return .transaction(
            DriveTransaction(
                drive: Self.drive, actor: Actor(user: Self.owner),
                operations: [DriveOperation(action: .rewind(RewindChange(step: .begin(begin))))]))
    }
}
