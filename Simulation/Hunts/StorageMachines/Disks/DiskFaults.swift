internal import KeyValue
internal import Storage
internal import VirtualWorld

/// Injects the faults of storage disks that must lose no data: errors, power cuts at chosen
/// moments, and the loss of an index. Each run has some of them, on one node at a time.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class DiskFaults: @unchecked Sendable {
    private enum Kind: String, CaseIterable {
        case errors = "disk errors"
        case outage = "disk outage"
        case cutInSync = "power cut in a sync"
        case cutAtAcknowledgement = "power cut at an acknowledgement"
        case lostIndex = "index lost"
        case checkpoint
    }

    /// Counts a fault for the run's report.
    private let count: (String) -> Void
    private let machines: StorageMachines
    private let kinds: [Kind]
    private var random: SeededGenerator
    private var isOver = false

    private var simulator: Simulator { machines.simulator }

    init(_ machines: StorageMachines, count: @escaping (String) -> Void) {
        self.count = count
        self.machines = machines
        var random = machines.simulator.draws(for: "disk faults")
        kinds = Kind.allCases.filter { _ in random.chance(0.5) }
        self.random = random
        disturbLater()
    }

    private func disturbLater() {
        guard let kind = kinds.randomElement(using: &random) else { return }
        simulator.schedule(after: random.duration(in: .zero...(.seconds(5)))) { [self] in
            guard !isOver else { return }
            guard let node = machines.numbers.randomElement(using: &random),
                let disk = machines.disks[node]
            else { return disturbLater() }
            count("storage \(kind.rawValue)")
            simulator.note("\(disk.machine.name): \(kind.rawValue)")
            begin(kind, node, disk)
            let durationMax = Duration.seconds(kind == .outage ? 8 : 3)
            simulator.schedule(after: random.duration(in: .seconds(0.5)...durationMax)) { [self] in
                end(node, disk)
                disturbLater()
            }
        }
    }

    private func begin(_ kind: Kind, _ node: UInt64, _ disk: StorageDisk) {
        switch kind {
        case .errors:
            disk.injector.targets = disk.injector.drawTargets()
            disk.injector.errorProbability = random.pick(0.05, 0.3, 1)
        case .outage: (disk.injector.targets, disk.injector.errorProbability) = ([.file(.write)], 1)
        case .cutInSync:
            disk.machine.disk.interrupt(afterSyncs: random.index(below: 3)) { [weak self] in
                self?.restart(node)
            }
        case .cutAtAcknowledgement:
            let delay = random.duration(in: .zero...(.microseconds(20)))
            disk.whenChunkIndexed = { [weak self] in
                self?.simulator.schedule(after: delay) { self?.restart(node) }
            }
        case .lostIndex:
            restart(node)
            disk.device.wipe()
        case .checkpoint: machines.host(node)?.run { await $0.checkpoint() }
        }
    }

    private func end(_ node: UInt64, _ disk: StorageDisk) {
        disk.machine.disk.interrupt(nil)
        disk.whenChunkIndexed = nil
        guard disk.injector.errorProbability > 0 else { return }
        disk.injector.errorProbability = 0
        // An operator restarts a node whose disk was taken out of service.
        machines.host(node)?.run { [self] in
            if await $0.probeDisk() { restartFailed(node) }
        }
    }

    private func restartFailed(_ node: UInt64) {
        count("storage disk out of service")
        simulator.schedule(after: .zero) { [self] in restart(node) }
    }

    private func restart(_ node: UInt64) {
        if random.chance(0.7) { machines.stop(node) } else { machines.machine(node)?.kill() }
        machines.startSoon(node)
    }

    func heal() {
        isOver = true
        for (node, disk) in machines.disks.sorted(by: { $0.key < $1.key }) { end(node, disk) }
    }
}

extension StorageHost {
    fileprivate func checkpoint() async {
        guard let storage else { return }
        try? await storage.checkpoint()
    }

    /// Returns whether the disk is out of service.
    fileprivate func probeDisk() async -> Bool {
        guard let storage else { return false }
        await storage.probeDisk()
        return await storage.diskFailure != nil
    }
}
