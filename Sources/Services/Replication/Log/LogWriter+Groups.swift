internal import Journal
internal import Raft
internal import Schema
internal import World

/// A change to the set of groups on a node, which the journal records. A single batch creates a
/// replica with its first membership, or removes it.
enum GroupLifecycleTask: Sendable {
    case create(UInt64, LogBase, Incarnation)
    case remove(UInt64, GroupAbsence)
    /// Records that a replica that is being repaired had acknowledged its log through this entry.
    /// If the journal lacks the entry, only the state covers it, and the state may be about to be
    /// wiped. With `isNeeded`, only the log will be left of the group, so the log must be complete.
    case note(UInt64, LogIndex, Term, isNeeded: Bool)
    /// Drops the journal's records of these removed groups. Every group number up to `through` then
    /// counts as removed.
    case forget([UInt64], through: UInt64)

    enum Outcome: Sendable {
        case done
        /// Nothing was done, because the journal is full at the moment.
        case tryAgain
        case refused(JournalError)
        /// The entry at this index can't be read.
        case lost(LogIndex)
    }
}

/// Groups that were removed from this node, and must not be founded again. Recent groups are
/// remembered individually. For older groups only the highest number is kept, which bounds the
/// record. Numbers are assigned in order, so every number up to that one counts as removed.
struct RemovedGroups: Sendable {
    /// A group number that no real group has. The journal stores the highest forgotten number of a
    /// removed group as the term of this pseudo-group.
    static let recordNumber = UInt64.max

    private(set) var through: UInt64?
    private(set) var numbers: Set<UInt64> = []

    init(through: UInt64? = nil, numbers: [UInt64] = []) {
        self.through = through
        self.numbers = Set(numbers)
    }

    func contains(_ group: UInt64) -> Bool {
        numbers.contains(group) || group == Self.recordNumber
            || through.map { group <= $0 } ?? false
    }

    mutating func insert(_ group: UInt64) { numbers.insert(group) }

    mutating func remove(_ group: UInt64) { numbers.remove(group) }

    /// The removed groups that needn't be remembered individually: the lower half of their numbers,
    /// if there are more than `countMax`.
    func dispensable(countMax: Int) -> [UInt64] {
        numbers.count > countMax ? Array(numbers.sorted().prefix((countMax + 1) / 2)) : []
    }

    mutating func forget(_ forgotten: [UInt64], through number: UInt64) {
        numbers.subtract(forgotten)
        through = max(through ?? 0, number)
    }
}

/// The journal's record of a group at startup.
struct RecoveredGroupRecord: Sendable {
    var absence: GroupAbsence?
    /// The position and membership at which the group's log began, if the whole log is here.
    /// Otherwise the stored state has a later starting point.
    var founding: LogBase = .founding(.empty)
    /// Nil if another voter has the group's data.
    var source: RebuildSource?

    init() {}

    init(_ log: RecoveredGroup) throws(LogOpenError) {
        guard let kept = decoded(GroupHardState.self, log.hardState.opaque),
            let start = LogBase(kept.start)
        else { throw .unreadable(group: log.hardState.group) }
        absence = kept.absence
        if log.baseIndex == 0, start.index == .zero { founding = start }
    }
}

extension LogWriter {
    /// Records the groups that a new node founds. Skips `known` groups, which were recorded before
    /// a crash. With `again`, the journal has lost the groups and their data is unknown. The node
    /// then rejoins them as a member that has promised nothing.
    func found(_ setup: NodeSetup, besides known: [UInt64], again: Bool) throws -> [UInt64] {
        let groups = setup.groups.keys.sorted().filter { !known.contains($0) }
        for group in groups {
            let founding = again ? nil : setup.groups[group]
            let members = setup.groups[group]?.members ?? []
            if let nameless = members.first(where: { $0.incarnation == nil }) {
                throw GroupError.namelessStore(nameless.id)
            }
            let task = GroupLifecycleTask.create(
                group, .founding(founding ?? .empty),
                again ? Incarnation(origin.random.next() | 1) : setup.identity.incarnation)
            guard case .done = try carryOut(task) else {
                throw LogOpenError.noRoom(groupCount: setup.groups.count)
            }
        }
        return groups
    }

    func known(_ groups: [UInt64], hasPeers: Bool) throws -> [UInt64: RecoveredGroupRecord] {
        var known: [UInt64: RecoveredGroupRecord] = [:]
        for group in groups where group != RemovedGroups.recordNumber {
            guard let log = journal.state(of: group) else { continue }
            known[group] = try RecoveredGroupRecord(log)
            guard known[group]?.absence == nil else { continue }
            known[group]?.source = try rebuildSource(of: log, hasPeers: hasPeers)
        }
        return known
    }

    /// The groups that the journal records as removed.
    func removed(among known: [UInt64: RecoveredGroupRecord]) -> RemovedGroups {
        RemovedGroups(
            through: journal.state(of: RemovedGroups.recordNumber)?.hardState.term,
            numbers: known.filter { $0.value.absence == .removed }.map(\.key))
    }

    /// Executes a task. A thrown error terminates the process.
    func carryOut(_ task: GroupLifecycleTask) throws -> GroupLifecycleTask.Outcome {
        switch task {
        case .create(let group, let base, let incarnation):
            do {
                try batch.set(Self.hardState(of: group, base, incarnation))
                guard try commit() else { return .tryAgain }
            } catch {
                batch.removeAll()
                if case .checkpointTooLarge = error { return .refused(error) }
                throw error
            }
            groups[group] = LogTailBounds(base: base, last: base.index)
        case .remove(let group, let absence):
            try batch.reset(group: group, index: 0, term: 0)
            try batch.set(Self.hardState(of: group, .founding(.empty), .void, absence))
            guard try commit() else { return .tryAgain }
            groups[group] = nil
            promises[group] = nil
        case .forget(let numbers, let through):
            for number in numbers {
                // The node may have rejoined the group in the meantime.
                guard let log = journal.state(of: number),
                    decoded(GroupHardState.self, log.hardState.opaque)?.absence == .removed
                else { continue }
                try batch.remove(group: number)
            }
            let before = journal.state(of: RemovedGroups.recordNumber)?.hardState.term ?? 0
            try batch.set(
                StoredHardState(
                    group: RemovedGroups.recordNumber, term: max(before, through), vote: 0,
                    incarnation: 0))
            guard try commit() else { return .tryAgain }
        case .note(let group, let index, let term, let isNeeded):
            if isNeeded, let log = journal.state(of: group),
                let lost = try Self.readAll(
                    of: group, from: log.baseIndex + 1, through: log.lastIndex, journal, { _ in })
            {
                return .lost(LogIndex(lost))
            }
            guard let log = journal.state(of: group), index.rawValue > log.baseIndex,
                journal.term(group: group, index: index.rawValue) != term.rawValue
            else { break }
            try amend(group) { state in
                state.loss.add(through: index, term: term)
            }
            guard try commit() else { return .tryAgain }
        }
        return .done
    }

    /// Adds a group's stored hard state to the batch, with `change` applied to its opaque part.
    func amend(_ group: UInt64, _ change: (inout GroupHardState) -> Void) throws(JournalError) {
        guard let state = journal.state(of: group)?.hardState,
            var kept = decoded(GroupHardState.self, state.opaque)
        else { preconditionFailure("group \(group) was opened, so its hard state is readable") }
        change(&kept)
        try batch.set(
            StoredHardState(
                group: group, term: state.term, vote: state.vote, incarnation: state.incarnation,
                opaque: encoded(kept)))
    }

    /// The hard state of a replica that has promised nothing yet, or is removed.
    private static func hardState(
        of group: UInt64, _ base: LogBase, _ incarnation: Incarnation,
        _ absence: GroupAbsence? = nil
    ) -> StoredHardState {
        StoredHardState(
            group: group, term: 0, vote: 0, incarnation: incarnation.rawValue,
            opaque: encoded(
                GroupHardState(
                    commit: 0, start: LogStart(base), damagedThrough: 0, absence: absence)))
    }
}
