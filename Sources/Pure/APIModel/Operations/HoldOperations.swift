package import Crypto
package import World

// Legal holds, the records that exports read, and erasure.
extension API {
    /// One case's hold on the drive of one account or team.
    package struct Hold: APIObject {
        package var caseName = ""
        package var account = ""
        package var name = ""
        package var created = WallTime.zero
        package var createdBy = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("case", \.caseName), .required("account_id", \.account),
            .required("name", \.name, "A user's name, or `team:NAME`."),
            .required("created_at", \.created),
            .required("created_by", \.createdBy, "The auditor's name."),
        ]
    }

    package struct ListHolds: APIOperation {
        package typealias Output = ResultPage<Hold>
        package static let definition = OperationDefinition(
            .get, "holds", "List the legal holds. For auditors.", access: .read)

        package init() {}
    }

    package struct AddHold: APIOperation {
        package static let definition = OperationDefinition(
            .post, "holds",
            "Put a drive on legal hold. For auditors. From the response on, the drive loses nothing.",
            access: .recentLogin)

        package var caseName = ""
        package var name = ""
        package var isDryRun = false

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .required("case", \.caseName, "Lowercase letters, digits, dots and hyphens."),
                .required("name", \.name, "A user's name, or `team:NAME`."),
                .defaulted("dry_run", \.isDryRun, "Only checks the request."),
            ]
    }

    package struct ReleaseHold: APIOperation {
        package static let definition = OperationDefinition(
            .post, "holds/{case}/accounts/{account_id}/release",
            "Release a hold. For auditors. After its last hold, a drive drops its expired data.",
            access: .recentLogin)

        package var caseName = ""
        package var account = ""

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("case", \.caseName), .path("account_id", \.account)]
    }

    package enum RecordType: String, APIEnumeration {
        case items, versions, comments, shares, links, audit, downloads
    }

    /// An item, a version, a comment, a share or an audit event.
    package struct HeldRecord: APIObject {
        package enum State: String, APIEnumeration { case live, trashed, deleted }

        package var item: String?
        package var state = State.live
        package var deleted: WallTime?
        package var user = ""
        package var userName = ""
        package var time = WallTime.zero
        package var parent: String?
        package var name: String?
        package var kind: ItemKind?
        package var mediaType: String?
        package var tags: [String]?
        package var modified: WallTime?
        package var version: Int?
        package var size: Int?
        package var checksum: Digest?
        package var hasText: Bool?
        package var isTextPartial: Bool?
        package var isInfected: Bool?
        package var comment: String?
        package var replyTo: String?
        package var text: String?
        package var recipient: String?
        package var permission: SharePermission?
        package var expires: WallTime?
        package var event: AuditEvent?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("resource_id", \.item), .required("state", \.state),
            .optional("deleted_at", \.deleted, "For a comment, also when an edit replaced it."),
            .required("user_id", \.user, "The author, or an item's last editor."),
            .required("user_name", \.userName), .required("created_at", \.time),
            .optional("parent_id", \.parent, "The former folder of a trashed or deleted item."),
            .optional("name", \.name), .optional("kind", \.kind),
            .optional("mime_type", \.mediaType), .optional("tags", \.tags),
            .optional("modified_at", \.modified),
            .optional("version", \.version, "For a file, its last version."),
            .optional("size", \.size), .optional("checksum", \.checksum),
            .optional("has_text", \.hasText, "Whether text was extracted from the version."),
            .optional("is_text_partial", \.isTextPartial),
            .optional("is_infected", \.isInfected),
            .optional("comment_id", \.comment), .optional("reply_to", \.replyTo),
            .optional("text", \.text, "A comment's text, or an item's description."),
            .optional("shared_with", \.recipient), .optional("permission", \.permission),
            .optional("expires_at", \.expires), .optional("event", \.event),
        ]
    }

    package struct ListHeldRecords: PagedOperation {
        package typealias Output = ResultPage<HeldRecord>
        package static let definition = OperationDefinition(
            .get, "holds/{case}/accounts/{account_id}/records",
            "List a held drive's records of one type, including deleted ones. For auditors.",
            access: .read)

        package var caseName = ""
        package var account = ""
        package var type = RecordType.items
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("case", \.caseName), .path("account_id", \.account),
                .defaulted("type", \.type, in: .query, "Defaults to items."),
            ] + Field.embedding(\.paging, Paging.fields)
    }

    package struct ListOwnRecords: PagedOperation {
        package typealias Output = ResultPage<HeldRecord>
        package static let definition = OperationDefinition(
            .get, "records", "List your drive's records of one type, for an export.", access: .read)

        package var type = RecordType.items
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [.defaulted("type", \.type, in: .query, "Defaults to items.")]
            + Field.embedding(\.paging, Paging.fields)
    }

    package struct DownloadHeldVersion: APIOperation {
        package typealias Output = Bytes
        package static let definition = OperationDefinition(
            .get, "holds/{case}/files/{file_id}/versions/{version}",
            "Download a version from a held drive, even a deleted or infected one. For auditors.",
            access: .read, otherResponses: [.init(206, "The requested range.", .binary)])

        package var caseName = ""
        package var id = ""
        package var version = 0
        package var isText = false
        package var range: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("case", \.caseName), .path("file_id", \.id), .path("version", \.version),
            .defaulted("text", \.isText, in: .query, "Returns the first MiB of searchable text."),
            .optional("Range", \.range, in: .header, "One range, such as `bytes=0-499`."),
        ]
    }

    package struct PurgeDeletedData: APIOperation {
        package static let definition = OperationDefinition(
            .post, "admin/users/{user_id}/purge",
            "Drop the deleted data that a drive retains for rewinds. Needs a recent login.",
            access: .administrator)

        package var user = ""

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("user_id", \.user)]
    }

    package struct EraseAccount: APIOperation {
        package static let definition = OperationDefinition(
            .post, "admin/users/{user_id}/erase",
            "Delete an account with its drive, its name and its addresses. Needs a recent login.",
            access: .administrator)

        package var user = ""

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("user_id", \.user)]
    }
}

extension API.ListHolds: ListOperation {
    package static let order = API.ListOrder.fixed(.name, .asc, text: "by case")
}

extension API.ListHeldRecords: ListOperation {
    package static let order = API.ListOrder.byID
}

extension API.ListOwnRecords: ListOperation {
    package static let order = API.ListOrder.byID
}
