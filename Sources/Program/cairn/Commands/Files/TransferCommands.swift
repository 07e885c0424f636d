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

    func put() async throws {
        var options = Transfers.Options()
        options.uploadsAll = settings[Keys.sendsAll]
        let destination = settings[Keys.folder] + "/" + (settings[Keys.name] ?? "")
        let sources = settings[Keys.locals]
        guard settings[Keys.name] == nil || sources.count == 1 else {
            throw WrongUsage(description: "--name is for a single file")
        }
        let report = TransferReport(.upload, settings)
        let transfers = Transfers(pool, options: options) { report.add($0) }
        let plan = try await transfers.planUpload(sources, to: destination)
        await report.showingProgress(of: transfers) { await transfers.execute(plan) }
        try report.finish()
    }

    func get() async throws {
        var options = Transfers.Options()
        options.replacesLocalFiles = settings[Keys.replaces]
        var past: Past?
        if let text = settings[Keys.at] {
            let time = try Self.time(text)
            past = try await pool.run { try Past(time, $0) }
        }
        let report = TransferReport(.download, settings)
        let transfers = Transfers(pool, options: options) { report.add($0) }
        let plan = try await transfers.planDownload(
            settings[Keys.paths], to: settings[Keys.local] + "/", asOf: past)
        await report.showingProgress(of: transfers) { await transfers.execute(plan) }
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
