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

/// The commands that use the REST API, in the order of the help text.
package let clientCommands: [Command<CommandAction>] = [
    FileCommands.commands,
    [ExportCommands.takeout.listed(under: "File commands")],
    [VaultCommands.command.listed(under: "File commands")],
    SearchCommands.commands,
    AnnotationCommands.commands,
    SharingCommands.commands,
    [TeamCommands.command.listed(under: "Sharing commands")],
    AuditCommands.commands,
    [HoldCommands.command.listed(under: "Sharing commands")],
].flatMap(\.self)
