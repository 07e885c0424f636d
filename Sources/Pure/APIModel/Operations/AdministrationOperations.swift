package import World

// Operations on the cluster, its accounts, groups and domains.
extension API {
    package struct GetClusterStatus: APIOperation {
        package typealias Output = FreeFormObject
        package static let definition = OperationDefinition(
            .get, "admin/status",
            "The cluster's health: `healthy`, nodes with disk usage and led groups, replicas, "
                + "and repair.", access: .administrator)

        package init() {}
        package static let fields: [Field<Self>] = []
    }

    package struct ListAccounts: PagedOperation {
        package typealias Output = ResultPage<Account>
        package static let definition = OperationDefinition(
            .get, "admin/users", "List all accounts.", access: .administrator)

        package var text: String?
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .optional("q", \.text, in: .query, "A part of a name or of an email address.")
            ] + Field.embedding(\.paging, Paging.fields)
    }

    package struct CreateAccount: APIOperation {
        package typealias Output = Invitation
        package static let definition = OperationDefinition(
            .post, "admin/users",
            "Create an account. Its first login link is shown only once.",
            access: .administrator, status: 201)

        package var name = ""
        package var displayName: String?
        package var email: String?
        package var isAdministrator = false
        package var quota: Int?

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .required("name", \.name),
                .optional("display_name", \.displayName),
                .optional("email", \.email),
                .defaulted("is_administrator", \.isAdministrator),
                .optional("quota", \.quota),
            ]
    }

    package struct UpdateAccount: APIOperation {
        package typealias Output = Invitation
        package static let definition = OperationDefinition(
            .patch, "admin/users/{user_id}", "Disable a user, or set quota or password.",
            access: .administrator)

        package var user = ""
        package var status: Account.Status?
        package var email: String?
        package var quota: Int??
        package var isAuditor: Bool?
        package var requestsPerMinute: Int??
        package var resetsPassword = false

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("user_id", \.user),
                .optional("status", \.status),
                .optional("email", \.email),
                .clearable("quota", \.quota, "Null for the default."),
                .optional("is_auditor", \.isAuditor, "Appointing an auditor needs a recent login."),
                .clearable(
                    "requests_per_minute", \.requestsPerMinute,
                    "The rate limit on each node. 0 for no limit, and null for the default."),
                .defaulted(
                    "reset_password", \.resetsPassword,
                    "Also closes every other way into the account."),
            ]
    }

    package struct ListGroups: APIOperation {
        package typealias Output = ResultPage<Group>
        package static let definition = OperationDefinition(
            .get, "admin/groups", "List groups.", access: .administrator)

        package init() {}
        package static let fields: [Field<Self>] = []
    }

    package struct CreateGroup: APIOperation {
        package typealias Output = Group
        package static let definition = OperationDefinition(
            .post, "admin/groups", "Create a group.", access: .administrator, status: 201)

        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name)
        ]
    }

    package struct DeleteGroup: APIOperation {
        package typealias Output = NoContent
        package static let definition = OperationDefinition(
            .delete, "admin/groups/{group_id}",
            "Delete a group. Its members lose what was shared with it.", access: .administrator)

        package var group = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("group_id", \.group)
        ]
    }

    package struct AddGroupMember: APIOperation {
        package typealias Output = NoContent
        package static let definition = OperationDefinition(
            .put, "admin/groups/{group_id}/members/{user_id}", "Add a member.",
            access: .administrator)

        package var group = ""
        package var user = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("group_id", \.group),
            .path("user_id", \.user),
        ]
    }

    package struct RemoveGroupMember: APIOperation {
        package typealias Output = NoContent
        package static let definition = OperationDefinition(
            .delete, "admin/groups/{group_id}/members/{user_id}", "Remove a member.",
            access: .administrator)

        package var group = ""
        package var user = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("group_id", \.group),
            .path("user_id", \.user),
        ]
    }

    package struct ListDomains: APIOperation {
        package typealias Output = ResultPage<Domain>
        package static let definition = OperationDefinition(
            .get, "admin/domains", "List the email domains allowed for sharing.",
            access: .administrator)

        package init() {}
        package static let fields: [Field<Self>] = []
    }

    package struct AddDomain: APIOperation {
        package typealias Output = NoContent
        package static let definition = OperationDefinition(
            .put, "admin/domains/{name}", "Allow sharing with all accounts of a domain.",
            access: .administrator)

        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("name", \.name)
        ]
    }

    package struct RemoveDomain: APIOperation {
        package typealias Output = NoContent
        package static let definition = OperationDefinition(
            .delete, "admin/domains/{name}", "Remove a domain. Its shares stop working.",
            access: .administrator)

        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("name", \.name)
        ]
    }

    /// An account as administrators see it.
    package struct Account: APIObject {
        package enum Status: String, APIEnumeration { case active, disabled }

        package var id = ""
        package var name = ""
        package var displayName = ""
        package var email: String?
        package var status = Status.active
        package var isContained: Bool?
        package var isAdministrator = false
        package var isAuditor = false
        package var hasTwoFactor = false
        package var quota: Int?
        package var effectiveQuota = 0
        package var used = 0
        package var groups: [String] = []
        package var created = WallTime.zero

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("user_id", \.id),
            .required("name", \.name),
            .required("display_name", \.displayName),
            .nullable("email", \.email),
            .required("status", \.status),
            .optional("is_contained", \.isContained, "The account may have been taken over."),
            .required("is_administrator", \.isAdministrator),
            .defaulted("is_auditor", \.isAuditor),
            .required("has_two_factor", \.hasTwoFactor),
            .nullable("quota", \.quota, "Null if the default applies."),
            .required("effective_quota", \.effectiveQuota),
            .required("used", \.used),
            .required("group_ids", \.groups),
            .required("created_at", \.created),
        ]
    }

    /// An account, with its temporary login credentials if it was just created or its password was
    /// reset.
    package struct Invitation: APIObject {
        package var id = ""
        package var name: String?
        package var loginLink: String?
        package var mailedTo: String?
        package var password: String?
        package var expires: WallTime?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("user_id", \.id),
            .optional("name", \.name),
            .optional(
                "login_link", \.loginLink, "Opens the page where the user chooses a password."),
            .optional("mailed_to", \.mailedTo, "The address to which the link is being mailed."),
            .optional("password", \.password, "A temporary password, for use without a browser."),
            .optional("expires_at", \.expires, "The expiry of the link and the password."),
        ]
    }

    package struct Group: APIObject {
        package var id = ""
        package var name = ""
        package var memberCount = 0

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("group_id", \.id),
            .required("name", \.name),
            .required("member_count", \.memberCount),
        ]
    }

    package struct Domain: APIObject {
        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name)
        ]
    }
}
