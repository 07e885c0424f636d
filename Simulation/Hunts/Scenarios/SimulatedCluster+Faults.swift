internal import KeyValue
internal import Raft
internal import Replication
internal import VirtualWorld
internal import World

// The faults that a plan injects into nodes and their disks.
extension SimulatedCluster {
    /// Cuts the node's power. A process that is already down keeps its planned restart time.
    func crash(_ node: Node, for downtime: Duration) {
        if node.machine.isUp { node.downtime = downtime }
        node.machine.crash()
    }

    func crash(_ node: Node, after delay: Duration, for downtime: Duration) {
        simulator.schedule(after: delay) { [self] in crash(node, for: downtime) }
    }

    func kill(_ node: Node, for downtime: Duration) {
        guard node.machine.isUp else { return }
        node.downtime = downtime
        node.machine.kill()
    }

    /// Kills the process during a sync, which leaves its writes in the page cache. The power then
    /// fails after `syncCount` syncs of the next process.
    func kill(_ node: Node, for downtime: Duration, thenCrashAfterSyncs syncCount: Int) {
        let disk = node.machine.disk
        disk.interrupt { [self] in
            kill(node, for: downtime)
            disk.interrupt(afterSyncs: syncCount) { [self] in crash(node, for: downtime) }
        }
    }

    func rotState(of node: Node, rowCount: Int) {
        for _ in 0..<rowCount {
            damage(.unreadable, node, in: .all)
        }
    }

    /// Deletes a segment file from the middle of the node's journal. A missing first or last
    /// segment could be obsolete or never created, and so can't be detected. So the fault waits
    /// until there are three.
    func loseSegment(_ node: Node, for downtime: Duration) {
        let disk = node.machine.disk
        let names = ((try? disk.list("journal")) ?? []).filter { !$0.hasPrefix("spare") }.sorted()
        guard let name = names.dropFirst().dropLast().randomElement(using: &node.random) else {
            return continueFault(after: .milliseconds(50)) { [self] in
                loseSegment(node, for: downtime)
            }
        }
        kill(node, for: downtime)
        simulator.note("disk of \(node.machine.name) loses journal/\(name)")
        try? disk.remove("journal/\(name)")
        try? disk.syncFolder("journal")
    }

    func damageSegment(_ node: Node, _ choice: Int, for downtime: Duration) {
        crash(node, for: downtime)
        let disk = node.machine.disk
        guard let name = (try? disk.list("journal"))?.sorted().randomElement(using: &node.random),
            var bytes = disk.content(of: "journal/\(name)"), !bytes.isEmpty
        else { return }
        switch choice {
        case 0: bytes = []
        case 1: bytes.removeLast(Int.random(in: 1...bytes.count, using: &node.random))
        default:
            bytes[0] ^= 1
            // The header of an encrypted file has a second copy.
            if node.machine.isEncrypted, bytes.count > 2048 { bytes[2048] ^= 1 }
        }
        simulator.note("disk of \(node.machine.name) damages journal/\(name): \(bytes.count) bytes")
        disk.setContent(of: "journal/\(name)", to: bytes)
    }

    /// Corrupts only rows that callers don't read. Damage that passes checksums is served until a
    /// comparison of digests finds it.
    func rotSilently(_ node: Node) {
        guard let group = groupNumbers.randomElement(using: &node.random) else { return }
        let rows = GroupKeys(group: group).machineRows(from: SimulatedClient.ballast)
        record.ledger.excuse(node.id)
        damage(.silent, node, in: rows)
    }

    private func damage(_ rot: InMemoryDisk.CorruptionKind, _ node: Node, in range: KeyRange) {
        let key = node.device.damage(rot, in: range) {
            Int.random(in: 0..<$0, using: &node.random)
        }
        if let key { simulator.note("store of \(node.machine.name): \(key) goes bad, \(rot)") }
    }

    /// Copies the machine's disks now, and later restarts it from that copy. Before the restart,
    /// its peers have to learn of newer writes, and in a blackout have to persist that. Otherwise
    /// no node could detect the rollback.
    func rollBack(_ node: Node, for downtime: Duration, isBlackout: Bool = false) {
        guard let host = node.host, !node.isNew else { return }
        let copy = DiskSnapshot(node, isBlackout: isBlackout)
        host.enter { copy.sequence = $0.sequence }
        wait(copy, for: downtime, until: simulator.now + .seconds(6))
    }

    private func wait(_ copy: DiskSnapshot, for downtime: Duration, until deadline: Instant) {
        let others = nodes.filter { $0 !== copy.node }
        copy.heardCount = 0
        for other in others {
            other.host?.enter { host in
                let heard =
                    copy.isBlackout
                    ? host.lastSavedSequence(from: copy.node.id)
                    : host.lastReportedSequence(from: copy.node.id)
                // Count only journal batches that are certainly newer than the disk copy. One batch
                // may have been in progress during the copy.
                if let sequence = copy.sequence, heard > sequence + 1 { copy.heardCount += 1 }
            }
        }
        simulator.schedule(after: .milliseconds(20)) { [self] in
            guard simulator.now < deadline, copy.node.incarnation == copy.incarnation else {
                return
            }
            guard copy.heardCount == others.count, copy.node.machine.isUp else {
                return wait(copy, for: downtime, until: deadline)
            }
            for node in copy.isBlackout ? nodes : [copy.node] { crash(node, for: downtime) }
            copy.node.machine.disk.restore(copy.disk)
            copy.node.device.restore(copy.device)
        }
    }

    /// A copy of a node's disks. `@unchecked Sendable`: the whole simulation runs on one thread.
    private final class DiskSnapshot: @unchecked Sendable {
        let node: Node
        let incarnation: Incarnation
        let disk: VirtualDisk.Image
        let device: InMemoryDisk.Image
        /// An upper bound on the sequence number of the last journal batch in the disk copy.
        var sequence: UInt64?
        var heardCount = 0
        let isBlackout: Bool

        init(_ node: Node, isBlackout: Bool) {
            self.isBlackout = isBlackout
            self.node = node
            incarnation = node.incarnation
            disk = node.machine.disk.image
            device = node.device.image
        }
    }

    /// Damages the whole store, so that it fails to open or fails on writes.
    func breakStore(of node: Node, _ damage: StoreDamage, for downtime: Duration) {
        simulator.note("store of \(node.machine.name) is damaged, seen \(damage)")
        node.storeDamage = damage
        if damage == .whenOpened { crash(node, for: downtime) }
    }

    func lie(_ node: Node, about duration: Duration, for downtime: Duration) {
        node.machine.disk.settings.lieDuration = duration
        simulator.schedule(after: duration) { [self] in
            crash(node, for: downtime)
            node.machine.disk.settings.lieDuration = .zero
        }
    }

    func pause(for duration: Duration) {
        pausedUntil = max(pausedUntil, simulator.now + duration)
    }

    /// The machine comes back with empty disks and a new incarnation.
    func wipe(_ node: Node, for downtime: Duration) {
        crash(node, for: downtime)
        node.machine.disk.wipe()
        node.device.wipe()
        node.storeDamage = nil
        node.incarnation = Incarnation(node.random.next() | 1)
        node.isNew = true
        if memberships != nil { node.founds = [:] }
    }

    /// The node is asked to stop, and does so as cleanly as it can.
    func stop(_ node: Node, for downtime: Duration) {
        guard let process = node.machine.process else { return }
        node.host?.enter { [self] host in
            host.stop { [self] in
                simulator.schedule(at: simulator.time) { [self] in
                    guard node.machine.process === process else { return }
                    stopCount += 1
                    kill(node, for: downtime)
                }
            }
        }
    }

    /// Upgrades the node's release. This takes effect at its next start, at the latest.
    func upgrade(_ node: Node, for downtime: Duration) {
        node.versions = Self.releases.new
        stop(node, for: downtime)
    }

    /// The node is gone, and not expected back.
    func lose(_ node: Node) {
        node.isLost = true
        record.ledger.cast(out: node.id)
        node.machine.crash()
    }

    func find(_ node: Node) {
        node.isLost = false
        if !node.machine.isUp { boot(node) }
    }

    /// Ends all ongoing faults.
    func heal() {
        simulator.note("all faults are healed")
        healedAt = simulator.now
        record.isMended = true
        network.healAll()
        let delay = network.settings.delay
        network.settings = NetworkSettings()
        network.settings.delay = delay
        for node in nodes {
            node.machine.disk.settings = DiskSettings()
            node.machine.disk.interrupt(nil)
            node.machine.slowness = 1
        }
        if !hasHonestDisks, memberships == nil { admin.restoreLostReplicas() }
    }
}
