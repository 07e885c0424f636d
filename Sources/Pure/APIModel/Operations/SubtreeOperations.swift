package import Crypto
package import World

// Operations with which sync clients read a folder. Its feed is `ListChanges`.
extension API {
    /// An item with the properties that a sync client keeps.
    package struct SyncedItem: APIObject {
        package enum Kind: String, APIEnumeration { case file, folder, symlink }

        package var id = ""
        package var parent = ""
        package var name = ""
        package var kind = Kind.file
        package var revision = 0
        package var mode = Mode(0)
        package var modified = WallTime.zero
        package var version: Int?
        package var saved: WallTime?
        package var size: Int?
        package var digest: Digest?
        package var isReadOnly: Bool?
        package var driveHides: Bool?

        static let revisionSummary =
            "Grows whenever the item changes. A folder's revision doesn't depend on its children."
        static let digestSummary =
            "The SHA-256 of the bytes if there is at most one chunk, and otherwise of the chunks' "
            + "hashes."

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("id", \.id), .required("parent", \.parent), .required("name", \.name),
            .required("type", \.kind, "The content of a symbolic link is its target."),
            .required("revision", \.revision, revisionSummary), .required("mode", \.mode),
            .required("modified_at", \.modified),
            .optional("version", \.version, "Folders have no version, size or digest."),
            .optional("saved_at", \.saved, "When the cluster saved the version."),
            .optional("size", \.size), .optional("digest", \.digest, digestSummary),
            .optional("read_only", \.isReadOnly, "Set if you may not change the item."),
            .optional("drive_hides", \.driveHides, "Set if the drive has ever hidden an item."),
        ]
    }

    package struct Subtree: APIObject {
        package var items: [SyncedItem] = []
        package var root: SyncedItem?
        package var nextPage: String?
        package var cursor = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("items", \.items, "An item may appear again; the later state counts."),
            .optional("root", \.root, "The synced folder itself. It is its own `parent`."),
            .nullable("next_page", \.nextPage, "Null on the last page."),
            .required("cursor", \.cursor, "For `sync/changes`: the changes since the first page."),
        ]
    }

    package struct GetSubtree: APIOperation {
        package typealias Output = Subtree
        package static let definition = OperationDefinition(
            .get, "sync/tree",
            "List everything below a folder. 410 `folder_gone` means that the folder was deleted "
                + "or is no longer shared.", access: .read)

        package var folder = ""
        package var page: String?
        package var limit = 2_000
        package var isShallow: Bool?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("folder", \.folder, in: .query, "The id of a folder or a file, or `root`."),
            .optional("page", \.page, in: .query, "The `next_page` of the previous answer."),
            .defaulted("limit", \.limit, in: .query, "Defaults to 2000.").limited(to: 1...4_000),
            .optional("shallow", \.isShallow, in: .query, "Lists only the folder's children."),
        ]
    }

    /// A file in the trash, without its name.
    package struct DeletedFile: APIObject {
        package var size = 0
        package var fingerprints: [Digest] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("size", \.size),
            .required(
                "fingerprints", \.fingerprints,
                "The SHA-256 of `NAME/SIZE/NANOSECONDS`, with the modification time since 1970. "
                    + "For the drive's owner, also that of `NAME/SIZE/DIGEST`, if the file isn't "
                    + "empty and its digest is stored."),
        ]
    }

    package struct ListDeletedFiles: PagedOperation {
        package typealias Output = ResultPage<DeletedFile>
        package static let definition = OperationDefinition(
            .get, "sync/deleted",
            "List the files in the trash that were deleted below a folder, so that a new device "
                + "doesn't upload them again.", access: .read)

        package var folder = ""
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [.required("folder", \.folder, in: .query, "The synced folder.")]
            + Field.embedding(\.paging, Paging.fields)
    }

    package struct WatchedFolder: APIObject {
        package var id = ""
        package var cursor: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("id", \.id), .optional("cursor", \.cursor, "The cursor of its feed."),
        ]
    }

    /// An entry of the folder "Shared with me".
    package struct TreeShare: APIObject {
        package var id = ""
        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("id", \.id), .required("name", \.name, "The share's name in WebDAV."),
        ]
    }

    package struct WatchedFolders: APIObject {
        package var name = ""
        package var shares: [TreeShare] = []
        package var shareList = ""
        package var changed: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name, "The name of the folder that holds the shares in WebDAV."),
            .required("shares", \.shares, "Some of them may answer `folder_gone`."),
            .required("share_list", \.shareList, "A fingerprint of `name` and `shares`."),
            .required("changed", \.changed, "The folders whose feeds may have news or errors."),
        ]
    }

    package struct WatchFolders: APIOperation {
        package typealias Output = WatchedFolders
        package static let definition = OperationDefinition(
            .post, "sync/folders",
            "List what is shared with you, and wait until that list or one of several synced "
                + "folders changes (long poll).",
            access: .read, retryWithoutKey: OperationDefinition.changesNothing)

        package var folders: [WatchedFolder] = []
        package var shareList: String?
        package var wait = 0
        package var keepsAlive: Bool?

        package init() {}
        package static let fields: [Field<Self>] = [
            .defaulted("folders", \.folders).limited(to: 0...5_001),
            .optional("share_list", \.shareList, "The `share_list` of the previous answer."),
            .defaulted("wait", \.wait, "The seconds to wait if nothing has changed.")
                .limited(to: 0...480),
            .optional("Cairn-Keep-Alive", \.keepsAlive, in: .header, "As for `sync/changes`."),
        ]
    }

    package struct FileRange: APIObject {
        package var id = ""
        package var version = 0
        package var offset = 0
        package var size = 0
        package var digest: Digest?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("id", \.id), .required("version", \.version), .defaulted("offset", \.offset),
            .required("size", \.size, "The range ends earlier if the file does."),
            .optional(
                "digest", \.digest,
                "Lets a viewer read a large version for six hours after it was replaced."),
        ]
    }

    package struct FetchFiles: APIOperation {
        package typealias Output = Bytes
        package static let definition = OperationDefinition(
            .post, "files/fetch",
            "Download up to 16 MiB in ranges of files of one drive. For each range, the response "
                + "has an HTTP status in 2 bytes, a length in 4 bytes, both big-endian, and that "
                + "many bytes: the content after 200, and otherwise an error in JSON.",
            access: .read, retryWithoutKey: OperationDefinition.changesNothing)

        package var ranges: [FileRange] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("ranges", \.ranges).limited(to: 1...1_000)
        ]
    }

    /// The header before each range in the response to `FetchFiles`.
    package struct FetchHeader: Equatable, Sendable {
        package let status: Int
        package let byteCount: Int

        package static let encodedByteCount = 6

        package init(status: Int, byteCount: Int) {
            self.status = status
            self.byteCount = byteCount
        }

        /// Reads the header at the start of `bytes`. Returns nil if they are too few.
        package init?(_ bytes: ArraySlice<UInt8>) {
            guard bytes.count >= Self.encodedByteCount else { return nil }
            let number = bytes.prefix(Self.encodedByteCount).reduce(0) { $0 << 8 | Int($1) }
            self.init(status: number >> 32, byteCount: number & 0xffff_ffff)
        }

        package var bytes: [UInt8] {
            (0..<Self.encodedByteCount).reversed().map {
                UInt8(truncatingIfNeeded: (status << 32 | byteCount) >> (8 * $0))
            }
        }
    }
}
