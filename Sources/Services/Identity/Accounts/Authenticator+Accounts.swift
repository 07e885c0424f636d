internal import Cluster
internal import Control
internal import Schema

// What users can look up about themselves and each other.
extension Authenticator {
    private static let recipientCountMax = 20

    package func account(for caller: Caller) async throws -> Account {
        guard let found = try await account(AccountQuery(account: caller.account.rawValue)) else {
            throw Self.unauthorized
        }
        return Account(found)
    }

    /// Returns the caller with the right to read everything in a drive that the case holds.
    /// `isAudited` records the access in the cluster's audit trail.
    package func auditor(
        of id: AccountID, in caseName: String, isAudited: Bool = false, _ caller: Caller
    ) async throws -> Caller {
        try caller.requireAuditor()
        let question = HoldsQuery(name: caseName, account: id.rawValue, countMax: 1)
        guard case .holds(let page) = try await query(.holds(question), by: caller.account),
            let hold = page.holds.first, hold.name == caseName.lowercased(),
            hold.account == id.rawValue
        else { throw ControlError(code: .noHold, name: caseName) }
        if isAudited {
            let read = ChangeHold(action: .read, name: caseName, account: id.rawValue)
            _ = try await command(.changeHold(read), from: .user(caller))
        }
        var auditor = caller
        auditor.actor.isAuditor = true
        return auditor
    }

    /// The cluster's name, as the web interface shows it.
    package func clusterTitle() async throws -> String {
        try await settings()[.clusterTitle]
    }

    /// Finds recipients by a part of their name. An email address must be complete, since the result
    /// would otherwise reveal it letter by letter.
    package func findRecipients(matching text: String, for caller: Caller) async throws
        -> Recipients
    {
        guard caller.account != .guest else { throw Self.unauthorized }
        let text = text.lowercased()
        var users = try await directory.accounts(matching: text, countMax: Self.recipientCountMax)
        // The user with exactly this name mustn't be cut off.
        if users.cursor != nil, !users.accounts.contains(where: { $0.row.name == text }),
            case .account(let found)? = try? await directory.ask(.account(AccountQuery(name: text))),
            found.account.row.status == .active, found.account.row.team == nil
        {
            users.accounts = [found.account] + users.accounts.prefix(Self.recipientCountMax - 1)
        }
        let groups = try await directory.allGroups().map { "group:\($0.row.name)" }
        let domains = try await directory.allDomains().map { "domain:\($0.name)" }
        let others = (groups + domains).filter { text.isEmpty || $0.contains(text) }
        return Recipients(
            users: users.accounts.map { User($0) },
            groups: Array(others.prefix(Self.recipientCountMax)))
    }
}
