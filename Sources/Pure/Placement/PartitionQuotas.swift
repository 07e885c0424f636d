/// The number of partitions that each member should hold, by weight and zone (rule 2 of
/// `PlacementTable`).
struct PartitionQuotas {
    /// The zone of each member, counted from 0.
    let zones: [Int]
    let zoneCount: Int
    /// The number of replicas of one partition that a zone may hold.
    let copyCountPerZone: Int
    let copyCountPerNode: Int
    /// The number of partition replicas that each member should hold, before rounding.
    let ideal: [Double]
    /// Each member's share in whole partitions. They add up to all replicas of all partitions.
    let quotas: [Int]

    /// `loads` has the number of partition replicas that each member holds now. Where rounding
    /// leaves a choice, the quotas avoid moving replicas. A table of fragments passes its `limits`.
    init(of members: [PlacementMember], holding loads: [Int], limits: FragmentLimits? = nil) {
        var numbers: [String: Int] = [:]
        var zoneCount = 0
        let zones = members.map { member in
            if let zone = member.zone, let number = numbers[zone] { return number }
            defer { zoneCount += 1 }
            if let zone = member.zone { numbers[zone] = zoneCount }
            return zoneCount
        }
        let copyCount = limits?.count ?? min(members.count, PlacementTable.copyCountMax)
        let perNode = limits?.perNode ?? 1
        let copyCountPerZone = limits?.perZone ?? (copyCount + zoneCount - 1) / max(zoneCount, 1)
        self.zones = zones
        self.zoneCount = zoneCount
        self.copyCountPerZone = copyCountPerZone
        copyCountPerNode = perNode

        let partitionCount = Double(PlacementTable.partitionCount)
        var inZone = [[Int]](repeating: [], count: zoneCount)
        for (member, zone) in zones.enumerated() { inZone[zone].append(member) }
        let weights = members.map { Double($0.weight) }
        let zoneShares = Self.divide(
            Double(copyCount) * partitionCount,
            by: inZone.map { $0.reduce(0) { $0 + weights[$1] } },
            atMost: inZone.map {
                partitionCount * Double(min($0.count * perNode, copyCountPerZone))
            })
        var ideal = [Double](repeating: 0, count: members.count)
        for (zone, inside) in inZone.enumerated() {
            let shares = Self.divide(
                zoneShares[zone], by: inside.map { weights[$0] },
                atMost: inside.map { _ in partitionCount * Double(perNode) })
            for (member, share) in zip(inside, shares) { ideal[member] = share }
        }
        self.ideal = ideal
        quotas = Self.round(
            ideal, to: copyCount * PlacementTable.partitionCount, inZone: inZone,
            zoneMax: inZone.map {
                PlacementTable.partitionCount * min($0.count * perNode, copyCountPerZone)
            }, nodeMax: PlacementTable.partitionCount * perNode, holding: loads)
    }

    /// Divides `total` in proportion to the weights. The excess over a part's limit goes to the
    /// other parts.
    private static func divide(
        _ total: Double, by weights: [Double], atMost limits: [Double]
    ) -> [Double] {
        var parts = [Double](repeating: 0, count: weights.count)
        var open = Array(weights.indices)
        var rest = total
        while !open.isEmpty {
            let weight = open.reduce(0) { $0 + weights[$1] }
            let full = open.filter { rest * weights[$0] >= limits[$0] * weight }
            guard !full.isEmpty else {
                for part in open { parts[part] = rest * weights[part] / weight }
                break
            }
            for part in full {
                parts[part] = limits[part]
                rest -= limits[part]
            }
            open.removeAll { full.contains($0) }
        }
        return parts
    }

    /// Rounds each share down, and distributes the rest one by one. Members that already hold an
    /// extra partition come first, then members that would exceed their share least. Members that
    /// would exceed their share by more than 1 % come last.
    private static func round(
        _ ideal: [Double], to total: Int, inZone: [[Int]], zoneMax: [Int], nodeMax: Int,
        holding loads: [Int]
    ) -> [Int] {
        var quotas = ideal.map { Int($0 + 1e-6) }
        var rest = total - quotas.reduce(0, +)
        var capacity = zip(inZone, zoneMax).map { inside, limit in
            limit - inside.reduce(0) { $0 + quotas[$1] }
        }
        var candidates: [(member: Int, zone: Int, isHeavy: Bool, isNew: Bool, excess: Double)] = []
        for (zone, inside) in inZone.enumerated() {
            for member in inside where quotas[member] < nodeMax {
                let excess = Double(quotas[member] + 1) / ideal[member]
                candidates.append(
                    (member, zone, excess > 1.01, loads[member] <= quotas[member], excess))
            }
        }
        candidates.sort {
            if $0.isHeavy != $1.isHeavy { return !$0.isHeavy }
            if $0.isNew != $1.isNew { return !$0.isNew }
            return ($0.excess, $0.member) < ($1.excess, $1.member)
        }
        while rest > 0 {
            let before = rest
            for candidate in candidates where rest > 0 && capacity[candidate.zone] > 0 {
                guard quotas[candidate.member] < nodeMax else { continue }
                quotas[candidate.member] += 1
                capacity[candidate.zone] -= 1
                rest -= 1
            }
            precondition(rest < before, "the zones have capacity for all replicas")
        }
        return quotas
    }
}
