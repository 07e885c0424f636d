internal import Schema

// Subscriptions to web push.
//
// 1. A subscription is a field of a session's row, so whatever ends the session ends it too.
// 2. An account has each endpoint once, and only a few endpoints. At the limit, the oldest session
//    loses its subscription.
// 3. The audit trail has no record of subscriptions, because browsers renew them by themselves.
extension Transaction {
    func setPushSubscription(_ set: SetPushSubscription) throws(Failure) -> ControlAnswer {
        let sessions = try tokens(of: set.account).filter { $0.row.kind == .session }
        guard let session = sessions.first(where: { $0.token == set.session }) else {
            throw refusal(.noAccountToken, set.session)
        }
        let answer = ControlAnswer(number: set.session)
        if let expected = set.expectedEndpoint, expected != session.row.push?.endpoint {
            return answer
        }
        if let endpoint = set.subscription?.endpoint {
            var keptCount = 1
            for other in sessions.reversed() where other.token != set.session {
                guard let push = other.row.push else { continue }
                if push.endpoint != endpoint, keptCount < ControlLimits.pushSubscriptionCountMax {
                    keptCount += 1
                } else {
                    try put(nil, in: other, of: set.account)
                }
            }
        }
        try put(set.subscription, in: session, of: set.account)
        return answer
    }

    private func put(
        _ subscription: PushSubscription?, in session: AccountTokenInfo, of account: UInt64
    ) throws(Failure) {
        var row = session.row
        row.push = subscription
        try put(row, at: ControlKeys.accountToken(session.token, of: account))
    }
}
