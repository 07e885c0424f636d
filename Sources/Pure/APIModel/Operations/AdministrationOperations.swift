package import World

// Operations on the cluster, its accounts, groups and domains. A path may have the name of an account
// or a group in place of its ID.
extension API {
    package struct GetClusterStatus: APIOperation {
        package typealias Output = FreeFormObject
        package static let definition = OperationDefinition(
            .get, "admin/status",
            "The cluster's health: `healthy`, nodes with disk usage and led groups, replicas, "
                + "and repair.", access: .administrator)

        package init() {}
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

    package struct GetAccount: APIOperation {
        package typealias Output = Account
        package static let definition = OperationDefinition(
            .get, "admin/users/{user_id}", "Get an account.", access: .administrator)

        package var user = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("user_id", \.user)]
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
        package var region: String?

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .required("name", \.name),
                .optional("display_name", \.displayName),
                .optional("email", \.email),
                .defaulted("is_administrator", \.isAdministrator),
                .optional("quota", \.quota),
                .optional(
                    "region", \.region, "The region that stores the drive. It can't be changed."),
            ]
    }

    package struct UpdateAccount: APIOperation {
        package typealias Output = Invitation
        package static let definition = OperationDefinition(
            .patch, "admin/users/{user_id}", "Change, disable or enable an account.",
            access: .administrator)

        package var user = ""
        package var status: Account.Status?
        package var displayName: String?
        package var email: String?
        package var quota: Int??
        package var isAdministrator: Bool?
        package var isAuditor: Bool?
        package var requestsPerMinute: Int??
        package var resetsPassword = false

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("user_id", \.user),
                .optional("status", \.status, "`active` or `disabled`."),
                .optional("display_name", \.displayName),
                .optional("email", \.email, "An empty text removes the address."),
                .optional("is_administrator", \.isAdministrator),
                .clearable("quota", \.quota, "Null for the default."),
                .optional("is_auditor", \.isAuditor),
                .clearable(
                    "requests_per_minute", \.requestsPerMinute,
                    "The rate limit on each node. 0 for no limit, and null for the default."),
                .defaulted(
                    "reset_password", \.resetsPassword,
                    "Also closes every other way into the account."),
            ]
    }

    package struct DeleteAccount: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/users/{user_id}", "Permanently delete an account and its drive.",
            access: .administrator)

        package var user = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("user_id", \.user)]
    }

    package struct ConvertAccountToTeam: APIOperation {
        package static let definition = OperationDefinition(
            .post, "admin/users/{user_id}/to-team",
            "Delete an account, and keep its drive as a team drive.", access: .administrator)

        package var user = ""
        package var team = ""
        package var manager = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("user_id", \.user), .required("team", \.team, "The new team's name."),
            .required("manager", \.manager, "A user's name."),
        ]
    }

    package struct DisableAccountTwoFactor: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/users/{user_id}/two-factor",
            "Turn off an account's two-factor authentication, and end its sessions.",
            access: .administrator)

        package var user = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("user_id", \.user)]
    }

    package struct RevokeAccountCredentials: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/users/{user_id}/credentials",
            "Revoke an account's sessions, tokens and keys.", access: .administrator)

        package var user = ""
        package var token: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("user_id", \.user),
            .optional("token_id", \.token, in: .query, "Revokes only this one."),
        ]
    }

    package struct ListGroups: APIOperation {
        package typealias Output = ResultPage<Group>
        package static let definition = OperationDefinition(
            .get, "admin/groups", "List groups.", access: .administrator)

        package init() {}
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
    }

    package struct AddDomain: APIOperation {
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
        package enum Status: String, APIEnumeration { case active, disabled, deleted }

        package var id = ""
        package var name = ""
        package var displayName = ""
        package var email: String?
        package var status = Status.active
        package var isContained: Bool?
        package var isInvited: Bool?
        package var isAdministrator = false
        package var isAuditor = false
        package var hasTwoFactor = false
        package var quota: Int?
        package var effectiveQuota = 0
        package var used: Int?
        package var requestsPerMinute: Int?
        package var region: String?
        package var providerIssuer: String?
        package var providerSubject: String?
        package var lockedUntil: WallTime?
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
            .optional("is_invited", \.isInvited, "The user has yet to choose a password."),
            .required("is_administrator", \.isAdministrator),
            .defaulted("is_auditor", \.isAuditor),
            .required("has_two_factor", \.hasTwoFactor),
            .nullable("quota", \.quota, "Null if the default applies."),
            .required("effective_quota", \.effectiveQuota),
            .nullable("used", \.used, "Null while the drive is unavailable."),
            .optional("requests_per_minute", \.requestsPerMinute, "Replaces the cluster's limit."),
            .optional("region", \.region, "Absent if the cluster has only the default region."),
            .optional("sso_issuer", \.providerIssuer),
            .optional("sso_subject", \.providerSubject, "The user's ID at the identity provider."),
            .optional("locked_until", \.lockedUntil, "Set after too many failed logins."),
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
        package var mailError: String?
        package var password: String?
        package var expires: WallTime?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("user_id", \.id),
            .optional("name", \.name),
            .optional(
                "login_link", \.loginLink, "Opens the page where the user chooses a password."),
            .optional("mailed_to", \.mailedTo, "The address to which the link is being mailed."),
            .optional("mail_error", \.mailError, "Why the link isn't being mailed."),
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
