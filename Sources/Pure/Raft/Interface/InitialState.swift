/// The initial state of a core: identity, settings, and the contents of its store. All of it is
/// durable.
package struct InitialState: Sendable {
    package var id: NodeID
    package var incarnation: Incarnation
    package var settings = Settings()
    /// Seeds timeouts and round numbers. It must differ at each start, or late answers from before
    /// a restart could count in a new round.
    package var seed: UInt64
    package var hardState = HardState()
    package var base: LogBase
    /// The terms of the entries after `base`, run-length encoded. `lastIndex` ends the last run.
    package var runs: [TermRun] = []
    package var lastIndex: LogIndex
    /// The membership entries after `base`, in order.
    package var memberships: [IndexedMembership] = []
    /// The size of all entries after `base`, with their overhead.
    package var logByteCount = 0
    /// The position of the state machine's durable state. If the log does not contain it, a crash
    /// came between installing a snapshot and recording that in the log. The log then begins after
    /// this position.
    package var applied: LogBase
    /// A partly received snapshot, and how many of its bytes are stored.
    package var stored: (id: SnapshotID, byteCount: UInt64)?
    package var loss = LostLogEntries()
    /// Nodes that may belong to the group. A store that doesn't know the members asks them for a
    /// leader.
    package var knownPeers: [NodeID] = []

    /// An empty store. A founder is given the group's first membership, any other member `.empty`.
    package init(
        id: NodeID, incarnation: Incarnation, seed: UInt64, membership: Membership = .empty
    ) {
        self.id = id
        self.incarnation = incarnation
        self.seed = seed
        base = .founding(membership)
        lastIndex = .zero
        applied = base
    }
}

/// Entries that a store may have acknowledged and no longer holds.
///
/// The loss ends when a leader has sent these entries again, or an entry of a later term. Until
/// then the member does not campaign. It also neither grants nor refuses votes, unless the
/// candidate's log covers the loss.
package struct LostLogEntries: Hashable, Sendable {
    /// The highest lost index; zero if nothing is lost.
    package private(set) var through = LogIndex.zero
    /// The highest term of the lost entries. Zero if it is unknown, or if votes or other
    /// acknowledgements may be lost too.
    package private(set) var term = Term.zero
    /// Only an earlier incarnation acknowledged the lost entries. A group that admits the current
    /// incarnation as a voter doesn't rely on those acknowledgements.
    package private(set) var isOfFormerStore = false

    package init(
        through index: LogIndex = .zero, term: Term = .zero, isOfFormerStore: Bool = false
    ) {
        through = index
        self.term = term
        self.isOfFormerStore = isOfFormerStore
    }

    /// Records that the store continues under a new incarnation.
    package mutating func beginAnew() { isOfFormerStore = through > .zero }

    /// Adds lost entries. `term` is nil if it is unknown.
    package mutating func add(through index: LogIndex, term: Term?) {
        let isKnown = through == .zero || self.term != .zero
        through = max(through, index)
        self.term = isKnown ? term.map { max(self.term, $0) } ?? .zero : .zero
        isOfFormerStore = false
    }

    /// Whether a log that ends here contains every lost entry that was committed.
    func isCovered(byLogEndingAt index: LogIndex, _ term: Term) -> Bool {
        self.term != .zero && (term, index) >= (self.term, through)
    }
}

/// A membership and the index of its entry.
package struct IndexedMembership: Hashable, Sendable {
    package let index: LogIndex
    package let membership: Membership

    package init(index: LogIndex, membership: Membership) {
        self.index = index
        self.membership = membership
    }
}

/// Consecutive entries of one term, from `first` to where the next run begins.
package struct TermRun: Hashable, Sendable {
    package let first: LogIndex
    package let term: Term

    package init(first: LogIndex, term: Term) {
        self.first = first
        self.term = term
    }
}
