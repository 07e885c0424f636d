package import Raft
internal import Schema

/// Compares the state digests that a group's members report at agreed indexes. This replica is
/// wrong if a majority of the voters agree on a different digest, whichever member leads.
package struct DigestComparison {
    /// Digests are kept for only the latest few log indexes. A member that lags further is compared
    /// at later indexes.
    private static let indexCountMax = 8

    private var reports: [LogIndex: [NodeID: StateDigest]] = [:]

    package init() {}

    /// Records a member's digest. Returns true if the digest of `own` is now known to be wrong.
    package mutating func add(
        _ digest: StateDigest, at index: LogIndex, from node: NodeID, own: NodeID, voters: NodeSet
    ) -> Bool {
        reports[index, default: [:]][node] = digest
        while reports.count > Self.indexCountMax, let oldest = reports.keys.min() {
            reports[oldest] = nil
        }
        guard let said = reports[index], let ownDigest = said[own] else { return false }
        return voters.contains { voter in
            guard let other = said[voter], other != ownDigest else { return false }
            return voters.count { said[$0] == other } > voters.count / 2
        }
    }
}

extension ReplicaHost {
    func compare(_ group: UInt64, _ index: LogIndex, _ digest: StateDigest) {
        guard let core = groups[group]?.core, core.holdsState else { return }
        let report = DigestReport(index: index.rawValue, digest: digest.bytes)
        for member in core.membership.configuration.members where member != identity.node {
            queue(groupMessage(group, .digestReport(report)), to: member)
        }
        take(digest, at: index, of: group, from: identity.node)
    }

    /// Handles a member's digest. If the local replica differs, it stops answering and gets its
    /// state from another member.
    func take(_ digest: StateDigest, at index: LogIndex, of group: UInt64, from node: NodeID) {
        guard let voters = groups[group]?.core.membership.configuration.incoming.voters else {
            return
        }
        let differs =
            groups[group]?.digests.add(
                digest, at: index, from: node, own: identity.node, voters: voters) ?? false
        if differs { fence(group, .stateDiffers(at: index)) }
    }
}
