internal import Schema

// Turns the choices of a step into a change of policies, or a recorded read.
extension DriveSequence {
    func policyCommand(_ step: Step) -> DriveCommandBody {
        var step = step
        let rule = PolicyRule(
            kind: step.pick(PolicyKind.allCases),
            limit: step.pick([0, 1_000_000_000, 9_000_000_000, .max]))
        let read = RecordedRead(user: 20, item: step.number(), version: 1)
        let action: DriveOperationAction = step.pick([
            .setPolicy(SetPolicy(kind: rule.kind, limit: rule.limit)),
            .setPolicy(SetPolicy(kind: rule.kind)),
            .setRetention(SetRetentionTimes(policy: DrivePolicy(rules: [rule]))),
            .recordReads(RecordReads(reads: [read])),
        ])
        return .transaction(
            DriveTransaction(
                drive: Self.drive, actor: Actor(user: Self.owner),
                operations: [DriveOperation(action: action)]))
    }
}
