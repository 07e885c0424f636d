internal import APIModel
internal import Reconcile
internal import Sync

/// The id of a synced folder. It converts the ids and items of the API, and refuses those that no
/// honest server sends.
struct RemoteFolderID: Sendable {
    let root: SyncID
    /// The part that the ids of all items in the drive begin with.
    private let prefix: String

    private static let fileByteCountMax = 16 << 40
    /// A file with the type of a symbolic link but another size counts as a regular file.
    private static let linkByteCounts = 1..<4_096

    /// Parses an id such as `9e3779b97f4a7c15-17`.
    init?(_ text: String) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 2, let drive = UInt64(parts[0], radix: 16),
            let number = UInt64(parts[1]),
            !SyncID(number).isProvisional
        else { return nil }
        root = SyncID(number)
        prefix = String(drive, radix: 16) + "-"
    }

    func text(_ id: SyncID) -> String { prefix + String(id.rawValue) }

    func id(_ text: String) throws -> SyncID {
        guard text.utf8.starts(with: prefix.utf8),
            let number = UInt64(Substring(text.utf8.dropFirst(prefix.utf8.count))), number != 0,
            !SyncID(number).isProvisional
        else { throw ServerError.invalidAnswer("an id belongs to another drive") }
        return SyncID(number)
    }

    /// An impossible name or parent passes. The engine reports that item, and syncs the others.
    func item(_ found: API.SyncedItem) throws -> ServerItem {
        try ServerError.require(id(found.id) != root, "the folder contains itself")
        return try converted(found)
    }

    /// The synced folder itself, or a shared file in its place.
    func rootItem(_ found: API.SyncedItem) throws -> ServerItem {
        try ServerError.require(id(found.id) == root, "an answer is about another folder")
        return try converted(found)
    }

    func converted(_ found: API.SyncedItem) throws -> ServerItem {
        let (id, parent, name) = (try id(found.id), try id(found.parent), found.name)
        var item = SyncItem(
            kind: .folder, place: SyncItem.Place(parent: parent, name: name), content: .empty,
            mode: UInt16(found.mode.bits & 0o777), modified: .zero)
        if found.kind != .folder {
            guard let digest = found.digest, let size = found.size, size <= Self.fileByteCountMax
            else { throw ServerError.invalidAnswer("a file has no digest, or a wrong size") }
            let isLink = found.kind == .symlink && Self.linkByteCounts.contains(size)
            item.kind = isLink ? .symlink : .file
            item.content = SyncItem.Content(digest: digest, byteCount: size)
            item.modified = found.modified
            if found.kind == .symlink { item.mode = isLink ? 0o777 : 0o644 }
        }
        let isFolder = item.kind == .folder
        return ServerItem(
            id: id, item: item, revision: UInt64(found.revision),
            version: isFolder ? 0 : UInt64(found.version ?? 0),
            isWritable: found.isReadOnly != true,
            saved: isFolder ? .zero : found.saved ?? .zero, driveHides: found.driveHides == true)
    }
}
