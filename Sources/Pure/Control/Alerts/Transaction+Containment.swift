package import Schema

// Containing an account that may have been taken over.
//
// 1. The account is disabled, which suspends its links. Every way into it is closed.
// 2. Only an administrator can enable it again. An identity provider can't.
// 3. The links that it created or changed during the takeover never work again. Its shares from
//    that time end, until an owner adopts them.
extension Transaction {
    private static let suspectPeriodCountMax = 8

    func containAccount(_ contain: ContainAccount) throws(Failure) -> ControlAnswer {
        let before = try account(contain.account)
        var periods = before.containment?.periods ?? []
        // The period stays open, because a request that was admitted may still create a link.
        var period = SuspectPeriod(since: min(contain.since, time), until: .max)
        if before.isContained || periods.count >= Self.suspectPeriodCountMax,
            let last = periods.popLast()
        {
            period.since = min(period.since, last.since)
        }
        var account = before
        account.status = .disabled
        account.containment = Containment(isActive: true, periods: periods + [period])
        try recover(&account, contain.account)
        try replace(before, with: account, contain.account)
        try endClaims(of: contain.account, ifUnlinkedSince: before)
        try notify(contain.account, of: .contained)
        return try record(.accountContained, contain.account, name: account.name)
    }
}

extension Containment {
    mutating func end(at time: UInt64) {
        isActive = false
        for index in periods.indices { periods[index].until = min(periods[index].until, time) }
    }
}

extension AccountRow {
    package var isContained: Bool { containment?.isActive == true }

    /// Whether an intruder may have used the account at this time. A time in the future is wrong, and
    /// not corrected yet.
    package func wasSuspect(at time: UInt64, now: UInt64) -> Bool {
        containment?.periods.contains {
            $0.since <= time && (time <= $0.until || time > now + ClockState.tolerance)
        } == true
    }
}
