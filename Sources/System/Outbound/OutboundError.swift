/// Why a request to an outside service got no complete answer. The description never contains the
/// URL's path or a header, because those may be secrets.
package struct OutboundError: Error, CustomStringConvertible {
    package enum Kind: Sendable {
        /// The URL or a header is invalid, so a retry can't succeed.
        case malformed
        /// The host has no public address, and only such addresses were allowed.
        case privateAddress
        case unreachable
        case untrusted
        case timedOut
        case tooLarge
        case cancelled
        /// The connection broke, or the server violated the protocol or refused a command.
        case failed
    }

    package let kind: Kind
    package let description: String

    init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }
}
