// Operations and objects that all ways of logging in share.
extension API {
    package struct LoginOptions: APIObject {
        package var url: String?
        package var provider: String?
        package var isProviderRequired = false
        package var offersPasskeys = false
        package var offersReset = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .nullable("url", \.url, "The address at which single sign-on and passkeys work."),
            .nullable("sso", \.provider, "The provider's name. Null if single sign-on is off."),
            .required("is_sso_required", \.isProviderRequired),
            .required("offers_passkeys", \.offersPasskeys),
            .required("offers_password_reset", \.offersReset),
        ]
    }

    package struct LoginMethods: APIObject {
        package var hasPassword = false
        package var isLinked = false
        package var passkeys: [Passkey] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("has_password", \.hasPassword),
            .required("has_sso", \.isLinked),
            .required("passkeys", \.passkeys),
        ]
    }

    package struct FinishedLogin: APIObject {
        package var session: Session?

        package init() {}
        package static let fields: [Field<Self>] = [
            .nullable("session", \.session, "Null if an existing session began the login.")
        ]
    }

    package struct GetLoginOptions: APIOperation {
        package typealias Output = LoginOptions
        package static let definition = OperationDefinition(
            .get, "login/options", "Get the ways to log in to this cluster.", access: .anonymous)

        package init() {}
    }

    package struct GetLoginMethods: APIOperation {
        package typealias Output = LoginMethods
        package static let definition = OperationDefinition(
            .get, "me/login-methods", "Get your ways to log in, with your passkeys.",
            access: .anyLogin)

        package init() {}
    }

    package struct RefreshSession: APIOperation {
        package typealias Output = Session
        package static let definition = OperationDefinition(
            .post, "login/refresh",
            "Extend this session with a new token. After a minute, using the old one ends it.",
            access: .twoFactorSetup,
            retryWithoutKey: "A retry within that minute gets the same token.")

        package init() {}
    }
}
