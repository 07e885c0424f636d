internal import Admin
internal import CommandLine

/// What the commands of `cairn` do.
enum Job: Equatable, Sendable {
    case initCluster
    case server
    case login, logout, whoAmI
    case list, put, get, print, makeFolder, move, copy, remove, restore, emptyTrash, info, versions,
        usage
    case share, link, shared, search
    case admin(AdminJob)
    case completion(Shell)
    case manual

    /// All but the server.
    func run(_ settings: Settings) async throws {
        switch self {
        case .server: preconditionFailure("the server runs by itself")
        case .initCluster: try await makeCluster(settings)
        case .login: try FileCommands.logIn(settings)
        case .logout: try FileCommands.logOut(settings)
        case .put: try await TransferCommands(settings).put()
        case .get: try await TransferCommands(settings).get()
        case .whoAmI, .list, .print, .makeFolder, .move, .copy, .remove, .restore, .emptyTrash,
            .info, .versions, .usage:
            try TreeCommands(settings).run(self)
        case .share, .link, .shared, .search: try SharingCommands(settings).run(self)
        case .admin(let job): try await job.run(settings, with: LocalNodes())
        case .completion(let shell): Terminal.put(program.completion(for: shell))
        case .manual: try ManualCommand.run(settings)
        }
    }
}

let program = Program<Job>(
    "cairn",
    summary: "A file storage and sharing cluster on your own machines.",
    discussion: "Exit codes: 0 done; 1 failed, refused, or not all is well, with the reason and "
        + "what to do on standard error; 64 wrong usage or configuration, and nothing was done. "
        + "Commands for files use the log-in of `cairn login`, or CAIRN_URL and CAIRN_TOKEN. Those of "
        + "administrators use --address and --admin-token, or CAIRN_ADDRESS and CAIRN_ADMIN_TOKEN.",
    variablePrefix: "CAIRN_",
    commands: FileCommands.commands + SharingCommands.commands + [initCommand, serverCommand]
        + AdminJob.commands.map { $0.map(Job.admin) }
        + [CompletionCommands.command, ManualCommand.command])

private let initCommand = Command<Job>(
    "init",
    summary: "Make a cluster of one node.",
    discussion: "Makes the cluster's own authority, its first node and an administrator, whose "
        + "token is printed once. The folder has to be empty or missing. Then start the node with "
        + "`cairn server`.",
    examples: [Example("cairn init --data /var/lib/cairn", "A cluster that can grow.")],
    sections: [
        Section("Cluster", [InitKeys.data, InitKeys.name, Terminal.json]),
        Section("Trying out upgrades", [ServerKeys.formatVersionMax]),
    ],
    action: .initCluster)

private let serverCommand = Command<Job>(
    "server",
    summary: "Run a node.",
    discussion: "Refuses to start with an unknown key, a bad value or keys that contradict each "
        + "other, and reports all of them at once. Exit codes: 0 done, 1 failed, 64 wrong usage "
        + "or configuration.",
    examples: [
        Example(
            "cairn server --data /var/lib/cairn",
            "The node of that folder, reachable from this machine only."),
        Example(
            "cairn server --config /etc/cairn.json --join 10.0.0.1:7402 --token TOKEN",
            "A new node, with its addresses in the file, of the cluster of 10.0.0.1."),
        Example(
            "cairn server --config /etc/cairn.json --check",
            "Validate, and print every value with the place it comes from, as JSON."),
    ],
    sections: ServerKeys.sections,
    rules: ServerKeys.rules,
    file: ServerKeys.config,
    action: .server)
