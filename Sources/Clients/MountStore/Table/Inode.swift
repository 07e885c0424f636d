internal import Glibc
internal import Reconcile
package import World

/// Says whether a file's content stays on this computer.
package enum KeepMode: Int32, CaseIterable, Sendable {
    /// The content is fetched at once, and never evicted.
    case always = 1
    /// The content is evicted after each use.
    case online
    /// The content is evicted when space runs short, least recently used first.
    case auto
}

/// What `stat` shows of an item.
package struct Attributes: Sendable {
    package var number: UInt64
    /// The file type and the permission bits, as in `st_mode`.
    package var mode: UInt32
    package var byteCount: Int
    package var modified: WallTime
    package var changed: WallTime
    package var isLinked: Bool
}

/// An item of the mount.
///
/// `@unchecked Sendable`: the store's lock protects all mutable properties.
final class Inode: @unchecked Sendable {
    static let rootNumber: UInt64 = 1
    /// The folder at the top that belongs to the sync engine, and that users don't see.
    static let privateName = Array(".cairn".utf8)
    private static let ignoreFileName = Array(".cairnignore".utf8)

    let number: UInt64
    let birthTime: WallTime
    var mode: mode_t
    var modified: WallTime
    var changed: WallTime
    /// Nil for the root, and for items that were removed.
    weak var parent: Inode?
    var name: [UInt8] = []
    /// Nil means that the mode is inherited.
    var ownKeepMode: KeepMode?
    /// Whether the server accepts changes to the item.
    var isWritable = true
    /// While a save is unfinished, this is the modification time that the file had before it.
    var modifiedBeforeSave: WallTime?
    /// Whether the file holds the id of a vault's folder that was renamed in this mount.
    var isIDOfRenamedFolder = false

    /// Only folders have entries, only files have data, and only symbolic links have a target.
    let entries: FolderEntries?
    var data: FileData?
    var target: [UInt8] = []

    /// The number of references that the kernel holds.
    var lookupCount: UInt64 = 0
    var handles: [OpenFile] = []
    var isWatched = false
    var wasRemovedByEngine = false
    var isQueuedForPrefetch = false
    /// Whether the file holds a folder's id or a long name in a mounted vault.
    var isNeededForListing = false
    /// The bytes of this file that count towards the cache's limit.
    var chargedByteCount = 0

    init(number: UInt64, mode: mode_t, birthTime: WallTime) {
        (self.number, self.mode, self.birthTime) = (number, mode, birthTime)
        (modified, changed) = (birthTime, birthTime)
        entries = mode & S_IFMT == S_IFDIR ? FolderEntries() : nil
    }

    var isRoot: Bool { number == Self.rootNumber }
    var isLinked: Bool { parent != nil || isRoot }
    var identity: FileIdentity { FileIdentity(inode: number, birthTime: birthTime) }
    var hasWriter: Bool { handles.contains(where: \.isUserWriter) || data?.undo != nil }

    /// This item and the folders above it.
    var lineage: some Sequence<Inode> { sequence(first: self) { $0.parent } }

    var path: String {
        let names = lineage.filter { !$0.isRoot }.map { String(decoding: $0.name, as: UTF8.self) }
        return names.reversed().joined(separator: "/")
    }

    /// Whether the engine has removed the item, or holds it in its private folder.
    var isHidden: Bool { wasRemovedByEngine || lineage.contains { $0.isAtTop(Self.privateName) } }

    var keepMode: KeepMode {
        // The engine needs the ignore rules in order to scan, even while it is offline.
        if isAtTop(Self.ignoreFileName) { return .always }
        if isNeededForListing || data?.needsRescue == true { return .always }
        var inode: Inode? = self
        while let current = inode {
            if let mode = current.ownKeepMode { return mode }
            inode = current.parent
        }
        return .auto
    }

    /// A read-only item shows no write permission, because the kernel answers `access` from that.
    var attributes: Attributes {
        Attributes(
            number: number, mode: isWritable ? mode : mode & ~0o222,
            byteCount: data?.byteCount ?? target.count,
            modified: modified, changed: changed, isLinked: isLinked)
    }

    /// Visits this item and everything below it.
    func forEachInSubtree(_ body: (Inode) -> Void) {
        var stack = [self]
        while let inode = stack.popLast() {
            body(inode)
            if let entries = inode.entries { stack += entries.inodes }
        }
    }

    private func isAtTop(_ name: [UInt8]) -> Bool { parent?.isRoot == true && self.name == name }
}
