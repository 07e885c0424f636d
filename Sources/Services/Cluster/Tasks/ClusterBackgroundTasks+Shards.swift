internal import Raft
internal import Replication
package import Schema

extension ClusterBackgroundTasks {
    func balanceShards() {
        guard let own = reconciler?.own, let map = reconciler?.map,
            let voters = reconciler?.assignment?.voters
        else { return }
        let view = host.assumeIsolated { host in
            ShardBalancer.View(
                now: host.now, map: map, reached: host.connectedPeers.union([own]),
                unfit: host.unfitNodes, leadsControl: host.leads(StateMachineFactory.control),
                voters: voters)
        }
        step(balancer: .look(view))
    }

    /// Tells `cairn admin status` about the pause after a shard has failed to start. Only the
    /// leader of the control group reports it.
    package var shardPause: HealthProblem? {
        let (now, leads) = host.assumeIsolated { ($0.now, $0.leads(StateMachineFactory.control)) }
        guard leads, let left = balancer.pauseLeft(at: now) else { return nil }
        return HealthProblem(
            part: ShardObstacle.healthPart, severity: .info,
            message: "a new shard didn't start; the next attempt is in \(left.components.seconds) s"
        )
    }

    func balancerAnswered(_ request: ShardBalancer.Request, _ bytes: [UInt8]?) {
        switch request {
        case .query:
            let answer = bytes.flatMap { decoded(ControlQueryAnswer.self, $0)?.answer }
            step(balancer: .answered(answer))
        case .command(let body):
            let answer = bytes.flatMap { decoded(ControlAnswer.self, $0) }
            if let answer, answer.refused == nil { tell(.command(body)) }
            step(balancer: .answered(nil))
        }
    }

    private func step(balancer input: ShardBalancer.Input) {
        guard let request = balancer.step(input) else { return }
        ask(
            PendingRequest(
                group: StateMachineFactory.control, leadership: 0, question: .balancer(request)))
    }
}
