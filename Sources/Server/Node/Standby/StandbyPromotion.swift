package import Assembly
package import Backup
package import Schema

/// Turns a standby's folder into a single-node cluster:
///
///     fence → catchUp → restore
///
/// Each step can be repeated. The folder stays a standby's until `restore` writes `node.json`. The
/// first two steps need the archive, and may be skipped if it is lost.
package struct StandbyPromotion {
    private let folder: DataFolder
    private let mirror: BackupMirror

    package init(_ folder: DataFolder) throws {
        _ = try StandbyStatus(in: folder.path)
        self.folder = folder
        mirror = BackupMirror(try folder.standbyArchive())
    }

    /// The backup that `restore` would use now.
    package func backup() throws -> BackupManifest {
        guard let manifest = try mirror.committed() else { throw StandbyError.noBackup }
        return manifest
    }

    /// The regions of the original cluster.
    package func regions() async throws -> RegionTable {
        try await ClusterRestore.requireShards(of: backup(), in: mirror.copy)
    }

    /// Writes the mark that makes the original cluster read-only.
    package func fence(_ archive: BackupArchive, at time: UInt64) throws {
        // The old cluster wouldn't see a mark in the mount point of a missing disk.
        guard try !archive.isEmpty() else { throw BackupError.noBackups }
        try archive.requireFormat()
        try archive.markPromoted(backup().cluster, at: time)
    }

    package func catchUp(with archive: BackupArchive) throws {
        _ = try StandbyFollower(folder).catchUp(with: archive)
    }

    package func restore(with restore: ClusterRestore) async throws -> ClusterRestore.Result {
        let manifest = try backup()
        try folder.removeUnfinishedPromotion()
        let result = try await restore.build(mirror.copy, manifest, at: manifest.time, in: folder)
        // The node ignores these files, and a failure here must not hide the result.
        try? folder.removeStandbyFiles()
        return result
    }
}
