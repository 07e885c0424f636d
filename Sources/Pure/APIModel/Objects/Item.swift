package import Crypto
package import World

extension API {
    package enum ItemKind: String, APIEnumeration { case file, folder }

    /// A level of access. Each includes the ones before it.
    package enum Permission: String, APIEnumeration { case read, comment, write, owner }

    package enum ScanState: String, APIEnumeration {
        case pending, clean, infected
        case notScanned = "not_scanned"

        static let summary = "The result of the virus scan. Absent while scanning is off."
    }

    /// A file or folder. List responses omit `description` and the fields that are declared after
    /// it.
    package struct Item: APIObject {
        package var kind = ItemKind.file
        package var id = ""
        package var name = ""
        package var parent: String?
        package var owner = ""
        package var created = WallTime.zero
        package var modified = WallTime.zero
        package var modifiedBy = ""
        package var modifiedByName: String?
        package var size: Int?
        package var version: Int?
        package var mediaType: String?
        package var etag: String?
        package var checksum: Digest?
        package var digest: Digest?
        package var revision = 0
        package var versionCreated: WallTime?
        package var childCount: Int?
        package var mode: Mode?
        package var blurHash: String?
        package var width: Int?
        package var height: Int?
        package var taken: WallTime?
        package var scan: ScanState?
        package var isShared = false
        package var isStarred = false
        package var commentCount = 0
        package var path: String?
        package var trashed: WallTime?
        package var trashedFrom: String?
        package var isConflict: Bool?
        package var description: String?
        package var tags: [String]?
        package var text: TextStatus?
        package var ownerName: String?
        package var permissions: [Permission]?
        package var sharedWith: [Collaborator]?
        package var hasMoreSharedWith: Bool?
        package var ancestors: [Ancestor]?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("type", \.kind), .required("id", \.id),
            .required("file_id", \.id, "The same as `id`."), .required("name", \.name),
            .nullable("parent_folder_id", \.parent), .required("owner_id", \.owner),
            .required("created_at", \.created), .required("modified_at", \.modified),
            .required("modified_by", \.modifiedBy, "A user's id; `0` for a guest."),
            .optional("modified_by_name", \.modifiedByName),
            .optional("size", \.size), .optional("version", \.version),
            .optional("mime_type", \.mediaType, "A symbolic link has the type `inode/symlink`."),
            .optional("etag", \.etag),
            .nullable("checksum", \.checksum, "The SHA-256 of a file's content, if it is known."),
            .optional(
                "digest", \.digest,
                SyncedItem.digestSummary + " It may be absent for very large files."),
            .defaulted("revision", \.revision, SyncedItem.revisionSummary),
            .optional(
                "version_created_at", \.versionCreated, "When the cluster saved the version."),
            .optional("child_count", \.childCount), .optional("mode", \.mode),
            .optional("blur_hash", \.blurHash, "A placeholder for an image: https://blurha.sh"),
            .optional("width", \.width, "The width of a photo or a video, as it is shown."),
            .optional("height", \.height),
            .optional(
                "taken_at", \.taken, "For a photo, the camera's local time as if it were UTC."),
            .optional("scan", \.scan, ScanState.summary),
            .required("is_shared", \.isShared, "Whether the item has shares of its own."),
            .required("starred", \.isStarred), .required("comment_count", \.commentCount),
            .optional("path", \.path, "From the topmost folder that you can see, with the name."),
            .optional("trashed_at", \.trashed),
            .optional("trashed_from", \.trashedFrom, "The folder that the item was in."),
            .optional("is_conflict", \.isConflict, "Set if a save made a conflicted copy."),
            .optional("description", \.description), .optional("tags", \.tags),
            .optional("text", \.text, "Whether a file can be found by its content."),
            .optional("owner_name", \.ownerName),
            .optional("permissions", \.permissions, "What you may do with the item."),
            .optional(
                "shared_with", \.sharedWith,
                "Who has access through shares of the item or its folders, without links. If you "
                    + "may not share the item, only you are listed."),
            .optional(
                "shared_with_truncated", \.hasMoreSharedWith,
                "Set if there are more than 100 shares. `GET shares` lists them."),
            .optional("ancestors", \.ancestors, "The parent folders, from the top."),
        ]
    }

    /// A user, group or domain that has access to an item.
    package struct Collaborator: APIObject {
        package enum Kind: String, APIEnumeration { case user, group, domain }

        package var kind = Kind.user
        package var id = ""
        package var name = ""
        package var permission = Permission.read

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("type", \.kind),
            .required("id", \.id, "The id of a user or a group, or the name of a domain."),
            .required("name", \.name), .required("permission", \.permission),
        ]
    }

    package struct Ancestor: APIObject {
        package var id = ""
        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("id", \.id), .required("file_id", \.id, "The same as `id`."),
            .required("name", \.name),
        ]
    }
}
