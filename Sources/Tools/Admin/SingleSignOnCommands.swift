internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Platform
internal import Schema
internal import World

/// Commands that connect the cluster to an OpenID Connect provider.
struct SingleSignOnCommands {
    private static let issuer = Key(
        required: "issuer", .string, help: "The provider's issuer URL, exactly as it states it.")
    private static let client = Key(
        required: "client", .string, help: "Cairn's client ID at the provider.", reach: .flag)
    private static let credentials = Key(
        required: "credentials", .path, help: "A file that contains the client secret.",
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

    static let command = AdminCLICommand(
        group: "sso", summary: "Manage single sign-on.",
        commands: [
            Command(
                "set", summary: "Let users log in through an OpenID Connect provider.",
                discussion:
                    "Set `cluster.url` first. The client's redirect URI is that address with "
                    + "/login/sso. Options that you leave out return to their defaults.",
                examples: [
                    Example(
                        "cairn admin sso set https://login.example.org --client cairn --credentials secret.txt",
                        "Adds single sign-on to the login page.")
                ], arguments: [issuer],
                sections: [
                    HelpSection(
                        "Options",
                        [
                            client, credentials, label, scopes, subjectClaim, groupsClaim,
                            administratorGroup, AdminCommands.dryRun,
                        ]),
                    ClusterConnectionFlags.section,
                ], action: .ssoSet),
            Command(
                "show", summary: "Show the provider, and the addresses to register there.",
                sections: [ClusterConnectionFlags.section], action: .ssoShow),
            Command(
                "check", summary: "Check the provider's keys and the client secret from a gateway.",
                sections: [ClusterConnectionFlags.section], action: .ssoCheck),
            Command(
                "unlink", summary: "Unlink an account from its user at the provider.",
                discussion: "That user's next login creates a new account.", arguments: [user],
                sections: [AdminCommands.how, ClusterConnectionFlags.section], action: .ssoUnlink),
            Command(
                "off", summary: "Turn single sign-on off. Accounts and sessions stay.",
                sections: [AdminCommands.how, ClusterConnectionFlags.section], action: .ssoOff),
            SCIMTokenCommand.command,
        ])

    private static let off = "Single sign-on is off. `cairn admin sso set` turns it on."

    let admin: AdminCommands

    func run(_ job: AdminSubcommand) async throws {
        guard
            case .settings(let values) = try await admin.cluster.control(.settings(SettingsQuery())),
            values.settings.contains(where: { $0.name == Setting.ssoRequired.name }),
            case .identityProvider(let stored) = try await admin.cluster.control(
                .identityProvider(IdentityProviderQuery()))
        else {
            throw AdminCommands.Refused(
                description:
                    "single sign-on needs a finished upgrade; check `cairn admin upgrade status`")
        }
        switch job {
        case .ssoSet: try await set(values)
        case .ssoCheck: try await check(stored.provider, values)
        case .ssoUnlink: try await unlink()
        case .ssoOff:
            if try await change(.setProvider(SetIdentityProvider()), "turn single sign-on off") {
                show(nil, values)
            }
        default: show(stored.provider, values)
        }
    }

    private func set(_ values: SettingsAnswer) async throws {
        let settings = admin.settings
        let lines = try SmallFile.text(at: settings[Self.credentials]).split(
            whereSeparator: \.isNewline)
        guard lines.count == 1, lines[0].utf8.count <= 512 else {
            throw UsageError(
                description: "\(settings[Self.credentials]) must contain only the client secret")
        }
        let wanted = IdentityProviderRow(
            issuer: settings[Self.issuer], client: settings[Self.client], secret: [],
            label: settings[Self.label], scopes: settings[Self.scopes],
            subjectClaim: settings[Self.subjectClaim], groupsClaim: settings[Self.groupsClaim],
            administratorGroup: settings[Self.administratorGroup])
        let request = ClientCheckProvider(provider: wanted, secret: String(lines[0]))
        guard (try? request.encoded()) != nil else {
            throw UsageError(description: "the label may have 63 bytes, and the other values 255")
        }
        let provider = try IdentityProviderRow(
            decoding: await admin.askGateway(.checkProvider(request)))
        let set = SetIdentityProvider(provider: provider)
        if try await change(.setProvider(set), "let users log in through \(provider.issuer)") {
            show(provider, values)
        }
    }

    private func check(_ provider: IdentityProviderRow?, _ values: SettingsAnswer) async throws {
        guard let provider else { throw AdminCommands.Refused(description: Self.off) }
        _ = try await admin.askGateway(.checkProvider(ClientCheckProvider(provider: provider)))
        let name = values[.ssoLocalAdministrator].text ?? ""
        if values[.ssoRequired].flag == true { try await requireLocalAdministrator(name) }
        admin.say(
            "\(provider.issuer) is reachable, has signing keys, and doesn't refuse the client.",
            object([("done", .boolean(true))]))
    }

    /// Refuses a setting's new value if it would require single sign-on of all administrators.
    func refuseLockout(by changed: Setting, _ newValue: SettingValue) async throws {
        guard
            [Setting.ssoRequired.name, Setting.ssoLocalAdministrator.name].contains(changed.name),
            case .settings(let values) = try await admin.cluster.control(.settings(SettingsQuery()))
        else { return }
        func value(of setting: Setting) -> SettingValue {
            setting.name == changed.name ? newValue : values[setting]
        }
        guard value(of: .ssoRequired).flag == true else { return }
        try await requireLocalAdministrator(value(of: .ssoLocalAdministrator).text ?? "")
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

    private func show(_ provider: IdentityProviderRow?, _ values: SettingsAnswer) {
        let site = WebOrigin(values[.clusterURL].text ?? "")
        let facts: [(title: String, key: String, value: String?)] = [
            ("Issuer", "issuer", provider?.issuer), ("Client ID", "client_id", provider?.client),
            ("Label", "label", provider?.label), ("Scopes", "scopes", provider?.scopes),
            ("Subject claim", "subject_claim", provider?.subjectClaim),
            ("Groups claim", "groups_claim", provider?.groupsClaim),
            ("Administrators' group", "admin_group", provider?.administratorGroup),
            ("Redirect URI", "redirect_uri", site.map { "\($0)/login/sso" }),
            ("Back-channel logout URI", "logout_uri", site.map { "\($0)/api/v1/login/sso/logout" }),
        ]
        let isRequired = values[.ssoRequired].flag == true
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
        admin.say(lines.joined(separator: "\n"), object(members))
    }

    /// Returns false after a dry run.
    private func change(_ step: ChangeLoginsStep, _ plan: String) async throws -> Bool {
        try await admin.change(.changeLogins(ChangeLogins(step: step)), plan) != nil
    }

    private func account(_ name: String) async throws -> AccountInfo {
        guard
            case .account(let found) = try await admin.cluster.control(
                .account(AccountQuery(name: name)))
        else { throw ControlError(code: .noAccount, name: name) }
        return found.account
    }
}
