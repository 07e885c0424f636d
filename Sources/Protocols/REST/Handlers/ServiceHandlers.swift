internal import APIModel
internal import Identity
internal import HTTP
internal import JSON

// Handlers that describe the service itself.
extension RESTService {
    static let serviceRoutes = [
        Route(responding: getOpenAPIDocument), Route(listGateways), Route(getNodeHistory),
    ]

    private static let document = Array(
        (OpenAPIDocument.json(of: router.routes.map(\.operation)).indentedText + "\n").utf8)

    private func getOpenAPIDocument(_: API.GetOpenAPIDocument, _: APICall) async throws -> Response
    {
        Response(
            headers: [HeaderField("Content-Type", "application/json")], body: .bytes(Self.document))
    }

    private func listGateways(_: API.ListGateways, _ call: APICall) async throws -> API.Gateways {
        let urls = await gatewayURLs(call)
        let nearest = await gatewayURLs(call, nearerTo: call.caller.drive)
        return API.Gateways { ($0.urls, $0.nearest) = (urls, nearest) }
    }

    private func getNodeHistory(_ input: API.GetNodeHistory, _: APICall) async throws
        -> API.NodeHistory
    {
        await node.history(input.period)
    }

    /// A client behind a proxy can't reach the nodes, and the proxy fails over for it.
    func gatewayURLs(_ call: APICall, nearerTo drive: DriveID? = nil) async -> [String] {
        if call.origin.isProxied { return drive == nil ? [call.origin.url] : [] }
        return await node.gateways(drive?.rawValue).map {
            "\(call.origin.isSecure ? "https" : "http")://\($0)"
        }
    }
}
