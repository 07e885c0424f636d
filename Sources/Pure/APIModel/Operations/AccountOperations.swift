// Operations for logging in, and on the caller's own account.
extension API {
    package struct LogIn: APIOperation {
        package typealias Output = Session
        package static let definition = OperationDefinition(
            .post, "login", "Log in. A temporary password has to be replaced.", access: .anonymous,
            retryWithoutKey: "A retry starts another session.")

        package var name = ""
        package var password = ""
        package var newPassword: String?
        package var displayName: String?
        package var code: String?
        package var clientName: String?
        package var usesCookie = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name, "Your username or email address."),
            .required("password", \.password),
            .optional("new_password", \.newPassword),
            .optional("display_name", \.displayName, "Sets the display name, with `new_password`."),
            .optional("code", \.code, "A two-factor code or a recovery code."),
            .optional("client_name", \.clientName, "The name shown in the list of sessions."),
            .defaulted("cookie", \.usesCookie, "Keep the token in a cookie, for browsers."),
        ]
    }

    package struct GetLoginLink: APIOperation {
        package typealias Output = UserName
        package static let definition = OperationDefinition(
            .post, "login/link",
            "Get the user of a login link. Its fragment is an account, `-` and the password.",
            access: .anonymous, retryWithoutKey: OperationDefinition.changesNothing)

        package var code = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("code", \.code, "The link's fragment, after `#`.")
        ]
    }

    package struct RequestPasswordReset: APIOperation {
        package static let definition = OperationDefinition(
            .post, "login/reset",
            "Have a login link mailed to you. The answer doesn't tell whether the account exists.",
            access: .anonymous, retryWithoutKey: "A retry sends another mail.")

        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name, "Your username or email address.")
        ]
    }

    package struct LogOut: APIOperation {
        package static let definition = OperationDefinition(
            .post, "logout", "End this session.", access: .anyLogin,
            retryWithoutKey: "A retry gets status 401, since the session has ended.")

        package init() {}
    }

    package struct GetMe: APIOperation {
        package typealias Output = User
        package static let definition = OperationDefinition(
            .get, "me", "Get your account and quota.", access: .anyLogin)

        package init() {}
    }

    package struct UpdateMe: APIOperation {
        package static let definition = OperationDefinition(
            .patch, "me", "Change your display name.", access: .session,
            retryWithoutKey: "A retry has the same effect.")

        package var displayName = ""

        package init() {}
        package static let fields: [Field<Self>] = [.required("display_name", \.displayName)]
    }

    package struct RequestEmailChange: APIOperation {
        package static let definition = OperationDefinition(
            .post, "me/email", "Have a link mailed to a new address, to confirm it.",
            access: .recentLogin, retryWithoutKey: "A retry sends another mail.")

        package var email = ""

        package init() {}
        package static let fields: [Field<Self>] = [.required("email", \.email)]
    }

    package struct ConfirmEmail: APIOperation {
        package static let definition = OperationDefinition(
            .put, "me/email", "Confirm your new address.", access: .session,
            retryWithoutKey: "A retry is refused, because the code was used.")

        package var code = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("code", \.code, "The end of the mailed link, after `#confirm=`.")
        ]
    }

    package struct ChangePassword: APIOperation {
        package static let definition = OperationDefinition(
            .put, "me/password", "Change the password. Other sessions end.", access: .session)

        package var password = ""
        package var newPassword = ""
        package var code: String?
        package var revokesTokens = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("password", \.password),
            .required("new_password", \.newPassword),
            .optional(
                "code", \.code,
                "A two-factor code or a recovery code. Not needed after a recent login."),
            .defaulted(
                "revoke_tokens", \.revokesTokens,
                "Also close every other way in: tokens, keys, passkeys and a linked identity."),
        ]
    }

    package struct ConfirmLogin: APIOperation {
        package static let definition = OperationDefinition(
            .post, "me/confirm",
            "Enter your password again, after the error `confirmation_required`. The login then counts as recent for ten minutes.",
            access: .session, retryWithoutKey: "A retry needs a new two-factor code.")

        package var password = ""
        package var code: String?

        package init() {}

        package static let fields: [Field<Self>] = [
            .required("password", \.password),
            .optional("code", \.code, "A two-factor code or a recovery code."),
        ]
    }

    package struct CreateTwoFactorSecret: APIOperation {
        package typealias Output = TwoFactorSecret
        package static let definition = OperationDefinition(
            .post, "me/two-factor",
            "Get a secret for an authenticator app. Nothing changes until it is set.",
            access: .twoFactorSetup, retryWithoutKey: OperationDefinition.changesNothing)

        package init() {}
    }

    package struct EnableTwoFactor: APIOperation {
        package typealias Output = RecoveryCodes
        package static let definition = OperationDefinition(
            .put, "me/two-factor", "Enable two-factor authentication.", access: .twoFactorSetup)

        package var secret = ""
        package var code = ""
        package var password = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("secret", \.secret),
            .required("code", \.code),
            .required("password", \.password),
        ]
    }

    package struct DisableTwoFactor: APIOperation {
        package static let definition = OperationDefinition(
            .post, "me/two-factor/remove", "Disable two-factor authentication.", access: .session)

        package var password = ""
        package var code: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("password", \.password),
            .optional(
                "code", \.code, "A two-factor code or a recovery code. Status 403 without it."),
        ]
    }

    package struct ListTokens: APIOperation {
        package typealias Output = ResultPage<Token>
        package static let definition = OperationDefinition(
            .get, "me/tokens", "List active sessions, API tokens and access keys.",
            access: .anyLogin)

        package init() {}
    }

    package struct ListCredentials: APIOperation {
        package typealias Output = ResultPage<Token>
        package static let definition = OperationDefinition(
            .get, "me/credentials", "List every way into your account.", access: .anyLogin)

        package init() {}

    }

    package struct ListAccountCredentials: APIOperation {
        package typealias Output = ResultPage<Token>
        package static let definition = OperationDefinition(
            .get, "admin/users/{user_id}/credentials", "List every way into an account.",
            access: .administrator)

        package var user = ""

        package init() {}

        package static let fields: [Field<Self>] = [.path("user_id", \.user)]
    }

    package struct CreateToken: APIOperation {
        package typealias Output = NewToken
        package static let definition = OperationDefinition(
            .post, "me/tokens", "Create an API token. It is shown only once.", access: .recentLogin,
            status: 201)

        package var name = ""
        package var isReadOnly = false
        package var scope = Token.Scope.files

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .required("name", \.name),
                .defaulted("is_read_only", \.isReadOnly),
                .defaulted(
                    "scope", \.scope,
                    "`administration` also reads what an administrator or auditor may, for 90 days."
                ),
            ]
    }

    package struct CreateAccessKey: APIOperation {
        package typealias Output = NewAccessKey
        package static let definition = OperationDefinition(
            .post, "me/access-keys", "Create an access key for S3. It is shown only once.",
            access: .recentLogin, status: 201)

        package var name = ""
        package var isReadOnly = false

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .required("name", \.name),
                .defaulted("is_read_only", \.isReadOnly),
            ]
    }

    package struct RevokeToken: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "me/tokens/{token_id}", "Revoke a session, token or access key.",
            access: .recentLogin)

        package var token = ""

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("token_id", \.token)
            ]
    }

    package struct FindRecipients: APIOperation {
        package typealias Output = Recipients
        package static let definition = OperationDefinition(
            .get, "users", "Find users, groups and domains to share with.", access: .read)

        package var text: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("q", \.text, in: .query, "A part of a name, or a whole email address.")
        ]
    }
}
