internal import Admin
internal import Archives
internal import Assembly
internal import Backup
internal import CommandLine
internal import JSON
internal import NativeClient
internal import Node
internal import Platform
internal import World

/// Commands that keep a second site ready, and let it take over.
struct StandbyCommands {
    enum Action: Sendable { case follow, status, promote }

    private static let data = Key(
        required: "data", .path, help: "The standby's folder, which becomes the node's data folder."
    )
    private static let plain = Key(
        flag: "plain", help: "Allow an unencrypted folder although the archive is encrypted.")
    private static let once = Key(
        flag: "once", help: "Copy the newest backup and exit; exit code 1 after any problem.")
    private static let interval = Key(
        "interval", .duration(.milliseconds(100) ... .seconds(86_400)), default: .seconds(10),
        help: "The time between two looks at the archive.", reach: .flag)
    private static let testInterval = Key(
        "test-interval", .duration(.seconds(1) ... .seconds(365 * 86_400)),
        default: .seconds(86_400), help: "The time between two test restores.", reach: .flag)
    private static let lagMax = Key(
        "max-lag", .duration(.seconds(1) ... .seconds(365 * 86_400)), default: .seconds(900),
        help: "The age of its backup from which the standby isn't healthy.", reach: .flag)
    private static let force = Key(
        flag: "force",
        help: "If the archive is unreachable or its newest backup is damaged, promote the backup "
            + "that the standby copied last.")
    private static let folderSection = HelpSection(
        "Standby", [data] + InitFlags.nodeKey.keys + [plain])

    static let command = Command<Action>(
        group: "standby", summary: "Keep a copy of the cluster ready at a second site.",
        commands: [
            Command(
                "follow", summary: "Keep a folder current with the newest backup of an archive.",
                discussion: "Copies new file contents and metadata, drops what the newest backup "
                    + "doesn't need, and test-restores the metadata every day. It only reads the "
                    + "archive, outlasts its outages, and may be killed at any time. The systemd "
                    + "unit cairn-standby runs it.",
                examples: [
                    Example(
                        "cairn admin standby follow --backups /mnt/backups --data /var/lib/cairn/data",
                        "Start a standby in an empty folder, or continue it.")
                ],
                sections: [
                    ArchiveFlags.section, folderSection,
                    HelpSection("Options", [once, interval, testInterval]),
                ], action: .follow),
            Command(
                "status", summary: "Show a standby's lag; exit code 1 unless it is healthy.",
                discussion: "A standby is healthy if its backup is recent and complete, and its "
                    + "last round and test restore have succeeded. This needs no key, and works "
                    + "while `follow` runs.",
                examples: ["cairn admin standby status --data /var/lib/cairn/data"],
                sections: [HelpSection("Standby", [data, lagMax, Terminal.json])], action: .status),
            Command(
                "promote", summary: "Turn a standby into a single-node cluster.",
                discussion: "Stop `follow` first. This writes a mark into the archive, which makes "
                    + "the old cluster read-only at its next backup. It then restores the newest "
                    + "backup as a new cluster, and checks that all file contents are there. If "
                    + "some aren't, their files are listed and the exit code is 1. An interrupted "
                    + "promotion can be run again.",
                examples: [
                    Example(
                        "cairn admin standby promote --backups /mnt/backups --data /var/lib/cairn/data",
                        "Take over from a cluster that is lost.")
                ],
                sections: [
                    ArchiveFlags.section, folderSection,
                    HelpSection("Options", [InitFlags.name, force, Terminal.yes, Terminal.json]),
                ], action: .promote),
        ])

    let settings: Settings
    private var path: String { settings[Self.data] }
    private var now: UInt64 { SystemClock.shared.wallTime().stored }

    private struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    func run(_ action: Action) async throws {
        FileDescriptorLimit.raiseLimit()
        switch action {
        case .follow: try await follow()
        case .status: try status()
        case .promote: try await promote()
        }
    }

    private func openFolder() throws -> DataFolder {
        let key = try InitFlags.nodeKey.sourceOrCredential(settings)?.read()
        do { return try DataFolder(path, key: key) } catch DataFolder.UnusableFolder.needsKey {
            throw UsageError(
                description: "\(path) is encrypted; give its key with --node-key-file or "
                    + "--node-key-command")
        } catch let error as FileError where FolderLock.isTaken(error) {
            throw Failure(
                description:
                    "another process uses \(path). If it is `cairn admin standby follow`, stop "
                    + "it: `systemctl disable --now cairn-standby`")
        }
    }

    // MARK: Following

    private func follow() async throws {
        let storage = ArchiveStorage(try ArchiveFlags.location(settings))
        let key = try ArchiveFlags.key(settings)
        if key != nil, try InitFlags.nodeKey.sourceOrCredential(settings) == nil,
            !settings[Self.plain], (try? StandbyStatus(in: path)) == nil
        {
            throw UsageError(
                description: "the archive is encrypted, but \(path) would not be; add "
                    + "--node-key-file, or --plain")
        }
        let folder = try openFolder()
        guard try !folder.isNodes else {
            throw UsageError(description: "\(DataFolder.UnusableFolder.belongsTo(path))")
        }
        let follower = try StandbyFollower(folder)
        // A standby survives a kill at any step, so it needs no orderly stop.
        Signals.exitOnStop()
        var reported: [String] = []
        while true {
            var failure: String?
            do {
                if let name = try follower.follow({ try storage.open(key: key) }) {
                    Terminal.say("The standby has backup \(name).\n")
                }
            } catch { failure = "\(error)" }
            do {
                if try await follower.testRestore(every: settings[Self.testInterval], in: folder),
                    follower.status.testError == nil
                {
                    Terminal.say("The test restore has succeeded.\n")
                }
            } catch { failure = failure ?? "\(error)" }
            var status = follower.status
            status.error = failure
            let problems = status.problems
            for problem in problems where !reported.contains(problem) {
                Terminal.say(Terminal.escaped(problem) + "\n")
            }
            reported = problems
            if settings[Self.once] { Terminal.exit(problems.isEmpty ? .done : .failed) }
            try await Task.sleep(for: settings[Self.interval])
        }
    }

    private func status() throws {
        let (status, now) = (try StandbyStatus(in: path), now)
        let lag = status.cut.map { (now - min(now, $0)) / 1_000_000_000 }
        var problems = status.problems
        if let lag, Duration.seconds(lag) >= settings[Self.lagMax] {
            problems.append(
                "the standby is \(lag) seconds behind; check that `cairn admin standby follow` runs, and "
                    + "that the cluster makes backups")
        }
        if lag == nil { problems.append("\(StandbyError.noBackup)") }
        func text(_ time: UInt64?) -> String { time.map(BackupTime.text) ?? "never" }
        func json(_ text: String?) -> JSONValue.Content { text.map { .string($0) } ?? .null }
        var lines = [problems.first.map { "Not healthy: \($0)" } ?? "Healthy"]
        lines += problems.dropFirst().map { "Also: \($0)" } + [""]
        if let lag { lines.append("Backup:        as of \(text(status.cut)), \(lag) seconds ago") }
        lines.append("Archive read:  \(text(status.checked))")
        lines.append("Test restore:  \(text(status.tested))")
        if status.pendingCount > 0 {
            lines.append("Copying:       \(status.pendingCount) chunks left")
        }
        if status.damagedCount > 0 {
            lines.append("Damage found:  \(status.damagedCount) chunks so far; check this disk")
        }
        settings.say(
            lines.map { Terminal.escaped($0) }.joined(separator: "\n"),
            object([
                ("healthy", .boolean(problems.isEmpty)),
                ("backup", json(status.cut.map(BackupTime.name))),
                ("at", json(status.cut.map(BackupTime.text))),
                ("lag_seconds", lag.map { number($0) } ?? .null),
                ("checked", json(status.checked.map(BackupTime.text))),
                ("error", json(status.error)),
                ("tested", json(status.tested.map(BackupTime.text))),
                ("test_error", json(status.testError)),
                ("chunks_pending", number(status.pendingCount)),
                ("chunks_missing", number(status.missingCount)),
                ("chunks_damaged", number(status.damagedCount)),
                ("problems", array(problems.map { JSONValue(.string($0)) })),
            ]))
        if !problems.isEmpty { Terminal.exit(.failed) }
    }

    // MARK: Promoting

    private func promote() async throws {
        let folder = try openFolder()
        if try folder.finishPromotion() {
            return settings.say(
                "\(path) already belongs to a node; `cairn server --data \(path)` starts it.",
                object([("promoted", .boolean(false))]))
        }
        let promotion = try StandbyPromotion(folder)
        // If the copied backup is damaged, the archive may have a newer one.
        if let regions = try? await promotion.regions() {
            settings.noteRegions(regions, missingFrom: try promotion.backup())
        }
        try settings.confirm(
            "replaces the old cluster, which turns read-only; changes after its last backup are lost"
        )
        let isFenced = try takeOver(promotion)
        let cut = try promotion.backup().date
        if now < cut {
            Terminal.say(
                "This machine's clock is behind the backup's time. Correct it before you start the "
                    + "node, because new IDs contain the time.\n")
        }
        let made = try await promotion.restore(
            with: ClusterRestore(
                nodeName: settings[InitFlags.name], addresses: LocalNodes.addresses)
        )
        report(made, at: cut, isFenced: isFenced, fingerprint: try folder.readFingerprint())
        BlockedDrive.report(made.blocked)
        guard !made.lost.isEmpty else { return }
        made.lost.report()
        Terminal.exit(.failed)
    }

    /// Marks the archive and copies its newest backup. Returns whether the mark was written.
    private func takeOver(_ promotion: StandbyPromotion) throws -> Bool {
        let copied = try promotion.backup().date
        var isFenced = false
        do {
            let archive = try ArchiveStorage(ArchiveFlags.location(settings))
                .open(key: ArchiveFlags.key(settings))
            var fenceError: (any Error)?
            do {
                try promotion.fence(archive, at: now)
                isFenced = true
            } catch { fenceError = error }
            // An archive that can't be written may still have a newer backup.
            try promotion.catchUp(with: archive)
            if let fenceError { throw fenceError }
        } catch {
            if case StandbyError.otherCluster = error { isFenced = false }
            guard settings[Self.force] else {
                let time = BackupTime.text(of: (try? promotion.backup().date) ?? copied)
                throw Failure(
                    description: "\(error)\nThe standby was not promoted"
                        + (isFenced ? ", but the archive has its mark" : "")
                        + ". Fix that and try again, or add --force to promote the backup that it "
                        + "copied last, as of \(time).")
            }
            Terminal.say(Terminal.escaped("Continuing because of --force: \(error)") + "\n")
        }
        return isFenced
    }

    private func report(
        _ made: ClusterRestore.Result, at cut: UInt64, isFenced: Bool, fingerprint: String
    ) {
        let old =
            isFenced
            ? "The old cluster turns read-only at its next backup."
            : "The old cluster is NOT fenced. Make sure that it stays stopped."
        let key = (try? InitFlags.nodeKey.source(settings)) == nil ? "" : " --key-file KEY"
        settings.say(
            """
            Promoted backup \(BackupTime.name(of: cut)) to cluster \(made.cluster.hex)\
            \(made.lost.isEmpty ? "" : ", but files are lost").
            It is the old cluster as of \(BackupTime.text(of: cut)), and lacks later changes.
            \(old)

            Next steps:

            1. Start the node (with the Debian package: systemctl enable --now cairn):

                cairn server --data \(path)\(key)

            2. Point the cluster's name at this machine, and have everyone log in again. Passwords
               still work, but tokens and access keys don't. The new CA's fingerprint is:

                \(fingerprint)

            3. Schedule backups to a new archive, and add nodes (`cairn admin node add`).

            Admin commands on this machine need only --data \(path). Elsewhere, they need the token
            of \(made.administrator):

                export CAIRN_ADMIN_TOKEN=\(made.token.text)
            """,
            object([
                ("promoted", .boolean(true)), ("cluster", .string(made.cluster.hex)),
                ("node", number(made.node)), ("backup", .string(BackupTime.name(of: cut))),
                ("at", .string(BackupTime.text(of: cut))), ("fenced", .boolean(isFenced)),
                ("fingerprint", .string(fingerprint)),
                ("administrator", .string(made.administrator)), ("token", .string(made.token.text)),
                ("chunks_missing", number(made.lost.chunkCount)), ("files_lost", made.lost.json),
            ]))
    }
}

extension StandbyStatus {
    /// What needs an operator, apart from the lag.
    fileprivate var problems: [String] {
        var problems: [String] = []
        if let error { problems.append("the last round failed: \(error)") }
        if let testError { problems.append("the test restore failed: \(testError)") }
        if missingCount > 0 {
            problems.append(
                "the archive lacks \(missingCount) chunks that the backup needs; `cairn admin "
                    + "backup verify` makes the next backup store them again")
        }
        return problems
    }
}
