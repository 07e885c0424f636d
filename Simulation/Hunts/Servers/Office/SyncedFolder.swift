internal import Assembly
internal import Drive
internal import Files
internal import Identity
internal import Schema
internal import StorageMachines
internal import Sync
internal import SyncDevices
internal import VirtualWorld

/// Three devices sync a folder, which is their user's or shared with that user. `SyncHunt` supplies
/// their users, faults and checkers.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SyncedFolder: @unchecked Sendable {
    let hunt: SyncHunt
    private let office: Office
    private let user: Person
    private let owner: Person
    private let folder: ItemID
    /// The faults of the server that the hunt wants, and those that are in force.
    private var (wanted, injected): (Set<HuntPlan.Fault>, Set<HuntPlan.Fault>?) = ([], [])

    private static let quota: UInt64 = 1 << 30

    init(in office: Office, maySetBack: Bool) async throws {
        let user = try await office.createOtherAccount("dan", quota: Self.quota)
        owner =
            office.chance(0.6)
            ? user : try await office.createOtherAccount("eve", quota: Self.quota)
        let folder = try await office.send(as: owner, writes: true) {
            try await $0.files.createFolder("synced", in: .root(of: $1.drive), for: $1).id
        }
        (self.office, self.user, self.folder) = (office, user, folder)
        var ids: [String: UInt64] = [:]
        for name in ["A", "B", "C"] {
            ids[name] = try await office.send(as: user, writes: true) {
                try await $0.files.feed.registerDevice(name, kind: "desktop", system: nil, for: $1)
            }
        }
        // Pages are mostly short, so that users change the folder between them.
        let pageSize = office.cluster.random.pick(1, 2, 5, 100)
        let world = SyncWorld(office.cluster.simulator) {
            ClusterConnection(
                from: $0, id: ids[$0.name] ?? 0, to: folder, pageSize: pageSize, as: user,
                in: office)
        }
        for device in world.devices {
            device.settings.device.id = "\(ids[device.name] ?? 0)"
            device.settings.longPollTime = .seconds(5)
        }
        hunt = SyncHunt(Self.drawPlan(office, maySetBack: maySetBack), in: world)
        hunt.setServerFault = { [unowned self] fault, isOn in
            if isOn { wanted.insert(fault) } else { wanted.remove(fault) }
        }
        hunt.isServerHealthy = { [unowned self] in self.office.isAtRest && injected == wanted }
        try await inject([])
    }

    private static func drawPlan(_ office: Office, maySetBack: Bool) -> HuntPlan {
        var plan = HuntPlan(seed: office.cluster.simulator.seed)
        (plan.phaseCount, plan.stepCount, plan.quietTime) = (
            1, office.cluster.random.pick(40, 200), nil
        )
        plan.pauseMax = .seconds(100) / plan.stepCount
        plan.faults.removeAll { [.slowNetwork, .people, .shares].contains($0) }
        plan.faults += [.smallChunks, .fullQuota, .lostRights].filter { _ in office.chance(0.4) }
        if plan.faults.contains(.lostRights) { plan.sharing = .together }
        if maySetBack { plan.allowRewinds() }
        let feedLength = office.cluster.limits.drive.changeCountMax
        if feedLength <= 30, office.chance(0.5) { plan.burstCount = Int(feedLength) + 1 }
        return plan
    }

    /// Returns when the devices have converged, which they must once the cluster is at rest.
    func run() async throws {
        hunt.start()
        var setBackCount = 0
        while !hunt.isFinished {
            await office.cluster.sleep(.milliseconds(100))
            guard injected != wanted || setBackCount != office.setBackCount else { continue }
            setBackCount = office.setBackCount
            try await inject(wanted)
        }
        if let flaw = hunt.world.flaw { office.cluster.fail(.data, "sync: \(flaw)") }
        office.cluster.count("synced folders")
    }

    private func inject(_ faults: Set<HuntPlan.Fault>) async throws {
        injected = nil
        let drive = KnownDrive(owner.name, folder.drive, keeper: owner)
        let quota = faults.contains(.fullQuota) ? 100 : Self.quota
        // After a rollback the account may have another quota than its drive, for a moment.
        await office.changeQuota(of: drive, to: quota)
        await office.wait {
            guard try await office.row(of: drive)?.byteCountMax != quota else { return nil }
            await office.changeQuota(of: drive, to: quota)
            return "the synced drive lacks its new quota"
        }
        if owner !== user {
            let role: Role = faults.contains(.lostRights) ? .viewer : .editor
            _ = try? await office.send(as: owner, writes: true) { [folder, user] in
                try await $0.files.sharing.share(folder, with: [user.name], as: role, for: $1)
            }
        }
        injected = faults
    }
}
