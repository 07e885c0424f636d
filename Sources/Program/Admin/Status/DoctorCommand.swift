internal import Cluster
internal import JSON
internal import CommandLine
internal import Platform
internal import Schema
internal import World

/// Collects the information needed for remote support.
struct DoctorCommand: ConnectedCommands {
    private static let to = Key(
        optional: "to", .path,
        help: "Write the full report to this file, as JSON that only its owner can read.",
        reach: .flag)

    static let command = AdminCLICommand(
        "doctor", summary: "Diagnose problems; exit code 1 if there are any.",
        discussion:
            "Makes the checks of `status`, tries the cluster's public address from this machine, and "
            + "says how to fix each problem. With --to, it also writes a report: the state of "
            + "nodes and groups, metrics, settings, shards and recent changes. The report "
            + "contains node and account names, but no tokens, keys, passwords or file "
            + "content.",
        examples: [
            Example(
                "cairn admin doctor --to report.json",
                "Write a report to attach to a support request.")
        ],
        sections: [HelpSection("Report", [to]), ClusterConnectionFlags.section],
        action: perform { try await $0.run() })

    let admin: AdminCommands

    func run() async throws {
        let look = try await ClusterStatus.takeInFull(admin.cluster, withMetrics: true)
        let checkup = try await Checkup(look)
        let report = try await report(look, checkup)
        if let path = admin.settings[Self.to] {
            try SmallFile.write(report.indentedText + "\n", to: path)
        }
        var lines = [checkup.text]
        if let caveat = look.caveat { lines.insert(caveat, at: 0) }
        if let path = admin.settings[Self.to] { lines.append("Wrote the report to \(path).") }
        admin.say(lines.joined(separator: "\n"), report)
        if checkup.hasProblem { Terminal.exit(.failed) }
    }

    private func report(_ look: ClusterStatus, _ checkup: Checkup) async throws -> JSONValue {
        let now = SystemClock.shared.wallTime().nanosecondsSince1970
        var members: [(String, JSONValue.Content)] = [
            ("version", .string(version)), ("generated", .string(date(UInt64(clamping: now)))),
            ("checks", checkup.json), ("status", look.json.content),
        ]
        if case .cluster(let answer) = try await look.source.control(.cluster(ClusterQuery())) {
            members.append(
                (
                    "cluster",
                    object([
                        ("created", .string(date(answer.cluster.created))),
                        ("format_version", number(answer.cluster.formatVersion)),
                        ("accounts", number(answer.cluster.accountCount)),
                        ("active_moves", number(answer.cluster.moveActiveCount)),
                        ("slot_epoch", number(answer.cluster.slotEpoch)),
                    ]).content
                ))
        }
        let shards = try await look.source.shards().map { item in
            object([
                ("shard", number(item.shard)), ("state", .string("\(item.row.state)")),
                ("slots", number(item.row.slotCount)),
                ("members", array(item.row.members.map { JSONValue(number($0.node)) })),
            ])
        }
        members.append(("shards", array(shards)))
        if case .settings(let answer) = try await look.source.control(.settings(SettingsQuery())) {
            // Only settings that differ from their defaults.
            let changed = answer.settings.filter { $0.row != nil }
            members.append(
                ("settings", array(changed.map { JSONValue(.string("\($0.name)=\($0.shown)")) })))
        }
        let changes = try await look.source.audit(countMax: 200, before: nil)
        members.append(("changes", array(changes.map(\.json))))
        let metrics = look.nodes.map { node in
            object([
                ("node", number(node.number)),
                ("metrics", node.report?.metrics.map { .string($0.text) } ?? .null),
            ])
        }
        members.append(("metrics", array(metrics)))
        return object(members)
    }
}

extension SettingInfo {
    fileprivate var shown: String {
        value.number.map { "\($0)" } ?? value.flag.map { "\($0)" } ?? value.text ?? ""
    }
}

extension [UInt8] {
    fileprivate var text: String { String(decoding: self, as: UTF8.self) }
}
