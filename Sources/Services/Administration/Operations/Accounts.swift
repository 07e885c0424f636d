package import APIModel
internal import Cluster
internal import Control
internal import Drive
package import Identity
internal import Schema
internal import World

// Creating, changing and deleting accounts.
extension Administration {
    static let accountOperations: [any AdminOperation.Type] = [
        API.ListAccounts.self, API.GetAccount.self, API.CreateAccount.self, API.UpdateAccount.self,
        API.DeleteAccount.self, API.PurgeDeletedData.self, API.EraseAccount.self,
        API.DisableAccountTwoFactor.self, API.ListAccountCredentials.self,
        API.RevokeAccountCredentials.self,
    ]
}

extension API.ListAccounts: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.ResultPage<API.Account> {
        let parts = (paging.cursor ?? "").split(separator: ".")
        let after = parts.count == 2 && parts[0] == "accounts" ? UInt64(parts[1]) : nil
        guard after != nil || parts.isEmpty else { throw ServiceError.invalidCursor }
        let page = try await request.control.accounts(
            matching: text ?? "", after: after ?? 0, countMax: paging.limit, withDisabled: true,
            matchesPartOfEmail: true)
        var found: [AccountAnswer] = []
        for info in page.accounts {
            let query = AccountQuery(account: info.account)
            if let account = try await request.authenticator.account(query) {
                found.append(account)
            }
        }
        return API.ResultPage(
            try await request.describe(found), cursor: page.cursor.map { "accounts.\($0)" })
    }
}

extension API.GetAccount: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.Account {
        try await request.describe([request.account(user)])[0]
    }
}

extension API.CreateAccount: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.Invitation {
        var invitation = try await request.invite { verifier in
            .createAccount(
                Schema.CreateAccount(
                    name: name, displayName: displayName ?? name, email: email,
                    isAdministrator: isAdministrator, password: verifier,
                    byteCountMax: quota.map { UInt64($0) },
                    region: try await request.region(named: region)))
        }
        invitation.name = name
        return invitation
    }
}

extension API.UpdateAccount: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.Invitation {
        guard status != .deleted else {
            throw ServiceError.badField("`status` must be `active` or `disabled`")
        }
        let account = try await request.number(ofAccount: user)
        var parts = ChangeAccount()
        parts.status = status.map {
            SetAccountStatus(account: account, status: $0 == .active ? .active : .disabled)
        }
        let update = Schema.UpdateAccount(
            account: account, displayName: displayName, email: email,
            isAdministrator: isAdministrator, isAuditor: isAuditor,
            byteCountMax: (quota ?? nil).map { UInt64($0) },
            hasDefaultQuota: quota == .some(nil) ? true : nil,
            requestsPerMinute: (requestsPerMinute ?? nil).map { UInt32(clamping: $0) },
            hasDefaultRate: requestsPerMinute == .some(nil) ? true : nil)
        if update != Schema.UpdateAccount(account: account) { parts.update = update }
        guard resetsPassword else {
            try await request.change { .changeAccount(parts) }
            return API.Invitation { $0.id = "\(account)" }
        }
        return try await request.invite(account) { verifier in
            parts.password = SetPassword(account: account, password: verifier, revokesTokens: true)
            return .changeAccount(parts)
        }
    }
}

extension API.DeleteAccount: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            .setAccountStatus(
                SetAccountStatus(
                    account: try await request.number(ofAccount: user), status: .deleted))
        }
    }
}

extension API.PurgeDeletedData: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            .eraseData(EraseData(step: .purge, account: try await request.number(ofAccount: user)))
        }
    }
}

extension API.EraseAccount: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            .eraseData(EraseData(step: .begin, account: try await request.number(ofAccount: user)))
        }
    }
}

extension API.DisableAccountTwoFactor: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            .setSecondFactor(SetSecondFactor(account: try await request.number(ofAccount: user)))
        }
    }
}

extension API.ListAccountCredentials: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.ResultPage<API.Token> {
        let account = AccountID(rawValue: try await request.number(ofAccount: user))
        let all = try await request.authenticator.listCredentials(of: account, for: request.caller)
        return API.ResultPage(all.map { API.Token($0) }, total: all.count)
    }
}

extension API.RevokeAccountCredentials: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            let account = try await request.number(ofAccount: user)
            guard let token else { return .revokeSessions(RevokeSessions(account: account)) }
            return .revokeAccountToken(RevokeAccountToken(account: account, token: UInt64(token)))
        }
    }
}

extension AdminRequest {
    /// Runs a command that stores a temporary password, and mails its link if that is possible.
    fileprivate func invite(
        _ known: UInt64? = nil, _ prepare: (PasswordVerifier) async throws -> ControlCommandBody
    ) async throws -> API.Invitation {
        let page = try await page()
        let (drawn, verifier) = try await authenticator.temporaryPassword(for: caller)
        let (answer, password) = try await answer(keeping: drawn) { try await prepare(verifier) }
        let account = AccountID(rawValue: known ?? answer.number ?? 0)
        let invitation = Invitation(account: account, password: password)
        var output = API.Invitation()
        (output.id, output.password, output.expires) = ("\(account)", password, invitation.expires)
        output.loginLink = page.map(invitation.link)
        // The password has changed, so the administrator must get the link in any case.
        do {
            output.mailedTo = try await authenticator.notifier.mailLoginLink(
                with: password, to: account)
        } catch {
            output.mailError = "\(error)"
        }
        return output
    }

    /// A drive that doesn't answer in time is described without its usage.
    fileprivate func describe(_ found: [AccountAnswer]) async throws -> [API.Account] {
        let regions = try await control.regions()
        var accounts = found.map { API.Account($0, regions) }
        let deadline = authenticator.clock.now() + .seconds(3)
        try await withThrowingTaskGroup(of: (Int, Int?, Bool).self) { tasks in
            for (index, one) in found.enumerated() {
                tasks.addTask {
                    let id = AccountID(rawValue: one.account.account)
                    let isInvited = try await authenticator.isInvited(id)
                    return (index, await byteCountUsed(by: one, until: deadline), isInvited)
                }
            }
            for try await (index, used, isInvited) in tasks {
                (accounts[index].used, accounts[index].isInvited) = (used, isInvited ? true : nil)
            }
        }
        return accounts
    }

    private func byteCountUsed(by found: AccountAnswer, until deadline: Instant) async -> Int? {
        let answer = try? await authenticator.groups.query(
            drive: found.drive, by: Schema.Actor(user: found.account.account),
            .driveStat(DriveStatQuery()), until: deadline)
        switch answer {
        case .driveStat(let stat): return Int(clamping: stat.drive.byteCountUsed)
        // A drive is created on first use, so an account may have none yet.
        case .refused(let refused) where refused.code == .noDrive: return 0
        default: return nil
        }
    }
}

extension API.Account {
    fileprivate init(_ found: AccountAnswer, _ regions: RegionTable) {
        let (number, row) = (found.account.account, found.account.row)
        self.init()
        (id, name, displayName, email) = ("\(number)", row.name, row.visibleName, row.email)
        status = row.status == .active ? .active : row.status == .disabled ? .disabled : .deleted
        isContained = row.isContained ? true : nil
        (isAdministrator, isAuditor) = (row.isAdministrator, row.isAuditor == true)
        hasTwoFactor = row.hasSecondFactor
        (providerIssuer, providerSubject) = (row.identity?.issuer, row.identity?.subject)
        quota = row.byteCountMax.map { Int(clamping: $0) }
        effectiveQuota = Int(clamping: found.byteCountMax)
        requestsPerMinute = row.requestsPerMinute.map { Int($0) }
        if !regions.regions.isEmpty { region = regions.name(of: regions.region(ofAccount: number)) }
        groups = found.groups.map { "\($0.group)" }
        created = WallTime(stored: row.created)
        lockedUntil = found.lockedUntil.map { WallTime(stored: $0) }
    }
}

extension API.Token {
    package init(_ token: TokenInfo) {
        self.init()
        id = token.id.map { "\($0)" } ?? ""
        (scope, isBlocked) = (token.isAdministrative ? .administration : .files, token.isBlocked)
        kind =
            switch token.kind {
            case .session: .session
            case .apiToken: .program
            case .administrator: .administrator
            case .accessKey: .accessKey
            case .password: .password
            case .passkey: .passkey
            case .identity: .identity
            }
        name = token.name
        created = token.created
        address = token.address
        expires = token.expires
        isReadOnly = token.isReadOnly
        isCurrent = token.isCurrent
    }
}
