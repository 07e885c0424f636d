internal import Placement
internal import VirtualWorld
internal import World

/// One step of maintenance fails for a few seconds while all others work. A procedure that ignores
/// that step's error then runs to its end, where a checker sees it.
struct StepOutage {
    let step: TierFaults.Step
    let end: Instant
    var effect = CallFaults.Effect.refusal
    /// The only node that fails, if there is one.
    var node: UInt64?
    var sparedKinds: Set<PieceKind> = []

    func hits(_ holder: Holder?) -> Bool {
        guard let holder else { return true }
        // Only a replica's bytes can be checked before they are copied.
        if effect == .forgery, holder.kind != .replica { return false }
        return node ?? holder.node == holder.node && !sparedKinds.contains(holder.kind)
    }
}

extension TierFaults {
    static let takeoverSteps: [Step] = [.digest, .list, .read, .read, .write]
    static let conversionSteps: [Step] =
        takeoverSteps + [.condemn, .confirm, .confirm, .remove, .references]
    static let coldSteps: [Step] = [.listObjects, .getObject, .putObject, .deleteObject]

    /// Begins an outage of one of these steps.
    func interrupt(_ steps: [Step]) {
        let step = steps[run.random.index(below: steps.count)]
        var outage = StepOutage(step: step, end: run.simulator.now + .seconds(4))
        outage.effect = run.random.pick(.refusal, .refusal, step == .read ? .forgery : .lostReply)
        switch run.random.index(below: 3) {
        case 0: outage.node = run.machines.numbers.randomElement(using: &run.random)
        case 1: outage.sparedKinds = Set(PieceKind.all.filter { _ in run.random.chance(0.5) })
        default: break
        }
        begin(outage)
    }

    /// Only these kinds of pieces are listed for a while, or else one to three of each code.
    func withholdLists(except kinds: [PieceKind]? = nil) {
        let kinds =
            kinds
            ?? ErasureCode.allCases.flatMap {
                $0.kinds.shuffled(using: &run.random).prefix(run.random.pick(1, 2, 3, 3, 3))
            }
        let end = run.simulator.now + .seconds(4)
        begin(StepOutage(step: .list, end: end, sparedKinds: Set(kinds + [.replica])))
    }

    func begin(_ outage: StepOutage) {
        run.note("outage of step \(outage.step)", "\(outage.effect) at s\(outage.node ?? 0)")
        outages = outages.filter { run.simulator.now < $0.end } + [outage]
    }

    func outage(of step: Step, at holder: Holder? = nil) -> CallFaults.Effect? {
        outages.first { $0.step == step && run.simulator.now < $0.end && $0.hits(holder) }?.effect
    }

    /// Begins a new epoch while the next call of this step waits for the holder's disk.
    func changeEpoch(during step: Step) {
        interception = { [unowned self] call in
            guard call.step == step else { return nil }
            interception = nil
            run.note("new epoch during step \(step)")
            for disk in run.disks(of: call.holder.node) {
                disk.stall = call.sentAt..<call.sentAt + .seconds(1)
            }
            run.simulator.schedule(after: .milliseconds(50)) { [run] in run.machines.beginEpoch() }
            return nil
        }
    }
}
