package import Raft
internal import Schema
internal import World

/// Creates and removes groups while the node runs.
///
/// A node starts hosting a group only by an explicit call, never because a message names it. A
/// message can be arbitrarily late, and can't prove that it is newer than the group's removal. So a
/// membership change has three parts: `createGroup` at the new member, `changeMembership` at the
/// leader, and finally `removeGroup` at removed members.
///
/// 1. A group exists here from its first hard state in the journal until the journal records its
///    removal. Its state is deleted after that, or at the next start.
/// 2. The journal remembers removed groups (`RemovedGroups`). Their numbers can't be reused for a
///    new group here. Records of both groups could not be told apart, and a late call would found
///    the same group again with a replica that has forgotten its promises. Joining the same group
///    again is allowed: the new incarnation doesn't count until it has caught up. So a journal may
///    forget the removal itself, as long as it knows that the number was used.
/// 3. Between the call and its answer the group is in `changing`, and other changes are refused.
extension ReplicaHost {
    /// Called once, on the host's lane, when the creation or removal of a group is durable or has
    /// failed.
    package typealias Completion = @Sendable (GroupError?) -> Void

    private func refusal(of group: UInt64) -> GroupError? {
        if isStopping || hasFailed { return .stopping }
        if changing[group] != nil || damaged.isFenced(group) { return .changing(group) }
        return nil
    }

    /// Creates a replica of a group. All founders of a new group pass the same membership. A node
    /// that joins an existing group passes nil, and gets the rest from the leader.
    package func createGroup(
        _ group: UInt64, founding membership: Membership?, whenDone: @escaping Completion
    ) {
        if let refusal = refusal(of: group) ?? refusal(of: membership, of: group) {
            return whenDone(refusal)
        }
        let incarnation =
            membership == nil ? Incarnation(world.random.next() | 1) : identity.incarnation
        changing[group] = whenDone
        hand(.create(group, .founding(membership ?? .empty), incarnation))
    }

    private func refusal(of membership: Membership?, of group: UInt64) -> GroupError? {
        if groups[group] != nil { return .exists(group) }
        if group == RemovedGroups.recordNumber { return .used(group) }
        guard groups.count + changing.count < settings.groupCountMax else {
            return .tooManyGroups(countMax: settings.groupCountMax)
        }
        guard let membership else { return nil }
        if removed.contains(group) { return .used(group) }
        guard let own = membership[identity.node] else { return .notAFounder(identity.node) }
        // Each member needs an incarnation (the ID of its store). Otherwise it could return with a
        // wiped disk, and vote twice.
        if let nameless = membership.members.first(where: { $0.incarnation == nil }) {
            return .namelessStore(nameless.id)
        }
        if let named = own.incarnation, named != identity.incarnation {
            return .otherStore(named: named, own: identity.incarnation)
        }
        let (count, max) = (membership.members.count, settings.raft.memberCountMax)
        return count <= max ? nil : .refused(.tooManyMembers(count: count, countMax: max))
    }

    /// Removes this node's replica of a group permanently. Refused while the replica believes that
    /// it is a member. Pass `evenIfMember` if the replica was cut off during the change, or to
    /// remove a whole group.
    package func removeGroup(
        _ group: UInt64, evenIfMember insists: Bool = false, whenDone: @escaping Completion
    ) {
        if let refusal = refusal(of: group) { return whenDone(refusal) }
        guard let slot = groups[group] else {
            return whenDone(removed.contains(group) ? nil : .noGroup(group))
        }
        let configuration = slot.core.membership.configuration
        let isMember =
            configuration.incoming.voters.contains(identity.node)
            || configuration.learners.contains(identity.node)
        guard insists || !isMember else {
            return whenDone(.stillMember(identity.node, group: group))
        }
        changing[group] = whenDone
        dropReplica(group)
        hand(.remove(group, .removed))
    }

    func done(_ task: GroupLifecycleTask, _ outcome: GroupLifecycleTask.Outcome) {
        switch (task, outcome) {
        // The journal is full, so retry the task at the next tick.
        case (_, .tryAgain): logQueue.append(task)
        case (.forget(let numbers, let through), .done):
            removed.forget(numbers, through: through)
            isForgettingRemoved = false
        case (.forget, .refused(let error)):
            preconditionFailure("forgetting groups only frees space: \(error)")
        case (.note(let group, _, _, _), .refused(let error)):
            preconditionFailure("group \(group): a note is never refused: \(error)")
        case (.note(let group, _, _, _), .lost(let index)):
            keepDamagedCopy(group, from: index)
        case (_, .lost): preconditionFailure("only a note needs the log")
        case (.note(let group, _, _, _), .done):
            guard let retirement = damaged.retiring.removeValue(forKey: group) else { break }
            if retirement.isWiped { damaged.forgetOnlyCopy(group) }
            enqueue(.retire(group, isWiped: retirement.isWiped))
        case (.create(let group, _, _), .refused(let error)):
            changing.removeValue(forKey: group)?(.noRoom(reason: "\(error)"))
        case (.remove(let group, _), .refused(let error)):
            preconditionFailure("group \(group): removing a group only frees space: \(error)")
        case (.create(let group, let base, let incarnation), .done):
            var restart = InitialState(
                id: identity.node, incarnation: incarnation, seed: world.random.next(),
                membership: base.membership)
            restart.settings = settings.raft
            enqueue(.create(group, base))
            removed.remove(group)
            do {
                try openReplica(group, restart)
                changing.removeValue(forKey: group)?(nil)
            } catch {
                fail(.brokenInvariant, "group \(group): \(error)")
            }
        case (.remove(let group, _), .done): enqueue(ApplierJob.remove(group))
        }
    }

    func isRemoved(_ group: UInt64) {
        gates[group] = nil
        damaged.forgetOnlyCopy(group)
        if rebuilding.remove(group) != nil {
            let incarnation = Incarnation(world.random.next() | 1)
            return hand(.create(group, .founding(.empty), incarnation))
        }
        removed.insert(group)
        changing.removeValue(forKey: group)?(nil)
        let numbers = removed.dispensable(countMax: settings.removedCountMax)
        guard let through = numbers.last, !isForgettingRemoved else { return }
        isForgettingRemoved = true
        hand(.forget(numbers, through: through))
    }
}
