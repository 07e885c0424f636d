internal import Administration
internal import Archives
internal import Backup
internal import Cluster
internal import CommandLine
internal import Encryption
internal import Glibc
internal import NativeClient
internal import Platform
internal import Schema

/// Commands that let the cluster make its backups by itself.
struct BackupScheduleCommands: ConnectedCommands {
    private static let node = Key(
        optional: "node", .string,
        help: "The ID or name of the only node that makes backups. A folder needs this if the "
            + "cluster has several nodes.", reach: .flag)
    private static let verify = Key(flag: "verify", help: "Also verify the new backup.")

    private static let scope = HelpSection("Region", [RegionFlag.dataKey])

    static let command = AdminCLICommand(
        group: "schedule", summary: "Let the cluster make, verify and prune its backups.",
        commands: [
            Command(
                "set", summary: "Test an archive, and make backups there from now on.",
                discussion: "By default, the log is backed up every minute, a full backup is made "
                    + "every hour, and the newest is verified daily. The `backup.` settings change "
                    + "this, and how many are kept. Older backups in the archive are pruned too. "
                    + "The cluster stores the credentials and the key. Keep your own copy of both: "
                    + "a restore needs them.",
                examples: [
                    Example(
                        "cairn admin backup schedule set --backups /mnt/backups --new --node 1",
                        "Back up to a folder on the machine of node 1."),
                    Example(
                        "cairn admin backup schedule set --backups s3://backups/cairn --new "
                            + "--endpoint https://s3.example.org --credentials s3.txt "
                            + "--key-file backup.key",
                        "Back up to a bucket, encrypted, from whichever node is running."),
                ],
                sections: [
                    HelpSection(
                        "Archive",
                        [
                            ArchiveFlags.backups, ArchiveFlags.endpoint, ArchiveFlags.region,
                            ArchiveFlags.credentials,
                        ] + ArchiveFlags.unlock.keys),
                    HelpSection(
                        "Backup",
                        [BackupCommands.new, BackupCommands.plain, node, Terminal.dryRun]),
                    scope, ClusterConnectionFlags.section,
                ], action: perform { try await $0.set() }),
            Command(
                "show", summary: "Show the schedule and its state; exit code 1 if backups fail.",
                examples: ["cairn admin backup schedule show"],
                sections: [scope, ClusterConnectionFlags.section],
                action: perform { if try await $0.show().alarm != nil { Terminal.exit(.failed) } }),
            Command(
                "run", summary: "Make a full backup now, and wait for it; exit code 1 if it fails.",
                examples: ["cairn admin backup schedule run"],
                sections: [
                    HelpSection("Options", [verify, Terminal.dryRun]),
                    scope, ClusterConnectionFlags.section,
                ],
                action: perform {
                    try await $0.runNow($0.admin.cluster.backupSchedule(of: $0.region))
                }),
            Command(
                "disable", summary: "Stop making backups, and forget the credentials and the key.",
                discussion: "The archive stays as it is.",
                examples: ["cairn admin backup schedule disable"],
                sections: [AdminCommands.how, scope, ClusterConnectionFlags.section],
                action: perform { try await $0.disable() }),
        ])

    let admin: AdminCommands
    private let region: UInt32?
    private var settings: Settings { admin.settings }

    init(admin: AdminCommands) async throws {
        self.admin = admin
        region = try await RegionFlag.region(admin.settings, admin.cluster, key: RegionFlag.dataKey)
        try await RegionFlag.noteOtherRegions(settings, admin.cluster)
    }

    private func disable() async throws {
        let off = command(.set(SetBackupDestination()))
        guard try await admin.change(off, "stop making backups") != nil else { return }
        try await show()
    }

    private func command(_ step: ChangeBackupScheduleStep) -> ControlCommandBody {
        .changeBackupSchedule(ChangeBackupSchedule(region: region, step: step))
    }

    // MARK: Setting up

    private func set() async throws {
        let key = try ArchiveFlags.key(settings)
        var secrets = BackupSecrets(key: key.map { Array($0.text.utf8) })
        let location = try ArchiveFlags.location(settings, timeout: ArchiveLocation.timeoutDefault)
        var destination = BackupDestination(
            location: "\(location)", isEncrypted: key != nil, secrets: [])
        if case .s3 = location {
            destination.endpoint = settings[ArchiveFlags.endpoint]
            destination.region = settings[ArchiveFlags.region]
            secrets.credentials = try settings[ArchiveFlags.credentials].map(SmallFile.text)
        } else if !destination.location.hasPrefix("/") {
            throw UsageError(
                description: "--backups must be an absolute path on the node's machine")
        }
        try await BackupCommands.requireConsent(for: key, settings, admin.cluster)
        try await RegionFlag.requireUnambiguous(settings, admin.cluster)
        let nodes = try await candidates(isFolder: destination.endpoint == nil)
        if settings[Self.node] != nil || destination.endpoint == nil {
            destination.node = nodes.first?.node
        }
        if settings.isDryRun { return settings.plan(["make backups in \(location)"]) }
        let test = ClientTestBackups(
            destination: destination, secrets: secrets, isNew: settings[BackupCommands.new])
        guard (try? test.encoded()) != nil else {
            throw UsageError(description: "the archive's name or its credentials are too long")
        }
        let tested = try await run(test, onOneOf: nodes)
        try await admin.cluster.control(
            command(.set(SetBackupDestination(destination: tested))))
        try await show()
        if try await admin.cluster.backupSchedule(of: region).row.history.backupError != nil {
            Terminal.say(
                "The archive has passed its test, so that failure may be over. `cairn admin backup "
                    + "schedule run` tries a backup now.\n")
        }
        if destination.endpoint == nil, isOnDeviceOfData(destination.location) {
            Terminal.say(
                "\(settings.command): warning: the archive is on the same device as the node's "
                    + "data, so one disk failure destroys both\n")
        }
    }

    /// Returns false unless the command runs with `--data` on the machine that has the folder.
    private func isOnDeviceOfData(_ folder: String) -> Bool {
        var (archive, data) = (stat(), stat())
        guard let path = settings[ClusterConnectionFlags.data], unsafe stat(path, &data) == 0,
            unsafe stat(folder, &archive) == 0
        else { return false }
        return archive.st_dev == data.st_dev
    }

    /// The nodes that could make the backups.
    private func candidates(isFolder: Bool) async throws -> [ClusterNodeInfo] {
        if let name = settings[Self.node] {
            let node = try await admin.cluster.node(name)
            guard node.row.state != .removed else {
                throw AdminCommands.Refused(
                    description:
                        "node \(node.node) was removed; choose one from `cairn admin node list`")
            }
            guard node.row.region == region else {
                throw ControlError(
                    code: .otherRegion, name: try await admin.cluster.regions().name(of: region))
            }
            return [node]
        }
        let nodes = try await admin.cluster.nodes().inRegion(region).filter {
            $0.row.state != .removed
        }
        guard !isFolder || nodes.count == 1 else {
            throw UsageError(
                description: "a folder is on one machine; name its node with --node, as in `cairn "
                    + "admin node list`")
        }
        return nodes
    }

    private func run(
        _ test: ClientTestBackups, onOneOf nodes: [ClusterNodeInfo]
    ) async throws -> BackupDestination {
        for node in nodes {
            guard let address = node.row.addressForClients,
                case .status(let status)? = try? await admin.cluster.ask(
                    address, .status(ClientStatus())), status.node == node.node
            else { continue }
            do {
                let answer = try await admin.cluster.ask(
                    [address], .testBackups(test), isAlone: false, timeout: .seconds(180),
                    silenceMax: .seconds(180))
                guard case .done(let done) = answer else { throw ClientError.malformed(address) }
                return try BackupDestination(decoding: done.answer)
            } catch ClientError.refused(let failure) {
                let isFileError =
                    test.destination.endpoint == nil && failure.message.contains("cannot ")
                throw AdminCommands.Refused(
                    description: "node \(node.node) can't use the archive: \(failure.message)"
                        + (isFileError
                            ? "\nThe node's user must be able to write there. Under systemd, add the "
                                + "folder to the unit's ReadWritePaths." : ""))
            }
        }
        throw AdminCommands.Refused(
            description:
                "no node that could make the backups is reachable; see `cairn admin status`")
    }

    // MARK: Showing

    @discardableResult
    private func show() async throws -> BackupHealth {
        let schedule = try await admin.cluster.backupSchedule(of: region)
        let health = BackupHealth(schedule, among: try await admin.cluster.nodes())
        let policy = schedule.policy
        guard let destination = schedule.row.destination else {
            admin.say(health.summary, health.json)
            return health
        }
        func text(_ outcome: BackupOutcome?) -> String {
            outcome.map { "\(BackupTime.text(of: $0.time)) (\($0.text))" } ?? "none yet"
        }
        func every(_ time: UInt64) -> String {
            "every "
                + Kind<Duration>.duration(.zero ... .seconds(1 << 32)).text(.nanoseconds(time))
        }
        let runner = schedule.row.lease.map { "any; now node \($0.node)" } ?? "any"
        let lines = [
            "Archive: \(destination.location)" + (destination.endpoint.map { " at \($0)" } ?? "")
                + (destination.isEncrypted ? ", encrypted" : ", not encrypted"),
            "Node: " + (destination.node.map { "\($0)" } ?? runner),
            "Schedule: log \(every(policy.interval)), full \(every(policy.fullInterval)), "
                + "verification \(every(policy.verifyInterval))",
            "Kept: the last \(policy.keepLast) full backups with their logs, \(policy.keepHourly) "
                + "hourly, \(policy.keepDaily) daily, \(policy.keepMonthly) monthly",
            "State: \(health.state.rawValue)",
            "Last good backup: \(text(schedule.row.history.backup))",
            "Last verification: \(text(schedule.row.history.verification))",
        ]
        let problems = health.problems.map { "Problem: " + Terminal.escaped($0) }
        admin.say((lines + problems).joined(separator: "\n"), health.json)
        return health
    }

    // MARK: Running now

    private func runNow(_ schedule: BackupScheduleAnswer) async throws {
        guard schedule.row.destination != nil else {
            throw AdminCommands.Refused(
                description: "no backups are scheduled; see `cairn admin backup schedule set`")
        }
        if let end = BackupHealth(schedule, among: try await admin.cluster.nodes()).end {
            throw AdminCommands.Refused(
                description: "\(end); see `cairn admin backup schedule set`")
        }
        if settings.isDryRun { return settings.plan(["make a full backup"]) }
        var history = try await request(isVerification: false, schedule)
        var error = history.backupError ?? history.incomplete
        if error == nil, settings[Self.verify] {
            history = try await request(isVerification: true, schedule)
            error = history.verificationError
        }
        if let error { throw AdminCommands.Refused(description: error.text) }
        try await show()
    }

    /// Waits for the request to be carried out, for as long as a node renews the lease.
    private func request(
        isVerification: Bool, _ schedule: BackupScheduleAnswer
    ) async throws -> BackupHistory {
        let request = command(.request(RequestBackup(isVerification: isVerification)))
        let number = try await admin.cluster.control(request).number ?? 0
        var (sequence, changed) = (schedule.row.sequence, ContinuousClock.now)
        while true {
            let row = try await admin.cluster.backupSchedule(of: region).row
            guard row.revision == schedule.row.revision else {
                throw AdminCommands.Refused(description: "the schedule was changed meanwhile")
            }
            let served =
                isVerification ? row.history.verificationRequest : row.history.backupRequest
            if served ?? 0 >= number { return row.history }
            if row.sequence != sequence { (sequence, changed) = (row.sequence, .now) }
            let leaseTime = max(row.lease?.duration ?? 0, schedule.policy.leaseTime)
            guard ContinuousClock.now - changed < .nanoseconds(leaseTime) * 2 else {
                throw AdminCommands.Refused(
                    description: "no node is making backups; see `cairn admin status`")
            }
            try await Task.sleep(for: .milliseconds(500))
        }
    }
}
