package import Drive
package import DriveModel
package import KeyValue
package import Replication
package import Schema
package import VirtualWorld

/// Compares each executed command and each answer of the shards with a simple model of each drive.
/// A flaw is an answer that the model doesn't give, or a state that a caller should not have seen.
///
/// Each entry is taken once, when the first replica applies it; `ConsensusChecker` compares the replicas. A
/// replica applies entries in order, and a cause comes before its effect in another shard. A drive
/// has one model wherever its shard is, so losses and repetitions between shards are found.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class ShardChecker: @unchecked Sendable {
    /// A drive's state after a command. `step` counts the commands of all shards together.
    private struct DriveSnapshot {
        let step: UInt64
        let model: Model
    }

    /// The drive that a sweep command has worked on, and the rows that it has left.
    typealias Sweep = (drive: UInt64, stored: StoredDrive)

    /// An entry of a group's log, kept for replay.
    private struct Entry {
        let command: DriveCommand
        let bytes: [UInt8]
        let swept: Sweep?
        let index: UInt64
        let time: UInt64
        let answer: [UInt8]
    }

    private struct ExecutedCommand {
        let step: UInt64
        let answer: [UInt8]
    }

    /// The number of past drive states that are kept. It exceeds the number of log entries applied
    /// while a query waits.
    private static let pastCountMax = 400
    private static let stepCountMax = 40
    package let limits: Limits
    /// The slots of the run's drives, each with its initial group.
    package let homes: [UInt32: UInt64]
    package private(set) var step: UInt64 = 0
    /// The last index that was executed, by group.
    package private(set) var indexes: [UInt64: UInt64] = [:]
    private var executed: [UInt64: [[UInt8]: ExecutedCommand]] = [:]
    private var models: [UInt64: Model] = [:]
    /// Messages from other drives to drives that don't exist yet.
    private var unmade: [UInt64: Model.PreCreationDeliveries] = [:]
    /// The time at which a drive queued each message for another drive, on its group's clock.
    /// Indexed by source, target and sequence.
    private var saidAt: [UInt64: [UInt64: [UInt64]]] = [:]
    private var past: [UInt64: [DriveSnapshot]] = [:]
    /// For each drive, the sequence number of the last command that was acknowledged to a caller.
    private var acknowledged: [UInt64: UInt64] = [:]
    /// The state of each slot in each group.
    private var slots: [UInt64: [UInt32: SlotRow]] = [:]
    /// The latest steps of slot moves that each group has executed.
    private var steps: [UInt64: [DriveCommandBody]] = [:]
    /// The logs of groups that the scenario may roll back to an earlier state.
    private var history: [UInt64: [Entry]] = [:]
    private let maySetBack: Bool
    /// The latest timestamp applied by any group, and its value at the last rollback of a group.
    private(set) var timeLatest: UInt64 = 0
    private var timeSetBack: UInt64 = 0
    package private(set) var flaw: String?
    /// The number of slots that have moved to another shard.
    package private(set) var movedCount = 0
    package private(set) var givenUpCount = 0
    package private(set) var deliveredCount = 0
    /// The number of messages between drives that resumed after a gap in their sequence numbers.
    package private(set) var resumedCount = 0
    /// The number of drives that were created after something was shared with them.
    package private(set) var earlyCount = 0
    package private(set) var surveyCount = 0

    /// Whole servers pass no `homes` and `drives`, and use none of the checks for the end of a run.
    package init(
        _ limits: Limits, homes: [UInt32: UInt64] = [:], drives: [UInt64] = [], maySetBack: Bool
    ) {
        (self.limits, self.homes, self.drives, self.maySetBack) = (
            limits, homes, drives, maySetBack
        )
    }

    /// How soon a healthy group has to clean up expired data, in nanoseconds on the group's clock.
    package static let sweepPatience: UInt64 = 5_000_000_000
    /// The number of slots with a drive, in runs that move slots.
    package static let slotCount: UInt32 = 5
    package let drives: [UInt64]

    /// Each account has one drive, which lists the items that others share with it.
    package func owner(of drive: UInt64) -> UInt64 {
        20 + UInt64(drives.firstIndex(of: drive) ?? 0)
    }

    package func isOpen(_ group: UInt64) -> Bool { slots[group] != nil }

    /// The drive's current model. Nil if the drive wasn't created yet.
    package func model(of drive: UInt64) -> Model? { models[drive] }

    /// The drive's state at a step, and all its later states.
    package func states(of drive: UInt64, since step: UInt64) -> [Model] {
        let past = past[drive] ?? []
        return past[(past.lastIndex { $0.step <= step } ?? 0)...].map(\.model)
    }

    // MARK: Commands

    /// Has `body` apply a command to a shard, and compares the outcome with the drive's model.
    package func check(
        _ bytes: [UInt8], index: UInt64, time: UInt64, in state: inout MutableStateMachineView,
        _ body: (inout MutableStateMachineView) throws(StoreError) -> [UInt8]
    ) throws(StoreError) -> [UInt8] {
        guard index > indexes[state.group] ?? 0, let command = decoded(DriveCommand.self, bytes)
        else {
            return try body(&state)
        }
        var sweptDrive: UInt64?
        if case .sweep = command.body,
            case .due(let next) = try Drive(limits: limits).answer(
                ShardQuery(question: .due(DueQuery())), from: state),
            let due = next.due, due <= time
        {
            sweptDrive = next.drive
        }
        let answer = try body(&state)
        var swept: Sweep?
        if let sweptDrive { swept = (sweptDrive, try StoredDrive(sweptDrive, in: state)) }
        executed(command, bytes, swept: swept, of: state.group, at: index, time: time, answer)
        return answer
    }

    func executed(
        _ command: DriveCommand, _ bytes: [UInt8], swept: Sweep?, of group: UInt64,
        at index: UInt64, time: UInt64, _ answerBytes: [UInt8]
    ) {
        guard flaw == nil, index > indexes[group] ?? 0 else { return }
        indexes[group] = index
        timeLatest = max(timeLatest, time)
        if maySetBack {
            history[group, default: []].append(
                Entry(
                    command: command, bytes: bytes, swept: swept, index: index, time: time,
                    answer: answerBytes))
        }
        guard let answer = decoded(DriveAnswer.self, answerBytes) else {
            return note("an answer that is none: \(answerBytes)")
        }
        step += 1
        executed[group, default: [:]][bytes] = ExecutedCommand(step: step, answer: answerBytes)
        let drive: UInt64
        switch command.body {
        case .transaction(let transaction): drive = transaction.drive
        case .setRetention(let set): drive = set.drive
        case .createDrive(let create): drive = create.drive
        case .setQuota(let set): drive = set.drive
        case .setTeam(let set): drive = set.drive
        case .setDelegator(let set): drive = set.drive
        case .deliver(let delivery):
            drive = delivery.drive
            let saidAt = saidAt[delivery.source]?[drive] ?? []
            let place = Int(delivery.sequence) - 1
            // After a rollback, a drive reuses sequence numbers for other messages to other drives.
            if timeSetBack == 0, saidAt.indices ~= place, time < saidAt[place] {
                note(
                    "at \(time), drive \(drive) hears what drive \(delivery.source) says at "
                        + "\(saidAt[place])")
            }
        case .clear(let clear): drive = clear.drive
        // The jobs of these runs only raise alerts.
        case .job: return
        case .deleteDrive(let delete): drive = delete.drive
        case .openSlots(let open):
            for slot in open.first..<(open.first + open.slotCount)
            where slots[group]?[slot] == nil {
                slots[group, default: [:]][slot] = SlotRow(
                    state: .serving, move: 0, noteFirst: 1, noteNext: 1)
            }
            return
        case .stepSlot(let step):
            if step.step != .clear { keepForLater(.stepSlot(step), of: group) }
            return take(answer.slot, step.slot, of: group)
        case .importRows(let piece):
            keepForLater(.importRows(piece), of: group)
            return take(answer.slot, piece.slot, of: group)
        case .sweep:
            guard let swept else { return }
            drive = swept.drive
        }
        let slot = slots[group]?[HashSlots.slot(of: drive)]
        let isServed = slot?.state == .serving || slot?.state == .leaving
        switch answer.refused?.code {
        case .slotFrozen, .slotMoved, .slotElsewhere:
            if isServed { note("drive \(drive) is in group \(group), which says \(answer)") }
            return
        default: break
        }
        guard isServed else {
            return note("group \(group) works on drive \(drive), and does not serve its slot")
        }
        // The model doesn't predict the details of a refusal.
        var plain = answer
        if let refused = answer.refused {
            plain.refused = DriveError(code: refused.code, operation: refused.operation)
        }
        let expected = expected(command, drive, answer, time: time, left: swept?.stored)
        if expected != plain {
            note(
                "drive \(drive), at \(index) of group \(group): \(command) got \(answer), and not "
                    + "\(expected)")
        }
        guard let model = models[drive] else { return }
        for (target, count) in model.sentCounts {
            let saidCount = saidAt[drive]?[target]?.count ?? 0
            saidAt[drive, default: [:]][target, default: []] += Array(
                repeating: time, count: Int(count) - saidCount)
        }
        past[drive, default: []].append(DriveSnapshot(step: step, model: model))
        if past[drive]?.count ?? 0 > Self.pastCountMax { past[drive]?.removeFirst() }
    }

    /// Rolls the model of one group back to a log index, from which the group continues.
    package func setBack(_ group: UInt64, to index: UInt64) {
        let kept = history.removeValue(forKey: group)?.prefix { $0.index <= index } ?? []
        (indexes[group], executed[group], slots[group]) = (nil, nil, nil)
        for drive in Set(models.keys).union(unmade.keys)
        where homes[HashSlots.slot(of: drive)] ?? group == group {
            (models[drive], unmade[drive]) = (nil, nil)
            (past[drive], acknowledged[drive], saidAt[drive]) = (nil, nil, nil)
        }
        timeSetBack = timeLatest
        let counts = (deliveredCount, resumedCount, earlyCount)
        for entry in kept {
            executed(
                entry.command, entry.bytes, swept: entry.swept, of: group, at: entry.index,
                time: entry.time, entry.answer)
        }
        (deliveredCount, resumedCount, earlyCount) = counts
    }

    private func keepForLater(_ step: DriveCommandBody, of group: UInt64) {
        steps[group, default: []].append(step)
        if steps[group]?.count ?? 0 > Self.stepCountMax { steps[group]?.removeFirst() }
    }

    /// Returns a step of a slot move for a former leader to propose late to this group: a copied
    /// piece of an unfinished move, or any step of a finished one (`isOver`).
    package func lateStep(
        of group: UInt64, isOver: (UInt64) -> Bool, _ random: inout SeededGenerator
    ) -> DriveCommandBody? {
        guard case .stepSlot(var step)? = steps[group]?.randomElement(using: &random) else {
            return steps[group]?.randomElement(using: &random)
        }
        guard isOver(step.move) else { return nil }
        step.step = [.leave, .freeze, .takeIn, .serve].randomElement(using: &random) ?? .leave
        return .stepSlot(step)
    }

    private func take(_ row: SlotRow?, _ slot: UInt32, of group: UInt64) {
        guard let row else { return }
        let before = slots[group]?[slot]?.state
        if before == .importing, row.state == .serving { movedCount += 1 }
        if before == .importing, row.state == .clearing { givenUpCount += 1 }
        slots[group, default: [:]][slot] = row
        let serving = slots.keys.sorted().filter {
            let state = slots[$0]?[slot]?.state
            return state == .serving || state == .leaving
        }
        if serving.count > 1 { note("slot \(slot) is served by groups \(serving)") }
    }

    /// Applies the command to the model, and returns the model's answer.
    private func expected(
        _ command: DriveCommand, _ drive: UInt64, _ answer: DriveAnswer, time: UInt64,
        left: StoredDrive?
    ) -> DriveAnswer {
        var model = models.removeValue(forKey: drive)
        defer { models[drive] = model }
        if case .createDrive(let create) = command.body {
            guard model == nil else { return DriveAnswer(refused: DriveError(code: .driveExists)) }
            let told = unmade.removeValue(forKey: drive) ?? Model.PreCreationDeliveries()
            if !told.told.isEmpty { earlyCount += 1 }
            model = Model(
                limits: limits, owner: create.owner, time: time, byteCountMax: create.byteCountMax,
                told)
            model?.rewindTime = create.rewindTime ?? 0
            return DriveAnswer()
        }
        if case .deliver(let delivery) = command.body, model == nil {
            let code = unmade[drive, default: Model.PreCreationDeliveries()].deliver(
                delivery, time: time, limits)
            return DriveAnswer(refused: code.map { DriveError(code: $0) })
        }
        guard model != nil else { return DriveAnswer(refused: DriveError(code: .noDrive)) }
        switch command.body {
        case .createDrive, .openSlots, .stepSlot, .importRows, .job, .setTeam, .deleteDrive: break
        case .setDelegator(let set): model?.apply(set, time: time)
        case .setQuota(let set): model?.byteCountMax = set.byteCountMax
        case .setRetention: break
        case .sweep:
            model?.sweep(time: time, leaving: left)
            if let difference = left.flatMap({ model?.difference(from: $0) }) {
                note("in drive \(drive), \(difference), after a sweep")
            }
            if let left, model?.retainedChunks.isSubset(of: left.chunks(ofFiles: false)) == false {
                note("at \(time), drive \(drive) has dropped a chunk that it should retain")
            }
        case .deliver(let delivery):
            deliveredCount += 1
            if delivery.after != nil { resumedCount += 1 }
            if let code = model?.deliver(delivery, time: time) {
                return DriveAnswer(refused: DriveError(code: code))
            }
        case .clear(let clear):
            // A message may leave the outbox only after the target drive has it, unless a group was
            // rolled back.
            let heard = models[clear.target]?.heard ?? unmade[clear.target]?.heard
            if clear.target != drive, timeSetBack == 0,
                heard?[clear.drive]?.sequence ?? 0 < clear.sequence
            {
                note("drive \(drive) forgets what drive \(clear.target) was not told: \(clear)")
            }
            model?.clear(clear)
        case .transaction(let transaction):
            if let told = model?.apply(transaction, time: time, answered: answer) { return told }
        }
        return DriveAnswer()
    }

    /// Records that a caller received the answer to a command.
    package func acknowledged(
        _ command: [UInt8], on drive: UInt64, of group: UInt64, _ answer: [UInt8]
    ) {
        guard let executed = executed[group]?[command] else {
            return note("group \(group) has acknowledged what it has not done")
        }
        if executed.answer != answer { note("two answers to one request of group \(group)") }
        acknowledged[drive] = max(acknowledged[drive] ?? 0, executed.step)
    }

    // MARK: Queries

    /// The sequence number of the drive's last command that was acknowledged to a caller.
    package func acknowledgedStep(of drive: UInt64) -> UInt64 { acknowledged[drive] ?? 0 }

    /// Checks that a query's answer matches the drive's state at or after command number `step`,
    /// the latest that was acknowledged when the query began. So access that was revoked by then is
    /// gone in every shard.
    package func answered(_ query: DriveQuery, _ answer: DriveQueryAnswerAnswer, since step: UInt64)
    {
        guard flaw == nil else { return }
        if case .refused(let error) = answer,
            [.slotFrozen, .slotMoved, .slotElsewhere].contains(error.code)
        {
            return
        }
        let past = past[query.drive] ?? []
        let first = past.lastIndex { $0.step <= step } ?? 0
        for state in past[first...].reversed()
        where state.model.agrees(with: answer, to: query) {
            return
        }
        // "No such drive" is a valid answer if no command had been acknowledged before the query.
        if step == 0, isNoDrive(answer) { return }
        note("\(query) got \(answer), which was right at no time since step \(step)")
    }

    private func isNoDrive(_ answer: DriveQueryAnswerAnswer) -> Bool {
        guard case .refused(let error) = answer else { return false }
        return error.code == .noDrive
    }

    // MARK: References

    /// A chunk that only this drive refers to.
    package static func chunk(of drive: UInt64) -> [UInt8] {
        [UInt8](repeating: UInt8(100 + HashSlots.slot(of: drive)), count: 32)
    }

    package var chunks: [[UInt8]] { drives.map { Self.chunk(of: $0) } + Workload.chunkIDs }

    /// Checks the garbage collector's view of which chunks are referenced. A chunk may be reported
    /// as unreferenced only if no drive has referred to it continuously since command number
    /// `step`.
    package func surveyed(_ areReferenced: [Bool], since step: UInt64) {
        surveyCount += 1
        for (chunk, isReferenced) in zip(chunks, areReferenced) where !isReferenced {
            for drive in drives {
                let past = past[drive] ?? []
                guard let first = past.lastIndex(where: { $0.step <= step }) else { continue }
                if past[first...].allSatisfy({ $0.model.chunks.contains(chunk) }) {
                    note("drive \(drive) refers to chunk \(chunk[0]), and no shard said so")
                }
            }
        }
    }

    // MARK: In the end

    /// Checks the rows of a replica that has come to rest. Replicas are equal, so queries are
    /// compared for the first one only.
    package func flaw(of rows: some StoreReader, _ group: UInt64, isFirst: Bool) throws(StoreError)
        -> String?
    {
        if let problem = try ConsistencyChecker.problems(in: rows, limits: limits).first {
            return problem
        }
        guard isFirst else { return nil }
        let machine = Drive(limits: limits)
        for drive in drives {
            let state = slots[group]?[HashSlots.slot(of: drive)]?.state
            guard state == .serving || state == .leaving, let model = models[drive] else {
                continue
            }
            let actors = [Actor(user: model.owner), Workload.others[0], Workload.others[3]]
            for query in model.everyQuery(drive: drive, as: actors, time: model.time + 1) {
                let answer = try query.joiningPages { (query) throws(StoreError) in
                    let answer = try machine.answer(ShardQuery(question: .drive(query)), from: rows)
                    guard case .drive(let page) = answer else {
                        return .refused(DriveError(code: .malformed))
                    }
                    return page.answer
                }
                if !model.agrees(with: answer, to: query) {
                    return "\(query) gets \(answer) in the end"
                }
            }
        }
        return nil
    }

    /// Finds data that the group should have swept by `time`. It checks files, uploads and versions
    /// against the models, and then looks for stale references to chunks.
    package func sweepFlaw(
        of rows: some StoreReader, _ group: UInt64, at time: UInt64
    ) throws(StoreError) -> String? {
        let served = drives.filter { slots[group]?[HashSlots.slot(of: $0)]?.state == .serving }
        if let flaw = overdueSweep(of: served, at: time) { return flaw }
        let machine = Drive(limits: limits)
        let next = try machine.answer(ShardQuery(question: .due(DueQuery())), from: rows)
        if case .due(let next) = next, let due = next.due, due <= time {
            // A chunk reference may remain while its cleanup isn't overdue yet.
            guard due + Self.sweepPatience < time else { return nil }
            return "at \(time), a sweep of drive \(next.drive ?? 0) is due since \(due)"
        }
        let needed = Set(served.flatMap { models[$0]?.chunks ?? [] })
        let query = ReferencesQuery(chunks: chunks.flatMap { $0 })
        let found = try machine.answer(ShardQuery(question: .references(query)), from: rows)
        guard case .references(let found) = found else { return "\(found) in place of references" }
        for (chunk, isReferenced) in zip(chunks, found.areReferenced)
        where isReferenced == 1 && !needed.contains(chunk) {
            return "chunk \(chunk[0]) is still referenced, and no drive has it"
        }
        return nil
    }

    /// Finds a drive, by default among all, whose model still has expired data.
    func overdueSweep(of drives: [UInt64]? = nil, at time: UInt64) -> String? {
        for drive in drives ?? models.keys.sorted() {
            if let due = models[drive]?.sweepDue, due + Self.sweepPatience < time {
                return "at \(time), drive \(drive) still has what was due to be swept at \(due)"
            }
        }
        return nil
    }

    /// Whether any drive has an undelivered message for another drive.
    package var isTelling: Bool { models.values.contains { $0.waitingCount > 0 } }

    /// Checks that all shares were delivered, and that every slot is complete in some shard. After
    /// a group's rollback, only later shares are checked.
    package var endFlaw: String? {
        for drive in drives {
            guard let model = models[drive] else { continue }
            if model.waitingCount > 0 {
                return "drive \(drive) waits to tell others of \(model.waitingCount) changes"
            }
            var granted: [Model.ForeignItemID: AccessRole] = [:]
            for source in drives {
                guard let items = models[source].map({ [$0.items, $0.deleted] }) else { continue }
                for (number, item) in items.joined() {
                    // A grant is delivered to one drive of its account.
                    let grant = item.grants.first {
                        $0.told == drive && $0.role != .denied && $0.isEnded != true
                    }
                    guard let grant, grant.granted > timeSetBack else { continue }
                    granted[Model.ForeignItemID(drive: source, item: number)] = grant.role
                }
            }
            let shared = model.shared.filter { $0.value.granted > timeSetBack }.mapValues(\.role)
            if shared != granted {
                return "drive \(drive) was granted \(granted), and lists \(shared)"
            }
        }
        for (slot, _) in homes.sorted(by: { $0.key < $1.key }) where !slots.isEmpty {
            let states = slots.keys.sorted().compactMap { slots[$0]?[slot]?.state }
            guard !states.isEmpty else { continue }
            if states.count(where: { $0 == .serving }) != 1
                || states.contains(where: { $0 != .serving && $0 != .moved })
            {
                return "slot \(slot) has come to rest as \(states)"
            }
        }
        return nil
    }

    private func note(_ flaw: String) {
        if self.flaw == nil { self.flaw = flaw }
    }
}
