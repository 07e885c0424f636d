package import HTTP
package import Identity
internal import Platform
package import World

/// The configuration of a gateway.
package struct GatewaySettings: Sendable {
    /// The addresses of the web page and the API.
    package var listen: [Endpoint]
    /// The addresses at which only S3 is served, without a path before the bucket.
    package var s3Listen: [Endpoint] = []
    /// The address for metrics and health checks. Nil means `defaultMetricsListen`, if that is
    /// free.
    package var metricsListen: Endpoint?
    package var admission = Admission.Settings()
    package var logsAccess = false
    /// The HTTP settings. Their connection limits apply to all HTTP servers together.
    package var http = ServerSettings()
    /// A source folder of the web page, which replaces the embedded one.
    package var webFolder: String?
    /// The path of the virus scanner's socket.
    package var clamdSocket: String?

    package init(listen: [Endpoint]) { self.listen = listen }

    package static let defaultMetricsListen = Endpoint(host: "127.0.0.1", port: 7404)

    /// Half of the file descriptors are reserved for files and peers, without which a node exits.
    private var connectionCountMax: Int {
        min(http.connectionCountMax, (ProcessStatistics().descriptorCountMax ?? .max) / 2)
    }

    var admissionOfNode: Admission.Settings {
        var admission = admission
        admission.connections = connectionCountMax
        return admission
    }

    /// The settings of one of `serverCount` HTTP servers, which share the limits.
    func server(oneOf serverCount: Int) -> ServerSettings {
        var server = http
        let countMax = connectionCountMax
        server.connectionCountMax = (countMax + serverCount - 1) / serverCount
        // One client address gets at most a quarter of the connections. The minimum is needed
        // because the kernel spreads a small number of connections unevenly over the servers.
        server.connectionCountPerAddressMax = max(32, countMax / 4 / serverCount)
        // Set no overall limit on requests, because requests that only wait would use it up.
        // `Admission` limits each client's requests instead.
        server.requestCountMax = .max
        server.byteCountConnection = max(server.byteCountConnection, 2 * server.byteCountHeaderMax)
        server.sharesPort = true
        return server
    }
}
