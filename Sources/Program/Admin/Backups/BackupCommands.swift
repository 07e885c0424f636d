internal import Archives
internal import Backup
internal import BackupDriver
internal import Cluster
internal import CommandLine
internal import Control
internal import Crypto
internal import Encryption
internal import JSON
internal import NativeClient
internal import Platform
internal import Replication
internal import Schema
internal import World

/// Commands that back up to an archive and restore a cluster from it.
struct BackupCommands {
    static let new = Key(
        "new", .boolean, default: false,
        help:
            "Allow an archive that has no backups yet. Without this flag an empty one is refused, "
            + "because the backup disk may not be mounted.", reach: .flag)
    static let plain = Key(
        flag: "plain", help: "Allow an archive without encryption for an encrypted cluster.")
    private static let logOnly = Key(
        "log-only", .boolean, default: false,
        help: "Back up only the log since the last backup. This is fast, and allows point-in-time "
            + "restore.", reach: .flag)
    private static let keep = Key(
        "keep", .integer(0...1_000_000), default: 0,
        help: "Keep this many of the newest full backups, with their logs, and remove the others; "
            + "0 keeps all, and so does an incomplete backup.", reach: .flag)
    private static let unverified = Key(
        "skip-verify", .boolean, default: false,
        help: "Don't verify the backup after writing it.", reach: .flag)
    private static let backup = Key(
        optional: "backup", .string, help: "The backup's name. Defaults to the newest.",
        reach: .flag)
    private static let name = Key(
        required: "name", .string, help: "The backup's name, from `cairn admin backup list`.")
    private static let at = Key(
        optional: "at", .string,
        help: "The time to go back to, such as 12h, 2026-11-21 or 2026-11-21T20:15:03Z. "
            + "The default is the newest backup.",
        reach: .flag)

    static let command = AdminCLICommand(
        group: "backup", summary: "Back up and restore the cluster.",
        commands: [
            BackupScheduleCommands.command,
            Command(
                "create", summary: "Create a backup while the cluster is running.",
                discussion: "A backup holds accounts, settings, and all files with their versions. "
                    + "Only changes since the last backup are copied. An interrupted backup "
                    + "leaves earlier ones intact, and the next run resumes it. A run waits "
                    + "while another one uses the archive. With a key, a new archive is compressed and "
                    + "encrypted, and can't be restored without that key.",
                examples: [
                    Example(
                        "cairn admin backup create --backups /mnt/backups --new",
                        "Create the first backup in this folder."),
                    Example(
                        "cairn admin backup create --backups /mnt/backups --keep 30",
                        "Create a backup, and keep only the last 30."),
                    Example(
                        "cairn admin backup create --backups /mnt/backups --log-only",
                        "Back up the log since the last backup."),
                    Example(
                        "cairn admin backup create --backups s3://backups/cairn --new "
                            + "--endpoint https://s3.example.org --credentials s3.txt "
                            + "--key-file backup.key",
                        "Create the first backup in a bucket, encrypted."),
                ],
                sections: [
                    ArchiveFlags.section,
                    HelpSection(
                        "Backup",
                        [
                            new, plain, logOnly, keep, unverified, RegionFlag.dataKey,
                            Terminal.dryRun,
                        ]),
                    ClusterConnectionFlags.section,
                ],
                action: AdminAction { try await Self($0, $1).create() }),
            Command(
                "list", summary: "List the backups in an archive.",
                examples: ["cairn admin backup list --backups /mnt/backups"],
                sections: [ArchiveFlags.section, HelpSection("Backup", [Terminal.json])],
                action: AdminAction { try Self($0, $1).list() }),
            Command(
                "verify", summary: "Verify a backup; exit code 1 if it is damaged.",
                discussion: "Damaged files are renamed to NAME.damaged, so that the next backup "
                    + "stores them again.",
                examples: ["cairn admin backup verify --backups /mnt/backups"],
                sections: [ArchiveFlags.section, HelpSection("Backup", [backup, Terminal.json])],
                action: AdminAction { try await Self($0, $1).verify() }),
            Command(
                "delete", summary: "Delete a backup, and the data that no other backup needs.",
                examples: ["cairn admin backup delete NAME --backups /mnt/backups"],
                arguments: [name],
                sections: [
                    ArchiveFlags.section,
                    HelpSection("Backup", [Terminal.dryRun, Terminal.json]),
                ],
                asksBecauseIt: "permanently deletes the backup",
                action: AdminAction { try await Self($0, $1).remove() }),
            Command(
                "restore", summary: "Restore a backup as a single-node cluster in an empty folder.",
                discussion: "The result is a new cluster with its own certificate authority. A new "
                    + "admin token is printed once, and all old tokens are invalid. Start the "
                    + "node with `cairn server`, then add other nodes. If the backup lacks the "
                    + "content of some files, the cluster is still created, these files are "
                    + "listed, and the exit code is 1.",
                examples: [
                    Example(
                        "cairn admin backup restore --backups /mnt/backups "
                            + "--data /var/lib/cairn/data",
                        "Restore the newest backup.")
                ],
                sections: [
                    ArchiveFlags.section, HelpSection("Backup", [at, Terminal.dryRun]),
                    HelpSection("Cluster", [InitFlags.data, InitFlags.name, Terminal.json]),
                    HelpSection("Encryption of the new node", InitFlags.nodeKey.keys),
                ],
                action: AdminAction { try await Self($0, $1).restore() }),
            Command(
                "unfence", summary: "Let the cluster accept changes again after a promotion.",
                discussion:
                    "Removes the mark of `cairn admin standby promote` from the archive, and ends "
                    + "the read-only mode. Stop the promoted cluster first: nothing merges the two.",
                examples: ["cairn admin backup unfence --backups /mnt/backups"],
                sections: [
                    ArchiveFlags.section,
                    HelpSection("Options", [Terminal.yes, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: AdminAction { try await Self($0, $1).unfence() }),
            export, ArchiveKeyCommands.command,
        ])

    private static let to = Key(
        required: "to", .path, help: "The destination folder. Each account gets a subfolder.",
        reach: .flag)
    private static let user = Key(
        optional: "user", .string, help: "Export only this account's files.", reach: .flag)
    private static let path = Key(
        "path", .string, default: "/", help: "Export only this folder or file.", reach: .flag)

    private static let exportedNode = Key(
        optional: "data", .path,
        help: "The data folder of a stopped node, instead of --backups. It may be damaged, and is "
            + "left unchanged. --key-file is then the node's key.", reach: .flag)

    private static let export = AdminCLICommand(
        "export", summary: "Export plain files from a backup, or from a stopped node.",
        discussion:
            "The cluster doesn't need to be running. Existing files are skipped, so repeating the "
            + "command resumes an interrupted export. Files that can't be read are listed, and "
            + "the exit code is then 1.",
        examples: [
            Example(
                "cairn admin backup export --backups /mnt/backups --to /mnt/files",
                "Export all files of all accounts."),
            Example(
                "cairn admin backup export --backups /mnt/backups --to . --user anna --path Photos "
                    + "--at 2026-11-21T20:15:00Z",
                "Export a folder as it was at that time, even if it has been deleted since."),
            Example(
                "cairn admin backup export --data /var/lib/cairn/data --to /mnt/files",
                "Export the files of a server that no longer starts."),
        ],
        sections: [
            HelpSection("Options", [exportedNode, at, to, user, path, Terminal.json]),
            ArchiveFlags.optionalSection,
        ],
        action: AdminAction { try await exportFiles($0, $1) })

    private let settings: Settings
    private let nodeFolders: any NodeDataFolders
    private let storage: ArchiveStorage

    init(_ settings: Settings, _ folders: any NodeDataFolders) throws {
        storage = ArchiveStorage(try ArchiveFlags.location(settings))
        self.settings = settings
        nodeFolders = folders
    }

    private func archive() throws -> BackupArchive {
        let archive = try storage.open(key: ArchiveFlags.key(settings))
        try archive.requireFormat()
        return archive
    }

    /// An exit skips `defer`, and a bucket would stay locked for minutes.
    private func fail(releasing lock: ArchiveLock?) -> Never {
        lock?.release()
        Terminal.exit(.failed)
    }

    private func say(_ text: String, _ json: JSONValue) {
        settings.say(text, json)
    }

    // MARK: Creating

    private func create() async throws {
        let cluster = try ClusterConnection(settings)
        let key = try ArchiveFlags.key(settings)
        try await Self.requireConsent(for: key, settings, cluster)
        let region = try await RegionFlag.region(settings, cluster, key: RegionFlag.dataKey)
        try await RegionFlag.requireUnambiguous(settings, cluster)
        try await RegionFlag.noteOtherRegions(settings, cluster)
        try storage.requireFormat(key: key)
        if settings.isDryRun { return try await plan(cluster, key: key) }
        let lock = try await storage.waitForLock()
        defer { lock.release() }
        let archive = try storage.open(key: key, mayCreate: settings[Self.new])
        try requireExpected(archive)
        let backup = ClusterBackup(
            try cluster.forBackups(), archive, region: region,
            isVerified: !settings[Self.unverified]
        ) { Terminal.say($0 + "\n") }
        let made = try await cluster.fencingIfPromoted {
            try await backup.make(isLogOnly: settings[Self.logOnly])
        }
        let keep = settings[Self.keep]
        // An earlier backup may have the last copy of a lost chunk.
        if keep > 0, made.chunks.lost.isEmpty { _ = try archive.keep(keep) }
        // A sweep lists every blob, so it is left to the next full backup.
        let sweptCount = try settings[Self.logOnly] ? 0 : sweep(archive)
        let chunks = made.chunks
        say(
            "Created backup \(made.name): \(made.manifest.byteCount) bytes in "
                + "\(made.manifest.groups.count) groups (\(made.byteCountNew) new), and "
                + "\(shortByteCount(chunks.byteCount)) of new chunks."
                + Self.note(absentCount: chunks.absent.count, in: made.manifest),
            object([
                ("backup", .string(made.name)), ("groups", number(made.manifest.groups.count)),
                ("bytes", number(made.manifest.byteCount)),
                ("bytes_new", number(made.byteCountNew)),
                ("chunks_new", number(chunks.count)), ("chunk_bytes_new", number(chunks.byteCount)),
                ("chunks_lost", array(chunks.lost.map { JSONValue(.string("\($0)")) })),
                ("chunks_absent", number(chunks.absent.count)),
                ("blobs_pruned", number(sweptCount)),
            ]))
        if chunks.skippedCount > 0 {
            Terminal.say(
                "\(settings.command): warning: too many chunks were announced and never sent, so "
                    + "\(chunks.skippedCount) were skipped; collected garbage wasn't searched for them\n"
            )
        }
        guard !chunks.lost.isEmpty else { return }
        Terminal.say(
            "\(chunks.lost.count) chunks can't be read on any node and are missing from this "
                + "backup; see `cairn admin storage status`. An earlier backup may have them: "
                + "\(chunks.lost.prefix(5).map { "\($0)" }.joined(separator: " "))\n")
        fail(releasing: lock)
    }

    /// A message about chunks that a backup couldn't include, but that no current file needs.
    private static func note(absentCount: Int, in manifest: BackupManifest) -> String {
        guard absentCount > 0 else { return "" }
        return
            "\nChunks left out because no node had them: \(absentCount). They belong to "
            + "unfinished uploads, or to files that were deleted after "
            + "\(BackupTime.text(of: manifest.earliestDate)). A restore to a time before the deletion "
            + "lists such files as lost."
    }

    private func requireExpected(_ archive: BackupArchive) throws {
        if try !settings[Self.new] && archive.isEmpty() {
            throw ArchiveError.empty(storage.location)
        }
    }

    /// A plain archive would reveal what an encrypted cluster protects.
    static func requireConsent(
        for key: UnlockKey?, _ settings: Settings, _ cluster: ClusterConnection
    ) async throws {
        guard key == nil || !settings[Self.plain] else {
            throw UsageError(description: "--plain can't be combined with a key")
        }
        guard key == nil, !settings[Self.plain] else { return }
        guard try await cluster.isEncrypted() else { return }
        throw AdminCommands.Refused(
            description: "this cluster encrypts its disks, and the backup would not be encrypted; "
                + "add --key-file or --key-command, or allow it with --plain")
    }

    private func plan(_ cluster: ClusterConnection, key: UnlockKey?) async throws {
        var archive: BackupArchive?
        do throws(ArchiveError) { archive = try storage.open(key: key) } catch {
            guard settings[Self.new], !settings[Self.logOnly] else { throw error }
            switch error {
            case .empty: break
            case .store(let error) where error.kind == .notFound: break
            default: throw error
            }
        }
        if let archive { try requireExpected(archive) }
        let names = try await cluster.shards().map { "\($0.shard)" }.joined(separator: ", ")
        let before = try settings[Self.logOnly] ? archive?.newest().name : nil
        var steps = [
            before.map { "copy the log of groups \(names) since backup \($0)" }
                ?? "copy the changes in groups \(names)"
        ]
        let keep = settings[Self.keep]
        if keep > 0 {
            steps.append(
                "keep the newest \(keep) full backups with their logs, and remove all others")
        }
        settings.plan(steps)
    }

    private func sweep(_ archive: BackupArchive) throws -> Int {
        let (count, damaged) = try archive.sweep()
        for name in damaged {
            Terminal.say(
                "Backup \(name) is damaged, and unused data is not pruned while it exists; remove "
                    + "it with `cairn admin backup delete \(name)`\n")
        }
        return count
    }

    private func list() throws {
        let (backups, damaged) = try archive().list()
        var table = Table(["backup", "bytes", "groups", "earliest restore point"])
        for (name, manifest) in backups {
            table.add([
                name, "\(manifest.byteCount)", "\(manifest.groups.count)",
                BackupTime.text(of: manifest.earliestDate),
            ])
        }
        for name in damaged { table.add([name, "damaged", "", ""]) }
        let items = backups.map { name, manifest in
            object([
                ("backup", .string(name)), ("bytes", number(manifest.byteCount)),
                ("groups", number(manifest.groups.count)),
                ("earliest", .string(BackupTime.name(of: manifest.earliestDate))),
                ("cluster", .string("\(manifest.cluster)")), ("is_damaged", .boolean(false)),
            ])
        }
        let bad = damaged.map { name in
            object([("backup", .string(name)), ("is_damaged", .boolean(true))])
        }
        say(table.text, JSONValue(array(items + bad)))
    }

    private func verify() async throws {
        let archive = try archive()
        let lock = try await storage.waitForLock()
        defer { lock.release() }
        if (try? storage.repairKeyring()) == true {
            Terminal.say("A copy of the keyring was damaged, and has been written again.\n")
        }
        let name = try settings[Self.backup] ?? archive.newest().name
        var verdict = try archive.verify(name, settingAside: true)
        if verdict.findings.isEmpty {
            do {
                try await checkRegions(of: archive.manifest(name), in: archive)
            } catch let error as RestoreError {
                verdict.findings.append(
                    BackupFinding(group: StateMachineFactory.control, reason: "\(error)"))
            }
        }
        let findings = verdict.findings.map { finding in
            object([
                ("group", finding.group.map { number($0) } ?? .null),
                ("reason", .string(finding.reason)),
            ])
        }
        let manifest = try archive.manifest(name)
        let absentCount = Int(manifest.absent?.byteCount ?? 0) / Digest.byteCount
        let note = Self.note(absentCount: absentCount, in: manifest)
        let lines =
            verdict.findings.isEmpty
            ? ["Backup \(name) is intact: verified \(verdict.byteCount) bytes.\(note)"]
            : verdict.findings.map(\.description) + [
                "Backup \(name) is damaged. Create a new one with `cairn admin backup create`. To "
                    + "verify an earlier backup before restoring it, use `--backup NAME`."
            ]
        say(
            lines.joined(separator: "\n"),
            object([
                ("backup", .string(name)), ("intact", .boolean(findings.isEmpty)),
                ("bytes", number(verdict.byteCount)), ("blobs", number(verdict.blobCount)),
                ("chunks_absent", number(absentCount)), ("findings", array(findings)),
            ]))
        if !findings.isEmpty { fail(releasing: lock) }
    }

    /// Throws unless the backup has all shards of its region, and warns of other regions.
    private func checkRegions(of manifest: BackupManifest, in archive: BackupArchive) async throws {
        let regions = try await nodeFolders.requireShards(of: manifest, in: archive)
        settings.noteRegions(regions, missingFrom: manifest)
    }

    private func remove() async throws {
        let name = settings[Self.name]
        let archive = try archive()
        if settings.isDryRun {
            do throws(BackupError) { _ = try archive.manifest(name) } catch {
                guard case .damaged = error else { throw error }
            }
            return settings.plan(["remove backup \(name), and the data that no other backup needs"])
        }
        let lock = try await storage.waitForLock()
        defer { lock.release() }
        try archive.remove(name)
        let count = try sweep(archive)
        say(
            "Removed backup \(name) and \(count) blobs.",
            object([("backup", .string(name)), ("blobs_pruned", number(count))]))
    }

    private func unfence() async throws {
        let (cluster, archive) = (try ClusterConnection(settings), try archive())
        let id = try await cluster.cluster().cluster
        // The mark in the right archive would fence the cluster again.
        let found = try archive.list().backups.last?.manifest.cluster
        guard let found else { throw BackupError.noBackups }
        guard found == id else { throw BackupError.otherCluster("\(found)") }
        if settings.isDryRun {
            return settings.plan(["remove the mark of a promotion", "allow changes to files"])
        }
        try settings.confirm("lets users change files here, which the promoted cluster never sees")
        try archive.removePromotion(of: id)
        try await cluster.control(.resetSetting(ResetSetting(name: Setting.readOnlyReason.name)))
        say("The cluster accepts changes again.", object([("read_only", .null)]))
    }

    // MARK: Restoring

    private func chosen(
        in archive: BackupArchive
    ) throws -> (BackupArchive.Entry, time: UInt64) {
        guard let text = settings[Self.at] else {
            let newest = try archive.newest()
            return (newest, newest.manifest.date)
        }
        let typed = TimeArgument(text)?.past(from: SystemClock.shared.wallTime())
        guard let time = BackupTime.parse(text) ?? typed.map({ UInt64($0.nanosecondsSince1970) })
        else {
            throw UsageError(
                description: "--at \(text): write a time as 12h, 2026-11-21 or 2026-11-21T20:15:03Z"
            )
        }
        let clock = SystemClock.shared.wallTime().stored
        let now = clock + ClockState.tolerance
        return text.contains(".")
            ? (try archive.backup(for: time, now: now), time)
            : try archive.backup(forSecond: time, now: now)
    }

    private static func exportFiles(_ settings: Settings, _ folders: any NodeDataFolders)
        async throws
    {
        guard let data = settings[exportedNode] else {
            guard settings[ArchiveFlags.optionalBackups] != nil else {
                throw UsageError(description: "specify --backups or --data")
            }
            return try await BackupCommands(settings, folders).export()
        }
        if case .flag = settings.source(of: ArchiveFlags.optionalBackups) {
            throw UsageError(description: "specify only one of --backups and --data")
        }
        guard settings[at] == nil else {
            throw UsageError(
                description: "--at needs --backups, because a node has only the present")
        }
        let files = try await folders.export(
            node: data, key: { try ArchiveFlags.key(settings) }, to: settings[to],
            account: settings[user], path: settings[path])
        if !report(files, at: nil, settings) { Terminal.exit(.failed) }
    }

    private func export() async throws {
        let archive = try archive()
        let lock = try await storage.waitForLock()
        defer { lock.release() }
        let (backup, moment) = try chosen(in: archive)
        // A damaged backup may still have the wanted files.
        try? await checkRegions(of: backup.manifest, in: archive)
        let files = try await nodeFolders.export(
            archive, backup.manifest, at: moment + backup.manifest.clockOffset,
            to: settings[Self.to],
            account: settings[Self.user], path: settings[Self.path])
        if !Self.report(files, at: moment, settings) { fail(releasing: lock) }
    }

    /// Returns whether the export is complete.
    private static func report(_ files: ExportedFiles, at moment: UInt64?, _ settings: Settings)
        -> Bool
    {
        var text =
            "Exported \(files.count) files (\(shortByteCount(files.byteCount))) to \(settings[to])"
        if let moment { text += ", as of \(BackupTime.text(of: moment))" }
        if files.skippedCount > 0 { text += "; skipped \(files.skippedCount) existing files" }
        settings.say(
            text,
            object([
                ("files", number(files.count)), ("bytes", number(files.byteCount)),
                ("skipped", number(files.skippedCount)),
                ("failures", array(files.failures.map { JSONValue(.string($0)) })),
                ("at", moment.map { .string(BackupTime.name(of: $0)) } ?? .null),
            ]))
        for failure in files.failures { Terminal.say(Terminal.escaped(failure) + "\n") }
        return files.failures.isEmpty
    }

    private func restore() async throws {
        let archive = try archive()
        let lock = try await settings.isDryRun ? nil : storage.waitForLock()
        defer { lock?.release() }
        let (backup, moment) = try chosen(in: archive)
        // The restore reports damage itself, and may need only the log before it.
        try? await checkRegions(of: backup.manifest, in: archive)
        let path = settings[InitFlags.data]
        if settings.isDryRun {
            try nodeFolders.requireEmpty(path)
            return settings.plan([
                "create a single-node cluster in \(path) from backup \(backup.name), as of "
                    + BackupTime.text(of: moment)
            ])
        }
        let key = try InitFlags.nodeKey.source(settings)?.read()
        if key == nil, try ArchiveFlags.unlock.source(settings) != nil {
            Terminal.say("The new node won't be encrypted, because --node-key-file is not given.\n")
        }
        let made = try await nodeFolders.restore(
            archive, backup.manifest, at: moment + backup.manifest.clockOffset, to: path,
            naming: settings[InitFlags.name],
            key: key)
        let fingerprint = Digest(array: made.token.authority).hex
        say(
            """
            Cluster \(made.cluster) was restored from backup \(backup.name), as of \
            \(BackupTime.text(of: moment)), with one node\(made.lost.isEmpty ? "" : ", but files are lost").

            Next steps:

            1. Start the node:

                cairn server --data \(path)\(key == nil ? "" : " --key-file FILE")

            2. Have everyone log in again. Passwords still work, but tokens and access keys don't,
               nor does the SCIM token. Passwords, shares and links are as they were at the time of the
               backup, so repeat later resets and revocations. Cairn's own clients upload their newer
               files to shared drives only after `cairn sync confirm`; other programs don't wait.
               The new CA's fingerprint is:

                \(fingerprint)

            3. Schedule backups to a new archive, and add nodes (`cairn admin node add`).

            Admin commands on this machine need only --data \(path). Elsewhere, they need the token
            of \(made.administrator). Other administrators get theirs from `cairn admin user token create NAME`.

                export CAIRN_ADMIN_TOKEN=\(made.token.text)
            """,
            object([
                ("cluster", .string(made.cluster)), ("node", number(made.node)),
                ("backup", .string(backup.name)), ("at", .string(BackupTime.name(of: moment))),
                ("fingerprint", .string(fingerprint)),
                ("administrator", .string(made.administrator)), ("token", .string(made.token.text)),
                ("chunks_missing", number(made.lost.chunkCount)), ("files_lost", made.lost.json),
            ]))
        BlockedDrive.report(made.blocked)
        guard !made.lost.isEmpty else { return }
        made.lost.report()
        fail(releasing: lock)
    }
}
