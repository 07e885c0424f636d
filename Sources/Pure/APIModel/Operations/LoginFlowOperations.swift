package import World

// Operations of the consent screen, on which a user lets an app log in.
extension API {
    package struct LoginFlow: APIObject {
        package var appName = ""
        package var address = ""
        package var expires = WallTime.zero

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("app_name", \.appName, "The name that the app has given itself."),
            .required("address", \.address, "The IP address from which the app has asked."),
            .required("expires_at", \.expires),
        ]
    }

    package struct GetLoginFlow: APIOperation {
        package typealias Output = LoginFlow
        package static let definition = OperationDefinition(
            .post, "login/flow", "Get the app that asks for access to an account.",
            access: .anonymous, retryWithoutKey: OperationDefinition.changesNothing)

        package var flow = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("flow", \.flow, "The fragment of the address that the app has opened.")
        ]
    }

    package struct ApproveLoginFlow: APIOperation {
        package static let definition = OperationDefinition(
            .post, "me/login-flows", "Let an app fetch an API token for your account.",
            access: .recentLogin)

        package var flow = ""

        package init() {}
        package static let fields: [Field<Self>] =
            [.required("flow", \.flow, "The fragment of the address that the app has opened.")]
    }

    package struct NewLoginFlow: APIObject {
        package var url = ""
        package var pollToken = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("url", \.url, "The consent screen, for the user to open."),
            .required("poll_token", \.pollToken),
        ]
    }

    package struct BeginLoginFlow: APIOperation {
        package typealias Output = NewLoginFlow
        package static let definition = OperationDefinition(
            .post, "login/flows", "Ask for an API token through the browser.", access: .anonymous,
            retryWithoutKey: OperationDefinition.changesNothing)

        package var appName = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("app_name", \.appName)
        ]
    }

    package struct LoginFlowToken: APIObject {
        package var name: String?
        package var token: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .nullable("name", \.name),
            .nullable("token", \.token, "Null until the user has granted access."),
        ]
    }

    package struct PollLoginFlow: APIOperation {
        package typealias Output = LoginFlowToken
        package static let definition = OperationDefinition(
            .post, "login/flows/poll", "Fetch the API token that the user has granted.",
            access: .anonymous, retryWithoutKey: "The token is returned only once.")

        package var pollToken = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("poll_token", \.pollToken)
        ]
    }
}
