internal import Raft
internal import Replication
internal import Schema
internal import World

extension ClusterBackgroundTasks {
    func balanceShards() {
        guard let own = reconciler?.own, let map = reconciler?.map,
            let voters = reconciler?.assignment?.voters
        else { return }
        let view = host.assumeIsolated { host in
            ShardBalancer.View(
                now: host.now, map: map, reached: host.connectedPeers.union([own]),
                leadsControl: host.leads(StateMachineFactory.control), voters: voters)
        }
        step(balancer: .look(view))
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
