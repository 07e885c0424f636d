internal import APIModel
internal import Client
internal import CommandLine
internal import JSON

// `cairn team policy`: shows and tightens a team's policies.
extension TeamCommands {
    private static let setting = Key(optional: "setting", .string, help: "The setting to change.")
    private static let value = Key(
        optional: "value", .string,
        help: "Its value: true, false, a time such as 7d, or `default` to follow the cluster.")
    private static let time = Kind.duration(.seconds(1) ... .seconds(36_500 * 86_400))
    /// The settings, with the values that restrict nothing.
    private static let policies: KeyValuePairs = [
        "links.allowed": "true", "links.max-age": "unlimited", "links.need-password": "false",
        "sharing.members-only": "false", "trash.time": "unlimited", "versions.time": "unlimited",
    ]

    static let policyCommand = Command<CommandAction>(
        "policy", summary: "Show a team drive's policies, or tighten one as its manager.",
        discussion: "A policy applies to existing links, shares, trash and versions too.",
        examples: [
            Example("cairn team policy design links.max-age 7d", "Ends each link after a week.")
        ], arguments: [name, setting, value],
        sections: [
            HelpSection("Options", [Terminal.dryRun]), APITokenCommands.confirmation,
            FileCommands.connection,
        ],
        action: CommandAction { try TeamCommands($0).policy() })

    private func policy() throws {
        let root = try client.call(API.GetTeam { $0.name = name }).root
        if let setting = settings[Self.setting] {
            let text = settings[Self.value] ?? ""
            let change = try API.Policy(
                json: object([(setting, Self.parse(text, for: setting))]), .ignore)
            guard !settings.isDryRun else {
                return settings.plan(["set \(setting) of team:\(name) to \(text)"])
            }
            try APITokenCommands(settings).call(
                API.UpdateTeamPolicy { ($0.team, $0.policy) = (name, change) })
        }
        let found = try client.call(API.GetPolicies { $0.item = root })
        var table = Table(["setting", "cluster", "team", "in effect"])
        for (setting, unrestricted) in Self.policies {
            func text(_ policy: API.Policy?) -> String? {
                guard let value = policy?.json[setting], value.text != "null" else { return nil }
                return value.integer.flatMap {
                    $0 % 86_400 == 0
                        ? "\($0 / 86_400)d" : Self.time.write(.seconds(UInt32(clamping: $0))).string
                } ?? value.text
            }
            table.add([
                setting, text(found.cluster) ?? unrestricted, text(found.team) ?? "-",
                text(found.effective) ?? unrestricted,
            ])
        }
        settings.say(table.text, found.json)
    }

    private static func parse(_ text: String, for setting: String) throws -> JSONValue.Content {
        guard let known = policies.first(where: { $0.key == setting }) else {
            let names = policies.map(\.key).joined(separator: ", ")
            throw UsageError(description: "\(setting) isn't a policy; use one of \(names)")
        }
        guard text != "default" else { return .null }
        do throws(Refusal) {
            guard Bool(known.value) == nil else {
                return .boolean(try Kind.boolean.read(.text(text)))
            }
            return Int(try time.read(.text(text)).components.seconds).json.content
        } catch {
            throw UsageError(description: "\(setting) \(error.reason), or `default`")
        }
    }
}
