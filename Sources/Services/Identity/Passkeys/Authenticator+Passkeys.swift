internal import Accounts
internal import Coding
internal import Crypto
internal import JSON
internal import KeyValue
internal import Schema
package import World

package struct PasskeyInfo: Sendable {
    package let id: String
    package let name: String
    package let created: WallTime
    package let used: WallTime?

    init(_ passkey: Passkey) {
        id = Digest(array: [UInt8](passkey.id)).hex
        name = passkey.name
        created = WallTime(stored: passkey.created)
        used = passkey.used.map { WallTime(stored: $0) }
    }
}

/// What a browser returns both when it creates a passkey and when it uses one.
package struct PasskeyResponse: Sendable {
    let id: FixedBytes<32>
    let clientData: [UInt8]
    let authenticatorData: [UInt8]

    /// All values are in Base64URL.
    package init(credentialID: String, clientData: String, authenticatorData: String) {
        id = FixedBytes(array: Secrets.hash(Base64URL.decode(credentialID) ?? []))
        self.clientData = Base64URL.decode(clientData) ?? []
        self.authenticatorData = Base64URL.decode(authenticatorData) ?? []
    }
}

// Passkeys (WebAuthn level 2, sections 7.1 and 7.2).
//
// 1. A passkey is discoverable: it names its account, so a login needs no username.
// 2. The authenticator must have verified the user, so a passkey replaces both factors.
// 3. Cairn asks for no attestation. The browser extracts the public key, so no CBOR is parsed here.
extension Authenticator {
    private static let ticketContext = "passkey"
    /// The flags "user present" and "user verified".
    private static let requiredFlags: UInt8 = 0b101

    /// Returns a challenge. A guest logs in with it, and a session renews its recent login.
    package func beginPasskeyLogin(for caller: Caller) async throws -> String {
        try await passkeyChallenge(to: caller.account == .guest ? .logIn : .confirm, for: caller)
    }

    /// Returns the challenge for `addPasskey`.
    package func beginAddingPasskey(for caller: Caller)
        async throws -> String
    {
        return try await passkeyChallenge(to: .register, for: caller)
    }

    package func addPasskey(
        _ name: String, _ response: PasskeyResponse, publicKey: String, for caller: Caller
    ) async throws {
        let owner = try AccountSession(caller)
        _ = try await command(
            from: .user(caller), request: caller.request
        ) {
            let key = Base64URL.decode(publicKey) ?? []
            guard let (ticket, signCount) = try await check(response, type: "webauthn.create"),
                ticket.purpose == .register, ticket.owner == owner, key.count <= 1_024,
                Self.publicKey(key)?.algorithm != nil
            else {
                throw ServiceError(
                    .invalid, "bad_passkey",
                    "a passkey must be made for this site, verify its user, and use ES256 or RS256")
            }
            let passkey = Passkey(
                id: response.id, key: key, name: name, signCount: signCount, created: 0)
            let add = AddPasskey(challenge: ticket.challenge, owner: owner, passkey: passkey)
            return .changeLogins(ChangeLogins(step: .addPasskey(add)))
        }
    }

    package func removePasskey(
        _ id: String, for caller: Caller
    ) async throws {
        _ = try await command(from: .user(caller), request: caller.request) {
            guard let id = Digest(hex: id) else { throw ControlError(code: .noPasskey) }
            let remove = RemovePasskey(
                account: caller.account.rawValue, id: FixedBytes(bytes: id.bytes))
            return .changeLogins(ChangeLogins(step: .removePasskey(remove)))
        }
    }

    /// Returns nil if the challenge was made for an existing session.
    package func finishPasskeyLogin(
        _ response: PasskeyResponse, account: UInt64, signature: String, clientName: String,
        for guest: Caller
    ) async throws -> Session? {
        let signed = response.authenticatorData + Secrets.hash(response.clientData)
        guard let (ticket, signCount) = try await check(response, type: "webauthn.get"),
            ticket.purpose != .register,
            let passkeys = try await credentials(of: account)?.credentials.passkeys,
            let passkey = passkeys.first(where: { $0.id == response.id }),
            Self.publicKey(passkey.key)?.verifies(Base64URL.decode(signature) ?? [], of: signed)
                == true
        else {
            options.onFailedLogin(
                FailedLogin(reason: .wrongPasskey, name: nil, address: guest.address))
            throw ServiceError(
                .forbidden, "wrong_passkey",
                "this passkey is unknown or was removed; log in another way")
        }
        let token = try BearerToken.draw(from: random.bytes)
        let login = PasskeyLogin(
            challenge: ticket.challenge, account: account, id: response.id, signCount: signCount,
            result: ticket.result(starting: NewSession(hash: token.hash, name: clientName)))
        try await changeLogins(.passkeyLogin(login), from: guest.address)
        return ticket.purpose == .logIn ? try await session(with: token) : nil
    }

    private func passkeyChallenge(to purpose: LoginTicket.Purpose, for caller: Caller) async throws
        -> String
    {
        _ = try await site()
        return try await issueTicket(to: purpose, in: Self.ticketContext, for: caller)
    }

    /// Checks everything but the signature. The authenticator's data begins with the hash of the
    /// host name, one byte of flags, and the counter.
    private func check(_ response: PasskeyResponse, type: String) async throws
        -> (ticket: LoginTicket, signCount: UInt32)?
    {
        let (site, data) = (try await site(), response.authenticatorData)
        guard let client = JSONValue(untrusted: response.clientData),
            client["type"]?.string == type,
            client["origin"]?.string == site.origin, client["crossOrigin"]?.boolean != true,
            data.count >= 37, data.starts(with: Secrets.hash(Array(site.hostName.utf8))),
            data[32] & Self.requiredFlags == Self.requiredFlags
        else { return nil }
        let ticket = try await openTicket(client["challenge"]?.string ?? "", in: Self.ticketContext)
        return (ticket, data[33..<37].reduce(0) { $0 << 8 | UInt32($1) })
    }

    private static func publicKey(_ der: [UInt8]) -> PublicKey? {
        try? PublicKey(der: RawSpan(_elements: der.span))
    }
}
