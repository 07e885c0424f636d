/// The token and the link that a request presents, in any protocol.
package struct Credentials: Sendable {
    /// A session token or an API token.
    package var token: String?
    /// Whether the client sends the token with every request, as a browser does with a cookie. Such a
    /// token may be stale without the user knowing.
    package var isTokenImplicit = false
    /// The code of a public link, and the key that its password has unlocked.
    package var link: (code: String, key: String?)?
    /// The id of an access key whose secret has signed the request.
    private(set) var accessKey: String?
    /// Whether the token is from an earlier request: a waiting one, or one that got a signed URL. A
    /// refresh since then is no sign of theft.
    package var wasAdmitted = false
    /// Whether that request may be so old that the session was refreshed several times since.
    var outlastsRefreshes = false
    /// The client's IP address.
    package let address: String

    package init(from address: String) { self.address = address }

    /// The protocol must have verified the request's signature, because the id is no secret.
    package init(verifiedAccessKey id: String, from address: String) {
        self.address = address
        accessKey = id
    }

    package var isEmpty: Bool { token == nil && link == nil && accessKey == nil }
}

/// The right and the credentials that an operation needs. Everything else is refused.
package struct AuthRequirement: Sendable {
    package struct Accepted: OptionSet, Sendable {
        package let rawValue: UInt8

        package init(rawValue: UInt8) { self.rawValue = rawValue }

        package static let session = Accepted(rawValue: 1)
        /// A session that hasn't proved the second factor that the cluster requires.
        package static let restrictedSession = Accepted(rawValue: 2)
        /// An API token, or an access key in a protocol that verifies signatures.
        package static let apiToken = Accepted(rawValue: 4)
        package static let link = Accepted(rawValue: 8)
    }

    package let accepted: Accepted
    /// Whether read-only tokens are refused.
    package let writes: Bool
    package let needsAdministrator: Bool
    package let needsRecentLogin: Bool

    package init(
        _ accepted: Accepted, writes: Bool, needsAdministrator: Bool = false,
        needsRecentLogin: Bool = false
    ) {
        self.needsRecentLogin = needsRecentLogin
        self.accepted = accepted
        self.writes = writes
        self.needsAdministrator = needsAdministrator
    }
}
