internal import Schema

// Passkeys are part of an account's credentials, so they go when those do.
//
// 1. A session that has ended adds no passkey, and a removed passkey starts no session.
// 2. A signature counter must grow once it has left 0. Otherwise the key has been cloned.
// 3. A passkey can't be guessed, so it works while wrong passwords have locked the account.
extension Transaction {
    func addPasskey(_ add: AddPasskey) throws(Failure) -> ControlAnswer {
        let (number, account) = (add.owner.account, try account(add.owner.account))
        _ = try session(add.owner)
        try requireLocalLogin(of: account)
        try use(add.challenge)
        var credentials = try credentials(of: number)
        credentials.passkeys.removeAll { $0.id == add.passkey.id }
        guard credentials.passkeys.count < ControlLimits.passkeyCountMax else {
            throw refusal(.tooManyPasskeys, number, limit: UInt64(ControlLimits.passkeyCountMax))
        }
        var passkey = add.passkey
        passkey.name = try Names.checked(display: passkey.name)
        passkey.created = time
        credentials.passkeys.append(passkey)
        try put(credentials, of: number)
        try notify(number, of: .passkeyAdded)
        return try record(.passkeyAdded, number, name: account.name)
    }

    func removePasskey(_ remove: RemovePasskey) throws(Failure) -> ControlAnswer {
        let account = try account(remove.account)
        var credentials = try credentials(of: remove.account)
        credentials.passkeys.remove(at: try index(ofPasskey: remove.id, in: credentials))
        try put(credentials, of: remove.account)
        return try record(.passkeyRemoved, remove.account, name: account.name)
    }

    func passkeyLogin(_ login: PasskeyLogin) throws(Failure) -> ControlAnswer {
        try use(login.challenge)
        var credentials = try credentials(of: login.account)
        let index = try index(ofPasskey: login.id, in: credentials)
        let count = credentials.passkeys[index].signCount
        guard count == 0 || login.signCount > count else { throw refusal(.challengeUsed) }
        credentials.passkeys[index].signCount = login.signCount
        credentials.passkeys[index].used = time
        try put(credentials, of: login.account)
        return try finishLogin(login.result, of: login.account, by: .passkey)
    }

    private func index(
        ofPasskey id: FixedBytes<32>, in credentials: CredentialsRow
    ) throws(Failure) -> Int {
        guard let index = credentials.passkeys.firstIndex(where: { $0.id == id }) else {
            throw refusal(.noPasskey)
        }
        return index
    }
}
