package import Raft
package import Replication

/// Compares what each node reports with all earlier reports, from any node and across restarts.
///
/// 1. A term of a group has one leader, which has not restarted during the term.
/// 2. A new leader has every entry that was applied anywhere.
/// 3. Members apply the same entry at an index, with the same outcome. The same holds when a
///    restarted node applies it again.
/// 4. A request is executed at one index only.
/// 5. Members have the same state at an index.
package struct ConsensusChecker {
    private struct LogPosition: Hashable {
        let group: UInt64
        let index: LogIndex
    }

    private struct GroupTerm: Hashable {
        let group: UInt64
        let term: Term
    }

    private struct TermLeader: Equatable {
        let node: NodeID
        let life: Int
    }

    private var leaders: [GroupTerm: TermLeader] = [:]
    /// The latest term that had a leader, by group.
    private var latestTerms: [UInt64: Term] = [:]
    private var applied: [LogPosition: (term: Term, outcome: Sessions.Outcome?, by: NodeID)] = [:]
    /// The highest index that was applied anywhere, by group.
    private(set) var tops: [UInt64: LogIndex] = [:]
    private var executed: [[UInt8]: UInt64] = [:]
    private var executedIndexes: Set<UInt64> = []
    /// Nodes with silently corrupted data. Their states may differ until they notice.
    private var excused: Set<NodeID> = []
    /// Nodes that were declared permanently lost. If they return, they may commit entries among
    /// themselves until they learn that their groups were recovered without them. Those entries
    /// don't count.
    private var outcast: Set<NodeID> = []
    private var digests: [LogPosition: (digest: StateDigest, by: NodeID)] = [:]

    package init() {}

    /// Records that a node has become leader, and checks its log.
    package mutating func leads(
        _ group: UInt64, _ term: Term, node: NodeID, life: Int, lastIndex: LogIndex,
        termAt: (LogIndex) -> Term?
    ) -> CheckFailure? {
        guard !outcast.contains(node) else { return nil }
        let reign = GroupTerm(group: group, term: term)
        let reigned = TermLeader(node: node, life: life)
        if let other = leaders.updateValue(reigned, forKey: reign), other != reigned {
            return CheckFailure(
                .leaders,
                "group \(group): members \(other.node) and \(node) both lead term \(term)")
        }
        // Only the latest leader needs all applied entries. A leader of an older term may learn of
        // its election late.
        guard latestTerms[group].map({ $0 < term }) ?? true else { return nil }
        latestTerms[group] = term
        guard let top = tops[group], let known = applied[LogPosition(group: group, index: top)]
        else {
            return nil
        }
        // If the leader's log has no term for the entry, the entry was compacted, so the leader has
        // applied it.
        guard top <= lastIndex, termAt(top) ?? known.term == known.term else {
            return CheckFailure(
                .leaders,
                "group \(group): member \(node) leads term \(term) without entry \(top) of term "
                    + "\(known.term), which member \(known.by) has applied")
        }
        return nil
    }

    package mutating func applied(
        _ group: UInt64, _ index: LogIndex, _ term: Term, _ outcome: Sessions.Outcome?,
        by node: NodeID
    ) -> CheckFailure? {
        guard !outcast.contains(node) else { return nil }
        let place = LogPosition(group: group, index: index)
        tops[group] = max(tops[group] ?? .zero, index)
        guard let known = applied[place] else {
            applied[place] = (term, outcome, node)
            return nil
        }
        let isOutcomeExcused = excused.contains(node) || excused.contains(known.by)
        guard known.term == term, known.outcome == outcome || isOutcomeExcused else {
            return CheckFailure(
                .agreement,
                "group \(group): at \(index), member \(node) applied an entry of term \(term) with "
                    + "outcome \(Self.text(outcome)), and member \(known.by) one of term "
                    + "\(known.term) with \(Self.text(known.outcome))")
        }
        return nil
    }

    /// Stops checking the node's outcomes and state.
    package mutating func excuse(_ node: NodeID) {
        excused.insert(node)
    }

    /// Excludes a permanently lost node: the groups continue without it.
    package mutating func cast(out node: NodeID) {
        outcast.insert(node)
    }

    /// Rolls the group's records back to `index`, and discards later entries. No request is pending
    /// at that moment, so none is repeated.
    package mutating func setBack(_ group: UInt64, to index: LogIndex) {
        tops[group] = tops[group].map { min($0, index) }
        applied = applied.filter { $0.key.group != group || $0.key.index <= index }
        digests = digests.filter { $0.key.group != group || $0.key.index <= index }
        executed = [:]
    }

    /// Records that a state machine executed an operation. Each request's bytes are unique.
    package mutating func executed(
        _ operation: [UInt8], at index: UInt64, isDone: Bool = true
    ) -> CheckFailure? {
        executedIndexes.insert(index)
        guard isDone else { return nil }
        guard let other = executed.updateValue(index, forKey: operation), other != index else {
            return nil
        }
        return CheckFailure(.onceOnly, "one request was executed at \(other) and at \(index)")
    }

    /// Whether the entry's request was executed. False for a duplicate, which was answered from the
    /// client's session.
    func wasExecuted(at index: LogIndex) -> Bool { executedIndexes.contains(index.rawValue) }

    package mutating func has(
        _ digest: StateDigest, at index: LogIndex, of group: UInt64, node: NodeID
    ) -> CheckFailure? {
        guard !excused.contains(node), !outcast.contains(node) else { return nil }
        let place = LogPosition(group: group, index: index)
        guard let known = digests[place] else {
            digests[place] = (digest, node)
            return nil
        }
        guard known.digest == digest else {
            return CheckFailure(
                .digest,
                "group \(group): at \(index), the state of member \(node) differs from that of "
                    + "member \(known.by)")
        }
        return nil
    }

    /// The digest that members reported for that index.
    func digest(at index: LogIndex, of group: UInt64) -> StateDigest? {
        digests[LogPosition(group: group, index: index)]?.digest
    }

    private static func text(_ outcome: Sessions.Outcome?) -> String {
        outcome.map { "\($0)" } ?? "none"
    }
}
