internal import KeyValue
package import Schema

// Credentials, and the records of logins.
//
// 1. Too many failures in a row lock an account for their network, for a time. During the lock no
//    login succeeds, and failures don't count. Failures older than the length of a lock are
//    forgotten.
// 2. The failures of all unknown networks also count together, against a higher limit. That bounds
//    distributed guessing. Its lock spares the networks from which a login has succeeded, so
//    strangers can't lock the owner out.
// 3. A one-time code or a recovery code can be used only once.
// 4. A login doesn't change the account's revision.
extension Transaction {
    func setPassword(_ set: SetPassword) throws(Failure) -> ControlAnswer {
        let before = try account(set.account, at: set.revision)
        try check(set.password)
        let wasTemporary = try credentials(of: set.account).password?.isTemporary == true
        var account = before
        if set.revokesTokens == true { try recover(&account, set.account, keeping: set.session) }
        var credentials = try credentials(of: set.account)
        let isReset = set.revokesTokens == true && !isSelfService
        // Choosing the first password is no news to the owner.
        if isReset || !wasTemporary && credentials.password != nil {
            try notify(set.account, of: isReset ? .passwordReset : .passwordChanged)
        }
        credentials.password = set.password
        try claim(set.account)
        try put(credentials, of: set.account)
        var login = try login(of: set.account)
        login.failureCount = 0
        login.lockedUntil = nil
        login.networks = login.networks.filter(\.isKnown).map { .known($0.name) }
        try put(login, of: set.account)
        try removeTokens(of: set.account, but: set.session) { $0.kind == .session }
        try replace(before, with: account, set.account)
        try endClaims(of: set.account, ifUnlinkedSince: before)
        return try record(.passwordSet, set.account, name: before.name)
    }

    func setSecondFactor(_ set: SetSecondFactor) throws(Failure) -> ControlAnswer {
        let before = try account(set.account, at: set.revision)
        if let factor = set.secondFactor {
            guard !factor.secret.isEmpty else { throw refusal(.verifierMalformed) }
            guard factor.recoveryCodes.count % RecoveryCodes.byteCount == 0 else {
                throw refusal(
                    .recoveryCodesMalformed, limit: UInt64(ControlLimits.recoveryCodeCountMax))
            }
        }
        var credentials = try credentials(of: set.account)
        credentials.secondFactor = set.secondFactor
        try put(credentials, of: set.account)
        var login = try login(of: set.account)
        login.secondFactorStep = set.secondFactor == nil ? nil : set.step
        try put(login, of: set.account)
        var account = before
        account.hasSecondFactor = set.secondFactor != nil
        try replace(before, with: account, set.account)
        try removeTokens(of: set.account, but: set.session) {
            $0.kind == .session && $0.method == nil
        }
        if let number = set.session {
            var session = try session(AccountSession(account: set.account, session: number))
            session.isSecondFactorProved =
                account.hasSecondFactor || session.method != nil ? true : nil
            try put(session, at: ControlKeys.accountToken(number, of: set.account))
        }
        if account.hasSecondFactor || before.hasSecondFactor {
            try notify(
                set.account, of: account.hasSecondFactor ? .twoFactorEnabled : .twoFactorDisabled)
        }
        return try record(.secondFactorSet, set.account, name: account.name)
    }

    func recordLogin(_ attempt: RecordLogin) throws(Failure) -> ControlAnswer {
        let account = try usableAccount(attempt.account, from: attempt.network)
        if attempt.isIncomplete == true { return ControlAnswer(number: attempt.account) }
        var login = try login(of: attempt.account)
        let until =
            if let network = attempt.network {
                try count(attempt.hasSucceeded, from: network, in: &login)
            } else {
                try count(attempt.hasSucceeded, in: &login)
            }
        try put(login, of: attempt.account)
        try detectSpraying(attempt)
        guard let until else { return ControlAnswer(number: attempt.account) }
        try raise(
            Alert(
                kind: .accountLocked, time: time, account: attempt.account, address: attempt.network
            ))
        var answer = try record(.accountLocked, attempt.account, name: account.name, value: until)
        answer.lockedUntil = until
        return answer
    }

    /// Records a login attempt from a network. If the attempt locks the account, returns when the
    /// lock ends.
    private func count(
        _ hasSucceeded: Bool, from name: String, in login: inout LoginRow
    ) throws(Failure) -> UInt64? {
        let (lockTime, countMax) = (
            try nanoseconds(of: .lockTime), try value(of: .loginFailureCount)
        )
        var network = LoginNetwork(name: name, isKnown: false, failureCount: 0, failed: 0)
        if let index = login.networks.firstIndex(where: { $0.name == name }) {
            network = login.networks.remove(at: index)
        }
        if hasSucceeded {
            network = .known(name)
        } else {
            if network.failed + lockTime <= time { network.failureCount = 0 }
            network.failureCount += 1
            network.failed = time
            network.lockedUntil = network.failureCount >= countMax ? time + lockTime : nil
            if network.lockedUntil != nil { network.failureCount = 0 }
        }
        let peers = login.networks.indices.filter { login.networks[$0].isKnown == network.isKnown }
        if peers.count >= limits.loginNetworkCountMax, let oldest = peers.first {
            login.networks.remove(at: oldest)
        }
        login.networks.append(network)
        guard !network.isKnown else { return network.lockedUntil }
        // The failure count that all unknown networks share expires relative to its first failure.
        // Otherwise two networks could keep it from ever expiring.
        if login.failed + lockTime <= time { login.failureCount = 0 }
        if login.failureCount == 0 { login.failed = time }
        login.failureCount += 1
        let sharedLock = lock(&login, at: countMax * limits.sharedFailureFactor, for: lockTime)
        return sharedLock ?? network.lockedUntil
    }

    /// Records a login attempt whose command doesn't name the client's network.
    private func count(_ hasSucceeded: Bool, in login: inout LoginRow) throws(Failure) -> UInt64? {
        let lockTime = try nanoseconds(of: .lockTime)
        if hasSucceeded || login.failed + lockTime <= time { login.failureCount = 0 }
        if !hasSucceeded {
            login.failureCount += 1
            login.failed = time
        }
        return lock(&login, at: try value(of: .loginFailureCount), for: lockTime)
    }

    private func lock(_ login: inout LoginRow, at countMax: UInt64, for lockTime: UInt64) -> UInt64?
    {
        login.lockedUntil = login.failureCount >= countMax ? time + lockTime : nil
        if login.lockedUntil != nil { login.failureCount = 0 }
        return login.lockedUntil
    }

    func useSecondFactor(_ use: UseSecondFactor) throws(Failure) -> ControlAnswer {
        let account = try usableAccount(use.account, from: use.network)
        guard account.hasSecondFactor else { throw refusal(.noSecondFactor, use.account) }
        var login = try login(of: use.account)
        if let last = login.secondFactorStep, use.step <= last {
            throw refusal(.codeUsed, use.account, value: use.step, limit: last)
        }
        login.secondFactorStep = use.step
        try put(login, of: use.account)
        return ControlAnswer(number: use.account)
    }

    func useRecoveryCode(_ use: UseRecoveryCode) throws(Failure) -> ControlAnswer {
        let account = try usableAccount(use.account, from: use.network)
        var credentials = try credentials(of: use.account)
        guard var factor = credentials.secondFactor else {
            throw refusal(.noSecondFactor, use.account)
        }
        guard RecoveryCodes.remove([UInt8](use.code), from: &factor.recoveryCodes) else {
            throw refusal(.codeUnknown, use.account)
        }
        credentials.secondFactor = factor
        try put(credentials, of: use.account)
        let left = factor.recoveryCodes.count / RecoveryCodes.byteCount
        var answer = try record(
            .recoveryCodeUsed, use.account, name: account.name, value: UInt64(left))
        answer.count = UInt32(left)
        return answer
    }

    /// Loads an account that may log in now (invariants 1 and 2).
    private func usableAccount(_ number: UInt64, from network: String?) throws(Failure)
        -> AccountRow
    {
        let account = try account(number)
        guard account.status == .active else { throw refusal(.accountNotActive, number) }
        if let until = try login(of: number).lockEnd(for: network), until > time {
            throw refusal(.accountLocked, number, value: until)
        }
        return account
    }

    // MARK: Rows

    func check(_ password: PasswordVerifier?) throws(Failure) {
        guard let password else { return }
        guard !password.algorithm.isEmpty, !password.verifier.isEmpty else {
            throw refusal(.verifierMalformed)
        }
    }

    func credentials(of account: UInt64) throws(Failure) -> CredentialsRow {
        try row(at: ControlKeys.credentials(account)) ?? CredentialsRow()
    }

    func put(_ credentials: CredentialsRow, of account: UInt64) throws(Failure) {
        let key = ControlKeys.credentials(account)
        if credentials == CredentialsRow() { remove(key) } else { try put(credentials, at: key) }
    }

    func login(of account: UInt64) throws(Failure) -> LoginRow {
        try row(at: ControlKeys.login(account)) ?? LoginRow(failureCount: 0, failed: 0)
    }

    /// Ends the locks that a wrong clock has put in the future.
    func forgetFutureFailures(of account: UInt64) throws(Failure) {
        let before = try login(of: account)
        var login = before
        let latest = try time + nanoseconds(of: .lockTime)
        if login.failed > time || login.lockedUntil ?? 0 > latest {
            (login.failureCount, login.lockedUntil) = (0, nil)
        }
        login.networks = login.networks.compactMap {
            $0.failed <= time ? $0 : $0.isKnown ? .known($0.name) : nil
        }
        // A code lasts 30 seconds, and the next one is accepted too.
        login.secondFactorStep = login.secondFactorStep.map { min($0, time / 30_000_000_000 + 1) }
        if login != before { try put(login, of: account) }
    }

    private func put(_ login: LoginRow, of account: UInt64) throws(Failure) {
        let key = ControlKeys.login(account)
        var login = login
        if login.failureCount == 0 { login.failed = 0 }
        if login == LoginRow(failureCount: 0, failed: 0) {
            remove(key)
        } else {
            try put(login, at: key)
        }
    }
}

extension LoginRow {
    /// The time until which logins from the network are refused. This time may be in the past.
    package func lockEnd(for name: String?) -> UInt64? {
        let network = networks.first { $0.name == name }
        return [network?.lockedUntil, network?.isKnown == true ? nil : lockedUntil]
            .compactMap(\.self).max()
    }
}

extension LoginNetwork {
    fileprivate static func known(_ name: String) -> LoginNetwork {
        LoginNetwork(name: name, isKnown: true, failureCount: 0, failed: 0)
    }
}

/// An account's recovery codes, stored as concatenated hashes.
enum RecoveryCodes {
    static let byteCount = 32

    /// Removes a recovery code from the list, and returns whether it was found.
    static func remove(_ code: [UInt8], from codes: inout [UInt8]) -> Bool {
        for start in stride(from: 0, to: codes.count, by: byteCount)
        where codes[start..<(start + byteCount)] == code[...] {
            codes.removeSubrange(start..<(start + byteCount))
            return true
        }
        return false
    }
}
