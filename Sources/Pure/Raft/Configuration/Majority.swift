/// A set of voters that decide by majority.
///
/// An empty majority agrees to everything: it has won every vote and committed every index. So one
/// half of a joint configuration can be empty, and the other half then decides alone.
package struct Majority: Hashable, Sendable {
    package let voters: NodeSet

    package init(_ voters: NodeSet) {
        self.voters = voters
    }

    /// The number of voters that must agree; 0 if there are no voters.
    package var quorumCount: Int { voters.isEmpty ? 0 : voters.count / 2 + 1 }

    /// The highest index that a quorum has acknowledged. `acknowledged` returns `.zero` for a voter
    /// that has acknowledged nothing.
    ///
    /// This is a hot path: it runs on each acknowledgement, and allocates nothing for up to seven
    /// voters.
    package func committedIndex(_ acknowledged: (NodeID) -> LogIndex) -> LogIndex {
        guard !voters.isEmpty else { return .max }
        guard voters.count <= 7 else {
            return voters.map(acknowledged).sorted(by: >)[quorumCount - 1]
        }
        var descending: [7 of LogIndex] = .init(repeating: .zero)
        for (count, voter) in voters.enumerated() {
            let index = acknowledged(voter)
            var position = count
            while position > 0, descending[position - 1] < index {
                descending[position] = descending[position - 1]
                position -= 1
            }
            descending[position] = index
        }
        return descending[quorumCount - 1]
    }

    /// The result of the votes cast so far. `vote` returns nil for a voter that has not voted.
    package func outcome(_ vote: (NodeID) -> Bool?) -> VoteOutcome {
        var grantCount = 0
        var missingCount = 0
        for voter in voters {
            switch vote(voter) {
            case true?: grantCount += 1
            case false?: break
            case nil: missingCount += 1
            }
        }
        if grantCount >= quorumCount { return .won }
        return grantCount + missingCount >= quorumCount ? .pending : .lost
    }
}

package enum VoteOutcome: Hashable, Sendable {
    /// The missing votes can still decide the election either way.
    case pending
    /// A quorum has granted its vote.
    case won
    /// So many voters have refused that the rest can't form a quorum.
    case lost
}

extension Majority: ExpressibleByArrayLiteral {
    package init(arrayLiteral voters: NodeID...) {
        self.init(NodeSet(voters))
    }
}
