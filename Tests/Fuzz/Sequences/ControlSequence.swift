internal import Control
internal import ControlModel
internal import KeyValue
internal import Placement
internal import Schema

/// Runs a fuzzer's input as commands and queries on a new control group, and checks that:
///
/// 1. Nothing traps, and nothing reports damaged rows.
/// 2. A refused command changes nothing.
/// 3. The leader can compute a placement from the stored weights and zones.
/// 4. The auditor finds no problem at the end.
///
/// The first byte chooses the limits, and the rest are `Step`s. A step seeds the simulator's
/// workload, which picks existing rows from the model. A `Mutation` then adds extreme values.
package struct ControlSequence {
    private let machine: Control
    private var rows = PendingWrites(on: MemoryStore(on: InMemoryDisk()))
    private var model: Model
    private var time = InitialClusterState.start
    private var placement: PlacementTable?
    /// A placement takes as long as a thousand commands.
    private var placementCountLeft = 2

    package static func run(_ input: [UInt8]) throws {
        var sequence = ControlSequence(
            limits: (input.first ?? 0) & 1 == 0 ? ControlLimits() : lowLimits)
        for body in [.initCluster(InitialClusterState.initial), InitialClusterState.administrator] {
            sequence.time += InitialClusterState.second
            _ = try sequence.machine.apply(
                ControlCommand(actor: 0, body: body), time: sequence.time, to: &sequence.rows)
        }
        for var step in Step.all(in: input.dropFirst()) { try sequence.take(&step) }
        let problems = try ControlConsistencyChecker.problems(
            in: sequence.rows, limits: sequence.machine.limits)
        try require(problems.isEmpty, "\(problems)")
    }

    private init(limits: ControlLimits) {
        machine = Control(limits: limits)
        model = Model(
            limits: limits, time: InitialClusterState.start + 2 * InitialClusterState.second)
    }

    /// Limits that a short sequence reaches.
    private static var lowLimits: ControlLimits {
        var limits = ControlLimits()
        limits.nodeCountMax = 5
        limits.shardCountMax = 4
        limits.slotChangeCountMax = 2
        limits.memberCountOfGroupMax = 2
        limits.membershipCountMax = 2
        limits.accountTokenCountMax = 2
        limits.pageCountMax = 3
        limits.requestCountMax = 2
        return limits
    }

    private mutating func take(_ step: inout Step) throws {
        time += InitialClusterState.second
        let mutation = Mutation(&step)
        let kind = step.below(32)
        // Repetitions send either the same command or a series of different ones.
        let offset = step.oneIn(2) ? UInt64(step.repetition) : 0
        var workload = Workload(seed: UInt64(step.byte()) << 8 + UInt64(step.byte()) + offset)
        var command = ControlCommand(actor: workload.actor(model), body: workload.command(model))
        if step.oneIn(8) {
            let (id, digest) = (step.byte() % 4, step.byte() % 2)
            command.request = ControlRequest(
                id: FixedBytes { _ in id }, digest: FixedBytes { _ in digest })
        }
        switch kind {
        case 0..<21: try apply(command, mutation)
        case 21..<23: try ask(.trial(TrialQuery(command: command, time: step.number())), mutation)
        case 23..<27: try ask(question(&step), mutation)
        case 27: try addNode(&step)
        case 28:
            let setting = step.pick(SettingDefinition.all)
            try apply(
                .set(setting.name, step.pick([1, InitialClusterState.second]) &* step.number()))
        case 29 where step.oneIn(4): try planPlacement()
        case 30 where step.oneIn(8):
            let restore = RestoreCluster(
                cluster: FixedBytes { _ in 9 },
                node: InitialClusterState.identity("restored", key: 99))
            try apply(.restoreCluster(restore))
        default:
            let hourCount: UInt64 = step.pick([0, 1, 8 * 24, 366 * 24])
            if time < 1 << 62 { time += hourCount * InitialClusterState.hour }
            try apply(.sweep(SweepControl()))
        }
    }

    private mutating func apply(_ body: ControlCommandBody) throws {
        try apply(ControlCommand(actor: 0, body: body), nil)
    }

    private mutating func apply(_ command: ControlCommand, _ mutation: Mutation?) throws {
        guard let original = try? command.encoded() else { return }
        let bytes = mutation?.applied(to: original) ?? original
        let byteCountBefore = rows.byteCount
        let answer = try ControlAnswer(decoding: machine.apply(bytes[...], time: time, to: &rows))
        if let refused = answer.refused {
            try require(rows.byteCount == byteCountBefore, "\(refused), but rows have changed")
        } else {
            let accepted = try ControlCommand(decoding: bytes)
            model.actor = accepted.actor
            model.isSelfService = accepted.isSelfService == true
            _ = model.apply(accepted.body, time: time)
        }
    }

    private func ask(_ question: ControlQueryQuestion, _ mutation: Mutation) throws {
        guard let original = try? ControlQuery(actor: 0, question: question).encoded() else {
            return
        }
        _ = try machine.answer(mutation.applied(to: original), from: rows)
    }

    /// Adds an active node. The workload rarely draws these three commands in a row.
    private mutating func addNode(_ step: inout Step) throws {
        let key = 100 + model.nodes.count
        let hash = InitialClusterState.bytes(key)
        var node = InitialClusterState.identity("n\(key)", key: key, expires: .max)
        node.weight = step.pick([100, 1, 3, 1 << 16, ControlLimits.weightMax])
        node.zone = step.pick([nil, "a", "b", "c"])
        if let zone = node.zone { try apply(.putZone(PutZone(name: zone, notes: ""))) }
        let token = CreateToken(
            hash: hash, roles: InitialClusterState.all, useCount: 1,
            expires: time + InitialClusterState.hour, notes: "")
        try apply(.createToken(token))
        try apply(.registerNode(RegisterNode(tokenHash: hash, node: node)))
        try apply(.state(model.nodes.keys.max() ?? 0, .active))
    }

    /// Computes and proposes the next placement, as the leader does (invariant 3).
    private mutating func planPlacement() throws {
        let members = model.placementMembers
        guard placementCountLeft > 0, !members.isEmpty else { return }
        placementCountLeft -= 1
        let table = PlacementTable(
            for: members.map {
                Placement.PlacementMember(node: $0.node, weight: $0.weight, zone: $0.zone)
            }, after: placement)
        placement = table
        let epoch = UInt64(model.placements.count)
        try apply(
            .beginPlacement(BeginPlacement(epoch: epoch, members: members, table: table.encoded)))
    }

    private func question(_ step: inout Step) -> ControlQueryQuestion {
        let number = step.number()
        let countMax = UInt32(truncatingIfNeeded: step.number())
        let text = step.text()
        let account = step.pick([
            AccountQuery(account: number), AccountQuery(name: text), AccountQuery(email: text),
            AccountQuery(token: InitialClusterState.bytes(Int(number % 30))),
        ])
        let after = number &- 1
        let group = model.given.groups.last ?? 1
        return step.pick([
            .cluster(ClusterQuery()), .nodes(NodesQuery(after: after, countMax: countMax)),
            .node(NodeQuery(node: number)), .node(NodeQuery(name: text)),
            .tokens(TokensQuery(after: after, countMax: countMax)),
            .zones(ZonesQuery(after: text, countMax: countMax)),
            .shards(ShardsQuery(after: after, countMax: countMax, node: 1)),
            .slots(SlotsQuery(after: number)),
            .moves(MovesQuery(after: after, countMax: countMax, isActive: number % 2 == 0)),
            .placement(PlacementQuery()),
            .accounts(AccountsQuery(after: after, countMax: countMax)),
            .accounts(AccountsQuery(after: after, countMax: countMax, domain: "x.org")),
            .account(account), .credentials(CredentialsQuery(account: account)),
            .accountTokens(AccountTokensQuery(account: model.given.accounts.last ?? number)),
            .groups(GroupsQuery(after: after, countMax: countMax)),
            .group(GroupQuery(group: number)),
            .members(MembersQuery(group: group, after: after, countMax: countMax)),
            .domains(DomainsQuery(after: text, countMax: countMax)), .settings(SettingsQuery()),
            .audit(AuditQuery(before: number, countMax: countMax)), .due(ControlDueQuery()),
        ])
    }
}
