// The operation through which `cairn admin` reaches the nodes with an administrator's own login.
extension API {
    package struct RelayAdminRequest: APIOperation {
        package typealias Output = RelayedAnswer
        package static let definition = OperationDefinition(
            .post, "command-line/relay",
            "Pass a request of `cairn admin` to a node. It needs the same rights as the other "
                + "administrative operations. Its format is internal.", access: .read,
            retryWithoutKey: "The request has an idempotency key of its own.")

        package var node: String?
        package var request: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("node", \.node, "A node's admin address. Defaults to the gateway."),
            .optional("request", \.request, "In Base64."),
        ]
    }

    package struct RelayedAnswer: APIObject {
        package var authority = ""
        package var answer: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("authority", \.authority, "The SHA-256 of the cluster's CA, in Base64."),
            .optional("answer", \.answer, "In Base64. Absent if there was no request."),
        ]
    }
}
