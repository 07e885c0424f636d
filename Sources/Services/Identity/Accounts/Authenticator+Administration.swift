internal import Cluster
internal import Accounts
internal import Coding
internal import Control
internal import Schema
package import World

package struct NewAccount: Sendable {
    package let name: String
    package var displayName: String?
    package var email: String?
    package var isAdministrator = false
    package var quota: UInt64?

    package init(name: String) { self.name = name }
}

/// Properties that are nil stay unchanged.
package struct AccountChange: Sendable {
    package var isActive: Bool?
    package var isAuditor: Bool?
    /// The new email address. An empty string removes the address.
    package var email: String?
    /// The account's new quota. `.some(nil)` restores the cluster's default.
    package var quota: UInt64??
    /// The account's own rate limit; 0 for none. `.some(nil)` restores the cluster's default.
    package var requestsPerMinute: UInt32??
    /// Replaces the password with a temporary one, and closes every other way in.
    package var resetsPassword = false

    package init() {}
}

/// A temporary password, with which a user logs in and chooses their own.
package struct Invitation: Sendable {
    package let account: AccountID
    package let password: String
    /// The address to which the link is being mailed, if any.
    package var mailedTo: String?

    package var expires: WallTime { WallTime(stored: TemporaryPassword.end(of: password)) }

    /// Returns the invitation's login URL. `page` is the base URL of the web interface.
    package func link(at page: String) -> String {
        LoginLink(account: account.rawValue, password: password).address(at: page)
    }
}

// Administration of accounts, groups and domains. The control group checks the rights for each
// change.
extension Authenticator {
    /// Lists active and disabled accounts by their id. `next` is the `after` of the next page.
    package func listAccounts(matching text: String, after: UInt64?, limit: Int, for caller: Caller)
        async throws -> (accounts: [Account], next: UInt64?)
    {
        try caller.requireAdministrator()
        let page = try await directory.accounts(
            matching: text, after: after ?? 0, countMax: limit, withDisabled: true,
            matchesPartOfEmail: true)
        var accounts: [Account] = []
        for info in page.accounts {
            if let found = try await account(AccountQuery(account: info.account)) {
                accounts.append(Account(found))
            }
        }
        return (accounts, page.cursor)
    }

    package func createAccount(
        _ new: NewAccount, for caller: Caller
    ) async throws -> Invitation {
        let (account, password) = try await invite(for: caller) { verifier in
            return .createAccount(
                CreateAccount(
                    name: new.name, displayName: new.displayName ?? new.name, email: new.email,
                    isAdministrator: new.isAdministrator, password: verifier,
                    byteCountMax: new.quota))
        }
        return await invitation(for: AccountID(rawValue: account ?? 0), with: password)
    }

    /// Updates an account. A password reset returns an invitation with the temporary password.
    package func updateAccount(
        _ id: AccountID, _ change: AccountChange, for caller: Caller
    ) async throws -> Invitation? {
        var parts = ChangeAccount()
        parts.status = change.isActive.map {
            SetAccountStatus(account: id.rawValue, status: $0 ? .active : .disabled)
        }
        if change.quota != nil || change.email != nil || change.isAuditor != nil
            || change.requestsPerMinute != nil
        {
            parts.update = UpdateAccount(
                account: id.rawValue, email: change.email, isAuditor: change.isAuditor,
                byteCountMax: change.quota ?? nil,
                hasDefaultQuota: change.quota == .some(nil) ? true : nil,
                requestsPerMinute: change.requestsPerMinute ?? nil,
                hasDefaultRate: change.requestsPerMinute == .some(nil) ? true : nil)
        }
        guard change.resetsPassword else {
            try caller.requireAdministrator()
            _ = try await command(from: .administrator(caller), request: caller.request) {
                guard try await account(AccountQuery(account: id.rawValue)) != nil else {
                    throw ControlError(code: .noAccount, subject: id.rawValue)
                }
                return .changeAccount(parts)
            }
            return nil
        }
        let (_, password) = try await invite(for: caller) { verifier in
            parts.password = SetPassword(
                account: id.rawValue, password: verifier, revokesTokens: true)
            return .changeAccount(parts)
        }

        return await invitation(for: id, with: password)
    }

    /// If the mail can't be queued, the administrator still has to get the link.
    private func invitation(for id: AccountID, with password: String) async -> Invitation {
        Invitation(
            account: id, password: password,
            mailedTo: try? await mailLoginLink(with: password, to: id))
    }

    /// Runs a command that stores a temporary password. A retry gets the first attempt's password.
    private func invite(
        for caller: Caller, _ prepare: (PasswordVerifier) async throws -> ControlCommandBody
    ) async throws -> (number: UInt64?, password: String) {
        try caller.requireAdministrator()
        let password = try TemporaryPassword.draw(at: now, from: random.bytes)
        let request = try caller.request?.keeping(password)
        let answer = try await command(from: .administrator(caller), request: request) {
            try await prepare(checker.hash(password, isTemporary: true, for: caller.client))
        }
        return (answer.number, try request?.secret(in: answer.memo) ?? password)
    }

    // MARK: Groups and domains

    package func listGroups(for caller: Caller) async throws -> [UserGroup] {
        try caller.requireAdministrator()
        return try await directory.allGroups().map {
            UserGroup(
                id: GroupID(rawValue: $0.group), name: $0.row.name,
                memberCount: Int($0.row.memberCount))
        }
    }

    package func createGroup(_ name: String, for caller: Caller) async throws -> GroupID {
        let answer = try await administer(.createGroup(CreateGroup(name: name, notes: "")), caller)
        return GroupID(rawValue: answer.number ?? 0)
    }

    package func deleteGroup(_ group: GroupID, for caller: Caller) async throws {
        try await administer(.removeGroup(RemoveGroup(group: group.rawValue)), caller)
    }

    package func addMember(_ account: AccountID, to group: GroupID, for caller: Caller) async throws
    {
        let accounts = [AccountNumber(account: account.rawValue)]
        try await administer(
            .addMembers(AddMembers(group: group.rawValue, accounts: accounts)), caller)
    }

    package func removeMember(_ account: AccountID, from group: GroupID, for caller: Caller)
        async throws
    {
        let accounts = [AccountNumber(account: account.rawValue)]
        try await administer(
            .removeMembers(RemoveMembers(group: group.rawValue, accounts: accounts)), caller)
    }

    package func listDomains(for caller: Caller) async throws -> [String] {
        try caller.requireAdministrator()
        return try await directory.allDomains().map(\.name)
    }

    package func addDomain(_ name: String, for caller: Caller) async throws {
        try await administer(.putDomain(PutDomain(name: name, notes: "")), caller)
    }

    package func removeDomain(_ name: String, for caller: Caller) async throws {
        try await administer(.removeDomain(RemoveDomain(name: name)), caller)
    }

    @discardableResult
    private func administer(_ body: ControlCommandBody, _ caller: Caller) async throws
        -> ControlAnswer
    {
        // Check the caller here, because the control group would take a guest's account number (0)
        // for the cluster itself.
        try caller.requireAdministrator()
        return try await command(body, from: .administrator(caller), request: caller.request)
    }
}
