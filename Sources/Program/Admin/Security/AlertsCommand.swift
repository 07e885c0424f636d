internal import APIModel
internal import CommandLine
internal import World

/// Lists security alerts.
struct AlertsCommand: ConnectedCommands {
    private static let limit = Key(
        "limit", .integer(1...2000), default: 50, help: "The maximum number of alerts.",
        reach: .flag)

    static let command = AdminCLICommand(
        group: "alert", summary: "List security alerts.",
        commands: [
            AdminCLICommand(
                "list", summary: "List security alerts, newest first.",
                discussion:
                    "If an account was taken over, stop it with `cairn admin user contain`.",
                examples: ["cairn admin alert list"],
                sections: [HelpSection("Filter", [limit]), ClusterConnectionFlags.section],
                action: perform { try await $0.run() })
        ])

    let admin: AdminCommands

    func run() async throws {
        let alerts = Array(
            try await admin.call(API.ListAlerts()).items.prefix(admin.settings[Self.limit]))
        var table = Table(["time", "kind", "alert"])
        for alert in alerts { table.add([alert.time.text, alert.kind, alert.text]) }
        admin.say(alerts.isEmpty ? "No security alerts." : table.text, alerts.json)
    }
}
