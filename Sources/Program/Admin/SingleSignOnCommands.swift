internal import APIModel
internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Platform
internal import Schema

/// Commands that connect the cluster to an OpenID Connect provider.
struct SingleSignOnCommands: ConnectedCommands {
    private static let issuer = Key(
        optional: "issuer", .string, help: "The provider's issuer URL, exactly as it states it.")
    private static let client = Key(
        optional: "client", .string, help: "Cairn's client ID at the provider.", reach: .flag)
    private static let credentials = Key(
        optional: "credentials", .path, help: "A file that contains the client secret.",
        reach: .flag)
    private static let label = Key(
        optional: "label", .string, help: "The provider's name on the login page.", reach: .flag)
    private static let scopes = Key(
        optional: "scopes", .string, help: "The scopes, instead of \"openid profile email\".",
        reach: .flag)
    private static let subjectClaim = Key(
        optional: "subject-claim", .string,
        help: "The claim with a user's permanent ID, instead of sub.", reach: .flag)
    private static let groupsClaim = Key(
        optional: "groups-claim", .string, help: "The claim that lists a user's groups.",
        reach: .flag)
    private static let administratorGroup = Key(
        optional: "admin-group", .string,
        help: "The group in that claim whose members are administrators.", reach: .flag)
    private static let user = Key(required: "name", .string, help: "The username.")
    private static let subject = Key(
        required: "subject", .string, help: "The user's ID at the provider: SCIM's externalId.")
    private static let adopted = Key(required: "name", .string, help: "A username, or group:NAME.")

    static let command = AdminCLICommand(
        group: "sso", summary: "Manage single sign-on and SCIM.",
        commands: [
            Command(
                "set", summary: "Let users log in through an OpenID Connect provider.",
                discussion:
                    "Set `cluster.url` first. The client's redirect URI is that address with "
                    + "/login/sso. A new provider needs ISSUER, --client and --credentials. "
                    + "Afterwards, options that you leave out keep their values, and '' resets one.",
                examples: [
                    Example(
                        "cairn admin sso set https://login.example.org --client cairn --credentials secret.txt",
                        "Adds single sign-on to the login page."),
                    Example(
                        "cairn admin sso set --credentials new-secret.txt",
                        "Replaces the client secret."),
                ], arguments: [issuer],
                sections: [
                    HelpSection(
                        "Options",
                        [
                            client, credentials, label, scopes, subjectClaim, groupsClaim,
                            administratorGroup, Terminal.dryRun, Terminal.yes,
                        ]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { try await $0.set() }),
            Command(
                "show", summary: "Show the provider, and the addresses to register there.",
                examples: ["cairn admin sso show"],
                sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.show() }),
            Command(
                "test", summary: "Test the provider's keys and the client secret from a gateway.",
                discussion: "With SCIM, it also checks that SCIM manages every linked account.",
                examples: ["cairn admin sso test"],
                sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.check() }),
            Command(
                "link", summary: "Link an account to a user at the provider.",
                discussion: "That user can then log in to the account, and SCIM can manage it.",
                examples: ["cairn admin sso link anna 248289761001"],
                arguments: [user, subject],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.link() }),
            Command(
                "adopt", summary: "Let SCIM manage an account or a group that it didn't create.",
                examples: ["cairn admin sso adopt anna"],
                arguments: [adopted],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.adopt() }),
            Command(
                "unlink", summary: "Unlink an account from its user at the provider.",
                discussion: "That user's next login creates a new account, unless SCIM is on.",
                examples: ["cairn admin sso unlink anna"],
                arguments: [user],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.unlink() }),
            Command(
                "disable", summary: "Turn single sign-on off. Accounts and sessions stay.",
                discussion:
                    "Users without a password then need a link from `cairn admin user reset-password`.",
                examples: ["cairn admin sso disable"],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.disable() }),
            SCIMTokenCommand.command,
        ])

    let admin: AdminCommands

    private func disable() async throws {
        if try await admin.change(API.RemoveIdentityProvider(), "turn single sign-on off") != nil {
            try await show()
        }
    }

    private func set() async throws {
        let (settings, stored) = (admin.settings, try await admin.call(API.GetIdentityProvider()))
        var set = API.SetIdentityProvider()
        (set.issuer, set.secret) = (settings[Self.issuer] ?? stored.issuer, try secret())
        // Another provider inherits nothing, because its groups may have other members.
        let kept = set.issuer == stored.issuer ? stored : API.IdentityProvider()
        set.client = settings[Self.client] ?? kept.client
        guard !set.issuer.isEmpty, !set.client.isEmpty, set.secret != nil || !kept.issuer.isEmpty
        else {
            throw UsageError(description: "a new provider needs ISSUER, --client and --credentials")
        }
        (set.label, set.scopes) = (
            settings[Self.label] ?? kept.label, settings[Self.scopes] ?? kept.scopes
        )
        set.subjectClaim = settings[Self.subjectClaim] ?? kept.subjectClaim
        set.groupsClaim = settings[Self.groupsClaim] ?? kept.groupsClaim
        set.administratorGroup = settings[Self.administratorGroup] ?? kept.administratorGroup
        var plan = "let users log in through \(set.issuer)"
        if let consequence = try await lostLinks(from: stored, to: set) {
            if !admin.isDryRun {
                try await admin.check(set, onGateway: true)
                try settings.confirm(consequence)
            }
            plan += "; this \(consequence)"
        }
        if try await admin.change(set, plan, onGateway: true) != nil { try await show() }
    }

    private func secret() throws -> String? {
        guard let path = admin.settings[Self.credentials] else { return nil }
        let lines = try SmallFile.text(at: path).split(whereSeparator: \.isNewline)
        guard lines.count == 1, lines[0].utf8.count <= 512 else {
            throw UsageError(description: "\(path) must contain only the client secret")
        }
        return String(lines[0])
    }

    /// Describes a change after which logins may no longer find their accounts.
    private func lostLinks(from old: API.IdentityProvider, to new: API.SetIdentityProvider)
        async throws -> String?
    {
        guard !old.issuer.isEmpty else { return nil }
        let isSameIssuer = old.issuer == new.issuer
        let claims = Set([old.subjectClaim, new.subjectClaim].map { $0.isEmpty ? "sub" : $0 })
        if isSameIssuer, claims.count == 1 { return nil }
        let count = try await activeUsers().count { $0.identity?.issuer == old.issuer }
        guard count > 0 else { return nil }
        return
            "changes the \(isSameIssuer ? "subject claim" : "issuer"), so linked users (\(count)) "
            + "may get new, empty accounts until they are linked again"
    }

    private func unlinkedNames(_ provider: IdentityProviderRow?) async throws -> [String]? {
        guard let provider else { return nil }
        // An account that SCIM has created before there was a provider has an empty issuer.
        let issuers: [String?] = [provider.issuer, ""]
        return try await activeUsers().filter { !issuers.contains($0.identity?.issuer) }.map(\.name)
    }

    private static func summary(of names: [String]) -> String {
        let rest = names.count > 20 ? " and \(names.count - 20) more (see `sso show --json`)" : ""
        return names.isEmpty ? "none" : names.prefix(20).joined(separator: ", ") + rest
    }

    private func activeUsers() async throws -> [AccountRow] {
        try await admin.cluster.allAccounts().map(\.row).filter {
            $0.team == nil && $0.status == .active
        }
    }

    private func check() async throws {
        try await admin.call(API.CheckIdentityProvider(), onGateway: true)
        admin.say(
            "The provider is reachable, has signing keys, and doesn't refuse the client.",
            object([("done", .boolean(true))]))
    }

    private func link() async throws {
        let link = API.LinkAccount {
            ($0.user, $0.subject) = (admin.settings[Self.user], admin.settings[Self.subject])
        }
        try await admin.apply(link, "\(link.user) is linked")
    }

    private func adopt() async throws {
        let adopt = API.AdoptForSCIM { $0.name = admin.settings[Self.adopted] }
        try await admin.apply(adopt, "SCIM can manage \(adopt.name)")
    }

    private func unlink() async throws {
        let unlink = API.UnlinkAccount { $0.user = admin.settings[Self.user] }
        try await admin.apply(unlink, "\(unlink.user) is unlinked")
    }

    private func show() async throws {
        let provider = try await admin.cluster.ask(IdentityProviderQuery()).provider
        let values = try await admin.cluster.settings()
        let site = WebOrigin(values[.clusterURL])
        let facts: [(title: String, key: String, value: String?)] = [
            ("Issuer", "issuer", provider?.issuer), ("Client ID", "client_id", provider?.client),
            ("Label", "label", provider?.label), ("Scopes", "scopes", provider?.scopes),
            ("Subject claim", "subject_claim", provider?.subjectClaim),
            ("Groups claim", "groups_claim", provider?.groupsClaim),
            ("Administrators' group", "admin_group", provider?.administratorGroup),
            ("Redirect URI", "redirect_uri", site.map { "\($0)/login/sso" }),
            ("Back-channel logout URI", "logout_uri", site.map { "\($0)/api/v1/login/sso/logout" }),
        ]
        let isRequired = values[.ssoRequired]
        var lines = [
            provider == nil
                ? "Single sign-on is off. `cairn admin sso set` turns it on."
                : "Single sign-on is \(isRequired ? "required" : "on")."
        ]
        var members: [(String, JSONValue.Content)] = [
            ("enabled", .boolean(provider != nil)), ("required", .boolean(isRequired)),
        ]
        for case (let title, let key, let value?) in facts {
            lines.append("\(title): \(value)")
            members.append((key, .string(value)))
        }
        if let unlinked = try await unlinkedNames(provider) {
            lines.append("Accounts that aren't linked: \(Self.summary(of: unlinked))")
            members.append(("unlinked", array(unlinked.map { JSONValue(.string($0)) })))
            let unmanaged = try await admin.cluster.accountsThatSCIMOverlooks()
            if !unmanaged.isEmpty {
                lines.append(
                    "Linked accounts that SCIM won't disable: \(Self.summary(of: unmanaged))")
            }
            members.append(("unmanaged", array(unmanaged.map { JSONValue(.string($0)) })))
        }
        admin.say(lines.joined(separator: "\n"), object(members))
    }
}
