/// The state that a member must keep across a crash, besides its log.
package struct HardState: Hashable, Sendable {
    package var term: Term
    /// The candidate that this member has voted for in `term`.
    package var vote: NodeID?
    /// A hint of the commit index, which speeds up a restart. It is written only along with other
    /// changes.
    package var commit: LogIndex

    package init(term: Term = .zero, vote: NodeID? = nil, commit: LogIndex = .zero) {
        self.term = term
        self.vote = vote
        self.commit = commit
    }
}

extension HardState {
    /// This state with the term and vote of `promised`, if those are newer. They were made durable
    /// ahead of this write or a later one (`Input.promised`), and must not be undone.
    package func keeping(_ promised: HardState) -> HardState {
        guard promised.term > term || promised.term == term && vote == nil else { return self }
        return HardState(term: promised.term, vote: promised.vote, commit: commit)
    }
}

extension HardState: CustomStringConvertible {
    /// Formats as `term 3 vote 2 commit 17`.
    package var description: String {
        "term \(term) vote \(vote?.description ?? "none") commit \(commit)"
    }
}

/// Where a log begins: after the last entry that was compacted away, or that a snapshot replaced.
package struct LogBase: Hashable, Sendable {
    package var index: LogIndex
    package var term: Term
    /// The membership as of `index`.
    package var membership: Membership
    package var membershipIndex: LogIndex

    package init(index: LogIndex, term: Term, membership: Membership, membershipIndex: LogIndex) {
        self.index = index
        self.term = term
        self.membership = membership
        self.membershipIndex = membershipIndex
    }

    /// The start of a new group's log, on each of its initial members. A member that joins later
    /// passes `.empty`.
    package static func founding(_ membership: Membership) -> LogBase {
        LogBase(index: .zero, term: .zero, membership: membership, membershipIndex: .zero)
    }
}

extension LogBase: CustomStringConvertible {
    package var description: String { "after \(index)/\(term) with \(membership)" }
}

/// Identifies a snapshot: the state after applying the entry with this index and term. Equal
/// replicas build equal snapshots, so the bytes are the same from every member.
package struct SnapshotID: Hashable, Sendable {
    package let index: LogIndex
    package let term: Term

    package init(index: LogIndex, term: Term) {
        self.index = index
        self.term = term
    }
}

extension SnapshotID: CustomStringConvertible {
    package var description: String { "\(index)/\(term)" }
}

package struct SnapshotDescription: Hashable, Sendable {
    package let base: LogBase
    package let byteCount: UInt64

    package init(base: LogBase, byteCount: UInt64) {
        self.base = base
        self.byteCount = byteCount
    }

    package var id: SnapshotID { SnapshotID(index: base.index, term: base.term) }
}

extension SnapshotDescription: CustomStringConvertible {
    package var description: String { "\(id) \(byteCount) bytes" }
}
