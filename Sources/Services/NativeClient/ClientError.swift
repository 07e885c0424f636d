package import Schema
package import World

/// The reason why a client's request failed.
package enum ClientError: Error, CustomStringConvertible {
    /// The cluster refused the request. Retrying won't help.
    case refused(Failure)
    /// None of the addresses leads to a node that accepts the client.
    case unreachable([Attempt])
    /// The deadline passed. `last` is the latest reason why the cluster didn't answer.
    case timedOut(after: Duration, last: Failure)
    /// The node speaks another protocol.
    case malformed(Endpoint)

    /// A failed attempt to connect to a node.
    package struct Attempt: Equatable, Sendable, CustomStringConvertible {
        package let endpoint: Endpoint
        /// The error of this connection attempt. Its reason is `unreachable`, unless the node
        /// itself reported it.
        package let failure: Failure

        package init(at endpoint: Endpoint, _ failure: Failure) {
            self.endpoint = endpoint
            self.failure = failure
        }

        package var isAnswered: Bool { failure.reason != .unreachable }
        package var description: String { "\(endpoint): \(failure.message)" }
    }

    /// Whether the request may have had an effect.
    package var mayBeDone: Bool {
        switch self {
        case .refused(let failure), .timedOut(_, let failure): failure.outcome == .unknown
        case .unreachable, .malformed: false
        }
    }

    /// Whether the request's group has no leader, as far as any node knows.
    package var isLeaderless: Bool {
        switch self {
        case .refused(let failure), .timedOut(_, let failure): failure.reason == .noLeader
        case .unreachable(let attempts): attempts.contains { $0.failure.reason == .noLeader }
        case .malformed: false
        }
    }

    package var description: String {
        switch self {
        case .refused(let failure): failure.message
        case .unreachable(let attempts):
            if attempts.contains(where: \.isAnswered) {
                "no node can answer now: " + Self.list(attempts)
            } else {
                "no node can be reached: " + Self.list(attempts)
                    + "; check that the address is a node's --admin-listen address, that the node "
                    + "is running, and that the token belongs to its cluster"
            }
        case .timedOut(let time, let last):
            "no answer within \(time): \(last.message)"
                + (mayBeDone ? "; a change may have been made: check before you retry" : "")
        case .malformed(let endpoint):
            "the node at \(endpoint) does not speak this protocol; check the address"
        }
    }

    private static func list(_ attempts: [Attempt]) -> String {
        attempts.map(\.description).joined(separator: "; ")
    }
}
