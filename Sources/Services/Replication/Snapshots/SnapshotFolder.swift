internal import Raft
internal import World

/// The folder for snapshots that were built here or are being received, and for second copies.
struct SnapshotFolder: Sendable {
    let path: String
    let files: any FileSystem

    /// Disk space kept free for the journal and the states. A node needs them to work, but a
    /// snapshot can wait.
    private static let byteCountReserved = 256 << 20

    static func hasSpace(
        for byteCount: UInt64, in files: any FileSystem
    ) throws(FileError) -> Bool {
        try files.byteCountFree() - byteCountReserved >= Int(clamping: byteCount)
    }

    func built(_ group: UInt64, _ id: SnapshotID) -> String {
        "\(path)/\(group)-\(id.index)-\(id.term.rawValue).built"
    }

    func incoming(_ group: UInt64, _ id: SnapshotID) -> String {
        "\(path)/\(group)-\(id.index)-\(id.term.rawValue).incoming"
    }

    func make() throws(FileError) {
        try files.makeFolderIfMissing(path)
        try files.syncFolder(".")
    }

    /// Removes a file and ignores errors: a file that can't be removed only takes up space until
    /// the next start.
    func remove(_ file: String) {
        do throws(FileError) { try files.remove(file) } catch {}
    }

    func removeAll(of group: UInt64) throws(FileError) {
        let own = try files.list(path).map { "\(path)/\($0)" }.filter {
            $0.hasPrefix("\(path)/\(group)-") || $0 == copy(group)
        }
        own.forEach(remove)
        // Once the journal has forgotten the group, nothing would remove a file that came back.
        // Sync even if no file is left, because an earlier removal may not be durable yet.
        try files.syncFolder(path)
    }

    /// Keeps the intact part of a group's newest incoming snapshot, and removes its other files.
    func recoverIncoming(_ group: UInt64) throws(FileError) -> GroupStartupState.SnapshotPart? {
        var newest: (id: SnapshotID, file: String)?
        for name in try files.list(path) {
            if "\(path)/\(name)" == copyDraft(group) { remove(copyDraft(group)) }
            let words = name.split(separator: ".")
            guard words.count == 2 else { continue }
            let numbers = words[0].split(separator: "-").compactMap { UInt64($0) }
            guard numbers.count == 3, numbers[0] == group else { continue }
            let id = SnapshotID(numbers[1], numbers[2])
            let file = "\(path)/\(name)"
            guard words[1] == "incoming", newest.map({ $0.id.index < id.index }) ?? true else {
                remove(file)
                continue
            }
            if let newest { remove(newest.file) }
            newest = (id, file)
        }
        guard let newest else { return nil }
        let byteCount = try SnapshotFile.byteCountWhole(newest.file, in: files)
        // The bytes after the intact blocks weren't durable. New pieces are appended in their
        // place.
        let file = try files.open(newest.file, OpenMode(.mustExist))
        try file.truncate(byteCount: byteCount)
        return GroupStartupState.SnapshotPart(id: newest.id, byteCount: UInt64(byteCount))
    }
}
