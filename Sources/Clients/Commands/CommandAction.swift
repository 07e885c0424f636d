package import CommandLine

/// What a command does with its parsed options.
package struct CommandAction: Sendable {
    package let run: @Sendable (Settings, LocalItemFinder) async throws -> Void

    package init(_ run: @escaping @Sendable (Settings) async throws -> Void) {
        self.run = { settings, _ in try await run(settings) }
    }

    /// The program supplies the finder, because the module that knows synced folders imports this one.
    init(withLocalPaths run: @escaping @Sendable (Settings, LocalItemFinder) async throws -> Void) {
        self.run = run
    }
}

/// The commands that use the REST API, in the order of the help.
package enum ClientCommands {
    package static let files =
        FileCommands.commands + [
            SearchCommands.search, VersionsCommand.command, RewindCommand.command,
            FileCommands.trashCommand,
            Command(
                group: "file", summary: "Show details and sizes; star, tag and comment.",
                commands: FileCommands.detailCommands + SearchCommands.fileCommands
                    + AnnotationCommands.commands + [AdviceCommand.command, WarmCommand.command]),
        ]
    package static let sharing =
        SharingCommands.commands + [TeamCommands.command, VaultCommands.command]
    package static let account = [
        LoginCommand.command, FileCommands.logoutCommand, AccountCommands.command,
        APITokenCommands.command,
    ]
    package static let holds = HoldCommands.command
}
