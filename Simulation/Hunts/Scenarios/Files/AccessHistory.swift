internal import Files

/// The shares that users have made, as their acknowledgements describe them. It knows nothing of
/// the drives' models, so it also checks the gateways.
///
/// 1. A request that starts after a revocation was acknowledged is refused.
/// 2. A request that starts after a grant was acknowledged is allowed, as far as the role reaches.
/// 3. A request is judged only if its share hasn't changed while it ran.
/// 4. Each file has at most one share for each account, and each share has at most one change in
///    flight. So no other grant can explain an access.
final class AccessHistory {
    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    final class Entry: @unchecked Sendable, CustomStringConvertible {
        enum State {
            /// A change is in flight, or its outcome will never be known.
            case unknown
            case open
            case closed
        }

        let file: ItemID
        /// The recipient's account, or nil if the share is a public link.
        let account: UInt64?
        let role: Role
        /// These values are known once the share's creation is acknowledged. Only a public link has
        /// a code.
        var id: ShareID?
        var code: String?
        /// A removed link can't be enabled again.
        var isRemoved = false
        private(set) var state = State.unknown
        fileprivate private(set) var changeCount = 0
        fileprivate var isRetired = false

        fileprivate init(file: ItemID, account: UInt64?, role: Role) {
            self.file = file
            self.account = account
            self.role = role
        }

        func become(_ new: State) {
            state = isRetired ? .unknown : new
            changeCount += 1
        }

        var description: String {
            "\(file) as \(role) " + (account.map { "for account \($0)" } ?? "by link")
        }
    }

    /// A request through a share, from its first attempt to its answer.
    struct AccessAttempt {
        let entry: Entry
        private let changeCount: Int

        init(_ entry: Entry) {
            self.entry = entry
            changeCount = entry.changeCount
        }

        /// Whether the share allowed `role` throughout the request. Nil if that is unknown, because
        /// the share changed meanwhile.
        func allows(_ role: Role) -> Bool? {
            guard entry.changeCount == changeCount, entry.state != .unknown else { return nil }
            return entry.state == .open && entry.role >= role
        }
    }

    private(set) var entries: [Entry] = []
    /// The numbers of requests that were verified as correctly refused or allowed.
    var refusedCount = 0
    var allowedCount = 0

    /// Adds a share. Returns nil if the account has or had a share of the file, since each account
    /// gets at most one.
    func add(_ file: ItemID, for account: UInt64?, as role: Role) -> Entry? {
        guard
            account == nil || !entries.contains(where: { $0.file == file && $0.account == account })
        else { return nil }
        entries.append(Entry(file: file, account: account, role: role))
        return entries.last
    }

    /// Stops judging all present shares, because a rollback may have undone any of their changes.
    func retireAll() {
        for entry in entries {
            entry.isRetired = true
            entry.become(.unknown)
        }
    }
}
