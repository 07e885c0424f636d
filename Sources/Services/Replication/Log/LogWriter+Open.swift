internal import Journal
internal import Raft
internal import Schema
internal import World

extension LogWriter {
    /// The values that all Raft cores of this node share.
    struct RaftReplicaParameters: Sendable {
        let identity: NodeIdentity
        let settings: Raft.Settings
        let random: any RandomSource
    }

    /// Opens the journal, or creates it with the founding groups on a new node. Also returns the
    /// groups that the journal knows.
    static func open(_ setup: NodeSetup, world: World, lane: any Lane) throws
        -> (LogWriter, [UInt64: RecoveredGroupRecord], [NodeEvent])
    {
        let folder = Node.journalFolder
        if setup.isNew {
            try world.files.makeFolderIfMissing(folder)
            try world.files.syncFolder(".")
        }
        let journal: Journal
        var groups: [UInt64] = []
        var notices: [NodeEvent] = []
        var isLost = false
        var sequenceFound: UInt64 = 0
        do throws(JournalError) {
            let recovery: Recovery
            (journal, recovery) = try Journal.open(
                files: world.files, folder: folder, store: setup.store, settings: setup.journal,
                clock: world.clock)
            sequenceFound = recovery.isTrusted ? recovery.sequenceLast : .max
            groups = recovery.groups.map(\.hardState.group)
            notices = recovery.findings.map { .found($0) }
            // A crash in the middle of the first start leaves an empty journal that is not damaged.
            let isDamaged = recovery.findings.contains(where: \.isAlarming)
            isLost = !recovery.isTrusted && (isDamaged || !setup.isNew)
        } catch {
            guard case .absent = error, setup.isNew else { throw error }
            journal = try Journal.create(
                files: world.files, folder: folder, store: setup.store, settings: setup.journal,
                clock: world.clock)
        }
        let writer = LogWriter(
            journal: journal, sequenceFound: sequenceFound,
            origin: RaftReplicaParameters(
                identity: setup.identity, settings: setup.settings.raft, random: world.random),
            files: world.files, settings: setup.journal, lane: lane)
        let known = try writer.assumeIsolated { writer in
            if setup.isNew || isLost {
                groups += try writer.found(setup, besides: groups, again: isLost)
            }
            return try writer.known(groups, hasPeers: !setup.peers.isEmpty)
        }
        if isLost { notices.append(.journalLost) }
        return (writer, known, notices)
    }

    /// Returns the starting state for the core of each group.
    func begin(_ found: [UInt64: GroupStartupState]) throws -> [UInt64: InitialState] {
        var restarts: [UInt64: InitialState] = [:]
        for (group, state) in found.sorted(by: { $0.key < $1.key }) {
            let restart = try Self.openReplica(group, state, origin, journal, batch)
            groups[group] = LogTailBounds(base: restart.base, last: restart.lastIndex)
            restarts[group] = restart
        }
        return restarts
    }

    /// Returns the starting state for a new core that replaces a dropped one. Nil if the journal is
    /// too full at the moment.
    func reopen(_ group: UInt64, _ state: GroupStartupState) throws -> InitialState? {
        do {
            let restart = try Self.openReplica(group, state, origin, journal, batch)
            groups[group] = LogTailBounds(base: restart.base, last: restart.lastIndex)
            promises[group] = nil
            return restart
        } catch let error as JournalError where error.isOutOfSpace {
            batch.removeAll()
            return nil
        }
    }

    private static func openReplica(
        _ group: UInt64, _ state: GroupStartupState, _ origin: RaftReplicaParameters,
        _ journal: Journal,
        _ batch: Batch
    ) throws -> InitialState {
        while true {
            // Discard the records of an earlier attempt that ran out of space.
            batch.removeAll()
            var restart = InitialState(
                id: origin.identity.node, incarnation: origin.identity.incarnation,
                seed: origin.random.next())
            restart.settings = origin.settings
            restart.stored = state.stored.map { ($0.id, $0.byteCount) }
            restart.applied = state.applied
            var log = journal.state(of: group)
            if let known = log, try RecoveredGroupRecord(known).absence == .rebuilt { log = nil }
            if let log, log.isTrusted {
                restart.incarnation = Incarnation(log.hardState.incarnation)
            } else {
                // This store may have forgotten its promises, so its peers must not count on them.
                restart.incarnation = Incarnation(origin.random.next() | 1)
            }
            if let log {
                try take(log, of: group, state, journal, into: &restart)
                if !log.isTrusted { restart.loss.beginAnew() }
            } else {
                restart.base = state.applied
                restart.lastIndex = state.applied.index
            }
            // A restored state may have a later term than any that this node has promised.
            if restart.hardState.term < restart.applied.term {
                restart.hardState.term = restart.applied.term
                restart.hardState.vote = nil
            }
            try settle(restart, of: group, log, in: batch)
            if !batch.isEmpty { try journal.write(batch) }
            if try readEntries(of: group, journal, into: &restart) { return restart }
            // An entry was damaged since the journal was opened. The journal now knows that, and
            // each pass drops at least one entry, so the loop ends.
        }
    }

    /// Determines where the log begins and ends, from the group's journal records and its state.
    private static func take(
        _ log: RecoveredGroup, of group: UInt64, _ state: GroupStartupState, _ journal: Journal,
        into restart: inout InitialState
    ) throws {
        guard let kept = decoded(GroupHardState.self, log.hardState.opaque),
            let keptBase = LogBase(kept.start)
        else { throw LogOpenError.unreadable(group: group) }
        restart.hardState = Raft.HardState(
            term: Term(log.hardState.term),
            vote: log.hardState.vote == 0 ? nil : NodeID(log.hardState.vote - 1),
            commit: LogIndex(kept.commit))
        restart.loss = kept.loss
        if keptBase.membership[restart.id]?.isWitness == true,
            keptBase.index > restart.applied.index,
            keptBase.index.rawValue == log.baseIndex
        {
            // A witness has no state machine, so the start of its log serves as its applied
            // position.
            restart.applied = keptBase
        }
        let applied = restart.applied
        let last = LogIndex(log.lastIndex)
        let lastTerm =
            log.isTrusted ? journal.term(group: group, index: last.rawValue).map { Term($0) } : nil
        let isBehind = applied.index.rawValue < log.baseIndex
        let isLogWhole = log.isTrusted && log.lost.isEmpty
        // With a single copy, no other member can repair the log.
        let isOnlyCopy =
            try (isBehind || !isLogWhole)
            && membership(of: log, from: keptBase, journal).isOnlyCopy(at: restart.id)
        if isOnlyCopy, isBehind || state.isLost { throw LogOpenError.onlyCopyLost(group: group) }
        guard !isBehind, log.isTrusted || isOnlyCopy else {
            // The log is unreliable: either the state was abandoned, or lost records may have
            // truncated entries that are still here. Those entries may not be a prefix of any
            // leader's log. The missing entries come from the leader; until then this member has
            // acknowledged more than it has.
            restart.loss.add(through: last, term: lastTerm)
            restart.hardState.commit = .zero
            restart.base = applied
            restart.lastIndex = applied.index
            return
        }
        guard journal.term(group: group, index: applied.index.rawValue) == applied.term.rawValue
        else {
            // Either a snapshot's write to the log was interrupted, or the log has lost its end.
            restart.base = applied
            restart.lastIndex = applied.index
            if log.lost.contains(where: { $0.index + $0.count > applied.index.rawValue }) {
                restart.loss.add(through: last, term: lastTerm)
            }
            return
        }
        // The log needn't hold entries that the state has applied. So the applied index becomes the
        // base if earlier entries are lost. The same holds if a full journal moved the base without
        // its membership.
        let isBaseWhole =
            keptBase.index.rawValue == log.baseIndex
            && log.lost.allSatisfy { $0.index > applied.index.rawValue }
        restart.base = isBaseWhole ? keptBase : applied
        restart.lastIndex = last
        if let lost = log.lost.first(where: { $0.index + $0.count - 1 > applied.index.rawValue }) {
            restart.loss.add(through: last, term: lastTerm)
            restart.lastIndex = max(LogIndex(lost.index) - 1, applied.index)
        }
        for run in log.terms where run.index <= restart.lastIndex.rawValue {
            let first = max(LogIndex(run.index), restart.base.index + 1)
            if restart.runs.last?.first == first { restart.runs.removeLast() }
            restart.runs.append(Raft.TermRun(first: first, term: Term(run.term)))
        }
        if restart.lastIndex == restart.base.index { restart.runs = [] }
    }

    /// Returns nil unless this node is the group's only voter.
    func rebuildSource(of found: RecoveredGroup, hasPeers: Bool) throws -> RebuildSource? {
        let (group, node) = (found.hardState.group, origin.identity.node)
        let copy = SnapshotFolder(path: Node.snapshotFolder, files: files).describeCopy(group)
        // Only the whole log has the latest membership, so likely cases alone are read.
        guard let kept = decoded(GroupHardState.self, found.hardState.opaque),
            let base = LogBase(kept.start),
            !hasPeers || copy != nil || base.membership.isOnlyCopy(at: node),
            try Self.membership(of: found, from: base, journal).isOnlyCopy(at: node),
            // Reading may have found more damage.
            let log = journal.state(of: group)
        else { return nil }
        guard log.isTrusted else { return RebuildSource(logFrom: nil, copy: nil) }
        let from = LogIndex(log.lost.reduce(log.baseIndex) { max($0, $1.index + $1.count - 1) })
        guard let id = copy?.id, id.index >= from,
            journal.term(group: group, index: id.index.rawValue) == id.term.rawValue
        else { return RebuildSource(logFrom: from, copy: nil) }
        return RebuildSource(logFrom: from, copy: copy)
    }

    /// The latest membership in the log.
    private static func membership(
        of log: RecoveredGroup, from base: LogBase, _ journal: Journal
    ) throws -> Membership {
        var membership = base.membership
        _ = try readAll(
            of: log.hardState.group, from: log.baseIndex + 1, through: log.lastIndex, journal
        ) { entry in
            if UInt32(entry.kind) == LogEntryKind.membership.rawValue,
                case .membership(let later)? = Payload(.membership, entry.payload)
            {
                membership = later
            }
        }
        return membership
    }

    /// Reads a range of entries, and skips lost ones. Returns the index of the first lost entry.
    static func readAll(
        of group: UInt64, from first: UInt64, through last: UInt64, _ journal: Journal,
        _ take: (StoredEntry) throws -> Void
    ) throws -> UInt64? {
        var (index, lost) = (first, nil as UInt64?)
        while index <= last {
            let stored = try journal.read(group: group, from: index, byteCountMax: 1 << 20)
            for entry in stored.entries { try take(entry) }
            if let end = stored.entries.last {
                index = end.index + 1
            } else {
                guard stored.lost != nil else { throw LogOpenError.unreadable(group: group) }
                lost = lost ?? index
                index += 1
            }
        }
        return lost
    }

    /// Makes the journal match the state from which the group's Raft core restarts, before anything
    /// is appended.
    private static func settle(
        _ restart: InitialState, of group: UInt64, _ log: RecoveredGroup?, in batch: Batch
    ) throws(JournalError) {
        let (base, last) = (restart.base, restart.lastIndex)
        let hasBase = base.index.rawValue == log?.baseIndex ?? 0
        let keepsEntries = last > base.index || hasBase && last == base.index
        if keepsEntries, hasBase, last.rawValue == log?.lastIndex ?? 0, log?.isTrusted ?? false {
            return
        }
        if !keepsEntries {
            try batch.reset(group: group, index: base.index.rawValue, term: base.term.rawValue)
        } else {
            if !hasBase { try batch.release(group: group, below: base.index.rawValue + 1) }
            if let log, last.rawValue < log.lastIndex {
                try batch.truncate(group: group, from: last.rawValue + 1)
            }
        }
        try batch.set(
            StoredHardState(
                group: group, term: restart.hardState.term.rawValue,
                vote: restart.hardState.storedVote,
                incarnation: restart.incarnation.rawValue,
                opaque: encoded(
                    GroupHardState(commit: restart.hardState.commit, base, restart.loss))))
    }

    /// Reads the log's size and its membership entries into `restart`. Returns false if an entry
    /// turns out to be lost.
    private static func readEntries(
        of group: UInt64, _ journal: Journal, into restart: inout InitialState
    ) throws -> Bool {
        let lost = try readAll(
            of: group, from: restart.base.index.rawValue + 1,
            through: restart.lastIndex.rawValue, journal
        ) { entry in
            restart.logByteCount += entry.payload.count + Raft.Entry.overheadByteCount
            guard UInt32(entry.kind) == LogEntryKind.membership.rawValue else { return }
            guard case .membership(let membership)? = Payload(.membership, entry.payload)
            else { throw LogOpenError.unreadable(group: group) }
            restart.memberships.append(
                IndexedMembership(index: LogIndex(entry.index), membership: membership))
        }
        return lost == nil
    }
}

extension GroupHardState {
    init(commit: LogIndex, _ base: LogBase, _ loss: LostLogEntries) {
        self.init(commit: commit.rawValue, start: LogStart(base), damagedThrough: 0)
        self.loss = loss
    }

    var loss: LostLogEntries {
        get {
            LostLogEntries(
                through: LogIndex(damagedThrough), term: Term(damagedTerm ?? Term.zero.rawValue),
                isOfFormerStore: isDamageOfFormerStore ?? false)
        }
        set {
            damagedThrough = newValue.through.rawValue
            damagedTerm = newValue.term == .zero ? nil : newValue.term.rawValue
            isDamageOfFormerStore = newValue.isOfFormerStore ? true : nil
        }
    }
}

enum LogOpenError: Error, CustomStringConvertible {
    case unreadable(group: UInt64)
    case onlyCopyLost(group: UInt64)
    case storeKept(reason: String)
    case noRoom(groupCount: Int)

    private static let lastResort =
        "restore a backup. `cairn admin backup export --data FOLDER` gets out the files that can be read"

    var description: String {
        switch self {
        case .noRoom(let count):
            "the journal has no space for \(count) groups; free space, or use larger segments"
        case .onlyCopyLost(let group):
            "the state of group \(group) is damaged or gone, and no other node has a copy; its log was "
                + "kept. Put the folder `\(StateFolder.name)` back if it was moved, or is on a "
                + "disk that is not mounted; otherwise \(Self.lastResort)"
        case .storeKept(let reason):
            "the state store is damaged (\(reason)), and was left as it is: no other node has a "
                + "copy, and the second copy is damaged too, or the disk has no space to rebuild "
                + "from it. Free up space, or \(Self.lastResort)"
        case .unreadable(let group):
            "the journal's records of group \(group) have a version that this release does not "
                + "support; start the newer release that wrote them"
        }
    }
}
