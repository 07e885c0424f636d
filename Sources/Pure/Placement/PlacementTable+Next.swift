extension PlacementTable {
    /// Computes the table for these members. `previous` is the current table.
    ///
    /// Keeps the valid assignments of the previous table, and moves the rest from overloaded to
    /// underloaded members. If no direct move is allowed, it uses the shortest chain of moves
    /// through other members.
    package init(for members: [PlacementMember], after previous: PlacementTable?) {
        let members = members.filter { $0.weight > 0 }.sorted { $0.node < $1.node }
        var assignment = PlacementTableBuilder(
            members, after: previous.map { ($0.members, $0.places) })
        assignment.complete()
        self.init(members: members, places: assignment.places)
    }
}

/// The working state while a table is adapted to a new set of members. For a table of
/// fragments, it chooses each partition's holders, but not their order.
struct PlacementTableBuilder {
    private static let noOwner = PlacementTable.noOwner

    private(set) var places: [UInt16]
    private let shares: PartitionQuotas
    private let width: Int
    private let copyCount: Int
    private var loads: [Int]
    /// Members that lack partitions, grouped by zone to keep searches short.
    private var wanting: [[Int]]
    /// The candidates of `underloadedMember`, kept here to reuse their memory.
    private var allowed: [(member: Int, upTo: Int)] = []
    /// A fixed random sequence, so that equal members get equal tables.
    private var draws = SplitMix64()

    init(
        _ members: [PlacementMember],
        after previous: (members: [PlacementMember], places: [UInt16])?,
        width: Int = PlacementTable.copyCountMax, limits: FragmentLimits? = nil
    ) {
        self.width = width
        copyCount = limits?.count ?? min(members.count, width)
        places = .init(repeating: Self.noOwner, count: PlacementTable.partitionCount * width)
        loads = .init(repeating: 0, count: members.count)
        if let previous {
            var kept: [UInt64: Int] = [:]
            for (place, member) in members.enumerated() { kept[member.node] = place }
            let translated = previous.members.map { kept[$0.node].map { UInt16($0) } }
            for first in stride(from: 0, to: places.count, by: width) {
                var slot = first
                for place in previous.places[first..<first + width] {
                    guard place != Self.noOwner, let place = translated[Int(place)] else {
                        continue
                    }
                    places[slot] = place
                    slot += 1
                }
            }
        }
        for place in places where place != Self.noOwner { loads[Int(place)] += 1 }
        shares = PartitionQuotas(of: members, holding: loads, limits: limits)
        wanting = .init(repeating: [], count: shares.zoneCount)
    }

    mutating func complete() {
        guard copyCount > 0 else { return }
        separateZones()
        for member in loads.indices where loads[member] < shares.quotas[member] {
            wanting[shares.zones[member]].append(member)
        }
        // Shuffle, so that a node shares its partitions with nodes all over the cluster. Its load
        // is then spread when it fails.
        var partitions = Array(0..<PlacementTable.partitionCount)
        partitions.shuffle(using: &draws)
        var left: [Int] = []
        for partition in partitions {
            for slot in slots(of: partition) where hasToMove(slot) {
                if let taker = underloadedMember(for: slot) {
                    give(slot, to: taker)
                } else {
                    left.append(slot)
                }
            }
        }
        for slot in left where hasToMove(slot) { moveOverOthers(slot) }
        precondition(loads == shares.quotas, "each member holds its quota")
    }

    private func slots(of partition: Int) -> Range<Int> {
        partition * width..<partition * width + copyCount
    }

    /// Whether a partition replica needs a new owner: it has none, or its owner holds more than its
    /// quota.
    private func hasToMove(_ slot: Int) -> Bool {
        let place = places[slot]
        return place == Self.noOwner || loads[Int(place)] > shares.quotas[Int(place)]
    }

    /// Separates replicas that share a zone, because members may have changed zones or zones were
    /// added.
    private mutating func separateZones() {
        for partition in 0..<PlacementTable.partitionCount {
            for slot in slots(of: partition) where places[slot] != Self.noOwner {
                let place = Int(places[slot])
                if !isAllowed(place, in: slot) {
                    places[slot] = Self.noOwner
                    loads[place] -= 1
                }
            }
        }
    }

    /// Whether the partition's other replicas leave space for one more on the member and in its zone.
    private func isAllowed(_ member: Int, in slot: Int, perNode: Int? = nil) -> Bool {
        var (inZone, onNode) = (0, 0)
        for other in slots(of: slot / width) where other != slot && places[other] != Self.noOwner {
            let place = Int(places[other])
            if shares.zones[place] == shares.zones[member] { inZone += 1 }
            if place == member { onNode += 1 }
        }
        return inZone < shares.copyCountPerZone && onNode < perNode ?? shares.copyCountPerNode
    }

    /// Picks a member at random, weighted by its missing partitions, so that all members fill up
    /// together. A member gets a second fragment of a partition only if no other member can take it.
    private mutating func underloadedMember(for slot: Int, perNode: Int = 1) -> Int? {
        var total = 0
        allowed.removeAll(keepingCapacity: true)
        for members in wanting where !members.isEmpty {
            for member in members where isAllowed(member, in: slot, perNode: perNode) {
                total += shares.quotas[member] - loads[member]
                allowed.append((member, total))
            }
        }
        guard total > 0 else {
            guard perNode < shares.copyCountPerNode else { return nil }
            return underloadedMember(for: slot, perNode: perNode + 1)
        }
        let drawn = Int.random(in: 0..<total, using: &draws)
        return allowed.first { drawn < $0.upTo }?.member
    }

    private mutating func give(_ slot: Int, to member: Int) {
        let former = places[slot]
        if former != Self.noOwner { loads[Int(former)] -= 1 }
        places[slot] = UInt16(member)
        loads[member] += 1
        if loads[member] == shares.quotas[member] {
            wanting[shares.zones[member]].removeAll { $0 == member }
        }
    }

    /// Places a partition replica through the shortest chain of moves: each member takes one
    /// replica and passes another one on. The chain ends at a member that is below its quota.
    private mutating func moveOverOthers(_ slot: Int) {
        // The partition replica that each member would take in the chain of moves.
        var taken = [Int?](repeating: nil, count: loads.count)
        var reached: [Int] = []
        func reach(from slot: Int, _ reached: inout [Int], _ taken: inout [Int?]) -> Int? {
            for member in loads.indices where taken[member] == nil && isAllowed(member, in: slot) {
                taken[member] = slot
                reached.append(member)
                if loads[member] < shares.quotas[member] { return member }
            }
            return nil
        }
        var end = reach(from: slot, &reached, &taken)
        var next = 0
        while end == nil, next < reached.count {
            let holder = UInt16(reached[next])
            for slot in places.indices where places[slot] == holder {
                end = reach(from: slot, &reached, &taken)
                if end != nil { break }
            }
            next += 1
        }
        guard var member = end else { preconditionFailure("the quotas can be met") }
        while let freed = taken[member] {
            let former = places[freed]
            give(freed, to: member)
            if freed == slot { break }
            member = Int(former)
        }
    }
}

/// A SplitMix64 random generator with a fixed seed.
private struct SplitMix64: RandomNumberGenerator {
    private var state: UInt64 = 0

    mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return mixed ^ (mixed >> 31)
    }
}
