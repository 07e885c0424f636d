internal import APIModel
internal import Cluster
internal import CommandLine
internal import JSON
internal import NativeClient
internal import Platform
internal import Schema
internal import World

/// Shows the audit log of the cluster and of all drives.
struct AuditCommand: ConnectedCommands {
    private static let user = Key(
        optional: "user", .string, help: "Show only what this user did: a name, or user:ID.",
        reach: .flag)
    private static let drive = Key(
        optional: "drive", .string, help: "Show only the drive of this user, or of team:NAME.",
        reach: .flag)
    private static let file = Key(
        optional: "file", .string, help: "Show only the file or folder with this ID.", reach: .flag)
    private static let since = Key(
        optional: "since", .time, help: "The earliest time, such as 2h or 2027-01-31.", reach: .flag
    )
    private static let until = Key(optional: "until", .time, help: "The latest time.", reach: .flag)
    private static let clusterOnly = Key(
        flag: "cluster-only", help: "Leave out the drives. This works while a shard is down.")
    private static let limit = Key(
        "limit", .integer(1...1_000_000), default: 50, help: "The maximum number of entries.",
        reach: .flag)
    private static let follow = Key(
        flag: "follow", short: "f",
        help: "Print the oldest entry first, and wait for new ones. --json prints one per line.")

    static let command = AdminCLICommand(
        group: "audit", summary: "Read the audit log.",
        commands: [
            AdminCLICommand(
                "list", summary: "List the audit log of the cluster and all drives, newest first.",
                discussion: "It lists all downloads while the setting audit.reads is on.",
                examples: ["cairn admin audit list --user anna --since 7d"],
                sections: [
                    HelpSection(
                        "Filter", [user, drive, file, since, until, clusterOnly, limit, follow]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.run() })
        ])

    /// How far each poll looks back. An entry appears only when it is committed,
    /// and each group has its own clock.
    private static let overlap = Duration.seconds(60)
    private static let columns = [
        "time", "account", "from", "action", "drive", "subject", "name", "details",
    ]

    let admin: AdminCommands

    func run() async throws {
        let (settings, now) = (admin.settings, SystemClock.shared.wallTime())
        let query = API.ListAuditLog {
            ($0.user, $0.drive) = (settings[Self.user], settings[Self.drive])
            $0.item = settings[Self.file].map { String($0.dropFirst($0.hasPrefix("id:") ? 3 : 0)) }
            ($0.since, $0.until) = (
                settings[Self.since]?.past(from: now), settings[Self.until]?.past(from: now)
            )
            $0.isClusterOnly = settings[Self.clusterOnly]
        }
        let limit = settings[Self.limit]
        let found = try await admin.list(query, limit: limit + 1)
        if settings[Self.follow] { return try await follow(query, found) }
        var table = Table(Self.columns)
        for entry in found.prefix(limit) { table.add(entry.cells) }
        admin.say(table.text, Array(found.prefix(limit)).json)
        if found.count > limit, !settings[Terminal.json] {
            Terminal.say("Older entries exist; raise --limit, or use --until.\n")
        }
    }

    private func follow(_ query: API.ListAuditLog, _ first: [API.AuditLogEntry]) async throws {
        let omitted = first.dropFirst(admin.settings[Self.limit]).first?.position
        var (query, found) = (query, first)
        var printed: Set<AuditLogEntry.Position> = []
        var polled = try await admin.cluster.time()
        while true {
            for entry in found.reversed() {
                guard let position = entry.position, omitted.map({ position > $0 }) ?? true,
                    printed.insert(position).inserted
                else { continue }
                let cells = entry.cells.map { $0.isEmpty ? "-" : Terminal.escaped($0) }
                admin.say(cells.joined(separator: "  "), entry.json)
            }
            // The API has times in milliseconds, so the next poll may begin a little earlier.
            let since = Int64(clamping: polled) - Self.overlap.nanoseconds
            query.since = max(query.since ?? .zero, WallTime(nanosecondsSince1970: since))
            (printed, found) = (printed.filter { $0.time + 1_000_000 >= since }, [])
            try await Task.sleep(for: .seconds(2))
            do {
                (polled, found) = try await (admin.cluster.time(), admin.list(query))
            } catch {
                if case ClientError.refused(let failure) = error,
                    [.unauthorized, nil].contains(failure.reason)
                {
                    throw error
                }
                Terminal.say("\(explained(error)); retrying\n")
            }
        }
    }
}

extension API.AuditLogEntry {
    fileprivate var position: Cluster.AuditLogEntry.Position? { .init(id) }

    fileprivate var cells: [String] {
        [
            time.text, userName, address ?? "", action, drive ?? "", subject ?? "", name ?? "",
            details,
        ]
    }
}

extension AuditRowInfo {
    var json: JSONValue {
        object([
            ("change", number(sequence)), ("time", .string(date(row.time))),
            ("account", identifier(row.actor)), ("from", row.origin.map { .string($0) } ?? .null),
            ("action", .string("\(row.kind)")),
            ("subject", row.subject.map(identifier) ?? .null),
            ("name", row.name.map { .string($0) } ?? .null),
            ("value", row.value.map(identifier) ?? .null),
        ])
    }
}
