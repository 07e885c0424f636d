internal import Placement
package import VirtualWorld

/// The storage nodes that a run may use, with their weights and zones.
package struct StorageTopology: Sendable {
    /// The number of nodes, including those that join later.
    private(set) var nodeCount: UInt64 = 6
    /// The number of members that a placement may have.
    private(set) var sizes = 3...4
    /// Whether a placement may have fewer replicas of each chunk than the previous one.
    private(set) var mayShrink = false
    /// The members of the first placement.
    package private(set) var founders: ClosedRange<UInt64> = 1...3
    private var weights: [UInt64: UInt32] = [:]
    private var zones: [UInt64: String] = [:]
    private var zoneCount = 0

    /// Creates a topology of equal nodes without zones.
    package init() {}

    /// Draws a topology whose placements have `limits` members. Most are small, which runs faster.
    package init(limits: ClosedRange<Int>, mayShrink: Bool, using random: inout SeededGenerator) {
        let all = [1...1, 1...3, 1...4, 2...3, 2...4, 3...3, 3...4, 3...4, 3...4, 4...5, 4...8]
        sizes = (all.randomElement(using: &random) ?? sizes).clamped(to: limits)
        self.mayShrink = mayShrink
        nodeCount = UInt64(min(8, sizes.upperBound + 2))
        founders = 1...UInt64(Int.random(in: sizes, using: &random))
        zoneCount = [0, 0, 1, 2, 2, 3, 4].randomElement(using: &random) ?? 0
        let isUneven = random.chance(0.6)
        for node in 1...nodeCount {
            drawZone(of: node, using: &random)
            if isUneven { drawWeight(of: node, using: &random) }
        }
    }

    mutating func drawWeight(of node: UInt64, using random: inout SeededGenerator) {
        weights[node] = [1, 30, 100, 100, 137, 250, 4_000].randomElement(using: &random)
    }

    /// Assigns zones to all nodes, as an operator does who introduces or corrects them.
    mutating func drawZones(using random: inout SeededGenerator) {
        zoneCount = Int.random(in: 2...4, using: &random)
        for node in 1...9 as ClosedRange<UInt64> { drawZone(of: node, using: &random) }
    }

    /// Some nodes have no zone, even if others have one.
    mutating func drawZone(of node: UInt64, using random: inout SeededGenerator) {
        let hasZone = zoneCount > 0 && random.chance(0.85)
        zones[node] = hasZone ? "zone-\(Int.random(in: 1...zoneCount, using: &random))" : nil
    }

    func members(_ nodes: [UInt64]) -> [PlacementMember] {
        nodes.map { PlacementMember(node: $0, weight: weights[$0] ?? 100, zone: zones[$0]) }
    }
}
