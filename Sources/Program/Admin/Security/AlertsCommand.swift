internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Schema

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
        let found = try await admin.cluster.ask(AlertsQuery(after: 0))
        var table = Table(["time", "kind", "alert"])
        var items: [JSONValue] = []
        for alert in found.alerts.reversed().prefix(admin.settings[Self.limit]).map(\.alert) {
            let (user, owner) = try await (name(of: alert.account), name(of: alert.owner))
            let text = alert.sentence(user: user, owner: owner)
            table.add([date(alert.time), alert.kind.name, text])
            items.append(
                object([
                    ("time", .string(date(alert.time))), ("kind", .string(alert.kind.name)),
                    ("text", .string(text)), ("user", user.map { .string($0) } ?? .null),
                    ("owner", owner.map { .string($0) } ?? .null),
                    ("address", alert.address.map { .string($0) } ?? .null),
                    ("since", alert.since.map { .string(date($0)) } ?? .null),
                    ("count", alert.count.map { number($0) } ?? .null),
                ]))
        }
        admin.say(items.isEmpty ? "No security alerts." : table.text, JSONValue(array(items)))
    }

    private func name(of account: UInt64?) async throws -> String? {
        guard let account else { return nil }
        do {
            let answer = try await admin.cluster.control(.account(AccountQuery(account: account)))
            if case .account(let found) = answer { return found.account.row.name }
        } catch let error as ControlError where error.code == .noAccount {}
        return nil
    }
}
