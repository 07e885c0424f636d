internal import Cluster
internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import Servers
internal import Sync
internal import SyncDevices
internal import VirtualWorld
internal import World

/// Three devices of one account, which sync a folder through the cluster's gateways. The folder is
/// their own, or shared with them. `SyncHunt` supplies the users, the faults of the devices, and the
/// checkers. Beside them, the clients of a `TeamFolder` work in another drive.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SimulatedSyncDevices: @unchecked Sendable {
    let gateways: SyncGateways
    /// The account of the devices.
    let account: UInt64
    private let plan: Plan
    private let team: TeamFolder
    private let drive: UInt64
    private var random: SeededGenerator
    private var hunt: SyncHunt?
    private var folder: ItemID?
    /// The faults of the server that the hunt wants at present.
    private var faults: Set<HuntPlan.Fault> = []
    private var isInjecting = false
    /// Whether a rollback has taken the folder or a device, so that no convergence is owed.
    private var isVoid = false

    /// How long after the end of all faults the devices are expected to converge.
    private static let recoveryTime = Duration.seconds(4)
    private static let patience = 300
    private static let fullQuota: UInt64 = 100

    private var cluster: SimulatedCluster { gateways.cluster }
    private var simulator: Simulator { cluster.simulator }
    private var shards: ShardChecker { cluster.record.shards }
    private var owner: UInt64 { shards.owner(of: drive) }

    init(_ plan: Plan, _ cluster: SimulatedCluster, _ storage: SimulatedStorageNodes) {
        self.plan = plan
        gateways = SyncGateways(cluster, storage)
        team = TeamFolder(plan, gateways)
        let shards = cluster.record.shards
        drive = shards.drives[0]
        random = cluster.simulator.draws(for: "sync devices")
        let isShared = plan.hasSetbacks ? false : random.chance(0.4)
        account = shards.owner(of: shards.drives[isShared ? 1 : 0])
    }

    var answeredCount: Int { gateways.answeredCount }

    var flaw: String? {
        guard team.flaw == nil, !isVoid else { return team.flaw }
        return hunt?.world.flaw ?? (hunt?.isFinished == true ? nil : "the devices never finish")
            ?? (team.isFinished ? nil : "the clients of the team's folder never finish")
    }

    /// Opens the shards, and then lets the devices and the other clients begin.
    func begin() {
        cluster.whenSetBack = { [unowned self] in didSetBack() }
        openShards { [self] in
            team.begin()
            createFolder()
        }
    }

    private func openShards(then next: @escaping @Sendable () -> Void) {
        let homes = shards.homes
        gateways.insist(as: owner) { gateway, _ in
            for home in Set(homes.values).sorted() {
                let slots = homes.filter { $0.value == home }.keys.sorted()
                let open = OpenSlots(first: slots[0], slotCount: UInt32(slots.count))
                _ = try await gateway.node.groups.command(
                    group: home, encoded(DriveCommand(body: .openSlots(open))),
                    until: gateway.node.lane.clock.now() + .seconds(3))
            }
        } then: {
            next()
        }
    }

    /// Lets time pass until the devices have converged.
    func finish() {
        team.isStopping = true
        for _ in 0..<Self.patience {
            if team.flaw != nil || team.isFinished && (isVoid || hunt?.isFinished == true) { break }
            simulator.run(for: .seconds(1))
        }
        guard let coverage = hunt?.coverage else { return }
        if coverage[.converged] > 0 { cluster.record.coverage.note(.syncConverged) }
        if coverage[.conflictedCopy] > 0 { cluster.record.coverage.note(.syncConflictedCopy) }
        if coverage[.mergedText] > 0 { cluster.record.coverage.note(.syncMergedText) }
    }

    func end() { hunt.take()?.world.end() }

    private func createFolder() {
        let user = gateways.storage.accounts.caller(account)
        gateways.insist(as: owner) { gateway, caller in
            let files = gateway.files
            let folder = try await files.createFolder(
                "synced", in: .root(of: caller.drive), for: caller.keyed("folder", at: gateway))
            if user.account != caller.account {
                _ = try await files.share(folder.id, with: [user.name], as: .editor, for: caller)
            }
            var devices: [String: UInt64] = [:]
            for name in ["A", "B", "C"] {
                devices[name] = try await files.registerDevice(
                    name, kind: "desktop", system: nil, for: user.keyed(name, at: gateway))
            }
            return (folder.id, devices)
        } then: { [self] (found: (folder: ItemID, devices: [String: UInt64])) in
            startHunt(in: found.folder, found.devices)
        }
    }

    private func startHunt(in folder: ItemID, _ ids: [String: UInt64]) {
        self.folder = folder
        // Pages are mostly short, so that users change the folder between them.
        let pageSize = [1, 2, 5, 100].randomElement(using: &random)!
        let world = SyncWorld(simulator) { [unowned self] device in
            ClusterConnection(
                from: device, id: ids[device.name]!, to: folder, pageSize: pageSize, through: self)
        }
        for device in world.devices {
            device.settings.device.id = "\(ids[device.name]!)"
            device.settings.longPollTime = .seconds(5)
        }
        let hunt = SyncHunt(drawHuntPlan(), in: world)
        hunt.setServerFault = { [unowned self] fault, isOn in
            if isOn { faults.insert(fault) } else { faults.remove(fault) }
            injectFaults()
        }
        hunt.isServerHealthy = { [unowned self] in
            injectFaults()
            return !isInjecting && !cluster.isPaused
                && cluster.healedAt.map { simulator.now > $0 + Self.recoveryTime } ?? false
        }
        self.hunt = hunt
        hunt.start()
    }

    private func drawHuntPlan() -> HuntPlan {
        var hunt = HuntPlan(seed: plan.seed)
        hunt.phaseCount = 1
        hunt.stepCount = Int(plan.healAt / .milliseconds(60))
        hunt.pauseMax = .milliseconds(500)
        hunt.quietTime = nil
        // Each second costs the cluster's events.
        hunt.faults.removeAll { $0 == .slowNetwork || $0 == .people || $0 == .shares }
        hunt.faults += [.smallChunks, .fullQuota, .lostRights].filter { _ in random.chance(0.4) }
        if hunt.faults.contains(.lostRights) { hunt.sharing = .together }
        if plan.hasSetbacks { hunt.allowRewinds() }
        if shards.limits.changeCountMax <= 30, random.chance(0.5) {
            hunt.burstCount = Int(shards.limits.changeCountMax) + 1
        }
        return hunt
    }

    // MARK: Faults of the server

    /// Changes the quota and the share until the drive has the faults that the hunt wants.
    private func injectFaults() {
        guard !isInjecting, let folder, let model = shards.model(of: drive) else { return }
        let user = gateways.storage.accounts.caller(account)
        let quota = faults.contains(.fullQuota) ? Self.fullQuota : user.quota
        let isViewer = model.items[folder.number]?.grants.first?.role == .viewer
        let changesRole = account != owner && isViewer != faults.contains(.lostRights)
        let changesQuota = model.byteCountMax != quota
        guard changesRole || changesQuota else { return }
        isInjecting = true
        gateways.serve(as: owner) { [drive] gateway, caller in
            if changesQuota { try await gateway.setQuota(quota, of: drive) }
            guard changesRole else { return }
            _ = try await gateway.files.share(
                folder, with: [user.name], as: isViewer ? .editor : .viewer, for: caller)
        } answer: { [self] _ in
            simulator.schedule(after: .milliseconds(20)) { [self] in
                isInjecting = false
                injectFaults()
            }
        }
    }

    private func didSetBack() {
        team.setBackCount += 1
        // The rollback may even have undone the opening of the shard.
        guard let folder else { return openShards {} }
        let model = shards.model(of: drive)
        isVoid = model?.items[folder.number] == nil || model?.devices.count != 3
        hunt?.world.note("the server is rewound")
        hunt?.world.writeOffDestroyedLines()
    }
}

extension SimulatedSyncDevices: SyncTransport {
    func serve<Answer: Sendable>(
        key: String?, _ request: @escaping @Sendable (Files, Caller) async throws -> Answer,
        answer: @escaping (Result<Answer, any Error>) -> Void
    ) {
        gateways.serve(as: account, key: key, { try await request($0.files, $1) }, answer: answer)
    }

    func note(_ event: ClusterConnection.Event) {
        switch event {
        case .changeRefused: cluster.record.coverage.note(.syncChangeRefused)
        case .commitLookedUp: cluster.record.coverage.note(.syncCommitLookedUp)
        case .feedTooOld: cluster.record.coverage.note(.syncFeedTooOld)
        }
    }
}
