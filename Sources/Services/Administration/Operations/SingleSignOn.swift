package import APIModel
internal import Accounts
internal import Cluster
internal import Control
internal import Identity
internal import Schema

// The identity provider, and what it may do through SCIM.
extension Administration {
    static let singleSignOnOperations: [any AdminOperation.Type] = [
        API.GetIdentityProvider.self, API.SetIdentityProvider.self, API.RemoveIdentityProvider.self,
        API.CheckIdentityProvider.self, API.LinkAccount.self, API.UnlinkAccount.self,
        API.CreateSCIMToken.self, API.RevokeSCIMToken.self, API.AdoptForSCIM.self,
    ]
}

extension API.GetIdentityProvider: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.IdentityProvider {
        guard let row = try await request.authenticator.storedProvider() else {
            return API.IdentityProvider()
        }
        return API.IdentityProvider {
            ($0.issuer, $0.client) = (row.issuer, row.client)
            ($0.label, $0.scopes) = (row.label ?? "", row.scopes ?? "")
            ($0.subjectClaim, $0.groupsClaim) = (row.subjectClaim ?? "", row.groupsClaim ?? "")
            $0.administratorGroup = row.administratorGroup ?? ""
        }
    }
}

extension API.SetIdentityProvider: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            func given(_ text: String) -> String? { text.isEmpty ? nil : text }
            let row = IdentityProviderRow(
                issuer: issuer, client: client,
                secret: try await request.authenticator.storedProvider()?.secret ?? [],
                label: given(label), scopes: given(scopes), subjectClaim: given(subjectClaim),
                groupsClaim: given(groupsClaim), administratorGroup: given(administratorGroup))
            let checked = try await request.authenticator.checked(row, secret: secret)
            return .changeLogins(
                ChangeLogins(step: .setProvider(Schema.SetIdentityProvider(provider: checked))))
        }
    }
}

extension API.RemoveIdentityProvider: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            .changeLogins(ChangeLogins(step: .setProvider(SetIdentityProvider())))
        }
    }
}

extension API.CheckIdentityProvider: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        let authenticator = request.authenticator
        _ = try await authenticator.checked(authenticator.currentProvider(), secret: nil)
        if let found = try await request.localAdministrator(under: authenticator.settings()),
            let stored = try await authenticator.credentials(of: found.account)?.credentials,
            stored.passkeys.isEmpty, stored.password == nil || stored.password?.isTemporary == true
        {
            throw ServiceError(
                .conflict, "last_login_method",
                "the provider works, but the local administrator has no password for an outage; "
                    + "run `cairn admin user reset-password \(found.row.name)`, and open the link")
        }
        let unmanaged = try await request.control.accountsThatSCIMOverlooks()
        guard unmanaged.isEmpty else {
            throw ServiceError(
                .conflict, "unmanaged_accounts",
                "the provider works, but SCIM won't disable these accounts when their owners leave: "
                    + unmanaged.prefix(20).joined(separator: ", ")
                    + (unmanaged.count > 20 ? " and more" : "")
                    + "; disable each, or provision it with the subject from `cairn admin user show` "
                    + "as its externalId")
        }
        return API.NoContent()
    }
}

extension API.LinkAccount: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            let assign = AssignIdentity(
                account: try await request.number(ofAccount: user), subject: subject)
            return .changeLogins(ChangeLogins(step: .assign(assign)))
        }
    }
}

extension API.UnlinkAccount: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            let found = try await request.account(user).account
            guard found.row.identity != nil else {
                throw ServiceError(
                    .notFound, "not_linked", "\(found.row.name) isn't linked to single sign-on")
            }
            return .changeLogins(
                ChangeLogins(step: .unlink(UnlinkIdentity(account: found.account))))
        }
    }
}

extension API.CreateSCIMToken: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.SCIMToken {
        let page = try await request.page() ?? ""
        let token = try BearerToken.draw(from: request.authenticator.random.bytes)
        let (_, text) = try await request.answer(keeping: token.text) {
            .provision(Provision(step: .setToken(SetProvisioningToken(hash: token.hash))))
        }
        return API.SCIMToken { ($0.url, $0.token) = ("\(page)/scim/v2", text) }
    }
}

extension API.RevokeSCIMToken: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change { .provision(Provision(step: .setToken(SetProvisioningToken()))) }
    }
}

extension API.AdoptForSCIM: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            let adopt =
                name.hasPrefix("group:")
                ? AdoptProvisioned(
                    kind: .group,
                    number: try await request.number(ofGroup: String(name.dropFirst(6))))
                : AdoptProvisioned(kind: .user, number: try await request.number(ofAccount: name))
            return .provision(Provision(step: .adopt(adopt)))
        }
    }
}

extension AdminRequest {
    /// The administrator who can log in during an outage of the provider. Nil unless single sign-on
    /// is required. Throws if these settings would lock everybody out.
    func localAdministrator(under settings: SettingsAnswer) async throws -> AccountInfo? {
        guard settings[.ssoRequired] else { return nil }
        let name = settings[.ssoLocalAdministrator]
        // The lookup ignores case, but a login compares the setting exactly.
        guard let found = try await authenticator.account(AccountQuery(name: name))?.account,
            found.row.name == name, found.row.isAdministrator, found.row.status == .active
        else {
            throw ServiceError(
                .conflict, "last_login_method",
                "no active administrator is named \"\(name)\", so nobody could log in during an "
                    + "outage of the provider; set sso.local-administrator to one")
        }
        return found
    }
}
