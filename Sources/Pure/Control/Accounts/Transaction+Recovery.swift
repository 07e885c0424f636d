package import Schema

// The ways into an account, and the recovery that closes them.
//
// 1. `CredentialKind` has every way in. Listing and recovery switch over it, so a new kind doesn't
//    compile until both cover it.
// 2. A second factor isn't among them, because it opens nothing by itself. It survives a recovery,
//    so that a reset link alone never passes two-factor authentication.
// 3. An identity that the provider or an administrator has linked stays. No session can choose it.
// 4. Links for a new password go to the account's address. So an administrator's recovery also
//    replaces an address that a session has chosen. A session's recovery removes it, because the
//    user may have lost the earlier mailbox. A recovery by mail has proved the address.
extension Transaction {
    /// Closes every way into an account but one session. The caller stores `account`.
    func recover(
        _ account: inout AccountRow, _ number: UInt64, keeping session: UInt64? = nil
    ) throws(Failure) {
        var credentials = try credentials(of: number)
        for kind in CredentialKind.allCases {
            switch kind {
            case .password: credentials.password = nil
            case .passkey: credentials.passkeys = []
            case .identity:
                if account.isSelfLinked == true {
                    (account.identity, account.isSelfLinked) = (nil, nil)
                }
            case .session, .apiToken, .accessKey, .adminToken:
                try removeTokens(of: number, but: session) { CredentialKind($0.kind) == kind }
            }
        }
        try put(credentials, of: number)
        if session != nil, account.assignedEmail != nil, let chosen = account.email.take() {
            try notify(number, of: .emailChanged, name: chosen)
        }
        guard !isSelfService, let assigned = account.assignedEmail.take() else { return }
        let holder = try self.number(at: ControlKeys.account(withEmail: Names.lowercased(assigned)))
        account.email = assigned.isEmpty || holder ?? number != number ? nil : assigned
    }

    /// Lists the ways into an account that aren't tokens.
    func logins(of number: UInt64, _ account: AccountRow) throws(Failure) -> [LoginInfo] {
        let credentials = try credentials(of: number)
        return CredentialKind.allCases.flatMap { kind -> [LoginInfo] in
            switch kind {
            case .password:
                credentials.password.map {
                    [LoginInfo(kind: kind, name: $0.isTemporary == true ? "login link" : "")]
                } ?? []
            case .passkey:
                credentials.passkeys.map {
                    LoginInfo(kind: kind, name: $0.name, created: $0.created)
                }
            case .identity: account.identity.map { [LoginInfo(kind: kind, name: $0.subject)] } ?? []
            case .session, .apiToken, .accessKey, .adminToken: []
            }
        }
    }
}

extension CredentialKind {
    package init(_ kind: AccountTokenKind) {
        self =
            switch kind {
            case .session: .session
            case .program: .apiToken
            case .accessKey: .accessKey
            case .administrator: .adminToken
            }
    }
}

extension AccountTokenRow {
    /// Tokens for `cairn admin` come from an operator, and not from a login.
    package func lacksSecondFactor(of owner: AccountAnswer) -> Bool {
        owner.needsSecondFactor == true && isSecondFactorProved != true && kind != .administrator
    }
}
