internal import Cluster
internal import Control
internal import ControlModel
internal import Raft
internal import Replication
internal import Requests
internal import Schema
internal import Servers
internal import VirtualWorld
internal import World

/// An operator who creates a cluster in the control group, moves slots, cancels moves, and runs all
/// other administrative commands. `ControlChecker` checks the answers.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class ControlGroupWorkload: SimulatedCaller, @unchecked Sendable {
    private var workload = Workload(seed: 0)
    /// Commands to run first, in reverse order.
    private var script: [ControlCommandBody] = []
    private let requests: RequestTransport

    /// The size limit of a generated operation, in bytes. Nodes accept slightly more.
    private static let byteCountMax = 900
    /// The limit on slot moves that are planned or in progress.
    private static let moveCountMax = 3

    init(_ plan: Plan, cluster: SimulatedCluster) {
        requests = RequestTransport(for: "founder", in: cluster)
        super.init("founder", operationCountMax: plan.clients.last ?? 0, in: cluster)
        workload = Workload(seed: random.next())
        let members = [ShardMember(node: 1, role: .voter)]
        let shards = plan.groupNumbers.dropFirst()
        let added = shards.flatMap { shard -> [ControlCommandBody] in
            [
                .addShard(AddShard(members: members)),
                .setShardState(SetShardState(shard: shard, state: .serving)),
            ]
        }
        var care: [ControlCommandBody] =
            plan.isSelfManaged
            ? [.set(Setting.replicaCount.name, UInt64(MembershipChecker.voterCountMax))] : []
        if plan.hasAutomaticShards {
            care.append(.set(Setting.shardSettleTime.name, InitialClusterState.second))
        } else {
            let off = PutSetting(
                name: Setting.automaticShards.name, value: SettingValue(flag: false))
            care.insert(.putSetting(off), at: 0)
        }
        var initial = InitialClusterState.initial
        if cluster.memberships != nil {
            // Register the node with its real incarnation. Otherwise the node would report it
            // before the cluster has an administrator.
            initial.node.incarnation = cluster.nodes[0].incarnation.rawValue
        }
        script = ([.initCluster(initial), InitialClusterState.administrator] + care + added)
            .reversed()
    }

    override var drawnPause: Duration { random.duration(in: .zero...(.milliseconds(80))) }

    override func next() {
        guard !isStopping, flaw == nil, answeredCount < operationCountMax else { return }
        guard !cluster.isPaused else { return begin() }
        let (body, actor) = draw()
        let command = ControlCommand(actor: actor, origin: "test", body: body)
        let bytes = encoded(command)
        guard bytes.count <= Self.byteCountMax else { return begin() }
        noteCall("\(body)")
        requests.ask(.command(bytes), to: .group(StateMachineFactory.control)) { [self] in take($0)
        }
    }

    private func draw() -> (ControlCommandBody, actor: UInt64) {
        if let next = script.popLast() { return (next, 0) }
        guard let model = cluster.record.control.model else { return (.sweep(SweepControl()), 0) }
        if let memberships = cluster.memberships, random.chance(0.4),
            let body = memberships.draw(model)
        {
            return (body, 0)
        }
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<40 where model.moves.count < Self.moveCountMax:
            let slot = UInt32.random(in: 0..<ShardChecker.slotCount, using: &random)
            let others = model.shards.keys.sorted().filter {
                $0 != StateMachineFactory.control && $0 != model.slots[Int(slot)]
            }
            let plan = PlanMoves(
                slots: [SlotRange(first: slot, slotCount: 1)],
                to: others.randomElement(using: &random) ?? 1)
            return (.planMoves(plan), 0)
        case 40..<52:
            let move = model.moves.keys.sorted().randomElement(using: &random) ?? model.last.move
            return (.abortMove(AbortMove(move: max(1, move))), 0)
        default:
            return (ordinary(model), workload.actor(model))
        }
    }

    /// A random command, except those about shards and moves, which would break the cluster.
    private func ordinary(_ model: Model) -> ControlCommandBody {
        while true {
            let body = workload.command(model)
            switch body {
            case .initCluster, .addShard, .setShardState, .setShardMembers, .removeShard,
                .planMoves, .splitShard, .advanceMove, .abortMove:
                continue
            // Don't lower the limit on concurrent slot moves: moves would wait until the end of the
            // run.
            case .putSetting(let put) where put.name == "slot.max-concurrent-moves": continue
            case .putSetting(let put) where put.name.hasPrefix("shard."): continue
            case .resetSetting(let reset) where reset.name.hasPrefix("shard."): continue
            case .resetSetting where cluster.memberships != nil: continue
            // Skip commands that change nodes, because `MembershipChecker` sends those.
            case .registerNode, .updateNode, .reportNode, .setNodeState, .forgetNode,
                .addCertificate, .removeCertificate, .createToken, .revokeToken, .putZone,
                .removeZone, .raiseVersion, .beginPlacement, .confirmPartitions,
                .finishPlacement:
                if cluster.memberships != nil { continue }
                return body
            default: return body
            }
        }
    }

    private func take(_ answer: ClientAnswerBody) {
        if case .done(let done) = answer, let told = decoded(ControlAnswer.self, done.answer) {
            answeredCount += 1
            noteAnswer(told.refused.map { "\($0)" } ?? "done")
        } else {
            flaw = "\(name): \(pending, default: ""): \(answer)"
        }
    }
}
