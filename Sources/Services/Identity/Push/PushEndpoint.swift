/// The URL at which a push service takes the messages for one browser. Its path is a secret.
package struct PushEndpoint: Sendable {
    package let url: String
    /// The scheme, the host, and the port unless it is the default one.
    package let origin: String

    /// Accepts only plain HTTPS URLs. Whether the host is public is checked when connecting.
    package init?(_ url: String) {
        let scheme = "https://"
        guard url.utf8.count <= 2_048, url.utf8.allSatisfy({ (0x21...0x7e).contains($0) }),
            url.hasPrefix(scheme)
        else { return nil }
        let host = url.dropFirst(scheme.count).prefix { $0 != "/" }.lowercased()
        guard !host.isEmpty, host.allSatisfy({ $0.isLetter || $0.isNumber || ".-:[]".contains($0) })
        else { return nil }
        self.url = url
        origin = scheme + (host.hasSuffix(":443") ? String(host.dropLast(4)) : host)
    }
}
