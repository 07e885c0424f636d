package import JSON
package import World

extension API {
    /// What a share allows. `none` denies access, and `upload` is a link that shows no files.
    package enum SharePermission: String, APIEnumeration {
        case read, comment, write, owner, upload
        case denied = "none"

        /// The role name that the web interface shows for this permission.
        package var roleName: String? {
            switch self {
            case .read: "viewer"
            case .comment: "commenter"
            case .write: "editor"
            case .owner, .upload, .denied: nil
            }
        }

        /// Parses a permission. The web interface's role names are accepted too.
        package init(json: JSONValue, _: UnknownFields) throws {
            guard let text = json.string,
                let found = Self.allCases.first(where: {
                    $0.rawValue == text || $0.roleName == text
                })
            else {
                throw FieldError(
                    "must be one of " + Self.allCases.map(\.rawValue).joined(separator: ", "))
            }
            self = found
        }
    }

    /// A grant to a user, group or domain, or a public link.
    package struct Share: APIObject {
        package enum Kind: String, APIEnumeration { case user, group, domain, link }

        package var id = ""
        package var item = ""
        package var itemName: String?
        package var kind = Kind.user
        package var name = ""
        package var user: String?
        package var permission = SharePermission.read
        package var effectivePermission: SharePermission?
        package var hasPassword: Bool?
        package var downloadLimit: Int??
        package var downloadCount: Int?
        package var uploadLimit: Int??
        package var uploadFileLimit: Int??
        package var uploadedByteCount: Int?
        package var uploadCount: Int?
        package var isDisabled: Bool?
        package var blockedBy: String?
        package var url: String?
        package var code: String?
        package var isEnded: Bool?
        package var members: [String]?
        package var expires: WallTime?
        package var grantedBy = ""
        package var granted = WallTime.zero

        static let uploadLimitSummary =
            "The bytes that a link accepts. Null means half the drive's quota, and at most 10 GB."
        static let uploadFileLimitSummary = "The files that a link accepts. Null means 10,000."

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("share_id", \.id), .required("resource_id", \.item),
            .nullable("resource_name", \.itemName), .required("kind", \.kind),
            .required("name", \.name), .optional("user_id", \.user),
            .required("permission", \.permission),
            .optional(
                "effective_permission", \.effectivePermission,
                "The result of all shares for this recipient."),
            .optional("has_password", \.hasPassword), .clearable("download_limit", \.downloadLimit),
            .optional("download_count", \.downloadCount), .optional("is_disabled", \.isDisabled),
            .optional(
                "share_link", \.url,
                "Only for the link's creator and for owners, and not with a read-only token."),
            .optional("short_code", \.code),
            .optional(
                "is_ended", \.isEnded,
                "Its creator has lost access, so it gives none until it is adopted."),
            .optional(
                "members", \.members, "The users in a group. Only in a team's list of shares."),
            .optional("blocked_by", \.blockedBy, "The policy that keeps the link from working."),
            .clearable("upload_limit", \.uploadLimit, uploadLimitSummary),
            .clearable("upload_file_limit", \.uploadFileLimit, uploadFileLimitSummary),
            .optional("uploaded_bytes", \.uploadedByteCount, "Includes unfinished uploads."),
            .optional("upload_count", \.uploadCount, "The number of files that were uploaded."),
            .nullable("expires_at", \.expires), .required("granted_by", \.grantedBy),
            .required("granted_at", \.granted),
        ]
    }

    /// The response to sharing an item: the first recipient's share, and the list of all
    /// recipients' shares.
    package struct NewShares: APIObject {
        package var first = Share()
        package var items: [Share] = []

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.first, Share.fields) + [
                .required("items", \.items, "All shares, if several were created.")
            ]
    }

    package struct NewLink: APIObject {
        package var share = Share()
        package var url: String { share.url ?? "" }
        package var code: String { share.code ?? "" }

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.share, Share.fields)
    }

    /// Who has access to an item.
    package struct AccessList: APIObject {
        package var owner = ShareOwner()
        package var permission = SharePermission.read
        package var items: [Share] = []
        package var isTruncated = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("owner", \.owner),
            .required("permission", \.permission, "What you may do with the item."),
            .required("items", \.items),
            .required(
                "is_truncated", \.isTruncated,
                "Whether inherited shares were left out. Ask for those of the parent folder."),
        ]
    }

    package struct ShareOwner: APIObject {
        package var id = ""
        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("user_id", \.id), .required("name", \.name),
        ]
    }

    /// An item that is shared with you, as it was when it was shared.
    package struct IncomingShare: APIObject {
        package var id = ""
        package var kind = ItemKind.file
        package var name = ""
        package var permission = SharePermission.read
        package var sharedBy = ""
        package var sharedByUser: String?
        package var sharedByID: String?
        package var isTeam: Bool?
        package var shared = WallTime.zero
        package var expires: WallTime?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("file_id", \.id), .required("type", \.kind), .required("name", \.name),
            .required("permission", \.permission),
            .required("shared_by", \.sharedBy, "The sharer's display name."),
            .nullable("shared_by_user", \.sharedByUser, "The sharer's unique user name."),
            .optional("shared_by_id", \.sharedByID),
            .optional("is_team", \.isTeam, "The item is the root of the team drive `name`."),
            .required("shared_at", \.shared), .nullable("expires_at", \.expires),
        ]
    }

    /// An item that you share.
    package struct OutgoingShare: APIObject {
        package var item = Item()
        package var shared = WallTime.zero
        package var shares: [Share] = []

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.item, Item.fields) + [
                .required("shared_at", \.shared, "When the newest share was created."),
                .required("shares", \.shares),
            ]
    }

    /// A public link, as a guest sees it. If the link has a password, `file_id` and the later
    /// fields appear only once the guest has unlocked it.
    package struct LinkDescription: APIObject {
        package var needsPassword = false
        package var permission = SharePermission.read
        package var expires: WallTime?
        package var item: String?
        package var kind: ItemKind?
        package var name: String?
        package var sharedBy: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("needs_password", \.needsPassword), .required("permission", \.permission),
            .nullable("expires_at", \.expires), .optional("file_id", \.item),
            .optional("type", \.kind), .optional("name", \.name),
            .optional("shared_by", \.sharedBy),
        ]
    }

    package struct LinkKey: APIObject {
        package var key = ""

        package init() {}
        package static let fields: [Field<Self>] = [.required("key", \.key)]
    }

    /// An entry of a drive's audit trail, or of a link's access log.
    package struct AuditEvent: APIObject {
        package enum Action: String, APIEnumeration {
            case shared, unshared, deleted
            case linkSaved = "link_saved"
            case linkRemoved = "link_removed"
            case linkDownloaded = "link_downloaded"
            case downloaded, takeout
            case policyChanged = "policy_changed"
            case rewound
            case versionDeleted = "version_deleted"
            case deviceAdded = "device_added"
            case deviceRemoved = "device_removed"
        }

        package var action = Action.shared
        package var time = WallTime.zero
        package var user = ""
        package var userName = ""
        package var address: String?
        package var device: String?
        package var item: String?
        package var itemName: String?
        package var share: String?
        package var recipient: String?
        package var permission: SharePermission?
        package var version: Int?
        package var affectedDevice: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("action", \.action), .required("time", \.time),
            .required("user_id", \.user, "`0` for a guest."), .required("user_name", \.userName),
            .nullable("address", \.address, "The IP address that the request came from."),
            .optional("device_id", \.device, "The device that sent the request."),
            .optional("resource_id", \.item),
            .optional("resource_name", \.itemName, "The item's name at that time."),
            .optional("share_id", \.share), .optional("recipient", \.recipient),
            .optional("permission", \.permission),
            .optional("version", \.version, "The version that was deleted."),
            .optional("affected_device_id", \.affectedDevice, "The added or removed device."),
        ]
    }
}
