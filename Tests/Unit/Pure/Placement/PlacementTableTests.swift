import Placement
import RandomDraws
import Testing

@Suite struct PlacementTableTests {
    struct Cluster: CustomTestStringConvertible, Sendable {
        let testDescription: String
        let members: [PlacementMember]

        init(_ description: String, _ nodeCount: Int, zones: Int, weights: [UInt32] = [100]) {
            testDescription = description
            members = (0..<nodeCount).map { number in
                PlacementMember(
                    node: UInt64(number + 1), weight: weights[number % weights.count],
                    zone: zones == 0 ? nil : "zone-\(number % zones)")
            }
        }
    }

    static let clusters = [
        Cluster("one node", 1, zones: 0),
        Cluster("two nodes", 2, zones: 0),
        Cluster("three nodes", 3, zones: 0),
        Cluster("five nodes in one zone", 5, zones: 1),
        Cluster("seven nodes in two zones", 7, zones: 2),
        Cluster("twelve equal nodes in three zones", 12, zones: 3),
        Cluster(
            "thirty uneven nodes in three zones", 30, zones: 3, weights: [100, 137, 250, 390]),
        Cluster("a hundred nodes in five zones", 100, zones: 5),
    ]

    /// Checks rule 1 (distinct nodes and zones) and rule 2 (shares by weight).
    private func check(_ table: PlacementTable) {
        let zones = Dictionary(
            uniqueKeysWithValues: table.members.map { ($0.node, $0.zone ?? "node \($0.node)") })
        let zoneCount = min(Set(zones.values).count, table.copyCount)
        for partition in 0..<PlacementTable.partitionCount {
            let owners = table.owners(of: partition)
            #expect(Set(owners).count == table.copyCount)
            #expect(Set(owners.map { zones[$0] }).count == zoneCount)
        }
        #expect(table.excesses.allSatisfy { $0 < 0.01 }, "no node is 1 % over its share")
    }

    @Test(arguments: clusters) func `spreads replicas by zones and weights`(_ cluster: Cluster) {
        check(PlacementTable(for: cluster.members, after: nil))
    }

    @Test(arguments: clusters) func `moves hardly more than it has to`(_ cluster: Cluster) {
        let table = PlacementTable(for: cluster.members, after: nil)
        let newcomer = PlacementMember(node: 1000, weight: 100, zone: cluster.members[0].zone)
        var heavier = cluster.members
        heavier[0].weight *= 2
        for members in [
            cluster.members, cluster.members + [newcomer], Array(cluster.members.dropFirst()),
            heavier,
        ] {
            let next = PlacementTable(for: members, after: table)
            check(next)
            let change = PlacementChange(from: table, to: next)
            // Rounding to whole partitions may cost a few moves.
            #expect(change.moveCount <= change.moveCountLeast + change.moveCountLeast / 20 + 2)
        }
    }

    @Test func `equal members get equal tables`() {
        let members = Self.clusters[6].members
        let table = PlacementTable(for: members, after: nil)
        #expect(table == PlacementTable(for: members.reversed(), after: nil))
        #expect(table == PlacementTable(for: members, after: table))
    }

    @Test func `a lost node's load falls evenly on the others of its zone`() {
        let members = Self.clusters[5].members
        let table = PlacementTable(for: members, after: nil)
        let burden = table.burden(ofLosing: 1)
        let inZone = zip(members.dropFirst(), burden).filter { $0.0.zone == members[0].zone }
        #expect(inZone.map(\.1).min()! >= inZone.map(\.1).max()! - 1)
        #expect(inZone.reduce(0) { $0 + $1.1 } == table.loads[0])
    }

    @Test(arguments: 0..<20 as Range<UInt64>)
    func `keeps its rules over any sequence of changes`(seed: UInt64) {
        var draws = SeededRandom(seed: seed)
        let zones = ["attic", "cellar", "shed", nil]
        var members = [PlacementMember(node: 1, weight: 100, zone: nil)]
        var table: PlacementTable?
        for node in 2..<40 as Range<UInt64> {
            switch draws.below(4) {
            case 0 where members.count > 1: members.remove(at: draws.below(members.count))
            case 1: members[draws.below(members.count)].zone = draws.pick(zones)
            default:
                let weight = UInt32(50 + draws.below(150))
                members.append(PlacementMember(node: node, weight: weight, zone: draws.pick(zones)))
            }
            let next = PlacementTable(for: members, after: table)
            check(next)
            #expect(PlacementTable(members: next.members, encoded: next.encoded) == next)
            table = next
        }
    }

    @Test func `refuses bytes that aren't a valid table`() {
        let table = PlacementTable(for: Self.clusters[3].members, after: nil)
        var bytes = table.encoded
        #expect(PlacementTable(members: table.members, encoded: Array(bytes.dropLast())) == nil)
        #expect(PlacementTable(members: table.members.dropLast(), encoded: bytes) == nil)
        bytes[0...1] = bytes[2...3]  // one node twice in a partition
        #expect(PlacementTable(members: table.members, encoded: bytes) == nil)
    }
}
