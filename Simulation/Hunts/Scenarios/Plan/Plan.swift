package import Servers
package import VirtualWorld
internal import World

/// The cluster, callers, probabilities and scheduled faults of one run. The same plan always gives
/// the same run.
package struct Plan: Equatable, Sendable {
    /// Seeds all random choices during the run: delays, faults, and callers' requests.
    package var seed: UInt64
    package var nodeCount = 3
    /// Whether whole servers run, with users and an operator who make use of `features`. Such a plan
    /// has no clients, and needs none of the settings for groups.
    package var hasServers = false
    package var features: Set<Feature> = []
    /// How many of the cluster's nodes, counted from the last, are witnesses (voters without data)
    /// in all groups.
    package var witnessCount = 0
    /// Additional nodes that belong to no group at first.
    package var spareCount = 0
    /// How many nodes, from the first one, start with a release that supports only the first format
    /// version.
    package var oldCount = 0
    package var groupCount = 1
    /// Whether the Raft groups are shards with drives instead of key-value maps.
    package var hasDrives = false
    /// Whether a control group runs beside the shards and moves slots between them. The last caller
    /// sends it commands.
    package var hasMoves = false
    /// Whether the first node creates the cluster alone, and the nodes manage group memberships
    /// themselves. Requires `hasMoves`.
    package var isSelfManaged = false
    /// Whether shards are added and removed automatically. Requires `isSelfManaged`.
    package var hasAutomaticShards = false
    /// Whether the disks of all nodes are encrypted.
    package var isEncrypted = false
    /// The number of keys in each group.
    package var keyCount = 3
    /// The minimum size of a value. Large values cause early log compaction, and snapshots of many
    /// pieces.
    package var valueByteCount = 0
    /// Leaders serve reads under leases. Clocks then drift no further than leases allow.
    package var usesLeases = false
    /// One element per caller: its maximum number of operations.
    package var clients: [Int] = []
    package var network = NetworkSettings()
    package var disk = DiskSettings()
    /// The scheduled faults, sorted by time.
    package var faults: [Fault] = []
    /// The time at which all faults end: partitions, random faults, slowness and full disks.
    package var healAt: Duration = .seconds(12)
    /// The time at which callers stop sending new requests.
    package var stopAt: Duration = .seconds(22)
    /// The time by which the cluster has to be idle.
    package var endAt: Duration = .seconds(34)

    package init(seed: UInt64) {
        self.seed = seed
    }

    /// The numbers of the groups that hold maps or drives.
    package var groupNumbers: [UInt64] {
        (0..<groupCount).map { UInt64($0) + (hasMoves ? 1 : 7) }
    }

    /// Whether the plan rolls a group back to an earlier state. If so, each group has three nodes
    /// of its own.
    package var hasSetbacks: Bool { faults.contains { $0.kind == .setBack } }

    var hasWrongDates: Bool { faults.contains { $0.kind == .wrongDate } }

    /// How long callers send requests while the cluster is healthy.
    package var workingTime: Duration {
        let pauses = faults.filter { $0.kind == .pause }.map { $0.at + $0.duration }
        return stopAt - max(healAt, pauses.max() ?? .zero)
    }

    /// A shorter version of the plan, for trying many seeds. Faults come four times as fast. Plans
    /// with group rollbacks or self-managed memberships keep more time. Plans that interrupt
    /// snapshots only end earlier, because a member needs time to fall behind.
    package var brief: Plan {
        if hasServers { return self }
        var plan = self
        if faults.contains(where: { $0.kind == .interruptSnapshot }) {
            (plan.healAt, plan.stopAt, plan.endAt) = (.seconds(6), .seconds(7), .seconds(19))
            plan.faults = faults.filter { $0.at < .seconds(6) }
            return plan
        }
        for place in faults.indices {
            plan.faults[place].at = (faults[place].at / 4).roundedToMicroseconds
            plan.faults[place].duration = (faults[place].duration / 2).roundedToMicroseconds
        }
        plan.healAt = .seconds(3)
        plan.stopAt = .seconds(5)
        plan.endAt = .seconds(17)
        if hasSetbacks {
            plan.healAt = .seconds(8)
            plan.stopAt = .seconds(11)
            plan.endAt = .seconds(23)
        }
        if isSelfManaged {
            plan.healAt = .seconds(8)
            plan.stopAt = .seconds(10)
            plan.endAt = .seconds(hasAutomaticShards ? 50 : 30)
        }
        return plan
    }

    /// The random faults, each with its probability per opportunity. Plans are written and shrunk
    /// by these names; a new fault is a new line here.
    package static let dice: [(name: String, path: any WritableKeyPath<Plan, Double> & Sendable)] =
        [
            ("loss", \.network.lossProbability),
            ("double", \.network.doubleProbability),
            ("late", \.network.lateProbability),
            ("break", \.network.breakProbability),
            ("stall", \.disk.stallProbability),
            ("sync-error", \.disk.syncErrorProbability),
            ("read-error", \.disk.readErrorProbability),
            ("write-error", \.disk.writeErrorProbability),
            ("crash-at-write", \.disk.crashProbability),
            ("rot", \.disk.rotProbability),
        ]

    /// Adds random faults of these kinds until the cluster is healed, one every `interval` on
    /// average. With `victims`, each fault hits one of these nodes.
    mutating func add(
        _ kinds: [Fault.Kind], every interval: Duration, to victims: [Int] = [],
        _ random: inout SeededGenerator
    ) {
        var time: Duration = .zero
        while true {
            time += random.duration(in: .zero...(interval * 2)).roundedToMicroseconds
            guard time < healAt, let kind = kinds.randomElement(using: &random) else { break }
            var fault = Fault.draw(
                kind, at: time, nodeCount: nodeCount + spareCount, &random)
            if let victim = victims.randomElement(using: &random) { fault.nodes = [victim] }
            faults.append(fault)
        }
        sortFaults()
    }

    /// Removes the faults that make a wall clock leap ahead, except those of one node.
    mutating func keepFirstLeaper() {
        let leaper = faults.first { $0.kind == .leap }?.nodes
        faults.removeAll { $0.kind == .leap && $0.nodes != leaper }
    }

    /// Whether sessions may expire. If several nodes' clocks leap ahead by hours, the agreed date
    /// may leap too. A group that is rolled back also forgets its recent sessions.
    var mayExpireSessions: Bool {
        hasSetbacks || hasWrongDates
            || Set(faults.filter { $0.kind == .leap }.flatMap(\.nodes)).count > 1
    }

    /// A random minority: nodes that may be lost permanently without losing data.
    func minority(_ random: inout SeededGenerator) -> [Int] {
        Array((1...nodeCount).shuffled(using: &random).prefix((nodeCount - 1) / 2))
    }

    /// A stable sort by time.
    mutating func sortFaults() {
        faults = faults.enumerated()
            .sorted { ($0.element.at, $0.offset) < ($1.element.at, $1.offset) }
            .map(\.element)
    }
}

extension Duration {
    /// Keeps random durations short in a plan's text.
    var roundedToMicroseconds: Duration { .microseconds(nanoseconds / 1000) }
}
