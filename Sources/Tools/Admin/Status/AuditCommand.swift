internal import JSON
internal import CommandLine
internal import Schema

/// Shows the cluster's audit log.
struct AuditCommand {
    private static let limit = Key(
        "limit", .integer(1...1000), default: 50, help: "The maximum number of entries.",
        reach: .flag)
    private static let before = Key(
        optional: "before", .integer(1...Int.max), help: "Show only entries before this one.",
        reach: .flag)

    static let command = AdminCLICommand(
        "audit", summary: "Show the audit log, newest first.",
        sections: [HelpSection("Filter", [limit, before]), ClusterConnectionFlags.section],
        action: .audit)

    let admin: AdminCommands

    func run() async throws {
        let changes = try await admin.cluster.audit(
            countMax: UInt32(admin.settings[Self.limit]),
            before: admin.settings[Self.before].map { UInt64($0) })
        let names = try await names(of: Set(changes.map(\.row.actor)))
        var table = Table([
            "change", "time", "account", "from", "action", "subject", "name", "value",
        ])
        for item in changes {
            let row = item.row
            table.add([
                "\(item.sequence)", date(row.time), names[row.actor] ?? "\(row.actor)",
                row.origin ?? "", "\(row.kind)", row.subject.map { "\($0)" } ?? "", row.name ?? "",
                row.shownValue,
            ])
        }
        admin.say(table.text, JSONValue(.array(changes.map(\.json))))
    }

    /// The names of the accounts that still exist.
    private func names(of accounts: Set<UInt64>) async throws -> [UInt64: String] {
        var names: [UInt64: String] = [0: "cluster"]
        for account in accounts.sorted() where account != 0 {
            let query = ControlQueryQuestion.account(AccountQuery(account: account))
            do {
                guard case .account(let found) = try await admin.cluster.control(query) else {
                    continue
                }
                names[account] = found.account.row.name
            } catch is ControlError {}
        }
        return names
    }
}

extension AuditRow {
    fileprivate var shownValue: String {
        guard let value else { return "" }
        if kind == .accountLocked { return "until \(date(value))" }
        let state: Any? =
            switch kind {
            case .nodeState: NodeState(rawValue: UInt32(clamping: value))
            case .shardState: ShardState(rawValue: UInt32(clamping: value))
            case .accountStatus: AccountStatus(rawValue: UInt32(clamping: value))
            default: nil
            }
        return state.map { "\($0)" } ?? "\(value)"
    }
}

extension AuditRowInfo {
    var json: JSONValue {
        object([
            ("change", number(sequence)), ("time", .string(date(row.time))),
            ("account", number(row.actor)), ("from", row.origin.map { .string($0) } ?? .null),
            ("action", .string("\(row.kind)")),
            ("subject", row.subject.map { number($0) } ?? .null),
            ("name", row.name.map { .string($0) } ?? .null),
            ("value", row.value.map { number($0) } ?? .null),
        ])
    }
}
