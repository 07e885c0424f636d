// Operations of single sign-on with OpenID Connect.
extension API {
    package struct ProviderRedirect: APIObject {
        package var url = ""
        package var ticket = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("url", \.url, "The address at which the browser logs in."),
            .required("ticket", \.ticket, "Keep this secret for `login/sso/finish`."),
        ]
    }

    package struct BeginProviderLogin: APIOperation {
        package typealias Output = ProviderRedirect
        package static let definition = OperationDefinition(
            .post, "login/sso", "Begin a login at the identity provider.", access: .anonymous,
            retryWithoutKey: OperationDefinition.changesNothing)

        package init() {}
    }

    package struct ConfirmWithProvider: APIOperation {
        package typealias Output = ProviderRedirect
        package static let definition = OperationDefinition(
            .post, "me/confirm/sso", "Begin a login that counts as this session's recent login.",
            access: .session, retryWithoutKey: OperationDefinition.changesNothing)

        package init() {}
    }

    package struct BeginLinking: APIOperation {
        package typealias Output = ProviderRedirect
        package static let definition = OperationDefinition(
            .post, "me/sso", "Begin a login that links your account to the identity provider.",
            access: .recentLogin, retryWithoutKey: OperationDefinition.changesNothing)

        package init() {}
    }

    package struct FinishProviderLogin: APIOperation {
        package typealias Output = FinishedLogin
        package static let definition = OperationDefinition(
            .post, "login/sso/finish", "Finish a login with the provider's answer.",
            access: .anonymous, retryWithoutKey: "It works once. Begin the login again.")

        package var ticket = ""
        package var state = ""
        package var code = ""
        package var clientName = "unnamed"
        package var usesCookie = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("ticket", \.ticket),
            .required("state", \.state),
            .required("code", \.code),
            .defaulted("client_name", \.clientName, "The name shown in the list of sessions."),
            .defaulted("cookie", \.usesCookie, "Keep the token in a cookie, for browsers."),
        ]
    }

    package struct UnlinkIdentity: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "me/sso", "Unlink your account from the identity provider.",
            access: .recentLogin)

        package init() {}
    }

    package struct BackChannelLogOut: APIOperation {
        package typealias Output = FreeFormObject
        package static let definition = OperationDefinition(
            .post, "login/sso/logout", "End the sessions that the provider's `logout_token` names.",
            access: .anonymous, rawBodies: [.init("application/x-www-form-urlencoded", .freeForm)],
            retryWithoutKey: "A retry changes nothing.")

        package init() {}
    }

    package struct IdentityProvider: APIObject {
        package var issuer = ""
        package var client = ""
        package var label = ""
        package var scopes = ""
        package var subjectClaim = ""
        package var groupsClaim = ""
        package var administratorGroup = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("issuer", \.issuer, "Empty if single sign-on is off."),
            .required("client_id", \.client),
            .required("label", \.label, "The provider's name on the login page."),
            .required("scopes", \.scopes, "Empty for `openid profile email`."),
            .required("subject_claim", \.subjectClaim, "Empty for `sub`."),
            .required("groups_claim", \.groupsClaim),
            .required("admin_group", \.administratorGroup),
        ]
    }

    package struct GetIdentityProvider: APIOperation {
        package typealias Output = IdentityProvider
        package static let definition = OperationDefinition(
            .get, "admin/sso", "Get the identity provider.", access: .administrator)

        package init() {}
    }

    package struct SetIdentityProvider: APIOperation {
        package static let definition = OperationDefinition(
            .put, "admin/sso", "Check and set the identity provider.", access: .administrator)

        package var issuer = ""
        package var client = ""
        package var label = ""
        package var scopes = ""
        package var subjectClaim = ""
        package var groupsClaim = ""
        package var administratorGroup = ""
        package var secret: String?

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .required("issuer", \.issuer),
                .required("client_id", \.client),
                .defaulted("label", \.label, "The provider's name on the login page."),
                .defaulted("scopes", \.scopes, "Empty for `openid profile email`."),
                .defaulted("subject_claim", \.subjectClaim, "Empty for `sub`."),
                .defaulted("groups_claim", \.groupsClaim),
                .defaulted("admin_group", \.administratorGroup),
                .optional("client_secret", \.secret, "If absent, the stored secret stays."),
            ]
    }

    package struct RemoveIdentityProvider: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/sso", "Turn single sign-on off.", access: .administrator)

        package init() {}
    }

    package struct LinkAccount: APIOperation {
        package static let definition = OperationDefinition(
            .put, "admin/users/{user_id}/sso", "Link an account to a user at the provider.",
            access: .administrator)

        package var user = ""
        package var subject = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("user_id", \.user),
            .required("subject", \.subject, "The user's ID at the provider."),
        ]
    }

    package struct UnlinkAccount: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/users/{user_id}/sso",
            "Unlink an account from its user at the provider.", access: .administrator)

        package var user = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("user_id", \.user)]
    }

    package struct CheckIdentityProvider: APIOperation {
        package static let definition = OperationDefinition(
            .post, "admin/sso/check",
            "Check the provider's keys, the client secret, and that nobody can be locked out or "
                + "overlooked by SCIM.",
            access: .administrator, retryWithoutKey: OperationDefinition.changesNothing)

        package init() {}
    }
}
