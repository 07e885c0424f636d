internal import Reconcile
internal import Sync
internal import VirtualWorld

extension SyncHunt {
    private static let ignoreRules = [
        "a", "b/", "/b", "*.txt", "a/*", "a/**", "**/a/b", "[!b-z]", "[[:alpha:]]\r", "\\a  ",
        "?\n!b",
    ]

    /// Turns on the faults that strike by probability during a whole phase.
    func beginLastingFaults() {
        for device in world.devices {
            let network = device.network
            if plan.has(.diskErrors) { device.diskErrorRate = 0.01 }
            if plan.has(.lostMessages) {
                device.network.lostRequestRate = 0.04
                device.network.lostAnswerRate = 0.08
                device.network.lateRequestRate = 0.04
                world.model?.interruptionRate = 0.1
            }
            repairs.append { [world] in
                device.diskErrorRate = 0
                device.network = network
                world.model?.interruptionRate = 0
            }
        }
    }

    /// Ends the latest fault, or begins one that the plan allows.
    func injectFault(on device: Device) {
        if repairs.count > world.devices.count, random.chance(0.5) { return repairs.removeLast()() }
        guard let fault = plan.faults.randomElement(using: &random) else { return }
        switch fault {
        case .kills: if random.chance(0.5) { device.kill() } else { device.stop() }
        case .powerCuts: device.cutPower()
        case .overflows: device.disk.overflow()
        case .wrongClocks:
            device.clock.wallOffset = random.duration(in: .seconds(-200_000) ... .seconds(200_000))
            device.note("has a clock that is off by \(device.clock.wallOffset)")
        case .offline: hold("\(device.name) is offline") { device.network.isOffline = $0 }
        case .fullDisk:
            let isStateAffected = random.chance(0.5)
            hold("\(device.name) has a full disk") {
                device.disk.isFull = $0
                device.database.isFull = $0 && isStateAffected
            }
        case .unreadableItems:
            let items = device.disk.top.descendants.filter(\.isVisible)
            guard let item = items.randomElement(using: &random) else { return }
            hold("\(device.name) can't read \(item.path)") { item.isUnreadable = $0 }
        case .unmounts:
            // A disk that is in use can't be unmounted, and a first run would take the empty folder.
            guard !device.isRunning, device.status?.isUpToDate == true, !plan.mayRejoin,
                device.openFiles.allSatisfy({ $0.inode == nil })
            else { return }
            hold("\(device.name) has its disk unmounted") {
                if $0 { device.disk.unmount() } else { device.disk.mount() }
            }
        case .lostState:
            device.kill()
            device.note("loses its state")
            world.writeOffOldVersions(on: device)
            if random.chance(0.5) {
                device.database.erase()
            } else {
                device.database.isDamaged = true
            }
        case .pauses:
            command(random.chance(0.6) ? .pause : .resume, on: device)
        case .exclusions:
            let folders = device.disk.top.descendants.filter { $0.isVisible && $0.kind == .folder }
            guard let path = folders.randomElement(using: &random)?.path else { return }
            let excludes = random.chance(0.7)
            guard !device.isRunning || device.process?.job == .watch else { return }
            device.lastExcluded = excludes ? path : nil
            command(excludes ? .exclude(path: path) : .include(path: path), on: device)
        case .ignoreRules:
            let user = world.devices[0].user
            guard world.devices[0].disk.isMounted else { return }
            let rule = Self.ignoreRules.randomElement(using: &random)!
            hold("\(rule) is ignored") {
                if $0 {
                    user.write(".cairnignore", rule + "\n")
                } else {
                    user.delete(".cairnignore")
                }
            }
        case .massDeletions: command(.confirm, on: device)
        case .rejoinCommands: if device.disk.isMounted { command(.rejoin, on: device) }
        case .restoredDevices: backUpOrRestore(device)
        case .people: changeRights(of: device)
        case .fullQuota where world.model == nil, .lostRights where world.model == nil:
            hold("the server has the fault \(fault)") { [unowned self] in setServerFault(fault, $0)
            }
        default: if let server = world.model { injectFault(fault, on: server) }
        }
    }

    /// Changes rights or the quota just before a request of the device.
    func injectServerFault(at device: Device) {
        if plan.has(.people), random.chance(0.7) { return changeRights(of: device) }
        if plan.has(.fullQuota), let server = world.model { injectFault(.fullQuota, on: server) }
    }

    /// The first device is the owner's. The others lose rights on a drive or a folder, or regain them.
    private func changeRights(of device: Device) {
        if !restrictions.isEmpty, random.chance(0.3) { return restrictions.removeLast()() }
        guard device !== world.devices[0], let drive = world.drives.randomElement(using: &random)
        else { return }
        let folders = drive.ids(below: ModelServer.root).filter {
            drive.item($0).item.kind == .folder
        }
        let id = (folders + [ModelServer.root]).randomElement(using: &random)!
        let mayHide = id != ModelServer.root || drive === world.team
        let role: ModelServer.Role = mayHide && random.chance(0.5) ? .hidden : .viewer
        let text =
            "\(device.name) has the role \(role) on \(drive === world.team ? "team" : "")/\(drive.path(of: id))"
        world.note(text)
        drive.setRole(role, of: device, on: id)
        restrictions.append { [world] in
            world.note("no longer: \(text)")
            drive.setRole(nil, of: device, on: id)
        }
    }

    private func command(_ command: SyncCommand, on device: Device) {
        if !device.isRunning {
            device.start(.once, after: [command])
        } else if device.process?.job == .watch {
            device.note("is told to \(command)")
            device.settle(after: [command])
        }
    }

    private func backUpOrRestore(_ device: Device) {
        guard let backup = backups[device.name] else {
            // Without a marker in the backup, the engine would rightly stop.
            guard device.engineFiles.count == 1, device.status?.isUpToDate == true,
                device.openFiles.allSatisfy({ $0.inode == nil })
            else { return }
            // A snapshot can't hold two names that are equal in NFC.
            guard device.snapshot.count == device.disk.top.descendants.count(where: \.isVisible)
            else { return }
            device.note("is backed up")
            backups[device.name] = device.backUp()
            return
        }
        let parts = Int.random(in: 1...3, using: &random)
        device.restore(backup, folder: parts & 1 != 0, state: parts & 2 != 0)
    }

    private func injectFault(_ fault: HuntPlan.Fault, on server: ModelServer) {
        switch fault {
        case .fullQuota:
            let (drive, quota) = (
                world.drives.randomElement(using: &random)!,
                [0, 100, 400].randomElement(using: &random)!
            )
            hold("the quota is full") { drive.quota = $0 ? quota : .max }
        case .lostRights: hold("the folder is read-only") { server.isWritable = !$0 }
        case .truncatedFeed:
            world.note("the feed is truncated")
            for drive in world.drives { drive.truncateFeed() }
        case .droppedVersions:
            world.note("old versions are dropped")
            server.dropOldVersions()
        case .leavingFolders:
            guard let id = server.ids(below: ModelServer.root).randomElement(using: &random) else {
                return
            }
            hold("\(server.path(of: id)) is outside the synced folder") {
                server.move(
                    id, into: $0 ? ModelServer.outside : ModelServer.root,
                    as: "back \(server.state.log.count)"
                )
            }
        case .rewinds:
            guard let backup = serverBackup.take() else {
                world.note("the server is backed up")
                serverBackup = server.state
                return
            }
            world.note("the server is rewound")
            let former = world.serverSnapshot ?? [:]
            server.rewind(to: backup)
            world.writeOffDestroyedLines(rewoundFrom: former)
        default: break
        }
    }

    private func hold(_ text: String, _ set: @escaping (Bool) -> Void) {
        world.note(text)
        set(true)
        repairs.append { [world] in
            world.note("no longer: \(text)")
            set(false)
        }
    }
}
