package import Schema
internal import World

extension Answer {
    /// The answer in the form that is sent to clients.
    package var body: ClientAnswerBody {
        switch self {
        case .done(let bytes): .done(ClientDone(answer: bytes))
        case .opened(let session): .opened(ClientOpened(session: session))
        case .refused(let reason): .refused(reason.failure)
        case .unknown:
            .refused(
                .unknown(
                    .unknown,
                    "the outcome is unknown; retry in the same session with the same request number"
                ))
        case .forgotten(let reason):
            .refused(
                .unknown(
                    reason == .sessionExpired ? .sessionExpired : .answerForgotten, "\(reason)"))
        }
    }
}

extension RequestRefusal {
    package var failure: Failure {
        let (code, retryAfter): (FailureCode, Duration?) =
            switch self {
            case .overloaded(_, _, let delay): (.overloaded, delay)
            case .noLeader(let delay): (.noLeader, delay)
            case .rebuilding(_, let delay): (.rebuilding, delay)
            case .diskFull(let delay): (.diskFull, delay)
            case .tooLarge: (.tooLarge, nil)
            case .tooManySessions: (.tooManySessions, nil)
            case .malformed: (.malformed, nil)
            case .noGroup: (.noGroup, nil)
            case .stopping: (.stopping, nil)
            case .witness: (.witness, nil)
            case .halted: (.halted, nil)
            case .skipped: (.skipped, nil)
            case .refused: (.refused, nil)
            }
        return .notDone(code, "\(self)", retryAfter: retryAfter)
    }
}
