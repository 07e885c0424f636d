package import Crypto

// Operations that upload files.
extension API {
    package struct UploadFile: APIOperation {
        package typealias Output = SavedFile
        package static let definition = OperationDefinition(
            .put, "folders/{folder_id}/files/{name}",
            "Upload a file; an existing file gets a new version.", access: .writeOrLink,
            status: 201, rawBodies: [.bytes])

        package var folder = ""
        package var name = ""
        package var content = ContentParameters()

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("folder_id", \.folder), .path("name", \.name)]
            + Field.embedding(\.content, ContentParameters.fields)
    }

    package struct UploadVersion: APIOperation {
        package typealias Output = SavedFile
        package static let definition = OperationDefinition(
            .put, "files/{file_id}/content", "Save a new version.", access: .writeOrLink,
            status: 201,
            rawBodies: [.bytes])

        package var file = ""
        package var content = ContentParameters()

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("file_id", \.file)] + Field.embedding(\.content, ContentParameters.fields)
    }

    package struct UploadFromForm: APIOperation {
        package typealias Output = SavedFile
        package static let definition = OperationDefinition(
            .post, "files/upload",
            "Upload a file from a form; or start a chunked upload with JSON, or a form without `file`.",
            access: .writeOrLink, status: 201,
            rawBodies: [
                .init("multipart/form-data", UploadForm.schema),
                .init("application/json", StartUploadBody.schema),
            ],
            otherResponses: [.init(200, "A chunked upload has started.", ResumableUpload.schema)])

        package var conditions = PreconditionParameters()

        package init() {}
        package static let fields: [Field<Self>] = Field.embedding(
            \.conditions, PreconditionParameters.fields)
    }

    package struct StartUpload: APIOperation {
        package typealias Output = ResumableUpload
        package static let definition = OperationDefinition(
            .post, "files/upload/init",
            "Start or resume a chunked upload. Its conditions also hold at its completion. The "
                + "drive's owner is trusted to state the `checksum`. Another user's is verified, and "
                + "a missing one computed, up to 1 GiB and 4,096 chunks. Larger files get none.",
            access: .writeOrLink,
            retryWithoutKey: "The same request finds the same upload again.")

        package var upload = StartUploadBody()
        package var conditions = PreconditionParameters()

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.upload, StartUploadBody.fields)
            + Field.embedding(\.conditions, PreconditionParameters.fields)
    }

    package struct DeclareChunks: APIOperation {
        package typealias Output = ResumableUpload
        package static let definition = OperationDefinition(
            .put, "files/upload/{upload_id}/pages/{page}",
            "Declare the next 1,024 chunks of an upload that was started with `has_more`. Only "
                + "the last page has fewer. Send a page's missing chunks before the next page.",
            access: .writeOrLink,
            retryWithoutKey: "A repeated page tells which of its chunks are still missing.")

        package var upload = ""
        package var page = 0
        package var chunks = ChunkFields()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("upload_id", \.upload),
                .path("page", \.page, "The start of the upload has declared page 0.")
                    .limited(to: 0...65_535),
            ] + Field.embedding(\.chunks, ChunkFields.fields)
    }

    package struct UploadChunk: APIOperation {
        package static let definition = OperationDefinition(
            .put, "files/upload/{upload_id}/chunks/{hash}",
            "Send a missing chunk. `Content-Encoding` may be zstd or gzip.",
            access: .writeOrLink, rawBodies: [.compressibleBytes],
            retryWithoutKey: "A chunk may be sent more than once.")

        package var upload = ""
        package var hash = Digest.zero

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("upload_id", \.upload), .path("hash", \.hash),
        ]
    }

    package struct UploadChunks: APIOperation {
        package static let definition = OperationDefinition(
            .put, "files/upload/{upload_id}/pages/{page}/chunks",
            "Send consecutive chunks of a page in one body, which is faster for small chunks.",
            access: .writeOrLink, rawBodies: [.compressibleBytes],
            retryWithoutKey: "A chunk may be sent more than once.")
        package static let countMax = 16

        package var upload = ""
        package var page = 0
        package var first = 0
        package var count = 1

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("upload_id", \.upload), .path("page", \.page).limited(to: 0...65_535),
            .defaulted(
                "first", \.first, in: .query, "The first chunk's index in the page. Defaults to 0."
            )
            .limited(to: 0...1_023),
            .defaulted("count", \.count, in: .query, "The number of chunks. Defaults to 1.")
                .limited(to: 1...countMax),
        ]
    }

    package struct CompleteUpload: APIOperation {
        package typealias Output = SavedFile
        package static let definition = OperationDefinition(
            .post, "files/upload/complete", "Complete a chunked upload.", access: .writeOrLink,
            status: 201,
            otherResponses: [
                .init(
                    202, "A file of more than 16 pages can take several requests.",
                    UploadVerificationCursor.schema)
            ])

        package var upload = ""
        package var chunkOrder: [Digest]?
        package var checksum: Digest?
        package var cursor: String?
        package var conditionFields = PreconditionFields()
        package var conditions = PreconditionParameters()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .required("upload_id", \.upload), .optional("chunk_order", \.chunkOrder),
                .optional("checksum", \.checksum, "SHA-256 of the file, in hex digits."),
                .optional("cursor", \.cursor, "The cursor from a response with status 202."),
            ] + Field.embedding(\.conditionFields, PreconditionFields.fields)
            + Field.embedding(\.conditions, PreconditionParameters.fields)
    }

    package struct UploadBatch: APIOperation {
        package typealias Output = BatchResults
        package static let definition = OperationDefinition(
            .post, "files/batch",
            "Upload up to 10,000 small files in 8 MiB. For each: a line of JSON, then its bytes. "
                + "The line has the fields of `files/upload/init`, without the chunks. Each result "
                + "is a file, or a `name` and an `error` with `status`, `code` and `message`. A "
                + "line with the `type` `folder` and the `size` 0 creates a folder.",
            access: .writeOrLink, rawBodies: [.compressibleBytes])

        package var checksum = BodyChecksum()
        package var preference: String?

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.checksum, BodyChecksum.fields) + [
                .optional(
                    "Prefer", \.preference, in: .header,
                    "With `return=minimal`, a result has only `name`, `file_id` and `checksum`.")
            ]
    }

    package struct CheckHash: APIOperation {
        package typealias Output = HashCheckResult
        package static let definition = OperationDefinition(
            .post, "files/check-hash",
            "Check whether your drive already has a file's content, or which chunks it lacks.",
            access: .read, retryWithoutKey: OperationDefinition.changesNothing)

        package var checksum: Digest?
        package var chunks: [Digest]?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("checksum", \.checksum, "SHA-256 of a file, in hex digits."),
            .optional("chunk_hashes", \.chunks, "SHA-256 of each chunk.").limited(to: 0...1_024),
        ]
    }

    package struct ListUploads: PagedOperation {
        package typealias Output = ResultPage<Upload>
        package static let definition = OperationDefinition(
            .get, "uploads",
            "List unfinished uploads: all uploads to your drive, or your own to another drive.",
            access: .read)

        package var item = "root"
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .defaulted(
                    "folder_id", \.item, in: .query, "Any folder of the drive. Defaults to yours.")
            ]
            + Field.embedding(\.paging, Paging.fields)
    }

    package struct CancelUpload: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "uploads/{upload_id}",
            "Cancel an upload, and free its space. You may cancel any upload to your drive.",
            access: .writeOrLink)

        package var upload = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("upload_id", \.upload)]
    }
}
