internal import Assembly
internal import Backup
internal import Chunks
internal import Schema
internal import Storage
internal import Supervisor
internal import VirtualWorld
internal import World

/// A machine that follows the archive as `cairn admin standby follow` does, and loses power at times.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class Standby: @unchecked Sendable {
    let server: SimulatedServer
    var copy: BackupArchive { BackupArchive(FolderBackupStore(server.files)) }
    private let cluster: ServerCluster
    private var status = StandbyStatus()

    init(_ cluster: ServerCluster) {
        self.cluster = cluster
        server = cluster.makeServer("standby")
    }

    /// Follows the archive while people work. Its reads fail at times, and the power too.
    func follow(in office: Office) async {
        while !office.isStopping {
            if office.chance(0.5) {
                server.machine.disk.interrupt(afterSyncs: office.pick(0...60) ?? 0) { [server] in
                    server.crash(for: .zero)
                }
            }
            try? await runFollower { [cluster] follower, lane in
                while !office.isStopping {
                    let rate = cluster.archive.errorRate
                    cluster.archive.errorRate = office.chance(0.3) ? 0.05 : 0
                    _ = try? follower.follow { cluster.archive.contents }
                    cluster.archive.errorRate = rate
                    await lane.wait(.seconds(1))
                }
            }
            server.machine.disk.interrupt(nil)
            await cluster.sleep(.seconds(1))
        }
    }

    func catchUp() async throws {
        try await runFollower { [cluster] follower, _ in
            _ = try follower.follow { cluster.archive.contents }
        }
    }

    /// However the last process has ended, a promotion must find all chunks of its backup.
    private func checkCopy(on platform: VirtualPlatform) throws {
        guard let manifest = try BackupMirror(copy).committed() else { return }
        let disk = try server.chunkDisk(in: platform.world.files)
        let store = try ChunkStore(
            files: disk.files, index: disk.openIndex(), cluster.limits.storageNode.chunks)
        let needed = try copy.chunks(of: manifest).subtracting(copy.absentChunks(of: manifest))
        guard let chunk = needed.filter({ !store.inventory.contains($0) }).min() else { return }
        cluster.fail(.data, "the standby has a backup without its chunk \(chunk)")
    }

    private func runFollower(
        _ body: @escaping @concurrent @Sendable (StandbyFollower, any Lane) async throws -> Void
    ) async throws {
        try await server.runCommand { [self] platform in
            try checkCopy(on: platform)
            let follower = try StandbyFollower(
                status, copy: copy, disk: server.chunkDisk(in: platform.world.files),
                clock: platform.clock,
                limits: cluster.limits
            ) { self.status = $0 }
            try await body(follower, platform.lane)
        }
    }
}

extension Office {
    /// Each backup must be whole whenever no node works on the archive, also after a crash.
    func watchBackups() async {
        while !isStopping {
            await cluster.sleep(cluster.random.duration(in: .zero ... .seconds(4)))
            cluster.archive.errorRate = 0
            defer {
                if cluster.healed == nil, !cluster.isCalm, chance(0.4) {
                    cluster.archive.errorRate = 0.01
                }
            }
            guard !cluster.archive.isLocked else { continue }
            do { try pick(cluster.archive.contents.names()).map(verifyBackup) } catch {
                cluster.fail(.data, "the archive can't be read: \(error)")
            }
        }
    }

    private func verifyBackup(_ name: String) throws {
        guard let finding = try cluster.archive.contents.verify(name).findings.first else { return }
        cluster.fail(.data, "backup \(name) is damaged: \(finding)")
    }

    /// Restores a backup, or promotes the standby, and checks the files in the new cluster.
    func checkBackup(_ standby: Standby?) async throws {
        let archive = cluster.archive.contents
        let quiet = UInt64(cluster.world.clock.wallTime().nanosecondsSince1970)
        await wait {
            // A clock that was ahead leaves dates in the future, so two backups have to pass.
            try archive.newest().manifest.made > quiet + 8_000_000_000 ? nil : "no backup is made"
        }
        await wait { cluster.archive.isLocked ? "the archive stays locked" : nil }
        try archive.names().forEach(verifyBackup)
        if try archive.names().count < 2 { cluster.fail(.data, "too many backups are pruned") }
        var manifest = try archive.newest().manifest
        var (time, cut): (UInt64?, Instant?) = (nil, nil)
        if !cluster.hasWrongClocks, chance(0.5) {
            let own = try standby.flatMap { try BackupMirror($0.copy).committed() }
            manifest = try own ?? pick(archive.list().backups)?.manifest ?? manifest
            if standby == nil, !cluster.hasFullDisks, chance(0.5) {
                time = .random(
                    in: min(manifest.earliest, manifest.time)...manifest.time,
                    using: &cluster.random)
            }
            let age =
                cluster.world.clock.wallTime().nanosecondsSince1970 - Int64(time ?? manifest.time)
            cut = now + .nanoseconds(-age) + .seconds(-1)
        }
        if let standby, try cut == nil || BackupMirror(standby.copy).committed() == nil {
            await wait {
                try await standby.catchUp()
                return nil
            }
            manifest = try BackupMirror(standby.copy).committed() ?? manifest
        }
        note("the operator \(standby == nil ? "restores a backup" : "promotes the standby")")
        let lost = try await cluster.restore(
            manifest, at: time ?? manifest.time, from: standby?.copy ?? archive,
            on: standby?.server ?? cluster.makeServer("restored"))
        if let version = lost.versions.first { cluster.fail(.data, "the backup lacks \(version)") }
        // A backup has the drives of one region, and disables the users of the others.
        for drive in drives where isInRegion(drive) {
            (drive.keeper.isActive, drive.held) = (.no, [])
            // What such a user has passed on ends in the background.
            await cluster.sleep(.seconds(5))
        }
        // The backup may be older than a revocation.
        for token in people.flatMap(\.revokedTokens) + people.compactMap(\.token) {
            await tryRevoked(token, "a token from before the restore")
        }
        await checkEverything(before: cut)
        if cut == nil { await recoverDeletedFiles() }
        cluster.count(standby == nil ? "backups restored" : "promotions")
    }
}
