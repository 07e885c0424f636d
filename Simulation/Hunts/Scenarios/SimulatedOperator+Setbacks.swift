internal import Raft
internal import Replication
internal import VirtualWorld
internal import World

/// Rolls Raft groups back to an earlier state.
///
/// The checkers must not count the lost entries. So callers pause at that moment, and the checkers'
/// records of the group are rolled back too.
extension SimulatedOperator {
    func setBack(_ choice: Int, after duration: Duration) {
        let group = cluster.groupNumbers[choice / 2 % cluster.groups.count]
        let members = cluster.groups[group] ?? []
        guard members.count > 1 else { return }
        let loss = QuorumLoss(members, choice)
        for node in loss.left { cut(node, isMended: false) }
        simulator.schedule(after: duration) { [self] in
            cluster.isHeld = true
            lose(loss, of: group, until: simulator.now + .seconds(8)) { [self] in
                cluster.isHeld = false
                guard loss.comeBack else { return }
                simulator.schedule(after: .seconds(1)) { [self] in
                    setBack(choice + 1, after: duration)
                }
            }
        }
    }

    private func cut(_ node: SimulatedCluster.Node, isMended: Bool) {
        for other in cluster.nodes where other !== node {
            for (from, to) in [(node, other), (other, node)] {
                if isMended {
                    cluster.network.heal(from: from.machine.name, to: to.machine.name)
                } else {
                    cluster.network.cut(from: from.machine.name, to: to.machine.name)
                }
            }
        }
    }

    /// Takes the nodes down permanently, as soon as no caller waits for an answer.
    private func lose(
        _ loss: QuorumLoss, of group: UInt64, until deadline: Instant,
        then next: @escaping @Sendable () -> Void
    ) {
        // The checkers learn from the remaining members how far the group is rolled back.
        guard cluster.callersWaiting == 0, loss.left.allSatisfy({ $0.host != nil }) else {
            guard simulator.now < deadline else {
                for node in loss.left { cut(node, isMended: true) }
                return next()
            }
            return simulator.schedule(after: .milliseconds(50)) { [self] in
                lose(loss, of: group, until: deadline, then: next)
            }
        }
        simulator.note("operator: most members of group \(group) are lost")
        count("group set back")
        for node in loss.lost { cluster.lose(node) }
        for node in loss.left {
            node.host?.enter { host in
                loss.statuses[group, default: [:]][node.id] = host.status(of: group)
            }
        }
        simulator.schedule(after: .milliseconds(100)) { [self] in
            let commit = loss.statuses[group]?.values.map(\.commit).max() ?? .zero
            cluster.record.setBack(group, to: commit)
            cluster.serve(group, from: loss.left)
            for node in loss.left { cut(node, isMended: true) }
            begin("recover group \(group)")
            recover(group, loss, then: next)
        }
    }
}
