package import CommandLine
package import Commands
internal import SyncClient

/// `cairn mount`: shows a folder of the drive without downloading it.
package enum MountCommand {
    private static let folder = Key(
        required: "folder", .path, help: "An empty local folder. It is created if it is missing.")
    private static let cache = Key(
        "cache", .byteCount(1_000_000...1 << 60), default: 20_000_000_000,
        help: "The disk space for files that were read. Files that are kept always, and changes "
            + "that aren't uploaded yet, don't count.", reach: .flag)
    private static let options = [HelpSection("Options", [cache])]

    package static let command = Command(
        "mount", summary: "Show the drive as a folder that downloads files when read.",
        discussion: "The command runs until Ctrl-C or `fusermount3 -u FOLDER`. Changes are saved "
            + "on this computer first, and uploaded after the file is closed. `cairn sync status` "
            + "shows what isn't uploaded yet, and `cairn mount keep` makes files available offline. "
            + "If --remote names an unlocked vault, the mount encrypts and decrypts its files.",
        examples: [
            Example("cairn mount ~/Cairn", "The whole drive appears in ~/Cairn."),
            Example(
                "cairn mount ~/Photos --remote /Photos --cache 5GB", "One folder, small cache."),
            Example("cairn mount ~/Secret --remote /Secret", "After `cairn vault unlock /Secret`."),
            Example("cairn mount service install ~/Cairn", "Mount it now, and at every login."),
        ],
        arguments: [folder], sections: options + SyncOptions.pairing,
        commands: [
            KeepCommand.command,
            SyncService.command(for: .mount, options: options) { folder, settings in
                try MountPoint(path: folder).prepare()
                return settings.source(of: cache) == .default ? [] : ["--cache=\(settings[cache])"]
            },
        ],
        action: CommandAction { settings in
            try MountPoint(path: settings[folder]).prepare()
            let session = try SyncSession(folder: settings[folder], kind: .mount, settings)
            try await RunningMount(session, cacheByteCountMax: settings[cache]).run()
        })
}
