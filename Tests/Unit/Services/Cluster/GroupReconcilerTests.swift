import Cluster
import Raft
import Schema
import Testing
import World

@Suite struct GroupReconcilerTests {
    private static let second: UInt64 = 1_000_000_000

    private static func row(_ state: NodeState, incarnation: UInt64) -> ClusterNodeRow {
        ClusterNodeRow(
            name: "n", state: state, roles: NodeRoles(metadata: true, storage: true, gateway: true),
            addresses: [], weight: 100, incarnation: incarnation, versionMin: 1, versionMax: 1,
            key: FixedBytes { _ in 0 }, joined: 0, revision: 5)
    }

    private static func shard(
        _ members: [UInt64], _ state: ShardState = .serving, founder: UInt64? = nil
    ) -> ShardRow {
        ShardRow(
            state: state, members: members.map { ShardMember(node: $0, role: .voter) },
            slotCount: 0, revision: 6, founder: founder)
    }

    /// The steps that node 1's reconciler takes after it reads these tables at this second.
    private func read(
        _ reconciler: inout GroupReconciler, _ shards: [UInt64: ShardRow], at time: UInt64,
        _ replicas: [UInt64: GroupReconciler.View.Replica], state: NodeState = .active
    ) -> [GroupReconciler.Step] {
        var effects = GroupReconciler.Effects()
        reconciler.step(.look(view(time, applied: time, replicas)), into: &effects)
        var steps = effects.steps
        guard effects.ask != nil else { return steps }
        let nodes = [
            ClusterNodeInfo(node: 1, row: Self.row(state, incarnation: 11)),
            ClusterNodeInfo(node: 2, row: Self.row(.active, incarnation: 12)),
            ClusterNodeInfo(node: 3, row: Self.row(.active, incarnation: 13)),
            ClusterNodeInfo(node: 4, row: Self.row(.active, incarnation: 14)),
        ]
        reconciler.step(.nodes(NodesAnswer(nodes: nodes, hasMore: false)), into: &effects)
        let items = shards.sorted { $0.key < $1.key }.map {
            ShardInfo(shard: $0.key, row: $0.value)
        }
        reconciler.step(.shards(ShardsAnswer(shards: items, hasMore: false)), into: &effects)
        reconciler.step(.settings(SettingsAnswer(settings: [])), into: &effects)
        effects = GroupReconciler.Effects()
        reconciler.step(.look(view(time, applied: time, replicas)), into: &effects)
        steps += effects.steps
        return steps
    }

    private func view(
        _ time: UInt64, applied: UInt64, _ replicas: [UInt64: GroupReconciler.View.Replica]
    ) -> GroupReconciler.View {
        GroupReconciler.View(
            now: Instant(nanoseconds: time * Self.second), applied: LogIndex(applied),
            reached: [2, 3, 4], replicas: replicas)
    }

    private var reconciler: GroupReconciler {
        var settings = GroupReconciler.Settings(versions: 1...1)
        settings.voterCountMax = 3
        return GroupReconciler(1, 11, settings)
    }

    private let control = GroupReconciler.View.Replica(hasLeader: true, members: [1, 2, 3])

    @Test func `a new node reads the tables before it creates a replica`() {
        var reconciler = reconciler
        var effects = GroupReconciler.Effects()
        reconciler.step(.look(view(1, applied: 0, [:])), into: &effects)
        #expect(effects == GroupReconciler.Effects())
        #expect(
            read(&reconciler, [0: Self.shard([2, 3, 4])], at: 2, [:]) == [
                .create(0, isFirst: false)
            ])
        #expect(!reconciler.isOutside)
    }

    @Test func `a node that hears of no leader asks a peer for the tables`() {
        var reconciler = reconciler
        let asks = [4, 5, 7].map { (time: UInt64) in
            var effects = GroupReconciler.Effects()
            reconciler.step(.look(view(time, applied: 0, [:])), into: &effects)
            defer { reconciler.step(.nodes(nil), into: &effects) }
            return effects.ask != nil
        }
        #expect(asks == [true, false, true])
    }

    @Test func `a drained node drops its control replica once the group has let it go`() {
        var reconciler = reconciler
        var row = Self.shard([2, 3, 4])
        row.membershipIndex = 30
        let stale = GroupReconciler.View.Replica(
            hasLeader: false, members: [1, 2, 3, 4], membershipIndex: 30)
        for time in [1, 10] as [UInt64] {
            #expect(read(&reconciler, [0: row], at: time, [0: stale], state: .drained) == [])
        }
        #expect(reconciler.isOutside)
        row.membershipIndex = 31
        #expect(read(&reconciler, [0: row], at: 20, [0: stale], state: .drained) == [.clear(0)])
    }

    @Test func `a new shard's first replica is created in the store that its row names`() {
        var reconciler = reconciler
        let shards: [UInt64: ShardRow] = [
            0: Self.shard([1, 2, 3]), 5: Self.shard([1], .starting, founder: 11),
        ]
        let steps = read(&reconciler, shards, at: 1, [0: control])
        #expect(steps == [.create(5, isFirst: true)])
    }

    @Test func `a different store of the same node does not found the shard`() {
        var reconciler = reconciler
        let shards: [UInt64: ShardRow] = [
            0: Self.shard([1, 2, 3]), 5: Self.shard([1], .starting, founder: 10),
        ]
        let steps = read(&reconciler, shards, at: 1, [0: control])
        #expect(steps == [.create(5, isFirst: false)])
    }

    @Test func `tables that could not be read are requested again`() {
        var reconciler = reconciler
        for _ in 0..<2 {
            var effects = GroupReconciler.Effects()
            reconciler.step(.look(view(1, applied: 7, [0: control])), into: &effects)
            #expect(effects.ask == .nodes(NodesQuery(after: 0, countMax: 1000)))
            reconciler.step(.nodes(nil), into: &effects)
        }
    }

    @Test func `a node reports an incarnation that the cluster doesn't know yet`() {
        var settings = GroupReconciler.Settings(versions: 1...1)
        settings.voterCountMax = 3
        var reconciler = GroupReconciler(1, 99, settings)
        let report = ReportNode(
            node: 1, revision: 5, incarnation: 99, versionMin: 1, versionMax: 1, addresses: [])
        let steps = read(&reconciler, [0: Self.shard([1, 2, 3])], at: 1, [0: control])
        #expect(steps == [.command(.reportNode(report))])
    }

    /// The leader may have been cut off before it could record the latest membership.
    @Test func `a voter leaves only for a later membership than its log has`() {
        var reconciler = reconciler
        var row = Self.shard([2, 3, 4])
        row.membershipIndex = 20
        let voter = GroupReconciler.View.Replica(
            hasLeader: false, members: [1, 2, 3], membershipIndex: 30)
        let replicas = [0: control, 7: voter] as [UInt64: GroupReconciler.View.Replica]
        for time in [1, 10, 20] as [UInt64] {
            #expect(read(&reconciler, [7: row], at: time, replicas) == [])
        }
        row.membershipIndex = 31
        #expect(read(&reconciler, [7: row], at: 30, replicas) == [.clear(7)])
    }

    @Test func `a replica of a removed shard is deleted after a while`() {
        var reconciler = reconciler
        let shards: [UInt64: ShardRow] = [0: Self.shard([1, 2, 3])]
        let replicas: [UInt64: GroupReconciler.View.Replica] = [
            0: control, 7: GroupReconciler.View.Replica(hasLeader: true, members: [1, 2, 3]),
        ]
        for time in [1, 30, 60] as [UInt64] {
            let steps = read(&reconciler, shards, at: time, replicas)
            #expect(steps == [])
        }
        let cleared = read(&reconciler, shards, at: 62, replicas)
        #expect(cleared == [.clear(7)])
        // Invariant 5: a step in progress is not repeated.
        let again = read(&reconciler, shards, at: 63, replicas)
        #expect(again == [])
    }

    @Test func `stale tables do not remove a replica whose log says that it votes`() {
        var reconciler = reconciler
        let shards: [UInt64: ShardRow] = [0: Self.shard([1, 2, 3]), 7: Self.shard([2, 3, 4])]
        let replicas: [UInt64: GroupReconciler.View.Replica] = [
            0: control, 7: GroupReconciler.View.Replica(hasLeader: false, members: [1, 2, 3]),
        ]
        let steps = read(&reconciler, shards, at: 1, replicas)
        #expect(steps == [])
        var effects = GroupReconciler.Effects()
        for _ in 0..<2 {
            reconciler.step(.look(view(9, applied: 1, replicas)), into: &effects)
            #expect(effects.steps == [])
        }
        #expect(effects.ask == .nodes(NodesQuery(after: 0, countMax: 1000)))
    }

    @Test func `a replica that has a leader is never removed`() {
        var reconciler = reconciler
        let shards: [UInt64: ShardRow] = [0: Self.shard([1, 2, 3]), 7: Self.shard([2, 3, 4])]
        let replicas: [UInt64: GroupReconciler.View.Replica] = [
            0: control, 7: GroupReconciler.View.Replica(hasLeader: true, members: [2, 3]),
        ]
        for time in 1...100 as ClosedRange<UInt64> {
            let steps = read(&reconciler, shards, at: time, replicas)
            #expect(steps == [])
        }
    }
}
