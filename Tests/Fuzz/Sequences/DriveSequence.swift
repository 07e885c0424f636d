internal import Drive
internal import KeyValue
internal import Schema

/// Runs a fuzzer's input as commands and queries on a new shard, and checks that:
///
/// 1. Nothing traps, and nothing reports damaged rows.
/// 2. A refused command changes nothing.
/// 3. A replica without a cache gives the same answers.
/// 4. No sweep is refused, because that would block all later sweeps.
/// 5. The auditor finds no problem at the end.
/// 6. A lease that has ended is never accepted again, so a job takes effect once.
///
/// The first byte chooses the limits, the quota, the share of jobs and whether the drive is a
/// team's. The rest are `Step`s.
/// Steps refer to the items, names, leases and cursors that the shard has returned so far.
package struct DriveSequence {
    static let drive: UInt64 = 1
    static let owner: UInt64 = 7
    static let second: UInt64 = 1_000_000_000

    private let machine: Drive
    private let cache = AncestorCache(byteCountMax: 352 << 10)
    private var rows = PendingWrites(on: MemoryStore(on: InMemoryDisk()))
    /// The replica without a cache (invariant 3). Only some inputs have one, because it halves the
    /// speed.
    private var uncachedRows: PendingWrites?
    private(set) var time = 1_000 * second

    /// The latest result for each item, in the order of creation.
    private(set) var items = [DriveResult(item: WellKnownItem.root, name: "a")]
    private(set) var folders = [WellKnownItem.root]
    /// The number of items and folders before the current step's first repetition.
    private(set) var countsBefore = (items: 1, folders: 1)
    private(set) var uploads: [UInt64] = [0]
    private(set) var pageCounts: [UInt64: UInt32] = [:]
    private(set) var comment: UInt64 = 0
    private(set) var cursor: [UInt8]?
    private(set) var leases = [JobLease(kind: .text, subject: 0, number: 0)]
    private var endedLeases: [JobLease] = []
    /// Steps whose first choice is at least this byte concern jobs.
    private var jobChoiceMin: UInt8 = 240
    /// Whether each step also edits a text.
    private var hasEditors = false
    /// Whether each step also changes a policy, or records a read.
    private var hasPolicies = false
    /// Whether each step also begins or advances a rewind.
    private var hasRewinds = false
    private var jobEffects: Set<JobEffect> = []

    /// The changes of jobs that a sequence can reach.
    package enum JobEffect: CaseIterable {
        case enabled, put, leased, renewed, failed, released, retried, dropped, finished
    }

    @discardableResult
    package static func run(_ input: [UInt8]) throws -> Set<JobEffect> {
        let options = input.first ?? 0
        var sequence = DriveSequence(
            machine: Drive(limits: options & 1 == 0 ? Limits() : lowLimits))
        if options & 6 == 6 {
            sequence.uncachedRows = PendingWrites(on: MemoryStore(on: InMemoryDisk()))
        }
        let quota: UInt64 = options & 8 == 0 ? .max : 1 << 20
        try sequence.apply(.openSlots(OpenSlots(first: 0, slotCount: 1)))
        try sequence.apply(
            .createDrive(CreateDrive(drive: drive, owner: owner, byteCountMax: quota)))
        sequence.hasEditors = options & 128 != 0
        sequence.hasPolicies = options >= 240
        if options & 96 == 64 {
            sequence.hasRewinds = true
            try sequence.apply(.setRetention(SetRetention(drive: drive, time: 900_000 * second)))
        }
        if options & 16 != 0 {
            sequence.jobChoiceMin = 128
            for kind in JobKind.allCases {
                let enable = JobCommandStep.enable(EnableJobs(isEnabled: true))
                try sequence.apply(.job(JobCommand(drive: drive, kind: kind, step: enable)))
            }
        }
        if options >= 224 {
            let team = SetTeam(
                drive: drive, name: "a", firstManager: TeamManager(user: 20, drive: 2),
                isClosed: false, changed: 1)
            try sequence.apply(.setTeam(team))
        }
        for var step in Step.all(in: input.dropFirst()) { try sequence.take(&step) }
        let problems = try ConsistencyChecker.problems(
            in: sequence.rows, limits: sequence.machine.limits)
        try require(problems.isEmpty, "\(problems)")
        return sequence.jobEffects
    }

    private init(machine: Drive) {
        self.machine = machine
    }

    /// Limits that a short sequence reaches.
    private static var lowLimits: Limits {
        var limits = Limits()
        limits.depthMax = 5
        limits.childCountMax = 12
        limits.copiedCountMax = 12
        limits.unorderedCountMax = 3
        limits.changeCountMax = 20
        (limits.rewind.changeCountMax, limits.rewind.alertCount) = (40, 5)
        limits.rewind.batchCount = 8
        limits.raisedChangeCount = 5
        limits.grantCountMax = 3
        limits.versionCount = 3
        limits.sweptItemCount = 3
        limits.sweptPageCount = 1
        limits.auditCountMax = 5
        limits.noticeCountMax = 3
        limits.requestCountMax = 3
        limits.searchedRowCountMax = 4
        limits.changedRowCountMax = 100
        limits.lookupCountMax = 60
        limits.usageRowCountMax = 8
        limits.editing.editCountMax = 3
        limits.jobs.countMax = 4
        limits.jobs.attemptCountMax = 2
        limits.jobs.retryTime = second
        limits.jobs.leaseTime = 20 * second
        limits.jobs.backfillItemCount = 3
        limits.jobs.backfillJobCount = 2
        return limits
    }

    private mutating func take(_ step: inout Step) throws {
        if step.repetition == 0 { countsBefore = (items.count, folders.count) }
        time += Self.second
        let mutation = Mutation(&step)
        let choice = step.byte()
        if hasEditors { try edit(step, mutation) }
        if hasPolicies { try apply(policyCommand(step), mutation) }
        if hasRewinds { try apply(rewindCommand(step), mutation) }
        guard choice < jobChoiceMin else {
            time += step.pick([0, 0, 5, 400]) * Self.second
            guard choice % 16 != 14 else {
                try apply(scanCommand(&step), mutation)
                return
            }
            guard choice % 16 < 15 else { return try ask(.jobs(jobsQuery(&step)), mutation) }
            try apply(choice % 16 < 3 ? jobResult(&step) : jobCommand(&step), mutation)
            return
        }
        switch choice % 32 {
        case 0..<22: try apply(.transaction(transaction(&step)), mutation)
        case 22..<28: try ask(.drive(query(&step)), mutation)
        case 28: try ask(shardQuestion(&step), mutation)
        case 29: try apply(shardCommand(&step), mutation)
        default:
            let hourCount: UInt64 = step.pick([0, 25, 31 * 24, 366 * 24])
            if time < 1 << 62 { time += hourCount * 3_600 * Self.second }
            for _ in 0..<step.pick([1, 8]) {
                let refused = try apply(.sweep(SweepDrives()))?.refused
                try require(refused == nil, "a sweep is refused: \(String(describing: refused))")
            }
        }
    }

    private mutating func edit(_ step: Step, _ mutation: Mutation) throws {
        var step = step
        let files = items.compactMap(\.item).filter { !folders.contains($0) }
        guard let file = step.oneIn(2) ? files.first : files.last else { return }
        let query = DriveQuery(
            drive: Self.drive, actor: Self.gateway, time: time,
            question: .edits(EditsQuery(item: file)))
        let answer = try machine.answer(ShardQuery(question: .drive(query)), from: rows, cache)
        guard case .drive(let found) = answer, case .edits(let state) = found.answer else { return }
        try apply(editingCommand(file, state, &step), mutation)
    }

    /// Returns nil if the command exceeds the schema's limits, and so can't be sent.
    @discardableResult
    private mutating func apply(
        _ body: DriveCommandBody, _ mutation: Mutation? = nil
    ) throws -> DriveAnswer? {
        guard let original = try? DriveCommand(body: body).encoded() else { return nil }
        let bytes = mutation?.applied(to: original) ?? original
        let byteCountBefore = rows.byteCount
        let answer = try DriveAnswer(
            decoding: machine.apply(bytes[...], time: time, to: &rows, cache))
        if var uncached = uncachedRows.take() {
            let other = try DriveAnswer(
                decoding: machine.apply(bytes[...], time: time, to: &uncached))
            try require(other == answer, "the cache changes the answer to \(body)")
            uncachedRows = uncached
        }
        if let refused = answer.refused {
            try require(rows.byteCount == byteCountBefore, "\(refused), but rows have changed")
        } else if case .transaction(let transaction) = body {
            for (operation, result) in zip(transaction.operations, answer.results) {
                remember(result, of: operation.action)
            }
        }
        if answer.refused == nil { try rememberJobs(DriveCommand(decoding: bytes).body, answer) }
        return answer
    }

    /// `body` is the accepted command, after its mutation.
    private mutating func rememberJobs(_ body: DriveCommandBody, _ answer: DriveAnswer) throws {
        // A stored answer is returned without a look at the lease.
        if case .transaction(let transaction) = body, let lease = transaction.job,
            transaction.request == nil
        {
            try use(lease, .finished)
        }
        guard case .job(let command) = body, let result = answer.job else { return }
        switch command.step {
        case .enable: jobEffects.insert(.enabled)
        case .put: jobEffects.insert(.put)
        case .lease:
            for job in result.jobs {
                let number = job.row.lease ?? 0
                let replaced = leases.last { $0.kind == command.kind && $0.subject == job.subject }
                if command.drive == Self.drive, let replaced { endedLeases.append(replaced) }
                leases.append(JobLease(kind: command.kind, subject: job.subject, number: number))
                jobEffects.insert(.leased)
            }
        case .renew(let renew): try use(renew.lease, .renewed)
        case .fail(let fail): try use(fail.lease, .failed)
        case .release(let release): try use(release.lease, .released)
        case .retry: if result.count > 0 { jobEffects.insert(.retried) }
        case .drop: if result.count > 0 { jobEffects.insert(.dropped) }
        case .review: break
        }
    }

    private mutating func use(_ lease: JobLease, _ effect: JobEffect) throws {
        try require(!endedLeases.contains(lease), "\(lease) has ended, but is \(effect)")
        if effect != .renewed { endedLeases.append(lease) }
        jobEffects.insert(effect)
    }

    private mutating func remember(_ result: DriveResult, of action: DriveOperationAction) {
        if let number = result.comment { comment = number }
        if let upload = result.upload {
            if !uploads.contains(upload) { uploads.append(upload) }
            if case .addChunks = action { pageCounts[upload, default: 0] += 1 }
        }
        guard let item = result.item, result.name != nil else { return }
        if let place = items.firstIndex(where: { $0.item == item }) {
            items[place] = result
            return
        }
        items.append(result)
        switch action {
        case .create(let create) where create.kind == .folder: folders.append(item)
        case .copy(let copy) where folders.contains(copy.item.number ?? 0): folders.append(item)
        default: break
        }
    }

    private mutating func ask(_ question: ShardQueryQuestion, _ mutation: Mutation) throws {
        guard let original = try? ShardQuery(question: question).encoded() else { return }
        let bytes = mutation.applied(to: original)
        let answer = try machine.answer(bytes, from: rows, cache)
        guard case .drive(let page) = try ShardQueryAnswer(decoding: answer).answer else { return }
        switch page.answer {
        case .list(let list): cursor = list.cursor ?? cursor
        case .found(let found): cursor = found.cursor ?? cursor
        case .uploads(let uploads): cursor = uploads.cursor ?? cursor
        case .shared(let shared): cursor = shared.cursor ?? cursor
        case .fileUsage(let usage): cursor = usage.cursor ?? cursor
        default: break
        }
    }
}
