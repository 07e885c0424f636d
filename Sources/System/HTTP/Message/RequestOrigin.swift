internal import Platform
internal import World

/// Who sent a request, and at which address they reach this service. Only this type reads the
/// headers that reverse proxies add, and only if the request came from a trusted proxy.
package struct RequestOrigin: Equatable, Sendable {
    /// The client's IP address.
    package let address: String
    /// Whether the client's connection uses TLS.
    package let isSecure: Bool
    /// Whether the client is known to reach this server through a proxy.
    package let isProxied: Bool
    private let host: String
    private let publicURL: WebOrigin?

    /// The scheme and host of the client's request. Nil if it named no valid host.
    private var site: WebOrigin? { WebOrigin(isSecure: isSecure, host: host) }

    package init(of request: Request) {
        self.init(
            peer: request.remote.host, isTLS: request.isSecure, request.proxy, header: request.list)
    }

    /// `header` returns the values of all fields with a name, separated by commas.
    package init(peer: String, isTLS: Bool, _ proxy: ProxySettings, header: (String) -> String?) {
        let isTrusted = proxy.trusts(peer: peer)
        var client = ProxyHop()
        // A client can send forwarding headers too, and each proxy appends to them. So the client
        // is the last hop that isn't a trusted proxy.
        for hop in isTrusted ? ProxyHop.all(header).reversed() : [] {
            client = ProxyHop(
                address: hop.address ?? client.address, scheme: hop.scheme ?? client.scheme,
                host: hop.host ?? client.host)
            guard let address = hop.address, proxy.trusts(address) else { break }
        }
        let host = client.host ?? header("Host") ?? ""
        // A request for the public HTTPS address went through TLS, even if no proxy says so.
        let isAtSecureURL =
            proxy.publicURL != nil && proxy.publicURL == WebOrigin(isSecure: true, host: host)
        address = client.address?.description ?? peer
        isSecure = client.scheme.map { ["https", "wss"].contains($0) } ?? (isTLS || isAtSecureURL)
        isProxied = client != ProxyHop() || isSecure != isTLS
        self.host = host
        publicURL = proxy.publicURL
    }

    /// The base URL of the web interface, for building links. It has no trailing slash.
    package var url: String { (publicURL ?? site)?.description ?? "" }

    /// Whether the request was made for the configured public URL, and that URL uses HTTPS.
    var isAtSecurePublicURL: Bool { isSecure && publicURL != nil && site == publicURL }

    /// Whether the value of an `Origin` header names this service's own page.
    package func isOwnPage(_ origin: String) -> Bool {
        guard let page = WebOrigin(origin) else { return false }
        // Accept the HTTPS form of this site too, because an untrusted proxy may have terminated
        // TLS. An HTTP origin never matches an HTTPS site.
        return page == site || page == publicURL || page.isSecure && page.host == site?.host
    }

    /// Whether a URL without a path names this service's host. Its scheme and port may differ,
    /// because a proxy may have changed them. So this is no basis for trusting a page.
    package func isOwnHost(_ url: String) -> Bool {
        guard let name = WebOrigin(url)?.hostName else { return false }
        return name == site?.hostName || name == publicURL?.hostName
    }
}

/// What one proxy says about the request that it received.
private struct ProxyHop: Equatable {
    var address: IPAddress?
    var scheme: String?
    var host: String?

    /// Returns the hops from the client to the nearest proxy. Most proxies set `X-Forwarded-For`
    /// and pass on a client's `Forwarded` unchanged, so `Forwarded` is used only if
    /// `X-Forwarded-For` is absent.
    static func all(_ header: (String) -> String?) -> [ProxyHop] {
        let addresses = items(header("X-Forwarded-For"))
        if addresses.isEmpty, let forwarded = header("Forwarded") {
            return items(forwarded).map { ProxyHop(element: $0) }
        }
        var hops =
            addresses.isEmpty ? [ProxyHop()] : addresses.map { ProxyHop(address: address(in: $0)) }
        hops[hops.count - 1].scheme = items(header("X-Forwarded-Proto")).last?.lowercased()
        hops[hops.count - 1].host = items(header("X-Forwarded-Host")).last
        return hops
    }

    /// Splits a header's list value by bytes and ignores quotes, so that nothing a client sends can
    /// swallow a separator.
    fileprivate static func items(_ list: String?, separator: Unicode.Scalar = ",") -> [String] {
        (list ?? "").utf8.split(separator: UInt8(ascii: separator)).map { item in
            String(decoding: item.filter { !" \t\"".utf8.contains($0) }, as: UTF8.self)
        }
    }

    /// Parses an address that may have a port, such as `192.0.2.1:80` or `[2001:db8::1]:80`.
    fileprivate static func address(in text: String) -> IPAddress? {
        if text.hasPrefix("[") { return IPAddress(text.dropFirst().prefix { $0 != "]" }) }
        return IPAddress(text) ?? IPAddress(text.prefix { $0 != ":" })
    }
}

extension ProxyHop {
    /// Parses an element of `Forwarded` (RFC 7239), such as `for=192.0.2.1;proto=https`.
    fileprivate init(element: String) {
        let pairs = Self.items(element.lowercased(), separator: ";")
        func value(_ name: String) -> String? {
            pairs.last { $0.hasPrefix(name + "=") }.map { String($0.dropFirst(name.count + 1)) }
        }
        self.init(
            address: value("for").flatMap(Self.address), scheme: value("proto"), host: value("host")
        )
    }
}
