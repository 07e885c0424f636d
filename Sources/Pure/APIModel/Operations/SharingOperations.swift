package import World

// Operations on shares and public links.
extension API {
    package struct ListShares: APIOperation {
        package typealias Output = AccessList
        package static let definition = OperationDefinition(
            .get, "shares", "List an item's own and inherited shares.", access: .read)

        package var item = "root"

        package init() {}
        package static let fields: [Field<Self>] = [
            .defaulted("resource_id", \.item, in: .query, "Defaults to your root folder.")
        ]
    }

    package struct CreateShares: APIOperation {
        package typealias Output = NewShares
        package static let definition = OperationDefinition(
            .post, "shares", "Share with users, `group:NAME` or `domain:NAME`.", access: .write,
            status: 201)

        package var item = ""
        package var kind: ItemKind?
        package var recipients: [String] = []
        package var permission: SharePermission?
        package var expires: WallTime??

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("resource_id", \.item), .optional("resource_type", \.kind),
            .required(
                "share_with", \.recipients,
                "Names, addresses, `user:ID`, `group:NAME` or `domain:NAME`."
            ).limited(to: 1...100),
            .optional(
                "permission", \.permission,
                "Without it, a recipient's share keeps its permission, and a new one gets `read`."),
            .clearable(
                "expiry", \.expires, "Without it, a share keeps its expiry. Null removes it."),
        ]
    }

    package struct CreateLink: APIOperation {
        package typealias Output = NewLink
        package static let definition = OperationDefinition(
            .post, "shares/public", "Create a public link.", access: .write,
            status: 201)

        package var item = ""
        package var kind: ItemKind?
        package var permission = SharePermission.read
        package var expires: WallTime?
        package var password: String?
        package var downloadLimit: Int?
        package var uploadLimit: Int?
        package var uploadFileLimit: Int?
        package var isDisabled: Bool?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("resource_id", \.item), .optional("resource_type", \.kind),
            .defaulted("permission", \.permission),
            .optional("expiry", \.expires), .optional("password", \.password),
            .optional("download_limit", \.downloadLimit), .optional("is_disabled", \.isDisabled),
            .optional("upload_limit", \.uploadLimit, Share.uploadLimitSummary),
            .optional("upload_file_limit", \.uploadFileLimit, Share.uploadFileLimitSummary),
        ]
    }

    package struct GetShare: APIOperation {
        package typealias Output = Share
        package static let definition = OperationDefinition(
            .get, "shares/{share_id}", "Get a share.", access: .read)

        package var id = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("share_id", \.id)]
    }

    package struct UpdateShare: APIOperation {
        package typealias Output = Share
        package static let definition = OperationDefinition(
            .patch, "shares/{share_id}",
            "Update a share. Null removes an expiry, a password or a download limit.",
            access: .write)

        package var id = ""
        package var permission: SharePermission?
        package var expires: WallTime??
        package var password: String??
        package var downloadLimit: Int??
        package var uploadLimit: Int??
        package var uploadFileLimit: Int??
        package var isDisabled: Bool?
        package var adopts = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("share_id", \.id), .optional("permission", \.permission),
            .clearable("expiry", \.expires), .clearable("password", \.password),
            .clearable("download_limit", \.downloadLimit), .optional("is_disabled", \.isDisabled),
            .defaulted(
                "adopt", \.adopts,
                "Take the share over from its creator. That revives an ended one."),
            .clearable("upload_limit", \.uploadLimit, Share.uploadLimitSummary),
            .clearable("upload_file_limit", \.uploadFileLimit, Share.uploadFileLimitSummary),
        ]
    }

    package struct RevokeShare: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "shares/{share_id}", "Revoke a share immediately.", access: .write)

        package var id = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("share_id", \.id)]
    }

    package struct ListSharedWithMe: PagedOperation {
        package typealias Output = ResultPage<IncomingShare>
        package static let definition = OperationDefinition(
            .get, "shared-with-me", "List the items that are shared with you.", access: .read)

        package var paging = Paging()
        package var isDeclined = false

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.paging, Paging.fields) + [
                .defaulted(
                    "declined", \.isDeclined, in: .query,
                    "List the shares that you have declined instead.")
            ]
    }

    package struct UpdateIncomingShare: APIOperation {
        package static let definition = OperationDefinition(
            .patch, "shared-with-me/{file_id}", "Decline a share, or take that back.",
            access: .write)

        package var item = ""
        package var isDeclined = true

        package init() {}

        package static let fields: [Field<Self>] = [
            .path("file_id", \.item), .required("is_declined", \.isDeclined),
        ]
    }

    package struct ListBlockedUsers: APIOperation {
        package typealias Output = ResultPage<UserName>
        package static let definition = OperationDefinition(
            .get, "me/blocked-users", "List the users that you have blocked.", access: .read)

        package init() {}

    }

    package struct BlockUser: APIOperation {
        package static let definition = OperationDefinition(
            .put, "me/blocked-users/{user_id}", "Hide a user's shares and requests for access.",
            access: .write)

        package var user = ""

        package init() {}

        package static let fields: [Field<Self>] = [.path("user_id", \.user)]
    }

    package struct UnblockUser: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "me/blocked-users/{user_id}", "Show a user's shares again.", access: .write)

        package var user = ""

        package init() {}

        package static let fields: [Field<Self>] = [.path("user_id", \.user)]
    }

    package struct ListTeamShares: PagedOperation {
        package typealias Output = ResultPage<OutgoingShare>
        package static let definition = OperationDefinition(
            .get, "teams/{name}/shares",
            "List everybody who can reach anything in a team drive. For its managers.",
            access: .read)

        package var name = ""
        package var paging = Paging()

        package init() {}

        package static let fields: [Field<Self>] =
            [.path("name", \.name)] + Field.embedding(\.paging, Paging.fields)
    }

    package struct ListSharedByMe: PagedOperation {
        package typealias Output = ResultPage<OutgoingShare>
        package static let definition = OperationDefinition(
            .get, "shared-by-me",
            "List the items that you share, each with its `shares`, newest first. `limit` is the "
                + "approximate number of shares per page.", access: .read)

        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] = Field.embedding(\.paging, Paging.fields)
    }

    // MARK: For guests

    package struct GetLink: APIOperation {
        package typealias Output = LinkDescription
        package static let definition = OperationDefinition(
            .get, "links/{code}",
            "Get a link. Requests for its files carry `?link=CODE`, and `&key=` if it has a "
                + "password.", access: .anonymous)

        package var code = ""
        package var key: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("code", \.code),
            .optional("Cairn-Link-Key", \.key, in: .header, "The same as `?key=`."),
        ]
    }

    package struct OpenLink: APIOperation {
        package typealias Output = LinkKey
        package static let definition = OperationDefinition(
            .post, "links/{code}/open", "Get the key for a link's password.", access: .anonymous,
            retryWithoutKey: OperationDefinition.changesNothing)

        package var code = ""
        package var password = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("code", \.code), .required("password", \.password),
        ]
    }

    // MARK: Trails

    package struct ListAuditTrail: PagedOperation {
        package typealias Output = ResultPage<AuditEvent>
        package static let definition = OperationDefinition(
            .get, "audit",
            "List the changes of access and the permanent deletions in your drive, newest first.",
            access: .read)

        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] = Field.embedding(\.paging, Paging.fields)
    }

    package struct ListLinkLog: PagedOperation {
        package typealias Output = ResultPage<AuditEvent>
        package static let definition = OperationDefinition(
            .get, "shares/{share_id}/log",
            "List the downloads through a link into your drive, newest first.", access: .read)

        package var id = ""
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("share_id", \.id)] + Field.embedding(\.paging, Paging.fields)
    }

    // MARK: For administrators

    package struct ListAllLinks: PagedOperation {
        package typealias Output = ResultPage<Share>
        package static let definition = OperationDefinition(
            .get, "admin/links",
            "List all links, without their secrets. A page may be empty and have a cursor.",
            access: .administrator)

        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] = Field.embedding(\.paging, Paging.fields)
    }

    package struct RevokeAnyLink: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/links/{share_id}", "Revoke any user's link.", access: .administrator)

        package var id = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("share_id", \.id)]
    }
}
