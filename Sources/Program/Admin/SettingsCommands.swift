internal import Cluster
internal import Control
internal import JSON
internal import CommandLine
internal import struct CommandLine.Kind
internal import struct CommandLine.Refusal
internal import Outbound
internal import Platform
package import Schema
internal import Usage
internal import World

/// Describes how a flag's value is parsed and printed. The alias avoids a clash with
/// `Setting.Kind`.
private typealias FlagKind<Value: Sendable> = Kind<Value>

/// Commands for the settings that operators may change while the cluster runs.
struct SettingsCommands {
    private static let name = Key(
        required: "name", .string, help: "The setting's name, from `cairn admin settings get`.")
    private static let oneName = Key(
        optional: "name", .string, help: "The setting's name. Defaults to all.")
    private static let value = Key(
        required: "value", .string, help: "Such as 15GiB, 30m, 3, true, or a text.")
    private static let revision = Key(
        optional: "if-revision", .integer(0...Int.max),
        help: "Fail unless the setting has this revision, as shown by `get --json`; 0 means the "
            + "default.", reach: .flag)

    static let command = AdminCLICommand(
        group: "settings", summary: "Manage cluster-wide settings.",
        commands: [
            Command(
                "get", summary: "Show one setting, or all.", arguments: [oneName],
                sections: [ClusterConnectionFlags.section], action: .settingsGet),
            Command(
                "set", summary: "Change a setting on all nodes, with immediate effect.",
                arguments: [name, value],
                sections: [
                    HelpSection(
                        "Options", [revision, ToleranceCheck.acceptLess, AdminCommands.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: .settingsSet),
            Command(
                "reset", summary: "Reset a setting to its default.", arguments: [name],
                sections: [
                    HelpSection(
                        "Options", [revision, ToleranceCheck.acceptLess, AdminCommands.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: .settingsReset),
        ])

    let admin: AdminCommands
    private var settings: Settings { admin.settings }

    init(admin: AdminCommands) {
        self.admin = admin
    }

    func run(_ job: AdminSubcommand) async throws {
        switch job {
        case .settingsGet: try await get()
        case .settingsSet: try await set()
        default: try await reset()
        }
    }

    private func all() async throws -> [SettingInfo] {
        guard
            case .settings(let answer) = try await admin.cluster.control(
                .settings(SettingsQuery()))
        else { return [] }
        return answer.settings
    }

    private func item(_ name: String) async throws -> (SettingInfo, Setting) {
        let setting = Setting.named(name)
        guard let item = try await all().first(where: { $0.name == name }), let setting else {
            throw AdminCommands.Refused(
                description: "there is no setting \(name)"
                    + didYouMean(name, among: Setting.all.map(\.name))
                    + "; `cairn admin settings get` lists them")
        }
        return (item, setting)
    }

    private func get() async throws {
        if let name = settings[Self.oneName] {
            let (item, setting) = try await item(name)
            return admin.say(
                "\(setting.text(item.value))", Self.json(item, setting))
        }
        var table = Table(["setting", "value", "default", "description"])
        var items: [JSONValue] = []
        for item in try await all() {
            guard let setting = Setting.named(item.name) else { continue }
            table.add([
                item.name, setting.text(item.value),
                item.row == nil ? "" : setting.text(setting.defaultValue), setting.summary,
            ])
            items.append(Self.json(item, setting))
        }
        admin.say(table.text, JSONValue(.array(items)))
    }

    private static func json(_ item: SettingInfo, _ setting: Setting) -> JSONValue {
        object([
            ("name", .string(item.name)), ("value", .string(setting.text(item.value))),
            ("default", .string(setting.text(setting.defaultValue))),
            ("is_default", .boolean(item.row == nil)),
            ("revision", number(item.row?.revision ?? 0)), ("summary", .string(setting.summary)),
        ])
    }

    private func set() async throws {
        let (item, setting) = try await item(settings[Self.name])
        let value = try setting.value(settings[Self.value])
        let revision = settings[Self.revision].map { UInt64($0) }
        let put = PutSetting(name: item.name, value: value, revision: revision)
        try await change(item, setting, to: value, by: .putSetting(put))
    }

    private func reset() async throws {
        let (item, setting) = try await item(settings[Self.name])
        let revision = settings[Self.revision].map { UInt64($0) }
        try await change(
            item, setting, to: setting.defaultValue,
            by: .resetSetting(ResetSetting(name: item.name, revision: revision)))
    }

    private func change(
        _ item: SettingInfo, _ setting: Setting, to value: SettingValue,
        by command: ControlCommandBody
    ) async throws {
        try await SingleSignOnCommands(admin: admin).refuseLockout(by: setting, value)
        if item.name == Setting.replicaCount.name, let count = value.number {
            try await ToleranceCheck(admin).check { $0.view.shardVoterCountMax = Int(count) }
        }
        let (before, after) = (setting.text(item.value), setting.text(value))
        let (old, new) = (before.isEmpty ? "empty" : before, after.isEmpty ? "empty" : after)
        guard let answer = try await admin.change(command, "\(item.name): \(old) becomes \(new)")
        else { return }
        admin.say(
            "\(item.name) is \(new); it was \(old).",
            object([
                ("name", .string(item.name)), ("value", .string(after)),
                ("before", .string(before)),
                ("revision", answer.revision.map { number($0) } ?? .null),
            ]))
    }
}

/// Parses the settings that a node's configuration gives to its cluster.
package func parseClusterSettings(_ texts: [String: String]) throws -> [PutSetting] {
    try texts.sorted { $0.key < $1.key }.map { name, text in
        guard let setting = Setting.named(name) else {
            throw UsageError(
                description: "--set: there is no setting \(name)"
                    + didYouMean(name, among: Setting.all.map(\.name)))
        }
        // A change of these needs checks against the running cluster.
        guard !setting.isSecret, name != Setting.replicaCount.name, !name.hasPrefix("sso.") else {
            throw UsageError(description: "--set: use `cairn admin settings set` for \(name)")
        }
        return PutSetting(name: name, value: try setting.value(text))
    }
}

extension Setting {
    /// Formats a value for display. `value` parses the result.
    fileprivate func text(_ value: SettingValue) -> String {
        switch kind {
        case .count: "\(value.number ?? 0)"
        case .byteCount:
            FlagKind<Int>.byteCount(0...Int.max).text(Int(clamping: value.number ?? 0))
        case .duration:
            FlagKind<Duration>.duration(.zero ... .seconds(1 << 32)).text(
                .nanoseconds(Int64(clamping: value.number ?? 0)))
        case .flag: value.flag == true ? "true" : "false"
        case .text where isSecret: value.text?.isEmpty == false ? "(hidden)" : ""
        case .text, .choice: value.text ?? ""
        }
    }

    fileprivate func value(_ text: String) throws -> SettingValue {
        do {
            switch kind {
            case .count(let bounds, _):
                let number = try FlagKind<Int>.integer(Self.clamped(bounds)).read(.text(text))
                return SettingValue(number: UInt64(number))
            case .byteCount(let bounds, _):
                let number = try FlagKind<Int>.byteCount(Self.clamped(bounds)).read(.text(text))
                return SettingValue(number: UInt64(number))
            case .duration(let bounds, _):
                let range = Self.clamped(bounds)
                let time = try FlagKind<Duration>.duration(
                    .nanoseconds(range.lowerBound) ... .nanoseconds(range.upperBound)
                ).read(.text(text))
                return SettingValue(number: UInt64(time.nanoseconds))
            case .flag: return SettingValue(flag: try FlagKind<Bool>.boolean.read(.text(text)))
            case .choice(let words, _):
                guard words.contains(text) else {
                    throw Refusal("must be one of \(words.joined(separator: ", "))")
                }
                return SettingValue(text: text)
            case .text(let byteCountMax, _):
                guard text.utf8.count <= byteCountMax else {
                    throw Refusal("must be \(byteCountMax) bytes or shorter")
                }
                try checkSyntax(of: text)
                return SettingValue(text: text)
            }
        } catch let refusal as Refusal {
            throw UsageError(description: "\(name) \(text): \(refusal.reason)")
        }
    }

    private func checkSyntax(of text: String) throws(Refusal) {
        if name == Self.clusterURL.name, !text.isEmpty, WebOrigin(text) == nil {
            throw Refusal("must be a URL without a path, such as https://cairn.example.org")
        }
        if [Self.mailServer.name, Self.mailCredentials.name].contains(name) {
            throw Refusal("must be set with `cairn admin mail set`")
        }
        if name == Self.mailSender.name, MailAddress(text) == nil {
            throw Refusal("must be an address, such as cairn@example.org")
        }
        if name == Self.costPerGigabyteMonth.name, Price(text) == nil {
            throw Refusal("must be a number with at most six decimals, such as 0.02")
        }
        if name == Self.trustedProxies.name, IPNetwork.list(text) == nil {
            throw Refusal("must be IP addresses or networks, such as 127.0.0.1,10.0.0.0/8")
        }
    }

    private static func clamped(_ bounds: ClosedRange<UInt64>) -> ClosedRange<Int> {
        Int(clamping: bounds.lowerBound)...Int(clamping: bounds.upperBound)
    }
}

extension Kind {
    func text(_ value: Value) -> String { write(value).plainText }
}
