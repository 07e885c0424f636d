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
    case admin(AdminAction)
    case standby(StandbyCommands.Action)
    case completion(Shell)
    case rollback
    case manual

    /// Runs any job except the server.
    func run(_ settings: Settings) async throws {
        switch self {
        case .server: preconditionFailure("the server runs by itself")
        case .initCluster: try await makeCluster(settings)
        case .key(let command): try command.run(settings)
        case .disk(let command): try command.run(settings)
        case .client(let action): try await action.run(settings, syncedItemID)
        case .admin(let job): try await job.run(settings, LocalNodes())
        case .standby(let action): try await StandbyCommands(settings: settings).run(action)
        case .completion(let shell): Terminal.put(program.completion(for: shell))
        case .rollback: try await RollbackCommand.run(settings)
        case .manual: try ManualCommand.run(settings)
        }
    }
}

/// The whole command line. `CommandLayoutTests` has the rules for its names.
let program = Program<Subcommand>(
    "cairn", summary: "A file storage, sync and sharing cluster on your own machines.",
    variablePrefix: "CAIRN_",
    synonyms: [
        "upload": "put", "download": "get", "copy": "cp", "move": "mv", "list": "ls",
        "delete": "rm", "remove": "rm", "find": "search", "du": "file size", "info": "file show",
        "stat": "file show", "whoami": "account show", "passwd": "account change-password",
        "status": "admin status", "member": "node", "describe": "show", "get": "show",
        "add": "create", "create": "add", "snapshot": "backup", "config": "settings",
    ],
    commands: section("Files", ClientCommands.files)
        + section(
            "Sharing and sync",
            ClientCommands.sharing + [SyncCommands.command, MountCommand.command])
        + section("Account", ClientCommands.account)
        + [serverCommand, initCommand, adminCommand, CompletionCommands.command].map {
            $0.listed(under: "Server")
        }
        + (AdminAction.tools.map { $0.map(Subcommand.admin) } + [ManualCommand.command]).map {
            $0.listed(under: nil)
        })

private func section(_ heading: String, _ commands: [Command<CommandAction>]) -> [Command<
    Subcommand
>] {
    commands.map { $0.map(Subcommand.client).listed(under: heading) }
}

private let adminCommand = Command<Subcommand>(
    group: "admin", summary: "Manage the cluster: nodes, users, backups and settings.",
    discussion:
        "The commands use your login, if you are an administrator, with the options of `cairn token create`. --data on the first "
        + "node's machine, or --address and --admin-token, also work without a quorum. Commands that make changes accept --dry-run, and refuse "
        + "a change that would lose a quorum. Exit codes: 0 success, 1 failed or refused, 64 "
        + "wrong usage.",
    commands: AdminAction.commands(
        Subcommand.admin,
        local: (
            [DiskCommand.command.map(Subcommand.disk), KeyCommand.command.map(Subcommand.key)],
            StandbyCommands.command.map(Subcommand.standby), RollbackCommand.command
        )) + section("People", [ClientCommands.holds]))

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
