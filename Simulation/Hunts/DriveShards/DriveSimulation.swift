internal import Drive
internal import DriveModel
internal import RandomDraws
internal import Schema

/// Runs the state machines of three shards without Raft, and compares their drives with the model.
///
/// A seed draws the limits, the users' themes, and how often each kind of step happens. Users'
/// commands interleave with single sweeps, deliveries between drives and steps of slot moves. After
/// each command, its answer and the drive's rows must be the model's.
package final class DriveSimulation {
    private enum Step: CaseIterable {
        case transaction, query, sweep, wait, deliver, move, restart, setQuota, corrupt, mistake,
            audit
    }

    /// The drives are the first and last of one slot, and the first of the next.
    static let drives = [
        HashSlots.firstDrive(of: 5), HashSlots.firstDrive(of: 6) - 1, HashSlots.firstDrive(of: 6),
    ]
    static let second: UInt64 = 1_000_000_000
    static let stepCount = 600

    let limits: Limits
    let shards: [SimulatedShard]
    var draws: SeededRandom
    var workload: Workload
    var time: UInt64
    /// The slot table: for each slot, the index of its shard.
    var homes: [UInt32: Int] = [5: 0, 6: 0]
    /// The drives that exist and aren't deleted.
    var models: [UInt64: Model] = [:]
    var unmade: [UInt64: Model.PreCreationDeliveries] = [:]
    /// A drive that isn't created yet doesn't know its owner. So a delivery for another account, which
    /// only a faulty gateway sends there, replaces the owner's entry for the same item.
    var misaddressedItems: [UInt64: Set<Model.ForeignItemID>] = [:]
    var deletedDrives: Set<UInt64> = []
    var moves = SlotMoves()
    var followers: [FolderFollower]
    private(set) var counts: [String: Int] = [:]
    var timeline: [String]?
    private(set) var themes: [Workload.Theme] = [.anything]
    /// Each kind of step occurs as often as its weight says.
    private var steps: [Step] = []
    let busyDrive: UInt64

    /// Whether the users also lock items, and submit tokens.
    let usesLocks: Bool
    /// Whether the users also make multipart uploads, and copy content.
    let usesParts: Bool
    /// Whether drives retain deleted data, and are put on hold.
    let usesHolds: Bool
    var ledgers: [UInt64: RetentionLedger] = [:]

    package init(
        seed: UInt64, usesLocks: Bool = false, usesParts: Bool = false, usesHolds: Bool = false,
        keepsTimeline: Bool = false
    ) {
        var draws = SeededRandom(seed: seed)
        var drawn = Self.drawLimits(&draws)
        if usesLocks { drawn.drawLocks(&draws) }
        self.usesLocks = usesLocks
        if usesParts { drawn.partCountMax = 4 }
        self.usesParts = usesParts
        // The model doesn't know when retained bytes count as abandoned.
        if usesHolds { drawn.abandonedByteCountMin = .max }
        self.usesHolds = usesHolds
        let machine = Drive(limits: drawn)
        let budget = AncestorCacheBudget(byteCountMax: draws.pick([100, 1_000, 4_000]) << 10)
        limits = machine.limits
        shards = (1...3).map { SimulatedShard($0, machine, budget, seed: draws.next()) }
        workload = Workload(seed: draws.next())
        followers = (1...3).map { FolderFollower(seed: seed &* 3 &+ $0) }
        // The later start is just before the end of a leap day.
        time = draws.pick([4_000, 1_709_251_190]) * Self.second
        busyDrive = draws.pick(Self.drives)
        timeline = keepsTimeline ? [] : nil
        for theme in Workload.Theme.allCases {
            let weights = theme == .hostile ? [0, 1] : [0, 0, 1, 2, 6]
            themes += Array(repeating: theme, count: draws.pick(weights))
        }
        for step in Step.allCases {
            steps += Array(repeating: step, count: draws.pick(Self.weights(of: step)))
        }
        self.draws = draws
        for drive in Self.drives { workload.told[Self.owner(of: drive)] = drive }
    }

    private static func drawLimits(_ draws: inout SeededRandom) -> Limits {
        var limits = Limits.low
        if draws.chance(25) { limits.postponeExpiry() }
        if draws.chance(75) { limits.drawSweepBudgets(&draws) }
        limits.drawPageSizes(&draws)
        limits.drawBookkeeping(&draws)
        limits.drawAllowances(&draws)
        if draws.chance(20) { limits.drawWorkBudgets(&draws) }
        limits.exportedRowCount = draws.pick([3, 12, 100])
        limits.clearedRowCount = draws.pick([5, 20, 200])
        if draws.chance(20) { (limits.noteCountMax, limits.passedSweepCount) = (40, 2) }
        return limits
    }

    private static func weights(of step: Step) -> [Int] {
        switch step {
        case .transaction: [80]
        case .query: [20]
        case .sweep: [3, 8, 20]
        case .wait: [1, 2, 5]
        case .deliver: [1, 6]
        case .move: [0, 8, 25]
        case .restart, .setQuota, .corrupt, .mistake: [0, 1, 2]
        case .audit: [4]
        }
    }

    /// The owners are the workload's other users too, so they share items with each other.
    static func owner(of drive: UInt64) -> UInt64 { 20 + UInt64(drives.firstIndex(of: drive) ?? 0) }

    /// Returns the first flaw, or nil if the run is clean.
    package func run(stepCount: Int? = nil) -> String? {
        do {
            _ = try apply(.openSlots(OpenSlots(first: 5, slotCount: 2)), on: shards[0])
            let deletionStep = draws.below(2 * Self.stepCount)
            for number in 0..<(stepCount ?? Self.stepCount) {
                time += draws.pick([1, 1_000_000, 30_000_000, 100_000_000])
                if number == deletionStep, number > 100 { try deleteDrive(drawDrive()) }
                try take(draws.pick(steps))
                if draws.chance(40) { try follow() }
                if usesHolds, draws.chance(5) { try changeRetention(of: drawDrive()) }
            }
            try settle()
            if usesHolds { try endRetention() }
            for _ in 0..<10 { try damageCopy(of: busyDrive) }
            count("failures of stores", shards.reduce(0) { $0 + $1.failureCount })
            return nil
        } catch let flaw as Flaw {
            return flaw.description
        } catch {
            return "errors: \(error)"
        }
    }

    private func take(_ step: Step) throws {
        switch step {
        case .transaction: try transact(on: drawDrive())
        case .query: try query(drawDrive())
        case .sweep: try sweep(home(of: drawDrive()), countMax: draws.pick([1, 1, 3, 100]))
        case .wait: try waitForExpiry(in: drawDrive())
        case .deliver: try deliver(from: home(of: drawDrive()), isReliable: false)
        case .move: for _ in 0..<draws.pick([1, 3, 10]) { try advanceMove() }
        case .restart: draws.pick(shards).restart()
        case .setQuota: try setQuota(of: drawDrive())
        case .corrupt: try corruptCommand(for: drawDrive())
        case .mistake: try sendMistake()
        case .audit: try audit(draws.chance(70) ? home(of: busyDrive) : draws.pick(shards))
        }
    }

    private func drawDrive() -> UInt64 {
        let busy = Self.drives.filter { !deletedDrives.contains($0) }
            .first { $0 == busyDrive || deletedDrives.contains(busyDrive) }
        return (draws.chance(80) ? busy : nil) ?? draws.pick(Self.drives)
    }

    func home(of drive: UInt64) -> SimulatedShard { shards[homes[HashSlots.slot(of: drive)] ?? 0] }

    func count(_ event: String, _ number: Int = 1) { counts[event, default: 0] += number }

    /// The drive's model at the current time. Nil if the drive isn't created, or is deleted.
    func model(of drive: UInt64) -> Model? {
        models[drive]?.time = time
        return models[drive]
    }

    func apply(_ body: DriveCommandBody, on shard: SimulatedShard) throws -> DriveAnswer {
        timeline?.append("\(time) shard \(shard.number): \(body)")
        count("commands")
        let answer = try shard.apply(DriveCommand(body: body).encoded(), time: time)
        timeline?.append("    \(answer)")
        for refusal in [answer.refused] + answer.results.map(\.refused) {
            guard let refusal else { continue }
            count("refused: \(refusal.code)")
            try require(!refusal.description.contains("Optional("), "texts") { "\(refusal)" }
        }
        return answer
    }

    /// Sends a command to a drive's shard, and sometimes to another. Returns nil if the shard
    /// rightly refuses it for its slot or for its budget.
    func apply(_ body: DriveCommandBody, to drive: UInt64) throws -> DriveAnswer? {
        let shard = draws.chance(97) ? home(of: drive) : draws.pick(shards)
        let answer = try apply(body, on: shard)
        guard try isServed(drive, by: shard, refusal: answer.refused) else { return nil }
        let isOverBudget = [.transactionTooLarge, .readLimit].contains(answer.refused?.code)
        return isOverBudget && limits.hasLowWorkBudgets ? nil : answer
    }

    /// Lets the time pass until just before, at or just after the next expiry.
    private func waitForExpiry(in drive: UInt64) throws {
        guard let model = model(of: drive) else { return }
        let grants = model.items.values.flatMap(\.grants).map(\.expires)
        var ends = draws.chance(70) ? [model.sweepDue] : grants + model.links.values.map(\.expires)
        ends += model.locks.map(\.row.expires)
        let soon = (time + 2)...(time + draws.pick([10, 10, 10, 4_000]) * Self.second)
        guard let end = ends.compactMap(\.self).filter(soon.contains).min() else { return }
        time = end - 1 + UInt64(draws.below(3))
        if draws.chance(70) {
            try sweep(home(of: drive), countMax: 100)
        } else {
            try transact(on: drive)
        }
    }

    /// Finishes all moves, sweeps and deliveries, and checks everything once more.
    private func settle() throws {
        for _ in 0..<10_000 where moves.current != nil { try advanceMove() }
        try require(moves.current == nil, "moves") { "a move never ends" }
        for _ in 0..<4 {
            time += 2 * Self.second
            for shard in shards { try sweep(shard, countMax: 2_000) }
            for shard in shards { try deliver(from: shard, isReliable: true) }
        }
        for shard in shards { try audit(shard) }
        try checkSharedLists()
        try checkDeletedDrives()
        guard let model = model(of: busyDrive) else { return }
        let actors = [Actor(user: model.owner), draws.pick(Workload.others)]
        for query in model.everyQuery(drive: busyDrive, as: actors, time: time)
        where draws.chance(15) {
            try check(query, model)
        }
    }
}
