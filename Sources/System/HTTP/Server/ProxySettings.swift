package import Platform

/// How clients reach a server, if not directly. It can change while the server runs.
package struct ProxySettings: Equatable, Sendable {
    /// The public URL at which users reach the service. Generated links start with it.
    package var publicURL: WebOrigin?
    /// The reverse proxies whose forwarding headers are believed.
    package var trustedProxies: [IPNetwork]

    package init(publicURL: WebOrigin? = nil, trustedProxies: [IPNetwork] = []) {
        self.publicURL = publicURL
        self.trustedProxies = trustedProxies
    }

    func trusts(_ address: IPAddress) -> Bool { trustedProxies.contains { $0.contains(address) } }

    /// `peer` is the numeric address of the other end of a connection.
    func trusts(peer: @autoclosure () -> String) -> Bool {
        !trustedProxies.isEmpty && IPAddress(peer().prefix { $0 != "%" }).map(trusts) == true
    }
}
