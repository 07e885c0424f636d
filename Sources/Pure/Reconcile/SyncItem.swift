package import Crypto
package import World

/// Identifies an item in all three trees. It is the item's number in its drive, or a provisional
/// number until the server has the item.
package struct SyncID: Hashable, Comparable, Sendable {
    package var rawValue: UInt64

    package init(_ rawValue: UInt64) { self.rawValue = rawValue }

    package static let firstProvisional = SyncID(1 << 63)

    package var isProvisional: Bool { self >= .firstProvisional }

    package static func < (left: SyncID, right: SyncID) -> Bool { left.rawValue < right.rawValue }
}

/// The state of a file, folder or symbolic link in one tree.
package struct SyncItem: Hashable, Sendable {
    package enum Kind: UInt8, Sendable {
        case file, folder, symlink

        /// The mode that stands for `mode` on both sides. The server can neither open an item to
        /// all local users for writing, nor keep its owner from reading it.
        package func syncedMode(_ mode: UInt16) -> UInt16 {
            switch self {
            case .file: mode & 0o775 | 0o400
            case .folder: mode & 0o775 | 0o500
            case .symlink: 0o777
            }
        }
    }

    package var place: Place
    /// The content of a file, or the target of a symbolic link. Folders have `.empty`.
    package var content: Content
    /// Folders have zero, because their modification times don't sync.
    package var modified: WallTime
    /// The permission bits. In the trees, they have passed `Kind.syncedMode`.
    package var mode: UInt16
    package var kind: Kind

    package init(kind: Kind, place: Place, content: Content, mode: UInt16, modified: WallTime) {
        self.kind = kind
        self.place = place
        self.content = content
        self.mode = mode
        self.modified = modified
    }

    package struct Place: Hashable, Sendable {
        package var parent: SyncID
        /// The name in Unicode normalization form C.
        package var name: String

        package init(parent: SyncID, name: String) {
            self.parent = parent
            self.name = name
        }
    }

    package struct Content: Hashable, Sendable {
        /// See `Digest.init(ofChunks:)`.
        package var digest: Digest
        package var byteCount: Int

        package init(digest: Digest, byteCount: Int) {
            self.digest = digest
            self.byteCount = byteCount
        }

        package init(of bytes: [UInt8]) {
            self.init(digest: unsafe SHA256.digest(of: bytes.span.bytes), byteCount: bytes.count)
        }

        package static let empty = Content(of: [])
    }
}

/// An item as the server has it.
package struct ServerItem: Hashable, Sendable {
    package var id: SyncID
    package var item: SyncItem
    /// Changes whenever the item's place, content, mode or modification time does, and never
    /// returns to an earlier value. Within a drive, a later change has a higher revision. A
    /// folder's revision doesn't depend on its children.
    package var revision: UInt64
    /// The number of the file's current version. Folders have zero.
    package var version: UInt64
    package var isWritable: Bool
    /// When the cluster saved the current version, by its own clock. Folders have zero.
    package var saved: WallTime
    /// Whether any item of the drive has ever been hidden from a user.
    package var driveHides: Bool

    package init(
        id: SyncID, item: SyncItem, revision: UInt64, version: UInt64, isWritable: Bool,
        saved: WallTime = WallTime(nanosecondsSince1970: 0), driveHides: Bool = false
    ) {
        self.saved = saved
        self.driveHides = driveHides
        self.id = id
        self.item = item
        self.revision = revision
        self.version = version
        self.isWritable = isWritable
    }
}

/// Tells one local file from another. The inode number alone can't, because ext4 reuses it at once.
package struct FileIdentity: Hashable, Sendable {
    package var inode: UInt64
    /// Zero if the file system doesn't record it.
    package var birthTime: WallTime

    package init(inode: UInt64, birthTime: WallTime) {
        self.inode = inode
        self.birthTime = birthTime
    }
}

/// An item as the scanner last saw it in the local folder.
package struct LocalItem: Hashable, Sendable {
    package var item: SyncItem
    package var identity: FileIdentity
    /// The inode's change time when the content was hashed. Zero forces the next scan to hash it.
    package var changeTime: WallTime
    /// The bytes of the name on disk, if they differ from the normalized name.
    package var rawName: [UInt8]?

    package init(
        item: SyncItem, identity: FileIdentity, changeTime: WallTime, rawName: [UInt8]? = nil
    ) {
        self.item = item
        self.identity = identity
        self.changeTime = changeTime
        self.rawName = rawName
    }
}

/// What the three trees know about one id.
package struct SyncRecord: Hashable, Sendable {
    package var remote: ServerItem?
    package var local: LocalItem?
    /// The last state on which both sides agreed: the base of the three-way merge.
    package var synced: SyncItem?

    package init(remote: ServerItem? = nil, local: LocalItem? = nil, synced: SyncItem? = nil) {
        self.remote = remote
        self.local = local
        self.synced = synced
    }
}
