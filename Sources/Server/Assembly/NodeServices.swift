package import Administration
package import Files
package import Identity
package import Jobs
internal import Replication
package import Schema
internal import Supervisor
internal import Synchronization
package import Telemetry
internal import World

/// The use cases that a node offers to all protocols, with their jobs and background loops.
package final class NodeServices: Sendable {
    package let admission: Admission
    package let authenticator: Authenticator
    package let administration: Administration
    package let relay: AdminRelay
    package let files: Files
    private let node: RunningNode
    private let log: Log
    private let backups: BackupScheduler
    private let usage: UsageRecorder
    private let running = Mutex(Running())

    private struct Running {
        var indexing: SearchIndexing?
        var jobs: BackgroundJobs?
        var loops: [Task<Void, Never>] = []
        /// These loops outlast the others, because a backup has to release its lease.
        var backupLoops: [Task<Void, Never>] = []
    }

    /// `operations` are those of modules that need outside services, such as mail.
    package init(
        _ node: RunningNode, admission settings: Admission.Settings = Admission.Settings(),
        logins: Authenticator.Options = Authenticator.Options(),
        operations: [any AdminOperation.Type] = [], log: Log
    ) throws {
        let (world, limits) = (node.platform.world, node.settings.limits)
        self.node = node
        self.log = log
        admission = Admission(settings, on: try world.makeLane("admission", false))
        var options = logins
        options.hashCost = limits.passwordCost
        authenticator = Authenticator(
            node.replicas.client, admission, random: world.random,
            on: try world.makeLane("passwords", true), options)
        administration = Administration(authenticator) { node.platform.problem(with: $0, as: $1) }
        relay = AdminRelay(
            native: node.native, authenticator: authenticator,
            operations: Administration.operations + operations)
        let lanes = try (0...node.platform.coreCount).map {
            try world.makeLane($0 == 0 ? "decompression" : "hashing-\($0)", true)
        }
        var files = Files(
            node.replicas.client, node.storage.client, ChunkHasher(on: lanes), authenticator,
            node.replicas.watch, epoch: node.cluster.low, limits.files)
        files.regions = node.storage.regions
        self.files = files
        backups = BackupScheduler(node, authenticator, log.logger(for: "backups"))
        usage = UsageRecorder(node, files.downloadCounter, log.logger(for: "usage"))
    }

    /// Tests an archive from this node, and makes its region's backups there. Nil stops them.
    package func scheduleBackups(_ test: ClientTestBackups?, for caller: Caller) async throws {
        var set = SetBackupDestination()
        if var test {
            if test.destination.endpoint == nil { test.destination.node = node.node }
            do {
                set.destination = try await BackupDestination(
                    decoding: BackupWorker.test(test, on: node, authenticator))
            } catch {
                throw ServiceError(
                    .conflict, "bad_field", "node \(node.node) can't use the archive: \(error)")
            }
        }
        let change = ChangeBackupSchedule(region: try node.region, step: .set(set))
        _ = try await authenticator.command(
            .changeBackupSchedule(change), from: .administrator(caller))
    }

    /// Starts the loops, and the jobs. `handlers` are those that need programs or outside services.
    package func begin(
        with handlers: [any JobHandler] = [], registry: MetricsRegistry,
        whenSettingsChange follow: @escaping @Sendable (SettingsAnswer) -> Void = { _ in }
    ) async throws {
        let (node, authenticator, supervisor) = (node, authenticator, node.supervisor)
        node.native.administration.setService { [relay, administration] in
            try await $0.run(relay.operations, in: administration)
        }
        node.native.backups.setService { try await BackupWorker.test($0, on: node, authenticator) }
        let indexing = try await SearchIndexing(
            files, authenticator, node: node, whenSettingsChange: follow)
        let jobs = try BackgroundJobs(
            [EditingJobs(files: files), AlertJobs(authenticator: authenticator)] + handlers,
            authenticator, node: node, registry: registry, logger: log.logger(for: "jobs"))
        let backupMonitor = BackupMonitor(node, authenticator, registry)
        let alerts = AlertMonitor(node, authenticator, registry, log.logger(for: "login"))
        let access = AccessMonitor(node: node, authenticator: authenticator)
        let started = Running(
            indexing: indexing, jobs: jobs,
            loops: [
                supervisor.start { await alerts.run() },
                supervisor.start { await access.carryChanges() },
                supervisor.start { await access.carryNotices() },
                supervisor.start { await self.usage.run() },
                supervisor.start { [log] in
                    while await supervisor.sleep(.seconds(30)) { log.sweep() }
                },
                supervisor.start { [files] in
                    await supervisor.run("auditing downloads", every: .seconds(30)) {
                        try files.checkAuditedReads()
                    }
                },
            ],
            backupLoops: [
                supervisor.start { await self.backups.run() },
                supervisor.start { await backupMonitor.run() },
            ])
        running.withLock { $0 = started }
    }

    /// Gives up the running jobs and backups. That takes commands, so the node must still be running.
    package func stopJobs() async {
        let running = running.withLock { $0 }
        for loop in running.loops { loop.cancel() }
        await usage.finish()
        await running.jobs?.stop()
        await backups.stop()
        for loop in running.backupLoops { loop.cancel() }
        await files.flushAuditedReads()
    }

    package func stop() async { await running.withLock { $0.indexing }?.stop() }
}
