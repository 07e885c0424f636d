internal import Crypto
internal import KeyValue
internal import Placement
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// Disturbs a `TierSimulation`. The steps of a conversion take milliseconds, so most faults wait for
/// a step, hold its message back, and strike meanwhile.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class TierFaults: @unchecked Sendable {
    enum Step: CaseIterable {
        case digest, list, read, write, condemn, confirm, remove, delete
        case listObjects, getObject, putObject, deleteObject
        /// A question to the shards.
        case references
    }

    private enum Strike: CaseIterable {
        case nothing, crashOfCaller, crashOfHolder, upload, deletion, read, policy, placement,
            damage
    }

    private(set) var isActive = false
    /// Whether a disk of the victim is unmounted, or fails.
    private(set) var hasFaultyDisk = false
    /// Overrides the effect on a call.
    var interception: ((ObservedCall) -> CallFaults.Effect?)?
    /// Until when each node hears nothing from the control group.
    var isolatedUntil: [UInt64: Instant] = [:]
    var outages: [StepOutage] = []
    unowned let run: TierSimulation
    private var random: SeededGenerator
    private var changes: PlacementChanges
    private var traps: [Step: Strike] = [:]
    /// Users' reads of these forms are delayed, to let a conversion overtake the read.
    private var slowReads: [Digest: (code: ErasureCode?, until: Instant)] = [:]

    private let movesPartitions: Bool
    private let storeFaultProbability: Double

    private var machines: StorageMachines { run.machines }
    private var simulator: Simulator { run.simulator }

    init(_ run: TierSimulation) {
        self.run = run
        random = run.simulator.draws(for: "tier faults")
        changes = PlacementChanges(run.machines)
        movesPartitions = random.chance(0.6)
        storeFaultProbability = random.pick(0, 0.02, 0.1)
    }

    func begin() {
        repeating(within: .seconds(random.pick(8, 16))) { $0.changePolicy() }
        repeating(within: .seconds(random.pick(10, 25))) { $0.changePlacement() }
        guard !run.isCalm else { return }
        isActive = true
        if random.chance(0.4) { machines.callFaults.begin(delayMax: .seconds(2)) }
        machines.network.settings.breakProbability = random.pick(0, 0, 0.002)
        repeating(within: .seconds(random.pick(5, 15, 40))) { $0.disturb() }
        repeating(within: .seconds(8)) { $0.harmVictim() }
        repeating(within: .seconds(random.pick(10, 60))) { faults in
            faults.interrupt(Self.conversionSteps + Self.coldSteps)
            faults.run.cold.bucket?.latePutProbability = 0.2
        }
        let strikes = Strike.allCases.filter { _ in random.chance(0.6) }
        repeating(within: .seconds(random.pick(0.5, 1.5, 3))) { faults in
            let steps = Step.allCases + [.read, .condemn, .confirm, .remove]
            faults.traps[steps[faults.random.index(below: steps.count)]] = strikes.randomElement(
                using: &faults.random)
        }
    }

    func heal() {
        (isActive, isolatedUntil, outages) = (false, [:], [])
        run.cold.bucket?.latePutProbability = 0
        simulator.note("the faults end")
        machines.callFaults.heal()
        machines.network.settings = NetworkSettings()
        machines.network.healAll()
        run.cold.bucket?.isDown = false
        repairDisks()
        for node in machines.numbers { machines.start(node) }
        if !machines.view.mayCode { machines.setCoding(machines.view.code) }
    }

    private func repeating(within pauseMax: Duration, _ body: @escaping (TierFaults) -> Void) {
        simulator.schedule(after: random.duration(in: .zero...pauseMax)) { [self] in
            guard run.areUsersActive else { return }
            body(self)
            repeating(within: pauseMax, body)
        }
    }

    private func drawDuration() -> Duration {
        random.duration(in: .milliseconds(50)...(.seconds(random.pick(0.5, 4))))
    }

    // MARK: Aimed faults

    func effect(on call: ObservedCall) -> CallFaults.Effect? {
        if call.caller == TierGateway.node { return run.gateway.effect(on: call) }
        if let effect = call.step.flatMap({ outage(of: $0, at: call.holder) }) { return effect }
        guard isActive else { return interception?(call) }
        guard !call.isFromUser else {
            guard case .read = call.call, let slow = slowReads[call.ids[0]],
                slow.code == call.holder.code, simulator.now < slow.until
            else { return nil }
            return .lateCall(slow.until - simulator.now)
        }
        return call.step.flatMap {
            effect(at: $0, of: call.ids.first, by: call.caller, call.holder)
        }
    }

    /// `holder` is nil for a request to the cold store.
    func effect(at step: Step, of id: Digest?, by caller: UInt64, _ holder: Holder? = nil)
        -> CallFaults.Effect?
    {
        if caller == TierGateway.node { return run.gateway.effect(at: step) }
        if holder == nil, let effect = outage(of: step) { return effect }
        guard isActive else { return nil }
        let isUnlucky = holder == nil && random.chance(storeFaultProbability)
        let isExposed =
            step == .confirm && holder != nil && holder?.node == run.victim && random.chance(0.1)
        guard
            let strike = traps.removeValue(forKey: step)
                ?? (isUnlucky ? .nothing : isExposed ? .damage : nil)
        else { return nil }
        let delay = drawDuration()
        let effect: CallFaults.Effect =
            switch strike {
            case .nothing:
                random.pick(.refusal, .lostReply, .abandonedCall(delay), .lateCall(delay))
            case .read, .damage: .lateCall(.milliseconds(300))
            case .crashOfCaller, .crashOfHolder: .lateReply(.zero)
            default:
                random.pick(
                    .lateCall(delay), .lateCall(delay), .lateReply(delay), .abandonedCall(delay))
            }
        run.note(
            "fault at step \(step)",
            "of \(id?.short ?? "") from s\(caller) to \(holder?.description ?? "the store"): \(strike), \(effect)"
        )
        simulator.schedule(after: random.duration(in: .zero...(.milliseconds(2)))) { [self] in
            if isActive { carryOut(strike, id ?? run.names[0], caller, holder) }
        }
        return effect
    }

    private func carryOut(_ strike: Strike, _ id: Digest, _ caller: UInt64, _ holder: Holder?) {
        switch strike {
        case .nothing: break
        case .crashOfCaller: restart(caller)
        case .crashOfHolder: restart(holder?.node ?? caller)
        case .upload: run.save([id], sendsAll: random.chance(0.5))
        case .deletion:
            run.delete(id)
            simulator.schedule(after: drawDuration()) { [self] in if isActive { run.save([id]) } }
        case .read:
            slowReads[id] = (holder?.code, simulator.now + .seconds(1.5))
            run.read(id, random.pick(.download, .verified))
        case .policy, .placement:
            // The caller continues under the old epoch, beside the new collector.
            if random.chance(0.5) { isolatedUntil[caller] = simulator.now + drawDuration() }
            if strike == .policy { changePolicy() } else { changePlacement() }
        case .damage:
            if let holder, holder.node == run.victim { damage(id, holder) }
        }
    }

    // MARK: Operators

    private func changePolicy() {
        if isActive, random.chance(0.3), let node = machines.numbers.randomElement(using: &random) {
            isolatedUntil[node] = simulator.now + .seconds(4)
        }
        if run.cold.bucket != nil, random.chance(0.1) { return run.cold.verify() }
        if run.neverCodes || random.chance(run.cold.isAccepting ? 0.4 : 0.2) {
            return run.cold.toggle()
        }
        let isOff = machines.view.code != nil && random.chance(0.5)
        machines.setCoding(
            isOff ? nil : ErasureCode.allCases.randomElement(using: &random),
            mayCode: isOff || random.chance(0.9))
    }

    private func changePlacement() {
        guard movesPartitions else { return }
        if machines.isPlaced, random.chance(0.4), machines.undoPlacement() {
            run.count("placement change undone")
        } else if let kind = changes.change(hasOutages: false) {
            run.count(kind)
        }
        // A new holder must cope with old holders that are silent, down or behind.
        if isActive, random.chance(0.4) { withholdLists() }
        if isActive, random.chance(0.4) { interrupt(Self.takeoverSteps) }
        for node in machines.numbers.shuffled(using: &random).prefix(
            isActive ? random.pick(0, 0, 1, 2, 3) : 0)
        {
            if random.chance(0.3) {
                restart(node)
            } else {
                isolatedUntil[node] = simulator.now + .seconds(3)
            }
        }
        simulator.schedule(after: drawDuration()) { [self] in
            if run.areUsersActive { run.save(Array(run.names.shuffled(using: &random).prefix(3))) }
        }
    }

    // MARK: Machines

    private func restart(_ node: UInt64) {
        if random.chance(0.6) { machines.stop(node) } else { machines.machine(node)?.kill() }
        simulator.schedule(after: drawDuration()) { [self] in if isActive { machines.start(node) } }
    }

    private func disturb() {
        let nodes = machines.numbers.shuffled(using: &random)
        let (node, duration) = (nodes[0], drawDuration())
        func begin(_ fault: String, undo: @escaping () -> Void = {}) {
            run.note(fault, "at s\(node) for \(duration)")
            simulator.schedule(after: duration, undo)
        }
        switch random.index(below: 8) {
        case 0: machines.machine(node)?.freeze(for: duration)
        case 1:
            begin("cut") { [machines] in machines.network.heal(from: "s\(node)", to: "s\(nodes[1])")
            }
            machines.network.cut(from: "s\(node)", to: "s\(nodes[1])")
        case 2:
            begin("site down")
            let members = machines.topology.members(nodes)
            for member in members where member.zone == members[0].zone { restart(member.node) }
        case 3:
            begin("index lost")
            restart(node)
            run.disks(of: node).randomElement(using: &random)?.device.wipe()
        case 4, 5:
            let disk = run.disks(of: node).randomElement(using: &random)
            begin("disk full") { disk?.isFull = false }
            disk?.isFull = true
        case 6:
            begin("cold store down") { [bucket = run.cold.bucket] in bucket?.isDown = false }
            run.cold.bucket?.isDown = true
        default: restart(node)
        }
    }

    // MARK: Losses

    private func harmVictim() {
        guard let node = run.victim, let base = machines.disks[node],
            let disk = run.disks(of: node).randomElement(using: &random)
        else { return }
        // A hanging disk returns by itself, and its node then runs on for a while.
        let hangEnd = run.disks(of: node).compactMap(\.hangsUntil).max()
        if let hangEnd, simulator.now < hangEnd + .seconds(2) { return }
        guard !hasFaultyDisk else { return repairDisks() }
        switch random.index(below: 15) {
        case 0 where movesPartitions && changes.canLoseNode: lose([node])
        case 1, 2: wipe([disk])
        case 3..<8 where run.disks(of: node).count > 1:
            (hasFaultyDisk, run.ledger.unreliableNode) = (true, node)
            if random.chance(0.5) { disk.failsSyncs = true } else { disk.isMounted = false }
            run.note(
                disk.isMounted ? "disk failing" : "disk unmounted", "\(disk.number) of s\(node)")
            if !disk.isMounted { restart(node) }
        case 9..<12:
            (hasFaultyDisk, run.ledger.unreliableNode) = (true, node)
            run.note("disk hanging", "\(disk.number) of s\(node)")
            disk.hangsUntil = simulator.now + .seconds(random.pick(5, 6, 7))
        case 8:
            (hasFaultyDisk, run.ledger.unreliableNode) = (true, node)
            run.note("disk errors", "at s\(node)")
            base.injector.targets = base.injector.drawTargets()
            base.injector.errorProbability = random.pick(0.02, 0.2)
        default:
            for (id, holder) in run.ledger.pieces(at: node) where random.chance(0.3) {
                damage(id, holder)
            }
        }
    }

    private func repairDisks() {
        guard hasFaultyDisk, let node = run.victim else { return }
        hasFaultyDisk = false
        restart(node)
        machines.disks[node]?.injector.errorProbability = 0
        for disk in run.disks(of: node) {
            (disk.isMounted, disk.failsSyncs, disk.hangsUntil) = (true, false, nil)
        }
    }

    func damage(_ id: Digest, _ holder: Holder) {
        let piece = run.ledger[id, holder]
        guard machines.runningNodes[holder.node] != nil, piece.held.isNow,
            piece.durableAt < simulator.now
        else { return }
        run.note("piece damaged", "\(holder) of \(id.short)")
        run.ledger[id, holder].isDamaged = true
        for (number, row) in piece.rows {
            run.disks(of: holder.node)[number].damage(row.place, holder.kind)
        }
        run.ledger[id].excused.set(true, at: simulator.now)
        run.ledger.refresh(id, holder)
    }

    func wipe(_ disks: [TierDisk]) {
        for disk in disks {
            run.note("disk replaced", "\(disk.number) of s\(disk.node)")
            machines.stop(disk.node)
            run.ledger.excuseChunks(at: disk.node)
            disk.wipe()
            for (id, holder) in run.ledger.pieces(at: disk.node) {
                run.ledger[id, holder].rows[disk.number] = nil
                run.ledger.refresh(id, holder)
            }
        }
        for disk in disks { machines.start(disk.node) }
    }

    func lose(_ nodes: [UInt64]) {
        for node in nodes {
            run.note("node lost", "s\(node)")
            machines.lose(node)
            run.ledger.excuseChunks(at: node)
            run.ledger.adopt([], of: node)
        }
        run.ledger.unreliableNode = nil
        changes.replaceLostNodes()
        machines.publishPlacement()
    }
}
