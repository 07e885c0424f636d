internal import Backup
internal import Cluster
internal import Crypto
internal import Drive
internal import KeyValue
internal import Raft
internal import Replication
internal import Schema
internal import Servers
internal import VirtualWorld
internal import World

/// Takes backups of a cluster under faults, and checks at the end that each can be restored.
///
/// The backups are on a machine of their own, which sometimes loses power.
///
/// 1. A completed backup stays intact, whatever happens to the machine.
/// 2. It contains every write that was acknowledged before the backup began.
/// 3. Each group, restored also as of an earlier time, has a state that the replicas had, by the
///    digest that they agreed on at that index.
/// 4. No restored group is later than the requested time.
/// 5. No drive has received a delivery that its source has not sent.
/// 6. It contains every group that existed when its cut was chosen.
/// 7. It lists every chunk to which a restored state refers.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class BackupChecker: @unchecked Sendable {
    unowned let cluster: SimulatedCluster
    private let vault: VirtualWorld.Machine
    private var lane: VirtualLane?
    private var random: SeededGenerator
    private var attempt: RunningBackup?
    /// The choices of backups that were requested while another ran.
    private var queue: [Int] = []
    private var made: [CompletedBackup] = []
    private(set) var counts: [String: Int] = [:]
    private(set) var flaw: String?

    /// A backup that was reported as complete.
    private struct CompletedBackup {
        let name: String
        /// For each group, an index at least as high as it had applied when the backup began.
        let indexes: [UInt64: UInt64]
        let groups: [UInt64]
    }

    private struct RestoredState {
        let index: LogIndex
        let digest: StateDigest
        let time: UInt64
    }

    /// A backup in progress. `@unchecked Sendable`: the whole simulation runs on one thread.
    private final class RunningBackup: @unchecked Sendable {
        var run: BackupRun
        var indexes: [UInt64: UInt64] = [:]
        /// The Raft groups that existed when the backup's point in time was chosen.
        var groups: [UInt64] = []
        /// For each group, the node that keeps a snapshot open for this backup.
        var homes: [UInt64: SimulatedCluster.Node] = [:]
        let archive: BackupArchive
        let isLogOnly: Bool

        init(_ run: BackupRun, _ archive: BackupArchive, isLogOnly: Bool) {
            self.run = run
            self.archive = archive
            self.isLogOnly = isLogOnly
        }
    }

    private static let patience: Duration = .seconds(6)
    /// The probability that the backup machine crashes at a write.
    private static let crashProbability = 0.0005

    private var simulator: Simulator { cluster.simulator }
    /// Grows whenever a group is added, as the control group's next shard number does.
    private var groupNext: UInt64 { UInt64(cluster.groups.count + cluster.removedGroups.count) }
    /// Every third seed encrypts its archive, with a fixed key and salt so that the run repeats.
    private var archive: BackupArchive {
        let folder = FolderBackupStore(vault.disk)
        guard simulator.seed % 3 == 0 else { return BackupArchive(folder) }
        let bytes = [UInt8](repeating: 7, count: 32)
        let key = SecretBytes(copying: RawSpan(_elements: bytes.span))
        guard let sealed = try? SealedBackupStore(folder, key: key, random: { _ in bytes }) else {
            preconditionFailure("the key has the right size")
        }
        return BackupArchive(sealed)
    }

    init(_ cluster: SimulatedCluster) {
        self.cluster = cluster
        random = cluster.simulator.draws(for: "backups")
        var disk = DiskSettings()
        disk.crashProbability = Self.crashProbability
        vault = VirtualWorld.Machine(name: "vault", simulator: cluster.simulator, disk: disk)
        vault.whenDown = { [unowned self] in
            if attempt != nil { giveUp("its machine is down") }
            simulator.schedule(after: .milliseconds(50)) { [self] in boot() }
        }
        boot()
    }

    private func boot() {
        guard !vault.isUp else { return }
        vault.boot { lane = $0.makeLane("backup", mayBlock: true) }
        beginNext()
    }

    // MARK: Taking

    /// Takes a full backup. If `choice` is odd and an earlier backup exists, takes only the log.
    ///
    /// Few backups get through the faults. So some requests wait for the running one, and follow
    /// it closely enough to continue its log and to reuse its blocks.
    func take(_ choice: Int) {
        if queue.count < 3 { queue.append(choice) }
        beginNext()
    }

    private func beginNext() {
        lane?.run { [self] in
            guard attempt == nil, !queue.isEmpty else { return }
            let choice = queue.removeFirst()
            do { try begin(isLogOnly: choice % 2 == 1) } catch {
                note("a backup that begins", error)
            }
        }
    }

    private func begin(isLogOnly: Bool) throws {
        let archive = archive
        let isLogOnly = try isLogOnly && !archive.list().backups.isEmpty
        let run: BackupRun
        do {
            run = try archive.next(
                of: FixedBytes { _ in 7 }, cluster.groupNumbers, groupNext: groupNext,
                isLogOnly: isLogOnly,
                made: simulator.time.nanoseconds)
        } catch let failure as BackupRun.Failure {
            return giveUp("\(failure)")
        }
        let attempt = RunningBackup(run, archive, isLogOnly: isLogOnly)
        self.attempt = attempt
        simulator.note("a backup begins\(attempt.isLogOnly ? ", of the log alone" : "")")
        simulator.schedule(after: Self.patience) { [self] in
            if self.attempt === attempt { giveUp("it takes too long") }
        }
        var effects = BackupRun.Effects()
        attempt.run.begin(into: &effects)
        try carryOut(effects, attempt)
    }

    private func giveUp(_ reason: String) {
        simulator.note("a backup is given up: \(reason)")
        count("backup given up")
        attempt = nil
        if vault.isUp { beginNext() }
    }

    private func carryOut(_ effects: BackupRun.Effects, _ attempt: RunningBackup) throws {
        for blob in effects.blobs { _ = try attempt.archive.put(blob) }
        if let failure = effects.failure { return giveUp("\(failure)") }
        if let manifest = effects.manifest { return try finish(manifest, attempt) }
        for ask in effects.asks {
            if case .mark(_, let time) = ask, time > 0, attempt.groups.isEmpty {
                attempt.groups = cluster.groupNumbers
            }
            self.ask(ask, attempt)
        }
    }

    private func finish(_ manifest: BackupManifest, _ attempt: RunningBackup) throws {
        // This run stores no file contents, so record all chunks as absent.
        var manifest = manifest
        try attempt.archive.note(
            absent: attempt.archive.chunks(of: manifest).sorted(), in: &manifest)
        // Publishing is the critical moment for invariant 1 (a completed backup stays intact), so
        // crash more often.
        vault.disk.settings.crashProbability = 0.1
        let name = try attempt.archive.publish(manifest)
        vault.disk.settings.crashProbability = Self.crashProbability
        self.attempt = nil
        _ = try attempt.archive.sweep()
        let (process, time) = (vault.process, simulator.time)
        simulator.schedule(at: time) { [self] in
            guard process?.didDo(at: time) == true else { return }
            made.append(
                CompletedBackup(name: name, indexes: attempt.indexes, groups: attempt.groups))
            count(attempt.isLogOnly ? "backup of the log made" : "backup made")
            simulator.note("backup \(name) is made")
            // Invariant 1: a completed backup stays intact.
            if random.chance(0.5) { vault.crash() } else { beginNext() }
        }
    }

    // MARK: Asking

    /// Sends a backup request to random members until one answers. A page of a snapshot is
    /// requested only from the node that has that snapshot open.
    private func ask(_ ask: BackupRun.BackupRequest, _ attempt: RunningBackup) {
        guard let group = ask.group else {
            // Take the current groups from the simulation, which has no control group to ask.
            let (groups, next) = (cluster.groupNumbers, groupNext)
            return simulator.schedule(after: .milliseconds(1)) { [self] in
                guard self.attempt === attempt else { return }
                take(.groups(groups, next: next), to: ask, from: nil, attempt)
            }
        }
        let answered = BackupResponseReceiver(self, ask, attempt)
        let members = (cluster.groups[group] ?? []).filter { !$0.isWitness }
        let node: SimulatedCluster.Node?
        if case .page = ask {
            node = attempt.homes[group]
        } else {
            node = members.randomElement(using: &random)
        }
        answered.retry(after: .milliseconds(800))
        guard let node, let host = node.host, let process = node.machine.process else {
            return answered.retry()
        }
        answered.node = node
        answered.process = process
        host.enter { host in
            switch ask {
            case .open(let group): host.openExport(of: group) { answered.take($0) { .opened($0) } }
            case .mark(let group, let time):
                host.mark(group, after: time, ticket: 0, client: answered)
            case .log(let group, let first, let last):
                host.exportLog(of: group, from: LogIndex(first), through: LogIndex(last)) {
                    answered.take($0) { .log($0) }
                }
            case .page(_, let page): host.readExport(page) { answered.take($0) { .page($0) } }
            case .groups: break
            }
        }
    }

    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    private final class BackupResponseReceiver: ResponseReceiver, @unchecked Sendable {
        private let backups: BackupChecker
        private let ask: BackupRun.BackupRequest
        private let attempt: RunningBackup
        var node: SimulatedCluster.Node?
        var process: Process?
        var isOver = false

        init(_ backups: BackupChecker, _ ask: BackupRun.BackupRequest, _ attempt: RunningBackup) {
            self.backups = backups
            self.ask = ask
            self.attempt = attempt
        }

        /// Asks again, unless an answer comes first.
        func retry(after delay: Duration = .milliseconds(50)) {
            backups.simulator.schedule(after: delay) { [self] in
                guard !isOver, backups.attempt === attempt else { return }
                isOver = true
                if case .page = ask { return backups.giveUp("a state is not held any more") }
                backups.ask(ask, attempt)
            }
        }

        func answered(_ ticket: UInt64, _ answer: Answer) {
            guard case .done(let bytes) = answer, let mark = decoded(ClientMarked.self, bytes)
            else { return retry() }
            take(.success(mark)) { .marked($0) }
        }

        func take<Value: Sendable>(
            _ result: Result<Value, RequestRefusal>, _ answer: (Value) -> BackupRun.Answer
        ) {
            guard case .success(let value) = result else { return retry() }
            let answer = answer(value)
            let simulator = backups.simulator
            let time = simulator.time + .microseconds(200)
            simulator.schedule(at: time) { [self] in
                guard !isOver, process?.didDo(at: time) == true, backups.attempt === attempt
                else { return }
                if case .log(let log) = answer, log.entries.isEmpty, !log.isReleased {
                    return retry()
                }
                isOver = true
                backups.take(answer, to: ask, from: node, attempt)
            }
        }
    }

    private func take(
        _ answer: BackupRun.Answer, to ask: BackupRun.BackupRequest,
        from node: SimulatedCluster.Node?,
        _ attempt: RunningBackup
    ) {
        switch (answer, ask.group) {
        case (.opened, let group?): attempt.homes[group] = node
        case (.marked(let mark), let group?):
            attempt.indexes[group] = attempt.indexes[group] ?? mark.index
        default: break
        }
        let process = vault.process
        lane?.run { [self] in
            guard self.attempt === attempt, vault.process === process else { return }
            var effects = BackupRun.Effects()
            attempt.run.take(answer, to: ask, into: &effects)
            do { try carryOut(effects, attempt) } catch { note("a backup under way", error) }
        }
    }

    private func note(_ what: String, _ error: any Error) {
        flaw = flaw ?? "\(what): \(error)"
        attempt = nil
    }

    private func count(_ what: String) {
        counts[what, default: 0] += 1
    }

    // MARK: Looking back

    /// Reads and restores all backups, and checks the results.
    func verifyBackups(with machine: any StateMachine) {
        (attempt, queue) = (nil, [])
        vault.disk.settings = DiskSettings()
        for made in made where flaw == nil {
            do {
                let findings = try archive.verify(made.name).findings
                if let finding = findings.first {
                    // Invariant 1: a completed backup stays intact.
                    flaw = "backup \(made.name): \(finding)"
                    return
                }
                let manifest = try archive.manifest(made.name)
                let has = Set(manifest.groups.map(\.group))
                if let group = made.groups.first(where: { !has.contains($0) }) {
                    // Invariant 6: the backup has every group.
                    flaw = "backup \(made.name) has nothing of group \(group)"
                    return
                }
                try look(at: manifest, made.indexes, at: manifest.time, machine)
                let earliest = min(manifest.earliest, manifest.time)
                let time = UInt64.random(in: earliest...manifest.time, using: &random)
                try look(at: manifest, [:], at: time, machine)
            } catch {
                flaw = "backup \(made.name): \(error)"
            }
        }
        do {
            // Also check backups that were never reported as complete.
            let (backups, damaged) = try archive.list()
            for (name, _) in backups where !made.contains(where: { $0.name == name }) {
                let findings = try archive.verify(name).findings
                if let finding = findings.first {
                    flaw = flaw ?? "backup \(name): \(finding)"
                }
            }
            if let name = damaged.first { flaw = flaw ?? "backup \(name) is damaged" }
        } catch {
            flaw = flaw ?? "the backups: \(error)"
        }
    }

    private func look(
        at manifest: BackupManifest, _ indexes: [UInt64: UInt64], at time: UInt64,
        _ machine: any StateMachine
    ) throws {
        let store = MemoryStore(on: InMemoryDisk())
        let result = MutableBox<Result<[UInt64: RestoredState], any Error>?>(nil)
        let restorer = VirtualWorld.Machine(name: "restorer", simulator: simulator)
        let archive = archive
        restorer.boot { process in
            let lane = process.makeLane("state", mayBlock: true)
            let applier = Applier(
                store: store, machine: machine, files: restorer.disk, folder: "snapshots",
                digestInterval: 1 << 40, byteCountMaxAtOnce: 1 << 20,
                versionMax: SimulatedCluster.releases.new.max, lane: lane)
            lane.run {
                result.value = Result {
                    try applier.assumeIsolated { applier in
                        for group in manifest.groups {
                            try archive.restore(group, at: time, into: applier)
                        }
                        var groups: [UInt64: RestoredState] = [:]
                        for group in manifest.groups.map(\.group) {
                            guard let (index, digest) = applier.digest(of: group),
                                let time = applier.time(of: group)
                            else { continue }
                            groups[group] = RestoredState(index: index, digest: digest, time: time)
                        }
                        return groups
                    }
                }
            }
        }
        for _ in 0..<300 where result.value == nil { simulator.run(for: .milliseconds(100)) }
        restorer.kill()
        guard let result = result.value else {
            flaw = "backup \(BackupTime.name(of: manifest.time)) is not restored in time"
            return
        }
        let named = try archive.chunks(of: manifest)
        for group in manifest.groups.map(\.group)
        where cluster.hasDrives && StateMachineFactory.hasDrives(group) {
            let range = GroupKeys(group: group).machineRows(
                from: StateMachineFactory.referencePrefix)
            try store.scan(range) { key, _ in
                let start = range.lower.count
                let id = Digest(copying: key.extracting(start..<start + Digest.byteCount))
                if let id, !named.contains(id) {
                    // Invariant 7: the backup lists every referenced chunk.
                    flaw = flaw ?? "the backup doesn't name chunk \(id) of group \(group)"
                }
                return flaw == nil
            }
        }
        for (group, restored) in try result.get().sorted(by: { $0.key < $1.key }) {
            let (index, digest) = (restored.index, restored.digest)
            let name = "group \(group), restored at \(index)"
            if let least = indexes[group], index.rawValue < least {
                // Invariant 2: acknowledged writes are in the backup.
                flaw = flaw ?? "\(name), had applied \(least)"
            }
            // Invariant 4: no group is later than the requested time.
            if restored.time > time { flaw = flaw ?? "\(name), is later than \(time)" }
            guard let known = cluster.record.ledger.digest(at: index, of: group) else {
                flaw = flaw ?? "\(name): no replica was ever there"
                continue
            }
            // Invariant 3: a restored state is one that the replicas had.
            if known != digest { flaw = flaw ?? "\(name), is not what its replicas were" }
        }
        if cluster.hasDrives { try compareDrives(store, at: time) }
    }

    /// Checks invariant 5: no restored drive has received a message that the sending drive has not
    /// sent.
    private func compareDrives(_ store: MemoryStore, at time: UInt64) throws {
        var counts: [UInt64: OutboxDeliveryCounts] = [:]
        for drive in cluster.record.shards.drives {
            guard let group = cluster.record.shards.homes[HashSlots.slot(of: drive)] else {
                continue
            }
            counts[drive] = try OutboxDeliveryCounts(
                of: drive, in: ReadOnlyStateMachineView(of: group, in: store))
        }
        for (drive, count) in counts.sorted(by: { $0.key < $1.key }) {
            for (source, heard) in count.heard.sorted(by: { $0.key < $1.key }) {
                let sent = counts[source]?.sent[drive] ?? 0
                guard heard > sent else { continue }
                flaw =
                    flaw ?? "at \(time), drive \(drive) has heard \(heard) times from \(source), "
                    + "which has spoken \(sent) times"
            }
        }
    }
}
