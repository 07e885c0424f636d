package import Raft
package import World

/// Changes the members and the leader of a group while the group stays in service.
///
/// A change names the configuration that it is based on (`GroupStatus.membershipIndex`) and the
/// complete new membership. The leader answers once the first step is committed; later leaders
/// continue the change. It is complete when `isSettled` says so.
extension ReplicaHost {
    /// The pending membership changes, leadership transfer and recovery of a group. Each caller
    /// gets one answer.
    struct PendingStateChanges {
        struct Change {
            let whenDone: Completion
            let deadlineTick: Int
            var place: (index: LogIndex, term: Term)?
        }

        var memberships: [ProposalID: Change] = [:]
        var transfer: (target: NodeID, change: Change)?
        var recovery: Change?

        var isEmpty: Bool { memberships.isEmpty && transfer == nil && recovery == nil }
    }

    package func status(of group: UInt64) -> GroupStatus? {
        groups[group].map { GroupStatus(group, $0.core, haltedAt: haltedEntry(of: group)) }
    }

    package func changeMembership(
        _ group: UInt64, _ plan: MembershipPlan, whenDone: @escaping Completion
    ) {
        guard groups[group] != nil else { return whenDone(.noGroup(group)) }
        guard !isStopping else { return whenDone(.stopping) }
        let id = ProposalID(nextNumber())
        groups[group]?.changes.memberships[id] = change(whenDone)
        step(group, .changeMembership(id, plan))
    }

    /// Transfers leadership to `wanted`, or to the best successor if that is nil. Completes when
    /// the target leads.
    package func transferLeadership(
        _ group: UInt64, to wanted: NodeID?, whenDone: @escaping Completion
    ) {
        guard let core = groups[group]?.core else { return whenDone(.noGroup(group)) }
        guard core.role == .leader else {
            return whenDone(.refused(.notLeader(leader: core.leader)))
        }
        guard let target = wanted ?? successor(in: core) else { return whenDone(.noSuccessor) }
        let before = groups[group]?.changes.transfer
        groups[group]?.changes.transfer = (target, change(whenDone))
        before?.change.whenDone(.transferFailed(to: target))
        step(group, .transferLeadership(to: target))
    }

    /// Transfers leadership to the best node in `heirs` that can lead at once.
    package func transferLeadership(
        _ group: UInt64, toOneOf heirs: NodeSet, whenDone: @escaping Completion
    ) {
        guard let heir = groups[group].flatMap({ successor(in: $0.core, among: heirs) }) else {
            return whenDone(.noSuccessor)
        }
        transferLeadership(group, to: heir, whenDone: whenDone)
    }

    /// The best member to transfer leadership to. A member with a bad disk is chosen only if there
    /// is no other.
    func successor(in core: Replica) -> NodeID? {
        core.bestSuccessor(avoiding: unfitPeers.union(stoppingPeers))
            ?? core.bestSuccessor(avoiding: stoppingPeers)
    }

    /// A healthy member that can lead at once, if there is one.
    private func successor(in core: Replica, among heirs: NodeSet) -> NodeID? {
        let others = core.membership.configuration.members.subtracting(heirs)
        return core.bestSuccessor(avoiding: unfitPeers.union(stoppingPeers).union(others))
    }

    /// Stopping peers are avoided as successors, because they would hand leadership back.
    private var stoppingPeers: NodeSet { NodeSet(peers.filter { $0.value.isStopping }.keys) }

    func change(_ whenDone: @escaping Completion) -> PendingStateChanges.Change {
        PendingStateChanges.Change(whenDone: whenDone, deadlineTick: tick + settings.requestTicks)
    }

    // MARK: Completing changes

    /// Handles Raft's answer to a proposal if that proposal is a membership change. Returns whether
    /// it is.
    func changeAnswered(_ group: UInt64, _ answer: ProposalAnswer) -> Bool {
        guard let change = groups[group]?.changes.memberships[answer.id] else { return false }
        switch answer.outcome {
        case .appended(let index, let term):
            groups[group]?.changes.memberships[answer.id]?.place = (index, term)
        case .refused(let refusal):
            groups[group]?.changes.memberships[answer.id] = nil
            change.whenDone(.refused(refusal))
        case .unknown:
            groups[group]?.changes.memberships[answer.id] = nil
            change.whenDone(.unknown)
        }
        return true
    }

    /// Completes the membership changes whose entries are now applied.
    func changesApplied(_ group: UInt64, through index: LogIndex) {
        guard let slot = groups[group], !slot.changes.memberships.isEmpty else { return }
        for (id, change) in slot.changes.memberships.sorted(by: {
            $0.key.rawValue < $1.key.rawValue
        }) {
            guard let place = change.place, place.index <= index else { continue }
            groups[group]?.changes.memberships[id] = nil
            change.whenDone(slot.core.term(at: place.index) == place.term ? nil : .unknown)
        }
    }

    func noticed(_ group: UInt64, _ notice: Notice) {
        switch notice {
        case .transferEnded(let target, let succeeded):
            guard let transfer = groups[group]?.changes.transfer, transfer.target == target else {
                return
            }
            groups[group]?.changes.transfer = nil
            transfer.change.whenDone(succeeded ? nil : .transferFailed(to: target))
        case .roleChanged(let role, _, _):
            if role == .leader { hooks?.leads(group) }
            failUncommitted(group)
        case .rebuildNeeded: rebuild(group)
        case .recovered: recoveryEnded(group, nil)
        case .recoveryRefused(let reason): recoveryEnded(group, .recoveryRefused(reason: reason))
        default: break
        }
    }

    func recoveryEnded(_ group: UInt64, _ error: GroupError?) {
        let recovery = groups[group]?.changes.recovery
        groups[group]?.changes.recovery = nil
        recovery?.whenDone(error)
    }

    func expireChanges(of group: UInt64) {
        guard let changes = groups[group]?.changes, !changes.isEmpty else { return }
        for (id, change) in changes.memberships.sorted(by: { $0.key.rawValue < $1.key.rawValue })
        where change.deadlineTick <= tick {
            groups[group]?.changes.memberships[id] = nil
            change.whenDone(.unknown)
        }
        if let transfer = changes.transfer, transfer.change.deadlineTick <= tick {
            groups[group]?.changes.transfer = nil
            transfer.change.whenDone(.transferFailed(to: transfer.target))
        }
        if let recovery = changes.recovery, recovery.deadlineTick <= tick {
            recoveryEnded(group, .unknown)
        }
    }

    /// Answers "unknown" for all pending changes of a replica that no longer exists.
    func abandon(_ changes: PendingStateChanges) {
        for (_, change) in changes.memberships.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            change.whenDone(.unknown)
        }
        changes.transfer?.change.whenDone(.unknown)
        changes.recovery?.whenDone(.unknown)
    }

    // MARK: Peers

    /// Sets the address of a new or moved peer. It isn't stored here; the caller passes the
    /// addresses at each start. An open connection stays open, because a moved peer has usually
    /// connected by itself.
    package func setPeer(_ node: NodeID, at endpoint: Endpoint) throws(GroupError) {
        guard node != identity.node else { throw .ownNode(node) }
        guard let peer = peers[node],
            peer.isReady || peer.endpoint == nil || peer.endpoint == endpoint
        else {
            disconnect(node)
            return addPeer(node, at: endpoint)
        }
        if peer.endpoint != endpoint { peer.bulkDialTick = 0 }
        peer.endpoint = endpoint
    }

    func addPeer(_ node: NodeID, at endpoint: Endpoint?) {
        let mark = peers[node]?.mark ?? savedMarks[node]
        peers[node] = Peer(endpoint: endpoint)
        peers[node]?.mark = mark
        peers[node]?.heardTick = tick
    }

    /// Pins the public keys of peers. A certificate's name isn't proof enough, because anyone that
    /// ever had the CA's key can sign any name. Keys survive certificate renewal. A node without a
    /// pinned key is trusted by its name, because this node may not know of it yet.
    package func setPeerKeys(_ keys: [NodeID: [UInt8]]) {
        peerKeys = keys
        for node in peers.keys.sorted() {
            guard let peer = peers[node] else { continue }
            let links = [peer.isReady ? peer.link : nil, peer.bulkFrom].compactMap { $0 }
            if !links.allSatisfy({ presentsKey(of: node, $0) }) { disconnect(node) }
        }
    }

    func presentsKey(of node: NodeID, _ link: any MessageConnection) -> Bool {
        guard peerName != nil, let known = peerKeys[node], link.peerKey != known else {
            return true
        }
        let reason = "it presents a different key than the one pinned for node \(node)"
        tell(.linkRefused(link.remote, .untrusted(.invalid(reason: reason))))
        return false
    }

    /// Forgets a node that no longer shares a group with this one.
    package func dropPeer(_ node: NodeID) throws(GroupError) {
        if let group = groupNumbers.first(where: { groups[$0]?.core.membership[node] != nil }) {
            throw .peerInUse(node, group: group)
        }
        disconnect(node)
        peers[node] = nil
        clusterClock.forget(node)
    }

    private func disconnect(_ node: NodeID) {
        peers[node]?.abortBulk()
        guard let link = peers[node]?.link else { return }
        closed(link)
        link.abort()
    }
}
