package import World

extension API {
    /// The caller's own account. The response to a login leaves out the optional fields.
    package struct User: APIObject {
        package var id = ""
        package var name = ""
        package var isAdministrator = false
        package var isAuditor = false
        package var displayName = ""
        package var hasTwoFactor = false
        package var clusterTitle: String?
        package var unreadCount: Int?
        package var quota: Quota?
        package var itemCount: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("user_id", \.id),
            .required("name", \.name),
            .required("is_administrator", \.isAdministrator),
            .defaulted("is_auditor", \.isAuditor),
            .required("display_name", \.displayName, "The name that other users see."),
            .required("has_two_factor", \.hasTwoFactor),
            .optional("cluster_title", \.clusterTitle),
            .optional("unread_count", \.unreadCount, "The number of unread notifications."),
            .optional("quota", \.quota),
            .optional("file_count", \.itemCount),
        ]
    }

    package struct Quota: APIObject {
        package var total = 0
        package var used = 0
        package var reserved = 0
        package var metadata = 0

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("total", \.total),
            .required("used", \.used, "Bytes of content, including old versions and the trash."),
            .required("reserved", \.reserved, "Bytes reserved by uploads."),
            .required("metadata", \.metadata, "Bytes charged for metadata, in addition to `used`."),
        ]
    }

    package struct Session: APIObject {
        package var token: String?
        package var expires: WallTime?
        package var user = User()
        package var gateways: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .nullable("token", \.token, "Null if the token is in a cookie."),
            .nullable("expires_at", \.expires),
            .required("user", \.user),
            .required("gateways", \.gateways),
        ]
    }

    /// What any user may know about another.
    package struct UserName: APIObject {
        package var id = ""
        package var name = ""
        package var displayName = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("user_id", \.id),
            .required("name", \.name),
            .required("display_name", \.displayName),
        ]
    }

    package struct Recipients: APIObject {
        package var users: [UserName] = []
        package var groups: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("items", \.users),
            .required("groups", \.groups, "Names such as `group:staff` and `domain:example.org`."),
        ]
    }

    package struct TwoFactorSecret: APIObject {
        package var secret = ""
        package var uri = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("secret", \.secret),
            .required("uri", \.uri, "The `otpauth:` URI, for a QR code."),
        ]
    }

    package struct RecoveryCodes: APIObject {
        package var codes: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("recovery_codes", \.codes, "Each code works once.")
        ]
    }

    /// A way into an account, without its secret. Only sessions, tokens and keys have an id.
    package struct Token: APIObject {
        package enum Kind: String, APIEnumeration {
            case session, program, administrator, password, passkey
            case identity = "sso_identity"
            case accessKey = "access_key"
        }

        package enum Scope: String, APIEnumeration { case files, administration }

        package var id = ""
        package var kind = Kind.session
        package var name = ""
        package var scope = Scope.files
        package var isBlocked = false
        package var created: WallTime?
        package var address: String?
        package var expires: WallTime?
        package var isReadOnly = false
        package var isCurrent = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("token_id", \.id),
            .required("kind", \.kind),
            .required("name", \.name),
            .required("scope", \.scope),
            .required(
                "is_blocked", \.isBlocked,
                "Its login lacks the second factor that the cluster requires."),
            .nullable("created_at", \.created),
            .nullable("address", \.address, "The address from which it was created."),
            .nullable("expires_at", \.expires),
            .required("is_read_only", \.isReadOnly),
            .required("is_current", \.isCurrent),
        ]
    }

    package struct NewToken: APIObject {
        package var id = ""
        package var token = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("token_id", \.id),
            .required("token", \.token),
        ]
    }

    package struct PushStatus: APIObject {
        package var key: String?
        package var endpoint: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .nullable("public_key", \.key, "The VAPID key in Base64URL. Null if web push is off."),
            .nullable("endpoint", \.endpoint, "Null if this session has no subscription."),
        ]
    }

    package struct NewAccessKey: APIObject {
        package var token = ""
        package var id = ""
        package var secret = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("token_id", \.token, "The key is listed and revoked as this token."),
            .required("access_key_id", \.id),
            .required("secret_access_key", \.secret),
        ]
    }

}
