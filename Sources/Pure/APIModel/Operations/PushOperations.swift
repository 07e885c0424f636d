// Operations on the web push subscription of the caller's session.
extension API {
    package struct GetPush: APIOperation {
        package typealias Output = PushStatus
        package static let definition = OperationDefinition(
            .get, "me/push", "Get the key for web push, and this session's subscription.",
            access: .read)

        package init() {}
    }

    package struct SubscribeToPush: APIOperation {
        package static let definition = OperationDefinition(
            .post, "me/push", "Send notifications to a browser until this session ends.",
            access: .session)

        package var endpoint = ""
        package var key = ""
        package var secret = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required(
                "endpoint", \.endpoint, in: .body,
                "The HTTPS URL of the browser's push subscription."),
            .required("p256dh", \.key, in: .body, "The subscription's public key, in Base64URL."),
            .required("auth", \.secret, in: .body, "The subscription's secret, in Base64URL."),
        ]
    }

    package struct UnsubscribeFromPush: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "me/push", "End this session's push subscription.", access: .session)

        package init() {}
    }
}
