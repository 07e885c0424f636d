internal import JSON

/// The certificate authorities that the user has chosen to trust, like ssh's `known_hosts`.
///
///     known-servers.json       maps a server's URL to the fingerprint of its CA
///     ca-FINGERPRINT.crt       the CA's certificate
package struct KnownServers {
    private static let fileName = "known-servers.json"
    private let folder = UserConfigFolder()

    package struct Entry {
        /// The URL for which the user accepted the CA.
        package let server: String
        package let fingerprint: String
        /// The path of the CA's certificate.
        package let authority: String
    }

    package init() {}

    package var path: String { folder.path(Self.fileName) }

    /// The trusted CA's entry for this server, or for a server that lists it as another node of its
    /// cluster. A CA is never trusted for unrelated servers.
    package func entry(for server: String) throws -> Entry? {
        let entries = try entries()
        return entries.first { $0.server == server }
            ?? entries.first { folder.gateways(knownTo: $0.server).list.contains(server) }
    }

    /// Saves a certificate without trusting it yet, and returns the path of its file.
    package func save(_ authority: ServerCertificate) throws -> String {
        let name = Self.certificateName(authority.fingerprint)
        try folder.write(text: authority.pem, to: name)
        return folder.path(name)
    }

    /// Trusts a saved certificate for this server, in place of any earlier one.
    package func trust(_ authority: ServerCertificate, for server: String) throws {
        var members: [(String, JSONValue.Content)] = try entries().filter { $0.server != server }
            .map { ($0.server, .string($0.fingerprint)) }
        members.append((server, .string(authority.fingerprint)))
        try folder.write(object(members), to: Self.fileName)
    }

    private static func certificateName(_ fingerprint: String) -> String { "ca-\(fingerprint).crt" }

    /// A damaged file is an error, because ignoring it would hide a changed certificate.
    private func entries() throws -> [Entry] {
        guard let text = try folder.textIfPresent(of: Self.fileName) else { return [] }
        let damaged = Login.LoginFileError(description: "\(path) is damaged; repair or delete it")
        let limits = JSONLimits(byteCountMax: 1 << 20, depthMax: 2)
        guard let value = try? JSONValue(parsing: Array(text.utf8), limits: limits),
            case .object(let members) = value.content
        else { throw damaged }
        return try members.map { member in
            guard let fingerprint = member.value.string else { throw damaged }
            return Entry(
                server: member.name, fingerprint: fingerprint,
                authority: folder.path(Self.certificateName(fingerprint)))
        }
    }
}
