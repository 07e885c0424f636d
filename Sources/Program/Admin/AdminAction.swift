package import CommandLine
internal import Commands
internal import NativeClient
internal import Schema

/// A CLI command, as opposed to `Replication.Command`, which is an entry of a Raft log.
typealias AdminCLICommand = Command<AdminAction>

/// What an administrator's command does with its parsed options.
package struct AdminAction: Sendable {
    let body: @Sendable (Settings, any NodeDataFolders) async throws -> Void

    /// If a change needs a more recent login, it asks for the password and begins again.
    package func run(_ settings: Settings, _ folders: any NodeDataFolders) async throws {
        do { return try await body(settings, folders) } catch ClientError.refused(let failure)
            where failure.code == "confirmation_required"
        {}
        try APITokenCommands(settings).confirmLogin()
        try await body(settings, folders)
    }

    /// The subcommands of `cairn admin`. Those in `local` work on a node's own folder.
    package static func commands<Action>(
        _ wrap: (AdminAction) -> Action,
        local: (nodes: [Command<Action>], standby: Command<Action>, rollback: Command<Action>)
    ) -> [Command<Action>] {
        func section(
            _ heading: String, _ commands: [AdminCLICommand], _ more: [Command<Action>] = []
        ) -> [Command<Action>] {
            (commands.map { $0.map(wrap) } + more).map { $0.listed(under: heading) }
        }
        let health = [
            DoctorCommand.command, CheckCommand.command, JobCommands.command, UsageCommands.command,
            AuditCommand.command, AlertsCommand.command,
        ]
        let people = [UserCommands.command] + UserGroupCommands.commands
        let nodes = [
            NodeCommands.command, TokenCommands.command,
            RegionCommands.command, ConfirmClockCommand.command,
        ]
        let upgrade = UpgradeCommands.command(wrap, rollback: local.rollback)
        let data = [
            ColdCommands.command, PlacementCommands.command, ShardCommands.command,
            GroupCommands.command,
        ]
        let services = [
            SettingsCommands.command, MailCommands.command, OfficeCommands.command,
            SearchIndexCommands.command,
            EmbeddingsCommands.command, QuarantineCommands.command,
        ]
        return section("Health", StatusCommands.commands + health)
            + section("Nodes", nodes, [upgrade] + local.nodes)
            + section(
                "Backups and recovery", [BackupCommands.command, RecoverCommand.command],
                [local.standby])
            + section("Data", StorageCommands.commands + data)
            + section("Services", services)
            + section("People", people + [SingleSignOnCommands.command])
    }

    /// The tools for testing and measuring a cluster.
    package static let tools: [Command<AdminAction>] = [
        KeyValueCommands.command, ClientBenchmark.command,
    ]
}

/// The commands of one noun, which share a connection to the cluster.
protocol ConnectedCommands: SendableMetatype {
    init(admin: AdminCommands) async throws
}

extension ConnectedCommands {
    /// An action that connects to the cluster first.
    static func perform(_ body: @escaping @Sendable (Self) async throws -> Void) -> AdminAction {
        AdminAction { settings, _ in try await body(Self(admin: AdminCommands(settings))) }
    }
}
