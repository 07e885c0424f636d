package import CommandLine
internal import Commands
internal import JSON
internal import Sync

/// The options that `cairn sync`, its service and `cairn mount` share.
package enum SyncOptions {
    static let remote = Key(
        optional: "remote", .path,
        help: "The remote folder: a path in your drive, or a shared folder as USER:NAME or by its "
            + "ID. The first run creates and remembers it. The default is the whole drive.",
        reach: .flag)
    static let shared = Key(
        flag: "shared",
        help:
            "Also sync team drives and shares, in the folder \"Shared with me\". Later runs remember it."
    )
    static let device = Key(
        optional: "device", .string,
        help: "This computer's name in conflicted copies. The default is its host name.",
        reach: .flag)
    static let merge = Key(
        "merge", .boolean, default: true,
        help:
            "Merge edits to different lines of a text file. With --no-merge, both files are kept.",
        reach: .outsideFile)
    static let upLimit = Key(
        optional: "up-limit", rate, help: "Limit uploads, such as to 2MB/s.", reach: .outsideFile)
    static let downLimit = Key(
        optional: "down-limit", rate, help: "Limit downloads, such as to 10MB/s.",
        reach: .outsideFile)

    /// Bytes per second. The `/s` is optional.
    private static let rate = Kind<Int>(
        "RATE", noun: "a rate",
        parse: { text throws(Refusal) in
            let size = text.hasSuffix("/s") ? String(text.dropLast(2)) : text
            guard let value = try? Kind<Int>.byteCount(1000...(1 << 40)).read(.text(size)) else {
                throw Refusal(
                    "must be a whole number with a unit, at least 1kB/s, such as 1500kB/s or 2MB/s")
            }
            return value
        }, write: { JSONValue(.string("\($0)/s")) })

    private static let timers:
        [(key: Key<Duration>, field: any WritableKeyPath<SyncSettings, Duration> & Sendable)] = [
            timer(
                "upload-delay", \.uploadDelay, "How long a file must rest before it is uploaded."),
            timer("upload-delay-max", \.uploadDelayMax, "The longest wait for a file to rest."),
            timer(
                "deletion-delay", \.deletionDelay, "How long a deletion waits for a replacement."),
            timer(
                "scan-interval", \.fullScanInterval, "How often the whole folder is scanned.",
                min: .milliseconds(100)),
            timer(
                "long-poll-time", \.longPollTime, "How long a request waits for remote changes.",
                min: .seconds(1)),
            timer(
                "mass-deletion-window", \.massDeletionWindow,
                "How long deletions add up to a mass deletion."),
        ]

    private static func timer(
        _ name: String, _ field: any WritableKeyPath<SyncSettings, Duration> & Sendable,
        _ help: String,
        min: Duration = .zero
    ) -> (key: Key<Duration>, field: any WritableKeyPath<SyncSettings, Duration> & Sendable) {
        let standard = SyncSettings(device: SyncDevice(id: "", name: ""))[keyPath: field]
        let key = Key(
            name, .duration(min ... .seconds(7 * 86_400)), default: standard, help: help,
            reach: .outsideFile)
        return (key, field)
    }

    static func setTimers(of engine: inout SyncSettings, from settings: Settings) {
        for (key, field) in timers { engine[keyPath: field] = settings[key] }
    }

    /// The sections of a command that opens a `SyncSession`.
    package static let pairing = [
        HelpSection(
            "Syncing", [remote, shared, device, merge, upLimit, downLimit, FileCommands.quiet]),
        HelpSection("Timing", timers.map(\.key)), FileCommands.connection,
    ]

    /// The flags that give a later run the options in `settings`. The pairing remembers the others.
    static func flags(from settings: Settings) -> [String] {
        var flags = settings[merge] ? [] : ["--no-merge"]
        if settings[FileCommands.quiet] { flags.append("--quiet") }
        for key in [upLimit, downLimit] {
            if let rate = settings[key] { flags.append("--\(key.declaration.name)=\(rate)/s") }
        }
        for (key, _) in timers where settings.source(of: key) != .default {
            flags.append("--\(key.declaration.name)=\(Int(settings[key] / .milliseconds(1)))ms")
        }
        return flags
    }
}
