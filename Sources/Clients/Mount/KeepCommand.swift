internal import CFUSE
internal import CommandLine
internal import Commands
internal import Glibc
internal import JSON
internal import MountStore
internal import Platform
internal import SyncClient
internal import World

/// `cairn mount keep`: chooses whether files of a mount stay on this computer. It reaches the mount
/// through an `ioctl` on the item itself.
enum KeepCommand {
    private enum Mode: String, CaseIterable { case always, online, auto }

    /// The command gives up after downloads have only failed, or made no progress, for this long.
    private static let failureTimeout = Duration.seconds(5)
    private static let stallTimeout = Duration.seconds(60)

    private static let path = Key(required: "path", .path, help: "A file or folder in a mount.")
    private static let mode = Key(
        optional: "mode", Kind<Mode>.choice("MODE"),
        help: "Whether the content stays local. Without it, the current mode is shown.")

    static let command = Command(
        "keep", summary: "Make files in a mount available offline, or free their space.",
        discussion: "`always` downloads the files now, and keeps them for use offline. `online` "
            + "removes them from this computer after each use. `auto`, the default, keeps them "
            + "until the cache is full. A folder's mode applies to everything in it, including "
            + "later additions. Changes that aren't uploaded yet are never removed.",
        examples: [
            Example("cairn mount keep ~/Cairn/Talks always", "The folder works without a network."),
            Example("cairn mount keep ~/Cairn/Videos online", "The folder takes no space."),
        ],
        arguments: [path, mode], sections: [HelpSection("Options", [Terminal.json])],
        action: CommandAction { try run($0) })

    /// Sets the mode of an item, unless `mode` is nil, and returns the progress of its files.
    static func send(_ mode: KeepMode?, to path: String) throws -> cairn_keep {
        let file = unsafe open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC)
        guard file >= 0 else { throw SyncClientError("cannot open \"\(path)\": \(Errno(errno))") }
        defer { close(file) }
        var request = cairn_keep()
        request.mode = mode?.rawValue ?? 0
        guard unsafe cairn_send_keep(file, &request) == 0 else {
            guard [ENOTTY, EINVAL, ENOSYS].contains(errno) else {
                throw SyncClientError("cannot change \"\(path)\": \(Errno(errno))")
            }
            throw SyncClientError("\"\(path)\" is not in a mount; see `cairn mount --help`")
        }
        return request
    }

    private static func run(_ settings: Settings) throws {
        let path = settings[path]
        guard let mode = settings[mode] else { return try show(path, settings) }
        let (keepMode, result): (KeepMode, String) =
            switch mode {
            case .always: (.always, "is available offline")
            case .online: (.online, "is online only")
            case .auto: (.auto, "is kept while the cache has space")
            }
        let progress = try send(keepMode, to: path)
        if mode == .always { try waitForDownloads(below: path) }
        var text = "\"\(Terminal.escaped(path))\" \(result)."
        if mode == .online, progress.unsynced_count > 0 {
            text += " \(files(progress.unsynced_count)) will stay until the upload is done."
        }
        settings.say(
            text,
            object([
                ("path", .string(path)), ("mode", .string(mode.rawValue)),
                ("unsynced", number(progress.unsynced_count)),
            ]))
    }

    private static func show(_ path: String, _ settings: Settings) throws {
        let progress = try send(nil, to: path)
        let mode = "\(KeepMode(rawValue: progress.mode) ?? .auto)"
        let missing = progress.missing_count
        settings.say(
            mode + (missing > 0 ? " (\(files(missing)) not downloaded yet)" : ""),
            object([
                ("path", .string(path)), ("mode", .string(mode)),
                ("unsynced", number(progress.unsynced_count)),
            ]))
    }

    private static func waitForDownloads(below path: String) throws {
        let clock = SystemClock.shared
        let showsProgress = isatty(STDERR_FILENO) == 1
        defer { if showsProgress { Terminal.say("\r\u{1b}[K") } }
        var last = (byteCount: Int64(-1), time: clock.now())
        while case let progress = try send(nil, to: path), progress.missing_count > 0 {
            if progress.missing_byte_count != last.byteCount {
                last = (progress.missing_byte_count, clock.now())
            }
            let rest = "\(files(progress.missing_count)) (\(shortByteCount(last.byteCount)))"
            let hasFailed = progress.failed_count == progress.missing_count
            guard clock.now() - last.time < (hasFailed ? failureTimeout : stallTimeout) else {
                let remedy =
                    progress.is_disk_full != 0
                    ? "the disk is full" : "see `cairn sync status`"
                throw SyncClientError("cannot download \(rest): \(remedy). The mount keeps trying.")
            }
            if showsProgress { Terminal.say("\r\u{1b}[KDownloading \(rest)") }
            usleep(200_000)
        }
    }

    private static func files(_ count: Int64) -> String { count == 1 ? "1 file" : "\(count) files" }
}
