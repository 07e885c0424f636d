internal import APIModel
internal import Administration
internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
package import Schema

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
                ], action: perform { try await $0.set(to: $0.settings[value]) }),
            Command(
                "reset", summary: "Reset a setting to its default.",
                examples: ["cairn admin settings reset account.quota"], arguments: [name],
                sections: [
                    HelpSection(
                        "Options", [revision, ToleranceCheck.acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.set(to: nil) }),
        ])

    let admin: AdminCommands
    private var settings: Settings { admin.settings }

    private func setting() async throws -> API.Setting {
        let name = try SettingDefinition(named: settings[Self.name]).name
        guard
            let found = try await admin.call(API.ListSettings()).items.first(where: {
                $0.name == name
            })
        else {
            throw AdminCommands.Refused(
                description: "this cluster's release has no setting \(name)")
        }
        return found
    }

    private func show() async throws {
        let setting = try await setting()
        admin.say(setting.value, setting.json)
    }

    private func list() async throws {
        let all = try await admin.call(API.ListSettings()).items
        var table = Table(["setting", "value", "default", "description"])
        for setting in all {
            table.add([
                setting.name, setting.value, setting.revision == 0 ? "" : setting.defaultValue,
                setting.summary,
            ])
        }
        admin.say(table.text, all.json)
    }

    /// Nil restores the default.
    private func set(to text: String?) async throws {
        let (old, revision) = (try await setting(), settings[Self.revision])
        let definition = try SettingDefinition(named: old.name)
        let value = try text.map(definition.parsed)
        let new = definition.text(value ?? definition.defaultValue)
        let (before, after) = (old.value.isEmpty ? "empty" : old.value, new.isEmpty ? "empty" : new)
        let step = "\(old.name): \(before) becomes \(after)"
        let isDone =
            if old.name == Setting.replicaCount.name {
                try await setReplicaCount(to: value, step)
            } else if let text {
                try await admin.change(
                    API.SetSetting {
                        ($0.name, $0.value, $0.revision) = (old.name, text, revision)
                    }, step) != nil
            } else {
                try await admin.change(
                    API.ResetSetting { ($0.name, $0.revision) = (old.name, revision) }, step) != nil
            }
        guard isDone else { return }
        admin.say(
            "\(old.name) is \(after); it was \(before).",
            object([
                ("name", .string(old.name)), ("value", .string(new)),
                ("before", .string(old.value)),
            ]))
    }

    /// This setting changes what the cluster survives, so it is checked as membership changes are.
    private func setReplicaCount(to value: SettingValue?, _ step: String) async throws -> Bool {
        let setting = Setting.replicaCount.definition
        let count = Int((value ?? setting.defaultValue).number ?? 0)
        try await ToleranceCheck(admin).check { $0.view.shardVoterCountMax = count }
        if count % 2 == 0 {
            Terminal.say("warning: \(count) voters tolerate no more failures than \(count - 1)\n")
        }
        let revision = settings[Self.revision].map { UInt64($0) }
        let command: ControlCommandBody =
            value.map { .putSetting(PutSetting(name: setting.name, value: $0, revision: revision)) }
            ?? .resetSetting(ResetSetting(name: setting.name, revision: revision))
        return try await admin.change(command, step) != nil
    }
}

extension SettingDefinition {
    fileprivate func parsed(_ text: String) throws -> SettingValue {
        do { return try value(text) } catch { throw UsageError(description: "\(error)") }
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
        return PutSetting(name: name, value: try setting.parsed(text))
    }
}
