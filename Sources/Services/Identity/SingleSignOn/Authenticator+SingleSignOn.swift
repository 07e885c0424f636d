internal import Accounts
internal import Coding
internal import Crypto
internal import JSON
internal import Schema
internal import World

/// Where the browser logs in, and the ticket that it keeps until it has returned.
package struct ProviderRedirect: Sendable {
    package let url: String
    package let ticket: String
}

// Logs users in with OpenID Connect's code flow.
//
// 1. The state, the nonce and PKCE's verifier are derived from the ticket, which appears in no URL.
//    So only the browser that began a login can finish it, and only with that login's code.
// 2. A ticket works only with the provider for which it was issued.
// 3. The provider's tokens never leave the gateway, and aren't stored.
// 4. While SCIM is on, a login creates no account, because SCIM would never disable it.
// 5. A session's login is as recent as the one at the provider, which may have asked for nothing.
extension Authenticator {
    package static let defaultScopes = "openid profile email"
    private static let logoutEvent = "http://schemas.openid.net/event/backchannel-logout"

    /// A guest logs in, and a session renews its recent login.
    package func beginProviderLogin(for caller: Caller) async throws -> ProviderRedirect {
        try await redirect(to: caller.account == .guest ? .logIn : .confirm, for: caller)
    }

    /// Begins a login whose identity is then linked to the caller's account.
    package func beginLinking(for caller: Caller)
        async throws -> ProviderRedirect
    {
        return try await redirect(to: .register, for: caller)
    }

    private func redirect(to purpose: LoginTicket.Purpose, for caller: Caller) async throws
        -> ProviderRedirect
    {
        let provider = try await currentProvider()
        let url = try await providerClient.metadata(of: provider.issuer, for: caller.client)
            .authorizationURL
        let ticket = try await issueTicket(
            to: purpose, in: provider.context(of: "ticket"), for: caller)
        let secrets = try await secrets(of: ticket)
        var fields = [
            ("response_type", "code"), ("client_id", provider.client),
            ("redirect_uri", try await site().redirectURL),
            ("scope", provider.scopes ?? Self.defaultScopes), ("state", secrets.state),
            ("nonce", secrets.nonce), ("code_challenge_method", "S256"),
            ("code_challenge", Base64URL.encode(Secrets.hash(Array(secrets.verifier.utf8)))),
        ]
        // Any `max_age` makes the provider state when its user last entered credentials.
        fields +=
            purpose == .logIn
            ? [("max_age", "\(Int32.max)")]
            : [("prompt", "login"), ("max_age", "\(SignedToken.ageMax)")]
        return ProviderRedirect(
            url: url + (url.contains("?") ? "&" : "?") + ProviderClient.form(fields), ticket: ticket
        )
    }

    /// Returns nil if the ticket was issued to an existing session.
    package func finishProviderLogin(
        ticket text: String, state: String, code: String, clientName: String, for guest: Caller
    ) async throws -> Session? {
        let provider = try await currentProvider()
        let ticket = try await openTicket(text, in: provider.context(of: "ticket"))
        let secrets = try await secrets(of: text)
        guard state == secrets.state else { throw ControlError(code: .challengeUsed) }
        let claims: UserClaims
        do { claims = try await redeem(code, secrets, at: provider, for: guest) } catch {
            options.onFailedLogin(
                FailedLogin(
                    reason: .providerFailed, name: nil, address: guest.address, detail: "\(error)"))
            throw error
        }
        // Not every provider states the time. Glewlwyd sends 0 for that.
        let time = min(max(0, claims.token["auth_time"]?.seconds ?? 0), secondsNow)
        if ticket.purpose != .logIn, time != 0, time < secondsNow - SignedToken.ageMax {
            throw SignedToken.refusal("the login isn't recent; log out at the provider first")
        }
        if ticket.purpose == .register {
            let link = LinkIdentity(
                challenge: ticket.challenge, identity: try claims.identity(), owner: ticket.owner)
            try await changeLogins(.link(link), from: guest.address)
            return nil
        }
        let token = try BearerToken.draw(from: random.bytes)
        let new = NewSession(
            hash: token.hash, name: clientName, logoutKeys: claims.logoutKeys,
            authenticated: UInt64(time) * 1_000_000_000)
        let login = try claims.login(ticket.challenge, ticket.result(starting: new))
        if ticket.purpose == .logIn { try await requireProvisioned(login, from: guest.address) }
        try await changeLogins(.providerLogin(login), from: guest.address)
        return ticket.purpose == .logIn ? try await session(with: token) : nil
    }

    /// Enforces invariant 4.
    private func requireProvisioned(_ login: ProviderLogin, from address: String) async throws {
        let question = IdentityProviderQuery(subject: login.identity.subject)
        let found = try await query(question)
        guard found.awaitsProvisioning == true else { return }
        let user = "\(login.name) with the externalId \(login.identity.subject.debugDescription)"
        options.onFailedLogin(
            FailedLogin(
                reason: .providerFailed, name: nil, address: address,
                detail: "SCIM hasn't provisioned \(user)"))
        throw ServiceError(
            .forbidden, "not_provisioned",
            "no account is set up for this login yet; ask an administrator to check that SCIM provisions \(user)"
        )
    }

    private func redeem(
        _ code: String, _ secrets: FlowSecrets, at provider: IdentityProviderRow, for guest: Caller
    ) async throws -> UserClaims {
        let (status, answer) = try await providerClient.redeem(
            code: code, verifier: secrets.verifier, redirectURL: site().redirectURL, at: provider,
            secret: clientSecret(of: provider), for: guest.client)
        guard status == 200, let text = answer?["id_token"]?.string else {
            throw ProviderClient.failure(
                "has refused the login (status \(status), \(ProviderClient.quoted(answer?["error"]))); start it again"
            )
        }
        var claims = try await verify(SignedToken(text), from: provider, for: guest)
        guard claims.token["nonce"]?.string == secrets.nonce else {
            throw SignedToken.refusal("it belongs to another login")
        }
        guard claims.token["exp"] != nil, let subject = claims.token["sub"]?.string else {
            throw SignedToken.refusal("it lacks the claim exp or sub")
        }
        guard claims.needsUserInfo, let access = answer?["access_token"]?.string,
            let url = try await providerClient.metadata(of: provider.issuer, for: guest.client)
                .userInfoURL
        else { return claims }
        claims.userInfo = try await providerClient.userInfo(
            at: url, accessToken: access, for: guest.client)
        if let profile = claims.userInfo, profile["sub"]?.string != subject {
            throw SignedToken.refusal("its profile belongs to another user")
        }
        return claims
    }

    package func unlinkIdentity(for caller: Caller)
        async throws
    {
        _ = try await command(from: .user(caller), request: caller.request) {
            guard try await loginMethods(for: caller).hasPassword,
                try await !loginOptions().isProviderRequired
            else {
                throw ServiceError(
                    .conflict, "last_login_method",
                    "you couldn't log in with a password afterwards; ask an administrator")
            }
            return .changeLogins(
                ChangeLogins(step: .unlink(UnlinkIdentity(account: caller.account.rawValue))))
        }
    }

    /// Ends the sessions that a token of OpenID Connect's back-channel logout names.
    package func logOut(withProviderToken text: String, for guest: Caller) async throws {
        let token = try SignedToken(text)
        let claims = try await verify(token, from: currentProvider(), for: guest)
        guard claims.token["events"]?[Self.logoutEvent] != nil, claims.token["nonce"] == nil,
            let key = claims.logoutKeys.first, let issued = claims.token["iat"]?.seconds
        else { throw SignedToken.refusal("it isn't a logout token") }
        let challenge = LoginChallenge(
            id: FixedBytes(array: Array(Secrets.hash(token.message)[..<16])),
            expires: UInt64(issued + SignedToken.ageMax) * 1_000_000_000)
        do {
            try await changeLogins(
                .providerLogout(ProviderLogout(challenge: challenge, key: key)), from: guest.address
            )
        } catch let error as ControlError where error.code == .challengeUsed {
            // A repeated token has had its effect, and must not end later sessions.
        }
    }

    private func verify(_ token: SignedToken, from provider: IdentityProviderRow, for guest: Caller)
        async throws -> UserClaims
    {
        let keys = try await providerClient.keys(
            of: provider.issuer, toVerify: token, for: guest.client)
        return UserClaims(
            provider: provider, token: try token.claims(from: provider, keys: keys, now: secondsNow)
        )
    }

    private typealias FlowSecrets = (state: String, nonce: String, verifier: String)

    private func secrets(of ticket: String) async throws -> FlowSecrets {
        let sealer = try await sealer()
        func derive(_ name: String) -> String {
            Base64URL.encode(sealer.code(of: [Array(name.utf8), Array(ticket.utf8)]).array)
        }
        return (derive("state"), derive("nonce"), derive("verifier"))
    }

    private var secondsNow: Int { Int(clock.wallTime().stored / 1_000_000_000) }
}

extension SiteAddress {
    /// The web page finishes a login at this address.
    var redirectURL: String { origin + "/login/sso" }
}
