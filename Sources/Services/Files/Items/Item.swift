package import Crypto
internal import Drive
package import Identity
internal import Schema
package import World

/// A file or folder, as one caller sees it.
package struct Item: Sendable {
    /// The current version of a file.
    package struct File: Sendable {
        package let byteCount: UInt64
        /// The version's number; 0 if the file has no content yet.
        package let version: UInt64
        package let mediaType: String
        package let tag: EntityTag
        package let checksum: Digest?
        package let hashes: ContentHashes
        /// The digest of the chunk list. Nil if the shard couldn't compute it cheaply.
        package let digest: Digest?
        package let saved: WallTime
        package let blurHash: String?
        /// The size of a photo or a video in pixels, and when it was taken.
        package let media: (width: Int, height: Int, taken: WallTime?)?
        /// Nil if the version has no verdict, and scanning is off.
        package let scan: ScanStatus?
        let text: VersionText?
    }

    /// The metadata of an item that folder listings leave out.
    package struct Details: Sendable {
        package let description: String?
        package let tags: [String]
        package let role: Role
    }

    /// A user, group or domain that shares give access to the item.
    package struct Collaborator: Sendable {
        package enum Kind: Sendable { case user, group, domain }

        package let kind: Kind
        /// The number of a user or a group, or the name of a domain.
        package let id: String
        package let name: String
        package let role: Role
    }

    package let id: ItemID
    package let name: String
    /// The parent folder, which the caller may be unable to see. Nil for a drive's root.
    package let parent: ItemID?
    package let created: WallTime
    package let modified: WallTime
    package let modifiedBy: AccountID
    /// Grows whenever the item itself changes.
    package let revision: UInt64
    /// The file's current version. Nil for a folder.
    package let file: File?
    package let childCount: Int
    /// POSIX permission bits, if a client has stated them.
    package let mode: UInt32?
    /// Whether the item has grants or links of its own.
    package let isShared: Bool
    package let commentCount: Int
    /// When and from which folder the item was trashed. Set only if the item is directly in the
    /// trash.
    package let trashed: (time: WallTime, from: ItemID)?
    package internal(set) var isStarred = false
    /// In search results: the path from the topmost folder that the caller can see, ending in the
    /// item's name.
    package internal(set) var path: String?
    package internal(set) var details: Details?
    /// The folders above the item that the caller can see, from the top. Nil unless requested.
    package internal(set) var ancestors: [(id: ItemID, name: String)]?
    /// The collaborators that the caller may know of. Nil unless requested.
    package internal(set) var collaborators: (list: [Collaborator], isComplete: Bool)?
    /// Whether the save that returned this item made a conflicted copy.
    package internal(set) var isConflict = false
    /// False if the item's drive is known to have no locks, which saves asking for them.
    package internal(set) var mayBeLocked = true

    package var isFolder: Bool { file == nil }

    init(_ info: ItemInfo, in drive: DriveID) {
        let entry = info.entry
        id = ItemID(drive: drive, number: entry.item)
        name = info.name
        parent = info.parent == 0 ? nil : ItemID(drive: drive, number: info.parent)
        created = WallTime(stored: entry.created)
        modified = WallTime(stored: entry.modified)
        modifiedBy = AccountID(rawValue: entry.user)
        revision = entry.revision
        file = entry.kind == .file ? File(entry) : nil
        childCount = Int(entry.folder?.childCount ?? 0)
        mode = entry.mode
        isShared = entry.hasAccess == true
        commentCount = Int(entry.commentCount ?? 0)
        trashed = info.trashed.map {
            (WallTime(stored: $0.time), ItemID(drive: drive, number: $0.parent))
        }
        isStarred = info.isStarred == true
        path = info.path.map { "/" + $0 }
    }

    init(_ answer: StatAnswer, in drive: DriveID) {
        self.init(answer.info, in: drive)
        isStarred = answer.isStarred
        mayBeLocked = answer.mayBeLocked == true
        details = Details(
            description: answer.details.description, tags: answer.details.tags,
            role: Role(answer.role))
    }

    /// Builds the item as a command left it, even if it has changed since. Returning a later
    /// version's ETag would let the client's next save replace bytes that it has never seen.
    /// Returns nil if the caller can't see the item after the change.
    init?(_ result: DriveResult, in drive: DriveID) {
        guard let stat = result.stat else { return nil }
        self.init(stat, in: drive)
        isConflict = result.isConflict == true
    }
}

extension Item.File {
    fileprivate init(_ entry: EntryRow) {
        let tag = FileTag(item: entry.item, version: entry.version ?? 0, saved: entry.saved ?? 0)
        self.init(
            byteCount: entry.byteCount ?? 0, version: tag.version,
            mediaType: entry.type ?? "application/octet-stream", tag: EntityTag(tag),
            checksum: entry.checksum.map { Digest(bytes: $0.bytes) },
            hashes: ContentHashes(entry.hashes),
            digest: entry.contentDigest.map { Digest(bytes: $0.bytes) },
            saved: WallTime(stored: tag.saved), blurHash: entry.blurHash,
            media: entry.media.map {
                (Int($0.width), Int($0.height), $0.taken.map { WallTime(stored: $0) })
            },
            scan: entry.scan.map(ScanStatus.init), text: entry.text)
    }
}

/// A level of access. Each includes the ones before it.
package enum Role: Comparable, Sendable {
    /// Access is denied, regardless of the shares of enclosing folders.
    case denied
    case viewer
    case commenter
    case editor
    case owner

    init(_ stored: AccessRole) {
        self =
            switch stored {
            case .denied: .denied
            case .viewer: .viewer
            case .commenter: .commenter
            case .editor: .editor
            case .owner: .owner
            }
    }

    var stored: AccessRole {
        switch self {
        case .denied: .denied
        case .viewer: .viewer
        case .commenter: .commenter
        case .editor: .editor
        case .owner: .owner
        }
    }
}
