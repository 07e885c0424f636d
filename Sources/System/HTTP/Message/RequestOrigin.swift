/// Who sent a request, and at which address they reach this service.
package struct RequestOrigin: Equatable, Sendable {
    /// The client's IP address.
    package let address: String
    /// Whether the client's connection uses TLS.
    package let isSecure: Bool
    /// The host, with its port if it has one.
    package let host: String

    package init(of request: Request) {
        address = request.remote.host
        isSecure = request.isSecure
        host = request.header("Host") ?? ""
    }

    /// The URL of the web page, without a trailing slash.
    package var url: String { "\(isSecure ? "https" : "http")://\(host)" }
}
