internal import VirtualWorld

/// A named family of faults. Each seed generates its own plan within it.
package enum Scenario: String, CaseIterable, Sendable {
    case calm
    case crashes
    case network
    case disks
    case rot
    case liars
    case full
    case wipes
    case rollbacks
    case groups
    case members
    case quorum
    case setbacks
    case witnesses
    case idle
    case drives
    case moves
    case reconcilers
    case snapshots
    case crowd
    case leases
    case swarm
    case backups
    case upgrades
    case files
    case traps
    case sync
    case sharing
    case alone
    case dates
    case servers

    package var summary: String {
        switch self {
        case .servers:
            "Whole servers with users and an operator, under partitions, crashes and other faults."
        case .calm: "Nothing goes wrong."
        case .files:
            "Whole servers, whose users upload, read and copy files in every way."
        case .crashes:
            "Machines lose power, also in the middle of a write or soon after a process was killed."
        case .network: "Messages are lost, doubled and late; nodes are cut off."
        case .disks: "Disks stall and syncs fail."
        case .rot: "What lies on the disks of a minority goes bad, seen or unseen; machines crash."
        case .liars: "The disks of a minority lose, misdirect and forget what they said was done."
        case .full: "One, some or all disks are full, while machines crash."
        case .wipes: "Machines of a minority come back with empty disks, while others crash."
        case .rollbacks:
            "The disks of one node go back in time, alone or while all are down; links are cut."
        case .groups: "Groups are founded and removed, with a share of all other troubles."
        case .members: "Members join, leave and hand over, with a share of all other troubles."
        case .quorum: "Most members of all groups are lost permanently, or for a long time."
        case .setbacks:
            "Shards lose most members, and what only these had, while people share files."
        case .witnesses: "One member has no data; machines lose power, and nodes are cut off."
        case .idle:
            "Callers fall silent, and then states go bad, and disks are full for a while."
        case .drives: "Many people work on the drives of a few shards, with all other troubles."
        case .moves:
            "Drives move between shards while people work on them, with all other troubles."
        case .reconcilers:
            "Nodes join, go, die and lose their disks, shards come and go, with other troubles."
        case .snapshots: "Members fall behind, and go down in the middle of catching up."
        case .crowd: "More callers than there is room for, while nodes are cut off."
        case .leases: "Leaders read by their leases, and stand still, hand over, or are cut off."
        case .backups:
            "Backups are taken of maps and drives, with all other troubles, and clocks that differ."
        case .upgrades:
            "Nodes are upgraded to a next release one by one, with a share of all other troubles."
        case .traps: "Entries crash the state machine, and the operator skips them; machines crash."
        case .sync: "Whole servers, with sync devices and hostile sync clients."
        case .sharing:
            "Whole servers, whose users share, list, search and follow small files."
        case .alone: "The only node's store or its second copy goes bad, and the node crashes."
        case .dates:
            "The clocks of one or three nodes are hours or years off, until they are corrected."
        case .swarm: "Some of everything, differently with each seed."
        }
    }

    /// Whether all other kinds of faults are mixed in, each for half of the seeds.
    private var isMixed: Bool {
        self == .swarm || self == .groups || self == .members || self == .quorum
            || self == .drives || self == .moves || self == .reconcilers || self == .backups
            || self == .upgrades
    }

    private var mayUseLeases: Bool {
        switch self {
        case .crashes, .network, .members, .witnesses, .snapshots, .crowd, .leases, .swarm:
            true
        case .calm, .disks, .rot, .liars, .full, .wipes, .rollbacks, .groups, .quorum, .setbacks,
            .idle, .drives, .moves, .reconcilers, .backups, .upgrades, .files, .traps,
            .sync, .sharing, .alone, .dates, .servers:
            false
        }
    }

    /// Whether the scenario runs whole servers.
    package var hasServers: Bool { [.servers, .files, .sync, .sharing].contains(self) }

    /// The plan for a seed.
    package func plan(seed: UInt64, _ servers: ServerPlans = ServerPlans()) -> Plan {
        guard !hasServers else { return servers.plan(seed: seed, of: self) }
        var plan = drawPlan(seed: seed)
        plan.isEncrypted = Machine.encrypts(seed: seed)
        return plan
    }

    private func drawPlan(seed: UInt64) -> Plan {
        var random = SeededGenerator(seed: seed, for: "plan")
        var plan = Plan(seed: seed)
        plan.clients = Array(repeating: 1000, count: 4)
        func draws(_ scenario: Scenario) -> Bool {
            self == scenario || isMixed && random.chance(0.5)
        }
        /// Returns `probability` half of the time, and zero otherwise.
        func die(_ probability: Double) -> Double { random.chance(0.5) ? probability : 0 }
        if self == .swarm {
            if random.chance(0.25) { plan.nodeCount = 5 }
            if random.chance(0.5) { plan.groupCount = Int.random(in: 2...4, using: &random) }
        }
        if self == .drives {
            plan.hasDrives = true
            plan.groupCount = Int.random(in: 1...2, using: &random)
        }
        if self == .backups {
            plan.hasDrives = random.chance(0.7)
            plan.groupCount = Int.random(in: 2...3, using: &random)
            plan.add([.backup], every: .milliseconds(1500), &random)
            plan.add([.drift, .jump], every: .seconds(2), &random)
        }
        if self == .moves {
            plan.hasDrives = true
            plan.hasMoves = true
            plan.groupCount = Int.random(in: 2...3, using: &random)
        }
        if self == .setbacks {
            plan.hasDrives = true
            plan.groupCount = 2
            plan.nodeCount = 6
            plan.faults.append(.draw(.setBack, at: .seconds(4), nodeCount: 6, &random))
            plan.network.lossProbability = die(0.05)
            plan.network.doubleProbability = die(0.05)
            plan.healAt = .seconds(16)
            plan.stopAt = .seconds(24)
            plan.endAt = .seconds(36)
        }
        if self == .dates {
            plan.nodeCount = random.chance(0.5) ? 1 : 3
            plan.groupCount = Int.random(in: 1...3, using: &random)
            plan.add([.wrongDate], every: .seconds(3), &random)
            plan.add([.crash, .stop, .blackout, .isolate], every: .seconds(4), &random)
        }
        if self == .upgrades { plan.addUpgrades(&random) }
        if self == .traps { plan.addTraps(&random) }
        if self == .reconcilers {
            plan.hasDrives = true
            plan.hasMoves = true
            plan.isSelfManaged = true
            plan.nodeCount = 1
            plan.spareCount = Int.random(in: 4...7, using: &random)
            // Lengthen the run, because each change to a node takes a few seconds.
            plan.healAt = .seconds(24)
            plan.stopAt = .seconds(34)
            plan.hasAutomaticShards = plan.seed % 7 < 3
            // Shards are removed only some time after the last node has left.
            plan.endAt = .seconds(plan.hasAutomaticShards ? 75 : 60)
        }
        // Don't create groups in runs with drives, because a new group would hold a key-value map
        // instead of a shard.
        if self != .quorum, !plan.hasDrives, draws(.groups) {
            plan.spareCount = 2
            let interval = random.duration(in: .milliseconds(300)...(.seconds(3)))
            plan.add([.found, .found, .remove], every: interval, &random)
        }
        if self == .quorum {
            // Add spare nodes to replace lost members. The operator makes no other changes in this
            // scenario.
            plan.spareCount = 2
            plan.groupCount = Int.random(in: 1...3, using: &random)
            if random.chance(0.3) { plan.nodeCount = 5 }
            var loss = Fault(at: .seconds(3), .lose)
            loss.amount = Int.random(in: 0...999, using: &random)
            plan.faults.append(loss)
        } else if self != .reconcilers, draws(.members) {
            plan.spareCount = 2
            let interval = random.duration(in: .milliseconds(300)...(.seconds(3)))
            plan.add([.reshape, .reshape, .transfer, .stop], every: interval, &random)
        }
        if self == .witnesses {
            if random.chance(0.25) { plan.nodeCount = 5 }
            plan.groupCount = Int.random(in: 1...2, using: &random)
            plan.witnessCount = 1
            plan.network.lossProbability = die(0.05)
            let interval = random.duration(in: .milliseconds(500)...(.seconds(3)))
            plan.add([.crash, .kill, .blackout, .cut, .isolate, .mute], every: interval, &random)
        }
        if draws(.crashes) {
            let interval = random.duration(in: .milliseconds(500)...(.seconds(4)))
            plan.add(
                [.crash, .crash, .relapse, .kill, .kill, .stop, .blackout], every: interval,
                &random)
            plan.disk.crashProbability = die(0.002)
        }
        if draws(.network) {
            plan.network.lossProbability = die(0.05)
            plan.network.doubleProbability = die(0.05)
            plan.network.lateProbability = die(0.05)
            plan.network.breakProbability = random.chance(0.3) ? 0.002 : 0
            let interval = random.duration(in: .milliseconds(500)...(.seconds(4)))
            plan.add([.cut, .cutOneWay, .isolate, .isolate, .mute], every: interval, &random)
        }
        if draws(.disks) {
            plan.disk.stallProbability = die(0.002)
            plan.disk.syncErrorProbability = die(0.001)
            if random.chance(0.5) { plan.add([.stall], every: .seconds(3), &random) }
            if self == .disks { plan.groupCount = Int.random(in: 1...4, using: &random) }
        }
        plan.addDamage(self, &random)
        if self == .snapshots { plan.addCatchingUp(&random) }
        if self == .crowd {
            plan.clients = Array(
                repeating: 80, count: Int.random(in: 16...48, using: &random))
            plan.groupCount = Int.random(in: 1...2, using: &random)
            let interval = random.duration(in: .milliseconds(500)...(.seconds(2)))
            plan.add([.isolate, .mute, .cut, .kill, .transfer], every: interval, &random)
        }
        if self == .swarm {
            if random.chance(0.5) { plan.add([.drift, .jump], every: .seconds(3), &random) }
            if random.chance(0.25) { plan.add([.slow, .freeze], every: .seconds(3), &random) }
            if random.chance(0.2) {
                plan.add([.leap], every: .seconds(2), &random)
                // Sometimes let only one node's clock jump ahead, which must have no effect.
                if random.chance(0.5) { plan.keepFirstLeaper() }
            }
        }
        if self != .calm {
            plan.valueByteCount = [0, 0, 100, 400].randomElement(using: &random) ?? 0
        }
        if self == .snapshots || self == .crowd || self == .traps { plan.valueByteCount = 400 }
        if self == .leases { plan.addDepositions(&random) }
        if mayUseLeases, self == .leases || random.chance(0.4) {
            plan.usesLeases = true
            plan.add([.drift], every: .seconds(1), &random)
        }
        if isMixed || self == .crashes || self == .disks || self == .witnesses {
            plan.addRareWindows(&random)
        }
        return plan
    }
}

extension Plan {
    /// Adds two faults of one node in quick succession, which independent draws seldom produce.
    fileprivate mutating func addRareWindows(_ random: inout SeededGenerator) {
        for kind in [Fault.Kind.killThenCrash, .fillThenCrash] where random.chance(0.3) {
            add([kind], every: .seconds(3), &random)
        }
    }

    /// Isolates one member after another until it needs a snapshot. During the snapshot, it or the
    /// sender goes down, or another member takes the lead.
    fileprivate mutating func addCatchingUp(_ random: inout SeededGenerator) {
        var time: Duration = .seconds(1)
        while time < healAt - .seconds(3) {
            var cut = Fault.draw(.isolate, at: time, nodeCount: nodeCount, &random)
            cut.duration =
                random.duration(in: .milliseconds(800)...(.seconds(2)))
                .roundedToMicroseconds
            faults.append(cut)
            for kind in [Fault.Kind.interruptSnapshot, .interruptInstallation]
            where random.chance(0.6) {
                faults.append(.draw(kind, at: time, nodeCount: nodeCount, &random))
            }
            time += cut.duration
            for _ in 0..<Int.random(in: 1...3, using: &random) {
                let at = time + random.duration(in: .zero...(.milliseconds(700)))
                let kinds: [Fault.Kind] = [.crash, .kill, .transfer]
                var fault = Fault.draw(
                    kinds.randomElement(using: &random) ?? .crash, at: at.roundedToMicroseconds,
                    nodeCount: nodeCount, &random)
                if fault.kind != .transfer {
                    fault.duration =
                        random.duration(in: .milliseconds(5)...(.milliseconds(400)))
                        .roundedToMicroseconds
                    if random.chance(0.5) { fault.nodes = cut.nodes }
                }
                faults.append(fault)
            }
            time += .milliseconds(1500)
        }
        sortFaults()
    }

    /// Adds one fault that makes operations crash the state machine, while machines also crash.
    /// Backups are taken or members change meanwhile.
    fileprivate mutating func addTraps(_ random: inout SeededGenerator) {
        groupCount = Int.random(in: 1...2, using: &random)
        let at = random.duration(in: .seconds(2)...(.seconds(5))).roundedToMicroseconds
        faults.append(.draw(.poison, at: at, nodeCount: nodeCount, &random))
        add([.crash, .kill, .stop, .isolate], every: .seconds(3), &random)
        switch seed % 3 {
        case 0: add([.backup], every: .milliseconds(700), &random)
        case 1:
            spareCount = 2
            add([.reshape], every: .seconds(3), &random)
        default: break
        }
    }

    /// Some nodes lack the next release at first, and most of them are upgraded.
    fileprivate mutating func addUpgrades(_ random: inout SeededGenerator) {
        oldCount = Int.random(in: 1...nodeCount, using: &random)
        for node in 1...oldCount where random.chance(0.9) {
            let at = random.duration(in: .seconds(1)...(healAt - .seconds(2))).roundedToMicroseconds
            var fault = Fault.draw(.upgrade, at: at, nodeCount: nodeCount, &random)
            fault.nodes = [node]
            faults.append(fault)
        }
        sortFaults()
    }

    /// Repeatedly replaces leaders without their knowledge: while they are paused, while their
    /// answers are late, or right after they have started a leadership transfer.
    fileprivate mutating func addDepositions(_ random: inout SeededGenerator) {
        keyCount = 1
        network.lateProbability = random.chance(0.5) ? 0.1 : 0
        var time: Duration = .seconds(1)
        while time < healAt - .seconds(3) {
            var cut = Fault.draw(.isolate, at: time, nodeCount: nodeCount, &random)
            let duration = random.duration(in: .milliseconds(600)...(.seconds(2)))
            cut.duration = duration.roundedToMicroseconds
            if random.chance(0.6) {
                var freeze = Fault(at: time, .freeze)
                freeze.nodes = cut.nodes
                freeze.duration = cut.duration
                faults.append(freeze)
                // Start the network cut later than the pause, and make it longer. The node may then
                // get late answers, and may answer requests before it hears from other members.
                cut.at += .milliseconds(Int.random(in: 0...300, using: &random))
                cut.duration += .milliseconds(Int.random(in: 0...400, using: &random))
            } else {
                let delay = random.duration(in: .zero...(.milliseconds(4))).roundedToMicroseconds
                var transfer = Fault.draw(
                    .transfer, at: time - delay, nodeCount: nodeCount, &random)
                if transfer.nodes == cut.nodes { transfer.nodes = [cut.nodes[0] % nodeCount + 1] }
                faults.append(transfer)
            }
            faults.append(cut)
            time += cut.duration + .milliseconds(Int.random(in: 200...1200, using: &random))
        }
        sortFaults()
    }

    /// Damages the data of a fixed minority only, so that a quorum keeps an intact copy of all
    /// data.
    fileprivate mutating func addDamage(_ scenario: Scenario, _ random: inout SeededGenerator) {
        let interval = random.duration(in: .milliseconds(300)...(.seconds(3)))
        switch scenario {
        case .rot:
            if random.chance(0.25) { nodeCount = 5 }
            if random.chance(0.5) { groupCount = 2 }
            let kinds: [Fault.Kind] = [
                .rotLog, .rotLog, .rotSnapshots, .rotState, .rotSilently, .breakStore,
                .loseSegment, .damageSegment,
            ]
            let picked = kinds.filter { _ in random.chance(0.6) }
            add(picked.isEmpty ? kinds : picked, every: interval, to: minority(&random), &random)
            if random.chance(0.7) { add([.crash, .kill], every: .seconds(2), &random) }
            if random.chance(0.3) { add([.isolate, .cut], every: .seconds(3), &random) }
        case .liars:
            if random.chance(0.25) { nodeCount = 5 }
            add(
                [.loseWrite, .misdirect, .lie, .lie], every: interval * 2,
                to: [Int.random(in: 1...nodeCount, using: &random)], &random)
        case .full:
            if random.chance(0.5) { groupCount = 2 }
            if random.chance(0.4) {
                faults.append(Fault(at: .seconds(4), .strand))
                return
            }
            if random.chance(0.3) {
                // All disks fill up at once, for a while.
                for node in 1...nodeCount {
                    var fault = Fault(at: .seconds(3), .fill)
                    fault.nodes = [node]
                    fault.duration = .seconds(4)
                    faults.append(fault)
                }
            }
            add([.fill], every: interval, &random)
            if random.chance(0.5) { add([.crash, .kill], every: .seconds(2), &random) }
        case .idle: addSilence(&random)
        case .alone:
            // Two copies survive one fault, or any number in the same copy.
            nodeCount = 1
            groupCount = Int.random(in: 1...3, using: &random)
            add(
                random.chance(0.8) ? [.rotState, .breakStore] : [.rotSnapshots], every: .seconds(4),
                &random)
            add([.crash, .kill, .stop], every: .seconds(3), &random)
        case .wipes:
            if random.chance(0.25) { nodeCount = 5 }
            let victims = minority(&random)
            add([.wipe], every: interval * 3, to: victims, &random)
            let others = (1...nodeCount).filter { !victims.contains($0) }
            if random.chance(0.5) {
                add([.crash, .kill], every: .seconds(3), to: others, &random)
            }
        case .rollbacks:
            if random.chance(0.25) { nodeCount = 5 }
            if random.chance(0.5) { groupCount = 2 }
            add(
                [.rollback, .rollbackInBlackout], every: interval,
                to: [Int.random(in: 1...nodeCount, using: &random)], &random)
            add([.cut, .cut, .cutOneWay], every: .seconds(1), &random)
        default: break
        }
    }

    /// Adds disk faults while callers are silent, so that only timers can make a quiet group notice
    /// them. Callers return during the faults, or not at all. In that case the cluster has to
    /// repair itself without requests.
    private mutating func addSilence(_ random: inout SeededGenerator) {
        groupCount = Int.random(in: 1...4, using: &random)
        // Sometimes run a single node, whose idle groups have no peer that could wake them.
        if random.chance(0.3) { nodeCount = 1 }
        var pause = Fault(at: .seconds(5), .pause)
        pause.duration =
            random.chance(0.5) ? .seconds(60) : random.duration(in: .seconds(4)...(.seconds(8)))
        if nodeCount > 1, random.chance(0.7) {
            add([.rotState, .rotSilently], every: .seconds(2), to: minority(&random), &random)
        }
        if random.chance(0.5) {
            for node in 1...nodeCount {
                var fault = Fault(at: .milliseconds(5200), .fill)
                fault.nodes = [node]
                fault.duration =
                    random.duration(in: .seconds(1)...(.seconds(5)))
                    .roundedToMicroseconds
                faults.append(fault)
            }
        }
        if random.chance(0.3) { add([.crash, .kill], every: .seconds(4), &random) }
        pause.duration = pause.duration.roundedToMicroseconds
        faults.append(pause)
        sortFaults()
    }
}
