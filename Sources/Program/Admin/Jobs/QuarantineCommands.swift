internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Requests
internal import Schema

/// Commands that list the versions in which the scan has found a virus, and decide about them.
struct QuarantineCommands: ConnectedCommands {
    private static let idHelp =
        "A file's ID and a version, as `list` shows them, such as 9e3779b97f4a7c15-17@2."
    private static let id = Key(required: "id", .string, help: idHelp)
    private static let optionalID = Key(
        optional: "id", .string, help: idHelp + " Defaults to the whole quarantine.")
    private static let limit = Key(
        "limit", .integer(1...100_000), default: 100, help: "The maximum number of versions.",
        reach: .flag)

    static let command: AdminCLICommand = {
        let changing = [AdminCommands.how, ClusterConnectionFlags.section]
        return Command(
            group: "quarantine", summary: "Manage the files in which the scan has found a virus.",
            discussion: "Nobody can download an infected version. It stays stored until its owner "
                + "or an administrator deletes it. The setting scan.mode turns scanning on.",
            commands: [
                Command(
                    "list", summary: "List the infected versions.",
                    examples: ["cairn admin quarantine list"],
                    sections: [HelpSection("Filter", [limit]), ClusterConnectionFlags.section],
                    action: perform { try await $0.list() }),
                Command(
                    "release", summary: "Make an infected or held version readable.",
                    examples: ["cairn admin quarantine release ID"],
                    arguments: [id], sections: changing,
                    action: perform { try await $0.decide(.release) }),
                Command(
                    "delete", summary: "Delete an infected version permanently.",
                    discussion: "The last version that isn't infected becomes the current one. If "
                        + "there is none, the file is deleted.",
                    examples: ["cairn admin quarantine delete ID"],
                    arguments: [id], sections: changing,
                    asksBecauseIt: "permanently deletes the version",
                    action: perform { try await $0.decide(.delete) }),
                Command(
                    "rescan", summary: "Scan again, such as after an update of the signatures.",
                    discussion: "An infected version stays blocked unless it is now found clean.",
                    examples: ["cairn admin quarantine rescan"],
                    arguments: [optionalID], sections: changing,
                    action: perform { try await $0.rescan() }),
            ])
    }()

    /// One version of a file.
    private struct Target: CustomStringConvertible {
        let drive: UInt64
        let item: UInt64
        let version: UInt64

        var description: String { "\(String(drive, radix: 16))-\(item)@\(version)" }
    }

    let admin: AdminCommands

    private func list() async throws {
        let names = ["id", "owner", "uploader", "saved", "virus", "name"]
        var (table, items) = (Table(names), [JSONValue]())
        var users: [UInt64: String] = [0: "a guest"]
        for (target, found) in try await infected(countMax: admin.settings[Self.limit]) {
            let owner = SharedWithMeDrives.account(ofDrive: target.drive)
            for account in [owner, found.uploader] where users[account] == nil {
                users[account] = await admin.cluster.owner(
                    of: SharedWithMeDrives.drive(ofAccount: account))
            }
            let cells = [
                "\(target)", users[owner] ?? "", users[found.uploader] ?? "", date(found.saved),
                found.scan.signature ?? "", found.name,
            ]
            table.add(cells)
            items.append(object(zip(names, cells).map { ($0, .string($1)) }))
        }
        admin.say(items.isEmpty ? "The quarantine is empty." : table.text, JSONValue(array(items)))
    }

    private func decide(_ action: QuarantineAction) async throws {
        let target = try Self.target(admin.settings[Self.id])
        guard !admin.isDryRun else { return admin.plan(["\(action) \(target)"]) }
        try await review(target, action, admin.cluster.slots())
        let record = RecordReview(
            action: action, owner: SharedWithMeDrives.account(ofDrive: target.drive),
            name: "\(target)", version: target.version)
        try await admin.cluster.control(.recordReview(record))
        admin.say(
            "\(action == .release ? "Released" : "Deleted") \(target).",
            object([("done", .boolean(true))]))
    }

    private func rescan() async throws {
        guard try await admin.cluster.settings()[.scanMode] != "off" else {
            throw AdminCommands.Refused(
                description: "scanning is off; run `cairn admin settings set scan.mode flag`")
        }
        let targets =
            if let id = admin.settings[Self.optionalID] {
                [try Self.target(id)]
            } else {
                try await infected(countMax: .max).map(\.target)
            }
        let count = "\(targets.count) \(targets.count == 1 ? "version" : "versions")"
        guard !admin.isDryRun else { return admin.plan(["rescan \(count)"]) }
        let slots = try await admin.cluster.slots()
        for target in targets { try await review(target, .rescan, slots) }
        admin.say(
            "Scanning \(count) again.",
            object([("done", .boolean(true)), ("count", number(UInt64(targets.count)))]))
    }

    /// The node fills in the administrator.
    private func review(_ target: Target, _ action: QuarantineAction, _ slots: SlotMap) async throws
    {
        let review = ReviewVersion(
            action: action, item: target.item, version: target.version, administrator: 0)
        let command = JobCommand(drive: target.drive, kind: .scan, step: .review(review))
        let bytes = try await admin.cluster.command(
            slots.shard(of: target.drive), encoded(DriveCommand(body: .job(command))))
        if let refused = try DriveAnswer(decoding: bytes).refused { throw refused }
    }

    private func infected(countMax: Int) async throws -> [(target: Target, QuarantinedVersion)] {
        let slots = try await admin.cluster.slots()
        var found: [(target: Target, QuarantinedVersion)] = []
        for drive in try await admin.cluster.infectedCounts(in: ClusterStatus.take(admin.cluster))
            .keys.sorted()
        {
            var query = QuarantineQuery(drive: drive, afterItem: 0, afterVersion: 0)
            while found.count < countMax {
                let page = try await admin.cluster.jobs(
                    .quarantine(query), in: slots.shard(of: drive))
                guard let last = page.quarantined.last else { break }
                found += page.quarantined.prefix(countMax - found.count).map {
                    (Target(drive: drive, item: $0.item, version: $0.version), $0)
                }
                (query.afterItem, query.afterVersion) = (last.item, last.version)
            }
        }
        return found
    }

    private static func target(_ text: String) throws -> Target {
        let parts = text.split { $0 == "-" || $0 == "@" }
        guard parts.count == 3, let drive = UInt64(parts[0], radix: 16),
            let item = UInt64(parts[1]), let version = UInt64(parts[2])
        else {
            throw UsageError(
                description: "\(text) isn't a file's ID with a version, such as "
                    + "9e3779b97f4a7c15-17@2; see `cairn admin quarantine list`")
        }
        return Target(drive: drive, item: item, version: version)
    }
}

extension ClusterConnection {
    /// The number of infected versions in each drive that has any.
    func infectedCounts(in status: ClusterStatus) async throws -> [UInt64: UInt64] {
        var counts: [UInt64: UInt64] = [:]
        for shard in status.groups
        where StateMachineFactory.hasDrives(shard.number) && !shard.isStarting {
            var next: UInt64? = 0
            while let first = next {
                let query = JobDrivesQuery(first: first, countMax: 1_000)
                let page = try await jobs(.drives(query), in: shard.number)
                for found in page.drives where found.infectedCount != nil {
                    counts[found.drive] = found.infectedCount
                }
                next = page.next
            }
        }
        return counts
    }
}
