internal import Placement
package import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// Injects faults into storage nodes during a run.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class StorageFaults: @unchecked Sendable {
    package struct Plan {
        /// Machines whose connections to storage nodes may be cut.
        package var peers: [String]
        /// Whether the placement never changes. Garbage is then deleted while users save files.
        package var isPlacementFixed: Bool
        /// Whether the run has no faults, only placement changes.
        package var isCalm = false
        /// Whether disks lose their contents or flip bits.
        package var hasDamage = false
        /// The longest time by which a call to a storage node or its reply is late.
        var callDelayMax = Duration.seconds(2)
        /// The factor by which the pauses between faults are longer than usual.
        var pauseFactor = 1

        package init(peers: [String], isPlacementFixed: Bool) {
            self.peers = peers
            self.isPlacementFixed = isPlacementFixed
        }
    }

    package private(set) var counts: [String: Int] {
        get { machines.counts }
        set { machines.counts = newValue }
    }
    private var changes: PlacementChanges
    private var diskFaults: DiskFaults?
    private let machines: StorageMachines
    private let plan: Plan
    private var random: SeededGenerator
    private var isOver = false
    /// The only node whose disk may be damaged or lost, until the other nodes have repaired the
    /// loss. A new chunk has two replicas, so it survives that.
    private var victim: UInt64
    /// The time of the last damage, by the nodes' clocks.
    private var damaged: UInt64 = 0
    /// A disk with flipped bits has to be scrubbed before its replicas can be trusted.
    private var isToBeVerified = false
    private static let lostCountMax = 2

    package init(_ machines: StorageMachines, _ plan: Plan) {
        self.machines = machines
        self.plan = plan
        changes = PlacementChanges(machines)
        random = machines.simulator.draws(for: "storage faults")
        victim = machines.numbers.randomElement(using: &random) ?? 1
        if !plan.isCalm {
            machines.callFaults.begin(delayMax: plan.callDelayMax)
            diskFaults = DiskFaults(machines) { [weak self] in self?.counts[$0, default: 0] += 1 }
        }
        disturbLater()
    }

    private func disturbLater() {
        let pause = Duration.seconds(plan.isPlacementFixed ? 8 : 2) * plan.pauseFactor
        machines.simulator.schedule(after: random.duration(in: .milliseconds(50)...pause)) {
            [self] in
            guard !isOver else { return }
            disturb()
            disturbLater()
        }
    }

    /// Lets another disk fail once the nodes report that all chunks are fully replicated: an
    /// operator would not remove a second disk earlier.
    package func look(at reports: [UInt64: StorageReport]) {
        let countedCount = reports.values.reduce(0) { $0 + Int($1.partitionCount) }
        guard machines.isPlaced, reports.count == machines.numbers.count,
            countedCount >= PlacementTable.partitionCount,
            reports.values.allSatisfy({ report in
                report.belowTargetCount == 0 && report.lost.isEmpty
                    && (report.partitionCount == 0 || report.checked > damaged)
            }), !isToBeVerified || reports[victim].map({ $0.verified > damaged }) == true
        else { return }
        isToBeVerified = false
        let next = machines.numbers.randomElement(using: &random) ?? victim
        guard next != victim else { return }
        machines.simulator.note(
            "all chunks have their copies; the next disk to fail is that of \(next)")
        counts["storage disks taken in turn", default: 0] += 1
        victim = next
    }

    private func disturb() {
        // Placement changes stay frequent, even if faults are rare.
        let isChange = !plan.isPlacementFixed && random.chance(1 - 1 / Double(plan.pauseFactor))
        if plan.isCalm || isChange {
            if !plan.isPlacementFixed { changePlacement() }
            return
        }
        guard let node = machines.numbers.randomElement(using: &random),
            let machine = machines.machine(node)
        else { return }
        if plan.hasDamage, random.chance(0.15) { return damage() }
        let duration = random.duration(in: .milliseconds(20)...(.seconds(3)))
        let simulator = machines.simulator
        func note(_ fault: String, undo: @escaping () -> Void) {
            counts["storage \(fault)", default: 0] += 1
            simulator.note("\(machine.name): \(fault) for \(duration)")
            simulator.schedule(after: duration, undo)
        }
        switch Int.random(in: 0..<(plan.isPlacementFixed ? 10 : 13), using: &random) {
        case 0..<3:
            note("crash") { [machines] in machines.start(node) }
            machine.crash()
        case 3..<5:
            note("kill") { [machines] in machines.start(node) }
            machine.kill()
        case 5: machine.freeze(for: duration)
        case 6..<8:
            let name = machine.name
            let other = plan.peers.randomElement(using: &random) ?? name
            note("cut") { [machines] in
                machines.network.heal(from: name, to: other)
                machines.network.heal(from: other, to: name)
            }
            machines.network.cut(from: name, to: other)
            if random.chance(0.5) { machines.network.cut(from: other, to: name) }
        case 8:
            // A blackout cuts the power of all storage nodes, so all state that is only in memory
            // is lost.
            note("blackout") { [machines] in machines.numbers.forEach { machines.start($0) } }
            for node in machines.numbers { machines.stop(node) }
        case 9:
            machines.ledger.fullNodes.insert(node)
            note("full") { machine.disk.settings.byteCountMax = DiskSettings().byteCountMax }
            // A nearly full disk accepts removals, and perhaps a few chunks.
            machine.disk.settings.byteCountMax =
                machine.disk.byteCountUsed + random.pick(0, 20_000, 90_000)
        case 10
        where machines.lost.count < Self.lostCountMax && machines.machine(victim) != nil
            && changes.canLoseNode:
            counts["storage node lost", default: 0] += 1
            simulator.note("storage node \(victim) is lost permanently")
            noteDamage()
            isToBeVerified = false
            machines.lose(victim)
            changes.replaceLostNodes()
        default: changePlacement()
        }
    }

    private func changePlacement() {
        if let kind = changes.change(hasOutages: !plan.isCalm) { counts[kind, default: 0] += 1 }
    }

    private func noteDamage() {
        machines.ledger.damagedNodes.insert(victim)
        let clock = machines.machine(victim)?.clock
        damaged = UInt64(clamping: clock?.wallTime().nanosecondsSince1970 ?? 0)
    }

    private func damage() {
        guard machines.machine(victim) != nil else { return }
        noteDamage()
        if random.chance(0.3) {
            counts["storage volume lost", default: 0] += 1
            machines.stop(victim)
            machines.disks[victim]?.loseVolume()
            machines.start(victim)
            // Lost removal records can leave chunks in the index whose space was freed.
            isToBeVerified = true
        } else if random.chance(0.5) {
            counts["storage bit flipped", default: 0] += 1
            machines.disks[victim]?.flipBit()
            isToBeVerified = true
            machines.host(victim)?.run { await $0.maintenance?.verify() }
        } else {
            counts["storage disk emptied", default: 0] += 1
            machines.wipe(victim)
        }
    }

    package func heal() {
        isOver = true
        diskFaults?.heal()
        machines.callFaults.heal()
        machines.network.healAll()
        for node in machines.numbers {
            machines.machine(node)?.disk.settings = DiskSettings()
            machines.start(node)
        }
    }
}
