internal import Backup
internal import BackupDriver
internal import Crypto
internal import Identity
internal import NativeClient
internal import Schema
internal import Supervisor
internal import Telemetry
internal import World

/// Does the work that `BackupScheduler` finds due. Its calls block, so they need a blocking lane.
struct BackupWorker: Sendable {
    let destination: BackupDestination
    let leaseTime: Duration
    let node: RunningNode
    let authenticator: Authenticator
    let secret: AccountSecret
    let dialer: Dialer
    let logger: Logger
    let stop = StopFlag()

    private static let lossCheckInterval = Duration.seconds(10)

    /// A bucket's lock lasts four times the store's timeout, which is half of `leaseTime`. So this
    /// outlasts the lock of a node that has died.
    private var lockPatience: Duration { leaseTime * 3 }

    func withLockedArchive(_ body: (BackupArchive) async throws -> Void) async throws {
        let place = try await place()
        let archive = try place.open(until: stop)
        try await LocalControlClient(node.replicas).fencingIfPromoted {
            // Waiting for the lock must not delay the fence.
            if let promotion = try archive.promotion(of: node.cluster.bytes16) { throw promotion }
            let release = try await place.lock(within: lockPatience)
            defer { release() }
            try await body(archive)
        }
    }

    func backUp(
        _ kind: BackupTimetable.Kind, to archive: BackupArchive
    ) async throws -> ClusterBackup.CreatedBackup {
        let region = try node.region
        let cluster = BackupConnection(
            await node.adminAddresses(), secret: secret, timeout: .seconds(30), via: dialer)
        let backup = ClusterBackup(cluster, archive, region: region, isVerified: true) { [logger] in
            logger.info("backup in progress", ["note": .text($0)])
        }
        let result: Result<ClusterBackup.CreatedBackup, any Error>
        do {
            result = .success(try await backup.make(isLogOnly: kind == .logOnly, fallsBack: true))
        } catch { result = .failure(error) }
        await cluster.close()
        return try result.get()
    }

    /// Reads without the lock, so that backups continue. Only setting damaged blobs aside needs it.
    func verify(_ name: String) async throws {
        let verdict = try await place().open(until: stop).verify(name)
        guard let first = verdict.findings.first else { return }
        do {
            try await withLockedArchive { archive in
                for sum in verdict.damaged { try? archive.readBack(sum) }
            }
        } catch { logger.warning("damage not set aside", ["reason": .text("\(error)")]) }
        throw UnusableArchive(
            description: "backup \(name) is damaged (\(first)); the next backup stores such parts "
                + "again")
    }

    /// Brings lost chunks back from the archive until the task is cancelled. Only `lane` blocks.
    func restoreLostChunks(on lane: any Lane) async {
        var tried: (chunks: Set<Digest>, at: Instant) = ([], node.now)
        await node.supervisor.sleep(Self.lossCheckInterval)
        await node.supervisor.run("restoring lost chunks", every: Self.lossCheckInterval) {
            let lost = await node.lostChunks()
            tried.chunks.formIntersection(lost)
            guard !lost.isEmpty, lost != tried.chunks || node.now - tried.at > .seconds(600) else {
                return
            }
            let archive = try await Task.detached(executorPreference: lane) {
                try await place().open(until: stop)
            }.value
            let count = try await node.restoreLostChunks(reported: lost) { id in
                try await Task.detached(executorPreference: lane) { () throws -> [UInt8]? in
                    do throws(BackupError) { return try archive.blob(id.array) } catch {
                        // The chunk is newer than the last backup, or damaged there too.
                        guard case .damaged = error else { throw error }
                        return nil
                    }
                }.value
            }
            tried = (lost, node.now)
            guard count > 0 else { return }
            logger.warning("lost chunks restored from backups", ["count": .text("\(count)")])
        }
        node.supervisor.forget("restoring lost chunks")
    }

    private func place() async throws -> any ScheduledArchive {
        guard
            let bytes = try await authenticator.sealer().open(
                destination.secrets, context: Self.context(of: destination))
        else {
            throw UnusableArchive(
                description: "the stored credentials aren't those of \(destination.location); run "
                    + "`cairn admin backup schedule set`")
        }
        return try node.platform.archive(
            at: destination, BackupSecrets(decoding: bytes), cluster: node.cluster.bytes16,
            region: node.region,
            timeout: leaseTime / 2)
    }

    /// Answers `cairn admin backup schedule set` with the destination and its sealed secrets.
    static func test(
        _ request: ClientTestBackups, on node: RunningNode, _ authenticator: Authenticator
    ) async throws -> [UInt8] {
        let (cluster, region) = (node.cluster.bytes16, try node.region)
        try await node.platform.withLane("backup-test") { _ in
            try await node.platform.archive(
                at: request.destination, request.secrets, cluster: cluster, region: region,
                timeout: .seconds(10)
            ).prepare(isNew: request.isNew)
        }
        var destination = request.destination
        destination.secrets = try await authenticator.sealer().seal(
            request.secrets.encoded(), context: context(of: destination))
        return try destination.encoded()
    }

    /// The secrets open only for their archive, so they can't be sent to another store.
    private static func context(of destination: BackupDestination) -> [UInt8] {
        lengthPrefixed(
            ["backups", destination.location, destination.endpoint ?? ""].map { Array($0.utf8) })
    }
}
