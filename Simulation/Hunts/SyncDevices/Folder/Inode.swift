package import Reconcile
internal import Sync
package import World

/// A file, folder, symbolic link or FIFO of a virtual file system. It has at most one name.
final class Inode {
    typealias Data = (bytes: [UInt8], mode: UInt16, modified: WallTime)

    /// Nil for a FIFO.
    let kind: SyncItem.Kind?
    let identity: FileIdentity
    /// The content of a file, or the target of a symbolic link.
    var bytes: [UInt8] = []
    var mode: UInt16
    var modified: WallTime
    var changed: WallTime
    /// What the disk holds, if the inode has changed since it was synced.
    var durable: Data?

    var children: [[UInt8]: Inode] = [:]
    weak var parent: Inode?
    var name: [UInt8] = []
    var isTop = false

    var openCount = 0
    var writerCount = 0
    var isWatched = false
    /// Reading or listing fails with an I/O error.
    var isUnreadable = false
    var isHiddenByMount = false
    /// A user removed the last name, so later writes through an open file are rightly lost.
    var wasDeletedByUser = false

    init(_ kind: SyncItem.Kind?, _ identity: FileIdentity, mode: UInt16, at time: WallTime) {
        self.kind = kind
        self.identity = identity
        self.mode = mode
        modified = time
        changed = time
    }

    var number: UInt64 { identity.inode }
    var isLinked: Bool { isTop || parent != nil }
    /// The inode and the folders above it, from the inside out.
    var lineage: [Inode] { Array(sequence(first: self) { $0.parent }) }
    var sortedChildren: [Inode] {
        children.values.sorted { $0.name.lexicographicallyPrecedes($1.name) }
    }

    var path: String {
        lineage.dropLast().reversed().map { String(decoding: $0.name, as: UTF8.self) }
            .joined(separator: "/")
    }

    /// Whether the inode has a name outside the engine's own folder.
    var isVisible: Bool {
        let lineage = lineage
        return lineage.last!.isTop && lineage.dropLast().last?.name != Array(".cairn".utf8)
    }

    var data: Data {
        get { (bytes, mode, modified) }
        set { (bytes, mode, modified) = newValue }
    }

    var status: LocalStatus {
        var status = LocalStatus(
            kind: isHiddenByMount ? nil : kind, identity: identity, byteCount: bytes.count,
            mode: mode, modified: modified,
            changeTime: changed)
        status.isMountPoint = isHiddenByMount
        return status
    }

    /// Everything below the inode, parents first.
    var descendants: [Inode] { sortedChildren.flatMap { [$0] + $0.descendants } }
}

/// The items of a folder or of the server, by path.
package typealias FolderSnapshot = [String: SnapshotEntry]

package struct SnapshotEntry: Equatable, Sendable, CustomStringConvertible {
    package let kind: SyncItem.Kind
    package let bytes: [UInt8]
    package let mode: UInt16
    /// Only files have a modification time.
    package let modified: WallTime

    package init(kind: SyncItem.Kind, bytes: [UInt8], mode: UInt16, modified: WallTime) {
        self.kind = kind
        self.bytes = bytes
        self.mode = mode
        self.modified = kind == .file ? modified : WallTime(nanosecondsSince1970: 0)
    }

    package var description: String {
        "\(kind) \(summary(of: bytes)) \(String(mode, radix: 8)) @\(modified.nanosecondsSince1970)"
    }
}

extension VirtualFileSystem {
    func snapshot(includingEngineFolder: Bool = false) -> FolderSnapshot {
        var items = FolderSnapshot()
        for inode in top.descendants where includingEngineFolder || inode.isVisible {
            guard let kind = inode.kind else { continue }
            items[inode.path] = SnapshotEntry(
                kind: kind, bytes: inode.bytes, mode: inode.mode, modified: inode.modified)
        }
        return items
    }
}

extension String {
    var parentAndName: (parent: String, name: String) {
        guard let slash = lastIndex(of: "/") else { return ("", self) }
        return (String(self[..<slash]), String(self[index(after: slash)...]))
    }
}
