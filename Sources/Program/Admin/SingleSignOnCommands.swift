internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Platform
internal import Schema
internal import World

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
                action: perform {
                    try await $0.set(replacing: $0.provider(), $0.admin.cluster.settings())
                }),
            Command(
                "show", summary: "Show the provider, and the addresses to register there.",
                examples: ["cairn admin sso show"],
                sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.show($0.provider(), $0.admin.cluster.settings()) }),
            Command(
                "test", summary: "Test the provider's keys and the client secret from a gateway.",
                discussion: "With SCIM, it also checks that SCIM manages every linked account.",
                examples: ["cairn admin sso test"],
                sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.check($0.provider(), $0.admin.cluster.settings()) }),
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

    private static let off = "Single sign-on is off. `cairn admin sso set` turns it on."

    let admin: AdminCommands

    private func provider() async throws -> IdentityProviderRow? {
        try await admin.cluster.ask(IdentityProviderQuery()).provider
    }

    private func disable() async throws {
        if try await change(.setProvider(SetIdentityProvider()), "turn single sign-on off") {
            try await show(nil, admin.cluster.settings())
        }
    }

    private func set(replacing stored: IdentityProviderRow?, _ values: SettingsAnswer) async throws
    {
        let (settings, secret) = (admin.settings, try secret())
        let issuer = settings[Self.issuer] ?? stored?.issuer
        // Another provider inherits nothing, because its groups may have other members.
        let kept = issuer == stored?.issuer ? stored : nil
        guard let issuer, let client = settings[Self.client] ?? kept?.client,
            secret != nil || kept != nil
        else {
            throw UsageError(description: "a new provider needs ISSUER, --client and --credentials")
        }
        func value(_ given: String?, _ former: String?) -> String? {
            given == "" ? nil : given ?? former
        }
        let wanted = IdentityProviderRow(
            issuer: issuer, client: client, secret: kept?.secret ?? [],
            label: value(settings[Self.label], kept?.label),
            scopes: value(settings[Self.scopes], kept?.scopes),
            subjectClaim: value(settings[Self.subjectClaim], kept?.subjectClaim),
            groupsClaim: value(settings[Self.groupsClaim], kept?.groupsClaim),
            administratorGroup: value(settings[Self.administratorGroup], kept?.administratorGroup))
        let request = ClientCheckProvider(provider: wanted, secret: secret)
        guard (try? request.encoded()) != nil else {
            throw UsageError(description: "the label may have 63 bytes, and the other values 255")
        }
        let provider = try IdentityProviderRow(
            decoding: await admin.askGateway(.checkProvider(request)))
        var plan = "let users log in through \(issuer)"
        if let consequence = try await lostLinks(from: stored, to: provider) {
            if !admin.isDryRun { try settings.confirm(consequence) }
            plan += "; this \(consequence)"
        }
        if try await change(.setProvider(SetIdentityProvider(provider: provider)), plan) {
            try await show(provider, values)
        }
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
    private func lostLinks(from old: IdentityProviderRow?, to new: IdentityProviderRow) async throws
        -> String?
    {
        guard let old else { return nil }
        let isSameIssuer = old.issuer == new.issuer
        if isSameIssuer, (old.subjectClaim ?? "sub") == (new.subjectClaim ?? "sub") { return nil }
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

    /// Lists the linked accounts that would stay active after their owners have left.
    private func unmanagedNames() async throws -> [String] {
        var (names, question) = ([] as [String], IdentityProviderQuery(unmanagedAfter: 0))
        while question.unmanagedAfter != nil {
            let page = try await admin.cluster.ask(question)
            names += page.unmanaged.map(\.name)
            question.unmanagedAfter = page.next
        }
        return names
    }

    private static func summary(of names: [String]) -> String {
        let rest = names.count > 20 ? " and \(names.count - 20) more (see `sso show --json`)" : ""
        return names.isEmpty ? "none" : names.prefix(20).joined(separator: ", ") + rest
    }

    private func activeUsers() async throws -> [AccountRow] {
        try await UserCommands(admin: admin).accounts().map(\.row).filter {
            $0.team == nil && $0.status == .active
        }
    }

    private func check(_ provider: IdentityProviderRow?, _ values: SettingsAnswer) async throws {
        guard let provider else { throw AdminCommands.Refused(description: Self.off) }
        _ = try await admin.askGateway(.checkProvider(ClientCheckProvider(provider: provider)))
        let name = values[.ssoLocalAdministrator]
        if values[.ssoRequired] { try await requireLocalAdministrator(name) }
        let unmanaged = try await unmanagedNames()
        guard unmanaged.isEmpty else {
            throw AdminCommands.Refused(
                description: "the provider works, but SCIM won't disable these accounts when their "
                    + "owners leave: \(Self.summary(of: unmanaged)); disable each, or provision it with "
                    + "the subject from `cairn admin user show` as its externalId")
        }
        admin.say(
            "\(provider.issuer) is reachable, has signing keys, and doesn't refuse the client.",
            object([("done", .boolean(true))]))
    }

    /// Refuses a setting's new value if it would require single sign-on of all administrators.
    func refuseLockout(by changed: SettingDefinition, _ newValue: SettingValue) async throws {
        guard [Setting.ssoRequired.name, Setting.ssoLocalAdministrator.name].contains(changed.name)
        else { return }
        var values = try await admin.cluster.settings()
        values.settings.insert(SettingInfo(name: changed.name, value: newValue), at: 0)
        if values[.ssoRequired] {
            try await requireLocalAdministrator(values[.ssoLocalAdministrator])
        }
    }

    private func requireLocalAdministrator(_ name: String) async throws {
        do {
            // The lookup ignores case, but a login compares the setting exactly.
            let row = try await account(name).row
            if row.name == name, row.isAdministrator, row.status == .active { return }
        } catch let error as ControlError where error.code == .noAccount {}
        throw AdminCommands.Refused(
            description: "no active administrator is named \"\(name)\", so nobody could log in "
                + "during an outage of the provider; set sso.local-administrator to one")
    }

    private func link() async throws {
        let name = admin.settings[Self.user]
        let assign = AssignIdentity(
            account: try await account(name).account, subject: admin.settings[Self.subject])
        guard try await change(.assign(assign), "link \(name)") else { return }
        admin.say("\(name) is linked.", object([("done", .boolean(true))]))
    }

    private func adopt() async throws {
        let name = admin.settings[Self.adopted]
        var adopt = AdoptProvisioned(kind: .group, number: 0)
        if !name.hasPrefix("group:") {
            (adopt.kind, adopt.number) = (.user, try await account(name).account)
        } else if case .groups(let found) = try await admin.cluster.control(
            .group(GroupQuery(name: String(name.dropFirst(6)))))
        {
            adopt.number = found.groups.first?.group ?? 0
        }
        guard
            try await admin.change(
                .provision(Provision(step: .adopt(adopt))), "hand \(name) to SCIM") != nil
        else { return }
        admin.say("SCIM can manage \(name) now.", object([("done", .boolean(true))]))
    }

    private func unlink() async throws {
        let name = admin.settings[Self.user]
        let found = try await account(name)
        guard found.row.identity != nil else {
            return admin.say(
                "\(name) isn't linked to single sign-on, so nothing was changed.",
                object([("done", .boolean(!admin.isDryRun))]))
        }
        let unlink = UnlinkIdentity(account: found.account)
        guard try await change(.unlink(unlink), "unlink \(name)") else { return }
        admin.say("\(name) is unlinked.", object([("done", .boolean(true))]))
    }

    private func show(_ provider: IdentityProviderRow?, _ values: SettingsAnswer) async throws {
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
            provider == nil ? Self.off : "Single sign-on is \(isRequired ? "required" : "on")."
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
            let unmanaged = try await unmanagedNames()
            if !unmanaged.isEmpty {
                lines.append(
                    "Linked accounts that SCIM won't disable: \(Self.summary(of: unmanaged))")
            }
            members.append(("unmanaged", array(unmanaged.map { JSONValue(.string($0)) })))
        }
        admin.say(lines.joined(separator: "\n"), object(members))
    }

    /// Returns false after a dry run.
    private func change(_ step: ChangeLoginsStep, _ plan: String) async throws -> Bool {
        try await admin.change(.changeLogins(ChangeLogins(step: step)), plan) != nil
    }

    private func account(_ name: String) async throws -> AccountInfo {
        try await admin.cluster.ask(AccountQuery(name: name)).account
    }
}
