package import Crypto
package import World

// Operations on the versions of a file.
extension API {
    package struct Version: APIObject {
        package var id = ""
        package var saved = WallTime.zero
        package var savedBy = ""
        package var savedByName: String?
        package var size = 0
        package var quotaUsed = 0
        package var isKept = false
        package var etag = ""
        package var checksum: Digest?
        package var digest: Digest?
        package var modified = WallTime.zero
        package var device: String?
        package var deviceName: String?
        package var scan: ScanState?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("version_id", \.id), .required("modified_at", \.saved),
            .required("modified_by", \.savedBy), .optional("modified_by_name", \.savedByName),
            .required("size", \.size),
            .required(
                "quota_used", \.quotaUsed, "The bytes that earlier versions don't hold already."),
            .required("keep_forever", \.isKept), .required("etag", \.etag),
            .nullable("checksum", \.checksum, "The SHA-256 of the content, if it is known."),
            .required(
                "client_modified_at", \.modified, "The file's time, as its client stated it."),
            .optional("digest", \.digest, SyncedItem.digestSummary),
            .optional("device_id", \.device, "The device that saved the version."),
            .optional("device_name", \.deviceName),
            .optional("scan", \.scan, ScanState.summary),
        ]
    }

    package struct VersionPage: APIObject {
        package var page = ResultPage<Version>()

        package init() {}
        package static let fields: [Field<Self>] =
            [.required("versions", \.page.items, "The same as `items`.")]
            + Field.embedding(\.page, ResultPage<Version>.fields)
    }

    package struct ListVersions: PagedOperation {
        package typealias Output = VersionPage
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/versions", "List a file's versions, newest first.",
            access: .readOrLink)

        package var file = ""
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("file_id", \.file)] + Field.embedding(\.paging, Paging.fields)
    }

    package struct RestoreVersion: APIOperation {
        package typealias Output = Item
        package static let definition = OperationDefinition(
            .post, "files/{file_id}/versions/{version_id}/restore",
            "Restore an old version as a new one.", access: .writeOrLink)

        package var file = ""
        package var version = ""
        package var conditions = PreconditionHeaders()

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("file_id", \.file), .path("version_id", \.version)]
            + Field.embedding(\.conditions, PreconditionHeaders.fields)
    }

    package struct UpdateVersion: APIOperation {
        package static let definition = OperationDefinition(
            .patch, "files/{file_id}/versions/{version_id}",
            "Keep a version forever, or let it expire again.", access: .write)

        package var file = ""
        package var version = ""
        package var isKept = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.file), .path("version_id", \.version),
            .required("keep_forever", \.isKept, "Only an owner may set this to false."),
        ]
    }

    package struct DeleteVersion: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "files/{file_id}/versions/{version_id}",
            "Permanently delete an old version. Only an owner may.", access: .write)

        package var file = ""
        package var version = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.file), .path("version_id", \.version),
        ]
    }
}
