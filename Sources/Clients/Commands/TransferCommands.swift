internal import Client
internal import CommandLine
internal import Glibc
internal import Platform

/// The `put` and `get` commands.
struct TransferCommands {
    private typealias Keys = FileCommands

    private let settings: Settings
    private let pool: ClientPool

    init(_ settings: Settings, remotePaths: [String]) throws {
        self.settings = settings
        FileDescriptorLimit.raiseLimit()
        pool = try ClientPool(
            FileCommands.login(settings, for: remotePaths),
            connectionCount: settings[Keys.connections])
    }

    private var options: Transfers.Options {
        var options = Transfers.Options()
        options.exclusions = ExcludePatterns(settings[Keys.exclude] ?? [])
        options.comparesContent = settings[Keys.checksum]
        options.overwrites = settings[Keys.overwrites]
        return options
    }

    func put() async throws {
        var options = options
        options.uploadsAll = settings[Keys.sendsAll]
        let destination = settings[Keys.remoteDestination]
        let sources = settings[Keys.localSources]
        try await refuseForgottenDestination(destination, after: sources)
        let report = TransferReport(.upload, settings)
        let transfers = Transfers(pool, options: options) { report.add($0) }
        let plan = try await transfers.planUpload(sources, to: destination)
        if settings.isDryRun {
            transfers.preview(plan)
        } else {
            await report.showingProgress(of: transfers) { await transfers.execute(plan) }
        }
        try report.finish()
    }

    /// Without this check, `cairn put *.txt` would mistake the last file for the destination.
    private func refuseForgottenDestination(
        _ destination: String, after sources: [String]
    ) async throws {
        var status = stat()
        guard !destination.hasPrefix("/"), RemotePath(destination).root == .drive,
            !sources.contains(destination),
            unsafe stat(destination, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            try await pool.run({ try $0.resolveIfExists(destination) })?.isFolder != true
        else { return }
        throw UsageError(
            description:
                "the destination \(destination) is a local file; to upload it too, add a folder "
                + "such as / at the end; to mean the path in the cluster, write /\(destination)")
    }

    func get() async throws {
        // `put -` reads standard input, so a user would expect `-` to mean standard output here.
        // Refuse it rather than create a file of that name.
        guard settings[Keys.localDestination] != "-" else {
            throw UsageError(
                description: "`cairn cat` writes to standard output; for a file named -, write ./-")
        }
        var past: PointInTime?
        if let time = settings[Keys.at]?.past(from: SystemClock.shared.wallTime()) {
            past = try await pool.run { try PointInTime(time, $0) }
        }
        var options = options
        options.allowsUnsafeLinks = settings[Keys.unsafeLinks]
        let report = TransferReport(.download, settings)
        let transfers = Transfers(pool, options: options) { report.add($0) }
        let plan = try await transfers.planDownload(
            settings[Keys.remoteSources], to: settings[Keys.localDestination], asOf: past)
        if settings.isDryRun {
            transfers.preview(plan)
        } else {
            await report.showingProgress(of: transfers) { await transfers.execute(plan) }
        }
        try report.finish()
    }
}
