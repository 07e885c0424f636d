package import World

// Operations on passkeys. WebAuthn's binary values travel in Base64URL.
extension API {
    package struct Passkey: APIObject {
        package var id = ""
        package var name = ""
        package var created = WallTime.zero
        package var used: WallTime?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("passkey_id", \.id),
            .required("name", \.name),
            .required("created_at", \.created),
            .nullable("used_at", \.used),
        ]
    }

    package struct PasskeyChallenge: APIObject {
        package var challenge = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("challenge", \.challenge, "It works once, within ten minutes.")
        ]
    }

    package struct BeginPasskeyLogin: APIOperation {
        package typealias Output = PasskeyChallenge
        package static let definition = OperationDefinition(
            .post, "login/passkey", "Begin a login with a passkey.", access: .anonymous,
            retryWithoutKey: OperationDefinition.changesNothing)

        package init() {}
    }

    package struct ConfirmWithPasskey: APIOperation {
        package typealias Output = PasskeyChallenge
        package static let definition = OperationDefinition(
            .post, "me/confirm/passkey",
            "Begin a login that counts as this session's recent login.", access: .session,
            retryWithoutKey: OperationDefinition.changesNothing)

        package init() {}
    }

    package struct FinishPasskeyLogin: APIOperation {
        package typealias Output = FinishedLogin
        package static let definition = OperationDefinition(
            .post, "login/passkey/finish", "Finish a login with the passkey's signature.",
            access: .anonymous, retryWithoutKey: "It works once. Begin the login again.")

        package var credentialID = ""
        package var clientData = ""
        package var authenticatorData = ""
        package var signature = ""
        package var account = ""
        package var clientName = "unnamed"
        package var usesCookie = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("credential_id", \.credentialID),
            .required("client_data", \.clientData),
            .required("authenticator_data", \.authenticatorData),
            .required("signature", \.signature),
            .required("user_id", \.account, "The passkey's user handle, as text."),
            .defaulted("client_name", \.clientName, "The name shown in the list of sessions."),
            .defaulted("cookie", \.usesCookie, "Keep the token in a cookie, for browsers."),
        ]
    }

    package struct BeginAddingPasskey: APIOperation {
        package typealias Output = PasskeyChallenge
        package static let definition = OperationDefinition(
            .post, "me/passkeys/challenge", "Get the challenge for a new passkey.",
            access: .recentLogin, retryWithoutKey: OperationDefinition.changesNothing)

        package init() {}
    }

    package struct AddPasskey: APIOperation {
        package static let definition = OperationDefinition(
            .post, "me/passkeys", "Add a passkey.", access: .session)

        package var name = ""
        package var credentialID = ""
        package var clientData = ""
        package var authenticatorData = ""
        package var publicKey = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name),
            .required("credential_id", \.credentialID),
            .required("client_data", \.clientData),
            .required("authenticator_data", \.authenticatorData),
            .required("public_key", \.publicKey, "The result of `getPublicKey()`."),
        ]
    }

    package struct RemovePasskey: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "me/passkeys/{passkey_id}", "Remove a passkey.", access: .recentLogin)

        package var id = ""

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("passkey_id", \.id)
            ]
    }
}
