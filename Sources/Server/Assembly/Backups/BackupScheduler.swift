internal import Backup
internal import BackupDriver
internal import Crypto
internal import Identity
internal import NativeClient
internal import Schema
internal import Supervisor
internal import Telemetry
internal import World

/// Makes, verifies and prunes the cluster's scheduled backups, on the node that holds the lease. That
/// node also restores lost chunks from them.
///
/// 1. A node takes the lease when it is free, or after it has seen no renewal for the lease's
///    duration. So the nodes' clocks needn't agree.
/// 2. The holder stops its work when a renewal is refused, or none was accepted for that duration.
///    It releases the lease only after the work has ended.
/// 3. The lease only chooses a node. The archive's lock excludes every other writer, such as a
///    former holder that was paused, or an operator's command. `BackupArchive`'s invariant 4 has the
///    one exception.
/// 4. Work that blocks has threads of its own. A verification runs beside the backups, because it
///    may take hours.
actor BackupScheduler {
    /// The time during which this node holds the lease.
    private struct Term {
        let lease: BackupLease
        let work: BackupWorker
        var timetable: BackupTimetable
        var renewed: Instant
        /// The history that the control group has.
        var reported: BackupHistory
        var backup: Task<Void, Never>?
        var verification: (name: String, task: Task<Void, Never>)?
        var repair: Task<Void, Never>?
        var isEnding = false

        var isIdle: Bool { backup == nil && verification == nil }
        var duration: Duration { .nanoseconds(lease.duration) }
    }

    private let node: RunningNode
    private let authenticator: Authenticator
    private let logger: Logger
    private var term: Term?
    /// Another node's last renewal, and when this node first saw it.
    private var seen: (sequence: UInt64, at: Instant)?
    /// After a failure, other nodes get the first chance: they may be able to reach the store.
    private var yieldsUntil = Instant(nanoseconds: 0)
    private var lanes:
        (backup: any Lane, verification: any Lane, repair: any Lane, network: any Lane)?

    init(_ node: RunningNode, _ authenticator: Authenticator, _ logger: Logger) {
        self.node = node
        self.authenticator = authenticator
        self.logger = logger
    }

    func run() async {
        var isScheduled = true
        await node.supervisor.run("scheduling backups", backoffMax: .milliseconds(100)) {
            guard let schedule = await node.backupSchedule() else { return }
            isScheduled = schedule.row.destination != nil
            if term == nil { try await takeLease(schedule) }
            if term != nil { try await advance(schedule) }
        } pause: {
            await node.replicas.pause(
                term == nil ? node.replicas.pollInterval(.seconds(1)) : .milliseconds(250),
                hasWork: isScheduled || term != nil)
        }
    }

    /// Waits at most two seconds for the lease to be released. Otherwise the lease expires.
    func stop() async {
        endTerm()
        yieldsUntil = node.now + .seconds(3600)
        let deadline = node.now + .seconds(2)
        while term != nil, node.now < deadline,
            await node.supervisor.sleep(.milliseconds(20))
        {}
    }

    // MARK: The lease

    private func takeLease(_ schedule: BackupScheduleAnswer) async throws {
        let row = schedule.row
        guard let destination = row.destination, node.now >= yieldsUntil,
            destination.node.map({ $0 == node.node }) ?? (node.readiness.obstacle == nil),
            isFree(row)
        else { return }
        let secret = authenticator.random.bytes(count: AccessToken.secretByteCount)
        let lease = BackupLease(
            node: node.node,
            secretHash: FixedBytes(array: unsafe SHA256.digest(of: secret.span.bytes).array),
            duration: schedule.policy.leaseTime)
        if lanes == nil {
            lanes = try (
                node.platform.world.makeLane("backup", true),
                node.platform.world.makeLane("verify", true),
                node.platform.world.makeLane("backup-repair", true),
                node.platform.world.makeLane("backup-client", true)
            )
        }
        guard let lanes else { return }
        let work = BackupWorker(
            destination: destination, leaseTime: .nanoseconds(lease.duration), node: node,
            authenticator: authenticator,
            secret: AccountSecret(account: 0, secret: FixedBytes(array: secret)),
            dialer: try node.platform.dialer(on: lanes.network), logger: logger)
        let sent = node.now
        let take = HoldBackupLease(
            lease: lease, sequence: row.sequence, revision: row.revision, isReleased: false)
        guard try await send(take) else { return }
        term = Term(
            lease: lease, work: work, timetable: BackupTimetable(schedule), renewed: sent,
            reported: row.history)
        term?.repair = node.supervisor.start { await work.restoreLostChunks(on: lanes.repair) }
        if node.now < yieldsUntil { endTerm() }
    }

    /// Invariant 1. A lease of this node is from a term or a process that has ended.
    private func isFree(_ row: BackupScheduleRow) -> Bool {
        guard let lease = row.lease, lease.node != node.node else { return true }
        if seen?.sequence != row.sequence { seen = (row.sequence, node.now) }
        return seen.map { node.now - $0.at >= .nanoseconds(lease.duration) } ?? false
    }

    private func advance(_ latest: BackupScheduleAnswer) async throws {
        if latest.row.revision == term?.timetable.schedule.row.revision {
            term?.timetable.follow(latest)
        } else {
            endTerm()
        }
        if let term, node.now - term.renewed >= term.duration { endTerm() }
        guard let held = term else { return }
        let (history, isReleased) = (held.timetable.history, held.isEnding && held.isIdle)
        if isReleased || history != held.reported || node.now - held.renewed >= held.duration / 4 {
            let hold = HoldBackupLease(
                lease: held.lease, revision: held.timetable.schedule.row.revision, history: history,
                isReleased: isReleased)
            // If the release fails, the lease expires.
            defer { if isReleased { term = nil } }
            let sent = node.now
            if try await !send(hold) { endTerm() }
            term?.reported = history
            term?.renewed = sent
        }
        startDueWork()
    }

    /// Returns false if another node has the lease, or the destination has changed.
    private func send(_ hold: HoldBackupLease) async throws -> Bool {
        do {
            try await LocalControlClient(node.replicas).command(
                .changeBackupSchedule(ChangeBackupSchedule(region: node.region, step: .hold(hold))))
            return true
        } catch let error as ControlError where error.code == .changed { return false }
    }

    private func endTerm() {
        term?.isEnding = true
        term?.work.stop.set()
        term?.backup?.cancel()
        term?.verification?.task.cancel()
        term?.repair?.cancel()
    }

    // MARK: The work

    private func startDueWork() {
        guard let held = term, let lanes, !held.isEnding else { return }
        let (work, timetable) = (held.work, held.timetable)
        let row = timetable.schedule.row
        if held.backup == nil, let kind = timetable.backupDue(at: node.date) {
            term?.backup = Task.detached(executorPreference: lanes.backup) {
                await self.backUp(kind, with: work, request: row.backupRequest)
            }
        }
        if held.verification == nil, let name = timetable.verificationDue(at: node.date) {
            let task = Task.detached(executorPreference: lanes.verification) {
                var failure: String?
                do { try await work.verify(name) } catch { failure = "\(error)" }
                await self.verified(name, failure: failure, request: row.verificationRequest)
            }
            term?.verification = (name, task)
        }
    }

    /// Runs outside the actor, which must stay free to renew the lease.
    private nonisolated func backUp(
        _ kind: BackupTimetable.Kind, with work: BackupWorker, request: UInt64
    ) async {
        let start = node.date
        var failure: String?
        do {
            try await work.withLockedArchive { archive in
                let made = try await work.backUp(kind, to: archive)
                guard let retention = await backedUp(made, kind, from: start) else { return }
                var failure: String?
                do {
                    // A sweep lists every blob, so it is left to full backups.
                    guard kind == .full else {
                        return try archive.removeSuperseded(keeping: retention.protected)
                    }
                    try archive.prune(by: retention.rules, keeping: retention.protected)
                } catch { failure = "\(error)" }
                await pruned(failure: failure)
            }
        } catch { failure = "\(error)" }
        await backupEnded(failure: failure, from: start, request: request)
    }

    /// Returns the rules for pruning, or nil if nothing may be pruned.
    private func backedUp(
        _ made: ClusterBackup.CreatedBackup, _ kind: BackupTimetable.Kind, from start: UInt64
    ) -> (rules: BackupRetention, protected: Set<String>)? {
        term?.timetable.backedUp(
            made.name, kind, lostCount: made.chunks.lost.count, from: start, to: node.date)
        if made.chunks.skippedCount > 0 {
            logger.warning(
                "too many chunks were never sent; the backup has skipped collected garbage",
                ["backup": .text(made.name), "skipped": .number(made.chunks.skippedCount)])
        }
        if kind == .full { logger.info("full backup created", ["backup": .text(made.name)]) }
        guard let term, term.timetable.mayPrune else { return nil }
        let names = [made.name, term.verification?.name, term.timetable.history.verification?.text]
        return (BackupRetention(term.timetable.schedule.policy), Set(names.compactMap(\.self)))
    }

    private func pruned(failure: String?) {
        guard failure == nil || term?.isEnding == false else { return }
        term?.timetable.history.pruneError = failure.map { BackupOutcome($0, at: node.date) }
        if let failure { logger.warning("pruning failed", ["reason": .text(failure)]) }
    }

    private func backupEnded(failure: String?, from start: UInt64, request: UInt64) {
        term?.backup = nil
        // The next holder repeats work that was interrupted.
        guard failure == nil || term?.isEnding == false else { return }
        term?.timetable.history.backupRequest = request
        guard let failure else { return }
        logger.warning("backup failed", ["reason": .text(failure)])
        term?.timetable.backupFailed(failure, from: start, to: node.date)
        guard let term, term.isIdle, term.work.destination.node == nil else { return }
        yieldsUntil = node.now + .seconds(3)
        endTerm()
    }

    private func verified(_ name: String, failure: String?, request: UInt64) {
        term?.verification = nil
        guard failure == nil || term?.isEnding == false else { return }
        term?.timetable.history.verificationRequest = request
        if let failure {
            logger.warning("verification failed", ["reason": .text(failure)])
            term?.timetable.verificationFailed(failure, at: node.date)
        } else {
            logger.info("backup verified", ["backup": .text(name)])
            term?.timetable.verified(name, at: node.date)
        }
    }
}
