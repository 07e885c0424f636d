package import Crypto
package import World

// Operations with which sync clients change a folder.
extension API {
    /// One conditional change of a commit.
    package struct CommitChange: APIObject {
        package enum Action: String, APIEnumeration { case create, update, trash }

        package var action = Action.create
        package var isJoined: Bool?
        package var id: String?
        package var revision: Int?
        package var parent: String?
        package var name: String?
        package var kind: SyncedItem.Kind?
        package var mode: Mode?
        package var modified: WallTime?
        package var size: Int?
        package var checksum: Digest?
        package var upload: String?
        package var source: String?
        package var sourceVersion: Int?
        package var sourceDigest: Digest?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("action", \.action),
            .optional(
                "joined", \.isJoined, "This change and the one before it both apply, or neither."),
            .optional(
                "id", \.id,
                "The item to update or trash. With `create`: the id that the item had. A deleted "
                    + "file is restored if possible. 403 if you have lost access, or if it was "
                    + "deleted permanently from a drive with `drive_hides`."
            ),
            .optional("revision", \.revision, "The revision that `update` and `trash` expect."),
            .optional("parent", \.parent, "`create` and `update` need this and the next 4 fields."),
            .optional("name", \.name), .optional("type", \.kind), .optional("mode", \.mode),
            .optional("modified_at", \.modified, "Folders ignore it, and may leave it out."),
            .optional("size", \.size, "The content is this many bytes of the body, up to 256 KiB."),
            .optional("checksum", \.checksum, "The SHA-256 of these bytes, which is verified."),
            .optional("upload_id", \.upload, "The content is this upload."),
            .optional("source_id", \.source, "The content is a version of this file."),
            .optional("source_version", \.sourceVersion),
            .optional("source_digest", \.sourceDigest, "The digest that this version must have."),
        ]
    }

    /// The line of JSON at the start of a commit.
    package struct CommitHeader: APIObject {
        package var folder = ""
        package var cursor = ""
        package var changes: [CommitChange] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("folder", \.folder, "The synced folder. Nothing outside it is changed."),
            .required("cursor", \.cursor, "The folder's cursor, which says what you have seen."),
            .required("changes", \.changes).limited(to: 0...256),
        ]
    }

    /// The outcome of one change. It is an empty object after `trash`.
    package struct CommitOutcome: APIObject {
        package var item: SyncedItem?
        package var error: BatchError?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("item", \.item, "The item as `create` or `update` has left it."),
            .optional("error", \.error, "Why the change was refused."),
        ]
    }

    package struct CommitOutcomes: APIObject {
        package var outcomes: [CommitOutcome]?

        package init() {}
        package static let fields: [Field<Self>] = [
            .nullable(
                "outcomes", \.outcomes,
                "One for each change. Null if an empty commit has found no commit with its key.")
        ]
    }

    package struct CommitChanges: APIOperation {
        package typealias Output = CommitOutcomes
        package static let definition = OperationDefinition(
            .post, "sync/commit",
            "Apply up to 256 conditional changes to a synced folder. The body is one line of JSON, "
                + "and then the contents of the changes with a `size`, up to 4 MiB. It needs an "
                + "`Idempotency-Key`. Without changes, it returns the outcomes of the commit with "
                + "that key, and keeps that commit from applying later.",
            access: .write,
            rawBodies: [.compressibleBytes, .init("application/json", CommitHeader.schema)])

        package init() {}
    }

    package struct StartCommitUpload: APIOperation {
        package typealias Output = ResumableUpload
        package static let definition = OperationDefinition(
            .post, "sync/uploads",
            "Start or resume a chunked upload that `sync/commit` completes. State the first 1,024 "
                + "chunks. Further pages and the chunks follow as for `files/upload/init`.",
            access: .write, retryWithoutKey: "The same request finds the same upload again.")

        package var folder = ""
        package var replacing: String?
        package var size = 0
        package var digest = Digest.zero
        package var chunks = ChunkFields()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .required("folder", \.folder, "The synced folder."),
                .optional(
                    "replacing", \.replacing,
                    "The file that will probably get the content. Its chunks needn't be sent. "
                        + "Your device's earlier upload for this file is cancelled."),
                .required("size", \.size), .required("digest", \.digest, SyncedItem.digestSummary),
            ] + Field.embedding(\.chunks, ChunkFields.fields)
    }

    package struct CancelledUploads: APIObject {
        package var count = 0

        package init() {}
        package static let fields: [Field<Self>] = [.required("count", \.count)]
    }

    package struct CancelCommitUploads: APIOperation {
        package typealias Output = CancelledUploads
        package static let definition = OperationDefinition(
            .post, "sync/uploads/cancel",
            "Cancel the uploads that your device has started for a synced folder, to free quota.",
            access: .write, retryWithoutKey: "A retry finds nothing left to cancel.")

        package var folder = ""
        package var kept: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("folder", \.folder, "The synced folder."),
            .defaulted("except", \.kept, "The ids of the uploads to keep.").limited(to: 0...10_000),
        ]
    }
}
