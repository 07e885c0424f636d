internal import Drive
internal import DriveModel
internal import RandomDraws
internal import Schema

// Commands and queries of users and administrators.
extension DriveSimulation {
    func transact(on drive: UInt64) throws {
        guard var model = model(of: drive) else { return try useMissingDrive(drive) }
        // A chunk that few lists have shows a lost reference that a common chunk would hide.
        if draws.chance(30) { workload.ownChunk = draws.bytes(32) }
        let transaction = drawTransaction(model, on: drive)
        guard let command = try? DriveCommand(body: .transaction(transaction)).encoded(),
            var answer = try apply(.transaction(transaction), to: drive)
        else { return }
        let (before, chunksBefore) = (model, model.chunks)
        let expected = model.apply(transaction, time: time, answered: answer)
        models[drive] = model
        // The model doesn't predict the details of a refusal.
        answer.refused = answer.refused.map { DriveError(code: $0.code, operation: $0.operation) }
        try require(answer == expected, "model") {
            "\(transaction) got \(answer), and not \(expected)"
        }
        guard answer.refused == nil else { return }
        count("accepted transactions")
        try compareRows(of: drive, after: transaction)
        try checkOutcome(answer, of: transaction, on: before)
        // A backup copies the chunks that the commands in its log list.
        let listed = Self.ids(in: Drive.chunks(in: command[...]))
        let unlisted = model.chunks.subtracting(chunksBefore).subtracting(listed)
        try require(unlisted.isEmpty, "backups") {
            "\(transaction) adds chunks that it doesn't list"
        }
    }

    private func drawTransaction(_ model: Model, on drive: UInt64) -> DriveTransaction {
        var drawn = workload.transaction(model, on: drive, about: draws.pick(themes))
        if usesParts { drawn = workload.usingParts(drawn, model) }
        return usesLocks ? workload.usingLocks(drawn, model) : drawn
    }

    /// Checks the item that comes with a result. A retry shows the item as it was at first.
    private func checkOutcome(
        _ answer: DriveAnswer, of transaction: DriveTransaction, on before: Model
    ) throws {
        guard transaction.request == nil, let result = answer.results.last,
            let outcome = result.outcome.flatMap({ decoded(DriveQueryAnswer.self, $0) }),
            case .stat(let told) = outcome.answer
        else { return }
        // Delegated grants end only after the transaction's operations.
        var model = before
        _ = model.run(transaction, time: time, answered: answer)
        let stat = StatQuery(item: result.item, wantsCollaborators: told.collaborators != nil)
        let query = DriveQuery(
            drive: transaction.drive, actor: transaction.actor, time: time, question: .stat(stat))
        try require(model.agrees(with: outcome.answer, to: query), "queries") {
            "\(transaction) has the outcome \(told)"
        }
    }

    static func ids(in bytes: [UInt8]) -> [[UInt8]] {
        stride(from: 0, to: bytes.count, by: 32).map { Array(bytes[$0...].prefix(32)) }
    }

    func compareRows(of drive: UInt64, after cause: @autoclosure () -> Any) throws {
        guard var model = model(of: drive) else { return }
        let stored = try StoredDrive(drive, in: home(of: drive).rows)
        let difference =
            model.difference(from: stored)
            ?? (usesHolds ? nil : model.abandonedDifference(from: stored))
        try ledgers[drive]?.observe(stored, model, DriveKeys(drive: drive), home(of: drive).rows)
        models[drive] = model
        guard let difference else { return }
        throw Flaw(checker: "rows", "in drive \(drive), \(difference), after \(cause())")
    }

    /// Creates a drive, often only after others have shared items with its owner. Until then, and
    /// after its deletion, it refuses everybody.
    private func useMissingDrive(_ drive: UInt64) throws {
        let owner = Self.owner(of: drive)
        guard !deletedDrives.contains(drive), drive == busyDrive || draws.chance(15) else {
            let empty = DriveTransaction(
                drive: drive, actor: Actor(user: owner),
                operations: [DriveOperation(action: .emptyTrash(EmptyTrash()))])
            guard let answer = try apply(.transaction(empty), to: drive) else { return }
            return try require(answer.refused?.code == .noDrive, "model") {
                "drive \(drive) isn't there, and answers \(answer)"
            }
        }
        let create = CreateDrive(drive: drive, owner: owner, byteCountMax: drawQuota())
        guard let answer = try apply(.createDrive(create), to: drive) else { return }
        try require(answer.refused == nil, "model") { "\(create) got \(answer)" }
        models[drive] = Model(
            limits: limits, owner: owner, time: time, byteCountMax: create.byteCountMax,
            unmade.removeValue(forKey: drive) ?? Model.PreCreationDeliveries())
    }

    private func drawQuota() -> UInt64 {
        // Retained data beyond the quota raises an alert, which the model doesn't know.
        guard !usesHolds else { return .max }
        return draws.pick(
            (limits.chargesMetadata ? [12_000, 24_000] : [700, 2_000]) + [60_000, 1 << 30, .max])
    }

    /// Changes a drive's quota, or tries to create the drive again.
    func setQuota(of drive: UInt64) throws {
        guard models[drive] != nil else { return }
        let quota = drawQuota()
        if draws.chance(20) {
            let create = CreateDrive(drive: drive, owner: 7, byteCountMax: quota)
            guard let answer = try apply(.createDrive(create), to: drive) else { return }
            return try require(answer.refused?.code == .driveExists, "model") {
                "\(create) got \(answer)"
            }
        }
        let set = SetQuota(drive: drive, byteCountMax: quota)
        if try apply(.setQuota(set), to: drive) != nil { models[drive]?.byteCountMax = quota }
    }

    func deleteDrive(_ drive: UInt64) throws {
        guard models[drive]?.isOnHold != true else { return try attemptDeletion(ofHeld: drive) }
        guard models[drive] != nil,
            try apply(.deleteDrive(DeleteDrive(drive: drive)), to: drive) != nil
        else { return }
        models[drive] = nil
        deletedDrives.insert(drive)
        count("deleted drives")
    }

    /// Applies a command with corrupted bytes to a copy of the rows. It may still be valid, so it
    /// must either change nothing or leave consistent rows.
    func corruptCommand(for drive: UInt64) throws {
        guard let model = model(of: drive) else { return }
        let transaction = drawTransaction(model, on: drive)
        guard var bytes = try? DriveCommand(body: .transaction(transaction)).encoded() else {
            return
        }
        for _ in 0...draws.below(3) { bytes[draws.below(bytes.count)] = UInt8(draws.below(256)) }
        if draws.chance(20) { bytes.removeLast(draws.below(bytes.count)) }
        let shard = home(of: drive)
        let (answer, rows) = try shard.applyToCopy(bytes, time: time)
        _ = Drive.chunks(in: bytes[...])
        guard rows.writeCount != shard.rows.writeCount else { return }
        let problems = try ConsistencyChecker.problems(in: rows, limits: limits)
        try require(answer.refused == nil && problems.isEmpty, "consistency") {
            "the command \(bytes) got \(answer), and leaves \(problems)"
        }
    }

    func query(_ drive: UInt64) throws {
        guard let model = model(of: drive) else { return try queryEarlyShares(of: drive) }
        var query = workload.query(model, on: drive)
        if usesLocks, draws.chance(40) { query.question = workload.locksQuestion(model) }
        if usesParts, draws.chance(40) { query.question = workload.partsQuestion(model) }
        try check(query, model)
        guard moves.serves(drive), !limits.hasLowWorkBudgets else { return }
        let item = draws.pick(model.items.keys.sorted() + model.deleted.keys.sorted())
        let role = try home(of: drive).role(of: query.actor, on: item, in: drive, time: time)
        try require(role == model.role(at: item, of: query.actor), "rights") {
            "\(query.actor) is \(String(describing: role)) of item \(item)"
        }
    }

    func check(_ query: DriveQuery, _ model: Model) throws {
        guard let answer = try answer(to: query) else { return }
        if case .refused(let error) = answer, model.exceedsBudget(error) { return }
        try require(model.agrees(with: answer, to: query), "queries") { "\(query) got \(answer)" }
    }

    /// Returns all pages as one answer. Nil if the shard rightly refuses the drive's slot.
    func answer(to query: DriveQuery) throws -> DriveQueryAnswerAnswer? {
        let shard = draws.chance(97) ? home(of: query.drive) : draws.pick(shards)
        let answer = try query.joiningPages { query in
            count("queries")
            let answer = try shard.ask(.drive(query))
            guard case .drive(let page) = answer else {
                throw Flaw(checker: "queries", "\(query) got \(answer)")
            }
            return page.answer
        }
        let refusal: DriveError? = if case .refused(let error) = answer { error } else { nil }
        return try isServed(query.drive, by: shard, refusal: refusal) ? answer : nil
    }
}
