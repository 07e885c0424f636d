internal import Control
internal import JSON
package import Schema

/// The configuration of single sign-on, without the client secret. Empty texts stand for defaults.
package struct ProviderSettings: Sendable {
    package var issuer = ""
    package var client = ""
    package var label = ""
    package var scopes = ""
    package var subjectClaim = ""
    package var groupsClaim = ""
    package var administratorGroup = ""

    package init() {}
}

// Administration of the identity provider.
extension Authenticator {
    package func providerSettings(for caller: Caller) async throws -> ProviderSettings {
        try caller.requireAdministrator()
        var settings = ProviderSettings()
        guard let row = try await storedProvider() else { return settings }
        (settings.issuer, settings.client) = (row.issuer, row.client)
        (settings.label, settings.scopes) = (row.label ?? "", row.scopes ?? "")
        (settings.subjectClaim, settings.groupsClaim) = (
            row.subjectClaim ?? "", row.groupsClaim ?? ""
        )
        settings.administratorGroup = row.administratorGroup ?? ""
        return settings
    }

    /// Sets the provider, or turns single sign-on off. A provider can appoint administrators, so
    /// this needs a recent login. Without a secret, the stored one stays.
    package func setProvider(
        _ settings: ProviderSettings?, secret: String? = nil,
        for caller: Caller
    ) async throws {
        try caller.requireAdministrator()
        _ = try await command(from: .administrator(caller), request: caller.request) {
            let stored = try await storedProvider()
            var set = SetIdentityProvider()
            if let settings {
                func given(_ text: String) -> String? { text.isEmpty ? nil : text }
                let row = IdentityProviderRow(
                    issuer: settings.issuer, client: settings.client, secret: stored?.secret ?? [],
                    label: given(settings.label), scopes: given(settings.scopes),
                    subjectClaim: given(settings.subjectClaim),
                    groupsClaim: given(settings.groupsClaim),
                    administratorGroup: given(settings.administratorGroup))
                set.provider = try await checked(row, secret: secret)
            }
            return .changeLogins(ChangeLogins(step: .setProvider(set)))
        }
    }

    package func checkProvider(for caller: Caller) async throws {
        try caller.requireAdministrator()
        _ = try await checked(currentProvider(), secret: nil)
    }

    /// Contacts a provider for an administrator, and returns its row with the encrypted secret.
    package func checked(_ provider: IdentityProviderRow, secret: String?) async throws
        -> IdentityProviderRow
    {
        var provider = provider
        if let secret {
            provider.secret = try await sealer().seal(
                Array(secret.utf8), context: provider.secretContext)
        }
        if let problem = provider.problem { throw ServiceError(.invalid, "bad_provider", problem) }
        let (site, secret) = (try await site(), try await clientSecret(of: provider))
        let client = ClientID.address("administrator")
        _ = try await providerClient.load(provider.issuer, for: client)
        // A provider checks the client before the code, so a made-up code tests the secret.
        let madeUp = String(repeating: "0", count: 43)
        let (status, answer) = try await providerClient.redeem(
            code: madeUp, verifier: madeUp, redirectURL: site.redirectURL, at: provider,
            secret: secret, for: client)
        if status == 401
            || ["invalid_client", "unauthorized_client"].contains(answer?["error"]?.string)
        {
            throw ProviderClient.failure(
                "refuses the client; check its ID, its secret, and its redirect URI \(site.redirectURL)"
            )
        }
        // A change isn't refused for this, because it may be the repair of an outage.
        if try await storedProvider() == provider { try await checkLocalAdministrator() }
        return provider
    }

    /// Only a gateway may read credentials, so `cairn admin settings` can't check this.
    private func checkLocalAdministrator() async throws {
        let values = try await settings()
        let name = values[.ssoLocalAdministrator]
        guard values[.ssoRequired],
            let found = try await account(AccountQuery(name: name)),
            let stored = try await credentials(of: found.account.account)?.credentials,
            stored.passkeys.isEmpty, stored.password == nil || stored.password?.isTemporary == true
        else { return }
        throw ServiceError(
            .conflict, "last_login_method",
            "the provider works, but the local administrator has no password for an outage; "
                + "run `cairn admin user reset-password \(name)`, and open the link")
    }

    func storedProvider() async throws -> IdentityProviderRow? {
        try await query(IdentityProviderQuery()).provider
    }

    func currentProvider() async throws -> IdentityProviderRow {
        guard let provider = try await storedProvider() else {
            throw ServiceError(
                .conflict, "sso_off", "single sign-on is off; `cairn admin sso set` turns it on")
        }
        return provider
    }

    /// The secret opens only for its issuer and client, so no other server ever gets it.
    func clientSecret(of provider: IdentityProviderRow) async throws -> String {
        guard let secret = try await sealer().open(provider.secret, context: provider.secretContext)
        else {
            throw ServiceError(
                .invalid, "bad_provider", "a new issuer or client ID needs its client secret")
        }
        return String(decoding: secret, as: UTF8.self)
    }
}

extension IdentityProviderRow {
    func context(of use: String) -> String { "provider \(use) \(issuer) \(client)" }

    fileprivate var secretContext: [UInt8] { Array(context(of: "secret").utf8) }

    fileprivate var problem: String? {
        if SiteAddress(issuer)?.isSecure != true || issuer.contains(where: "?#".contains) {
            "the issuer must be a URL with https, such as https://login.example.org"
        } else if issuer.hasSuffix("/.well-known/openid-configuration") {
            "the issuer is this URL without /.well-known/openid-configuration"
        } else if client.isEmpty {
            "the client ID is missing"
        } else if scopes?.split(separator: " ").contains("openid") == false {
            "the scopes must include openid, and be separated by spaces"
        } else if administratorGroup != nil, groupsClaim == nil {
            "a group of administrators needs the name of the groups claim"
        } else if ["email", "name", "preferred_username"].contains(subjectClaim) {
            "names and addresses can change hands; the subject claim must be a permanent ID"
        } else if (try? encoded()) == nil {
            "the label may have 63 bytes, and the other values 255"
        } else {
            nil
        }
    }
}
