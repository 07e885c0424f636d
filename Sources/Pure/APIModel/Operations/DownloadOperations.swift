package import Crypto

// Operations that read the content of files.
extension API {
    package struct DownloadFile: APIOperation {
        package typealias Output = Bytes
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/download",
            "Download a file. `Repr-Digest` has its checksum, if known. 503 if it can't be "
                + "read; a later failure ends the connection early.", access: .readOrLink,
            otherResponses: [
                .init(206, "The requested range.", .binary),
                .init(302, "With `redirect`: `Location` is a signed URL for this version."),
                .init(304, "The ETag is current."),
            ])

        package var id = ""
        package var version: Int?
        package var redirects: Bool?
        package var range: String?
        package var ifMatch: String?
        package var ifNoneMatch: String?
        package var ifRange: String?
        package var mayCompress: Bool?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.id),
            .optional("version", \.version, in: .query, "Defaults to the current version."),
            .optional("redirect", \.redirects, in: .query, "Redirects to a signed URL."),
            .optional("Range", \.range, in: .header, "One range, such as `bytes=0-499`."),
            .optional("If-Match", \.ifMatch, in: .header),
            .optional("If-None-Match", \.ifNoneMatch, in: .header),
            .optional("If-Range", \.ifRange, in: .header),
            .optional(
                "Cairn-Compress", \.mayCompress, in: .header,
                "Allows zstd for a whole file, if `Accept-Encoding` names it. The response then has "
                    + "no length and no ETag."),
        ]
    }

    package struct DownloadChunk: APIOperation {
        package typealias Output = Bytes
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/chunks/{offset}", "Download one chunk of a file.",
            access: .readOrLink)

        package var id = ""
        package var offset = 0
        package var version: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.id),
            .path("offset", \.offset, "The position of the chunk in the file."),
            .optional("version", \.version, in: .query, "Defaults to the current version."),
        ]
    }

    package struct WarmFile: APIOperation {
        package typealias Output = WarmedFile
        package static let definition = OperationDefinition(
            .post, "files/{file_id}/warm",
            "Bring a file back from the cold store, or a folder's first 32 MiB of small files. A "
                + "request works for a few seconds. 507 if the disks are over 80% full.",
            access: .read,
            retryWithoutKey: OperationDefinition.changesNothing)

        package var id = ""
        package var version: Int?
        package var offset: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.id),
            .optional("version", \.version, in: .query, "Defaults to the current version."),
            .optional("offset", \.offset, in: .query, "The previous answer's `next_offset`."),
        ]
    }

    package struct WarmedFile: APIObject {
        package var byteCount = 0
        package var nextOffset: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("warmed_bytes", \.byteCount, "The bytes that this request has brought back."),
            .nullable("next_offset", \.nextOffset, "Where to continue. Null at the file's end."),
        ]
    }

    package struct DownloadZip: APIOperation {
        package typealias Output = Bytes
        package static let definition = OperationDefinition(
            .get, "files/zip",
            "Download files and folders as a zip archive of up to about 100,000 items.",
            access: .readOrLink)

        package var ids: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("ids", \.ids, in: .query, "Comma-separated ids.").limited(to: 1...1_000)
        ]
    }

    package struct GetThumbnail: APIOperation {
        package enum Size: String, APIEnumeration { case small, medium, large }

        package typealias Output = Bytes
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/thumbnail",
            "Get a thumbnail of an image, a video or a PDF document.", access: .readOrLink,
            otherResponses: [.init(304, "The ETag is current.")])

        package var id = ""
        package var size = Size.medium
        package var version: Int?
        package var ifNoneMatch: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.id), .defaulted("size", \.size, in: .query, "Defaults to medium."),
            .optional("version", \.version, in: .query, "Defaults to the current version."),
            .optional("If-None-Match", \.ifNoneMatch, in: .header),
        ]
    }

    package struct ListFileChunks: PagedOperation {
        package typealias Output = FileChunks
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/chunks",
            "List a file's chunks in order, with its checksum and a signed URL for each chunk.",
            access: .readOrLink)

        package var id = ""
        package var version: Int?
        package var offset: Int?
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("file_id", \.id),
                .optional("version", \.version, in: .query, "Defaults to the current version."),
                .optional("offset", \.offset, in: .query, "Skips the chunks that begin earlier."),
            ] + Field.embedding(\.paging, Paging.fields)
    }

    package struct FileChunk: APIObject {
        package var hash = Digest.zero
        package var offset = 0
        package var size = 0
        package var url: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("hash", \.hash, "The SHA-256 of the chunk."),
            .required("offset", \.offset, "The position of the chunk in the file."),
            .required("size", \.size),
            .optional("url", \.url, "A signed URL to GET the chunk, valid for 15 minutes."),
        ]
    }

    /// A page of a file's chunks. All pages describe the version of the first page.
    package struct FileChunks: APIObject {
        package var version = 0
        package var size = 0
        package var etag = ""
        package var checksum: Digest?
        package var isDirect = false
        package var chunks = ResultPage<FileChunk>()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .required("version", \.version), .required("size", \.size),
                .required("etag", \.etag),
                .nullable("checksum", \.checksum, "The SHA-256 of the whole file, if it is known."),
                .defaulted("direct", \.isDirect, "Whether any `url` is on a storage node."),
            ] + Field.embedding(\.chunks, ResultPage<FileChunk>.fields)
    }
}
