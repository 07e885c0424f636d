internal import Archives
internal import Cluster
internal import CommandLine
internal import Crypto
internal import JSON
internal import Platform
internal import Schema
internal import Storage
internal import World

/// Commands for the S3 store that holds chunks which nobody has used for long.
struct ColdCommands: ConnectedCommands {
    private static let url = Key(required: "location", .string, help: "s3://BUCKET/PREFIX")
    private static let endpoint = Key(
        required: "endpoint", .string, help: "The URL of the S3 store.", reach: .flag)
    private static let credentialsHelp =
        "A file with the lines aws_access_key_id=ID and aws_secret_access_key=SECRET."
    private static let credentials = Key(
        required: "credentials", .path, help: credentialsHelp, reach: .flag)
    private static let file = Key(required: "file", .path, help: credentialsHelp)
    private static let storageClass = Key(
        optional: "class", .string, help: "The storage class, such as STANDARD_IA.", reach: .flag)
    private static let percent = Key(
        "read-percent", .integer(0...100), default: 100,
        help: "The share of the objects to download.", reach: .flag)
    private static let cancel = Key(flag: "cancel", help: "Stop the removal, and keep the store.")
    private static let acceptLoss = Key(
        flag: "accept-loss",
        help: "End a removal that can't finish. The chunks that are still in the store are lost.")

    private static let common = [
        HelpSection("Options", [RegionFlag.dataKey, Terminal.dryRun]),
        ClusterConnectionFlags.section,
    ]

    static let command = AdminCLICommand(
        group: "cold", summary: "Keep old data in an S3 store.",
        commands: [
            Command(
                "add", summary: "Test an S3 store, and make it the cold store.",
                discussion:
                    "Chunks move there, encrypted, when they have been unused for `tier.cold-after`. "
                    + "The store then has the cluster's only copy of them, so it is no backup. "
                    + "This machine and all nodes must be able to reach it.",
                examples: [
                    Example(
                        "cairn admin cold add s3://cold/cairn --endpoint https://s3.example.org --credentials s3.txt",
                        "Use the folder cairn in the bucket cold.")
                ], arguments: [url],
                sections: [
                    HelpSection(
                        "Store", [endpoint, ArchiveFlags.region, credentials, storageClass])
                ] + common,
                action: perform { try await $0.add(to: $0.region()) }),
            Command(
                "status",
                summary: "Show the store's state and size; exit code 1 if it has a problem.",
                examples: ["cairn admin cold status"],
                sections: [
                    HelpSection("Options", [RegionFlag.dataKey]), ClusterConnectionFlags.section,
                ], action: perform { try await $0.showStatus() }),
            Command(
                "verify",
                summary: "Check that no cold data is lost or damaged; exit code 1 if some is.",
                discussion:
                    "A provider may charge for the downloads. Missing objects are found without them. "
                    + "The verification continues if this command ends.",
                examples: ["cairn admin cold verify"],
                sections: [HelpSection("Verification", [percent])] + common,
                action: perform { try await $0.verify($0.store()) }),
            Command(
                "set-credentials", summary: "Test new credentials for the store, and use them.",
                examples: ["cairn admin cold set-credentials s3.credentials"],
                arguments: [file], sections: common,
                action: perform { try await $0.changeCredentials($0.store()) }),
            Command(
                "remove", summary: "Bring all data back to the disks, and then forget the store.",
                discussion:
                    "Keep the bucket until `cairn admin cold status` says that there is no cold store.",
                examples: ["cairn admin cold remove"],
                sections: [HelpSection("Removal", [cancel, acceptLoss])] + common,
                asksBecauseIt: "takes the cold store out of use",
                action: perform { try await $0.remove($0.store()) }),
        ])

    let admin: AdminCommands
    private var settings: Settings { admin.settings }

    private func region() async throws -> UInt32? {
        let region = try await RegionFlag.region(settings, admin.cluster, key: RegionFlag.dataKey)
        try await RegionFlag.noteOtherRegions(settings, admin.cluster)
        return region
    }

    private func store() async throws -> ColdStatus {
        guard let status = try await ColdStatus.take(admin.cluster, region()) else {
            throw ControlError(code: .noColdStore)
        }
        return status
    }

    private func showStatus() async throws {
        let status = try await ColdStatus.take(admin.cluster, region())
        show(status)
        if status?.problems.isEmpty == false { Terminal.exit(.failed) }
    }

    private func show(_ status: ColdStatus?) {
        admin.say(
            status?.text ?? "There is no cold store.",
            status?.json ?? object([("state", .string("none"))]))
    }

    /// Returns false in a dry run.
    private func change(_ step: ChangeColdStoreStep, of status: ColdStatus, _ plan: String)
        async throws -> Bool
    {
        let change = ChangeColdStore(
            number: status.row.number, region: status.region.number, step: step)
        return try await admin.change(.changeColdStore(change), plan) != nil
    }

    // MARK: Setting up

    private func add(to region: UInt32?) async throws {
        try await RegionFlag.requireUnambiguous(settings, admin.cluster)
        let location = ColdLocation(
            url: settings[Self.url], endpoint: settings[Self.endpoint],
            region: settings[ArchiveFlags.region], storageClass: settings[Self.storageClass])
        let key = try Random.bytes(count: 32)
        let secrets = ColdSecrets(
            key: FixedBytes { key[$0] },
            credentials: try Self.credentials(in: settings[Self.credentials]))
        // Each store has a folder of its own, even if several regions share a bucket.
        let folder =
            "\(try await admin.cluster.cluster().cluster)-"
            + String(UInt64.random(in: 1 << 60 ... .max), radix: 16)
        let store = try Self.store(location, folder, secrets.credentials)
        let add = AddColdStore(location: location, secrets: secrets, folder: folder)
        guard (try? add.encoded()) != nil else {
            throw UsageError(description: "the store's address or its credentials are too long")
        }
        let command = ControlCommandBody.changeColdStore(
            ChangeColdStore(number: 0, region: region, step: .add(add)))
        try await admin.cluster.attempt(command)
        if admin.isDryRun {
            return admin.plan([
                "test \(location.url), and make it the cold store",
                "move unused chunks there; the store then has their only copy",
            ])
        }
        try await Self.test(store, isNew: true)
        try await admin.cluster.control(command)
        show(try await ColdStatus.take(admin.cluster, region))
    }

    private func changeCredentials(_ status: ColdStatus) async throws {
        let credentials = try Self.credentials(in: settings[Self.file])
        if !admin.isDryRun {
            try await Self.test(
                Self.store(status.row.location, status.row.folder, credentials), isNew: false)
        }
        guard
            try await change(
                .credentials(credentials), of: status, "test the credentials, and use them")
        else { return }
        admin.say(
            "The cold store has the new credentials. Revoke the old ones after a minute.",
            object([("done", .boolean(true))]))
    }

    private static func credentials(in path: String) throws -> ColdCredentials {
        let parsed = try S3Credentials(parsing: SmallFile.text(at: path))
        return ColdCredentials(accessKey: parsed.accessKey, secret: parsed.secret)
    }

    private static func store(
        _ location: ColdLocation, _ folder: String, _ credentials: ColdCredentials
    ) throws -> S3ObjectStore {
        do { return try S3ObjectStore(location, folder: folder, credentials) } catch {
            throw UsageError(description: "\(error)")
        }
    }

    private static func test(_ store: S3ObjectStore, isNew: Bool) async throws {
        let clock = SystemClock.shared
        let bucket = ColdBucket(store, key: try Random.bytes(count: 32), clock: clock)
        do {
            try await bucket.test()
            if isNew {
                try await store.put(ColdBucket.marker, [], until: clock.now() + .seconds(30))
            }
            try await bucket.probe()
        } catch { throw AdminCommands.Refused(description: "the test has failed: \(error)") }
    }

    // MARK: Verifying

    private func verify(_ status: ColdStatus) async throws {
        let percent = UInt32(settings[Self.percent])
        let isRunning =
            status.row.verification.map { $0.finished == nil && $0.percent == percent } == true
        let plan =
            "list the cold store, and download \(percent)% of \(shortByteCount(status.storedByteCount))"
        if !isRunning || admin.isDryRun {
            guard try await change(.verify(VerifyColdStore(percent: percent)), of: status, plan)
            else { return }
        }
        var progressed = ContinuousClock.now
        while let latest = try await ColdStatus.take(admin.cluster, status.region.number) {
            if latest.row.verification?.finished != nil {
                show(latest)
                if latest.lostCount > 0 { Terminal.exit(.failed) }
                return
            }
            if latest.obstacles.isEmpty { progressed = .now }
            guard ContinuousClock.now - progressed < .seconds(30) else {
                throw AdminCommands.Refused(
                    description:
                        "the verification is waiting (\(latest.obstacles[0])); `cairn admin cold status` will show its result"
                )
            }
            try await Task.sleep(for: .seconds(1))
        }
        throw ControlError(code: .noColdStore)
    }

    // MARK: Removing

    private static let filesAdvice =
        "`cairn admin storage lost-file list --check-all` lists the affected files"

    private func warnOfObstacles(_ status: ColdStatus) async throws {
        for problem in status.problems { Terminal.say("warning: \(problem)\n") }
        if status.failures.isEmpty {
            // The reports may be a minute old. Locating any chunk makes a node try the store now.
            let found = try await admin.cluster.locate(
                FixedBytes { _ in 0 }, in: status.region.number)
            guard found.coldObject == .unavailable else { return }
        }
        Terminal.say(
            "warning: the removal can't finish while the cold store is unavailable. Ending it with "
                + "--accept-loss would lose \(status.dataAtRisk); \(Self.filesAdvice)\n")
    }

    private func remove(_ status: ColdStatus) async throws {
        let (url, size) = (status.row.location.url, shortByteCount(status.byteCount))
        let step: ChangeColdStoreStep
        let plan: String
        switch (settings[Self.cancel], settings[Self.acceptLoss]) {
        case (true, true):
            throw UsageError(description: "use only one of --cancel and --accept-loss")
        case (true, false):
            (step, plan) = (.remove(RemoveColdStore(isCancelled: true)), "keep \(url)")
        case (false, true):
            try status.requireStuckRemoval()
            Terminal.say(
                "warning: this permanently loses \(status.dataAtRisk); \(Self.filesAdvice)\n")
            (step, plan) = (
                .forget(ForgetColdStore()),
                "forget \(url) and its key, and lose the chunks that are only there"
            )
        case (false, false):
            try await warnOfObstacles(status)
            try status.requireSpace()
            (step, plan) = (
                .remove(RemoveColdStore(isCancelled: false)),
                "bring \(status.isCounted ? size : "all data") back to the disks, and then forget \(url)"
            )
        }
        guard try await change(step, of: status, plan) else { return }
        show(try await ColdStatus.take(admin.cluster, status.region.number))
    }
}
