internal import Admin
internal import CommandLine
internal import Commands
internal import Mount
internal import SyncClient

/// The action that a `cairn` command performs.
enum Subcommand: Sendable {
    case initCluster
    case server
    case key(KeyCommand)
    case disk(DiskCommand)
    case client(CommandAction)
    case admin(AdminSubcommand)
    case standby(StandbyCommands.Action)
    case completion(Shell)
    case manual

    /// Runs any job except the server.
    func run(_ settings: Settings) async throws {
        switch self {
        case .server: preconditionFailure("the server runs by itself")
        case .initCluster: try await makeCluster(settings)
        case .key(let command): try command.run(settings)
        case .disk(let command): try command.run(settings)
        case .client(let action): try await action.run(settings, syncedItemID)
        case .admin(let job): try await job.run(settings, with: LocalNodes())
        case .standby(let action): try await StandbyCommands(settings: settings).run(action)
        case .completion(let shell): Terminal.put(program.completion(for: shell))
        case .manual: try ManualCommand.run(settings)
        }
    }
}

let program = Program<Subcommand>(
    "cairn",
    summary: "A file storage and sharing cluster on your own machines.",
    discussion: "File commands use the login of `cairn login`, or CAIRN_URL and CAIRN_TOKEN. "
        + "Cluster commands don't: on the first node's machine they need --data with its data "
        + "folder, and elsewhere --address and --admin-token. Exit codes: 0 success; 1 failure, with the reason on standard error; "
        + "64 wrong usage or configuration, in which case nothing was changed.",
    variablePrefix: "CAIRN_",
    commands: (clientCommands + [SyncCommands.command, MountCommand.command, KeepCommand.command])
        .map { $0.map(Subcommand.client) }
        + clusterCommands
        + [CompletionCommands.command, ManualCommand.command].map {
            $0.listed(under: "Other commands")
        })

private let clusterCommands: [Command<Subcommand>] =
    ([
        initCommand, serverCommand, KeyCommand.command.map(Subcommand.key),
        DiskCommand.command.map(Subcommand.disk),
    ]
    + AdminSubcommand.commands.map { $0.map(Subcommand.admin) }
    + [StandbyCommands.command.map(Subcommand.standby)])
    .map { $0.listed(under: "Cluster commands") }

private let initCommand = Command<Subcommand>(
    "init",
    summary: "Create a single-node cluster without starting it.",
    discussion: "Creates the cluster's certificate authority, its first node and an admin token "
        + "in an empty or missing folder. Use it before starting a service, such as the systemd "
        + "unit. To try Cairn, `cairn server` alone is enough.",
    examples: [
        Example("cairn init --data /var/lib/cairn/data", "Create a cluster that others can join.")
    ],
    sections: [
        HelpSection("Cluster", [InitFlags.data, InitFlags.name, Terminal.json]),
        HelpSection("Encryption at rest", InitFlags.key.keys),
        HelpSection("Testing upgrades", [ServerConfigKeys.formatVersionMax]),
    ],
    action: .initCluster)

private let serverCommand = Command<Subcommand>(
    "server",
    summary: "Start a node.",
    discussion: "If the data folder is empty or missing, creates a single-node cluster and prints "
        + "a link that sets the administrator's password. With --join, the node joins an existing "
        + "cluster instead. Use --no-auto-init in services, so that an unmounted disk is an error. "
        + "Logs go to standard error, as JSON.",
    examples: [
        Example(
            "cairn server --data ~/cairn",
            "Start a node that only this machine can reach."),
        Example(
            "cairn server --data ~/cairn --client-listen 0.0.0.0:7400 --advertise nas.local",
            "Let users on other machines connect to https://nas.local:7400."),
        Example(
            "cairn server --config /etc/cairn.json --join 10.0.0.1:7402 --token TOKEN",
            "Add a node to the cluster at 10.0.0.1."),
        Example(
            "cairn server --config /etc/cairn.json --check",
            "Validate the configuration, and print each value with its source."),
    ],
    sections: ServerConfigKeys.sections,
    rules: ServerConfigKeys.rules,
    file: ServerConfigKeys.config,
    action: .server)
