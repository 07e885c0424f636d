internal import Admin
internal import Assembly
internal import CommandLine
internal import JSON
internal import Node
internal import Platform
internal import Storage
internal import World

/// The commands for the disks on which a node stores chunks.
enum DiskCommand: Sendable {
    case add, list, remove

    private enum Tier: String, CaseIterable, Sendable { case hot, warm }

    private static let folder = Key(required: "folder", .path, help: "The folder on the disk.")
    private static let data = Key(required: "data", .path, help: "The node's data folder.")
    private static let tier = Key(
        "for", .choice("TIER"), default: Tier.hot,
        help: "Which data the disk takes first: hot replicas, or warm erasure-coded fragments.",
        reach: .flag)
    private static let dead = Key(
        flag: "dead", help: "Forget a lost disk without moving its chunks or changing its files.")
    private static let key = UnlockKeyFlags(purpose: "unlocks the data folder")

    static let command = Command<DiskCommand>(
        group: "disk", summary: "Manage the disks on which a node stores file contents.",
        discussion: "Run these commands on the node's machine. Stop the node before adding or "
            + "removing a disk. Several disks add space, but no redundancy.",
        commands: [
            Command(
                "add", summary: "Add an empty folder on another disk.",
                discussion: "For a disk that the node already has, this updates its path and tier.",
                examples: [
                    Example("cairn admin disk add /mnt/b --data /var/lib/cairn/data", "Add a disk.")
                ], arguments: [folder],
                sections: [HelpSection("Options", [data, tier, Terminal.dryRun, Terminal.json])],
                action: .add),
            Command(
                "list", summary: "List a node's disks, with their free space.",
                discussion: "`cairn admin status` shows whether the running node uses them.",
                examples: ["cairn admin disk list --data /var/lib/cairn/data"],
                sections: [HelpSection("Options", [data, Terminal.json])], action: .list),
            Command(
                "remove", summary: "Move a disk's chunks to the other disks, and remove it.",
                discussion: "An interrupted removal loses nothing, and can be run again.",
                examples: [
                    Example(
                        "cairn admin disk remove /mnt/b --dead --data /var/lib/cairn/data",
                        "Forget a disk that has failed.")
                ], arguments: [folder],
                sections: [
                    HelpSection(
                        "Options", [data, dead, Terminal.dryRun, Terminal.yes, Terminal.json]),
                    HelpSection("Encryption at rest", key.keys),
                ], action: .remove),
        ])

    func run(_ settings: Settings) throws {
        do {
            switch self {
            case .add: try Self.add(settings)
            case .list: try Self.list(settings)
            case .remove: try Self.remove(settings)
            }
        } catch let error as FileError where FolderLock.isTaken(error) {
            throw UsageError(description: "\(settings[Self.data]) is in use; stop the node first")
        }
    }

    private static func list(_ settings: Settings) throws {
        let list = try DiskList(in: settings[data])
        var table = Table(["folder", "for", "size", "free", "state"])
        var items: [JSONValue] = []
        for disk in list.disks {
            var problem: String?
            do { try list.requireMounted(disk) } catch { problem = "\(error)" }
            let space = problem == nil ? DiskSpace(of: disk.path) : nil
            let tier = (disk.isForFragments ? Tier.warm : .hot).rawValue
            let sizes = [space?.byteCount, space?.byteCountFree].map {
                $0.map(shortByteCount) ?? "-"
            }
            table.add([disk.path, tier] + sizes + [problem ?? "present"])
            items.append(
                object([
                    ("path", .string(disk.path)), ("for", .string(tier)),
                    ("bytes_total", space.map { number($0.byteCount) } ?? .null),
                    ("bytes_free", space.map { number($0.byteCountFree) } ?? .null),
                    ("error", problem.map { .string($0) } ?? .null),
                ]))
        }
        settings.say(table.text, JSONValue(array(items)))
    }

    /// Changes the list as the node's user, and under the lock of its data folder.
    private static func change(_ settings: Settings, _ body: (inout DiskList) throws -> Void) throws
    {
        let path = settings[data]
        // Locking would create a folder whose name is mistyped.
        _ = try DiskList(in: path)
        try KeyCommand.becomeOwner(of: path + "/node.json")
        let lock = settings.isDryRun ? nil : try FolderLock(folder: path)
        defer { withExtendedLifetime(lock) {} }
        var list = try DiskList(in: path)
        try body(&list)
    }

    private static func add(_ settings: Settings) throws {
        try change(settings) { list in
            let disk = try list.add(
                settings[folder], isForFragments: settings[tier] == .warm,
                isDryRun: settings.isDryRun)
            if let other = list.disks.first(where: {
                $0.path != disk.path && $0.device == disk.device
            }) {
                Terminal.say(
                    "Warning: \(disk.path) is on the same file system as \(other.path), and adds "
                        + "no space. Is its disk mounted?\n")
            }
            guard !settings.isDryRun else { return settings.plan(["Add the disk \(disk.path)."]) }
            settings.say(
                "Added \(disk.path). The node uses it from its next start. Under systemd, its unit "
                    + "needs ReadWritePaths=-\(disk.path)", object([("path", .string(disk.path))]))
        }
    }

    private static func remove(_ settings: Settings) throws {
        let list = try DiskList(in: settings[data])
        let disk = try list.disk(at: settings[folder])
        try list.checkRemoving(disk)
        guard !settings[dead] else { return try forget(disk, settings) }
        let targets = try list.targets(of: disk).map(\.path).joined(separator: ", ")
        guard !settings.isDryRun else {
            return settings.plan(["Move the chunks of \(disk.path) to \(targets), and remove it."])
        }
        let folder = try DataFolder.openStopped(settings[data]) {
            try key.sourceOrCredential(settings)
        }
        defer { withExtendedLifetime(folder) {} }
        var reported = SystemClock.shared.now()
        let moved = try folder.remove(disk) { progress, count in
            guard SystemClock.shared.now() - reported > .seconds(10) else { return }
            reported = SystemClock.shared.now()
            Terminal.say("Copied \(progress.pieceCount) of \(count) pieces.\n")
        }
        settings.say(
            "Moved \(shortByteCount(moved.byteCount)), and removed \(disk.path).",
            object([
                ("path", .string(disk.path)), ("pieces_moved", number(moved.pieceCount)),
                ("bytes_moved", number(moved.byteCount)),
            ]))
    }

    private static func forget(_ disk: ChunkDisk, _ settings: Settings) throws {
        guard !settings.isDryRun else {
            return settings.plan([
                "Forget \(disk.path) and its chunks. Those that no other node or disk has are lost.",
                "If the disk still works, leave out --dead to move them first.",
            ])
        }
        try change(settings) { list in
            try settings.confirm(
                "forgets the chunks on \(disk.path); those that no other node or disk has are lost")
            try list.forget(disk)
        }
        settings.say(
            "Removed \(disk.path). Start the node; `cairn admin storage repair` then waits until "
                + "other nodes have replaced its chunks.",
            object([
                ("path", .string(disk.path)), ("pieces_moved", number(0)),
                ("bytes_moved", number(0)),
            ]))
    }
}
