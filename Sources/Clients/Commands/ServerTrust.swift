internal import Client
internal import CommandLine

/// Decides which certificate authority (CA) to trust for a server, before any password is sent.
///
/// The first login asks the user (trust on first use), as ssh does. The CA is remembered rather
/// than the server's own certificate, so the trust covers renewed certificates and the cluster's
/// other nodes.
struct ServerTrust {
    private let server: String
    private let known = KnownServers()

    struct Refused: Error, CustomStringConvertible {
        let description: String
    }

    init(of server: String) { self.server = server }

    /// Returns the path of the CA's certificate, or nil if the system's CAs are to be used.
    func authority(expecting fingerprint: String?) throws -> String? {
        guard server.lowercased().hasPrefix("https://") else {
            guard fingerprint == nil else {
                throw UsageError(description: "--fingerprint needs a URL that starts with https://")
            }
            return nil
        }
        if let fingerprint { return try authority(with: fingerprint) }
        let entry = try known.entry(for: server)
        guard isRejected(by: entry?.authority) else {
            if let entry, entry.server != server {
                Terminal.say(
                    "Using the certificate authority that you trust for \(entry.server).\n")
            }
            return entry?.authority
        }
        let chain = try ServerCertificate.chain(of: server)
        guard let presented = chain.last else { throw invalidCertificate }
        if let entry {
            guard let same = chain.first(where: { $0.fingerprint == entry.fingerprint }) else {
                throw changed(from: entry, to: presented)
            }
            return try trust(same)  // restores a deleted file, or explains the rejection
        }
        try confirm(presented)
        return try trust(presented)
    }

    private func authority(with text: String) throws -> String {
        guard let fingerprint = ServerCertificate.fingerprint(parsing: text) else {
            throw UsageError(
                description: "--fingerprint must be a SHA-256 fingerprint: 64 hexadecimal digits")
        }
        let chain = try ServerCertificate.chain(of: server)
        guard let match = chain.first(where: { $0.fingerprint == fingerprint }) else {
            throw Refused(
                description: """
                    the certificate of \(server) does not match --fingerprint.
                        expected:  \(fingerprint)
                        presented: \(chain.last?.fingerprint ?? "none")
                    No password was sent. Check the URL and the fingerprint with your administrator.
                    """)
        }
        return try trust(match)
    }

    /// Trusts a CA only if a TLS handshake verifies against it, since any server can present a copy
    /// of a CA's certificate.
    private func trust(_ authority: ServerCertificate) throws -> String {
        let path = try known.save(authority)
        guard !isRejected(by: path) else { throw invalidCertificate }
        try known.trust(authority, for: server)
        return path
    }

    /// Whether the server's certificate fails verification. An unreachable server doesn't count:
    /// the login request can fail over to another node, and verifies the certificate again.
    private func isRejected(by authority: String?) -> Bool {
        do {
            try HTTPConnection.handshake(with: server, trusting: authority)
            return false
        } catch let failure {
            return failure.kind == .untrusted
        }
    }

    private func confirm(_ authority: ServerCertificate) throws {
        let facts = """
            the certificate of \(server) is signed by an unknown certificate authority.
            Its SHA-256 fingerprint is:

                \(authority.fingerprint)

            Compare it with the fingerprint from the server's first start, or from your administrator.
            """
        guard Prompt.isAvailable else {
            throw UsageError(
                description: facts
                    + "\nIf they match, run the command again with --fingerprint FINGERPRINT.")
        }
        Terminal.say("T" + facts.dropFirst() + "\nTrust this server (yes/no)? ")
        guard let answer = readLine()?.lowercased(), answer == "yes" || answer == "y" else {
            throw Refused(description: "the server was not trusted, and no password was sent")
        }
    }

    private var invalidCertificate: Refused {
        Refused(
            description: "the certificate of \(server) is not valid for this host name, has "
                + "expired, or is not signed by the authority that it names. No password was sent. "
                + "Use the server's own address, or start it with `--advertise HOST` for this one")
    }

    private func changed(from entry: KnownServers.Entry, to new: ServerCertificate) -> Refused {
        Refused(
            description: """
                WARNING: THE CERTIFICATE AUTHORITY OF \(server) HAS CHANGED!
                    trusted:   \(entry.fingerprint)
                    presented: \(new.fingerprint)
                An attacker may be intercepting the connection. No password was sent.
                If the cluster was recreated or restored from a backup, get its new fingerprint from
                your administrator, and run the command again with --fingerprint FINGERPRINT.
                The trusted fingerprints are in \(known.path).
                """)
    }
}
