internal import KeyValue
internal import Schema

// Accounts. Passwords and one-time codes are checked outside the state machine, with data from
// separate rows (`Transaction+Logins`).
//
// 1. A number is never reused. Names and addresses are unique; those of a deleted account are free
//    again.
// 2. Once the cluster has an active administrator it keeps one.
// 3. Changing an account's password ends its sessions. Deactivating it in any way ends all tokens.
// 4. A deleted account has no credentials, tokens, address or groups. It can't be restored.
extension Transaction {
    func createAccount(_ create: CreateAccount) throws(Failure) -> ControlAnswer {
        let name = try Names.checked(create.name)
        let displayName = try Names.checked(display: create.displayName)
        let email = try create.email.map { (email) throws(Failure) in
            try Names.checked(email: email)
        }
        try check(create.password)
        try requireFree(accountName: name)
        if let email { try requireFree(email: email) }
        let number = try takeAccountNumber(in: create.region)
        try replace(
            nil,
            with: AccountRow(
                name: name, displayName: displayName, email: email, status: .active,
                isAdministrator: create.isAdministrator, byteCountMax: create.byteCountMax,
                hasSecondFactor: false, created: time, revision: revision),
            number)
        if let password = create.password {
            try put(CredentialsRow(password: password), at: ControlKeys.credentials(number))
        }
        return try record(.accountCreated, number, name: name)
    }

    func takeAccountNumber(in region: UInt32? = nil) throws(Failure) -> UInt64 {
        guard cluster.accountCount < limits.accountCountMax else {
            throw refusal(.tooManyAccounts, limit: limits.accountCountMax)
        }
        // The first account is created with the cluster, so every backup has it. It is number 1.
        let isFirst = cluster.accountNext == 1
        let number = try takeNumber(
            from: \.accountNext, at: isFirst ? 0 : time, in: existingRegion(region)?.number,
            drive: SharedWithMeDrives.drive(ofAccount:))
        cluster.accountCount += 1
        return number
    }

    func updateAccount(_ update: UpdateAccount) throws(Failure) -> ControlAnswer {
        let before = try account(update.account, at: update.revision)
        if update.isOwnChoice == true { try requireMayChoose(update, for: before) }
        var account = before
        if let name = update.name {
            account.name = try Names.checked(name)
            if account.name != before.name { try requireFree(accountName: account.name) }
        }
        if let name = update.displayName {
            account.displayName = try Names.checked(display: name)
        }
        if let email = update.email {
            account.email = email.isEmpty ? nil : try Names.checked(email: email)
            if update.isOwnChoice == true {
                account.assignedEmail = before.assignedEmail ?? before.email ?? ""
            } else if account.email != before.email {
                account.assignedEmail = nil
            }
            if let email = account.email { try requireFree(email: email, for: update.account) }
            if let old = before.email, old != account.email {
                try notify(update.account, of: .emailChanged, name: old)
            }
        }
        if let isAdministrator = update.isAdministrator {
            account.isAdministrator = isAdministrator
        }
        if let isAuditor = update.isAuditor, isAuditor != (account.isAuditor ?? false) {
            account.isAuditor = isAuditor ? true : nil
            _ = try record(
                isAuditor ? .auditorAdded : .auditorRemoved, update.account, name: account.name)
            beginPart()
        }
        if let byteCountMax = update.byteCountMax { account.byteCountMax = byteCountMax }
        if update.hasDefaultQuota == true { account.byteCountMax = nil }
        if let rate = update.requestsPerMinute { account.requestsPerMinute = rate }
        if update.hasDefaultRate == true { account.requestsPerMinute = nil }
        try replace(before, with: account, update.account)
        let chosen = update.isOwnChoice == true ? update.email : nil
        let name = chosen.map {
            "\(account.name) <\(String(decoding: $0.utf8.prefix(180), as: UTF8.self))>"
        }
        return try record(.accountUpdated, update.account, name: name ?? account.name)
    }

    func setAccountStatus(_ set: SetAccountStatus) throws(Failure) -> ControlAnswer {
        guard let before = try row(AccountRow.self, at: ControlKeys.account(set.account)) else {
            throw refusal(.noAccount, set.account)
        }
        try check(set.revision, against: before.revision, set.account)
        if before.team != nil { try requireExpiredTeam(before, set) }
        if before.status == set.status { return ControlAnswer(number: set.account) }
        guard before.status != .deleted else { throw refusal(.accountDeleted, set.account) }
        var account = before
        account.status = set.status
        if set.status == .active { account.containment?.end(at: time) }
        if set.status != .active { try removeTokens(of: set.account) { _ in true } }
        if set.status == .deleted { try erase(&account, set.account) }
        try replace(before, with: account, set.account)
        return try record(
            .accountStatus, set.account, name: account.name, value: UInt64(set.status.rawValue))
    }

    /// Removes a deleted account's credentials, tokens, email address and groups (invariant 4).
    func erase(_ account: inout AccountRow, _ number: UInt64) throws(Failure) {
        (account.email, account.assignedEmail) = (nil, nil)
        (account.identity, account.isSelfLinked) = (nil, nil)
        account.isAdministrator = false
        account.isAuditor = nil
        account.hasSecondFactor = false
        remove(ControlKeys.credentials(number))
        remove(ControlKeys.login(number))
        try replaceProvisioned(.user, number, with: nil)
        try claim(number)
        try removeTokens(of: number) { _ in true }
        for group in try groups(of: number) { try removeMember(number, of: group) }
    }

    func forgetAccount(_ forget: ForgetAccount) throws(Failure) -> ControlAnswer {
        let key = ControlKeys.account(forget.account)
        guard let account = try row(AccountRow.self, at: key) else {
            throw refusal(.noAccount, forget.account)
        }
        guard account.status == .deleted else {
            throw refusal(.accountNotDeleted, forget.account)
        }
        remove(key)
        cluster.accountCount -= 1
        return try record(.accountForgotten, forget.account, name: account.name)
    }

    // MARK: Rows

    /// Loads a user's account, and refuses a deleted one and a team.
    func account(_ number: UInt64, at revision: UInt64? = nil) throws(Failure) -> AccountRow {
        let account = try accountOrTeam(number, at: revision)
        guard account.team == nil else { throw refusal(.isTeam, number, name: account.name) }
        return account
    }

    func accountOrTeam(_ number: UInt64, at revision: UInt64? = nil) throws(Failure) -> AccountRow {
        guard let account = try row(AccountRow.self, at: ControlKeys.account(number)) else {
            throw refusal(.noAccount, number)
        }
        guard account.status != .deleted else { throw refusal(.accountDeleted, number) }
        try check(revision, against: account.revision, number)
        return account
    }

    /// The index rows that keep the account's name and email address unique (invariant 1).
    func indexes(of account: AccountRow?, _ number: UInt64) -> [Pair] {
        guard let account, account.status != .deleted else { return [] }
        let value = [UInt8](fixed: number)
        var pairs = [Pair(key: ControlKeys.account(named: account.name), value: value)]
        if let identity = account.identity {
            pairs.append(Pair(key: ControlKeys.account(with: identity), value: value))
        }
        if let email = account.email {
            let folded = Names.lowercased(email)
            let domain = ControlKeys.accounts(ofDomain: Names.domain(of: folded))
            pairs.append(Pair(key: ControlKeys.account(withEmail: folded), value: value))
            pairs.append(Pair(key: domain + value, value: []))
        }
        return pairs
    }

    /// Stores an account, and refuses to remove the last active administrator (invariant 2).
    func replace(
        _ before: AccountRow?, with account: AccountRow, _ number: UInt64
    ) throws(Failure) {
        if account.isAdministrator, before?.isAdministrator != true, cluster.administratorCount > 0
        {
            try raise(Alert(kind: .newAdministrator, time: time, account: number))
        }
        guard account.status != .deleted || !account.isOnHold else {
            throw refusal(.onHold, number)
        }
        let wasActing = before?.isActingAdministrator ?? false
        if account.isActingAdministrator, !wasActing { cluster.administratorCount += 1 }
        if wasActing, !account.isActingAdministrator {
            guard cluster.administratorCount > 1 else {
                throw refusal(.lastAdministrator, number)
            }
            cluster.administratorCount -= 1
        }
        replace(indexes(of: before, number), with: indexes(of: account, number))
        var account = account
        account.revision = revision
        if let before, before.domain != account.domain {
            account.joinCount = (account.joinCount ?? 0) + 1
        }
        try put(account, at: ControlKeys.account(number))
    }

    func requireFree(accountName name: String) throws(Failure) {
        if let account = try number(at: ControlKeys.account(named: name)) {
            throw refusal(.nameTaken, account, name: name)
        }
    }

    /// Users can't change what an identity provider manages. A registered domain decides about
    /// access, so they can neither join nor leave one.
    private func requireMayChoose(_ update: UpdateAccount, for account: AccountRow) throws(Failure)
    {
        var isAllowed = try provisionedRow(.user, update.account) == nil
        if account.identity != nil, account.isSelfLinked != true { isAllowed = false }
        for case let address? in update.email.map({ [$0, account.assignedEmail ?? account.email] })
            ?? []
        {
            let domain = ControlKeys.domain(Names.domain(of: Names.lowercased(address)))
            if try bytes(at: domain) != nil { isAllowed = false }
        }
        guard isAllowed else { throw refusal(.forbidden, update.account) }
    }

    private func requireFree(email: String, for number: UInt64? = nil) throws(Failure) {
        let key = ControlKeys.account(withEmail: Names.lowercased(email))
        if let account = try self.number(at: key), account != number {
            throw refusal(.emailTaken, account, name: email)
        }
    }
}

extension AccountRow {
    var isActingAdministrator: Bool { isAdministrator && status == .active }

    /// An address that the user has chosen gives no access, even if its domain is added later.
    var domain: String? { assignedEmail == nil ? email.map(Names.domain(of:)) : nil }
}
