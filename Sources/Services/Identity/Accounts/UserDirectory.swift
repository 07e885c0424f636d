internal import Caches
internal import Cluster
internal import Control
package import Schema
internal import Synchronization
internal import World

/// Looks up accounts and groups by name. Display names are cached for up to a minute.
package final class UserDirectory: ControlClient {
    private struct CachedNames {
        let name: String
        let userName: String?
        let at: Instant
    }

    private struct Key: Hashable {
        let kind: PrincipalKind
        let number: UInt64
    }

    private let groups: LocalClient
    private let clock: any Clock
    private let names = Mutex(BoundedCache<Key, CachedNames>(sizeMax: 5_000))

    private static let keptTime = Duration.seconds(60)
    /// Limits how many pages of accounts a search by name scans.
    private static let searchedPageCountMax = 10

    init(_ groups: LocalClient, clock: any Clock) {
        self.groups = groups
        self.clock = clock
    }

    package func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
        try await ask(question, until: clock.now() + .seconds(10))
    }

    func ask(
        _ question: ControlQueryQuestion, after point: ReadPoint? = nil, until deadline: Instant
    ) async throws -> ControlQueryAnswerAnswer {
        try await groups.query(control: question, by: 0, after: point, until: deadline)
    }

    // MARK: Showing

    package func name(of account: AccountID) async -> String {
        account == .guest
            ? "a guest with a link"
            : await name(of: Principal(kind: .user, number: account.rawValue))
    }

    /// Returns an account's display name. Returns nil if the caller is a guest, because a public
    /// link must not reveal who has worked on its items.
    package func name(of account: AccountID, shownTo caller: Caller) async -> String? {
        caller.account == .guest ? nil : await name(of: account)
    }

    package func name(of principal: Principal) async -> String {
        if principal.kind == .link { return "anyone with the link" }
        if let domain = principal.domain { return "everyone at \(domain)" }
        return await lookUp(principal).name
    }

    /// The name that the account logs in with. Unlike a display name, it is unique.
    package func userName(of account: AccountID) async -> String? {
        await lookUp(Principal(kind: .user, number: account.rawValue)).userName
    }

    private func lookUp(_ principal: Principal) async -> CachedNames {
        let number = principal.number ?? 0
        let (now, key) = (clock.now(), Key(kind: principal.kind, number: number))
        if let known = names.withLock({ $0[key] }), now - known.at < Self.keptTime {
            return known
        }
        var name = "\(number)"
        var userName: String?
        let question: ControlQueryQuestion =
            principal.kind == .group
            ? .group(GroupQuery(group: number)) : .account(AccountQuery(account: number))
        switch try? await ask(question) {
        case .groups(let found): name = found.groups.first?.row.name ?? name
        case .account(let found):
            (name, userName) = (found.account.row.visibleName, found.account.row.name)
        // The number stands in for the name during an outage, but no longer.
        case nil: return CachedNames(name: name, userName: nil, at: now)
        default: break
        }
        let found = CachedNames(name: name, userName: userName, at: now)
        names.withLock { $0[key] = found }
        return found
    }

    // MARK: Finding

    /// Accounts whose names contain the text, or whose email address is the text. The cursor is the
    /// `after` of the next page, if there is one.
    package func accounts(
        matching text: String = "", after: UInt64 = 0, countMax: Int, withDisabled: Bool = false,
        withTeams: Bool = false, matchesPartOfEmail: Bool = false
    ) async throws -> (accounts: [AccountInfo], cursor: UInt64?) {
        let text = text.lowercased()
        var found: [AccountInfo] = []
        var last = after
        for _ in 0..<Self.searchedPageCountMax {
            let query = AccountsQuery(after: last, countMax: 1_000)
            guard case .accounts(let page) = try await ask(.accounts(query)) else { break }
            found += page.accounts.filter { item in
                let email = item.row.email?.lowercased() ?? ""
                let parts = [item.row.name, item.row.displayName, matchesPartOfEmail ? email : ""]
                return (item.row.status == .active || withDisabled && item.row.status == .disabled)
                    && (withTeams || item.row.team == nil)
                    && (text.isEmpty || text == email
                        || parts.contains { $0.lowercased().contains(text) })
            }
            if found.count > countMax {
                return (Array(found[..<countMax]), found[countMax - 1].account)
            }
            guard page.hasMore, let end = page.accounts.last else { return (found, nil) }
            last = end.account
        }
        return (found, last)
    }

    /// Resolves a share's recipient: an account's name, email address or `user:ID`, `group:NAME` or
    /// `domain:NAME`. Also returns the drive that lists the items shared with that recipient.
    package func principal(_ text: String) async throws -> (Principal, drive: UInt64) {
        let parts = text.split(separator: ":", maxSplits: 1)
        if parts.count == 2, parts[0] == "domain" {
            let domain = parts[1].lowercased()
            guard try await allDomains().contains(where: { $0.name == domain }) else {
                throw Self.unknown("no administrator has added the domain \(domain)")
            }
            return (
                Principal(kind: .domain, domain: domain), SharedWithMeDrives.drive(ofDomain: domain)
            )
        }
        if parts.count == 2, parts[0] == "group" {
            let query = GroupQuery(name: parts[1].lowercased())
            if case .groups(let found) = try await ask(.group(query)),
                let group = found.groups.first
            {
                return (
                    Principal(kind: .group, number: group.group),
                    SharedWithMeDrives.drive(ofGroup: group.group)
                )
            }
            throw Self.unknown("there is no group \(parts[1])")
        }
        let name = text.lowercased()
        var query = name.contains("@") ? AccountQuery(email: name) : AccountQuery(name: name)
        if parts.count == 2, parts[0] == "user", let number = UInt64(parts[1]) {
            query = AccountQuery(account: number)
        }
        guard case .account(let found) = try await ask(.account(query)),
            found.account.row.status == .active, found.account.row.team == nil
        else { throw Self.unknown("there is no user named \(text)") }
        return (Principal(kind: .user, number: found.account.account), found.drive)
    }

    private static func unknown(_ reason: String) -> ServiceError {
        ServiceError(.notFound, "no_account", reason + "; check the name")
    }
}

extension AccountRow {
    package var visibleName: String { displayName.isEmpty ? name : displayName }
}
