internal import World

/// The result of a request, as the caller receives it.
package enum Answer: Equatable, Sendable {
    case done([UInt8])
    case opened(session: UInt64)
    /// The request was not executed, and never will be.
    case refused(RequestRefusal)
    /// The request may have taken effect, or still may. Retry with the same session and number.
    case unknown
    /// The request may have taken effect, but its outcome is lost. It won't take effect later.
    case forgotten(UnknownOutcome)

    init(_ outcome: Sessions.Outcome) {
        self =
            switch outcome {
            case .opened(let session): .opened(session: session)
            case .done(let bytes): .done(bytes)
            case .expired: .forgotten(.sessionExpired)
            case .forgotten: .forgotten(.answerForgotten(windowCount: Sessions.windowCount))
            case .tooManySessions: .refused(.tooManySessions(max: Sessions.countMax))
            case .malformed: .refused(.malformed)
            case .skipped: .refused(.skipped)
            // This replica's rows are inconsistent, but healthy replicas may have applied the
            // command.
            case .inconsistent: .unknown
            }
    }
}

/// The reason why a request's outcome can no longer be determined.
package enum UnknownOutcome: Error, Equatable, Sendable, CustomStringConvertible {
    case sessionExpired
    case answerForgotten(windowCount: UInt64)

    package var description: String {
        switch self {
        case .sessionExpired:
            "the session is unknown or has expired; open a new one, and check "
                + "whether its last requests took effect"
        case .answerForgotten(let count):
            "the response to this request was evicted, by \(count) later requests or by "
                + "large responses; check whether it took effect"
        }
    }
}

package enum RequestRefusal: Error, Equatable, Sendable, CustomStringConvertible {
    case overloaded(waiting: Int, max: Int, retryAfter: Duration)
    case noLeader(retryAfter: Duration)
    /// The leader's disk is full. Leadership moves to a node with free space, if there is one.
    case diskFull(retryAfter: Duration)
    case tooLarge(byteCount: Int, max: Int)
    case tooManySessions(max: UInt64)
    case malformed
    case noGroup(UInt64)
    case stopping
    case witness(UInt64)
    case rebuilding(UInt64, retryAfter: Duration)
    case halted(UInt64, at: UInt64)
    case skipped
    case refused(reason: String)

    package var description: String {
        switch self {
        case .overloaded(let waiting, let max, let delay):
            "overloaded: \(waiting) of \(max) requests (or request bytes) are pending; try again "
                + "after \(delay)"
        case .noLeader(let delay): "no leader is known; try again after \(delay)"
        case .diskFull(let delay):
            "the disk of the group's leader is full; free space there, or try again after \(delay)"
        case .tooLarge(let byteCount, let max):
            "the request has \(byteCount) bytes, but the limit is \(max); split it"
        case .tooManySessions(let max):
            "\(max) sessions are open and in use; share a session among callers, or try "
                + "again in a few minutes"
        case .malformed: "the request is not valid in this version; upgrade the older side"
        case .stopping: "the node is stopping; try another node"
        case .noGroup(let group): "group \(group) is not on this node; try another node"
        case .witness(let group):
            "this node is a witness of group \(group) and has no data; try another node"
        case .rebuilding(let group, let delay):
            "group \(group) is damaged on this node and being rebuilt; try another node, or retry "
                + "after \(delay)"
        case .halted(let group, let index):
            "group \(group) is halted, because entry \(index) of its log crashes the server; an "
                + "administrator can see the next step in `cairn admin status`"
        case .skipped:
            "this request crashed the server, and an administrator has cancelled it; do not repeat "
                + "it until the server is upgraded"
        case .refused(let reason): reason
        }
    }
}

/// Receives the answers to requests. Called on the host's thread, once for each request.
package protocol ResponseReceiver: AnyObject, Sendable {
    func answered(_ ticket: UInt64, _ answer: Answer)
}
