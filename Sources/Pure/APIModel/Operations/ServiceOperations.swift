// Operations that describe the service itself.
extension API {
    package struct GetOpenAPIDocument: APIOperation {
        package typealias Output = FreeFormObject
        package static let definition = OperationDefinition(
            .get, "openapi.json", "Get this document.", access: .anonymous)

        package init() {}
    }

    package struct ListGateways: APIOperation {
        package typealias Output = Gateways
        package static let definition = OperationDefinition(
            .get, "gateways", "List the addresses of all gateways, for failover.", access: .read)

        package init() {}
    }

    package struct Gateways: APIObject {
        package var urls: [String] = []
        package var nearest: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("gateways", \.urls),
            .defaulted(
                "nearest", \.nearest,
                "The gateways that hold your drive, unless this one does. They answer faster."),
        ]
    }
}
