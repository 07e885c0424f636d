internal import Client
internal import CommandLine
internal import Glibc
internal import World

/// `put` and `get`.
struct TransferCommands {
    private typealias Keys = FileCommands

    private let settings: Settings
    private let pool: ClientPool

    init(_ settings: Settings) throws {
        self.settings = settings
        pool = try ClientPool(
            FileCommands.login(settings), connectionCount: settings[Keys.connections])
    }

    private var options: Transfers.Options {
        var options = Transfers.Options()
        options.exclusions = Exclusions(settings[Keys.exclude] ?? [])
        options.comparesContent = settings[Keys.checksum]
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
        if settings[Keys.dryRun] {
            transfers.preview(plan)
        } else {
            await report.showingProgress(of: transfers) { await transfers.execute(plan) }
        }
        try report.finish()
    }

    /// Without this check, `cairn put *.txt` would take the last file for the destination.
    private func refuseForgottenDestination(
        _ destination: String, after sources: [String]
    ) async throws {
        var status = stat()
        guard !destination.hasPrefix("/"), !sources.contains(destination),
            unsafe stat(destination, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            try await pool.run({ try $0.itemIfThere(at: destination) })?.isFolder != true
        else { return }
        throw WrongUsage(
            description:
                "the destination \(destination) is a local file; to upload it too, add a folder "
                + "such as / at the end; to mean the path in the cluster, write /\(destination)")
    }

    func get() async throws {
        var options = options
        options.replacesLocalFiles = settings[Keys.replaces]
        var past: Past?
        if let text = settings[Keys.at] {
            let time = try Self.time(text)
            past = try await pool.run { try Past(time, $0) }
        }
        let report = TransferReport(.download, settings)
        let transfers = Transfers(pool, options: options) { report.add($0) }
        let plan = try await transfers.planDownload(
            settings[Keys.remoteSources], to: settings[Keys.localDestination], asOf: past)
        if settings[Keys.dryRun] {
            transfers.preview(plan)
        } else {
            await report.showingProgress(of: transfers) { await transfers.execute(plan) }
        }
        try report.finish()
    }

    /// As people write it, by this machine's clock; or as programs do, with a time zone.
    private static func time(_ text: String) throws -> WallTime {
        if let time = WallTime(text: text) { return time }
        let full = text + "0000-00-00T00:00:00Z".dropFirst(text.utf8.count)
        if text.utf8.count >= 10, let time = WallTime(text: full) {
            var seconds = time_t(time.nanosecondsSince1970 / 1_000_000_000)
            var parts = unsafe tm()
            unsafe localtime_r(&seconds, &parts)
            let offset = unsafe Int64(parts.tm_gmtoff) * 1_000_000_000
            return WallTime(nanosecondsSince1970: time.nanosecondsSince1970 - offset)
        }
        throw WrongUsage(description: "--at \(text): write a time as 2026-11-21T20:15")
    }
}
