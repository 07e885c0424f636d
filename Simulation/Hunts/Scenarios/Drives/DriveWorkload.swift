internal import Cluster
internal import Drive
internal import DriveModel
internal import Replication
internal import Requests
internal import Schema
internal import Servers
internal import VirtualWorld
internal import World

/// A simulated gateway whose many users, authorized or not, work on all drives of a run. It
/// creates, changes and reads drives, and proposes cleanups of expired data as a leader does.
/// `ShardChecker` checks the answers.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class DriveWorkload: SimulatedCaller, @unchecked Sendable {
    private enum Action: CustomStringConvertible {
        case command(GroupClient.Target, DriveCommand, [UInt8])
        /// A query of a drive. With `unlike`, the query waits until its answer differs from those
        /// bytes.
        case query(DriveQuery, unlike: [UInt8]? = nil)
        case table(SlotsQuery)
        case references(UInt64, ReferencesQuery)

        var description: String {
            switch self {
            case .command(_, let command, _): "\(command)"
            case .query(let query, let known): "\(known == nil ? "" : "wait, ")\(query)"
            case .table: "ask for the slot table"
            case .references(let group, _): "ask group \(group) for references"
            }
        }
    }

    private struct ChunkReferenceCheckRun {
        var core: ChunkReferenceCheck
        /// The remaining queries, in reverse order.
        var questions: [Action] = []
        let step: UInt64
    }

    private let number: Int
    private let mayExpire: Bool
    private let rewindTime: UInt64
    private var workload = Workload(seed: 0)
    private let requests: RequestTransport
    /// The group that was asked last.
    private var group: UInt64 = 0
    private var operationCount = 0
    /// The sequence number of the last acknowledged command when the current attempt began. The
    /// answer must not be older.
    private var knownStep: UInt64 = 0
    private let hasMoves: Bool
    private var survey: ChunkReferenceCheckRun?
    /// Earlier paths by drive. They are requested again later, when they may resolve differently.
    private var pathsAsked: [UInt64: [String]] = [:]
    /// The last query, if it is asked again to wait for a changed answer.
    private var repeated: Action?
    private var action: Action? { pending as? Action }

    /// The probability of postponing the creation of a drive that doesn't exist yet.
    private static let waitProbability = 0.95
    private static let pathCountMax = 5
    /// The probability that a query waits for a changed answer.
    private static let patienceProbability = 0.2
    /// The size limit of a generated operation, in bytes. Nodes accept slightly more.
    private static let byteCountMax = 900

    private var shards: ShardChecker { cluster.record.shards }

    init(_ number: Int, of plan: Plan, cluster: SimulatedCluster) {
        let (name, homes) = ("user \(number)", cluster.record.shards.homes)
        (self.number, rewindTime) = (number, plan.rewindTime)
        (mayExpire, hasMoves) = (plan.mayExpireSessions, plan.hasMoves)
        requests = RequestTransport(for: name, in: cluster, slots: SlotMap { homes[$0] ?? 1 })
        super.init(name, operationCountMax: plan.clients[number - 1], in: cluster)
        workload = Workload(seed: random.next())
        requests.whenSent = { [unowned self] in note(sent: $0) }
    }

    // MARK: What it does

    override func next() {
        guard !isStopping, flaw == nil, operationCount < operationCountMax else { return }
        if let repeated = repeated.take() { return ask(repeated) }
        guard !cluster.isPaused, let drive = drawDrive() else { return begin() }
        if let question = survey?.questions.popLast() { return ask(question) }
        operationCount += 1
        ask(draw(on: drive, in: requests.shard(of: drive)))
    }

    /// Some drives are created late, after others have shared items with their owners.
    private func drawDrive() -> UInt64? {
        let drive = shards.drives.randomElement(using: &random)
        // Wait until the drive's shard has been assigned its slots. Otherwise messages from other
        // drives to this one would wait for ever.
        guard let drive, shards.model(of: drive) == nil,
            shards.isOpen(requests.shard(of: drive)), random.chance(Self.waitProbability)
        else { return drive }
        return shards.drives.first { shards.model(of: $0) != nil } ?? drive
    }

    private func draw(on drive: UInt64, in group: UInt64) -> Action {
        func command(_ body: DriveCommandBody, _ drive: UInt64?) -> Action {
            let command = DriveCommand(body: body)
            return .command(
                drive.map { .drive($0) } ?? .group(group), command, encoded(command))
        }
        if group == shards.homes[HashSlots.slot(of: drive)], !shards.isOpen(group) {
            let slots = shards.homes.filter { $0.value == group }.keys.sorted()
            let open = OpenSlots(first: slots[0], slotCount: UInt32(slots.count))
            return command(.openSlots(open), nil)
        }
        guard let model = shards.model(of: drive) else {
            return command(
                .createDrive(
                    CreateDrive(
                        drive: drive, owner: shards.owner(of: drive), rewindTime: rewindTime,
                        byteCountMax: 24_000)), drive)
        }
        switch Int.random(in: 0..<100, using: &random) {
        // Propose a cleanup of expired data, as a leader does. A deposed leader may do so too.
        case 0..<2: return command(.sweep(SweepDrives()), nil)
        case 2..<6 where hasMoves:
            let late = shards.lateStep(
                of: group, isOver: cluster.record.control.isOver(move:), &random)
            return command(late ?? .sweep(SweepDrives()), nil)
        case 6..<8:
            let byteCountMax = UInt64.random(in: 12_000...32_000, using: &random)
            return command(
                .setQuota(SetQuota(drive: drive, byteCountMax: byteCountMax)), drive)
        case 8..<14 where hasMoves: return beginSurvey()
        case 8..<40: return .query(query(of: drive, model))
        default:
            for drive in shards.drives {
                workload.told[shards.owner(of: drive)] = drive
            }
            workload.ownChunk = ShardChecker.chunk(of: drive)
            var transaction = workload.transaction(model, on: drive)
            // Make each request's bytes unique.
            transaction.actor.device = UInt64(number) << 32 | UInt64(operationCount)
            let action = command(.transaction(transaction), drive)
            if case .command(_, _, let bytes) = action, bytes.count > Self.byteCountMax {
                return draw(on: drive, in: group)
            }
            return action
        }
    }

    private func query(of drive: UInt64, _ model: Model) -> DriveQuery {
        let actor =
            random.chance(0.3)
            ? Actor(user: model.owner) : Workload.others.randomElement(using: &random)
        let item = model.items.keys.sorted().randomElement(using: &random) ?? 1
        var questions = Model.questions(about: item)
        questions.append(.search(SearchQuery(text: "a", countMax: 1_000)))
        questions.append(.driveStat(DriveStatQuery()))
        questions.append(.shared(SharedQuery(countMax: 1_000)))
        questions.append(.notices(NoticesQuery(after: 0, countMax: 1_000)))
        questions.append(.search(SearchQuery(kind: .folder, countMax: 1_000)))
        var paths = pathsAsked[drive] ?? []
        if let path = model.path(of: item), !paths.contains(path) { paths.append(path) }
        pathsAsked[drive] = paths.suffix(Self.pathCountMax)
        questions += paths.map { .stat(StatQuery(path: $0)) }
        let kept = min(UInt64(model.changes.count), model.limits.changeCountMax)
        questions.append(
            .changes(ChangesQuery(after: UInt64(model.changes.count) - kept / 2, countMax: 1_000)))
        let question = questions.randomElement(using: &random) ?? .driveStat(DriveStatQuery())
        return DriveQuery(
            drive: drive, actor: actor ?? Actor(user: model.owner),
            time: model.time + UInt64.random(in: 0..<1_000_000_000, using: &random),
            question: question)
    }

    // MARK: What nobody refers to

    /// Starts checking which chunks the drives refer to, one query at a time, as the garbage
    /// collector does.
    private func beginSurvey() -> Action {
        survey = ChunkReferenceCheckRun(
            core: ChunkReferenceCheck(chunks: shards.chunks), step: shards.step)
        goOn(.begin)
        return survey?.questions.popLast() ?? .table(SlotsQuery())
    }

    private func goOn(_ input: ChunkReferenceCheck.Input) {
        guard var survey = survey.take() else { return }
        var effects = ChunkReferenceCheck.Effects()
        survey.core.step(input, into: &effects)
        if let query = effects.table { survey.questions = [.table(query)] }
        for shard in effects.shards.shuffled(using: &random) {
            survey.questions.append(.references(shard, survey.core.query))
        }
        switch effects.outcome {
        case .areReferenced(let found): shards.surveyed(found, since: survey.step)
        case .unknown: break
        case nil: self.survey = survey
        }
    }

    // MARK: Asking

    private func ask(_ action: Action) {
        noteCall(action)
        switch action {
        case .query(let query, let known):
            let wait = known.map {
                ClientWait(key: DriveKeys(drive: query.drive).drive, known: $0, milliseconds: 300)
            }
            let bytes = encoded(ShardQuery(question: .drive(query)))
            ask(.read(bytes, wait: wait), .drive(query.drive))
        case .references(let group, let query):
            ask(.read(encoded(ShardQuery(question: .references(query)))), .group(group))
        case .table(let query):
            let bytes = encoded(ControlQuery(actor: 0, question: .slots(query)))
            ask(.read(bytes), .group(StateMachineFactory.control))
        case .command(let target, _, let bytes): ask(.command(bytes), target)
        }
    }

    private func ask(_ question: GroupClient.Question, _ target: GroupClient.Target) {
        requests.ask(question, to: target) { [self] in take($0) }
    }

    private func note(sent body: ClientRequestBody) {
        if case .command(let command) = body { group = command.group }
        // Skip reads of the slot table, which the client may send meanwhile.
        if case .query(let query, _) = action, case .read(let read) = body,
            read.group != StateMachineFactory.control
        {
            knownStep = shards.acknowledgedStep(of: query.drive)
        }
    }

    private func take(_ answer: ClientAnswerBody) {
        guard let action, flaw == nil else { return }
        defer { noteAnswer("\(answer)") }
        switch answer {
        case .done(let done):
            see(action, done.answer)
            answeredCount += 1
            if case .query(let query, nil) = action, random.chance(Self.patienceProbability) {
                repeated = .query(query, unlike: done.answer)
            }
        case .refused(let failure) where failure.reason == .sessionExpired && mayExpire: break
        // The group was removed, and its drives have moved.
        case .refused where isGone(action): break
        default: flaw = "\(name): \(action): \(answer)"
        }
    }

    private func see(_ action: Action, _ bytes: [UInt8]) {
        switch action {
        case .command(.drive(let drive), let command, let operation):
            guard case .transaction = command.body else { return }
            shards.acknowledged(operation, on: drive, of: group, bytes)
        case .command: break
        case .query(let query, _):
            guard case .drive(let answer) = decoded(ShardQueryAnswer.self, bytes)?.answer else {
                flaw = "\(name): \(query) got \(bytes)"
                return
            }
            shards.answered(query, answer.answer, since: knownStep)
        case .table, .references: see(action, inSurvey: bytes)
        }
    }

    private func see(_ action: Action, inSurvey bytes: [UInt8]) {
        switch action {
        case .table:
            var table: SlotsAnswer?
            if case .slots(let answer) = decoded(ControlQueryAnswer.self, bytes)?.answer {
                table = answer
            }
            goOn(.table(table))
        case .references(let shard, _):
            var references: ReferencesAnswer?
            if case .references(let answer) = decoded(ShardQueryAnswer.self, bytes)?.answer {
                references = answer
            }
            goOn(.references(shard: shard, references))
        case .command, .query: break
        }
    }

    private func isGone(_ action: Action) -> Bool {
        switch action {
        case .command(.group(let group), _, _), .references(let group, _):
            cluster.groups[group] == nil
        case .command: cluster.groups[group] == nil
        case .query, .table: false
        }
    }
}
