package import World

// Operations on files and folders.
extension API {
    package struct FindItem: APIOperation {
        package typealias Output = Item
        package static let definition = OperationDefinition(
            .get, "files", "Get a file or folder by its path.", access: .read)

        package var path = ""
        package var number: Int?
        package var includesAncestors: Bool?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("path", \.path, in: .query, "A path in your drive: `/a/b`."),
            .optional(
                "number", \.number, in: .query,
                "Begin at the item that has this `oc:fileid` in WebDAV, and not at the root."),
            .optional(
                "ancestors", \.includesAncestors, in: .query, "Include the item's parent folders."),
        ]
    }

    package struct GetMovedItem: APIOperation {
        package typealias Output = Item
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/moved",
            "Get an item by the id that it had before it moved to another drive.", access: .read)

        package var id = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("file_id", \.id)]
    }

    package struct GetItem: APIOperation {
        package typealias Output = Item
        package static let definition = OperationDefinition(
            .get, "files/{file_id}", "Get the metadata of a file or folder.", access: .readOrLink)

        package var id = ""
        package var path: String?
        package var includesAncestors: Bool?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.id),
            .optional(
                "ancestors", \.includesAncestors, in: .query, "Include the item's parent folders."),
            .optional(
                "path", \.path, in: .query,
                "Returns the item at this path below the folder instead."
            ),
        ]
    }

    /// The response to a change after which the caller can't see the item.
    private static let itemHidden = OperationDefinition.AlternativeResponse(
        204, "Success, but you have no access to the item in its new place.")

    package struct UpdateItem: APIOperation {
        package typealias Output = Item
        package static let definition = OperationDefinition(
            .patch, "files/{file_id}", "Rename, move or update an item atomically.",
            access: .writeOrLink, otherResponses: [itemHidden, Transfer.accepted])

        package var id = ""
        package var conditions = PreconditionHeaders()
        package var name: String?
        package var parent: String?
        package var description: String?
        package var tags: [String]?
        package var isStarred: Bool?
        package var modified: WallTime?
        package var mediaType: MediaType?
        package var mode: Mode?

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("file_id", \.id), .optional("name", \.name),
                .optional(
                    "parent_folder_id", \.parent,
                    "A move to another drive takes steps, and gives the item a new id. It can only "
                        + "be combined with `name`."),
                .optional("description", \.description, "Up to 4096 bytes. Empty removes it."),
                .optional("tags", \.tags, "Replaces all tags. Up to 32 tags of 64 bytes."),
                .optional("starred", \.isStarred, "Only you see your star."),
                .optional("modified_at", \.modified),
                .optional("mime_type", \.mediaType, FileFields.mediaTypeSummary),
                .optional("mode", \.mode, FileFields.modeSummary),
            ] + Field.embedding(\.conditions, PreconditionHeaders.fields)
    }

    package struct CreateFolder: APIOperation {
        package typealias Output = Item
        package static let definition = OperationDefinition(
            .post, "folders", "Create a folder.", access: .writeOrLink, status: 201)

        package var name = ""
        package var parent = "root"
        package var modified: WallTime?
        package var mode: Mode?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name),
            .defaulted("parent_folder_id", \.parent, "Defaults to your root folder."),
            .optional("modified_at", \.modified), .optional("mode", \.mode, FileFields.modeSummary),
        ]
    }

    private static let pageSummary = "A page number, from 1. Slower than a cursor."

    package struct ListFolder: PagedOperation {
        package typealias Output = ResultPage<Item>
        package static let definition = OperationDefinition(
            .get, "folders/{folder_id}/contents",
            "List a folder's contents. `total` may be missing if the owner hides items from users.",
            access: .readOrLink)

        package var id = ""
        package var paging = Paging()
        package var sorting = Sorting()
        package var page: Int?

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("folder_id", \.id),
                .optional("page", \.page, in: .query, pageSummary).limited(to: 1...10_000),
            ] + Field.embedding(\.paging, Paging.fields)
            + Field.embedding(\.sorting, Sorting.fields)
    }

    package struct ListedFolder: APIObject {
        package var id = ""
        package var items: [Item] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("id", \.id), .required("items", \.items),
        ]
    }

    package struct ListedFolders: APIObject {
        package var folders: [ListedFolder] = []

        package init() {}
        package static let fields: [Field<Self>] = [.required("folders", \.folders)]
    }

    package struct ListFolders: APIOperation {
        package typealias Output = ListedFolders
        package static let definition = OperationDefinition(
            .post, "folders/list",
            "List several small folders, with up to 1,000 items in all. A folder that doesn't fit "
                + "is left out; list it by itself.",
            access: .readOrLink, retryWithoutKey: OperationDefinition.changesNothing)
        package static let folderCountMax = 100
        package static let itemCountMax = 1_000

        package var ids: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("folder_ids", \.ids).limited(to: 1...folderCountMax)
        ]
    }

    package struct BreakLocks: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "files/{file_id}/locks",
            "Remove the WebDAV locks that cover an item or are below it. Owners can remove any "
                + "lock, and editors their own. Changes of a locked item fail with 423 `locked`.",
            access: .write)

        package var id = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("file_id", \.id)]
    }

    // MARK: The trash

    package struct DeleteItem: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "files/{file_id}",
            "Move to the trash. An item in a shared folder goes to its owner's trash, and "
                + "`trash/shared` lists it for you.", access: .writeOrLink)

        package var id = ""
        package var isPermanent: Bool?
        package var conditions = PreconditionHeaders()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("file_id", \.id),
                .optional(
                    "permanent", \.isPermanent, in: .query,
                    "Delete permanently, even from the trash."),
            ] + Field.embedding(\.conditions, PreconditionHeaders.fields)
    }

    package struct RestoreItem: APIOperation {
        package typealias Output = Item
        package static let definition = OperationDefinition(
            .post, "files/{file_id}/restore", "Restore an item from the trash.", access: .write,
            otherResponses: [itemHidden])

        package var id = ""
        package var parent: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.id),
            .optional("parent_folder_id", \.parent, "Defaults to its old folder."),
        ]
    }

    package struct ListTrash: PagedOperation {
        package typealias Output = ResultPage<Item>
        package static let definition = OperationDefinition(
            .get, "trash", "List the trash of your drive.", access: .read)

        package var paging = Paging()
        package var sorting = Sorting()
        package var page: Int?

        package init() {}
        package static let fields: [Field<Self>] =
            [.optional("page", \.page, in: .query, pageSummary).limited(to: 1...10_000)]
            + Field.embedding(\.paging, Paging.fields) + Field.embedding(\.sorting, Sorting.fields)
    }

    package struct ListSharedTrash: PagedOperation {
        package typealias Output = ResultPage<Item>
        package static let definition = OperationDefinition(
            .get, "trash/shared",
            "List the items that you have trashed in other users' folders, and can restore.",
            access: .read)

        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] = Field.embedding(\.paging, Paging.fields)
    }

    package struct EmptyTrash: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "trash", "Empty the trash of your drive.", access: .write)

        package init() {}
    }
}
