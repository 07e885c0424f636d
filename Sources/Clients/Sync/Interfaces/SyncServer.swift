package import Chunking
package import Crypto
package import Reconcile
package import World

/// The remote folder, as one device sees it. Calls may overlap, and throw `ServerError`. A call
/// that fails with `.unavailable` may still take effect, even later.
package protocol SyncServer: AnyObject, Sendable {
    /// The id of the synced folder, which is the root of all three trees.
    var root: SyncID { get }

    /// A page of everything below `folder`, without the folder itself. Pages aren't a snapshot, but
    /// together with the changes since their cursor they give the whole subtree.
    func tree(below folder: SyncID, page: String?) async throws -> TreePage
    /// The items in one folder, and for `root` also that folder itself. Nil if only `tree` can tell them.
    func children(of folder: SyncID) async throws -> [ServerItem]?
    /// The items below `root` that have changed since `cursor`. If none has, the call waits for up
    /// to `wait`. The children of a folder that enters or leaves the tree aren't reported.
    func changes(since cursor: String, wait: Duration) async throws -> ChangePage

    /// Applies changes in order, and returns an outcome for each. A refused change doesn't affect
    /// the others. `cursor` says which changes the device has seen.
    func commit(_ changes: [ServerChange], key: String, cursor: String) async throws
        -> [ChangeOutcome]
    /// The outcomes of the commit with this key. Nil means that the server doesn't know the key,
    /// and will refuse it from now on. That doesn't prove that the commit has failed: the server
    /// forgets a key after `SyncLimits.keyLifetime`, or after 10,000 later requests of the user.
    func outcomes(ofCommit key: String, cursor: String) async throws -> [ChangeOutcome]?

    /// The bytes of each range. A result is `.notFound` if its version no longer exists.
    func fetch(_ ranges: [VersionRange]) async throws -> [Result<[UInt8], ServerError>]
    func chunks(of id: SyncID, version: UInt64) async throws -> [ChunkInfo]
    /// The versions of a file that the server still has, newest first.
    func versions(of id: SyncID) async throws -> [ServerVersion]

    /// The files that were deleted from the synced folder and are still in the trash.
    func deletedFiles() async throws -> [DeletedFile]
    /// Reserves space for content that a later commit saves. The file `replacing` is the likely
    /// target, which lets the server skip the chunks that it has.
    func beginUpload(of chunks: [ChunkInfo], replacing id: SyncID?) async throws -> PendingUpload
    func uploadChunk(_ bytes: [UInt8], _ chunk: ChunkInfo, at index: Int, of upload: String)
        async throws
    /// Sends consecutive chunks, which is faster than sending each. They are one of
    /// `ChunkInfo.runs`.
    func uploadChunks(_ bytes: [UInt8], _ chunks: [ChunkInfo], at index: Int, of upload: String)
        async throws
    /// The indices of the chunks that were sent without an error, but haven't arrived. That happens
    /// only if they took a way that isn't trusted. They take a trusted one when they are sent again.
    func unconfirmedChunks(of upload: String) async throws -> [Int]
    func cancelUpload(_ upload: String) async throws

    /// Whether other people have access to any part of a drive, as in `SyncID.drive`.
    func isShared(drive: UInt64) async throws -> Bool
    /// Where the shares, links and denials of an item come from. Nil if the server doesn't tell.
    func sharing(of id: SyncID) async throws -> ServerSharing?
    /// Records that this device is up to date as of `cursor`, for the list of devices.
    func reportSynced(cursor: String) async throws
    /// Makes a waiting call of `changes` return or fail soon.
    func interruptWaiting()
    /// Makes the next call of `changes` try the shares that couldn't be opened.
    func retryShares()
    /// What the user must know about items that the tree leaves out.
    var warning: String? { get }
}

extension SyncServer {
    package var warning: String? { nil }

    package func retryShares() {}

    package func isShared(drive: UInt64) async throws -> Bool { false }

    package func sharing(of id: SyncID) async throws -> ServerSharing? { ServerSharing() }

    package func children(of folder: SyncID) async throws -> [ServerItem]? { nil }

    package func unconfirmedChunks(of upload: String) async throws -> [Int] { [] }

    package func uploadChunks(
        _ bytes: [UInt8], _ chunks: [ChunkInfo], at index: Int, of upload: String
    ) async throws {
        for (position, (chunk, offset)) in zip(chunks, chunks.offsets).enumerated() {
            let part = Array(bytes[offset..<offset + chunk.byteCount])
            try await uploadChunk(part, chunk, at: index + position, of: upload)
        }
    }
}

package enum SyncLimits {
    /// The most changes in a commit, and the most ranges in a fetch.
    package static let batchCountMax = 256
    /// The largest chunk that the server may have. Other clients cut larger chunks than sync does.
    package static let chunkByteCountMax = 16 << 20
    /// The most bytes of content in a commit, and in a fetch of anything but a single chunk.
    package static let batchByteCountMax = 4 << 20
    /// The largest content that travels in a commit. It is never more than one chunk.
    package static let smallByteCountMax = 256 << 10
    package static let keyLifetime = Duration.seconds(24 * 3600)

    /// The space that downloads leave free on a disk, so that the state can always be written.
    package static func floorByteCount(ofDisk byteCount: Int) -> Int {
        min(64 << 20, byteCount / 20)
    }
}

package struct TreePage: Sendable {
    package var items: [ServerItem]
    package var nextPage: String?
    /// The position of the feed before the first page was read. Only that of the last page counts.
    package var cursor: String

    /// The synced folder itself, with its own id as its parent.
    package var root: ServerItem?

    package init(items: [ServerItem], nextPage: String?, cursor: String, root: ServerItem? = nil) {
        self.root = root
        self.items = items
        self.nextPage = nextPage
        self.cursor = cursor
    }
}

package struct ChangePage: Sendable {
    /// The current states of the changed items. They may be newer than `cursor`.
    package var items: [ServerItem]
    /// Items that were deleted or are now outside the folder. The device may never have seen them.
    package var gone: [SyncID]
    /// Folders whose subtrees must be listed again, even if the device knows them. They have entered
    /// the tree, or their rights have changed. The listing replaces what the device has below them.
    package var relist: [SyncID]
    package var cursor: String
    package var hasMore: Bool
    /// The synced folder itself, with its own id as its parent.
    package var root: ServerItem?

    package init(
        items: [ServerItem], gone: [SyncID], relist: [SyncID] = [], cursor: String, hasMore: Bool,
        root: ServerItem? = nil
    ) {
        self.root = root
        self.relist = relist
        self.items = items
        self.gone = gone
        self.cursor = cursor
        self.hasMore = hasMore
    }
}

/// One conditional change. It is refused if an item isn't at the expected revision, if a name is
/// taken, or if an item or a parent is outside the synced folder.
package struct ServerChange: Hashable, Sendable {
    package enum Action: Hashable, Sendable {
        /// Creates an item. Folders have no `source`. If `restoring` is a file in the trash, also
        /// inside a trashed folder, that file returns with its id, versions and shares. If it is an
        /// item to which the user has lost access, or whose denials may be lost, it is forbidden.
        case create(SyncItem, source: ContentSource?, restoring: SyncID?)
        /// Sets place, mode and modification time. With a `source`, it also saves a new version.
        case update(SyncID, revision: UInt64, to: SyncItem, source: ContentSource?)
        /// Moves an item to the trash. A folder is refused if another commit has created, changed
        /// or moved anything in it since the commit's cursor.
        case trash(SyncID, revision: UInt64)
    }

    package var action: Action
    /// If set, this change and the one before it are both applied, or neither is. If both
    /// update one item, both name the revision that it had before the first.
    package var isJoined: Bool

    package init(_ action: Action, isJoined: Bool = false) {
        self.action = action
        self.isJoined = isJoined
    }
}

package enum ContentSource: Hashable, Sendable {
    /// The server refuses bytes that don't have this SHA-256. If it is nil, the sender computes it.
    case bytes([UInt8], checksum: Digest? = nil)
    case upload(String)
    /// A version that the server has, of any file in the synced folder.
    case version(of: SyncID, UInt64)
}

package enum ChangeOutcome: Hashable, Sendable {
    /// The item as the change left it. Nil after `trash`.
    case applied(ServerItem?)
    case refused(ServerError)
}

package struct VersionRange: Hashable, Sendable {
    package var id: SyncID
    package var version: UInt64
    package var range: Range<Int>

    /// With the version's digest, a viewer can finish reading it after it was replaced.
    package var digest: Digest?

    package init(id: SyncID, version: UInt64, range: Range<Int>, digest: Digest? = nil) {
        self.digest = digest
        self.id = id
        self.version = version
        self.range = range
    }
}

package struct ServerVersion: Hashable, Sendable {
    package var number: UInt64
    package var content: SyncItem.Content
    /// When the cluster saved the version, by its own clock.
    package var saved: WallTime
    /// The device that saved it. Without a device, the id is empty and the name is the user's.
    package var device: SyncDevice

    package init(number: UInt64, content: SyncItem.Content, saved: WallTime, device: SyncDevice) {
        self.number = number
        self.content = content
        self.saved = saved
        self.device = device
    }
}

/// The items whose settings apply to an item: the item itself, the folders above it, and the
/// originals of conflicted copies.
package struct ServerSharing: Sendable {
    /// The items with a share or a link that allows reading.
    package var shared: [SyncID]
    /// The items with a denial.
    package var hidden: [SyncID]

    package init(shared: [SyncID] = [], hidden: [SyncID] = []) {
        (self.shared, self.hidden) = (shared, hidden)
    }
}

/// A file in the trash. Only a device that has the file can tell which one it is.
package struct DeletedFile: Sendable {
    package var byteCount: Int
    /// The first is of the modification time. A second one, of the content, may follow.
    package var fingerprints: [Digest]

    package init(byteCount: Int, fingerprints: [Digest]) {
        self.byteCount = byteCount
        self.fingerprints = fingerprints
    }

    package init(_ item: SyncItem) {
        byteCount = item.content.byteCount
        let marks =
            ["\(item.modified.nanosecondsSince1970)"]
            + (byteCount > 0 ? [item.content.digest.hex] : [])
        fingerprints = marks.map {
            SyncItem.Content(of: Array("\(item.place.name)/\(item.content.byteCount)/\($0)".utf8))
                .digest
        }
    }
}

package struct SyncDevice: Hashable, Sendable {
    package var id: String
    package var name: String

    package init(id: String, name: String) {
        self.id = id
        self.name = name
    }
}

package struct PendingUpload: Sendable {
    package var id: String
    /// The indices of the chunks that the server needs.
    package var missing: [Int]

    package init(id: String, missing: [Int]) {
        self.id = id
        self.missing = missing
    }
}

package struct ServerError: Error, Hashable, Sendable, CustomStringConvertible {
    package enum Kind: Sendable {
        /// The server didn't answer, or is overloaded.
        case unavailable
        /// The login has expired or was revoked.
        case unauthenticated
        /// The synced folder was deleted, or is no longer shared.
        case folderGone
        /// The cluster was restored from a backup, so ids and revisions may mean something else.
        case rewound
        /// The cursor is too old for the feed.
        case resync
        /// The condition of a change didn't hold. The feed has the reason.
        case conflict
        case notFound, forbidden
        /// A WebDAV client has locked the item or a folder around it. The lock will end.
        case locked
        /// The virus scan blocks the version, or hasn't examined it yet.
        case infected, scanPending
        /// The quota or the cluster's disks are full.
        case noSpace
        /// The server refuses the request, for example a name. Repeating it won't help.
        case invalid
    }

    package var kind: Kind
    package var description: String

    package init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }
}
