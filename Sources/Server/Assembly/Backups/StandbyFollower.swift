package import Backup
internal import Chunks
internal import Crypto
package import Schema
package import Storage
package import World

/// Keeps a data folder ready to become a cluster: a restore of an archive's newest backup that
/// stays current. All calls block.
///
/// The chunks go into the future node's chunk store. The metadata stays in the format of a backup
/// (`BackupMirror`), and only a promotion restores it.
///
/// 1. A backup replaces the previous one after its chunks are durable. Chunks are dropped after
///    that. So a crash leaves a backup that can be promoted.
/// 2. The standby never goes back in time, or over to another cluster.
/// 3. It only reads the archive, and takes no lock there. A round that pruning overtakes fails.
package final class StandbyFollower {
    package private(set) var status: StandbyStatus
    private let clock: any Clock
    private let save: (StandbyStatus) throws -> Void
    private let chunks: ChunkStore
    private var mirror: BackupMirror
    /// The backup that this process has copied last.
    private var copiedName: String?
    /// An earlier process may have left unneeded chunks.
    private var isPruneDue = true

    /// The number of chunks that are made durable together, or scrubbed in a round.
    private static let batchCount = 16

    /// `copy` holds the metadata, and `disk` the chunks.
    package init(
        _ status: StandbyStatus, copy: BackupArchive, disk: StorageNode.Disk, clock: any Clock,
        limits: NodeLimits = NodeLimits(),
        save: @escaping (StandbyStatus) throws -> Void
    ) throws {
        self.status = status
        self.clock = clock
        self.save = save
        mirror = BackupMirror(copy)
        chunks = try ChunkStore(
            files: disk.files, index: disk.openIndex(), limits.storageNode.chunks)
    }

    /// Runs one round, and records its outcome in the status. Returns the name of the backup that
    /// it has copied, or nil if there was no new one.
    package func follow(_ open: () throws -> BackupArchive) throws -> String? {
        do {
            let name = try catchUp(with: open())
            try prune()
            try scrub()
            (status.checked, status.error) = (now, nil)
            try save(status)
            return name
        } catch {
            status.error = "\(error)"
            // The disk may be full. The first error says more.
            try? save(status)
            throw error
        }
    }

    package func catchUp(with archive: BackupArchive) throws -> String? {
        let (name, manifest) = try archive.newest()
        guard name != copiedName else { return nil }
        if let own = try mirror.committed() {
            guard own.cluster == manifest.cluster else {
                throw StandbyError.otherCluster(own: "\(own.cluster)", found: "\(manifest.cluster)")
            }
            guard own.time <= manifest.time else {
                throw StandbyError.archiveBehind(own: own.date, found: manifest.date)
            }
        }
        do {
            try mirror.fetch(manifest, from: archive)
            try copyChunks(from: archive, except: mirror.copy.absentChunks(of: manifest))
        } catch BackupError.damaged(let what) {
            // Missing data means damage only if the backup still exists (invariant 3).
            _ = try archive.manifest(name)
            throw BackupError.damaged(what)
        }
        let missing = try mirror.wanted.subtracting(mirror.copy.absentChunks(of: manifest))
        if !missing.isEmpty { _ = try archive.manifest(name) }
        if try mirror.commit(manifest) { isPruneDue = true }
        (copiedName, status.cut, status.missingCount) = (name, manifest.date, missing.count)
        return name
    }

    /// Leaves those chunks in `wanted` that the archive lacks. The next backup may bring them.
    private func copyChunks(from archive: BackupArchive, except absent: Set<Digest>) throws {
        mirror.wanted = Set(chunks.lacking(mirror.wanted.sorted()))
        let sums = mirror.wanted.subtracting(absent).sorted().map(\.array)
        guard !sums.isEmpty else { return }
        var (batch, reported) = ([ChunkBuffer](), clock.now())
        func write() throws {
            try chunks.write(batch, at: now)
            mirror.wanted.subtract(batch.map(\.id))
            batch = []
        }
        defer { status.pendingCount = 0 }
        // An I/O error may pass, and the previous backup is complete.
        for (count, blob) in archive.blobs(sums, failsIfUnreadable: true).enumerated() {
            if case .failure(.damaged) = blob.bytes { continue }
            batch.append(ChunkBuffer(Digest(array: blob.sum), copying: try blob.bytes.get()))
            if batch.count >= Self.batchCount { try write() }
            guard clock.now() - reported > .seconds(10) else { continue }
            try chunks.checkpoint()
            (status.pendingCount, status.error, reported) = (sums.count - count, nil, clock.now())
            try save(status)
        }
        try write()
        try chunks.checkpoint()
    }

    /// Drops what the backup doesn't name. That can change only with a full backup.
    private func prune() throws {
        guard isPruneDue, let manifest = try mirror.committed() else { return }
        let (named, reader) = (try mirror.copy.chunks(of: manifest), chunks.reader())
        var page = try reader.list(after: nil, countMax: 10_000).map(\.0)
        while let last = page.last {
            try chunks.remove(page.filter { !named.contains($0) })
            page = try reader.list(after: last, countMax: 10_000).map(\.0)
        }
        try chunks.checkpoint()
        try mirror.sweep()
        isPruneDue = false
    }

    // MARK: Checking

    /// Reads a few more chunks, while a scrub is running. Damaged ones are copied again.
    private func scrub() throws {
        guard let position = status.scrubbed else { return }
        let reader = chunks.reader()
        let ids = try reader.list(after: Digest(hex: position), countMax: Self.batchCount).map(\.0)
        for id in ids {
            do throws(ChunkError) { _ = try reader.read(id) { AlignedBuffer(capacity: $0) } } catch
            {
                switch error {
                case .damaged: break
                case .disk(let cause) where cause.kind == .inputOutput || cause.kind == .notFound:
                    break
                default: throw error
                }
                try chunks.remove([id])
                status.damagedCount += 1
                checkEverythingAgain()
            }
        }
        status.scrubbed = ids.count < Self.batchCount ? nil : ids.last?.hex
    }

    private func checkEverythingAgain() {
        (mirror, copiedName) = (BackupMirror(mirror.copy), nil)
    }

    /// Restores the metadata into a scratch folder if that is due, and starts a scrub. A failed
    /// test is repeated sooner. Returns whether a test has run; the status has its outcome.
    package func testRestore(
        every interval: Duration, _ test: (BackupArchive, BackupManifest) async throws -> Void
    ) async throws -> Bool {
        let wait = UInt64(interval.nanoseconds) / (status.testError == nil ? 1 : 24)
        if let tested = status.tested, tested <= now, now - tested < wait { return false }
        guard status.cut != nil else { return false }
        do {
            guard let manifest = try mirror.committed() else { throw StandbyError.noBackup }
            try await test(mirror.copy, manifest)
            status.testError = nil
        } catch {
            status.testError = "\(error)"
            checkEverythingAgain()
        }
        (status.tested, status.scrubbed) = (now, status.scrubbed ?? "")
        try save(status)
        return true
    }

    private var now: UInt64 { clock.wallTime().stored }
}

package enum StandbyError: Error, CustomStringConvertible {
    case otherCluster(own: String, found: String)
    case archiveBehind(own: UInt64, found: UInt64)
    case noBackup

    package var description: String {
        switch self {
        case .otherCluster(let own, let found):
            "the standby follows cluster \(own), but the archive holds cluster \(found); check "
                + "--backups, or start a new standby in an empty folder"
        case .archiveBehind(let own, let found):
            "the archive's newest backup is from \(BackupTime.text(of: found)), but the standby "
                + "has one from \(BackupTime.text(of: own)), and keeps it until a newer one arrives"
        case .noBackup:
            "the standby has no complete backup yet; `cairn admin standby follow --once` copies one"
        }
    }
}
