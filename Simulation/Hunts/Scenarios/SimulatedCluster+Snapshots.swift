internal import Raft
internal import Replication
internal import Schema
internal import VirtualWorld

// Faults that aim at moments of a snapshot transfer which random timing seldom hits.
extension SimulatedCluster {
    /// Ends the process of the next node that has stored part of a snapshot and asks for more.
    func interruptNextSnapshot(for downtime: Duration, losesPower: Bool) {
        record.whenSnapshotContinues = { [unowned self] id in
            continueFault(after: .zero) { [self] in
                guard let node = node(id) else { return }
                if losesPower { crash(node, for: downtime) } else { kill(node, for: downtime) }
            }
        }
    }

    /// Cuts the power of the next node that installs a snapshot, `delay` after it began.
    func interruptNextInstallation(after delay: Duration, for downtime: Duration) {
        record.whenSnapshotInstalls = { [unowned self] id in
            continueFault(after: delay) { [self] in
                if let node = node(id) { crash(node, for: downtime) }
            }
        }
    }

    /// Isolates a group's leader, and gives it entries that it can't commit, among them a harmless
    /// change of the membership. The other members then compact their shorter logs, because their
    /// disks are full. So the former leader needs a snapshot that ends before its own log does.
    func strandLeader() {
        guard let group = groupNumbers.first, let leader = record.leader(of: group).flatMap(node)
        else { return }
        let others = nodes.filter { $0 !== leader }
        pause(for: .milliseconds(2_200))
        continueFault(after: .milliseconds(50)) { [self] in
            network.partition(
                [leader.machine], from: others.map(\.machine), for: .milliseconds(1_500))
        }
        for number in 1...12 {
            continueFault(after: .milliseconds(50 + 5 * number)) {
                leader.host?.enter {
                    $0.ask(.open(ClientOpen(group: group)), ticket: 0, client: AbsentCaller())
                }
            }
        }
        continueFault(after: .milliseconds(120)) {
            leader.host?.enter { host in
                guard let status = host.status(of: group) else { return }
                let voters = status.membership.members.map { Member($0.id, priority: 2) }
                let plan = MembershipPlan(plannedOn: status.membershipIndex, voters: voters)
                host.changeMembership(group, plan) { _ in }
            }
        }
        continueFault(after: .milliseconds(900)) {
            for other in others { other.machine.fillDisk(for: .milliseconds(600)) }
        }
    }

    /// Runs a later step of a fault, unless all faults have ended by then.
    func continueFault(after delay: Duration, _ step: @escaping () -> Void) {
        simulator.schedule(after: delay) { [self] in
            if healedAt == nil { step() }
        }
    }

    private final class AbsentCaller: ResponseReceiver {
        func answered(_ ticket: UInt64, _ answer: Answer) {}
    }
}
