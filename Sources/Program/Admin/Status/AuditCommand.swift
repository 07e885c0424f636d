internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import NativeClient
internal import Platform
internal import Requests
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

    /// How far each poll looks back, in nanoseconds. An entry appears only when it is committed,
    /// and each group has its own clock.
    private static let overlap: UInt64 = 60 * 1_000_000_000
    private static let columns = [
        "time", "account", "from", "action", "drive", "subject", "name", "details",
    ]

    let admin: AdminCommands

    func run() async throws {
        let (filter, limit) = (try await filter(), admin.settings[Self.limit])
        let found = try await entries(filter, countMax: limit + 1)
        if admin.settings[Self.follow] { return try await follow(filter, found) }
        var table = Table(Self.columns)
        for entry in found.prefix(limit) { table.add(entry.cells) }
        admin.say(table.text, JSONValue(.array(found.prefix(limit).map(\.json))))
        if found.count > limit, !admin.settings[Terminal.json] {
            Terminal.say("Older entries exist; raise --limit, or use --until.\n")
        }
    }

    private func follow(_ filter: AuditLog.Filter, _ first: [AuditLogEntry]) async throws {
        let limit = admin.settings[Self.limit]
        let omitted = first.dropFirst(limit).first?.position
        var (filter, found) = (filter, first)
        var printed: Set<AuditLogEntry.Position> = []
        var polled = try await admin.cluster.time()
        while true {
            for entry in found.reversed() where omitted.map({ entry.position > $0 }) ?? true {
                guard printed.insert(entry.position).inserted else { continue }
                let cells = entry.cells.map { $0.isEmpty ? "-" : Terminal.escaped($0) }
                admin.say(cells.joined(separator: "  "), entry.json)
            }
            filter.since = max(filter.since, polled - min(polled, Self.overlap))
            (printed, found) = (printed.filter { $0.time >= filter.since }, [])
            try await Task.sleep(for: .seconds(2))
            do {
                (polled, found) = try await (admin.cluster.time(), entries(filter, countMax: .max))
            } catch {
                if case ClientError.refused(let failure) = error, failure.reason == .unauthorized {
                    throw error
                }
                Terminal.say("\(explained(error)); retrying\n")
            }
        }
    }

    private func filter() async throws -> AuditLog.Filter {
        let (settings, log) = (admin.settings, try await log())
        var filter = AuditLog.Filter()
        filter.includesDrives = !settings[Self.clusterOnly]
        if let name = settings[Self.user] { filter.user = try await log.account(named: name) }
        if let name = settings[Self.drive] {
            filter.drive = try await log.drive(named: name)
        }
        if let id = settings[Self.file] {
            let parts = id.dropFirst(id.hasPrefix("id:") ? 3 : 0).split(separator: "-")
            guard parts.count == 2, let drive = UInt64(parts[0], radix: 16),
                let item = UInt64(parts[1])
            else {
                throw UsageError(
                    description: "--file: \(id) isn't an ID such as 9e3779b97f4a7c15-17")
            }
            (filter.drive, filter.item) = (drive, item)
        }
        let now = SystemClock.shared.wallTime()
        func stored(_ time: TimeArgument) -> UInt64 {
            UInt64(clamping: time.past(from: now).nanosecondsSince1970)
        }
        filter.since = settings[Self.since].map(stored) ?? 0
        filter.until = settings[Self.until].map(stored) ?? .max
        return filter
    }

    private func entries(_ filter: AuditLog.Filter, countMax: Int) async throws -> [AuditLogEntry] {
        let log = try await log()
        var entries: [AuditLogEntry] = []
        while entries.count < countMax {
            let count = min(countMax - entries.count, 1_000)
            let page = try await log.entries(
                filter, before: entries.last?.position, countMax: count)
            entries += page
            if page.count < count { break }
        }
        return entries
    }

    private func log() async throws -> AuditLog {
        let (cluster, slots) = (admin.cluster, try await admin.cluster.slots())
        return AuditLog(cluster) { drive, actor, question in
            let query = DriveQuery(drive: drive, actor: actor, time: 0, question: question)
            let bytes = try await cluster.client.read(
                slots.shard(of: drive), ShardQuery(question: .drive(query)).encoded())
            return switch try ShardQueryAnswer(decoding: bytes).answer {
            case .drive(let found): found.answer
            case .refused(let error): .refused(error)
            default: .refused(DriveError(code: .malformed))
            }
        }
    }
}

extension AuditLogEntry {
    fileprivate var cells: [String] {
        [
            date(position.time), user, address ?? "", action, drive ?? "",
            file ?? subject.map { "\($0)" } ?? "", name ?? "", details,
        ]
    }

    fileprivate var json: JSONValue {
        func text(_ text: String?) -> JSONValue.Content { text.map { .string($0) } ?? .null }
        return object([
            ("id", text("\(position)")), ("change", number(position.sequence)),
            ("time", text(date(position.time))), ("account", identifier(account)),
            ("user", text(user)),
            ("from", text(address)), ("action", text(action)), ("drive", text(drive)),
            ("file", text(file)), ("subject", subject.map(identifier) ?? .null),
            ("name", text(name)), ("value", value.map(identifier) ?? .null),
            ("details", text(details)),
        ])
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
