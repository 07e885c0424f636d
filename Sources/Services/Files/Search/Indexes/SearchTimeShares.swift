package import World

/// Keeps one account's slow searches from taking a node's indexes away from everybody else. All
/// indexes share one lane, and a search can take a second of it.
///
/// An account's debt grows by the time of its requests, and shrinks by a quarter of the time that
/// passes. An account with a high debt is refused, but only while others search too.
package struct SearchTimeShares {
    private static let debtMax = Duration.seconds(2)
    /// An account counts as searching for this long after a request.
    private static let searchingTime = Duration.seconds(30)
    private static let rememberedCountMax = 256

    /// When each account's debt will be paid off.
    private var paidOff: [UInt64: Instant] = [:]
    /// The last two accounts that have asked, the latest one last.
    private var latest: [(account: UInt64, time: Instant)] = []
    /// Requests for snippets name no account, so they are matched with the searches before them.
    private var searches: [(drive: UInt64, text: [UInt8], account: UInt64)] = []

    package init() {}

    /// Notes a request, and returns whether it may run now.
    package mutating func admits(_ account: UInt64, at now: Instant) -> Bool {
        let other = latest.last { $0.account != account }
        latest = (other.map { [$0] } ?? []) + [(account, now)]
        guard let other, now < other.time + Self.searchingTime else { return true }
        return paidOff[account] ?? now <= now + Self.debtMax * 4
    }

    package mutating func charge(_ account: UInt64, from start: Instant, to end: Instant) {
        if paidOff.count >= Self.rememberedCountMax { paidOff = paidOff.filter { $0.value > end } }
        let due = max(paidOff[account] ?? start, start) + (end - start) * 4
        // The limit forgives an account that has searched much while it was alone.
        paidOff[account] = min(due, end + Self.debtMax * 8)
    }

    mutating func noteSearch(for text: String, in drive: UInt64, by account: UInt64) {
        if searches.count >= Self.rememberedCountMax { searches.removeFirst() }
        searches.append((drive, Array(text.utf8), account))
    }

    /// Searches that are forgotten share the account 0.
    func account(thatSearched text: String, in drive: UInt64) -> UInt64 {
        searches.last { $0.drive == drive && $0.text.elementsEqual(text.utf8) }?.account ?? 0
    }
}
