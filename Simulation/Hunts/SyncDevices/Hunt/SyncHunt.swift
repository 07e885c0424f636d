internal import Sync
package import VirtualWorld
internal import World

/// A random run of three devices. In each phase users work while faults strike. Then the faults
/// end, and the devices must converge without having lost anything.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class SyncHunt: @unchecked Sendable {
    package enum Landmark: Int, CaseIterable, Sendable {
        case converged, conflictedCopy, mergedText, userActedDuringRun, killedDuringRun
        case powerCutWithStagedFiles, watcherCaughtUp, settledWithLimitedRights, heldItem
    }

    package let world: SyncWorld
    package let plan: HuntPlan
    package private(set) var coverage = CoverageCounters<Landmark>()
    package private(set) var isFinished = false
    /// While this is false, a run may end offline and is repeated.
    package var isServerHealthy: () -> Bool = { true }
    /// Begins or ends a full quota or the loss of the right to write, if the server isn't the model.
    package var setServerFault: (HuntPlan.Fault, _ isOn: Bool) -> Void = { _, _ in }

    var random: SeededGenerator
    /// Each closure ends a fault that is in effect.
    var repairs: [() -> Void] = []
    /// Each closure gives a user the full rights back. They may outlast the other faults.
    var restrictions: [() -> Void] = []
    var backups: [String: Device.Backup] = [:]
    var serverBackup: ModelServer.State?
    /// The held items that users have uploaded as they were, each followed by a slash.
    private var confirmedPaths: Set<String> = []
    private let users: [RandomUser]
    private let lane: VirtualLane
    /// The lines that the folder had when the devices last converged, and all that it ever had then.
    private var lines: (last: Set<Ledger.Line>, ever: Set<Ledger.Line>) = ([], [])

    package init(_ plan: HuntPlan, in world: SyncWorld) {
        self.plan = plan
        self.world = world
        random = world.simulator.draws(for: "sync hunt")
        users = world.devices.map { RandomUser(at: $0, plan: plan) }
        lane = Machine(name: "users", simulator: world.simulator).boot { _ in }
            .makeLane("users", mayBlock: false)
        for device in world.devices { plan.configure(device) }
        if plan.has(.shares), world.model != nil { world.addTeam() }
        for drive in world.drives {
            if plan.has(.smallPages) { (drive.pageSize, drive.flickers) = (2, true) }
            drive.onRepublish = { [unowned self] in checkRepublished($2, named: $1, by: $0) }
        }
    }

    /// Runs a seed against the model server.
    package static func run(seed: UInt64, _ plan: HuntPlan? = nil, logsCalls: Bool = false)
        -> SyncHunt
    {
        let simulator = Simulator(seed: seed)
        let hunt = SyncHunt(plan ?? HuntPlan(seed: seed), in: SyncWorld(simulator))
        hunt.world.logsCalls = logsCalls
        hunt.start()
        while !hunt.isFinished { simulator.run(for: .seconds(10)) }
        hunt.world.end()
        simulator.end()
        return hunt
    }

    package func start() {
        world.note("sync: \(plan)")
        lane.run { [self] in
            Task(executorPreference: lane) { [self] in
                for _ in 0..<plan.phaseCount where world.flaw == nil {
                    await work()
                    heal()
                    await converge()
                }
                if world.model == nil, world.flaw == nil { await audit() }
                for device in world.devices { device.kill() }
                isFinished = true
            }
        }
    }

    private func work() async {
        let active = Int.random(in: users.indices, using: &random)
        for (index, device) in world.devices.enumerated() {
            switch plan.sharing {
            case .together: users[index].home = ""
            case .inTurns: users[index].home = index == active ? "" : nil
            case .apart: users[index].home = "\(device.name)/"
            }
            device.own(plan.sharing == .together ? nil : users[index].home)
            interfere(with: device, users[index])
        }
        beginLastingFaults()
        for _ in 0..<plan.stepCount where world.flaw == nil {
            let index = Int.random(in: users.indices, using: &random)
            let device = world.devices[index]
            if random.chance(0.7) { users[plan.sharing == .inTurns ? active : index].act() }
            if random.chance(0.25) { injectFault(on: device) }
            if !device.isRunning, random.chance(0.5) {
                device.start(plan.watches[index] ? .watch : .once)
            }
            let pause = [0, 2, 20, 300, 3000].randomElement(using: &random)!
            await lane.sleep(
                random.duration(in: .zero...min(.milliseconds(pause), plan.pauseMax)))
        }
    }

    /// Lets the user act, and the process die, between any two calls of the engine.
    private func interfere(with device: Device, _ user: RandomUser) {
        var budget = plan.stepCount / 3
        // After an edit of a displaced file, the next few calls decide whether the edit survives.
        var riskyCallCount = 0
        device.beforeCall = { [unowned self] call in
            // The calls around a change of the folder are few, and matter most.
            let isCritical = ["rename", "exchange", "remove", "hasWriter", "commit", "setAttr"]
                .contains(where: call.hasPrefix)
            let rate = riskyCallCount > 0 ? 0.25 : isCritical ? 0.1 : 0.01
            riskyCallCount = max(0, riskyCallCount - 1)
            guard budget > 0 else { return }
            if plan.has(.racingUsers), isCritical, random.chance(0.3),
                user.editFile(displacedBy: call)
            {
                budget -= 1
                riskyCallCount = 4
                return
            }
            if plan.has(.racingUsers), random.chance(rate * 2) {
                budget -= 1
                coverage.note(.userActedDuringRun)
                device.note("is about to call \(call)")
                user.act()
            }
            if ["commit", "beginUpload", "tree", "outcomes"].contains(where: call.hasPrefix),
                random.chance(0.05)
            {
                budget -= 1
                injectServerFault(at: device)
            }
            guard plan.has(.kills) || plan.has(.powerCuts), random.chance(rate) else { return }
            budget -= 1
            device.note("is about to call \(call)")
            coverage.note(.killedDuringRun)
            guard plan.has(.powerCuts), !plan.has(.kills) || random.chance(0.5) else {
                return device.kill()
            }
            if device.engineFiles.count > 1 { coverage.note(.powerCutWithStagedFiles) }
            device.cutPower()
        }
    }

    private func heal() {
        world.note("the faults end")
        while let repair = repairs.popLast() { repair() }
        for (device, user) in zip(world.devices, users) {
            device.beforeCall = nil
            user.finish()
        }
    }

    private func converge() async {
        while !isServerHealthy() { await lane.sleep(.seconds(1)) }
        // Late requests arrive, and runs that began during the faults end.
        if world.model != nil { await lane.sleep(.seconds(10)) }
        let staysWatching = plan.quietTime != nil && !needsUndoing && random.chance(0.7)
        for device in world.devices where device.isRunning {
            guard device.process?.job != .watch || !staysWatching else { continue }
            if device.process?.job == .watch { device.stop() }
            await wait(for: device) { !device.isRunning }
        }
        // An excluded folder may move before it is included, so that takes several attempts.
        for _ in 0..<3 where needsUndoing { await undoCommands() }
        await round()
        if plan.has(.ignoreRules) { await removeReturnedRules() }
        if !restrictions.isEmpty { await liftRestrictions() }
        if plan.mayHold || world.hasLookalikes { await releaseHeldItems() }
        // An edit may have revived a file under a temporary name, which only its author takes away.
        if world.devices.contains(where: { $0.snapshot.keys.contains { $0.contains("(moving ") } })
        {
            await round()
        }
        await round()
        guard world.flaw == nil else { return }
        world.checkConverged()
        checkNothingIsNeedless()
        let changeCounts = world.devices.map(\.changeCount)
        await round()
        for (device, count) in zip(world.devices, changeCounts) {
            if device.isRunning {
                coverage.note(.watcherCaughtUp)
                device.settle()
                await wait(for: device) { device.status != nil }
            }
            if device.changeCount != count { device.fail(2, "a further run changed something") }
            if device.status?.isUpToDate != true {
                device.fail(2, "the last run ended as \(device.status?.summary ?? "killed")")
            }
        }
        world.ledger.swappedAway = [:]
        coverage.note(.converged)
    }

    private var needsUndoing: Bool { plan.has(.pauses) || plan.has(.exclusions) }

    /// The rules return if they were deleted while the folder was read-only. They also do if their
    /// inode went to a share's item with their number, since that looks like a move onto itself.
    private func removeReturnedRules() async {
        guard plan.has(.lostRights) || plan.has(.shares) && plan.has(.noBirthTimes),
            world.devices[0].disk.inode(at: ".cairnignore") != nil
        else { return }
        world.devices[0].user.delete(".cairnignore")
        await round()
    }

    /// Checks that the devices have settled with limited rights, and that new rights send nothing.
    private func liftRestrictions() async {
        await round()
        await runEach()
        // A move to a name that a hidden item has is refused until that item is visible.
        let isSettled =
            !plan.has(.ignoreRules)
            && world.devices.allSatisfy {
                $0.status?.problems.contains { $0.reason == "the name is taken" } == false
            }
        if isSettled {
            coverage.note(.settledWithLimitedRights)
            world.devices.forEach(world.checkReceivesOnly)
        }
        let counts = world.drives.map(\.commitCount)
        let hadTemporaryNames =
            world.serverSnapshot?.keys.contains { $0.contains("(moving ") } == true
        while let lift = restrictions.popLast() { lift() }
        await round()
        // A device gives an item its true name back as soon as it can.
        if isSettled, !hadTemporaryNames, counts != world.drives.map(\.commitCount) {
            world.fail(10, "a refused change was sent when rights arrived")
        }
    }

    /// A hidden file's content may reach another place only if a user has put it there.
    private func checkRepublished(_ bytes: [UInt8], named name: String, by id: String) {
        guard !plan.mayRejoin,
            let device = world.devices.first(where: { $0.settings.device.id == id }),
            !device.written.contains(bytes), !plan.has(.massDeletions), !plan.has(.shares),
            !name.contains("("),
            !world.moveTargets.contains(where: { $0.parentAndName.name == name })
        else { return }
        device.fail(10, "the hidden \(summary(of: bytes)) is published as \(name)")
    }

    private var problems: [SyncProblem] { world.devices.flatMap { $0.status?.problems ?? [] } }

    /// Follows the advice for held items. Those that no drive can take are moved to the top.
    private func releaseHeldItems() async {
        await round()
        confirmedPaths.formUnion(problems.map { $0.path + "/" })
        await runEach(after: [.confirm, .upload(path: "")])
        await round()
        // One device's upload may take a file out of the folder in which another has changed it.
        let lost = problems.filter {
            $0.reason.hasSuffix("shared differently") && !confirmedPaths.contains($0.path + "/")
        }
        if !lost.isEmpty {
            confirmedPaths.formUnion(lost.map { $0.path + "/" })
            await runEach(after: lost.map { .upload(path: $0.path) })
            await round()
        }
        var rescued: [String] = []
        for device in world.devices {
            for item in device.disk.inode(at: SyncWorld.sharesFolder)?.sortedChildren ?? []
            where item.path != SyncWorld.teamPath && !world.isDisposable(item.path) {
                let (name, source) = ("rescued \(random.next())", item.path + "/")
                device.user.move(item.path, to: name)
                rescued.append(name)
                // The check for needless copies knows its exceptions by their paths.
                func moved(_ paths: Set<String>) -> [String] {
                    paths.filter { $0.hasPrefix(source) }
                        .map { name + "/" + $0.dropFirst(source.count) }
                }
                world.moveTargets.formUnion(moved(world.moveTargets))
                confirmedPaths.formUnion(moved(confirmedPaths))
            }
        }
        if world.team != nil { await round() }
        // If a drive hides items, they stay held at their new places.
        if !rescued.isEmpty {
            await runEach(after: rescued.map { .upload(path: $0) })
            await round()
        }
        // A device that had stopped for its deletions may hold more items now.
        guard
            world.devices.contains(where: { !$0.isRunning && $0.status?.problems.isEmpty == false }
            ),
            plan.has(.massDeletions)
        else { return }
        await runEach(after: [.confirm, .upload(path: "")])
        await round()
    }

    /// Gets a status from each device, also from those that watch.
    private func runEach(after commands: [SyncCommand] = []) async {
        for device in world.devices where world.flaw == nil {
            if device.status?.problems.isEmpty == false { coverage.note(.heldItem) }
            if device.isRunning {
                device.settle(after: commands)
            } else {
                device.start(.once, after: commands)
            }
            await wait(for: device) { device.status != nil || !device.isRunning }
        }
    }

    /// Resumes each device, and includes all that it has excluded.
    private func undoCommands() async {
        // After a flaw nothing is awaited, so a device may still be running.
        for device in world.devices where world.flaw == nil {
            device.start(.inspect)
            await wait(for: device) { !device.isRunning }
            guard let excluded = device.status?.excluded else { return }
            device.start(.once, after: [.resume] + excluded.map { .include(path: $0) })
            await wait(for: device) { !device.isRunning }
        }
    }

    /// Replaces a device by a new one, which shows what the server really has.
    private func audit() async {
        for device in world.devices { device.own(nil) }
        if plan.burstCount > 0 || random.chance(0.3) { await editOneTextTwice() }
        world.devices[0].restore(Device.Backup(items: [:], tables: [:]), folder: true, state: true)
        await round()
        world.checkConverged()
        if world.ledger.mergeCount > 0 { coverage.note(.mergedText) }
    }

    /// Two users change different lines of a synced text, which short random runs seldom do. The
    /// second user may learn of the first only from a new listing.
    private func editOneTextTwice() async {
        world.devices[0].user.write("text", "first\n.1\n.2\nlast\n")
        await round()
        world.devices[0].user.write("text", "new first\n.1\n.2\nlast\n")
        world.devices[1].user.write("text", "first\n.1\n.2\nnew last\n")
        for index in 0..<plan.burstCount {
            world.devices[0].user.write("burst/\(index)", "burst \(index)")
        }
        await round()
    }

    /// Runs each device once. Watching devices only get time, because nobody prompts them.
    private func round() async {
        world.note("a round begins")
        for device in world.devices where world.flaw == nil {
            device.process?.callCount = 0
            guard !device.isRunning else {
                await lane.sleep(plan.quietTime ?? .zero)
                continue
            }
            var commands: [SyncCommand] = []
            for _ in 0..<5 {
                device.start(.once, after: commands)
                await wait(for: device) { !device.isRunning }
                if case .stopped(.massDeletion) = device.status?.state {
                    commands = [.confirm]
                    continue
                }
                // A cluster may be unavailable for a moment even without faults.
                guard world.model == nil, case .offline = device.status?.state else { break }
                await lane.sleep(.seconds(2))
            }
        }
    }

    private func wait(for device: Device, until isDone: () -> Bool) async {
        var pause = Duration.milliseconds(10)
        while !isDone(), world.flaw == nil {
            guard pause < .seconds(600) else { return device.fail(2, "the engine hangs") }
            await lane.sleep(pause)
            pause += pause / 3
        }
    }

    /// Where users share the folder, only these two signs of a needless change are certain.
    private func checkNothingIsNeedless() {
        let items = world.devices[0].snapshot
        let present = Ledger.lines(in: items)
        defer { lines = (present, lines.ever.union(present)) }
        if world.ledger.mergeCount > 0 { coverage.note(.mergedText) }
        if items.keys.contains(where: { $0.contains("(") }) { coverage.note(.conflictedCopy) }
        guard !plan.mayRejoin else { return }
        let returned = present.intersection(lines.ever).subtracting(lines.last)
        if let line = returned.min(by: { $0.lexicographicallyPrecedes($1) }) {
            world.fail(3, "\(summary(of: Array(line))) returned after it was deleted everywhere")
        }
        guard !plan.actions.contains(.copyFromOtherDevice) else { return }
        for (path, copy) in items.sorted(by: { $0.key < $1.key }) where !copy.bytes.isEmpty {
            guard let open = path.lastIndex(of: "("), let close = path.lastIndex(of: ")"),
                case let original = String(path[..<open].dropLast() + path[close...].dropFirst()),
                items[original]?.bytes == copy.bytes,
                // A later edit may have given the original the same content.
                world.model?.wasSaved(original, after: path) != true,
                world.team?.wasSaved(
                    String(original.trimmingPrefix(SyncWorld.teamPath + "/")),
                    after: String(path.trimmingPrefix(SyncWorld.teamPath + "/"))) != true,
                // A move out of a read-only share copies folders, which may then meet.
                !plan.has(.shares) || !path[close...].contains("/"),
                // What a user has moved to that name is no copy that an engine made.
                !world.moveTargets.contains(path),
                // A swap may bring a content, which a conflict has doubled, to either name.
                !world.ledger.swapped.contains(copy.bytes),
                // Two users may each have moved the file over another item, and both got that name.
                world.movers[copy.bytes, default: []].count < 2,
                !mayHoldMovedContent(original, isCopy: path[open...close].count < 5),
                !confirmedPaths.contains(where: (path + "/").hasPrefix)
            else { continue }
            world.fail(3, "\(path) is equal to its original")
        }
    }

    /// A move that is refused or crosses drives ends as a copy. Its content may then reach the target
    /// twice, with a real conflict in between. A numbered copy is compared with the first copy, which
    /// may be the source of a move that has survived.
    private func mayHoldMovedContent(_ path: String, isCopy: Bool) -> Bool {
        func unmarked(_ path: String) -> String {
            guard let open = path.firstIndex(of: "("), let close = path.lastIndex(of: ")") else {
                return path
            }
            return String(path[..<open].dropLast() + path[close...].dropFirst())
        }
        return (isCopy || [.shares, .people, .lostRights].contains(where: plan.has))
            && world.moveTargets.contains { unmarked($0) == unmarked(path) }
    }
}
