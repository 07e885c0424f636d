/// The reason why a request was rejected, or has no known result. `Failure.code` carries the raw
/// value, which must never change: clients of all releases depend on it.
///
/// State machine errors, such as a name that is taken, are in `DriveErrorCode` and
/// `ControlErrorCode`.
package enum FailureCode: String, CaseIterable, Sendable {
    // MARK: Retry on the same node shortly

    /// The node knows no leader of the group. An election takes a fraction of a second.
    case noLeader = "no_leader"
    /// Too many requests are in flight.
    case overloaded
    /// The node can't admit other nodes or sign certificates now, because a group that it needs has
    /// no leader.
    case notNow = "not_now"

    /// The leader's disk is full. Leadership moves to a node with free space, if there is one.
    case diskFull = "disk_full"
    /// A drive is being moved to another shard.
    case moving

    // MARK: Retry on another node

    /// The node has no replica of the group.
    case noGroup = "no_group"
    /// The node is a witness: it votes in the group, but holds none of its data.
    case witness
    /// The node's replica of the group is corrupt, and is being rebuilt.
    case rebuilding
    case stopping
    /// The node can't reach the control group yet, so it can't look up accounts.
    case drained
    /// The node doesn't have the certificate authority's key.
    case noSigner = "no_signer"

    // MARK: The outcome is unknown

    /// The command may have been applied. Retry it with the same session and sequence number.
    case unknown
    /// The caller's deadline passed before any node responded.
    case timedOut = "timed_out"
    /// The client's session with the Raft group has expired, so the command can no longer be
    /// applied.
    case sessionExpired = "session_expired"
    /// The Raft group still has the client's session, but no longer its response to this command.
    case answerForgotten = "answer_forgotten"

    // MARK: Not retryable

    /// The caller cancelled the request.
    case cancelled
    /// No attempt reached any node.
    case unreachable
    case tooLarge = "too_large"
    /// The Raft group has reached its limit of client sessions, and all of them are in use.
    case tooManySessions = "too_many_sessions"
    /// This software version can't decode the request.
    case malformed
    /// The request was rejected; the failure's message gives the reason.
    case refused
    /// The client and the node have no protocol version in common.
    case version
    /// The token is not, or no longer, an administrator's token.
    case unauthorized
    /// The connection or the account isn't authorized for this request.
    case noAccess = "no_access"
    /// The node can't authenticate anyone, because it has no replica of the control group.
    case noCopy = "no_copy"
    /// Another node already has the joining node's address.
    case addressTaken = "address_taken"
    case notTransferred = "not_transferred"
    case notRecovered = "not_recovered"
    /// An entry of the Raft group's log crashes the nodes that apply it, so the group is halted
    /// until an operator intervenes.
    case halted
    /// Applying the request's log entry crashed the nodes, so an operator has made them skip it.
    case skipped

    /// How a caller can recover from a failure.
    package enum Remedy: Sendable {
        case wait
        case askAnotherNode
        /// Retry with the same session and sequence number: the command may already be applied.
        case askAgain
        case none
    }

    package var remedy: Remedy {
        switch self {
        case .noLeader, .overloaded, .notNow, .diskFull, .moving: .wait
        case .noGroup, .witness, .rebuilding, .stopping, .drained, .noSigner:
            .askAnotherNode
        case .unknown, .timedOut: .askAgain
        case .sessionExpired, .answerForgotten, .cancelled, .unreachable, .tooLarge,
            .tooManySessions,
            .malformed, .refused, .version, .unauthorized, .noAccess, .noCopy, .addressTaken,
            .notTransferred, .notRecovered, .halted, .skipped:
            .none
        }
    }
}

extension Failure: Error {
    /// A failure whose request had no effect, and never will.
    package static func notDone(
        _ code: FailureCode, _ message: String, retryAfter: Duration? = nil
    ) -> Failure {
        Failure(
            code: code.rawValue, message: message, outcome: .notDone,
            retryAfter: retryAfter.map { UInt64($0 / .nanoseconds(1)) })
    }

    /// A failure whose request may have been applied, or may still be.
    package static func unknown(_ code: FailureCode, _ message: String) -> Failure {
        Failure(code: code.rawValue, message: message, outcome: .unknown)
    }

    /// The parsed code. Nil if the code comes from a later release or from a state machine.
    package var reason: FailureCode? { FailureCode(rawValue: code) }

    package var remedy: FailureCode.Remedy {
        reason?.remedy ?? (retryAfter == nil ? .none : .wait)
    }
}
