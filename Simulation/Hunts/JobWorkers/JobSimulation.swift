internal import Cluster
internal import Control
internal import ControlModel
internal import Drive
internal import Files
internal import Identity
internal import Jobs
internal import Schema
internal import VirtualWorld
internal import World

/// Saves images and documents and puts jobs while workers die, stand still and are cut off, slots
/// move, and the cluster returns to a backup. After a rest, `+Checks` compares the jobs' effects with
/// what was asked for.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class JobSimulation: @unchecked Sendable {
    static let period: UInt64 = 4_000_000_000

    let simulator: Simulator
    let cluster: JobCluster
    /// The drives are in different slots. Each has a schedule with subject 0.
    private(set) var drives: [UInt64] = []
    /// For each drive, the subjects of the jobs that were acknowledged.
    private(set) var acknowledged: [[UInt64]] = [[], []]
    /// For each drive, when its schedule was first due.
    private(set) var origins: [UInt64] = []
    private var files: [[(item: UInt64, version: UInt64)]] = [[], []]
    var random: SeededGenerator
    /// The file of a run with editors, and what they have done to it.
    var editedItem: UInt64 = 0
    let ledger = EditLedger()
    private var numberLast: UInt64 = 0

    package init(
        seed: UInt64, keepsTimeline: Bool = false, mayHaveShortQueues: Bool = true,
        hasEditors: Bool = false
    ) {
        simulator = Simulator(seed: seed, keepsTimeline: keepsTimeline)
        random = simulator.draws(for: "users")
        cluster = JobCluster(
            simulator, mayHaveShortQueues: mayHaveShortQueues, hasEditors: hasEditors)
    }

    package var counts: [String: Int] { cluster.counts }
    package var lines: [String] { simulator.trace.lines }
    package var digest: UInt64 { simulator.trace.digest }

    /// Returns the first flaw, or nil if the run is clean.
    package func run(stepCount: Int = 150) -> String? {
        if cluster.hasEditors { return runEditors(stepCount: 2 * stepCount) }
        defer { simulator.end() }
        simulator.run(for: .seconds(5))
        perform("the setup") { try await self.setUp($0) }
        let backupStep = Int.random(in: 20..<130, using: &random)
        let restoreStep = backupStep + Int.random(in: 30..<60, using: &random)
        var restore = {}
        for step in 0..<stepCount where cluster.flaw == nil {
            if step == backupStep { restore = backUp() }
            if step == restoreStep { restore() }
            act()
            if random.chance(0.08) { injectFault() }
            if step % 5 == 0 { announceControlChange() }
            simulator.run(for: .milliseconds(200))
        }
        heal()
        check()
        if simulator.escapeCount > 0 { return "something left for real threads or clocks" }
        return cluster.flaw ?? cluster.machines.compactMap(\.plaintextFlaw).first
    }

    /// Gives one drive many slow jobs, and the other many quick ones. Returns a flaw unless the quick
    /// ones are done before a second round of slow ones could end.
    package func runBesideSlowJobs() -> String? {
        defer { simulator.end() }
        cluster.hasFaults = false
        simulator.run(for: .seconds(5))
        perform("the setup") { try await self.setUp($0) }
        announceControlChange()
        perform("putting jobs") { [self] gateway in
            for (drive, payload) in zip(drives, [SimulatedHandler.slow, nil]) {
                for subject in 1...40 as ClosedRange<UInt64> {
                    let put = PutJob(subject: subject, payload: payload, delay: 0)
                    try await gateway.send(.put(put), .maintenance, to: drive)
                }
            }
        }
        simulator.run(for: .seconds(55))
        perform("counting jobs") { [self] gateway in
            let queues = try await queues(of: drives[1], gateway)
            let count = queues.reduce(0) { $0 + $1.count - $1.scheduleCount }
            if count > 0 { cluster.flaw = "\(count) quick jobs still wait" }
        }
        return cluster.flaw
    }

    /// Runs `body` on a healthy cluster, and waits for it.
    func perform(
        _ name: String, _ body: @escaping @Sendable (JobCluster.Gateway) async throws -> Void
    ) {
        guard cluster.flaw == nil else { return }
        cluster.flaw = "\(name) didn't end"
        cluster.run(at: 0) { [cluster] gateway in
            do {
                try await body(gateway)
                if cluster.flaw == "\(name) didn't end" { cluster.flaw = nil }
            } catch {
                cluster.flaw = "\(name): \(error)"
            }
        }
        for _ in 0..<300 where cluster.flaw == "\(name) didn't end" {
            simulator.run(for: .milliseconds(100))
        }
    }

    func setUp(_ gateway: JobCluster.Gateway) async throws {
        for command in [
            .initCluster(InitialClusterState.initial), InitialClusterState.administrator,
            .addShard(AddShard(members: [ShardMember(node: 1, role: .voter)])),
            .setShardState(SetShardState(shard: 2, state: .serving)),
        ] {
            try await gateway.send(command)
        }
        let open = DriveCommand(body: .openSlots(OpenSlots(first: 0, slotCount: HashSlots.count)))
        _ = try await gateway.groups.command(group: 1, encoded(open), until: gateway.deadline)
        for name in ["anna", "ben"] {
            let account = CreateAccount(
                name: name, displayName: name, email: "\(name)@example.org", isAdministrator: false)
            try await gateway.send(.createAccount(account))
            let answer = try await gateway.groups.query(
                control: .account(AccountQuery(name: name)), by: 0, until: gateway.deadline)
            guard case .account(let found) = answer else { throw ControlError(code: .noAccount) }
            let drive = found.drive
            drives.append(drive)
            let create = CreateDrive(
                drive: drive, owner: found.account.account, rewindTime: found.rewindTime,
                byteCountMax: 1 << 30)
            try await gateway.send(.createDrive(create), to: drive)
            let schedule = PutJob(subject: 0, delay: Self.period, interval: Self.period)
            try await gateway.send(.put(schedule), .maintenance, to: drive)
            let queues = try await queues(of: drive, gateway)
            origins.append(queues.first { $0.kind == .maintenance }?.due ?? 0)
        }
    }

    // MARK: Users

    private func act() {
        let (node, place) = (
            Int.random(in: 0..<3, using: &random), Int.random(in: 0..<2, using: &random)
        )
        let drive = drives[place]
        numberLast += 1
        let number = numberLast
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<25:
            let isPoison = random.chance(0.1)
            let put = PutJob(
                subject: number, payload: isPoison ? SimulatedHandler.poison : nil,
                delay: random.chance(0.2) ? Self.period : 0)
            cluster.run(at: node) { [self] in
                try await $0.send(.put(put), .maintenance, to: drive)
                if !isPoison { acknowledged[place].append(number) }
            }
        case 25..<28: moveSlot(of: drive, at: node)
        case 28..<30:
            let command = Self.enablingFileJobs(random.chance(0.5))
            cluster.run(at: node) { try await $0.send(command) }
        case 30..<33:
            let schedule = PutJob(subject: 0, delay: 0, interval: Self.period)
            cluster.run(at: node) { try await $0.send(.put(schedule), .maintenance, to: drive) }
        case 33..<38: loseText(in: place, at: node)
        case 38: cluster.run(at: node) { try await $0.indexer.rebuild(nil) }
        default: changeFile(in: place, at: node)
        }
    }

    /// Does what a reader does that finds the chunk of a text lost.
    private func loseText(in place: Int, at node: Int) {
        guard let item = files[place].randomElement(using: &random)?.item else { return }
        cluster.run(at: node) { [cluster, drive = drives[place]] gateway in
            let answer = try await gateway.groups.query(
                drive: drive, by: Self.owner(of: drive),
                .manifest(ManifestQuery(item: item, page: 0, prefersText: true)),
                until: gateway.deadline)
            guard case .manifest(let page) = answer, let text = page.text else { return }
            let discard = DiscardText(item: item, extracted: text.extracted)
            let transaction = DriveTransaction(
                drive: drive, actor: Self.owner(of: drive),
                operations: [DriveOperation(action: .discardText(discard))])
            try await gateway.send(.transaction(transaction), to: drive)
            cluster.counts["lost text", default: 0] += 1
        }
    }

    static func owner(of drive: UInt64) -> Actor {
        Actor(user: DriveID(rawValue: drive).owner.rawValue)
    }

    private func changeFile(in place: Int, at node: Int) {
        let root = ItemReference(number: WellKnownItem.root)
        let content = Content(
            source: .small(SmallContent(data: Array(repeating: 1, count: Int(numberLast)))))
        let (suffix, type) = random.chance(0.5) ? ("png", "image/png") : ("pdf", "application/pdf")
        var actions: [DriveOperationAction] = [
            .create(
                CreateItem(
                    parent: root, name: "\(numberLast).\(suffix)", kind: .file, onClash: .rename,
                    type: type, content: content))
        ]
        if random.chance(0.6), let file = files[place].suffix(3).randomElement(using: &random) {
            let item = ItemReference(number: file.item)
            actions =
                switch Int.random(in: 0..<10, using: &random) {
                case 0: [.trash(TrashItem(item: item))]
                case 1: [.trash(TrashItem(item: item)), .deleteItem(DeleteItem(item: item))]
                case 2: [.copy(CopyItem(item: item, parent: root, onClash: .rename))]
                default: [.save(SaveFile(item: item, baseVersion: file.version, content: content))]
                }
        }
        let transaction = DriveTransaction(
            drive: drives[place], actor: Self.owner(of: drives[place]),
            operations: actions.map { DriveOperation(action: $0) })
        cluster.run(at: node) { [self] gateway in
            let result = try await gateway.send(.transaction(transaction), to: transaction.drive)
                .results.last
            guard let item = result?.item, let version = result?.version else { return }
            files[place].removeAll { $0.item == item }
            files[place].append((item, version))
        }
    }

    /// The simulated handlers of thumbnails and texts follow one setting.
    private static func enablingFileJobs(_ isEnabled: Bool) -> ControlCommandBody {
        .putSetting(
            PutSetting(name: Setting.thumbnailsInAdvance.name, value: SettingValue(flag: isEnabled))
        )
    }

    func announceControlChange() {
        for node in 0..<3 { cluster.run(at: node) { await $0.worker.controlGroupChanged() } }
    }

    // MARK: Faults

    func moveSlot(of drive: UInt64, at node: Int) {
        let move = PlanMoves(
            slots: [SlotRange(first: HashSlots.slot(of: drive), slotCount: 1)],
            to: random.chance(0.5) ? 1 : 2)
        cluster.run(at: node) { [cluster] in
            try await $0.send(.planMoves(move))
            cluster.counts["slot move", default: 0] += 1
        }
    }

    func injectFault() {
        let place = Int.random(in: 0..<3, using: &random)
        let (machine, time) = (
            cluster.machines[place], random.duration(in: .seconds(1)...(.seconds(6)))
        )
        let others = cluster.machines.map(\.name).filter { $0 != machine.name }
        let kind = ["crash", "stop", "freeze", "cut"][Int.random(in: 0..<4, using: &random)]
        cluster.counts[kind, default: 0] += 1
        switch kind {
        case "freeze": machine.freeze(for: time)
        case "cut":
            for other in others { cluster.network.cut(from: machine.name, to: other) }
            simulator.schedule(after: time) { [cluster] in cluster.network.healAll() }
        default:
            if kind == "stop" { cluster.run(at: place) { await $0.worker.stop() } }
            simulator.schedule(after: .milliseconds(kind == "stop" ? 300 : 0)) { machine.crash() }
            simulator.schedule(after: time) { [cluster] in cluster.boot(place) }
        }
    }

    /// Returns a function that takes the cluster and the users' expectations back to this moment.
    private func backUp() -> () -> Void {
        { [self, backup = cluster.backUp(), acknowledged, files] in
            cluster.restore(backup)
            (self.acknowledged, self.files) = (acknowledged, files)
            cluster.counts["restore", default: 0] += 1
        }
    }

    /// Ends the faults. An operator retries the jobs that they have killed.
    private func heal() {
        cluster.hasFaults = false
        simulator.run(for: .seconds(12))
        perform("enabling the jobs of files") { try await $0.send(Self.enablingFileJobs(true)) }
        for _ in 0..<3 {
            perform("retrying") { [self] gateway in
                for drive in drives {
                    for kind in JobCluster.kinds {
                        try await gateway.send(.retry(RetryJobs()), kind, to: drive)
                    }
                }
            }
            announceControlChange()
            simulator.run(for: .seconds(10))
        }
    }
}
