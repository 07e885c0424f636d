/// The simultaneous losses that data survives: any `nodeCount` nodes, or else any one zone.
package struct LossTolerance: Equatable, Sendable {
    package static let zero = LossTolerance(nodeCount: 0, includesZone: false)

    package var nodeCount: Int
    /// Whether a whole zone may be lost. A node without a zone is a zone of its own.
    package var includesZone: Bool

    package init(nodeCount: Int, includesZone: Bool) {
        self.nodeCount = nodeCount
        self.includesZone = includesZone
    }

    /// The further losses that leave a majority of these voters, once the `lost` nodes are gone.
    package init(voters: [PlacementMember], without lost: Set<UInt64> = []) {
        self.init(
            places: voters.indices.map { UInt16($0) }, width: max(1, voters.count), of: voters,
            needing: voters.count / 2 + 1, without: lost)
    }

    /// The losses that replicas and these codes would survive, without computing their tables.
    package init(of members: [PlacementMember], codes: [ErasureCode], accepted: LossTolerance) {
        self.init(
            nodeCount: max(0, min(members.count, PlacementTable.copyCountMax) - 1),
            includesZone: Set(members.zoneNumbers).count > 1)
        for code in codes {
            let limits = FragmentLimits(code, for: members, accepted: accepted)
            let spareCount = max(0, limits.count - code.dataCount)
            nodeCount = min(nodeCount, spareCount / limits.perNode)
            if limits.perZone > spareCount { includesZone = false }
        }
    }

    /// The losses that leave `neededCount` places in each row of a table.
    init(
        places: [UInt16], width: Int, of members: [PlacementMember], needing neededCount: Int,
        without lost: Set<UInt64>
    ) {
        self.init(nodeCount: members.count, includesZone: !members.isEmpty)
        let (zones, isLost) = (members.zoneNumbers, members.map { lost.contains($0.node) })
        for first in stride(from: 0, to: places.count, by: width) {
            var onNode = [Int](repeating: 0, count: members.count)
            var inZone = onNode
            var (spareCount, pairCount, zoneMax) = (-neededCount, 0, 0)
            for slot in first..<first + width where places[slot] != PlacementTable.noOwner {
                let place = Int(places[slot])
                if isLost[place] { continue }
                spareCount += 1
                onNode[place] += 1
                inZone[zones[place]] += 1
                if onNode[place] == 2 { pairCount += 1 }
                zoneMax = max(zoneMax, inZone[zones[place]])
            }
            // No node has more than two places. At worst, the nodes that have two are lost first.
            nodeCount = min(nodeCount, max(0, spareCount / 2, spareCount - pairCount))
            if zoneMax > spareCount { includesZone = false }
        }
    }

    /// Whether this includes every loss that `other` includes.
    package func covers(_ other: LossTolerance) -> Bool { lesser(other) == other }

    /// The losses that both include.
    package func lesser(_ other: LossTolerance) -> LossTolerance {
        LossTolerance(
            nodeCount: min(nodeCount, other.nodeCount),
            includesZone: includesZone && other.includesZone)
    }
}

extension PlacementTable {
    /// The further losses that leave a replica of every chunk, once the `lost` nodes are gone.
    package func tolerance(without lost: Set<UInt64> = []) -> LossTolerance {
        LossTolerance(
            places: places, width: Self.copyCountMax, of: members, needing: 1, without: lost)
    }
}

extension [PlacementMember] {
    /// For each member, the index of the first member in its zone.
    var zoneNumbers: [Int] {
        indices.map { own in firstIndex { $0.zone != nil && $0.zone == self[own].zone } ?? own }
    }
}
