internal import Accounts
internal import Cluster
internal import Coding
internal import Control
internal import Crypto
internal import KeyValue
internal import Schema
internal import World

// What a user does by proving that they read a mailbox: choosing a new password, or a new address.
//
// 1. Neither request changes anything. Its link carries a code over the account's address and
//    password, so it works only once. Other changes, which a stolen session could make, don't end it.
// 2. The link for a password counts as a temporary password. So a login with it still needs the
//    second factor, and fails if the account is disabled or single sign-on is required.
// 3. The answer to a forgotten password doesn't tell whether the account exists.
// 4. Only the session of the account can confirm an address. A stranger's click does nothing.
extension Authenticator {
    /// The time that a request takes at least, which exceeds that of queueing a mail (invariant 3).
    private static let resetRequestTime = Duration.milliseconds(500)
    private static let linkLifetime = Duration.seconds(2 * 3_600)

    package func requestPasswordReset(of name: String, for guest: Caller) async throws {
        try throttle.admit([.logins(network: network(of: guest.address))])
        let end = clock.now() + Self.resetRequestTime
        if name.utf8.count <= 253, let found = try await account(AccountQuery(login: name)),
            try await mayReset(found),
            (try? throttle.admit([.resets(found.account.account)])) != nil
        {
            let start = TemporaryPassword.start(at: now, hours: 1) + Invitation.resetMark
            _ = try await notifier.mailLoginLink(
                with: signed(start, for: found.account),
                to: AccountID(rawValue: found.account.account))
        }
        await checker.sleep(until: end)
    }

    /// Whether the text is a current password from `requestPasswordReset`.
    func isResetPassword(_ text: String, of account: AccountInfo) async throws -> Bool {
        guard Invitation.isReset(text), try await verified(text, for: account) != nil,
            let found = try await self.account(AccountQuery(account: account.account))
        else { return false }
        return try await mayReset(found)
    }

    private func mayReset(_ found: AccountAnswer) async throws -> Bool {
        guard found.account.row.status == .active,
            let credentials = try await credentials(of: found.account.account)?.credentials,
            // Otherwise an invitation would never expire.
            let password = credentials.password, password.isTemporary != true,
            // Passkeys may be the second factor here, and a new session could add another.
            found.needsSecondFactor != true || credentials.secondFactor != nil
                || credentials.passkeys.isEmpty
        else { return false }
        return try await loginOptions().offersReset
    }

    // MARK: Name and address

    package func setDisplayName(_ name: String, for caller: Caller) async throws {
        // These characters are invisible, or reverse the text around them.
        let hidden: [ClosedRange<UInt32>] = [
            0x200B...0x200B, 0x202A...0x202E, 0x2060...0x2069, 0xFEFF...0xFEFF,
        ]
        guard name.utf8.count <= 255,
            !name.unicodeScalars.contains(where: { one in hidden.contains { $0 ~= one.value } })
        else {
            throw ServiceError(
                .invalid, "bad_field",
                "a display name has at most 255 bytes, and no invisible characters")
        }
        try admitRareChange(by: caller)
        let update = UpdateAccount(
            account: caller.account.rawValue, displayName: name, isOwnChoice: true)
        _ = try await explaining { try await command(.updateAccount(update), from: .user(caller)) }
    }

    /// Limits the changes that would disturb others in a loop: those of the account make a change of
    /// its password fail, and one of the search language rebuilds an index.
    package func admitRareChange(by caller: Caller) throws {
        try throttle.admit([.changes(caller.account.rawValue)])
    }

    /// Mails a link to the new address. The caller needs a recent login.
    package func requestEmailChange(to address: String, for caller: Caller) async throws {
        guard try await notifier.sendsMail() else {
            throw ServiceError(
                .conflict, "mail_failed",
                "this server sends no mail, so ask an administrator to change your address")
        }
        guard address.contains("@"), address.utf8.count <= 254,
            let found = try await account(AccountQuery(account: caller.account.rawValue))
        else { throw ServiceError(.invalid, "bad_field", "this is not an email address") }
        let trial = TrialQuery(
            command: ControlCommand(actor: 0, body: Self.change(of: found.account, to: address)),
            time: await groups.timeAgreed())
        do { _ = try await explaining { try await query(trial, by: .guest) } } catch let error
            as ControlError where error.code == .emailTaken
        {
            // Only who reads that mailbox learns that it is taken.
        }
        try admitRareChange(by: caller)
        let start =
            TemporaryPassword.start(at: now, hours: 1) + Base64URL.encode(Array(address.utf8))
        try await notifier.mailConfirmation(
            signed(start, for: found.account), to: address, of: found)
    }

    package func confirmEmail(_ code: String, for caller: Caller) async throws {
        guard let found = try await account(AccountQuery(account: caller.account.rawValue)),
            let text = try await verified(code, for: found.account), !Invitation.isReset(code),
            let address = Base64URL.decode(String(text.dropFirst(5)))
        else {
            throw ServiceError(
                .invalid, "token_invalid",
                "this link was used, has expired or is for another account; request a new one")
        }
        let change = Self.change(of: found.account, to: String(decoding: address, as: UTF8.self))
        _ = try await explaining { try await command(change, from: .user(caller)) }
    }

    private static func change(of account: AccountInfo, to address: String) -> ControlCommandBody {
        .updateAccount(
            UpdateAccount(
                account: account.account, revision: account.row.revision, email: address,
                isOwnChoice: true))
    }

    private func explaining<Result>(_ change: () async throws -> Result) async throws -> Result {
        do { return try await change() } catch let error as ControlError
            where error.code == .forbidden
        {
            throw ServiceError(
                .forbidden, "forbidden",
                "your organisation manages this name or address; ask an administrator to change it")
        }
    }

    // MARK: Codes

    /// Appends a full stop and the code to a text that begins with its expiry.
    private func signed(_ text: String, for account: AccountInfo) async throws -> String {
        let password = try await credentials(of: account.account)?.credentials.password
        let code = try await sealer().code(of: [
            Array("mailed link".utf8), [UInt8](fixed: account.account),
            Array((account.row.email ?? "").utf8), password?.verifier ?? [], Array(text.utf8),
        ])
        return text + "." + Base64URL.encode((0..<24).map { code.bytes[$0] })
    }

    /// Returns the text without its code, or nil if the code is wrong or has expired.
    private func verified(_ code: String, for account: AccountInfo) async throws -> String? {
        let text = String(decoding: code.utf8.prefix { $0 != UInt8(ascii: ".") }, as: UTF8.self)
        let expected = try await signed(text, for: account)
        // Comparing hashes takes a time that reveals nothing about the code.
        guard BearerToken(text: expected).hash == BearerToken(text: code).hash,
            isCurrent(until: TemporaryPassword.end(of: text), lifetime: Self.linkLifetime)
        else { return nil }
        return text
    }
}

extension AccountQuery {
    /// Finds an account by what its user types to log in: the name, or the email address.
    init(login: String) {
        self = login.contains("@") ? AccountQuery(email: login) : AccountQuery(name: login)
    }
}
