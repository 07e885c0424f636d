internal import Drive
internal import DriveModel
internal import RandomDraws
internal import Schema
internal import Servers

extension Limits {
    /// The limits of a run's drives. They depend only on the plan, so all replicas have the same.
    init(for plan: Plan) {
        self = .low
        var draws = SeededRandom(seed: plan.seed)
        // Vary the batch size for copying a slot to another shard. Slow copies overlap with more
        // changes, and fast ones leave time for more moves.
        exportedRowCount = plan.seed % 2 == 0 ? 3 : 12
        if plan.seed % 3 == 0 { postponeExpiry() }
        drawSweepBudgets(&draws)
        drawBookkeeping(&draws)
    }
}

extension ShardChecker {
    convenience init(_ plan: Plan) {
        let homes: [(UInt32, UInt64)] =
            plan.hasMoves
            ? (0..<Self.slotCount).map { ($0, 1) } : plan.groupNumbers.map { (UInt32($0), $0) }
        let drives = homes.flatMap { slot, _ in
            (1...(plan.hasMoves ? 1 : 2)).map { HashSlots.firstDrive(of: slot) | $0 }
        }
        self.init(
            Limits(for: plan), homes: Dictionary(uniqueKeysWithValues: homes), drives: drives,
            maySetBack: plan.hasSetbacks)
    }
}

extension Plan {
    /// How long the run's drives retain deleted data, in nanoseconds. It is mostly short, so that
    /// garbage collection has work.
    var rewindTime: UInt64 {
        var draws = SeededRandom(seed: ~seed)
        let seconds: UInt64 = draws.pick([0, 1, 1, 3, 3_600])
        return seconds * 1_000_000_000
    }
}
