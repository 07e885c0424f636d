internal import JSON
package import Schema

// The identity provider, as the control group stores it.
extension Authenticator {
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
        return provider
    }

    package func storedProvider() async throws -> IdentityProviderRow? {
        try await query(IdentityProviderQuery()).provider
    }

    package func currentProvider() async throws -> IdentityProviderRow {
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
