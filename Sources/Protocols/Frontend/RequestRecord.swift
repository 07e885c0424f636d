package import Files
package import Identity

/// What a protocol has found out about a request, for metrics and the access log. It has no secrets.
package struct RequestRecord: Sendable {
    /// Tells whether a request's latency says anything about the server.
    package enum Kind: String, Sendable {
        case interactive
        /// An upload, whose response comes only after the whole file has arrived.
        case upload
        /// A long poll, whose response comes only when something has changed.
        case wait
    }

    /// The operation's name, or `unknown`.
    package var operation = "unknown"
    /// The id by which the logs know the request.
    package var trace = ""
    package var kind = Kind.interactive
    package var user: String?
    package var client: ClientID?
    /// The file or folder in the request's path.
    package var item: ItemID?

    package init() {}
}
