internal import Raft
internal import Replication
internal import VirtualWorld
internal import World

/// Loses a quorum, and recovers the groups without it.
///
/// Entries that only the lost nodes had acknowledged would be lost, and no checker could tell that
/// from a bug. So the nodes are lost when callers are idle and the survivors have all entries. No
/// data may be missing afterwards.
extension SimulatedOperator {
    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    final class QuorumLoss: @unchecked Sendable {
        let lost: [SimulatedCluster.Node]
        let left: [SimulatedCluster.Node]
        let comeBack: Bool
        /// Whether a node that comes back becomes a member again.
        let rejoins: Bool
        /// The members' latest statuses, by group.
        var statuses: [UInt64: [NodeID: GroupStatus]] = [:]
        var reports: [UInt64: [NodeID: RecoveryReport]] = [:]

        /// The number of groups that aren't recovered yet.
        var missing = 0

        init(_ nodes: [SimulatedCluster.Node], _ choice: Int) {
            // Rotate the nodes, so that any of them may be lost.
            let rotated = nodes.indices.map { nodes[(choice + $0) % nodes.count] }
            lost = Array(rotated[..<(nodes.count / 2 + 1)])
            left = rotated[(nodes.count / 2 + 1)...].sorted { $0.id < $1.id }
            comeBack = choice % 2 == 1
            rejoins = choice % 4 == 3
        }
    }

    func loseQuorum(_ choice: Int) {
        decreeToFollowers()
        cluster.isHeld = true
        wait(QuorumLoss(cluster.founders, choice), until: simulator.now + .seconds(8))
    }

    /// Tries to recover groups at members that still hear a leader, as an operator who can't reach
    /// the leader might. The members have to refuse.
    private func decreeToFollowers() {
        let all = NodeSet(cluster.nodes.map(\.id))
        for node in cluster.founders {
            let groups = cluster.groupNumbers
            node.host?.enter { [self] host in
                for group in groups {
                    guard let report = host.recoveryReport(of: group), report.leader != nil,
                        let survey = try? RecoveryAssessment([report], givenUp: all)
                    else { continue }
                    host.recover(group, survey.plan) { [self] error in
                        guard error == nil else { return }
                        cluster.record.note(
                            CheckFailure(
                                .invariant,
                                "group \(group): member \(report.id) was made leader by decree "
                                    + "while it heard another"))
                    }
                }
            }
        }
    }

    /// Waits for a moment at which no data is at risk. If the cluster never becomes idle, no nodes
    /// are lost.
    private func wait(_ loss: QuorumLoss, until deadline: Instant) {
        // Check for waiting callers before collecting statuses, or an entry could be committed in
        // between.
        let wasQuiet = cluster.callersWaiting == 0
        loss.statuses = [:]
        for node in loss.lost + loss.left {
            let groups = cluster.groupNumbers
            node.host?.enter { host in
                for group in groups {
                    loss.statuses[group, default: [:]][node.id] = host.status(of: group)
                }
            }
        }
        simulator.schedule(after: .milliseconds(100)) { [self] in
            if wasQuiet, cluster.callersWaiting == 0,
                cluster.groupNumbers.allSatisfy({ isSafe($0, loss) })
            {
                return lose(loss)
            }
            guard simulator.now < deadline else {
                cluster.isHeld = false
                return
            }
            wait(loss, until: deadline)
        }
    }

    private func isSafe(_ group: UInt64, _ loss: QuorumLoss) -> Bool {
        let statuses = loss.statuses[group] ?? [:]
        guard statuses.count == loss.lost.count + loss.left.count,
            let commit = statuses.values.map(\.commit).max(),
            statuses.values.allSatisfy({ $0.last == commit }),
            // A new leader may have committed its first entry since the statuses were taken.
            cluster.record.ledger.tops[group] ?? .zero <= commit
        else { return false }
        // A leader with a stalled disk commits entries that it has yet to store, but applies none.
        return loss.left.contains { statuses[$0.id]?.applied == commit }
    }

    private func lose(_ loss: QuorumLoss) {
        simulator.note("operator: most nodes are lost")
        count("quorum lost")
        for node in loss.lost { cluster.lose(node) }
        loss.missing = cluster.groups.count
        recoveredGroups.formUnion(cluster.groupNumbers)
        for group in cluster.groupNumbers {
            cluster.serve(group, from: loss.left)
            begin("recover group \(group)")
            recover(group, loss) { [self] in
                loss.missing -= 1
                if loss.missing == 0 { resumeAfterLoss(loss) }
            }
        }
    }

    /// Collects the survivors' reports, and makes the most up-to-date survivor the leader.
    func recover(
        _ group: UInt64, _ loss: QuorumLoss, then next: @escaping @Sendable () -> Void
    ) {
        loss.reports[group] = [:]
        for node in loss.left {
            node.host?.enter { host in
                loss.reports[group]?[node.id] = host.recoveryReport(of: group)
                loss.statuses[group, default: [:]][node.id] = host.status(of: group)
            }
        }
        simulator.schedule(after: .milliseconds(300)) { [self] in
            let isRecovered = loss.left.contains {
                guard let status = loss.statuses[group]?[$0.id] else { return false }
                return status.role == .leader && status.membership.epoch > 0 && status.isSettled
            }
            guard !isRecovered else {
                end("recover group \(group)")
                return next()
            }
            let reports = loss.left.compactMap { loss.reports[group]?[$0.id] }
            if reports.count == loss.left.count { decree(group, reports, loss) }
            simulator.schedule(after: .milliseconds(500)) { [self] in
                recover(group, loss, then: next)
            }
        }
    }

    private func decree(_ group: UInt64, _ reports: [RecoveryReport], _ loss: QuorumLoss) {
        do throws(RecoveryAssessmentError) {
            let left = NodeSet(loss.left.map(\.id))
            let survey = try RecoveryAssessment(
                reports, givenUp: NodeSet(cluster.nodes.map(\.id)).subtracting(left))
            guard let node = loss.left.first(where: { $0.id == survey.leader }) else { return }
            simulator.note("operator: group \(group): \(survey)")
            node.host?.enter { [self] host in
                host.recover(group, survey.plan) { [self] error in
                    simulator.note("operator: group \(group): \(error?.description ?? "recovered")")
                }
            }
        } catch {
            simulator.note("operator: group \(group): \(error)")
        }
    }

    /// Adds new members, and removes the groups from lost nodes that return.
    private func resumeAfterLoss(_ loss: QuorumLoss) {
        cluster.isHeld = false
        let spares = cluster.nodes.filter { node in
            !cluster.founders.contains { $0 === node }
        }
        if loss.rejoins { return rejoin(loss, beside: loss.left + spares) }
        for _ in cluster.groupNumbers { reshape(0, to: loss.left + spares) }
        guard loss.comeBack else { return }
        simulator.schedule(after: .seconds(2)) { [self] in
            for node in loss.lost { cluster.find(node) }
            for group in cluster.groupNumbers { remove(group, from: loss.lost) }
        }
    }

    /// Lets the lost nodes elect a leader among themselves, so that they commit entries which the
    /// recovered groups don't have. One of them then becomes a member again, and has to discard
    /// its state. It joins once the others have left: with their quorum, it would answer callers from
    /// the history that was given up.
    private func rejoin(_ loss: QuorumLoss, beside others: [SimulatedCluster.Node]) {
        let separation = Duration.milliseconds(1_500)
        for node in loss.lost {
            cluster.find(node)
            cluster.network.partition([node.machine], from: others.map(\.machine), for: separation)
        }
        simulator.schedule(after: separation) { [self] in
            for group in cluster.groupNumbers {
                remove(group, from: Array(loss.lost[1...])) { [self] in
                    let choice = cluster.groupNumbers.filter { !busy.contains($0) }.firstIndex(
                        of: group)
                    reshape(choice ?? 0, to: others + [loss.lost[0]])
                }
            }
        }
    }

    private func remove(
        _ group: UInt64, from nodes: [SimulatedCluster.Node],
        then next: @escaping @Sendable () -> Void = {}
    ) {
        insistOfAll("leave group \(group)", at: nodes) {
            $0.removeGroup(group, evenIfMember: true, whenDone: $1)
        } isDone: {
            $0 == nil
        } then: {
            next()
        }
    }
}
