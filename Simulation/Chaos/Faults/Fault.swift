internal import RandomDraws

/// A reversible fault of a cluster's nodes.
enum Fault: String, CaseIterable, Sendable {
    case kill
    case stop
    case pause
    /// Empties the disk with the node's replicas. Its name and certificate stay. No other node is
    /// wiped until this one votes in all groups again, so that committed data survives.
    case wipe
    /// Kills all nodes at once, as a power failure does.
    case killAll = "kill-all"
    /// Partitions the node from the others in both directions. Needs network namespaces.
    case part
    /// Drops all packets to the node. Needs network namespaces.
    case deafen
    /// Drops all packets from the node. Needs network namespaces.
    case mute
    /// Partitions two nodes from each other, but not from the rest. Needs network namespaces.
    case split

    var needsLab: Bool {
        switch self {
        case .kill, .stop, .pause, .wipe, .killAll: false
        case .part, .deafen, .mute, .split: true
        }
    }

    /// How often this fault is chosen, relative to the others. The weights add up to a little over
    /// a hundred.
    var weight: Int {
        switch self {
        case .kill: 30
        case .pause: 20
        case .stop: 10
        case .wipe: 8
        case .killAll: 3
        case .part: 12
        case .deafen, .mute, .split: 8
        }
    }

    static func draw(_ draws: inout SeededRandom, inLab: Bool) -> Fault {
        let possible = allCases.filter { inLab || !$0.needsLab }
        var dice = draws.below(possible.reduce(0) { $0 + $1.weight })
        for fault in possible {
            dice -= fault.weight
            if dice < 0 { return fault }
        }
        return .kill
    }
}
