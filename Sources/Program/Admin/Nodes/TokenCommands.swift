internal import Accounts
internal import Cluster
internal import NativeClient
internal import JSON
internal import CommandLine
internal import Platform
internal import Schema
internal import World

/// Commands for join tokens.
struct TokenCommands: ConnectedCommands {
    private static let uses = Key(
        "uses", .integer(1...1000), default: 1, help: "How many nodes may join with the token.",
        reach: .flag)
    private static let lifetime = Key(
        "ttl", .duration(.seconds(60) ... .seconds(30 * 86_400)), default: .seconds(86_400),
        help: "How long the token is valid.", reach: .flag)
    private static let roles = Key(
        "roles", .list(of: .choice("ROLE")), default: Role.allCases,
        help: "The roles that joining nodes may have. Each node picks its own with `cairn server "
            + "--roles`.",
        reach: .flag)
    private static let notes = Key(
        "notes", .string, default: "", help: "A description, shown in the list of tokens.",
        reach: .flag)
    private static let tokenNumber = Key(
        required: "number", .integer(1...Int.max),
        help: "The token's ID, from `cairn admin join-token list`.")

    static let command = AdminCLICommand(
        group: "join-token", summary: "Manage the tokens with which new nodes join.",
        commands: [
            Command(
                "create", summary: "Create a join token for new nodes.",
                examples: [
                    Example(
                        "cairn admin join-token create --ttl 1h",
                        "Let one node join within an hour.")
                ],
                sections: [
                    HelpSection(
                        "Token",
                        [uses, lifetime, roles, notes, RegionFlag.key, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { try await $0.create() }),
            Command(
                "list", summary: "List the join tokens.",
                examples: ["cairn admin join-token list"],
                sections: [ClusterConnectionFlags.section], action: perform { try await $0.list() }),
            Command(
                "revoke", summary: "Revoke a token. Nodes that have already joined stay.",
                examples: ["cairn admin join-token revoke 2"],
                arguments: [tokenNumber],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.revoke() }),
        ])

    let admin: AdminCommands
    private var settings: Settings { admin.settings }
    private var cluster: ClusterConnection { admin.cluster }

    private func create() async throws {
        try await create(
            useCount: settings[Self.uses], lifetime: settings[Self.lifetime],
            roles: settings[Self.roles], notes: settings[Self.notes],
            region: RegionFlag.region(settings, cluster))
    }

    private func revoke() async throws {
        let number = UInt64(settings[Self.tokenNumber])
        let revoke = ControlCommandBody.revokeToken(RevokeToken(token: number))
        guard try await admin.change(revoke, "revoke token \(number)") != nil else { return }
        admin.say("Revoked token \(number).", object([("revoked", .boolean(true))]))
    }

    func create(
        useCount: Int, lifetime: Duration, roles: [Role] = Role.allCases, notes: String,
        region: UInt32?
    ) async throws {
        let secret = try Secrets.draw(byteCount: AccessToken.secretByteCount)
        let hash = Secrets.hash(secret)
        let now = try await cluster.time()
        let given = NodeRoles(roles)
        let create = CreateToken(
            hash: FixedBytes(array: hash), roles: given, useCount: UInt32(useCount),
            expires: now + UInt64(lifetime.nanoseconds), notes: notes, region: region)
        // Look up the address first: a failure after creating the token would leave a token that
        // nobody has seen.
        let seedAddress = try await seedAddress()
        let needsKey = try await admin.settings[Terminal.json] ? false : cluster.isEncrypted()
        let step =
            "create a token that lets \(useCount) nodes join until \(date(create.expires))"
        guard let answer = try await admin.change(.createToken(create), step) else { return }
        let token = AccessToken(.join, authority: cluster.authority, secret: secret).text
        var command = "cairn server --data FOLDER --join \(seedAddress) --token \(token)"
        if needsKey { command += " --key-file FILE" }
        if given != .all { command += " --roles " + given.text }
        command +=
            seedAddress.isLoopback
            ? " --client-listen 127.0.0.1:PORT --node-listen 127.0.0.1:PORT "
                + "--admin-listen 127.0.0.1:PORT --storage-listen 127.0.0.1:PORT"
            : " --client-listen ADDRESS:7400 --node-listen ADDRESS:7401 --admin-listen ADDRESS:7402 "
                + "--storage-listen ADDRESS:7403"
        var packaged = ""
        if !seedAddress.isLoopback, given == .all {
            let first = needsKey ? "set \"key-file\" in /etc/cairn/cairn.json, and " : ""
            packaged =
                "On a new machine with the Debian package, \(first)run:\n\n"
                + "    sudo cairn-setup --join \(seedAddress) --token \(token)\n\n"
        }
        admin.say(
            """
            Token \(answer.number ?? 0), which is shown only this once:

                \(token)

            \(packaged)\(seedAddress.isLoopback ? Self.onThisMachine : Self.onAnother)

                \(command)
            """,
            object([("number", number(answer.number ?? 0)), ("token", .string(token))]))
    }

    private static let onAnother =
        "Without the package, run this on the new machine, with its network address as ADDRESS:"
    private static let onThisMachine = """
        Other machines can't reach this cluster yet. For them to join, first start its nodes with
        --node-listen and --admin-listen set to network addresses.

        Run this on this machine, replacing each PORT with a free port:
        """

    /// The address where a joining node finds the cluster. The answering node comes first, unless
    /// only this machine can reach it.
    private func seedAddress() async throws -> Endpoint {
        let nodes = try await cluster.nodes().filter {
            $0.row.state == .active && $0.row.roles.metadata
        }
        var known = nodes
        if case .status(let status) = try await cluster.client.ask(.status(ClientStatus())) {
            known = nodes.filter { $0.node == status.node } + nodes
        }
        let addresses = known.compactMap(\.row.addressForClients)
        return addresses.first { !$0.isLoopback } ?? addresses.first
            ?? ClusterConnectionFlags.addresses(settings)[0]
    }

    private func list() async throws {
        let page = try await cluster.ask(TokensQuery(after: 0, countMax: 1000))
        let now = SystemClock.shared.wallTime().stored
        let state = { (token: JoinTokenInfo) in
            token.isRevoked
                ? "revoked"
                : token.useCountLeft == 0 ? "used" : token.expires <= now ? "expired" : "valid"
        }
        var table = Table(["token", "state", "uses left", "roles", "notes"])
        for token in page.tokens {
            table.add([
                "\(token.token)", state(token), "\(token.useCountLeft)", token.roles.text,
                token.notes,
            ])
        }
        let items = page.tokens.map { token in
            object([
                ("token", number(token.token)), ("state", .string(state(token))),
                ("uses_left", number(token.useCountLeft)),
                ("roles", array(token.roles.list.map { JSONValue(.string($0.rawValue)) })),
                ("notes", .string(token.notes)),
            ])
        }
        admin.say(table.text, JSONValue(.array(items)))
    }
}
