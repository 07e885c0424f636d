internal import Placement
internal import VirtualWorld

/// Checks a random sequence of placement tables, without the code that computes their quotas.
///
/// 1. A table has the members whose weight is above 0, and gives each partition different owners.
/// 2. The owners of a partition are in as many zones as possible.
/// 3. Each member holds its share by weight, rounded to whole partitions.
/// 4. A change moves few more replicas than it has to, and none if the members are the same.
/// 5. A table survives its encoding, and an invalid encoding is refused.
struct PlacementChecker {
    private let table: PlacementTable
    /// The index of each partition's owners in the table's members, `copyCount` for each partition.
    private let places: [Int]
    /// The zone of each member, as the index of the zone's first member.
    private let zones: [Int]
    private let copyCount: Int

    private static let partitionCount = PlacementTable.partitionCount

    static func flaw(using random: inout SeededGenerator) -> String? {
        var topology = StorageTopology(limits: 1...8, mayShrink: true, using: &random)
        var members = topology.members(Array(1...UInt64.random(in: 1...8, using: &random)))
        var previous: PlacementChecker?
        for _ in 0..<4 {
            let table = PlacementTable(
                for: members.shuffled(using: &random), after: previous?.table)
            guard table.members == members.filter({ $0.weight > 0 }) else {
                return "the placement for \(members) has the members \(table.members)"
            }
            let checker = PlacementChecker(table)
            let flaw =
                checker.ownersFlaw ?? checker.balanceFlaw ?? previous.flatMap(checker.movementFlaw)
                ?? checker.encodingFlaw(using: &random)
            if let flaw { return "the placement for \(members) \(flaw)" }
            previous = checker
            members = changed(table.members, &topology, using: &random)
        }
        return nil
    }

    /// Adds, drains or changes a member, or gives all members new zones. Sometimes nothing changes.
    private static func changed(
        _ members: [PlacementMember], _ topology: inout StorageTopology,
        using random: inout SeededGenerator
    ) -> [PlacementMember] {
        var nodes = members.map(\.node)
        let place = Int.random(in: nodes.indices, using: &random)
        switch Int.random(in: 0..<10, using: &random) {
        case 0..<2 where nodes.count > 1:
            var members = members
            members[place].weight = 0
            return members
        case 2: topology.drawZone(of: nodes[place], using: &random)
        case 3: topology.drawWeight(of: nodes[place], using: &random)
        case 4: break
        case 5..<7: topology.drawZones(using: &random)
        default:
            let spares = (1...9).filter { !nodes.contains($0) }.shuffled(using: &random)
            nodes += spares.prefix(Int.random(in: 1...2, using: &random))
        }
        return topology.members(nodes.sorted())
    }

    private init(_ table: PlacementTable) {
        let members = table.members
        self.table = table
        copyCount = min(3, members.count)
        zones = members.indices.map { place in
            members.firstIndex { $0.zone != nil && $0.zone == members[place].zone } ?? place
        }
        var indexes = [Int](repeating: 0, count: Int(members.last?.node ?? 0) + 1)
        for (place, member) in members.enumerated() { indexes[Int(member.node)] = place }
        places = (0..<Self.partitionCount).flatMap(table.owners).map { indexes[Int($0)] }
    }

    /// A set of small numbers as a bit mask, with one number for each owner of the partition.
    private func mask(of partition: Int, _ number: (_ member: Int) -> Int) -> Int {
        var (mask, place) = (0, partition * copyCount)
        while place < (partition + 1) * copyCount {
            mask |= 1 << number(places[place])
            place += 1
        }
        return mask
    }

    private var ownersFlaw: String? {
        guard places.count == copyCount * Self.partitionCount else { return "lacks owners" }
        let zoneCount = min(copyCount, Set(zones).count)
        for partition in 0..<Self.partitionCount {
            guard mask(of: partition, { $0 }).nonzeroBitCount == copyCount else {
                return "gives a node two replicas of partition \(partition)"
            }
            guard mask(of: partition, { zones[$0] }).nonzeroBitCount == zoneCount else {
                return "keeps partition \(partition) in too few zones"
            }
        }
        return nil
    }

    private var balanceFlaw: String? {
        var loads = [Int](repeating: 0, count: zones.count)
        for place in places { loads[place] += 1 }
        guard loads == table.loads else { return "reports wrong loads" }
        let groups = Set(zones).sorted().map { zone in zones.indices.filter { zones[$0] == zone } }
        let weights = groups.map { $0.map { Double(table.members[$0].weight) } }
        let (all, perZone) = (Double(Self.partitionCount), (copyCount - 1) / groups.count + 1)
        let zoneShares = Self.shares(
            of: Double(places.count), by: weights.map { $0.reduce(0, +) },
            limits: groups.map { all * Double(min($0.count, perZone)) })
        let excesses = table.excesses
        for (zone, group) in groups.enumerated() {
            let shares = Self.shares(
                of: zoneShares[zone], by: weights[zone], limits: group.map { _ in all })
            for (member, share) in zip(group, shares) {
                let load = Double(loads[member])
                guard abs(load - share) > 1.01 || abs(excesses[member] + 1 - load / share) > 0.01
                else { continue }
                return "gives node \(table.members[member].node) \(load) replicas, not \(share)"
            }
        }
        return nil
    }

    /// Finds by bisection the share per unit of weight at which the limited shares add up.
    private static func shares(of total: Double, by weights: [Double], limits: [Double]) -> [Double]
    {
        func shares(at rate: Double) -> [Double] { zip(weights, limits).map { min($0 * rate, $1) } }
        var (low, high) = (0.0, total)
        for _ in 0..<50 {
            let middle = (low + high) / 2
            if shares(at: middle).reduce(0, +) < total { low = middle } else { high = middle }
        }
        return shares(at: high)
    }

    private func movementFlaw(after old: PlacementChecker) -> String? {
        let (members, former) = (table.members, old.table.members)
        guard members != former else { return table == old.table ? nil : "changes needlessly" }
        var moveCount = 0
        for partition in 0..<Self.partitionCount {
            let before = old.mask(of: partition) { Int(former[$0].node) }
            moveCount += (mask(of: partition) { Int(members[$0].node) } & ~before).nonzeroBitCount
        }
        let change = PlacementChange(from: old.table, to: table)
        guard change.moveCount == moveCount else { return "reports a wrong number of moves" }
        let lost = members[0].node
        if members.count > 3, table.burden(ofLosing: lost).reduce(0, +) != table.loads[0] {
            return "reports a wrong burden of losing node \(lost)"
        }
        // New zones force replicas apart, and a chain of moves may be needed to keep them so.
        guard Set(members.map(\.zone)) == [nil] else { return nil }
        return moveCount <= 2 * change.moveCountLeast + 2 * members.count
            ? nil : "moves \(moveCount) replicas instead of \(change.moveCountLeast)"
    }

    private func encodingFlaw(using random: inout SeededGenerator) -> String? {
        var (members, bytes) = (table.members, table.encoded)
        guard PlacementTable(members: members, encoded: bytes) == table else {
            return "doesn't survive its encoding"
        }
        let first = 6 * Int.random(in: 0..<Self.partitionCount, using: &random)
        let last = first + 2 * (copyCount - 1)
        switch Int.random(in: 0..<5, using: &random) {
        case 0: bytes.removeLast(2)
        case 1 where copyCount > 1: members.swapAt(0, 1)
        case 2 where copyCount > 1: bytes[last] = bytes[first]
        case 3 where copyCount < 3: (bytes[last + 2], bytes[last + 3]) = (0, 0)
        default: bytes[last] = UInt8(members.count)
        }
        return PlacementTable(members: members, encoded: bytes) == nil
            ? nil : "is accepted in an invalid encoding"
    }
}
