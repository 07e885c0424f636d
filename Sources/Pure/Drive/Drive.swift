package import KeyValue
package import Schema

/// The state machine of a shard: drives, each a tree of files and folders with versions, rights,
/// links, comments and so on.
///
/// The caller passes in commands in log order, each with the group's time and the current rows. The
/// state machine changes the rows and returns an answer. It keeps no state between commands, so a
/// replica may stop and resume between any two of them.
///
/// 1. The same rows, command and time give the same rows and the same answer, on every replica.
/// 2. A command is applied completely, or refused with a reason and without effect. Any bytes may
///    arrive as a command.
/// 3. If the store fails, the command ends with an error and has changed nothing.
/// 4. No command or query traps, and each does a bounded amount of work. Users choose the stored
///    rows too, and a trap would end every replica at every start.
///
/// Each feature has a folder and an extension of `Transaction`. `DriveKeys` defines the keys of
/// rows, and `Limits` has the limits.
package struct Drive: Sendable {
    package let limits: Limits

    private static let malformed = encoded(DriveAnswer(refused: .malformed))

    package init(limits: Limits = Limits()) {
        self.limits = limits
    }

    package func with(_ context: DateContext) -> Drive {
        var limits = limits
        limits.dateContext = context
        return Drive(limits: limits)
    }

    /// Takes an encoded `DriveCommand`, and answers with an encoded `DriveAnswer`.
    package func apply(
        _ command: ArraySlice<UInt8>, time: UInt64, to state: inout some StateMachineRows,
        _ ancestors: AncestorCache? = nil
    ) throws(StoreError) -> [UInt8] {
        guard let command = decoded(DriveCommand.self, command) else { return Self.malformed }
        let (answer, changes) = try executed(command, time: time, on: state, ancestors)
        // An answer that exceeds its limits is a bug. It fails the command instead of crashing the
        // cluster.
        guard let bytes = try? answer.encoded() else { return Self.malformed }
        try changes?.add(to: &state)
        return bytes
    }

    package func apply(
        _ command: DriveCommand, time: UInt64, to state: inout some StateMachineRows,
        _ ancestors: AncestorCache? = nil
    ) throws(StoreError) -> DriveAnswer {
        let (answer, changes) = try executed(command, time: time, on: state, ancestors)
        try changes?.add(to: &state)
        return answer
    }

    /// Runs a command, and returns its answer and its changed rows.
    private func executed(
        _ command: DriveCommand, time: UInt64, on state: any StoreReader,
        _ ancestors: AncestorCache?
    ) throws(StoreError) -> (DriveAnswer, Transaction.Changes?) {
        do throws(Failure) {
            if let read = command.read, !limits.isFresh(read, at: time) {
                throw refusal(.checkTooOld)
            }
            return switch command.body {
            case .createDrive(let create):
                try self.create(create, time: time, on: state, ancestors)
            case .transaction(let transaction):
                try run(transaction, time: time, on: state, ancestors)
            case .sweep: try sweep(time: time, on: state, ancestors)
            case .setQuota(let set):
                try change(set.drive, time: time, on: state, ancestors) { (drive) throws(Failure) in
                    drive.drive.byteCountMax = set.byteCountMax
                }
            case .setTeam(let set):
                try change(set.drive, time: time, on: state, ancestors) { (drive) throws(Failure) in
                    try drive.setTeam(set)
                }
            case .setDelegator(let set):
                try change(set.drive, time: time, on: state, ancestors) { (drive) throws(Failure) in
                    try drive.setDelegator(set)
                }
            case .setRetention(let set):
                try change(set.drive, time: time, on: state, ancestors) { (drive) throws(Failure) in
                    try drive.setRetention(set)
                }
            case .deliver(let delivery):
                try change(
                    delivery.drive, time: time, on: state, ancestors, even: [.unmade, .deleted]
                ) { (drive) throws(Failure) in
                    try drive.deliver(delivery)
                }
            case .clear(let clear):
                try change(clear.drive, time: time, on: state, ancestors, even: .deleted) {
                    (drive) throws(Failure) in
                    try drive.clear(clear)
                }
            case .deleteDrive(let delete):
                try change(delete.drive, time: time, on: state, ancestors, even: .deleted) {
                    (drive) throws(Failure) in
                    try drive.deleteDrive()
                }
            case .job(let job): try run(job, time: time, on: state, ancestors)
            case .openSlots(let open): try openSlots(open, on: state, ancestors)
            case .stepSlot(let step): try take(step, on: state, ancestors)
            case .importRows(let piece): try take(piece, on: state, ancestors)
            }
        } catch {
            return (DriveAnswer(refused: try error.answer()), nil)
        }
    }

    private func run(
        _ command: DriveTransaction, time: UInt64, on state: any StoreReader,
        _ ancestors: AncestorCache?
    ) throws(Failure) -> (DriveAnswer, Transaction.Changes?) {
        let transaction = try Transaction(
            drive: command.drive, actor: command.actor, time: time, limits, on: state, ancestors)
        transaction.checked = command.checked
        if let part = command.commit {
            guard let request = command.request, command.operations.isEmpty, command.job == nil
            else {
                throw refusal(.malformed)
            }
            let answer = try transaction.commit(
                part, request: request, digest: command.requestDigest)
            return (answer, try transaction.finish())
        }
        if let request = command.request,
            let known = try transaction.answer(to: request, digest: command.requestDigest)
        {
            return (known, try transaction.finish())
        }
        let results: [DriveResult]
        if let lease = command.job {
            guard transaction.isOwner else { throw refusal(.forbidden) }
            _ = try transaction.leasedJob(lease)
            transaction.finishedJob = lease
            results = try transaction.executeAll(command.operations)
            try transaction.finishJob(lease)
        } else if command.isIndependent == true {
            results = try transaction.executeEach(command.operations)
            // All operations were refused, so store nothing, as for any refused command: the actor
            // may have no access to the drive.
            if results.allSatisfy({ $0.refused != nil }) {
                return (DriveAnswer(results: results), nil)
            }
        } else {
            results = try transaction.executeAll(command.operations)
        }
        let answer = DriveAnswer(
            results: results, changeLast: transaction.drive.changeNext - 1, memo: command.memo)
        if let request = command.request {
            try transaction.keep(answer, to: request, digest: command.requestDigest)
        }
        return (answer, try transaction.finish())
    }

    private func run(
        _ command: JobCommand, time: UInt64, on state: any StoreReader, _ ancestors: AncestorCache?
    ) throws(Failure) -> (DriveAnswer, Transaction.Changes?) {
        let transaction = try Transaction(
            drive: command.drive, actor: Actor(user: 0), time: time, limits, on: state, ancestors)
        let answer = try transaction.execute(command)
        return (DriveAnswer(job: answer), try transaction.finish())
    }

    private func create(
        _ create: CreateDrive, time: UInt64, on state: any StoreReader, _ ancestors: AncestorCache?
    ) throws(Failure) -> (DriveAnswer, Transaction.Changes) {
        // User 0 stands for guests without an account, so it can't own a drive.
        guard create.owner != 0 else { throw refusal(.principalMalformed) }
        let transaction = try Transaction(
            making: DriveRow(
                owner: create.owner, created: time, numberNext: WellKnownItem.firstNumber,
                changeNext: 1, changeFirst: 1, byteCountMax: create.byteCountMax,
                byteCountUsed: 0, byteCountReserved: 0, itemCount: 0, uploadCount: 0),
            drive: create.drive, time: time, limits, on: state, ancestors)
        guard try transaction.bytes(at: transaction.keys.drive) == nil else {
            throw refusal(.driveExists)
        }
        transaction.drive.retention = create.rewindTime.map { DriveRetention(time: $0) }
        try transaction.noteClockReset()
        try transaction.createWellKnownItems()
        try transaction.acceptEarlyDeliveries()
        return (DriveAnswer(), try transaction.finish())
    }

    /// Runs a change to a drive on behalf of the system rather than a user.
    private func change(
        _ drive: UInt64, time: UInt64, on state: any StoreReader, _ ancestors: AncestorCache?,
        even others: Transaction.RestrictedDriveStates = [],
        _ body: (Transaction) throws(Failure) -> Void
    ) throws(Failure) -> (DriveAnswer, Transaction.Changes) {
        let transaction = try Transaction(
            drive: drive, actor: Actor(user: 0), time: time, limits, on: state, ancestors,
            even: others)
        try body(transaction)
        return (DriveAnswer(), try transaction.finish())
    }

    /// Runs a cleanup sweep on the drive whose sweep has been due longest.
    private func sweep(
        time: UInt64, on state: any StoreReader, _ ancestors: AncestorCache?
    ) throws(Failure) -> (DriveAnswer, Transaction.Changes?) {
        guard let (due, drive) = try nextSweep(in: state),
            due <= time - min(time, limits.dateContext.unprovenTime)
        else {
            return (DriveAnswer(), nil)
        }
        let transaction = try Transaction(
            drive: drive, actor: Actor(user: 0), time: time, limits, on: state, ancestors,
            even: .deleted)
        transaction.hasBudget = false
        if transaction.drive.deleted == nil {
            try transaction.sweep()
        } else {
            try transaction.sweepDeletedDrive()
        }
        return (DriveAnswer(), try transaction.finish())
    }

    /// Finds the next scheduled cleanup sweep. Skips a bounded number of drives that this shard
    /// doesn't serve, or that are paused until their copy to another shard catches up.
    private func nextSweep(
        in state: any StoreReader
    ) throws(Failure) -> (due: UInt64, drive: UInt64)? {
        let space = KeyRange(prefix: [DriveKeys.sweepSpace])
        var start = space.lower
        for _ in 0..<limits.passedSweepCount {
            var next: (UInt64, UInt64)?
            try Failure.rethrowing { () throws(StoreError) in
                try state.scan(KeyRange(from: start, to: space.upper)) { key, _ in
                    start = [UInt8](copying: key)
                    var reader = KeyReader(start[1...])
                    if let due = reader.fixed(), let drive = reader.fixed() { next = (due, drive) }
                    start.append(0)
                    return false
                }
            }
            guard let next else { return nil }
            if let slot = try slotRow(HashSlots.slot(of: next.1), in: state, nil), slot.isServed,
                slot.noteNext - slot.noteFirst < limits.noteCountMax
            {
                return next
            }
        }
        return nil
    }

    // MARK: Reading

    /// Takes an encoded `ShardQuery`, and answers with an encoded `ShardQueryAnswer`. Throws
    /// `wouldBlock` rather than use more than `workMax` rows of a drive, cached or not.
    package func answer(
        _ query: [UInt8], from state: some StoreReader, _ ancestors: AncestorCache? = nil,
        workMax: Int? = nil
    ) throws(StoreError) -> [UInt8] {
        guard let query = decoded(ShardQuery.self, query) else { return Self.malformedQuery }
        let answer = ShardQueryAnswer(
            answer: try answer(query, from: state, ancestors, workMax: workMax))
        return (try? answer.encoded()) ?? Self.malformedQuery
    }

    private static let malformedQuery = encoded(ShardQueryAnswer(answer: .refused(.malformed)))

    /// The actor's role on an item; nil if the actor has no access or the item doesn't exist.
    package func role(
        of actor: Actor, on item: UInt64, in drive: UInt64, time: UInt64,
        from state: some StoreReader, _ ancestors: AncestorCache? = nil
    ) throws(StoreError) -> AccessRole? {
        do throws(Failure) {
            let transaction = try Transaction(
                drive: drive, actor: actor, time: time, limits, on: state, ancestors)
            return try transaction.role(on: transaction.walk(from: item))
        } catch {
            guard case .store(let error) = error else { return nil }
            throw error
        }
    }

    package func answer(
        _ query: ShardQuery, from state: some StoreReader, _ ancestors: AncestorCache? = nil,
        workMax: Int? = nil
    ) throws(StoreError) -> ShardQueryAnswerAnswer {
        do throws(Failure) {
            switch query.question {
            case .drive(let query):
                return .drive(try answer(query, from: state, ancestors, workMax: workMax ?? .max))
            case .references(let query):
                return .references(try references(query, in: state))
            case .footprint(let query): return .footprint(try footprint(query, in: state))
            case .referencedChunks(let query):
                return .referencedChunks(try referencedChunks(query, in: state))
            case .delegators(let query): return .delegators(try delegators(query, in: state))
            case .jobs(let query): return .jobs(try jobs(query, in: state))
            case .due:
                let next = try nextSweep(in: state)
                return .due(DueAnswer(due: next?.due, drive: next?.drive))
            case .deliveries(let query): return .deliveries(try deliveries(query, in: state))
            case .export(let query): return .export(try export(query, from: state))
            }
        } catch {
            return .refused(try error.answer())
        }
    }

    private func deliveries(
        _ query: DeliveriesQuery, in state: some StoreReader
    ) throws(Failure) -> DeliveriesAnswer {
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        let space = KeyRange(prefix: [DriveKeys.deliverySpace])
        var start: [UInt8]? = query.cursor.map { space.lower + $0 + [0] } ?? space.lower
        var answer = DeliveriesAnswer()
        var last: [UInt8] = []
        var isDamaged = false
        var served: UInt32?
        while let from = start.take() {
            var passed: UInt32?
            try Failure.rethrowing { () throws(StoreError) in
                try state.scan(KeyRange(from: from, to: space.upper)) { key, value in
                    guard answer.deliveries.count < countMax else {
                        answer.cursor = last
                        return false
                    }
                    let rest = Array([UInt8](copying: key)[1...])
                    var reader = KeyReader(rest[...])
                    guard let source = reader.fixed(), let target = reader.fixed(),
                        let sequence = reader.ordered(),
                        let row = decoded(DeliveryRow.self, [UInt8](copying: value))
                    else {
                        isDamaged = true
                        last = rest
                        return false
                    }
                    guard HashSlots.slot(of: source) == served else {
                        passed = HashSlots.slot(of: source)
                        return false
                    }
                    last = rest
                    answer.deliveries.append(
                        Delivery(source: source, target: target, sequence: sequence, row: row))
                    return true
                }
            }
            // The scan has reached another slot. It continues in that slot, or after it if this
            // shard doesn't serve the slot.
            guard let slot = passed else { break }
            if try slotRow(slot, in: state, nil)?.isServed == true {
                served = slot
                start = last.isEmpty ? from : space.lower + last + [0]
            } else {
                start = DriveKeys.ranges(of: slot).last?.upper
            }
        }
        guard !isDamaged else { throw damaged("a delivery", space.lower + last) }
        return answer
    }

    private func answer(
        _ query: DriveQuery, from state: some StoreReader, _ ancestors: AncestorCache?, workMax: Int
    ) throws(Failure) -> DriveQueryAnswer {
        do throws(Failure) {
            let isAboutShares = if case .shared = query.question { true } else { false }
            // A query runs in a transaction that is never committed.
            let transaction = try Transaction(
                drive: query.drive, actor: query.actor, time: query.time, limits, on: state,
                ancestors, even: isAboutShares ? .unmade : [])
            transaction.queryWorkMax = workMax
            return DriveQueryAnswer(answer: try transaction.answer(query.question))
        } catch {
            guard case .refused(let reason) = error else { throw error }
            return DriveQueryAnswer(answer: .refused(reason))
        }
    }
}

extension Transaction {
    fileprivate func executeAll(_ operations: [DriveOperation]) throws(Failure) -> [DriveResult] {
        var results: [DriveResult] = []
        for (place, operation) in operations.enumerated() {
            do throws(Failure) {
                let result = try execute(operation)
                results.append(result)
                made.append(result.item)
            } catch {
                guard case .refused(var reason) = error else { throw error }
                reason.operation = UInt32(place)
                throw .refused(reason)
            }
        }
        return results
    }

    /// Applies operations that fail independently. Most refusals happen before the operation
    /// changes a row. Otherwise the transaction restarts without that operation. The rows discarded
    /// by restarts are limited: past the limit, the remaining operations are refused without an
    /// attempt.
    fileprivate func executeEach(_ operations: [DriveOperation]) throws(Failure) -> [DriveResult] {
        var refusals: [Int: DriveError] = [:]
        var discardedRowCount = 0
        var results: [DriveResult] = []
        while results.count < operations.count {
            let place = results.count
            let before = (drive: drive, changedRowCount: changedRowCount)
            do throws(Failure) {
                var result = DriveResult(refused: refusals[place])
                if result.refused == nil { result = try execute(operations[place]) }
                results.append(result)
                made.append(result.item)
            } catch {
                guard case .refused(var reason) = error else { throw error }
                // The answer has to stay small enough to be stored for retries.
                if (reason.name?.utf8.count ?? 0) > Limits.nameByteCountMax { reason.name = nil }
                refusals[place] = reason
                if changedRowCount == before.changedRowCount {
                    drive = before.drive
                    continue
                }
                discardedRowCount += changedRowCount
                if discardedRowCount > limits.changedRowCountMax {
                    let tooLarge = DriveError(
                        code: .transactionTooLarge, limit: UInt64(limits.changedRowCountMax))
                    for later in (place + 1)..<operations.count { refusals[later] = tooLarge }
                }
                try discardChanges()
                results = []
            }
        }
        return results
    }

    private func execute(_ operation: DriveOperation) throws(Failure) -> DriveResult {
        for expectation in operation.expectations { try check(expectation) }
        let before = drive
        var result = try execute(operation.action)
        try checkGrowth(after: operation.action, since: before)
        if operation.wantsOutcome == true {
            result.outcome = try outcome(of: operation.action, result)
        }
        return result
    }

    private func execute(_ action: DriveOperationAction) throws(Failure) -> DriveResult {
        switch action {
        case .create(let create): try self.create(create)
        case .move(let move): try self.move(move)
        case .copy(let copy): try self.copy(copy)
        case .place(let place): try self.place(place)
        case .setDetails(let set): try setDetails(set)
        case .setStar(let set): try setStar(set)
        case .setBlurHash(let set): try setBlurHash(set)
        case .setScan(let set): try setScan(set)
        case .setText(let set): try setText(set)
        case .discardText(let discard): try discardText(discard)
        case .setVectors(let set): try setVectors(set)
        case .beginUpload(let begin): try self.begin(begin)
        case .reserveSpace(let request): try reserveSpace(request)
        case .addChunks(let add): try addChunks(add)
        case .multipart(let multipart): try change(multipart)
        case .receiveChunk(let receive): try self.receive(receive)
        case .cancelUpload(let cancel): try self.cancel(cancel)
        case .save(let save): try self.save(save)
        case .editing(let editing): try change(editing)
        case .write(let write): try self.write(write)
        case .restoreVersion(let restore): try self.restore(restore)
        case .keepVersion(let keep): try self.keep(keep)
        case .rewind(let rewind): try change(rewind)
        case .deleteVersion(let delete): try self.delete(delete)
        case .trash(let trash): try self.trash(trash)
        case .putFolderMarker(let put): try putFolderMarker(put)
        case .deleteObject(let delete): try self.delete(delete)
        case .deleteBucket(let delete): try self.delete(delete)
        case .buildKeyIndex(let build): try buildKeyIndex(build)
        case .restore(let restore): try self.restore(restore)
        case .deleteItem(let delete): try self.delete(delete)
        case .emptyTrash: try emptyTrash()
        case .grantAccess(let grant): try self.grant(grant)
        case .revokeAccess(let revoke): try self.revoke(revoke)
        case .appointManager(let appoint): try self.appoint(appoint)
        case .putLink(let put): try putLink(put)
        case .removeLink(let remove): try self.remove(remove)
        case .updateGrant(let update): try self.update(update)
        case .updateLink(let update): try self.update(update)
        case .countDownload(let download): try count(download)
        case .recordReads(let reads): try recordReads(reads)
        case .recordTakeout: try recordTakeout()
        case .setPolicy(let set): try setPolicy(set)
        case .setRetention(let set): try setRetention(set)
        case .lock(let lock): try self.lock(lock)
        case .refreshLock(let refresh): try self.refresh(refresh)
        case .unlock(let unlock): try self.unlock(unlock)
        case .carry(let history): try carry(history)
        case .setSearchLanguage(let set): try setSearchLanguage(set)
        case .putComment(let put): try putComment(put)
        case .removeComment(let remove): try self.remove(remove)
        case .putDevice(let put): try putDevice(put)
        case .recordSync(let sync): try recordSync(sync)
        case .removeDevice(let remove): try self.remove(remove)
        case .requestAccess(let request): try requestAccess(request)
        case .seeNotices(let see): try seeNotices(see)
        case .changeIncomingShares(let incoming): try change(incoming)
        case .changeNotices(let notices): try change(notices)
        }
    }

    private func check(_ expectation: Expectation) throws(Failure) {
        let walk = try visible(expectation.item)
        let entry = try entry(of: walk)
        func check(_ expected: UInt64?, _ found: UInt64) throws(Failure) {
            guard let expected, expected != found else { return }
            throw refusal(.changed, item: walk.number, value: found, limit: expected)
        }
        try check(expectation.revision, entry.revision)
        try check(expectation.version, entry.version ?? 0)
        if expectation.changeLast != nil {
            let latest = try changesToRaise()[walk.number] ?? entry.folder?.changeLast
            try check(expectation.changeLast, latest ?? 0)
        }
        if let epoch = expectation.epoch {
            return try require(expectation.conditions, of: walk, epoch: epoch)
        }
        guard expectation.conditions.allSatisfy({ $0.holds(for: entry) }) else {
            throw refusal(.changed, item: walk.number, name: walk.item.name)
        }
    }

    fileprivate func answer(_ question: DriveQueryQuestion) throws(Failure)
        -> DriveQueryAnswerAnswer
    {
        switch question {
        case .stat(let query): .stat(try stat(query))
        case .list(let query): .list(try conditionalList(query))
        case .browse(let query): .browse(try browse(query))
        case .lookUp(let query): .lookUp(try lookUp(query))
        case .object(let query): .manifest(try object(query))
        case .objects(let query): .objects(try objects(query))
        case .subtree(let query): .subtree(try subtree(query))
        case .folderChanges(let query): .folderChanges(try folderChanges(query))
        case .deletedFiles(let query): .deletedFiles(try deletedFiles(query))
        case .fetch(let query): .fetch(try fetch(query))
        case .trashed(let query): .list(try trashed(query))
        case .changes(let query): .changes(try changes(query))
        case .versions(let query): .versions(try versions(query))
        case .rewinds(let query): .rewinds(try rewinds(query))
        case .vectors(let query): .vectors(try vectors(query))
        case .edits(let query): .edits(try edits(query))
        case .manifest(let query): .manifest(try manifest(query))
        case .upload(let query): .upload(try upload(query))
        case .multiparts(let query): .multiparts(try multiparts(query))
        case .parts(let query): .parts(try parts(query))
        case .mayUpload(let begin): .uploads(try mayUpload(begin))
        case .knownChunks(let query): .knownChunks(try knownChunks(query))
        case .uploads(let query): .uploads(try uploads(query))
        case .driveStat: .driveStat(try driveStat())
        case .access(let query): .access(try access(query))
        case .link(let query): .link(try link(query))
        case .policy(let query): .policy(try policies(query))
        case .locks(let query): .locks(try locks(query))
        case .comments(let query): .comments(try comments(query))
        case .records(let query): .records(try records(query))
        case .devices(let query): .devices(try devices(query))
        case .search(let query): .found(try search(query))
        case .indexChanges(let query): .indexChanges(try indexChanges(query))
        case .indexItems(let query): .indexItems(try indexItems(query))
        case .searchScope(let query): .searchScope(try searchScope(query))
        case .checkHits(let query): .checkHits(try checkHits(query))
        case .fileUsage(let query): .fileUsage(try fileUsage(query))
        case .audience(let query): .audience(try audience(query))
        case .stars(let query): .found(try stars(query))
        case .photos(let query): .found(try photos(query))
        case .forward(let query): .forward(try forward(query))
        case .shared(let query): .shared(try shared(query))
        case .shares(let query): .shares(try shares(query))
        case .activity(let query): .activity(try activity(query))
        case .audit(let query): .audit(try audit(query))
        case .notices(let query): .notices(try notices(query))
        case .request(let query):
            .request(RequestAnswer(answer: try answer(to: query.request, digest: query.digest)))
        }
    }

    private func driveStat() throws(Failure) -> DriveStatAnswer {
        guard isOwner else { throw refusal(.noDrive) }
        return DriveStatAnswer(drive: drive)
    }

    /// The root, the trash and the folder of deleted items have entries like other items, but no
    /// parent.
    fileprivate func createWellKnownItems() throws(Failure) {
        for (number, name) in [
            (WellKnownItem.root, "root"), (WellKnownItem.trash, "trash"),
            (WellKnownItem.doomed, "doomed"),
        ] {
            try putItem(ItemRow(parent: 0, name: name), number)
            try putEntry(
                EntryRow(
                    item: number, kind: .folder, created: time, modified: time, user: drive.owner,
                    revision: 0, folder: .empty), ItemRow(parent: 0, name: name))
        }
    }
}

extension Drive {
    private func openSlots(
        _ open: OpenSlots, on state: any StoreReader, _ ancestors: AncestorCache?
    ) throws(Failure) -> (DriveAnswer, Transaction.Changes) {
        guard open.first < HashSlots.count, open.slotCount <= HashSlots.count - open.first,
            open.slotCount > 0
        else { throw refusal(.malformed) }
        let rows = ChangedRows()
        var isNew = true
        try Failure.rethrowing { () throws(StoreError) in
            try state.scan(KeyRange(prefix: [DriveKeys.slotSpace])) { _, _ in
                isNew = false
                return false
            }
        }
        if isNew {
            let row = encoded(SlotRow.served)
            ancestors?.removeAll()
            for slot in open.first..<(open.first + open.slotCount) {
                rows.put(DriveKeys.slot(slot), row)
            }
        }
        return (DriveAnswer(), Transaction.Changes(rows, ancestors))
    }

    private func take(
        _ step: StepSlot, on state: any StoreReader, _ ancestors: AncestorCache?
    ) throws(Failure) -> (DriveAnswer, Transaction.Changes) {
        let slot = try SlotTransaction(step.slot, limits, on: state, ancestors)
        try slot.take(step)
        return try slot.finish()
    }

    private func take(
        _ piece: ImportRows, on state: any StoreReader, _ ancestors: AncestorCache?
    ) throws(Failure) -> (DriveAnswer, Transaction.Changes) {
        let slot = try SlotTransaction(piece.slot, limits, on: state, ancestors)
        try slot.take(piece)
        return try slot.finish()
    }
}
