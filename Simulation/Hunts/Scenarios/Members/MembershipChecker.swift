internal import Cluster
internal import Control
internal import ControlModel
internal import KeyValue
internal import Raft
internal import Replication
internal import Schema
internal import Servers
internal import VirtualWorld
internal import World

/// Tracks each group's members, from the leaders' reports, in a cluster that manages its own
/// memberships. Also makes an operator's changes to nodes, and checks their results.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class MembershipChecker: @unchecked Sendable {
    private unowned let cluster: SimulatedCluster
    private var random: SeededGenerator
    /// The latest statuses, by group and node.
    private var statuses: [UInt64: [NodeID: GroupStatus]] = [:]
    private var nextCasualty: Duration = .seconds(4)
    /// Nodes that never came back but are still registered in the cluster.
    private var dead: Set<UInt64> = []
    private var ownCounts: [String: Int] = [:]
    /// The time since which there have been enough nodes for every group.
    private var plentySince: Instant?
    /// Groups that have had all their voters since the last change.
    private var full: Set<UInt64> = []
    private var absences = NodeDowntimeTracker()
    private let certificates: CertificateChecker
    private let newcomer: NodeRegistryClient
    private let member: NodeRegistryClient
    private(set) var flaw: String?

    var counts: [String: Int] {
        ownCounts.merging(["certificate renewed": certificates.renewalCount]) { $1 }
            .merging(newcomer.counts, uniquingKeysWith: +).merging(
                member.counts, uniquingKeysWith: +
            )
            .merging(model?.automaticShardCounts ?? [:], uniquingKeysWith: +)
    }

    static let voterCountMax = 3
    private let hasAutomaticShards: Bool
    private static let shardCountMax = 4
    /// The time within which all nodes learn of a change to the node table.
    private static let newsDuration: Duration = .seconds(5)
    private static let token: UInt8 = 77

    private var simulator: Simulator { cluster.simulator }
    private var model: Model? { cluster.record.control.model }

    init(_ cluster: SimulatedCluster, _ plan: Plan) {
        hasAutomaticShards = plan.hasAutomaticShards
        self.cluster = cluster
        random = cluster.simulator.draws(for: "memberships")
        certificates = CertificateChecker(cluster)
        newcomer = NodeRegistryClient("newcomer", cluster)
        member = NodeRegistryClient("member", cluster)
    }

    /// The reconciler settings of the nodes in a cluster that manages its own memberships.
    var settings: GroupReconciler.Settings {
        var settings = GroupReconciler.Settings(
            versions: FormatVersion.current...FormatVersion.current)
        settings.unlisted = [StateMachineFactory.map]
        settings.voterCountMax = Self.voterCountMax
        settings.awayTime = .seconds(1)
        settings.lostTime = .seconds(5)
        settings.leftTime = .seconds(1)
        settings.leaveTime = .seconds(3)
        settings.safeTime = .seconds(3)
        // A healthy shard takes up to eight seconds to start, because its voters join one by one.
        settings.shards.startTime = .seconds(12)
        settings.shards.pauseTimes = .seconds(1) ... .seconds(3)
        settings.shards.slotCount = Int(ShardChecker.slotCount)
        return settings
    }

    // MARK: Looking

    func begin() {
        for node in cluster.nodes {
            guard let host = node.host else { continue }
            certificates.look(at: node)
            host.enter { [self] host in
                for group in host.localGroups {
                    statuses[group, default: [:]][node.id] = host.status(of: group)
                }
                meetPeers(of: node, host)
            }
        }
        simulator.schedule(after: .milliseconds(100)) { [self] in
            look()
            begin()
        }
    }

    /// Keeps connections to the nodes in the cluster's tables, as `NodeMaintenance` does.
    private func meetPeers(of node: SimulatedCluster.Node, _ host: isolated ReplicaHost) {
        let reconciler = node.tasks?.assumeIsolated { $0.reconciler }
        guard let map = reconciler?.map, map.node(node.id) != nil else { return }
        var known: Set<NodeID> = []
        for other in cluster.nodes where other !== node {
            let state = map.node(other.id)?.state
            if state == nil || state == .removed {
                // A peer that is still a member of a group is dropped later.
                do throws(GroupError) { try host.dropPeer(other.id) } catch {
                    known.insert(other.id)
                }
            } else {
                known.insert(other.id)
                do throws(GroupError) { try host.setPeer(other.id, at: other.endpoint) } catch {
                    flaw = flaw ?? "\(node.machine.name) does not know \(other.id): \(error)"
                }
            }
        }
        host.nodeLast = max(host.nodeLast, NodeID(map.nodes.map(\.node).max() ?? 0))
        (node.peersKnown, node.nodeLast) = (known, host.nodeLast)
    }

    private var groups: [UInt64] {
        (model.map { $0.shards.keys.sorted() } ?? [StateMachineFactory.control, 1]) + [
            StateMachineFactory.map
        ]
    }

    private func latest(_ group: UInt64) -> GroupStatus? {
        statuses[group]?.filter { cluster.node($0.key)?.host != nil }.values
            .filter { !$0.membership.members.isEmpty }
            .max {
                ($0.term, $0.role == .leader ? 1 : 0, $0.last)
                    < ($1.term, $1.role == .leader ? 1 : 0, $1.last)
            }
    }

    /// Points callers at the current members, and switches off nodes that the cluster has removed.
    private func look() {
        for group in groups {
            guard let configuration = latest(group)?.membership.configuration else { continue }
            let members = cluster.nodes.filter { configuration.members.contains($0.id) }
            if !members.isEmpty { cluster.serve(group, from: members) }
        }
        guard let model else { return }
        checkForGaps(model)
        checkForEarlyReplacement(model)
        for group in cluster.groupNumbers
        where model.shards[group] == nil && group != StateMachineFactory.map {
            cluster.serve(group, from: nil)
        }
        for number in model.nodes.keys.sorted() where model.nodes[number]?.state == .removed {
            dead.remove(number)
            guard let node = cluster.node(NodeID(number)), !node.isLost else { continue }
            cluster.lose(node)
        }
    }

    /// Whether the node runs and none of its connections is cut.
    private func isHeard(_ number: UInt64) -> Bool {
        guard let node = cluster.node(NodeID(number)), node.host != nil else { return false }
        let network = cluster.network
        return cluster.nodes.allSatisfy {
            !network.isCut(from: node.machine, to: $0.machine)
                && !network.isCut(from: $0.machine, to: node.machine)
        }
    }

    /// Checks that, with enough nodes, no group drops a voter before it has a replacement.
    private func checkForGaps(_ model: Model) {
        let fitCount = model.nodes.count { number, row in
            (row.state == .joining || row.state == .active)
                && isHeard(number)
        }
        guard fitCount >= Self.voterCountMax else {
            plentySince = nil
            full = []
            return
        }
        let since = plentySince ?? simulator.now
        plentySince = since
        guard simulator.now - since >= Self.newsDuration else { return }
        for group in groups.sorted() {
            guard let membership = latest(group)?.membership else { continue }
            let present = membership.configuration.incoming.voters
            if present.count >= Self.voterCountMax { full.insert(group) }
            // A voter that has lost its disk becomes a learner, and will be promoted again.
            let voters = membership.target?.voters ?? present
            if voters.count < Self.voterCountMax, full.contains(group), flaw == nil {
                flaw =
                    "group \(group) is down to \(membership), though there are \(fitCount) nodes"
            }
        }
        full.formIntersection(groups)
    }

    /// Checks that a briefly absent voter isn't replaced. These groups aren't rebalanced, so
    /// absence is the only reason to replace a voter.
    private func checkForEarlyReplacement(_ model: Model) {
        let now = simulator.now
        for (number, row) in model.nodes {
            absences.note(number, isHere: isHeard(number), isFit: row.state == .active, at: now)
        }
        for group in [StateMachineFactory.control, StateMachineFactory.map] {
            guard flaw == nil, let membership = latest(group)?.membership else { continue }
            let voters = membership.configuration.incoming.voters
            let newcomers = (membership.target?.voters ?? voters).subtracting(voters)
            guard !newcomers.isEmpty, voters.count >= Self.voterCountMax,
                voters.allSatisfy({ absences.isSteady($0.rawValue, at: now) })
            else { continue }
            flaw = "group \(group) takes in \(newcomers), and has lost nobody: \(membership)"
        }
    }

    // MARK: What an operator does

    /// The operator's next command, if any.
    func draw(_ model: Model) -> ControlCommandBody? {
        let gone = dead.filter { model.nodes[$0]?.state == .active }.sorted()
        guard cluster.healedAt == nil else {
            // Drain a dead node first. While it has no replacement, it keeps other nodes from
            // leaving.
            return gone.first.map { .state($0, .draining) }
        }
        strike(model)
        if random.chance(0.3) { requestAsNode(model) }
        let active = model.nodes.filter { $0.value.state == .active }.keys.sorted()
        let drained = model.nodes.filter { $0.value.state == .drained }.keys.sorted()
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<40: return join(model)
        case 40..<55 where active.count > 1:
            let first = random.chance(0.5) ? gone.first : nil
            guard let node = first ?? active.randomElement(using: &random) else { return nil }
            return count("drain", .state(node, .draining))
        case 55..<60:
            let back = model.nodes.filter {
                ($0.value.state == .draining || $0.value.state == .drained)
                    && !dead.contains($0.key)
            }
            guard let node = back.keys.sorted().randomElement(using: &random) else { return nil }
            return count("undrain", .state(node, .active))
        case 60..<75:
            guard let node = drained.randomElement(using: &random) else { return nil }
            return count("remove node", .state(node, .removed))
        case 75..<80:
            let count = Int.random(in: 0...Self.voterCountMax, using: &random)
            let shards = model.shards.keys.filter { $0 != StateMachineFactory.control }.sorted()
            guard let shard = shards.randomElement(using: &random) else { return nil }
            let nodes = active.shuffled(using: &random).prefix(count).map { ChosenNode(node: $0) }
            return self.count("place shard", .placeShard(PlaceShard(shard: shard, nodes: nodes)))
        case 80..<88:
            let live = active.filter { !dead.contains($0) }
            guard model.shards.count <= Self.shardCountMax,
                let node = live.randomElement(using: &random)
            else { return nil }
            let member = ShardMember(node: node, role: .voter)
            return count("add shard", .addShard(AddShard(members: [member])))
        default:
            let empty = model.shards.filter { shard, row in
                shard != StateMachineFactory.control && row.slotCount == 0
            }
            guard let shard = empty.keys.sorted().randomElement(using: &random) else { return nil }
            return count("remove shard", .removeShard(RemoveShard(shard: shard)))
        }
    }

    private func count(_ what: String, _ body: ControlCommandBody) -> ControlCommandBody {
        ownCounts[what, default: 0] += 1
        return body
    }

    /// Sends a node's request, sometimes for a node that was removed or doesn't exist yet, or with
    /// another node's key.
    private func requestAsNode(_ model: Model) {
        let node = UInt64.random(in: 1...model.last.node + 1, using: &random)
        guard let key = model.nodes[random.chance(0.8) ? node : 1]?.key, random.chance(0.5) else {
            return member.begin(.standing(node))
        }
        member.begin(.renew(node, key: key))
    }

    /// Lets the machine with the next number join, or returns a command that has to come first.
    private func join(_ model: Model) -> ControlCommandBody? {
        let number = Int(model.last.node) + 1
        guard number <= cluster.nodes.count else { return nil }
        let hash = FixedBytes<32> { _ in Self.token }
        guard model.tokens.values.contains(where: { $0.hash == hash }) else {
            return .createToken(
                CreateToken(
                    hash: hash, roles: InitialClusterState.all, useCount: 1000,
                    expires: model.time + InitialClusterState.hour, notes: ""))
        }
        let zone = ["a", "b"].first { model.zones[$0] == nil }
        if let zone, cluster.simulator.seed % 2 == 0 {
            return .putZone(PutZone(name: zone, notes: ""))
        }
        let zones = model.zones.keys.filter { $0 == "a" || $0 == "b" }.sorted()
        var identity = InitialClusterState.identity(
            "machine-\(number)", key: number,
            zone: zones.isEmpty ? nil : zones[number % zones.count], expires: .max)
        identity.incarnation = cluster.nodes[number - 1].incarnation.rawValue
        identity.certificate = nil
        newcomer.begin(.join(RegisterNode(tokenHash: hash, node: identity), number: UInt64(number)))
        return nil
    }

    // MARK: What befalls nodes

    /// Destroys a disk or a whole node, but only if the groups can survive it. Each group needs
    /// three voters that are fully caught up.
    private func strike(_ model: Model) {
        guard simulator.now - Instant(nanoseconds: 0) >= nextCasualty else { return }
        let ready = model.nodes.filter { $0.value.state == .active }.keys.sorted()
        let isCalm = model.nodes.values.allSatisfy { $0.state == .active || $0.state == .removed }
        guard isCalm, groups.allSatisfy({ isWhole($0) }),
            let victim = ready.filter({ !dead.contains($0) }).randomElement(using: &random),
            let node = cluster.node(NodeID(victim)), node.machine.isUp
        else { return }
        nextCasualty = simulator.now - Instant(nanoseconds: 0) + .seconds(5)
        if random.chance(0.4) {
            simulator.note("\(node.machine.name) never comes back")
            ownCounts["death", default: 0] += 1
            dead.insert(victim)
            cluster.lose(node)
        } else {
            ownCounts["wipe", default: 0] += 1
            cluster.wipe(node, for: random.duration(in: .milliseconds(5)...(.seconds(2))))
        }
    }

    private func isWhole(_ group: UInt64) -> Bool {
        guard let leader = latest(group), leader.role == .leader, leader.isSettled else {
            return false
        }
        let voters = leader.membership.configuration.incoming.voters
        return voters.count >= 3
            && voters.allSatisfy { voter in
                guard cluster.node(voter)?.machine.isUp == true,
                    let status = statuses[group]?[voter]
                else { return false }
                return status.isVoter && !status.abstains && status.leader != nil
                    && status.applied >= status.commit && status.term == leader.term
            }
    }

    // MARK: In the end

    func finalFlaw() -> String? {
        if let flaw = flaw ?? certificates.flaw ?? newcomer.flaw ?? member.flaw { return flaw }
        if let request = newcomer.request ?? member.request { return "\(request) got no answer" }
        // Without a model of the control group, the run ended before the cluster was created. `SimulationRun`
        // decides if that is a failure.
        guard let model else { return nil }
        let active = model.nodes.filter { $0.value.state == .active }.keys
        let alive = NodeSet(
            active.map { NodeID($0) }.filter { cluster.node($0)?.isLost == false })
        for (number, row) in model.nodes.sorted(by: { $0.key < $1.key }) {
            guard row.state != .draining else { return "node \(number) is draining still" }
            let isLost = cluster.node(NodeID(number))?.isLost ?? true
            if row.state == .joining, !isLost { return "node \(number) is joining still" }
        }
        for group in groups.sorted() where !isOrphan(group, model) {
            guard let status = latest(group), status.role == .leader else {
                return "group \(group) has no leader"
            }
            let configuration = status.membership.configuration
            let voters = configuration.incoming.voters
            let text = "group \(group) has come to rest with \(status.membership)"
            guard status.isSettled else { return text }
            let wanted = min(Self.voterCountMax, alive.count)
            guard voters.intersection(alive).count == wanted, voters.count <= Self.voterCountMax
            else { return "\(text), of nodes \(alive) that are well" }
            guard voters.allSatisfy({ model.nodes[$0.rawValue]?.state == .active }) else {
                return "\(text), of which some are not active"
            }
            if let row = model.shards[group] {
                let chosen = NodeSet(row.homes.map { NodeID($0.node) }).intersection(alive)
                guard NodeSet(chosen.prefix(wanted)).isSubset(of: voters) else {
                    return "\(text), and nodes \(chosen) were chosen for it"
                }
                if group != StateMachineFactory.control, voters.count == wanted,
                    let (voter, other) = crowded(voters, alive, besides: chosen, model)
                {
                    return "\(text), where node \(other) in place of \(voter) would be better "
                        + "spread over zones"
                }
                let noted = NodeSet(row.members.map { NodeID($0.node) })
                guard noted == voters else { return "\(text), and \(noted) are written down" }
                guard row.state != .starting else { return "shard \(group) is starting still" }
            }
            if group == StateMachineFactory.control {
                guard alive.isSubset(of: configuration.members) else {
                    return "\(text), which not all of \(alive) can read"
                }
            }
        }
        // Shards wait for an active node that is dead, and for a script that was cut short.
        guard hasAutomaticShards, alive.count == active.count,
            model.settings[Setting.shardSettleTime.name] != nil
        else { return nil }
        return model.unsettledShards(slotCount: Int(ShardChecker.slotCount))
    }

    /// A voter that should be replaced, so that fewer voters share a zone.
    private func crowded(
        _ voters: NodeSet, _ alive: NodeSet, besides chosen: NodeSet, _ model: Model
    ) -> (NodeID, NodeID)? {
        func neighbourCount(_ node: NodeID, _ others: NodeSet) -> Int {
            guard let zone = model.nodes[node.rawValue]?.zone else { return 0 }
            return others.count { $0 != node && model.nodes[$0.rawValue]?.zone == zone }
        }
        for voter in voters.subtracting(chosen) {
            let others = voters.subtracting([voter])
            for other in alive.subtracting(voters)
            where neighbourCount(other, others) < neighbourCount(voter, others) {
                return (voter, other)
            }
        }
        return nil
    }

    /// Whether the node that should found the shard lost its disk before starting it. An operator
    /// has to remove such a shard.
    private func isOrphan(_ shard: UInt64, _ model: Model) -> Bool {
        guard let row = model.shards[shard], row.state == .starting else { return false }
        return !cluster.nodes.contains { $0.incarnation.rawValue == row.founder && !$0.isLost }
    }

    /// Finds replicas on remaining nodes that don't belong to the replica's group.
    func leftover() throws -> String? {
        guard let model else { return nil }
        for node in cluster.nodes where model.nodes[node.id.rawValue]?.state == .active {
            guard !node.isLost else { continue }
            for shard in 1...max(1, model.last.shard) where !isOrphan(shard, model) {
                let isMember = latest(shard)?.membership.configuration.members.contains(node.id)
                guard isMember != true || model.shards[shard] == nil else { continue }
                let keys = GroupKeys(group: shard).all
                let rows = try MemoryStore(on: node.device).pairs(in: keys)
                guard rows.isEmpty else {
                    return "\(node.machine.name) has \(rows.count) rows of group \(shard) left"
                }
            }
        }
        return nil
    }
}
