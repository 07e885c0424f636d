package import Crypto
package import JSON
package import World

extension API {
    package enum OnConflict: String, APIEnumeration { case fail, copy }

    /// The preconditions for saving a file, as fields of a request body. Headers and the query may
    /// state them too.
    package struct PreconditionFields: FieldTable {
        package var ifMatch: String?
        package var ifNoneMatch: String?
        package var onConflict: OnConflict?

        static let onConflictSummary =
            "With `copy`, a failed condition makes a conflicted copy of an existing file."

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("if_match", \.ifMatch, "Like the header `If-Match`."),
            .optional("if_none_match", \.ifNoneMatch, "Like the header `If-None-Match`."),
            .optional("on_conflict", \.onConflict, onConflictSummary),
        ]
    }

    /// The preconditions for saving a file, as headers and query parameters.
    package struct PreconditionParameters: FieldTable {
        package var headers = PreconditionHeaders()
        package var onConflict: OnConflict?

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.headers, PreconditionHeaders.fields) + [
                .optional(
                    "on_conflict", \.onConflict, in: .query, PreconditionFields.onConflictSummary)
            ]
    }

    /// The checksum of a request's body (RFC 9530).
    package struct BodyChecksum: FieldTable {
        package var sha256: Digest?
        package var reprDigest: String?
        package var contentDigest: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("sha256", \.sha256, in: .query, "The body's SHA-256, which is verified."),
            .optional(
                "Repr-Digest", \.reprDigest, in: .header,
                "`sha-256=:BASE64:` of the body, which is verified."),
            .optional("Content-Digest", \.contentDigest, in: .header, "Like `Repr-Digest`."),
        ]
    }

    /// The parameters of a request whose body is a file.
    package struct ContentParameters: FieldTable {
        package var modified: WallTime?
        package var mode: Mode?
        package var checksum = BodyChecksum()
        package var conditions = PreconditionParameters()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .optional("modified_at", \.modified, in: .query),
                .optional("mode", \.mode, in: .query, FileFields.modeSummary),
            ] + Field.embedding(\.checksum, BodyChecksum.fields)
            + Field.embedding(\.conditions, PreconditionParameters.fields)
    }

    /// The fields that describe a file. They are the same in a form, a batch and a chunked upload.
    package struct FileFields: FieldTable {
        package var name: String?
        package var parent: String?
        package var file: String?
        package var modified: WallTime?
        package var mediaType: MediaType?
        package var mode: Mode?
        package var checksum: Digest?
        package var conditions = PreconditionFields()

        static let mediaTypeSummary =
            "A symbolic link is a file of the type `inode/symlink`, whose content is its target."
        static let modeSummary =
            "POSIX permission bits in octal, such as `0644`. Setuid, setgid and sticky bits are "
            + "dropped. They are stored for clients, and don't affect access."

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .optional("name", \.name),
                .optional("parent_folder_id", \.parent, "Defaults to your root folder."),
                .optional(
                    "file_id", \.file, "Saves a new version of this file. Replaces name and folder."
                ),
                .optional("modified_at", \.modified),
                .optional("mime_type", \.mediaType, mediaTypeSummary),
                .optional("mode", \.mode, modeSummary),
                .optional("checksum", \.checksum, "SHA-256 of the file, in hex digits."),
            ] + Field.embedding(\.conditions, PreconditionFields.fields)
    }

    /// The line of JSON that precedes each file of a batch.
    package struct BatchEntry: FieldTable {
        package var file = FileFields()
        package var size = 0
        package var kind: ItemKind?

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.file, FileFields.fields) + [
                .required("size", \.size), .optional("type", \.kind),
            ]
    }

    /// The parts of a multipart upload form. Only the OpenAPI document uses this type, because the
    /// server streams forms.
    package struct UploadForm: APIObject {
        package var file = FileFields()
        package var description: String?
        package var metadata: String?
        package var size: Int?
        package var chunkHashes: String?
        package var chunkSizes: String?
        package var content: Bytes?

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.file, FileFields.fields) + [
                .optional("description", \.description),
                .optional(
                    "metadata", \.metadata,
                    "The other fields as a JSON object, which may have `tags`."),
                .optional("size", \.size, "Without `file`, starts a chunked upload."),
                .optional(
                    "chunk_hashes", \.chunkHashes,
                    "A JSON array, values with commas between, or one field for each chunk."),
                .optional("chunk_sizes", \.chunkSizes, "Written like `chunk_hashes`."),
                .optional(
                    "file", \.content,
                    "May be at any position in the form. If it comes before its folder, it needs "
                        + "space in your own drive while it is sent."),
            ]
    }

    /// The fields of a multipart upload form, together with those in its `metadata` part.
    package struct FormMetadata: FieldTable {
        package var file = FileFields()
        package var description: String?
        package var tags: [String]?
        package var size: Int?
        package var chunks = ChunkFields()

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.file, FileFields.fields) + [
                .optional("description", \.description), .optional("tags", \.tags),
                .optional("size", \.size),
            ] + Field.embedding(\.chunks, ChunkFields.fields)
    }

    /// Consecutive chunks of a file.
    package struct ChunkFields: FieldTable {
        package var hashes: [Digest] = []
        package var sizes: [Int]?

        package init() {}
        package static let fields: [Field<Self>] = [
            .defaulted("chunk_hashes", \.hashes, "SHA-256 of each chunk, in hex, in file order."),
            .optional(
                "chunk_sizes", \.sizes, "1 byte to 16 MiB each. Defaults to chunks of 4 MiB."),
        ]
    }

    /// The body that starts a chunked upload.
    package struct StartUploadBody: APIObject {
        package var file = FileFields()
        package var size = 0
        package var chunks = ChunkFields()
        package var hasMore = false

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.file, FileFields.fields) + [.defaulted("size", \.size)]
            + Field.embedding(\.chunks, ChunkFields.fields) + [
                .defaulted(
                    "has_more", \.hasMore,
                    "Set this if the chunks are only the first 1,024. The others follow in pages.")
            ]
    }

    package struct ResumableUpload: APIObject {
        package var id = ""
        package var chunkSize = 0
        package var missing: [Digest] = []
        package var chunkURL: String?
        package var urls: [String] = []
        package var isDirect = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("upload_id", \.id), .required("chunk_size", \.chunkSize),
            .required("missing_chunks", \.missing, "The chunks to send, in any order."),
            .optional(
                "chunk_url", \.chunkURL,
                "Where to PUT each missing chunk, with its hash in place of `{hash}` and the same credentials."
            ),
            .defaulted(
                "upload_urls", \.urls,
                "A signed URL to PUT each of `missing_chunks`, valid for 15 minutes."),
            .defaulted("direct", \.isDirect, "Whether any of these URLs is on a storage node."),
        ]
    }

    /// The response to a request to complete an upload, when the server has more chunks to check.
    package struct UploadVerificationCursor: APIObject {
        package var cursor = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("cursor", \.cursor, "Repeat the request with this cursor.")
        ]
    }

    /// An empty object that a response has in place of a file that the caller may not see.
    package struct RedactedFile: APIObject {
        package init() {}
        package static let fields: [Field<Self>] = []
    }

    /// A saved file. Through an upload-only link, it is an empty object.
    package struct SavedFile: APIValue {
        package let item: Item?

        package static var schema: ValueSchema { .anyOf([Item.schema, RedactedFile.schema]) }

        package init(_ item: Item?) { self.item = item }

        package init(json: JSONValue, _ unknownFields: UnknownFields) throws {
            item = json["id"] == nil ? nil : try Item(json: json, unknownFields)
        }

        package var json: JSONValue { item?.json ?? RedactedFile().json }

        package func write(to writer: inout JSONWriter) {
            if let item { item.write(to: &writer) } else { RedactedFile().write(to: &writer) }
        }
    }

    package struct BatchError: APIObject {
        package var status = 0
        package var code = ""
        package var message = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("status", \.status), .required("code", \.code),
            .required("message", \.message),
        ]
    }

    /// The result for one file of a batch upload, if that file failed, was saved through an
    /// upload-only link, or the client prefers short results.
    package struct BatchFileNotice: APIObject {
        package var name: String?
        package var error: BatchError?
        package var id: String?
        package var checksum: Digest?

        package init() {}
        package static let fields: [Field<Self>] = [
            .nullable("name", \.name, "The name as it was sent."), .optional("error", \.error),
            .optional("file_id", \.id), .optional("checksum", \.checksum),
        ]
    }

    package enum BatchResult: APIValue {
        case saved(Item)
        case note(BatchFileNotice)

        package var item: Item? { if case .saved(let item) = self { item } else { nil } }
        package var error: BatchError? { note?.error }
        package var id: String? { item?.id ?? note?.id }
        package var checksum: Digest? { item?.checksum ?? note?.checksum }
        private var note: BatchFileNotice? { if case .note(let note) = self { note } else { nil } }

        package static var schema: ValueSchema { .anyOf([Item.schema, BatchFileNotice.schema]) }

        package init(json: JSONValue, _ unknownFields: UnknownFields) throws {
            self =
                json["id"] == nil
                ? .note(try BatchFileNotice(json: json, unknownFields))
                : .saved(try Item(json: json, unknownFields))
        }

        package var json: JSONValue {
            switch self {
            case .saved(let item): item.json
            case .note(let note): note.json
            }
        }

        package func write(to writer: inout JSONWriter) {
            switch self {
            case .saved(let item): item.write(to: &writer)
            case .note(let note): note.write(to: &writer)
            }
        }
    }

    package struct BatchResults: APIObject {
        package var results: [BatchResult] = []

        package init() {}
        package static let fields: [Field<Self>] = [.required("results", \.results)]
    }

    package struct HashCheckResult: APIObject {
        package var exists: Bool?
        package var missing: [Digest]?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("exists", \.exists, "The answer for `checksum`."),
            .optional("missing_chunks", \.missing, "The answer for `chunk_hashes`."),
        ]
    }

    /// An upload that is neither saved nor cancelled yet.
    package struct Upload: APIObject {
        package var id = ""
        package var name: String?
        package var target = ""
        package var user = ""
        package var userName: String?
        package var size: Int?
        package var received = 0
        package var reserved = 0
        package var created: WallTime?
        package var expires = WallTime.zero

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("upload_id", \.id), .nullable("name", \.name),
            .required("target_id", \.target, "The folder, or the file that gets a new version."),
            .required("user_id", \.user, "`0` for a guest."), .optional("user_name", \.userName),
            .nullable("size", \.size, "Null if the uploader hasn't stated it."),
            .required("received", \.received, "About this many bytes have arrived."),
            .required("reserved", \.reserved, "The bytes of quota that the upload holds."),
            .optional("created_at", \.created),
            .required("expires_at", \.expires, "Progress postpones this time."),
        ]
    }
}
