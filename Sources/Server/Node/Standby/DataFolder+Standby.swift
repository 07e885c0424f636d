internal import Assembly
internal import Backup
internal import Platform

/// The files of a standby. Beside `chunks/`, it has these until it is promoted:
///
///     standby.json     its status (`StandbyStatus`)
///     standby/         the metadata of one backup, laid out as in an archive
///     standby-test/    the state of a running test restore
extension DataFolder {
    private static let archiveName = "standby"
    static let testName = "standby-test"

    var isStandby: Bool {
        get throws { try SmallFile.names(in: path).contains(StandbyStatus.fileName) }
    }

    func standbyArchive() throws -> BackupArchive {
        BackupArchive(FolderBackupStore(try files(in: Self.archiveName)))
    }

    func removeUnfinishedPromotion() throws { try remove(["replicas", "tls", Self.testName]) }

    func removeStandbyFiles() throws { try remove([Self.archiveName, StandbyStatus.fileName]) }

    /// Whether the folder belongs to a node. If so, removes what an interrupted promotion has left.
    package func finishPromotion() throws -> Bool {
        guard try isNodes else { return false }
        if try isStandby { try removeStandbyFiles() }
        return true
    }

    func remove(_ names: [String]) throws {
        let root = try OSFileSystem(root: path)
        let found = try root.list(".")
        for name in names where found.contains(name) { try Self.removeTree(name, in: root) }
    }
}
