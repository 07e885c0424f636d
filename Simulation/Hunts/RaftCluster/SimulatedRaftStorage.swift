package import Raft

/// The durable data of a member: its log, its hard state, its flushed state.
package struct SimulatedRaftStorage: Hashable, Sendable {
    package var incarnation: Incarnation
    package private(set) var hardState = HardState()
    /// The Raft term in the last complete write. A newer term may have been stored without its
    /// entries.
    private var termWritten = Term.zero
    package private(set) var base: LogBase
    /// The entries after `base`.
    package private(set) var entries: [Entry] = []
    /// The state machine as of its last flush.
    package var state: AppliedState
    package var incoming: IncomingSnapshotPart?
    package var loss = LostLogEntries()

    /// An incoming snapshot, stored in part.
    package struct IncomingSnapshotPart: Hashable, Sendable {
        let id: SnapshotID
        var byteCount: UInt64
        let content: AppliedState
    }

    package init(incarnation: Incarnation, membership: Membership = .empty) {
        self.incarnation = incarnation
        base = .founding(membership)
        state = AppliedState(base: base)
    }

    package var lastIndex: LogIndex { base.index + entries.count }

    package func entry(at index: LogIndex) -> Entry? {
        index > base.index && index <= lastIndex ? entries[index - base.index - 1] : nil
    }

    package func term(at index: LogIndex) -> Term? {
        index == base.index ? base.term : entry(at: index)?.term
    }

    /// Applies a write atomically. Returns a description of the core's mistake, or nil if the write
    /// is valid.
    mutating func carryOut(_ write: Write) -> String? {
        if let newBase = write.base {
            guard newBase.index >= base.index else { return "\(write) takes the base back" }
            entries.removeFirst(min(entries.count, newBase.index - base.index))
            base = newBase
        }
        if let first = write.truncateFrom {
            guard first > base.index else { return "\(write) truncates into the base" }
            if first <= lastIndex { entries.removeSubrange((first - base.index - 1)...) }
        }
        if let first = write.entries.first {
            guard first.index == lastIndex + 1 else { return "\(write) leaves a gap" }
            entries += write.entries
        }
        if let hardState = write.hardState {
            guard hardState.term >= termWritten else { return "\(write) takes the term back" }
            termWritten = hardState.term
            self.hardState = hardState.keeping(self.hardState)
        }
        return nil
    }

    /// Stores only the term and vote of a write whose entries don't fit on the disk.
    mutating func promise(_ state: HardState) {
        hardState = HardState(term: state.term, vote: state.vote, commit: hardState.commit)
    }

    /// Loses the entries from `first` on, in a way that the member detects.
    mutating func damage(from first: LogIndex) {
        guard first > base.index, first <= lastIndex else { return }
        loss.add(through: lastIndex, term: term(at: lastIndex))
        entries.removeSubrange((first - base.index - 1)...)
    }

    /// Returns as many of the requested entries as fit, but at least one; none if they were
    /// compacted.
    func entries(_ read: LogRead) -> Entries {
        guard entry(at: read.first) != nil else { return [] }
        let start = read.first - base.index - 1
        var end = start
        var byteCount = 0
        while end < entries.count, entries[end].index <= read.last {
            byteCount += entries[end].byteCount
            if end > start && byteCount > read.byteCountMax { break }
            end += 1
        }
        return entries[start..<end]
    }

    /// The initial state of a core that starts from this store.
    func restart(_ id: NodeID, _ settings: Settings, seed: UInt64) -> InitialState {
        var restart = InitialState(id: id, incarnation: incarnation, seed: seed)
        restart.settings = settings
        restart.hardState = hardState
        restart.base = base
        restart.lastIndex = lastIndex
        for entry in entries {
            if restart.runs.last?.term != entry.term {
                restart.runs.append(TermRun(first: entry.index, term: entry.term))
            }
            if case .membership(let membership) = entry.payload {
                restart.memberships.append(
                    IndexedMembership(index: entry.index, membership: membership))
            }
            restart.logByteCount += entry.byteCount
        }
        let membership = restart.memberships.last?.membership ?? base.membership
        // A witness (a voter without data) has a log but no state machine.
        let isWitness = membership[id]?.isWitness ?? false
        restart.applied = isWitness && base.index > state.index ? base : state.base
        restart.stored = incoming.map { ($0.id, $0.byteCount) }
        restart.loss = loss
        return restart
    }
}
