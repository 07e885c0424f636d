/// The scheme, host and port of a website, written as a browser writes them in `Origin`.
package struct WebOrigin: Equatable, Sendable, CustomStringConvertible {
    package let isSecure: Bool
    /// The host in lower case, with its port unless that is the scheme's default.
    package let host: String

    /// Returns nil if `host` has characters that no host and port can have.
    package init?(isSecure: Bool, host: some StringProtocol) {
        let name = host.lowercased()
        let isValid = name.utf8.allSatisfy {
            (97...122).contains($0) || (48...57).contains($0) || ".-_:[]".utf8.contains($0)
        }
        guard isValid, (1...261).contains(name.utf8.count), !name.hasPrefix(":") else { return nil }
        let port = isSecure ? ":443" : ":80"
        self.isSecure = isSecure
        self.host = name.hasSuffix(port) ? String(name.dropLast(port.count)) : name
    }

    /// Parses a URL without a path, such as `https://cairn.example.org`.
    package init?(_ url: String) {
        let isSecure = url.hasPrefix("https://")
        guard isSecure || url.hasPrefix("http://") else { return nil }
        self.init(
            isSecure: isSecure,
            host: url.dropFirst(isSecure ? 8 : 7).dropLast(url.last == "/" ? 1 : 0))
    }

    /// The host without its port, and without the brackets of an IPv6 address.
    package var hostName: String {
        String(
            host.hasPrefix("[") ? host.dropFirst().prefix { $0 != "]" } : host.prefix { $0 != ":" })
    }

    package var description: String { "\(isSecure ? "https" : "http")://\(host)" }
}
