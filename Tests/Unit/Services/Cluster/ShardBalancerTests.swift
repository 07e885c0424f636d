import Cluster
import Raft
import Schema
import Testing
import World

@Suite struct ShardBalancerTests {
    /// A control group that executes commands at once, and a balancer that checks it every second.
    private struct Bench {
        var map = ClusterMap()
        var slots = [UInt64](repeating: 1, count: 4096)
        var down: Set<UInt64> = []
        var unfit: NodeSet = []
        var leads = true
        var isMoving = false
        var shardsStart = true
        var voters: [UInt64: NodeSet] = [:]
        private(set) var commands: [ControlCommandBody] = []
        private(set) var movedCount = 0
        private(set) var queryCount = 0
        private var balancer = ShardBalancer()
        private var now = Instant(nanoseconds: 0)
        private var shardLast: UInt64 = 1

        init(nodeCount: Int) {
            map.policy.isAutomatic = true
            map.policy.replicaCount = 3
            for shard in [0, 1] as [UInt64] {
                map.shards[shard] = ShardRow(
                    state: .serving, members: [ShardMember(node: 1, role: .voter)],
                    slotCount: 4096 * UInt32(shard), revision: 1)
            }
            for _ in 0..<nodeCount { join() }
        }

        mutating func join() {
            let number = UInt64(map.nodes.count + 1)
            let row = ClusterNodeRow(
                name: "n\(number)", state: .active, roles: .all, weight: 1, incarnation: number,
                versionMin: 1, versionMax: 3, key: FixedBytes { _ in 0 }, joined: 0, revision: 1)
            map.nodes.append(ClusterNodeInfo(node: number, row: row))
        }

        /// The slot counts of the shards, in the order of their numbers.
        var counts: [UInt32] { shards.dropFirst().map(\.row.slotCount) }

        private var shards: [ShardInfo] {
            map.shards.sorted { $0.key < $1.key }.map { ShardInfo(shard: $0.key, row: $0.value) }
        }

        mutating func run(seconds: Int) {
            for _ in 0..<seconds {
                now = now + .seconds(1)
                let reached = map.nodes.map(\.node).filter { !down.contains($0) }
                let view = ShardBalancer.View(
                    now: now, map: map, reached: NodeSet(reached.map { NodeID($0) }),
                    unfit: unfit, leadsControl: leads, voters: voters)
                var request = balancer.step(.look(view))
                while let asked = request {
                    let answer = answer(asked)
                    request = balancer.step(.answered(answer))
                }
            }
        }

        private mutating func answer(_ request: ShardBalancer.Request) -> ControlQueryAnswerAnswer?
        {
            switch request {
            case .command(let body):
                execute(body)
                return nil
            case .query(.moves):
                queryCount += 1
                let row = SlotMoveRow(slot: 0, from: 1, to: 2, state: .begun, revision: 1)
                let moves = isMoving ? [SlotMoveInfo(move: 1, row: row)] : []
                return .moves(MovesAnswer(moves: moves, hasMore: false))
            case .query(.shards): return .shards(ShardsAnswer(shards: shards, hasMore: false))
            case .query:
                let runs = slots.map { SlotRun(slotCount: 1, shard: $0) }
                return .slots(SlotsAnswer(epoch: 1, runs: runs))
            }
        }

        private mutating func execute(_ body: ControlCommandBody) {
            commands.append(body)
            switch body {
            case .addShard(let add):
                shardLast += 1
                map.shards[shardLast] = ShardRow(
                    state: shardsStart ? .serving : .starting, members: add.members, slotCount: 0,
                    revision: 1)
            case .setShardState(let set): map.shards[set.shard]?.state = set.state
            case .removeShard(let remove):
                #expect(map.shards.removeValue(forKey: remove.shard)?.slotCount == 0)
            case .planMoves(let plan):
                #expect(map.shards[plan.to]?.state == .serving)
                for slot in plan.slots.flatMap({ Int($0.first)..<Int($0.first + $0.slotCount) }) {
                    #expect(slots[slot] != plan.to)
                    map.shards[slots[slot]]?.slotCount -= 1
                    map.shards[plan.to]?.slotCount += 1
                    slots[slot] = plan.to
                    movedCount += 1
                }
            default: Issue.record("\(body)")
            }
        }
    }

    @Test(arguments: [
        (3, [1, 1, 1, 2, 3, 4, 4, 5, 6]), (5, [1, 1, 1, 1, 1, 2, 2, 3, 3]),
        (7, [1, 1, 1, 1, 1, 1, 1, 2, 2]), (1, [1, 1, 1, 8, 10, 12, 14, 16, 18]),
    ])
    func `the number of shards follows from nodes and voters`(voterCount: Int, counts: [Int]) {
        var policy = ShardPolicy()
        policy.replicaCount = voterCount
        #expect((1...9).map { policy.shardCount(for: Bench(nodeCount: $0).map.nodes) } == counts)
    }

    @Test func `nodes that join in a row move each slot at most once`() {
        var bench = Bench(nodeCount: 3)
        for _ in 4...9 {
            bench.run(seconds: 50)
            bench.join()
        }
        #expect(bench.commands.isEmpty)
        bench.run(seconds: 80)
        #expect(bench.counts == [683, 683, 683, 683, 682, 682])
        #expect(bench.movedCount == 4096 - 683)
        #expect(bench.commands.count == 10)
        #expect(Set(bench.map.shards.values.map { $0.members[0].node }).count == 6)
    }

    @Test func `a settled cluster is left alone, also when nodes are down or restart`() {
        var bench = Bench(nodeCount: 6)
        bench.run(seconds: 700)
        let (commands, queryCount) = (bench.commands, bench.queryCount)
        bench.run(seconds: 100)
        #expect(bench.queryCount == queryCount)
        for down in [[1], [2], [4, 5, 6], []] as [Set<UInt64>] {
            bench.down = down
            bench.run(seconds: 700)
        }
        #expect(bench.commands == commands)
    }

    @Test(arguments: 0..<9) func `nothing is planned while the cluster isn't steady`(reason: Int) {
        var bench = Bench(nodeCount: 6)
        switch reason {
        case 0: bench.down = [5]
        case 1: bench.map.nodes[5].row.state = .draining
        case 2: bench.map.nodes[5].row.versionMax = 4
        case 3: bench.map.policy.isAutomatic = false
        case 4: bench.leads = false
        case 5: bench.isMoving = true
        case 6: bench.voters[1] = [NodeID(1), NodeID(2)]
        case 8: bench.unfit = [NodeID(3)]
        default: break
        }
        for _ in 0..<5 {
            bench.run(seconds: 50)
            guard reason == 7 else { continue }
            bench.down = [2]
            bench.run(seconds: 1)
            bench.down = []
        }
        #expect(bench.commands.isEmpty)
    }

    @Test func `shards are merged after nodes have left, unless these are replaced in time`() {
        var bench = Bench(nodeCount: 6)
        bench.run(seconds: 80)
        let commands = bench.commands
        bench.map.nodes[5].row.state = .drained
        bench.run(seconds: 500)
        bench.join()
        bench.run(seconds: 700)
        #expect(bench.commands == commands)

        let movedCount = bench.movedCount
        for place in 3...6 { bench.map.nodes[place].row.state = .removed }
        bench.run(seconds: 700)
        #expect(bench.map.shards.keys.sorted() == [0, 1])
        #expect(bench.movedCount - movedCount == 3072)
    }

    @Test func `a pinned shard stays, and an emptying one serves again if it is needed`() {
        var bench = Bench(nodeCount: 6)
        bench.run(seconds: 80)
        bench.map.shards[2]?.state = .emptying
        bench.run(seconds: 5)
        #expect(bench.map.shards[2]?.state == .serving)
        bench.map.shards[4]?.homes = [ChosenNode(node: 1)]
        for place in 3...5 { bench.map.nodes[place].row.state = .removed }
        bench.run(seconds: 700)
        #expect(bench.map.shards.keys.sorted() == [0, 1, 4])
        #expect(bench.counts == [2048, 2048])
    }

    @Test func `a shard that never starts is replaced`() {
        var bench = Bench(nodeCount: 4)
        bench.shardsStart = false
        bench.run(seconds: 100)
        #expect(bench.commands.count == 1)
        bench.shardsStart = true
        bench.run(seconds: 160)
        #expect(bench.map.shards.keys.sorted() == [0, 1, 3])
        #expect(bench.counts == [2048, 2048])
    }

    @Test func `a shard that never starts is removed even if shards are managed by hand`() {
        var bench = Bench(nodeCount: 4)
        bench.map.policy.isAutomatic = false
        bench.map.shards[2] = ShardRow(
            state: .starting, members: [ShardMember(node: 4, role: .voter)], slotCount: 0,
            revision: 1)
        bench.run(seconds: 70)
        #expect(bench.map.shards.keys.sorted() == [0, 1])
    }

    @Test func `attempts to start a shard become rare, until the nodes change`() {
        var bench = Bench(nodeCount: 4)
        bench.shardsStart = false
        bench.run(seconds: 3600)
        // The pauses last 2, 4, 8, 16 and 32 minutes.
        #expect(bench.commands.count == 2 * 5)
        bench.shardsStart = true
        bench.join()
        bench.run(seconds: 70)
        #expect(bench.counts.sorted() == [1365, 1365, 1366])
    }

    @Test func `the statuses of the nodes show what the shards wait for`() {
        let nodes = Bench(nodeCount: 2).map.nodes
        func obstacle(_ disks: Schema.DiskState...) -> ShardObstacle? {
            let statuses = zip(nodes, disks).map {
                NodeStatus(node: $0.node, software: "", isReady: true, disk: $1)
            }
            return ShardObstacle(among: nodes, statuses: statuses)
        }
        #expect(obstacle(.well, .well) == nil)
        #expect(obstacle(.well) == .unreachable(node: 2))
        #expect(obstacle(.well, .full) == .badDisk(node: 2))
    }
}
