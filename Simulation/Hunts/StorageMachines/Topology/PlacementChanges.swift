internal import Placement
internal import Storage
internal import VirtualWorld

/// Changes the placement as an operator does: adds, drains and replaces nodes, and changes their
/// weights and zones.
struct PlacementChanges {
    private let machines: StorageMachines
    private var random: SeededGenerator
    /// The probability that a change is made while another one is unfinished.
    private let impatience: Double

    init(_ machines: StorageMachines) {
        self.machines = machines
        random = machines.simulator.draws(for: "placement changes")
        impatience = random.chance(0.5) ? 1 : 0.2
    }

    /// The nodes that aren't lost, including those that have never started.
    private var nodesLeft: [UInt64] {
        (1...machines.topology.nodeCount).filter { !machines.lost.contains($0) }
    }

    private var sizes: ClosedRange<Int> {
        let (topology, view) = (machines.topology, machines.view)
        let copyCount = max(view.current.copyCount, view.next?.copyCount ?? 0)
        let least = max(topology.sizes.lowerBound, topology.mayShrink ? 1 : copyCount)
        return least...max(least, topology.sizes.upperBound)
    }

    /// Whether enough nodes are left for a placement after one more is lost.
    var canLoseNode: Bool { nodesLeft.count > sizes.lowerBound && sizes.lowerBound > 1 }

    func replaceLostNodes() {
        let members = machines.view.current.members.map(\.node)
        let nodes = nodesLeft.filter(members.contains) + nodesLeft.filter { !members.contains($0) }
        machines.place(on: nodes.prefix(max(sizes.lowerBound, members.count - 1)).sorted())
    }

    /// Returns the kind of change, or nil if it made none. With `hasOutages`, a node may be down
    /// for a long time while it is drained.
    mutating func change(hasOutages: Bool) -> String? {
        guard machines.isPlaced || random.chance(impatience) else { return nil }
        let (left, sizes) = (nodesLeft.shuffled(using: &random), sizes)
        let present = machines.view.current.members.map(\.node)
        var (members, others) = (
            left.filter(present.contains), left.filter { !present.contains($0) }
        )
        guard members.count >= sizes.lowerBound else {
            replaceLostNodes()
            return nil
        }
        var kind = "placement change"
        switch Int.random(in: 0..<10, using: &random) {
        case 0:
            kind = "weight changed"
            machines.topology.drawWeight(of: members[0], using: &random)
        case 1:
            kind = "zone changed"
            machines.topology.drawZone(of: members[0], using: &random)
        case 2..<5 where members.count + others.count > sizes.lowerBound:
            kind = "node drained"
            let node = members.removeFirst()
            if members.count < sizes.lowerBound { members.append(others.removeFirst()) }
            if hasOutages, random.chance(0.5) { stop(node) }
        case 5..<7 where others.count >= sizes.lowerBound:
            kind = "all nodes replaced"
            members = Array(others.prefix(sizes.upperBound))
        default: members = Array(left.prefix(Int.random(in: sizes, using: &random)))
        }
        if !machines.isPlaced { kind = "placement change given up" }
        machines.place(on: members.sorted())
        return kind
    }

    private mutating func stop(_ node: UInt64) {
        machines.stop(node)
        let outage = random.duration(in: .seconds(3)...(.seconds(15)))
        machines.simulator.schedule(after: outage) { [machines] in machines.start(node) }
    }
}
