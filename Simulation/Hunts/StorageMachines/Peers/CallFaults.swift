internal import Schema
internal import VirtualWorld
internal import World

/// Decides which calls to storage nodes fail. A crash or a cut fails all calls to a node, whereas
/// these faults hit one kind of call, and so reach the errors in the middle of a procedure.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class CallFaults: @unchecked Sendable {
    enum Kind: CaseIterable {
        case store, read, stat, list, digest, condemn, delete, other
    }

    enum Effect: Equatable {
        /// The call fails without reaching the node.
        case refusal
        /// The node carries the call out, and the caller gets an error.
        case lostReply
        case lateCall(Duration)
        case lateReply(Duration)
        /// The chunk's bytes, or else the reply, are changed in a way that the receiver can detect.
        case corruption
        /// The caller gets an error at once, and the node carries the call out later.
        case abandonedCall(Duration)
        /// A fragment's bytes are changed, and no checksum reveals that.
        case forgery
        /// The caller gets this error, and the node hears nothing.
        case denial(StorageFailureCode)
        /// The call is never answered.
        case silence
    }

    private struct Rule {
        let kind: Kind
        let effect: Effect
        /// The host whose calls fail. Nil means all hosts.
        let host: String?
        let probability: Double
        /// The rule pauses in every third period, so that work can finish.
        let period: Duration
    }

    unowned let machines: StorageMachines
    private var random: SeededGenerator
    private var rules: [Rule] = []
    private var losesConfirmations = false

    init(_ machines: StorageMachines) {
        self.machines = machines
        random = machines.simulator.draws(for: "storage calls")
    }

    /// Draws the faults of this run.
    func begin(delayMax: Duration) {
        losesConfirmations = random.chance(0.3)
        for kind in Kind.allCases where random.chance(0.3) {
            let delay = random.duration(in: delayMax / 8...delayMax)
            let effects: [Effect] = [
                .refusal, .refusal, .lostReply, .lateCall(delay), .lateReply(delay), .corruption,
            ]
            for _ in 0..<Int.random(in: 1...2, using: &random) {
                let node = random.chance(0.5) ? machines.numbers.randomElement(using: &random) : nil
                rules.append(
                    Rule(
                        kind: kind, effect: effects.randomElement(using: &random) ?? .refusal,
                        host: node.map { StorageMachines.address($0).host },
                        probability: node != nil ? 0.9 : random.chance(0.5) ? 0.3 : 0.05,
                        period: random.duration(in: .seconds(1)...(.seconds(6)))))
            }
        }
    }

    func heal() { (rules, losesConfirmations) = ([], false) }

    func refusesConfirmation() -> Bool { losesConfirmations && random.chance(0.03) }

    /// Whether a node that starts now serves users before it knows a placement.
    func delaysFirstPlacement() -> Bool { !rules.isEmpty && random.chance(0.1) }

    /// Sometimes fills the disk of a node that is about to store a deleted chunk again. There is
    /// still space for the record that purges the chunk.
    func hinderRevival(at node: UInt64) {
        guard !rules.isEmpty, random.chance(0.4), let disk = machines.machine(node)?.disk else {
            return
        }
        machines.counts["storage full", default: 0] += 1
        machines.ledger.fullNodes.insert(node)
        disk.settings.byteCountMax = disk.byteCountUsed + 6_000
        machines.simulator.schedule(after: .milliseconds(100)) {
            disk.settings.byteCountMax = DiskSettings().byteCountMax
        }
    }

    func effect(on call: StorageCallCall, to host: String) -> Effect? {
        let (kind, now) = (Self.kind(of: call), Int64(machines.simulator.now.nanoseconds))
        for rule in rules where rule.kind == kind && (rule.host ?? host) == host {
            guard now / rule.period.nanoseconds % 3 != 0, random.chance(rule.probability) else {
                continue
            }
            machines.counts["storage call fault: \(kind)", default: 0] += 1
            switch rule.effect {
            case .lateCall(let most): return .lateCall(random.duration(in: .zero...most))
            case .lateReply(let most): return .lateReply(random.duration(in: .zero...most))
            default: return rule.effect
            }
        }
        return nil
    }

    /// Draws an error that says nothing about the chunk.
    func drawFailure() -> StorageReplyReply {
        let code = [StorageFailureCode.busy, .disk, .behind].randomElement(using: &random)
        return .failed(StorageFailure(code: code ?? .busy, message: "simulated failure"))
    }

    private static func kind(of call: StorageCallCall) -> Kind {
        switch call {
        case .store: .store
        case .read: .read
        case .stat, .confirm: .stat
        case .list, .listPieces: .list
        case .digest, .digestPieces: .digest
        case .condemn: .condemn
        case .deleteChunks, .remove: .delete
        case .owe, .describe, .problems, .index, .relay: .other
        }
    }
}
