/// Why a request was refused, or has no answer. `Failure.code` carries the name, which never changes:
/// programs of all releases decide by it.
///
/// Refusals of the state machines, such as a name that is taken, are not here: see `DriveErrorCode`
/// and `ControlErrorCode`.
package enum FailureCode: String, CaseIterable, Sendable {
    // MARK: The same node can do it in a moment

    /// The group has no leader that the node knows. An election takes a fraction of a second.
    case noLeader = "no_leader"
    /// Too many requests are under way.
    case overloaded
    /// The node can't admit others or sign certificates now, because a group that it needs has no
    /// leader.
    case notNow = "not_now"

    /// The leader's disk is full. Leadership moves to a node with room, if there is one.
    case diskFull = "disk_full"
    /// A drive is being moved to another shard.
    case moving

    // MARK: Another node can do it

    /// The node has no replica of the group.
    case noGroup = "no_group"
    /// The node votes in the group, and holds none of its data.
    case witness
    /// The node's copy of the group is damaged, and is being replaced.
    case rebuilding
    case stopping
    /// The node takes no part in the control group, so it can't look up accounts.
    case drained
    /// The node has no authority key.
    case noSigner = "no_signer"

    // MARK: The outcome is unknown

    /// Ask again in the same session, under the same number.
    case unknown
    /// The caller's time was over before anybody answered.
    case timedOut = "timed_out"
    /// The group remembers the session no more, so the command won't be done from now on.
    case sessionExpired = "session_expired"
    /// The group remembers the session, but not its answer to this command.
    case answerForgotten = "answer_forgotten"

    // MARK: Trying again is of no use

    /// The caller has given up.
    case cancelled
    /// No node could be reached, and none ever was.
    case unreachable
    case tooLarge = "too_large"
    /// The group has as many sessions as it may, and all of them are in use.
    case tooManySessions = "too_many_sessions"
    /// Not a request of this version.
    case malformed
    /// For the reason in the message.
    case refused
    /// The client and the node have no protocol version in common.
    case version
    /// The token is not, or no longer, an administrator's.
    case unauthorized
    /// The link or the account may not ask for this.
    case noAccess = "no_access"
    /// The node knows nobody, because it has no copy of the control group.
    case noCopy = "no_copy"
    /// Another node has the address of the one that wants to join.
    case addressTaken = "address_taken"
    case notTransferred = "not_transferred"
    case notRecovered = "not_recovered"
    /// An entry of the group's log crashes the nodes, and the group waits for an operator.
    case halted
    /// The request crashed the nodes, and an operator has turned it into this refusal.
    case skipped

    /// What a caller can do about it.
    package enum Remedy: Sendable {
        case wait
        case askAnotherNode
        /// With the same session and number: it may be done already.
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
    /// Nothing happened, and nothing will.
    package static func notDone(
        _ code: FailureCode, _ message: String, retryAfter: Duration? = nil
    ) -> Failure {
        Failure(
            code: code.rawValue, message: message, outcome: .notDone,
            retryAfter: retryAfter.map { UInt64($0 / .nanoseconds(1)) })
    }

    /// The request may have been carried out, or may still be.
    package static func unknown(_ code: FailureCode, _ message: String) -> Failure {
        Failure(code: code.rawValue, message: message, outcome: .unknown)
    }

    /// Nil for the code of a later release, or of a state machine.
    package var reason: FailureCode? { FailureCode(rawValue: code) }

    package var remedy: FailureCode.Remedy {
        reason?.remedy ?? (retryAfter == nil ? .none : .wait)
    }
}
