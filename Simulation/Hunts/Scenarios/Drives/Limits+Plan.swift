internal import Drive
internal import DriveModel
internal import RandomDraws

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
        guard plan.hasFiles else { return }
        // Only gateways follow cursors. `DriveWorkload` needs each answer in a single page.
        drawPageSizes(&draws)
        // These two limits together must be less than the storage nodes' delay between marking and
        // deleting a chunk (`condemnedTime`).
        checkTimeMax = 3_000_000_000
        clockSkewMax = 1_000_000_000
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
