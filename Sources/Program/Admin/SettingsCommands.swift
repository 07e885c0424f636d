internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import NativeClient
internal import Outbound
internal import Platform
package import Schema
internal import Usage
internal import World

internal import struct CommandLine.Kind
internal import struct CommandLine.Refusal

/// Describes how a flag's value is parsed and printed. The alias avoids a clash with
/// `SettingDefinition.Kind`.
private typealias FlagKind<Value: Sendable> = Kind<Value>

/// Commands for the settings that operators may change while the cluster runs.
struct SettingsCommands: ConnectedCommands {
    private static let name = Key(
        required: "name", .string, help: "The setting's name, from `cairn admin settings list`.")
    private static let value = Key(
        required: "value", .string, help: "Such as 15GiB, 30m, 3, true, or a text.")
    private static let revision = Key(
        optional: "if-revision", .integer(0...Int.max),
        help: "Fail unless the setting has this revision, as shown by `show --json`; 0 means the "
            + "default.", reach: .flag)

    static let command = AdminCLICommand(
        group: "settings", summary: "Manage cluster-wide settings.",
        commands: [
            Command(
                "list", summary: "List all settings, with their values and descriptions.",
                examples: ["cairn admin settings list"], sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.list() }),
            Command(
                "show", summary: "Print a setting's value.",
                examples: ["cairn admin settings show account.quota"], arguments: [name],
                sections: [ClusterConnectionFlags.section], action: perform { try await $0.show() }),
            Command(
                "set", summary: "Change a setting on all nodes, with immediate effect.",
                examples: ["cairn admin settings set account.quota 100GB"],
                arguments: [name, value],
                sections: [
                    HelpSection(
                        "Options", [revision, ToleranceCheck.acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.set() }),
            Command(
                "reset", summary: "Reset a setting to its default.",
                examples: ["cairn admin settings reset account.quota"], arguments: [name],
                sections: [
                    HelpSection(
                        "Options", [revision, ToleranceCheck.acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.reset() }),
        ])

    let admin: AdminCommands
    private var settings: Settings { admin.settings }

    private func item(_ name: String) async throws -> (SettingInfo, SettingDefinition) {
        let setting = SettingDefinition.named(name)
        guard
            let item = try await admin.cluster.settings().settings.first(where: { $0.name == name }
            ), let setting
        else {
            throw AdminCommands.Refused(
                description: "there is no setting \(name)"
                    + didYouMean(name, among: SettingDefinition.all.map(\.name))
                    + "; `cairn admin settings list` lists them")
        }
        return (item, setting)
    }

    private func show() async throws {
        let (item, setting) = try await item(settings[Self.name])
        admin.say(setting.text(item.value), Self.json(item, setting))
    }

    private func list() async throws {
        var table = Table(["setting", "value", "default", "description"])
        var items: [JSONValue] = []
        for item in try await admin.cluster.settings().settings {
            guard let setting = SettingDefinition.named(item.name) else { continue }
            table.add([
                item.name, setting.text(item.value),
                item.row == nil ? "" : setting.text(setting.defaultValue), setting.summary,
            ])
            items.append(Self.json(item, setting))
        }
        admin.say(table.text, JSONValue(.array(items)))
    }

    private static func json(_ item: SettingInfo, _ setting: SettingDefinition) -> JSONValue {
        object([
            ("name", .string(item.name)), ("value", .string(setting.text(item.value))),
            ("default", .string(setting.text(setting.defaultValue))),
            ("is_default", .boolean(item.row == nil)),
            ("revision", number(item.row?.revision ?? 0)), ("summary", .string(setting.summary)),
        ])
    }

    private func set() async throws {
        let (item, setting) = try await item(settings[Self.name])
        if let noun = setting.setBy {
            throw UsageError(description: "\(item.name) must be set with `cairn admin \(noun) set`")
        }
        let value = try setting.value(settings[Self.value])
        let revision = settings[Self.revision].map { UInt64($0) }
        let put = PutSetting(name: item.name, value: value, revision: revision)
        do {
            try await change(item, setting, to: value, by: .putSetting(put))
        } catch ClientError.refused(let failure) where failure.reason == .malformed {
            throw UsageError(description: failure.message)
        }
    }

    private func reset() async throws {
        let (item, setting) = try await item(settings[Self.name])
        let revision = settings[Self.revision].map { UInt64($0) }
        try await change(
            item, setting, to: setting.defaultValue,
            by: .resetSetting(ResetSetting(name: item.name, revision: revision)))
    }

    private func change(
        _ item: SettingInfo, _ setting: SettingDefinition, to value: SettingValue,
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
        guard let setting = SettingDefinition.named(name) else {
            throw UsageError(
                description: "--set: there is no setting \(name)"
                    + didYouMean(name, among: SettingDefinition.all.map(\.name)))
        }
        // A change of these needs checks against the running cluster.
        guard !setting.isSecret, !name.hasPrefix("sso."),
            ![Setting.replicaCount.name, Setting.mailServer.name].contains(name)
        else {
            throw UsageError(description: "--set: use `cairn admin settings set` for \(name)")
        }
        return PutSetting(name: name, value: try setting.value(text))
    }
}

extension SettingDefinition {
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
            case .count(let bounds):
                let number = try FlagKind<Int>.integer(Self.clamped(bounds)).read(.text(text))
                return SettingValue(number: UInt64(number))
            case .byteCount(let bounds):
                let number = try FlagKind<Int>.byteCount(Self.clamped(bounds)).read(.text(text))
                return SettingValue(number: UInt64(number))
            case .duration(let bounds):
                let range = Self.clamped(bounds)
                let time = try FlagKind<Duration>.duration(
                    .nanoseconds(range.lowerBound) ... .nanoseconds(range.upperBound)
                ).read(.text(text))
                return SettingValue(number: UInt64(time.nanoseconds))
            case .flag: return SettingValue(flag: try FlagKind<Bool>.boolean.read(.text(text)))
            case .choice(let words):
                guard words.contains(text) else {
                    throw Refusal("must be one of \(words.joined(separator: ", "))")
                }
                return SettingValue(text: text)
            case .text(let byteCountMax):
                guard text.utf8.count <= byteCountMax else {
                    throw Refusal("must be \(byteCountMax) bytes or shorter")
                }
                return SettingValue(text: text)
            }
        } catch let refusal as Refusal {
            throw UsageError(description: "\(name) \(text): \(refusal.reason)")
        }
    }

    private static func clamped(_ bounds: ClosedRange<UInt64>) -> ClosedRange<Int> {
        Int(clamping: bounds.lowerBound)...Int(clamping: bounds.upperBound)
    }
}

extension Kind {
    func text(_ value: Value) -> String { write(value).plainText }
}
