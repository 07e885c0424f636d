package import HTTP
internal import Platform
package import World

/// The configuration of a gateway.
package struct GatewaySettings: Sendable {
    /// The addresses of the web page and the API.
    package var listen: [Endpoint]
    /// `connectionCountMax` is the limit of all HTTP servers together.
    package var http = ServerSettings()
    /// A source folder of the web page, which replaces the embedded one.
    package var webFolder: String?

    package init(listen: [Endpoint]) { self.listen = listen }

    /// The settings of one of `serverCount` HTTP servers, which share the limits.
    func server(oneOf serverCount: Int) -> ServerSettings {
        var server = http
        // Half of the file descriptors are reserved for files and peers, without which a node
        // exits.
        let countMax = min(
            http.connectionCountMax, (ProcessStatistics().descriptorCountMax ?? .max) / 2)
        server.connectionCountMax = (countMax + serverCount - 1) / serverCount
        server.byteCountConnection = max(server.byteCountConnection, 2 * server.byteCountHeaderMax)
        server.sharesPort = true
        return server
    }
}
