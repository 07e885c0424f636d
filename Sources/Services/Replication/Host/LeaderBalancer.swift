package import Raft
internal import World

/// Chooses a group whose leadership a node hands to another node, to balance the number of groups
/// that each leads.
///
/// One group moves at a time, to the node that leads the fewest. The difference has to be at least
/// two, so that a group never moves back. If n nodes could hand over a group at once, each acts
/// with probability 1/n: otherwise all would choose the same target.
///
/// A node with a bad disk (`DiskFaultHistory`) gets no leadership, and hands over every group that it
/// leads. Otherwise groups would return to it between two stalls.
///
/// A group returns to its preferred zone as soon as a member there has caught up, and is balanced
/// only within that zone.
package enum LeaderBalancer {
    /// A group that this node leads, and the other members that could lead it.
    package struct Candidate: Sendable {
        package let group: UInt64
        package let successors: [NodeID]

        package init(group: UInt64, successors: [NodeID]) {
            self.group = group
            self.successors = successors
        }

        /// Keeps only the successors in the preferred zone, unless no node there can lead.
        package func preferring(_ zone: NodeSet, own: NodeID, unfit: NodeSet) -> Candidate {
            let fit = zone.subtracting(unfit)
            let near = successors.filter(fit.contains)
            return near.isEmpty && !fit.contains(own)
                ? self : Candidate(group: group, successors: near)
        }
    }

    /// Chooses a group whose leadership to transfer, and its new leader. `counts` has the number of
    /// groups that each node leads, including this node. `unfit` has the nodes with bad disks.
    /// `draw` is a random number.
    package static func handover(
        of own: NodeID, counts: [NodeID: Int], unfit: NodeSet, candidates: [Candidate],
        draw: UInt64
    ) -> (group: UInt64, to: NodeID)? {
        guard let ownCount = counts[own] else { return nil }
        let isUnfit = unfit.contains(own)
        var best: (count: Int, to: NodeID, group: UInt64)?
        for candidate in candidates {
            for node in candidate.successors where !unfit.contains(node) {
                guard let count = counts[node], isUnfit || ownCount - count >= 2 else { continue }
                if let best, best <= (count, node, candidate.group) { continue }
                best = (count, node, candidate.group)
            }
        }
        guard let best else { return nil }
        let turnCount = counts.values.count { $0 - best.count >= 2 }
        return isUnfit || draw % UInt64(turnCount) == 0 ? (best.group, best.to) : nil
    }
}

extension ReplicaHost {
    func balanceLeaders() {
        ledCount = groupNumbers.count {
            groups[$0]?.core.role == .leader && !settings.idleGroups.contains($0)
        }
        guard settings.balanceTicks > 0, !isStopping,
            balancing.startIfDue(at: tick, every: settings.balanceTicks)
        else { return }
        var counts = [identity.node: ledCount]
        for (node, peer) in peers { counts[node] = peer.ledCount }
        var candidates: [LeaderBalancer.Candidate] = []
        for group in groupNumbers
        where disk.reported != .well || !settings.idleGroups.contains(group) {
            guard let core = groups[group]?.core, core.role == .leader else { continue }
            let wanted = hooks?.voters(wantedIn: group)
            let successors = core.memberStatuses.filter { other in
                // A member with a lower priority would hand leadership back.
                guard let own = core.membership[identity.node],
                    let member = core.membership[other.id]
                else { return false }
                // A member that is about to leave the group would also hand leadership back.
                guard wanted?.contains(other.id) ?? true else { return false }
                return core.membership.configuration.incoming.voters.contains(other.id)
                    && !member.isWitness && member.priority == own.priority
                    && other.keptUpTicks >= 2 * settings.raft.electionTicks
            }
            let zone = hooks?.preferredLeaders(of: group) ?? []
            let candidate = LeaderBalancer.Candidate(group: group, successors: successors.map(\.id))
                .preferring(zone, own: identity.node, unfit: unfitNodes)
            let voters = zone.intersection(core.membership.configuration.incoming.voters)
            if !returnLeadership(of: candidate, toOneOf: voters, &counts) {
                candidates.append(candidate)
            }
        }
        let handover = LeaderBalancer.handover(
            of: identity.node, counts: counts, unfit: unfitNodes, candidates: candidates,
            draw: world.random.next())
        guard let (group, target) = handover else { return }
        observer?.balanced(group, to: target)
        step(group, .transferLeadership(to: target))
    }

    /// Moves a group towards the voters of its preferred zone. Returns whether it was handed over.
    private func returnLeadership(
        of candidate: LeaderBalancer.Candidate, toOneOf voters: NodeSet,
        _ counts: inout [NodeID: Int]
    ) -> Bool {
        guard !voters.isEmpty, !voters.contains(identity.node) else { return false }
        let fit = voters.intersection(connectedPeers).subtracting(unfitNodes)
        let target = candidate.successors.filter(fit.contains)
            .min { (counts[$0] ?? 0, $0) < (counts[$1] ?? 0, $1) }
        guard let target else {
            // A quiescent leader doesn't count for how long a member has kept up.
            if !fit.isEmpty { step(candidate.group, .wake) }
            return false
        }
        counts[target]? += 1
        counts[identity.node]? -= 1
        observer?.balanced(candidate.group, to: target)
        step(candidate.group, .transferLeadership(to: target))
        return true
    }
}
