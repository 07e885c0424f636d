package import Raft
internal import Schema

/// Recovers a group that has permanently lost its quorum. Only an operator starts a recovery,
/// because it can lose acknowledged writes. The steps are:
///
/// 1. Get a `recoveryReport` from every surviving member. `RecoveryAssessment` finds the member with
///    the latest log, and the entries at risk.
/// 2. Call `recover` on that member with the survey's plan. It leads a new epoch with the plan's
///    voters.
/// 3. Add members as usual.
///
/// A member that was presumed lost may return. It learns of the new epoch from the first message or
/// reply that it receives, and falls silent. If the plan names it, its replica is rebuilt if it
/// contradicts the new epoch. Otherwise `removeGroup` removes it.
extension ReplicaHost {
    /// Returns this replica's state for a recovery from quorum loss, and wakes the group. A
    /// quiescent leader hasn't noticed that its quorum is gone, and would refuse the recovery. Once
    /// awake, it steps down within an election timeout.
    package func recoveryReport(of group: UInt64) -> RecoveryReport? {
        step(group, .wake)
        return groups[group]?.core.recoveryReport
    }

    package func recover(
        _ group: UInt64, _ plan: RecoveryPlan, whenDone: @escaping Completion
    ) {
        guard groups[group] != nil else { return whenDone(.noGroup(group)) }
        guard groups[group]?.changes.recovery == nil else { return whenDone(.changing(group)) }
        groups[group]?.changes.recovery = change(whenDone)
        step(group, .recover(plan))
    }

    /// Rebuilds a replica whose log contradicts entries of a newer epoch. The replica starts again
    /// without data, as a new incarnation that doesn't count until it has caught up.
    func rebuild(_ group: UInt64) {
        guard changing[group] == nil, groups[group] != nil else { return }
        changing[group] = { _ in }
        rebuilding.insert(group)
        dropReplica(group)
        hand(.remove(group, .rebuilt))
    }
}

/// Combines the reports of the surviving members: which member should lead, and which entries may
/// be lost.
package struct RecoveryAssessment: Sendable, CustomStringConvertible {
    /// The member that should lead the recovered group: the non-witness with the latest log.
    /// Members with an undamaged log are preferred if one of them has the highest commit index.
    package let leader: NodeID
    package let plan: RecoveryPlan
    /// Entries in the leader's log that aren't known to be committed. Recovery commits them.
    package let atRisk: ClosedRange<LogIndex>?
    /// The last entry that members knew to be committed, but that no surviving log has.
    package let lostThrough: LogIndex?
    /// The last entry that a surviving member had on a damaged disk, and that no log has.
    package let damagedThrough: LogIndex?

    private let lastIndex: LogIndex

    /// The latest membership in the surviving members' recovery reports.
    package static func membership(_ reports: [RecoveryReport]) -> Membership? {
        reports.max {
            ($0.membership.epoch, $0.lastTerm, $0.lastIndex)
                < ($1.membership.epoch, $1.lastTerm, $1.lastIndex)
        }?.membership
    }

    /// Takes one report from each surviving member. All other members must be in `givenUp`, because
    /// a member that is only briefly unreachable may have entries that no other has.
    package init(
        _ reports: [RecoveryReport], givenUp: NodeSet
    ) throws(RecoveryAssessmentError) {
        guard let membership = Self.membership(reports) else { throw .noReports }
        let full = reports.filter {
            membership[$0.id]?.isWitness == false && $0.membership.epoch == membership.epoch
        }
        // Members whose disks were rolled back may have elected each other in a later term, without
        // the entries that were acknowledged since. So their logs count only if no reliable member
        // knows as much.
        let commitLast = full.map(\.commit).max() ?? .zero
        let sound = full.filter { !$0.abstains }
        let fit = sound.contains { $0.commit >= commitLast } ? sound : full
        let best = fit.max {
            ($0.lastTerm, $0.lastIndex, $1.id) < ($1.lastTerm, $1.lastIndex, $0.id)
        }
        guard let best else { throw .noFullMember }
        // A member can't vote if the group hasn't admitted its store, or if its log is damaged.
        let left = NodeSet(
            reports.filter { membership.admits($0.id, $0.incarnation) && !$0.abstains }.map(\.id))
        let outcome = membership.configuration.outcome { left.contains($0) ? true : nil }
        guard outcome != .won else { throw .quorumIsLeft(left) }
        let unheard = NodeSet(membership.members.map(\.id))
            .subtracting(NodeSet(reports.map(\.id))).subtracting(givenUp)
        guard unheard.isEmpty else { throw .unheard(unheard) }
        let epochLast = reports.map { max($0.term.epoch, $0.membership.epoch) }.max() ?? 0
        guard epochLast < .max else { throw .tooManyRecoveries }
        leader = best.id
        lastIndex = best.lastIndex
        plan = RecoveryPlan(
            voters: reports.compactMap { report in
                // A member that has committed past the leader's log is rebuilt, and doesn't vote.
                guard report.commit <= best.lastIndex, var member = membership[report.id] else {
                    return nil
                }
                member.incarnation = report.incarnation
                member.isNewcomer = false
                return member
            }, epoch: epochLast + 1)
        let commit = reports.map(\.commit).max() ?? .zero
        lostThrough = commit > best.lastIndex ? commit : nil
        atRisk = commit < best.lastIndex ? commit + 1...best.lastIndex : nil
        let damaged = reports.map(\.damagedThrough).max() ?? .zero
        damagedThrough = damaged > max(best.lastIndex, commit) ? damaged : nil
    }

    package var description: String {
        var text =
            "member \(leader) has the latest log, through index \(lastIndex), and would lead epoch "
            + "\(plan.epoch) with voters \(NodeSet(plan.voters.map(\.id))). "
        if let atRisk {
            text +=
                "Entries \(atRisk.lowerBound) to \(atRisk.upperBound) may never have been "
                + "acknowledged, and are kept. "
        }
        if let lostThrough {
            text += "Entries \(lastIndex + 1) to \(lostThrough) were acknowledged, and are lost. "
        }
        if let damagedThrough {
            text +=
                "Entries through \(damagedThrough) were on a damaged disk, and are lost, "
                + "acknowledged or not. "
        }
        return text + "Entries that only lost members acknowledged are lost, and can't be listed."
    }
}

package enum RecoveryAssessmentError: Error, Equatable, Sendable, CustomStringConvertible {
    case noReports
    case noFullMember
    case quorumIsLeft(NodeSet)
    case unheard(NodeSet)
    case tooManyRecoveries

    package var description: String {
        switch self {
        case .noReports: "no member has reported; contact the surviving members"
        case .noFullMember:
            "no surviving member holds data; find one, or restore a backup into a new group"
        case .quorumIsLeft(let left):
            "members \(left) are a quorum, and the group works without recovery; wait for an "
                + "election, and then replace the lost members"
        case .unheard(let members):
            "members \(members) have not reported; wait until they do, or declare them lost"
        case .tooManyRecoveries:
            "the group was recovered 65535 times; move its data to a new group"
        }
    }
}
