/// The old and the new voters of joint consensus. A majority of each set must agree. Either may be
/// empty, and then the other decides alone.
package struct JointMajority: Hashable, Sendable {
    /// The voters of the new configuration.
    package let incoming: Majority
    /// The voters of the old configuration.
    package let outgoing: Majority

    package init(incoming: Majority, outgoing: Majority) {
        self.incoming = incoming
        self.outgoing = outgoing
    }

    package var voters: NodeSet { incoming.voters.union(outgoing.voters) }

    /// The highest index that a quorum of each half has acknowledged.
    ///
    /// This is a hot path, like `Majority.committedIndex`.
    package func committedIndex(_ acknowledged: (NodeID) -> LogIndex) -> LogIndex {
        min(incoming.committedIndex(acknowledged), outgoing.committedIndex(acknowledged))
    }

    /// The result of a vote: won when a majority of both the old and the new voters grant it, lost
    /// as soon as either set can't reach a majority.
    package func outcome(_ vote: (NodeID) -> Bool?) -> VoteOutcome {
        switch (incoming.outcome(vote), outgoing.outcome(vote)) {
        case (.lost, _), (_, .lost): .lost
        case (.won, .won): .won
        default: .pending
        }
    }
}

extension JointMajority: CustomStringConvertible {
    /// Formats as `(2 3)&&(1)`, or as `(2 3)` if there are no outgoing voters.
    package var description: String {
        outgoing.voters.isEmpty
            ? "\(incoming.voters)" : "\(incoming.voters)&&\(outgoing.voters)"
    }
}
