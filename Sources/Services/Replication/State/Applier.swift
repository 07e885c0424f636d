package import KeyValue
package import Raft
internal import Schema
internal import Synchronization
package import World

/// A job that the host gives to the applier. Jobs run in order.
package enum ApplierJob: Sendable {
    case apply(UInt64, Entries)
    case query(UInt64, ReadTicket, [UInt8], LongPollCondition? = nil)
    /// Answers a waiting query with its current result.
    case endWaiting(UInt64, ReadTicket)
    case writeOut
    /// Freezes the applied changes that are in memory, so that `flush` can write them in the
    /// background.
    case setAside
    /// Captures the group's state as it is now, for the given purpose.
    case capture(UInt64, StateCapturePurpose)
    case install(UInt64, SnapshotDescription)
    case goOnInstalling(UInt64)
    /// The replica is out of service. Wipes or flushes its state, and reports what remains.
    case retire(UInt64, isWiped: Bool)
    /// Creates a group's state, with only its first membership.
    case create(UInt64, LogBase)
    /// Deletes a group's state permanently.
    case remove(UInt64)

    /// The job's group. Nil if the job concerns all groups.
    var group: UInt64? {
        switch self {
        case .apply(let group, _), .query(let group, _, _, _), .endWaiting(let group, _),
            .capture(let group, _),
            .install(let group, _), .goOnInstalling(let group), .retire(let group, _),
            .create(let group, _), .remove(let group):
            group
        case .writeOut, .setAside: nil
        }
    }

    /// Whether the job stops using the group's current state, for example because the replica is
    /// damaged.
    var isRetiring: Bool {
        switch self {
        case .retire, .create, .remove: true
        default: false
        }
    }

    /// Whether the job replaces the group's state.
    var isReplacing: Bool {
        if case .install = self { return true }
        return isRetiring
    }

    /// Whether the job has to wait while the store is full.
    var isWriting: Bool {
        switch self {
        case .apply, .writeOut, .install, .goOnInstalling, .retire, .create, .remove: true
        case .query, .endWaiting, .capture, .setAside: false
        }
    }
}

package enum StateCapturePurpose: Sendable {
    case snapshot
    case check
    case secondCopy
    /// The state is captured to find the parts of a snapshot that this node already has, before
    /// pulling it.
    case comparison(SnapshotPullPosition)
    /// The state is captured for a backup export.
    case export(UInt64)
}

package struct ReadTicket: Hashable, Sendable {
    let number: UInt64

    package init(number: UInt64) {
        self.number = number
    }
}

/// The result of a `ApplierJob`.
package enum ApplierJobResult: Sendable {
    case applied(UInt64, through: LogIndex, time: UInt64, [AppliedEntry])
    case answered(ReadTicket, [UInt8])
    /// The query wasn't answered, because the state is being replaced.
    case notAnswered(ReadTicket)
    /// The changes are in the store, and are durable after `flush`.
    case writtenOut([(group: UInt64, through: LogIndex)])
    /// The applied changes are frozen for writing, and are durable after `flush`. `isAll` is false
    /// if an earlier batch is still being written, so that later changes aren't included.
    case setAside([(group: UInt64, through: LogIndex)], isAll: Bool)
    case captured(GroupStateSnapshot, StateCapturePurpose)
    case notCaptured(UInt64, StateCapturePurpose)
    case installing(UInt64)
    case installed(UInt64, SnapshotID)
    case digest(UInt64, index: LogIndex, StateDigest)
    /// The group's state is damaged. With `isGivenUp`, the group's jobs are skipped until the host
    /// has taken the replica out of service.
    case damaged(UInt64, ReplicaDamage, isGivenUp: Bool)
    /// A command or query had no effect, because rows of the state contradict each other. The cause
    /// is either a bug, which affects all replicas alike, or silent damage, which the digests
    /// reveal.
    case inconsistent(UInt64, reason: String)
    case retired(UInt64, applied: LogBase)
    case removed(UInt64)
}

package struct AppliedEntry: Sendable {
    package let index: LogIndex
    package let term: Term
    package let outcome: Sessions.Outcome?
    package let trace: CommandTrace?
}

/// Owns the state of all groups of a node, on a blocking lane. Changes of many groups share one
/// write, which includes each group's applied index. So state and index agree after a crash. Many
/// batches share a write, which `flush` makes on a lane of its own. Until then the changes are in
/// memory, where all readers find them. Jobs that need them in the store wait for the write, so
/// there is only one writer at a time.
package actor Applier {
    private let lane: any Lane
    let store: any Store
    let machine: any StateMachine
    let folder: SnapshotFolder
    /// The bytes of a snapshot that each `goOnInstalling` installs.
    let byteCountMaxAtOnce: Int
    var groups: [UInt64: Group] = [:]
    /// The latest time of any group that was ever here.
    var timeLatest: UInt64 = 0
    var clockLatest = ClockState.unknown
    /// The position and membership at which each group's log began, if known.
    var foundings: [UInt64: LogBase] = [:]
    private var batch = WriteBatch()
    var installing: [UInt64: SnapshotInstallation] = [:]
    /// Queries that wait for a changed answer.
    var waiting: [UInt64: [WaitingQuery]] = [:]
    var reader: ReplicaReader?
    /// The groups whose state `reader` may query.
    var shared: [UInt64: SharedGroupState] = [:]
    var outcome = Outcome()
    /// Whether the store ran out of space in its last write.
    private var isFull = false
    /// Groups whose damage was reported, and whose replicas the host hasn't taken out of service
    /// yet.
    var damaged: Set<UInt64> = []
    /// The crash counts for replayed entries. Nil while a backup is restored.
    var crashes: CrashLoopDetector?
    /// Groups compare their digests after each entry whose index is a multiple of this interval.
    private let digestInterval: UInt64
    /// The limit for the `KeyValueHashCache` of all groups. The default holds about 250,000 hashes.
    private let byteCountKnownMax: Int

    /// Changes of all groups that are being written, or wait to be. They are never modified.
    private nonisolated let aside = Mutex(FlushBuffer())
    /// Groups with changes in the buffer that is being written, and the applied index of every
    /// group at that time.
    private var asideGroups: [UInt64] = []
    private var asidePlaces: [(group: UInt64, through: LogIndex)] = []
    /// The size of the applied changes that are neither written nor frozen for a background write.
    private var byteCountPending = 0
    /// The highest format version that this release supports.
    private let versionMax: UInt32
    /// An upper bound for the number of sessions in all groups' tables.
    private var sessionCount = 0
    /// The limit for cached sessions. By default, as many as fit in 48 MiB.
    private let sessionCountMax: Int

    /// A flush is due when the pending changes of all groups reach this size. It is large because
    /// one big write costs much less than many small ones.
    private static let byteCountPendingGoal = 16 << 20
    /// The limit for new changes in memory while a background write is pending. At the limit,
    /// applying waits for that write.
    private static let byteCountPendingMax = 32 << 20

    private struct FlushBuffer: Sendable {
        /// For each group in order: the row with its applied index, and its changes.
        var groups: [(key: [UInt8], applied: [UInt8], changes: PendingStateChanges)] = []
        /// The batch is kept to reuse its memory.
        var batch = WriteBatch()
    }

    struct Group {
        var base: LogBase
        var time: UInt64 = 0
        var clock = ClockState.unknown
        var machine: MutableStateMachineView
        /// Whether the group has applied entries that aren't in the store yet.
        var isAhead = false
    }

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    package init(
        store: any Store, machine: any StateMachine, files: any FileSystem, folder: String,
        digestInterval: UInt64, byteCountMaxAtOnce: Int, byteCountKnownMax: Int = 32 << 20,
        sessionCountMax: Int = (48 << 20) / SessionTable.sessionByteCount,
        versionMax: UInt32 = FormatVersions.program.max, lane: any Lane
    ) {
        self.lane = lane
        self.store = store
        self.machine = machine
        self.folder = SnapshotFolder(path: folder, files: files)
        self.byteCountMaxAtOnce = byteCountMaxAtOnce
        self.digestInterval = digestInterval
        self.byteCountKnownMax = byteCountKnownMax
        self.sessionCountMax = sessionCountMax
        self.versionMax = versionMax
    }

    /// The memory use of all groups.
    package struct Statistics: Sendable {
        /// The size of the changes that aren't in the store yet.
        package var byteCountPending = 0
        package var sessionCount = 0

        package init() {}
    }

    /// The result of a batch of jobs. If the store is full, jobs that need space have no effect and
    /// are returned in `left`. The caller resubmits them in the same order.
    package struct Outcome: Sendable {
        package var reports: [ApplierJobResult] = []
        package var left: [ApplierJob] = []
        package var isFull = false
        /// The latest clock value of any group on this node. No result in this batch has a later
        /// time.
        package var timeLatest: UInt64 = 0
        var clockLatest = ClockState.unknown
        /// Whether enough changes are pending to start a flush.
        package var isFlushDue = false
        package var statistics = Statistics()

        package init() {}
    }

    /// Executes a batch of jobs. A thrown error terminates the process: memory and disk may
    /// disagree, and only a restart from disk fixes that. Damage to one group's rows is only
    /// reported. That group is skipped from then on, and the others continue.
    package func carryOut(_ jobs: [ApplierJob]) throws -> Outcome {
        outcome = Outcome()
        forgetAsideIfWritten()
        for job in jobs {
            if let group = job.group, damaged.contains(group), !job.isRetiring { continue }
            guard outcome.left.isEmpty || !job.isWriting, try makeRoom(for: job) else {
                leave(job)
                continue
            }
            do {
                if let group = job.replacedGroup { withdraw(group) }
                try carryOut(job)
                if let group = job.replacedGroup { publish(group) }
            } catch let error as StoreError where error.kind == .full {
                isFull = true
                leave(job)
            } catch let error as StoreError where error.kind == .corrupt {
                // Damage in the store affects only the group that hits it, unless even taking the
                // group out of service fails.
                guard let group = job.group, !job.isRetiring else { throw error }
                let damage = ReplicaDamage.stateUnreadable(reason: error.reason)
                guard case .query(_, let ticket, _, _) = job else {
                    giveUp(group, damage)
                    continue
                }
                // A failed query doesn't harm the state, which may be the only copy.
                outcome.reports.append(.notAnswered(ticket))
                outcome.reports.append(.damaged(group, damage, isGivenUp: false))
            } catch let error as StoreError where error.kind == .inconsistent {
                guard case .query(let group, let ticket, _, _) = job else { throw error }
                outcome.reports.append(.notAnswered(ticket))
                outcome.reports.append(.inconsistent(group, reason: error.reason))
            } catch let error as WithheldEntry {
                giveUp(error.group, .withheld(from: error.index))
            } catch let error as SkippedEntries.SkippedEntryAppliedError {
                giveUp(error.group, .appliedSkippedEntry(error.index))
            }
        }
        crashes?.sync()
        outcome.isFlushDue = byteCountPending >= Self.byteCountPendingGoal
        outcome.isFull = isFull
        outcome.statistics.byteCountPending = byteCountPending
        outcome.statistics.sessionCount = sessionCount
        (outcome.timeLatest, outcome.clockLatest) = (timeLatest, clockLatest)
        return outcome
    }

    /// Writes out the changes that a job needs in the store. While the store is full, applying and
    /// queries continue in memory, up to `byteCountPendingMax`.
    private func makeRoom(for job: ApplierJob) throws(StoreError) -> Bool {
        switch job {
        case .query, .endWaiting, .setAside: true
        case .apply where byteCountPending < Self.byteCountPendingMax: true
        default: try writeOut()
        }
    }

    private func leave(_ job: ApplierJob) {
        guard case .capture(let group, let purpose) = job else { return outcome.left.append(job) }
        outcome.reports.append(.notCaptured(group, purpose))
    }

    /// Writes the changes that were frozen for a background write, and makes the store durable.
    /// Runs on its own lane, because the disk may be slow.
    package nonisolated func flush() throws(StoreError) {
        try writeAside()
        try store.flush()
    }

    /// Writes the changes that were frozen for a background write. If two lanes call this at once,
    /// the second waits for the first.
    private nonisolated func writeAside() throws(StoreError) {
        try aside.withLock { aside throws(StoreError) in
            guard !aside.groups.isEmpty else { return }
            defer { aside.batch.removeAll() }
            for (key, applied, changes) in aside.groups {
                aside.batch.put(key, applied)
                var changes = changes
                changes.sort()
                changes.add(to: &aside.batch)
            }
            try store.write(aside.batch)
            aside.groups = []
        }
    }

    private func giveUp(_ group: UInt64, _ damage: ReplicaDamage) {
        dropWaiting(of: group)
        withdraw(group)
        damaged.insert(group)
        byteCountPending -= groups[group]?.machine.state.pending.byteCount ?? 0
        groups[group] = nil
        outcome.reports.append(.damaged(group, damage, isGivenUp: true))
    }

    private func carryOut(_ job: ApplierJob) throws {
        if let group = job.group, job.isReplacing { dropWaiting(of: group) }
        switch job {
        case .apply(let group, let entries):
            try excludingQueries(of: group) { try apply(entries, to: group) }
            answerWaiting(of: group)
        case .query(let group, let ticket, let query, let awaited):
            if installing[group] == nil {
                try answer(query, awaiting: awaited, for: ticket, of: group)
            } else {
                outcome.reports.append(.notAnswered(ticket))
            }
        case .endWaiting(let group, let ticket): endWaiting(ticket, of: group)
        case .writeOut: outcome.reports.append(.writtenOut(places))
        case .setAside:
            // Tests here whether the store has space again, rather than leaving that to later jobs.
            if isFull { _ = try writeOut() }
            let isAll = asideGroups.isEmpty
            if isAll { setAside() }
            outcome.reports.append(.setAside(asidePlaces, isAll: isAll))
        case .capture(let group, let purpose):
            outcome.reports.append(
                source(group).map { .captured($0, purpose) } ?? .notCaptured(group, purpose))
        case .install(let group, let description) where description.byteCount == 0:
            try installWitnessSnapshot(group, description.base)
            outcome.reports.append(.installed(group, description.id))
        case .install(let group, let description):
            try beginInstalling(group, description)
            outcome.reports.append(.installing(group))
        case .goOnInstalling(let group):
            guard let id = installing[group]?.description.id else { break }
            outcome.reports.append(
                try goOnInstalling(group, byteCountMax: byteCountMaxAtOnce)
                    ? .installed(group, id) : .installing(group))
        case .retire(let group, let isWiped): try retire(group, isWiped: isWiped)
        case .create(let group, let base):
            _ = try open(group, founding: base)
            try clear(group)
        case .remove(let group):
            try remove(group)
            outcome.reports.append(.removed(group))
        }
    }

    // MARK: Applying

    /// A command was never sent to this replica, because it was a witness. Its log is incomplete.
    private struct WithheldEntry: Error {
        let group: UInt64
        let index: LogIndex
    }

    func noteTime(of group: Group) {
        timeLatest = max(timeLatest, group.time)
        if group.clock.isLater(than: clockLatest) { clockLatest = group.clock }
    }

    private func apply(_ entries: Entries, to number: UInt64) throws {
        // The group is taken out of the table while it changes, to avoid a copy.
        guard var group = groups.removeValue(forKey: number) else {
            preconditionFailure("no group \(number) here")
        }
        let byteCountBefore = group.machine.state.pending.byteCount
        let sessionCountBefore = group.machine.state.sessions.count
        defer {
            byteCountPending += group.machine.state.pending.byteCount - byteCountBefore
            sessionCount += group.machine.state.sessions.count - sessionCountBefore
            groups[number] = group
            noteTime(of: group)
            boundSessions()
        }
        var applied: [AppliedEntry] = []
        applied.reserveCapacity(entries.count)
        for entry in entries {
            precondition(entry.index == group.base.index + 1, "entries are applied in order")
            if case .withheld = entry.payload {
                throw WithheldEntry(group: number, index: entry.index)
            }
            group.isAhead = true
            group.base.index = entry.index
            group.base.term = entry.term
            var outcome: Sessions.Outcome?
            var trace: CommandTrace?
            switch entry.payload {
            case .empty, .withheld: break
            case .membership(let membership):
                group.base.membership = membership
                group.base.membershipIndex = entry.index
            case .command(let bytes):
                (outcome, trace) = try apply(bytes, entry.index.rawValue, &group)
            }
            applied.append(
                AppliedEntry(
                    index: entry.index, term: entry.term, outcome: outcome, trace: trace))
            if entry.index.rawValue % digestInterval == 0 {
                self.outcome.reports.append(
                    .digest(number, index: entry.index, group.machine.state.digest))
            }
        }
        outcome.reports.append(
            .applied(number, through: group.base.index, time: group.time, applied))
    }

    private func apply(
        _ bytes: [UInt8], _ index: UInt64, _ group: inout Group
    ) throws -> (Sessions.Outcome, CommandTrace?) {
        // An older release might apply the command differently from the other replicas.
        guard Command.version(of: bytes) <= versionMax else {
            throw EntryTooNew(version: Command.version(of: bytes), versionMax: versionMax)
        }
        guard let command = Command(bytes) else { return (.malformed, nil) }
        if command.kind == .skip,
            try !SkippedEntries.rows(&group.machine.state).contains(where: {
                $0.index == command.number
            })
        {
            throw SkippedEntries.SkippedEntryAppliedError(
                group: group.machine.group, index: LogIndex(command.number))
        }
        return (try carryOut(command, index, &group), command.trace)
    }

    private func carryOut(
        _ command: Command, _ index: UInt64, _ group: inout Group
    ) throws(StoreError) -> Sessions.Outcome {
        group.time = max(group.time, command.timeMin)
        let time = group.time
        if command.clock.isLater(than: group.clock) { group.clock = command.clock }
        // A new cluster has to believe its first date.
        if group.clock.proven == 0 { group.clock.proven = group.clock.date(at: time) }
        try Sessions.expire(time: time, &group.machine.state)
        switch command.kind {
        case .renewSession:
            return try Sessions.renew(command.session, time: time, &group.machine.state)
        case .openSession:
            return try Sessions.open(
                UInt64(group.base.term.epoch) << 48 | index, time: time, &group.machine.state)
        case .mark:
            return .done(encoded(ClientMarked(index: index, time: time, clock: group.clock)))
        case .skip: return .done([])
        case .skipped:
            return try SkippedEntries.apply(command, at: index, time: time, &group.machine.state)
        case .sessionless:
            if try SkippedEntries.isQuarantined(command.operation, time: time, &group.machine.state)
            {
                return .skipped
            }
            return try operate(command, index, &group).map { .done($0) } ?? .inconsistent
        case .request:
            let (session, number) = (command.session, command.number)
            if let known = try Sessions.outcome(of: number, in: session, &group.machine.state) {
                return known
            }
            if try SkippedEntries.isQuarantined(command.operation, time: time, &group.machine.state)
            {
                try Sessions.keep(
                    SkippedEntries.answer, to: number, in: session, time: time, &group.machine.state
                )
                return .skipped
            }
            guard let answer = try operate(command, index, &group) else { return .inconsistent }
            try Sessions.keep(answer, to: number, in: session, time: time, &group.machine.state)
            return .done(answer)
        }
    }

    /// Applies an operation to the state machine. Returns nil if the machine's rows contradict each
    /// other. All replicas continue then, because taking them out of service would lose all copies
    /// at once.
    private func operate(
        _ command: Command, _ index: UInt64, _ group: inout Group
    ) throws(StoreError) -> [UInt8]? {
        crashes?.willApply(LogIndex(index), of: group.machine.group)
        defer { crashes?.didApply() }
        let date = group.clock.date(at: group.time)
        group.machine.dateContext = DateContext(
            offset: group.clock.offset, unprovenTime: group.clock.unprovenTime(at: date))
        do throws(StoreError) {
            return try machine.apply(
                command.operation, index: index, time: date, to: &group.machine)
        } catch {
            guard error.kind == .inconsistent else { throw error }
            outcome.reports.append(
                .inconsistent(group.machine.group, reason: error.reason))
            return nil
        }
    }

    func answer(_ query: [UInt8], of group: UInt64) throws(StoreError) -> [UInt8] {
        let reader: any StoreReader = groups[group]?.machine.state.pending ?? store
        return try machine.answer(
            query,
            from: ReadOnlyStateMachineView(
                keys: GroupKeys(group: group), store: reader,
                memory: groups[group]?.machine.memory))
    }

    private func boundKnown() {
        let byteCount = groups.values.reduce(0) { $0 + $1.machine.state.byteCountKnown }
        guard byteCount >= byteCountKnownMax / 2 else { return }
        for number in groups.keys { groups[number]?.machine.state.forgetOldHashes() }
    }

    /// Empties the session caches when they exceed their limit. Sessions are reloaded on use.
    private func boundSessions() {
        guard sessionCount > sessionCountMax else { return }
        for number in groups.keys { groups[number]?.machine.state.sessions.removeAll() }
        sessionCount = 0
    }

    // MARK: Writing out

    private var places: [(group: UInt64, through: LogIndex)] {
        groups.sorted { $0.key < $1.key }.map { ($0.key, $0.value.base.index) }
    }

    private func setAside() {
        asidePlaces = places
        asideGroups = asidePlaces.map(\.group).filter { groups[$0]?.isAhead == true }
        var all: [(key: [UInt8], applied: [UInt8], changes: PendingStateChanges)] = []
        for (number, _) in asidePlaces {
            guard let group = groups[number] else { continue }
            guard group.isAhead else {
                excludingQueries(of: number) { group.machine.state.pending.releaseMemory() }
                continue
            }
            all.append(
                (group.keys.applied, encoded(group.applied), group.machine.state.pending.setAside())
            )
            groups[number]?.isAhead = false
        }
        byteCountPending = 0
        aside.withLock { $0.groups = all }
    }

    private func forgetAsideIfWritten() {
        guard !asideGroups.isEmpty else { return }
        // If the lock is held, the write is still in progress.
        guard aside.withLockIfAvailable({ $0.groups.isEmpty }) == true else { return }
        forgetAside()
    }

    /// Drops the in-memory changes that a background write has stored.
    private func forgetAside() {
        for number in asideGroups {
            excludingQueries(of: number) { groups[number]?.machine.state.forgetAside() }
        }
        asideGroups = []
        boundKnown()
    }

    /// Writes the applied changes of all groups to the store now. Returns false if it is full.
    private func writeOut() throws(StoreError) -> Bool {
        do {
            try writeAside()
            // Drop the written changes without testing the lock, which `flush` may hold again with
            // nothing to write. If kept, they would hide the newer changes written here.
            forgetAside()
            let ahead = groups.keys.sorted().filter { groups[$0]?.isAhead == true }
            guard !ahead.isEmpty else {
                // Assume that the store has space again. The next write tests that.
                isFull = false
                byteCountPending = 0
                return true
            }
            defer { batch.removeAll() }
            for number in ahead {
                guard let group = groups[number] else { continue }
                batch.put(group.keys.applied, encoded(group.applied))
                group.machine.state.addWrites(to: &batch)
            }
            try store.write(batch)
            for number in ahead {
                excludingQueries(of: number) { groups[number]?.machine.state.forgetWrites() }
                groups[number]?.isAhead = false
            }
        } catch {
            guard error.kind == .full else { throw error }
            isFull = true
            return false
        }
        isFull = false
        byteCountPending = 0
        boundKnown()
        return true
    }
}

extension Applier.Group {
    var keys: GroupKeys { machine.state.keys }
    var digest: StateDigest { machine.state.digest }

    var applied: AppliedState {
        AppliedState(start: LogStart(base), time: time, digest: digest.bytes, clock: clock)
    }

    init(_ keys: GroupKeys, founding: LogBase, on store: any Store) {
        self.init(
            base: founding, machine: MutableStateMachineView(state: GroupState(keys, on: store)))
    }

    init?(_ keys: GroupKeys, _ applied: AppliedState, on store: any Store) {
        guard let base = LogBase(applied.start) else { return nil }
        let state = GroupState(keys, on: store, digest: StateDigest(applied.digest))
        self.init(
            base: base, time: applied.time, clock: applied.clock ?? .unknown,
            machine: MutableStateMachineView(state: state))
    }
}
