internal import Control
package import RandomDraws
package import Schema

/// Generates random commands over a few names, keys and numbers, so that they interact. Most
/// commands are valid.
package struct Workload {
    package var draws: SeededRandom

    package init(seed: UInt64) {
        draws = SeededRandom(seed: seed)
    }

    private static let names = ["a", "A", "b", "c1", "d.e", "n1", "root"]
    private static let badNames = ["", "-a", "a b", "é", String(repeating: "x", count: 64), "a/b"]
    static let emails = ["a@x.org", "A@X.ORG", "b@x.org", "b@y.net", "c@z"]
    static let badEmails = ["a", "@x.org", "a@", "a b@x.org", "a@x..org", "é@x.org"]

    package mutating func actor(_ model: Model) -> UInt64 {
        if draws.chance(75) { return 0 }
        return draws.chance(60) ? 1 : UInt64(draws.below(6))
    }

    package mutating func command(_ model: Model) -> ControlCommandBody {
        switch draws.below(100) {
        case 0..<30: nodeCommand(model)
        case 30..<60: shardCommand(model)
        case 60..<85: accountCommand(model)
        case 85..<95: groupCommand(model)
        default: clusterCommand(model)
        }
    }

    // MARK: The cluster

    private mutating func clusterCommand(_ model: Model) -> ControlCommandBody {
        switch draws.below(6) {
        case 0:
            let create = CreateClusterKey(key: InitialClusterState.bytes(draws.below(3)))
            return draws.pick([
                .initCluster(InitialClusterState.initial), .createClusterKey(create),
            ])
        case 1: return .raiseVersion(RaiseVersion(version: Self.version(draws.below(5) - 1)))
        case 2:
            let setting = draws.pick(SettingDefinition.all)
            return .resetSetting(
                ResetSetting(name: setting.name, revision: revision(model.settings[setting.name])))
        case 3:
            let setting = draws.pick(SettingDefinition.all)
            let value = draws.pick([
                SettingValue(number: 1), SettingValue(number: 120_000_000_000),
                SettingValue(flag: true), SettingValue(text: "x"), SettingValue(),
                SettingValue(number: 1, flag: true),
            ])
            return .putSetting(
                PutSetting(
                    name: draws.chance(90) ? setting.name : "nothing", value: value,
                    revision: revision(model.settings[setting.name])))
        default:
            return draws.pick([
                .set("account.login-failures", 2), .set("slot.max-concurrent-moves", 3),
                .set("account.lockout-duration", 20 * InitialClusterState.second),
            ])
        }
    }

    /// The format version of a release that is this many steps ahead.
    private static func version(_ steps: Int) -> UInt32 {
        UInt32(Int(FormatVersion.current) + steps)
    }

    mutating func revision(_ row: SettingRow?) -> UInt64? {
        revision(row?.revision ?? 0)
    }

    mutating func revision(_ found: UInt64?) -> UInt64? {
        switch draws.below(10) {
        case 0..<5: nil
        case 5..<9: found ?? 3
        default: UInt64(draws.below(9))
        }
    }

    // MARK: Nodes

    private mutating func nodeCommand(_ model: Model) -> ControlCommandBody {
        let node = number(model.last.node)
        let revision = revision(model.nodes[node]?.revision)
        switch draws.below(20) {
        case 0..<5:
            return .registerNode(
                RegisterNode(tokenHash: InitialClusterState.bytes(draws.below(4)), node: identity())
            )
        case 5..<8:
            return .updateNode(
                UpdateNode(
                    node: node, revision: revision, name: draws.chance(30) ? name() : nil,
                    roles: draws.chance(20) ? roles() : nil,
                    addresses: draws.chance(20) ? addresses() : [],
                    zone: draws.chance(40) ? draws.pick(["", "a", "B", "none"]) : nil,
                    weight: draws.chance(30) ? UInt32(draws.below(3)) : nil))
        case 8:
            return .reportNode(
                ReportNode(
                    node: node, revision: revision, incarnation: UInt64(draws.below(3)),
                    versionMin: draws.pick([0, Self.version(0), Self.version(1)]),
                    versionMax: Self.version(draws.below(4)),
                    addresses: draws.chance(20) ? addresses() : []))
        case 9..<14:
            return .setNodeState(
                SetNodeState(
                    node: node, revision: revision, state: draws.pick(NodeState.allCases),
                    isForced: draws.chance(20)))
        case 14: return .forgetNode(ForgetNode(node: node))
        case 15:
            return .addCertificate(AddCertificate(node: node, certificate: certificate()))
        case 16:
            let known = model.nodes[node]?.certificates ?? []
            return .removeCertificate(
                RemoveCertificate(
                    node: node, fingerprint: draws.pick(known + [certificate()]).fingerprint))
        case 17:
            return .createToken(
                CreateToken(
                    hash: InitialClusterState.bytes(draws.below(4)),
                    roles: draws.chance(80) ? InitialClusterState.all : roles(),
                    useCount: UInt32(draws.below(4)),
                    expires: model.time + UInt64(draws.below(420)) * InitialClusterState.second,
                    notes: ""))
        case 18:
            if draws.chance(20) {
                return .revokeToken(RevokeToken(token: number(model.last.token)))
            }
            let name = name()
            return .putZone(
                PutZone(
                    name: name, notes: "", revision: self.revision(model.zones[name]?.revision)))
        default: return .removeZone(RemoveZone(name: name()))
        }
    }

    private mutating func identity() -> NodeIdentity {
        NodeIdentity(
            name: name(), roles: draws.chance(85) ? InitialClusterState.all : roles(),
            addresses: addresses(), zone: draws.chance(20) ? draws.pick(["a", "b", "no"]) : nil,
            weight: draws.chance(95) ? UInt32(draws.below(4)) : 2_000_000_000,
            incarnation: UInt64(draws.below(5)), versionMin: Self.version(draws.chance(95) ? 0 : 1),
            versionMax: draws.chance(95) ? Self.version(2 + draws.below(2)) : 0,
            key: InitialClusterState.bytes(draws.below(12)),
            certificate: draws.chance(80) ? certificate() : nil)
    }

    private mutating func certificate() -> NodeCertificate {
        NodeCertificate(
            fingerprint: InitialClusterState.bytes(2_000 + draws.below(40)),
            expires: draws.chance(95) ? .max : InitialClusterState.start)
    }

    private mutating func roles() -> NodeRoles {
        NodeRoles(
            metadata: draws.chance(60), storage: draws.chance(60), gateway: draws.chance(60))
    }

    private mutating func addresses() -> [NodeAddress] {
        (0..<(draws.chance(95) ? 1 : draws.below(3))).map { _ in
            NodeAddress(
                host: draws.chance(97) ? "h\(draws.below(3))" : draws.pick(["", "a b"]),
                port: draws.chance(97) ? 7_000 : draws.pick([0, 65_536]))
        }
    }

    // MARK: Shards

    private mutating func shardCommand(_ model: Model) -> ControlCommandBody {
        let shard = draws.chance(95) ? UInt64(draws.below(Int(model.last.shard) + 1)) : 99
        let revision = revision(model.shards[shard]?.revision)
        switch draws.below(30) {
        case 0..<2: return .addShard(AddShard(members: members(model)))
        case 2..<4:
            return .setShardState(
                SetShardState(
                    shard: shard, revision: revision,
                    state: draws.pick([.serving, .serving, .serving, .emptying, .starting])))
        case 4:
            return .placeShard(
                PlaceShard(
                    shard: shard, revision: revision,
                    nodes: draws.chance(30) ? [] : members(model).map { ChosenNode(node: $0.node) })
            )
        case 5..<7:
            return .setShardMembers(
                SetShardMembers(
                    shard: shard, revision: revision, members: members(model),
                    membershipIndex: draws.chance(50) ? UInt64(draws.below(99)) : nil))
        case 7: return .removeShard(RemoveShard(shard: shard, revision: revision))
        case 8..<11:
            return .planMoves(PlanMoves(slots: ranges(), to: shard))
        case 11:
            return .splitShard(
                SplitShard(shard: UInt64(draws.below(3)), to: draws.chance(40) ? shard : 99))
        case 12..<22: return .advance(move(model), step(model))
        case 22..<24: return .abortMove(AbortMove(move: move(model)))
        case 24..<27:
            var members = draws.chance(95) ? model.placementMembers : []
            if members.count > 1, draws.chance(20) { members.removeFirst() }
            if draws.chance(5) { members.append(PlacementMember(node: 99, weight: 1)) }
            return .beginPlacement(
                BeginPlacement(
                    epoch: draws.chance(80)
                        ? UInt64(model.placements.count) : UInt64(draws.below(3)),
                    members: members,
                    table: draws.chance(95)
                        ? InitialClusterState.table(of: members, turnedBy: draws.below(3)) : [1]))
        case 27..<29:
            let bytes = (0..<512).map { _ in UInt8(draws.below(256)) }
            return .confirmPartitions(
                ConfirmPartitions(
                    epoch: epoch(model), node: draws.pick(model.nodes.keys.sorted()),
                    partitions: draws.chance(95) ? draws.pick([bytes, all]) : [1]))
        default: return .finishPlacement(FinishPlacement(epoch: epoch(model)))
        }
    }

    private let all = [UInt8](repeating: 255, count: 512)

    private var lastMove: UInt64 = 0

    private mutating func epoch(_ model: Model) -> UInt64 {
        draws.chance(80)
            ? UInt64(model.placements.count) : UInt64(draws.below(model.placements.count + 2))
    }

    private mutating func move(_ model: Model) -> UInt64 {
        let active = model.moves.filter { $0.value.state != .planned }.keys.sorted()
        if !active.isEmpty, draws.chance(70) {
            lastMove = draws.pick(active)
        } else if draws.chance(90), !model.moves.isEmpty {
            lastMove = draws.pick(model.moves.keys.sorted())
        } else {
            lastMove = number(model.last.move)
        }
        return lastMove
    }

    /// Picks a state to advance a slot move to, usually the next one in order.
    private mutating func step(_ model: Model) -> MoveState {
        guard draws.chance(80), let state = model.moves[lastMove]?.state else {
            return draws.pick(MoveState.allCases)
        }
        return MoveState(rawValue: state.rawValue + 1) ?? .done
    }

    private mutating func ranges() -> [SlotRange] {
        (0..<(draws.chance(90) ? 1 : draws.below(4))).map { _ in
            SlotRange(
                first: draws.chance(95) ? UInt32(draws.below(20)) : 4_095,
                slotCount: draws.chance(95) ? UInt32(1 + draws.below(4)) : draws.pick([0, .max]))
        }
    }

    private mutating func members(_ model: Model) -> [ShardMember] {
        let metadata = model.nodes.filter { $0.value.roles.metadata }.keys.sorted()
        return (0..<(draws.chance(95) ? 1 + draws.below(2) : draws.below(12))).map { _ in
            ShardMember(
                node: draws.chance(80) ? draws.pick(metadata + [1]) : number(model.last.node),
                role: draws.chance(80) ? .voter : draws.pick(MemberRole.allCases))
        }
    }

    // MARK: Groups and domains

    private mutating func groupCommand(_ model: Model) -> ControlCommandBody {
        let group = number(among: model.given.groups)
        let revision = revision(model.groups[group]?.revision)
        switch draws.below(20) {
        case 0..<4: return .createGroup(CreateGroup(name: name(), notes: ""))
        case 4..<6:
            return .updateGroup(
                UpdateGroup(
                    group: group, revision: revision, name: draws.chance(50) ? name() : nil,
                    notes: draws.chance(50) ? "x" : nil))
        case 6: return .removeGroup(RemoveGroup(group: group, revision: revision))
        case 7..<14: return .addMembers(AddMembers(group: group, accounts: accounts(model)))
        case 14..<17:
            return .removeMembers(RemoveMembers(group: group, accounts: accounts(model)))
        case 17..<19:
            return .putDomain(PutDomain(name: domain(), notes: "", revision: revision))
        default: return .removeDomain(RemoveDomain(name: domain(), revision: nil))
        }
    }

    private mutating func domain() -> String {
        draws.pick(["x.org", "X.org", "y.net", "z", "", "-a.b", "a b"])
    }

    private mutating func accounts(_ model: Model) -> [AccountNumber] {
        (0..<(1 + draws.below(3))).map { _ in
            AccountNumber(account: number(among: model.given.accounts))
        }
    }

    mutating func name() -> String {
        draws.chance(95) ? draws.pick(Self.names) : draws.pick(Self.badNames)
    }

    mutating func number(among given: [UInt64]) -> UInt64 {
        !given.isEmpty && draws.chance(96) ? draws.pick(given) : (given.last ?? 0) + 7
    }

    private mutating func number(_ last: UInt64) -> UInt64 {
        draws.chance(96) ? 1 + UInt64(draws.below(max(1, Int(last)))) : UInt64(last) + 7
    }
}
