internal import BackupDriver
internal import Client
internal import Commands
internal import NativeClient
internal import Cluster
internal import Control
internal import CommandLine
internal import Platform
internal import Schema
internal import Synchronization
internal import World

/// The flags that tell every command where its cluster is.
enum ClusterConnectionFlags {
    static let address = Key(
        "address", .list(of: .endpoint), default: [Endpoint(host: "127.0.0.1", port: 7402)],
        help:
            "The --admin-listen addresses of nodes, tried in order until one responds.",
        reach: .outsideFile)
    static let token = Key(
        optional: "admin-token", .string, help: "An admin token, as printed by `cairn init`.",
        reach: .outsideFile, isSecret: true)
    static let data = Key(
        optional: "data", .path,
        help: "Read the address and the admin token from the data folder of the cluster's first "
            + "node, on this machine.", reach: .outsideFile)
    static let timeout = Key(
        "timeout", .duration(.milliseconds(100) ... .seconds(3600)), default: .seconds(10),
        help: "How long to keep retrying.", reach: .flag)

    static let traceparent = Key(
        optional: "traceparent", .string,
        help: "A W3C Trace Context header. Nodes with an --otlp-endpoint report their spans for "
            + "this trace.", reach: .outsideFile)

    static let section = HelpSection(
        "Cluster", [data, address, token, timeout, Terminal.json, traceparent],
        unlisted: FileCommands.connection.keys.dropLast() + APITokenCommands.confirmation.keys)

    /// The nodes to connect to.
    static func addresses(_ settings: Settings) -> [Endpoint] {
        guard let folder = folder(insteadOf: address, settings),
            let local = LocalAdminAccess(in: folder).address
        else { return settings[address] }
        return [local]
    }

    /// The `--data` folder, unless the option `key` takes precedence. A flag overrides an
    /// environment variable.
    private static func folder(insteadOf key: some AnyKey, _ settings: Settings) -> String? {
        switch (settings.source(of: key), settings.source(of: data)) {
        case (.default, _), (.variable, .flag): settings[data]
        default: nil
        }
    }

    /// The user's own login, unless the options name another way into the cluster.
    static func login(_ settings: Settings) throws -> Login? {
        guard settings[token] == nil, settings[data] == nil,
            case .default = settings.source(of: address)
        else { return nil }
        do { return try FileCommands.login(settings) } catch let error as Login.LoginFileError {
            throw UsageError(
                description:
                    "\(error), or give --data FOLDER on the first node's machine, or --admin-token")
        }
    }

    private static func tokenText(_ settings: Settings) throws -> String {
        guard let folder = folder(insteadOf: token, settings) else {
            if let text = settings[token] { return text }
            throw UsageError(
                description: "an admin token is missing; use --data FOLDER on the machine of the "
                    + "first node, or set --admin-token or CAIRN_ADMIN_TOKEN")
        }
        do {
            let text = try LocalAdminAccess(in: folder).readToken()
            if (try? AccessToken(parsing: text)) != nil { return text }
            throw AdminCommands.Refused(
                description: "\(folder)/admin-token is damaged; `cairn admin user recover admin "
                    + "--data \(folder)` creates a token for --admin-token")
        } catch let error as FileError {
            if error.kind == .notFound, let text = settings[token] { return text }
            let advice =
                error.kind == .notFound
                ? "only the first node has this file; `cairn admin user recover admin --data "
                    + "\(folder)` creates a token for --admin-token"
                : "run the command as the owner of the folder"
            throw AdminCommands.Refused(description: "\(error); \(advice)")
        }
    }

    /// The token of the administrator who runs the command.
    static func administratorToken(_ settings: Settings) throws -> AccessToken {
        let text = try tokenText(settings)
        let token: AccessToken
        do { token = try AccessToken(parsing: text) } catch {
            throw UsageError(description: "--admin-token: \(error)")
        }
        guard token.kind == .admin else {
            throw UsageError(
                description:
                    "--admin-token: this is a join token; use the admin token that `cairn init` "
                    + "printed")
        }
        return token
    }
}

private struct Route: Hashable {
    let endpoint: Endpoint
    let isAlone: Bool
    let timeout: Duration
}

/// A pool of idle clients. Without it, commands that poll would cost each node a TLS handshake
/// every time, which delays user requests.
private final class IdleClientPool: Sendable {
    let clients = Mutex<[Route: ClusterClient]>([:])
}

/// A command's connection to the cluster.
final class ClusterConnection: ControlCommandClient {
    let client: ClusterClient
    /// The fingerprint that identifies the cluster in tokens.
    let authority: [UInt8]
    private let dialer: Dialer
    private let addresses: [Endpoint]
    /// Nil if a gateway vouches for the administrator.
    private let secret: AccountSecret?
    /// The only node that may see the secret, if it is that of a data folder's owner.
    private let ownNode: PeerName?
    private let trace: RequestTrace?
    let timeout: Duration
    /// Whether each node answers from its local data, because there may be no quorum.
    private let isAlone: Bool
    private let idle: IdleClientPool
    private let topologyRevision = Mutex<UInt64?>(nil)

    /// With `owner`, it connects to one node, as the owner of its data folder.
    init(_ settings: Settings, as owner: (node: PeerName, token: AccessToken)? = nil) throws {
        let loop = try EventLoop(name: "client", mayBlock: true)
        if owner == nil, let login = try ClusterConnectionFlags.login(settings) {
            let network = try GatewayNetwork(login)
            dialer = Dialer(over: network, on: loop, random: SystemRandom())
            (authority, secret, addresses) = (network.authority, nil, [GatewayNetwork.gateway])
        } else {
            let token = try owner?.token ?? ClusterConnectionFlags.administratorToken(settings)
            dialer = try Dialer(pinning: token.authority, on: loop)
            (authority, secret) = (token.authority, token.accountSecret)
            addresses = ClusterConnectionFlags.addresses(settings)
        }
        do {
            trace =
                owner != nil
                ? nil
                : try settings[ClusterConnectionFlags.traceparent].flatMap(RequestTrace.parsing)
        } catch {
            throw UsageError(description: "--traceparent: \(error)")
        }
        timeout = settings[ClusterConnectionFlags.timeout]
        (isAlone, idle, ownNode) = (false, IdleClientPool(), owner?.node)
        client = ClusterClient(
            addresses, secret: secret, expecting: owner?.node, timeout: timeout, via: dialer)
    }

    private init(
        asAdministratorOf other: ClusterConnection, at addresses: [Endpoint], isAlone: Bool
    ) {
        (authority, secret, dialer) = (other.authority, other.secret, other.dialer)
        (trace, timeout, idle) = (other.trace, other.timeout, other.idle)
        self.addresses = addresses
        (self.isAlone, ownNode) = (isAlone, other.ownNode)
        client = ClusterClient(
            addresses, secret: secret, expecting: ownNode, timeout: timeout, isRecovering: isAlone,
            via: dialer)
    }

    /// A connection that also tries `others`, in case none of the given nodes answers.
    func knowing(_ others: [Endpoint]) -> ClusterConnection {
        let new = others.filter { !addresses.contains($0) }
        guard !new.isEmpty else { return self }
        return ClusterConnection(asAdministratorOf: self, at: addresses + new, isAlone: isAlone)
    }

    /// For read-only commands. Returns this connection or, without a quorum, one that reads each
    /// node's local data. The latter comes with a caveat to print.
    func withLocalFallback() async throws -> (ClusterConnection, caveat: String?) {
        do {
            // The timeout is longer than an election, but short: a lost quorum isn't worth waiting
            // for.
            let query = ControlQuery(actor: 0, question: .cluster(ClusterQuery()))
            let read = ClientRead(group: StateMachineFactory.control, query: try query.encoded())
            _ = try await ask(
                addresses, .read(read), isAlone: isAlone, timeout: min(timeout, .seconds(3)),
                silenceMax: .seconds(2))
            return (self, nil)
        } catch let error as ClientError where error.isLeaderless {
            let alone = ClusterConnection(asAdministratorOf: self, at: addresses, isAlone: true)
            // If the local read fails too, the first error is the useful one.
            do { _ = try await alone.control(.cluster(ClusterQuery())) } catch _ { throw error }
            return (
                alone,
                "The control group has no leader: nothing can be changed, and this status comes "
                    + "from each node's local data."
            )
        } catch ClientError.timedOut where timeout > .seconds(3) {
            // The cluster may only be slow, so keep the normal connection. Its next request gets
            // the full timeout.
            return (self, nil)
        }
    }

    func forBackups() throws -> BackupConnection {
        guard secret != nil else {
            throw AdminCommands.Refused(
                description:
                    "a backup reads all users' data, so it needs an admin token; `cairn admin user token create NAME` creates one"
            )
        }
        return BackupConnection(addresses, secret: secret, timeout: timeout, via: dialer)
    }

    /// A client for requests that may wait for dead nodes or the cold store. The caller closes it.
    func slowClient(at addresses: [Endpoint]) -> ClusterClient {
        ClusterClient(
            addresses, secret: secret, timeout: max(timeout, .seconds(120)),
            silenceMax: .seconds(70), via: dialer)
    }

    /// Like `slowClient(at:)`, for any node of a region.
    func slowClient(in region: UInt32?) async throws -> ClusterClient {
        let all = try await nodes().filter { $0.row.state != .removed }
        if all.allSatisfy({ $0.row.region == region }) { return slowClient(at: addresses) }
        for node in all.inRegion(region) {
            if let address = node.row.addressForClients,
                await ClusterStatus.look(at: node, self).report != nil
            {
                return slowClient(at: [address])
            }
        }
        throw AdminCommands.Refused(
            description: "no node of the region is reachable; see `cairn admin region list`")
    }

    /// Asks one node. Fails at once if nothing listens there.
    func ask(_ endpoint: Endpoint, _ body: ClientRequestBody) async throws -> ClientAnswerBody {
        try await ask(Route(endpoint: endpoint, isAlone: isAlone, timeout: timeout), body)
    }

    /// Asks a node about itself, even if it is cut off from all others.
    func look(
        at endpoint: Endpoint, _ body: ClientRequestBody, within time: Duration
    ) async throws -> ClientAnswerBody {
        // Prefer an already open connection. A node without a replica of the control group refuses
        // to answer from local data, and each refusal costs a TLS handshake.
        let usual = Route(endpoint: endpoint, isAlone: false, timeout: time)
        if idle.clients.withLock({ $0[usual] != nil }), let answer = try? await ask(usual, body) {
            return answer
        }
        do {
            return try await ask(Route(endpoint: endpoint, isAlone: true, timeout: time), body)
        } catch ClientError.refused(_) where !isAlone {
            // The node has no replica of the control group, but it can ask a node that has.
            return try await ask(usual, body)
        }
    }

    private func ask(_ route: Route, _ body: ClientRequestBody) async throws -> ClientAnswerBody {
        var known = idle.clients.withLock { $0.removeValue(forKey: route) }
        // Discard a disconnected client: if the node is down, a new client fails at once, but the
        // old one only after its timeout.
        if await known?.isConnected == false { await known.take()?.close() }
        let client =
            known
            ?? ClusterClient(
                [route.endpoint], secret: secret, expecting: ownNode, timeout: route.timeout,
                silenceMax: route.timeout,
                isRecovering: route.isAlone, via: dialer)
        do {
            let answer = try await client.ask(body)
            await idle.clients.withLock { $0.updateValue(client, forKey: route) }?.close()
            return answer
        } catch {
            await client.close()
            throw error
        }
    }

    /// Asks a single node during recovery, when it may have lost its cluster.
    func requestWithoutQuorum(
        _ endpoint: Endpoint, _ body: ClientRequestBody
    ) async throws -> ClientAnswerBody {
        try await ask([endpoint], body, isAlone: true, timeout: .seconds(5))
    }

    /// Whether a node of this cluster runs there. It is sent no valid secret.
    func isRunning(_ endpoint: Endpoint) async -> Bool {
        let blank = AccountSecret(
            account: 0, secret: FixedBytes(array: [UInt8](repeating: 0, count: 32)))
        do {
            _ = try await ClusterClient(
                [endpoint], secret: blank, timeout: .seconds(5), isRecovering: true, via: dialer
            ).closing { try await $0.ask(.recoveryReports(ClientRecoveryReports())) }
            return true
        } catch ClientError.refused {
            return true
        } catch {
            return false
        }
    }

    func ask(
        _ addresses: [Endpoint], _ body: ClientRequestBody, isAlone: Bool, timeout: Duration,
        silenceMax: Duration = .seconds(3)
    ) async throws -> ClientAnswerBody {
        try await ClusterClient(
            addresses, secret: secret, expecting: ownNode, timeout: timeout,
            silenceMax: min(timeout, silenceMax),
            isRecovering: isAlone, via: dialer
        ).closing { try await $0.ask(body) }
    }

    /// Sends a request that may keep a node busy until the timeout.
    func askPatiently(_ body: ClientRequestBody) async throws -> ClientAnswerBody {
        try await ask(addresses, body, isAlone: false, timeout: timeout, silenceMax: timeout)
    }

    /// Sends the request to any node.
    func ask(_ body: ClientRequestBody) async throws -> ClientAnswerBody {
        try await client.ask(body)
    }

    func command(_ group: UInt64, _ operation: [UInt8]) async throws -> [UInt8] {
        try await client.command(group, operation, trace: trace)
    }

    // MARK: The control group

    /// The node replaces the command's actor with the account of the token.
    @discardableResult
    func control(_ body: ControlCommandBody) async throws -> ControlAnswer {
        try await command(body, origin: nil)
    }

    func command(_ body: ControlCommandBody, origin: String?) async throws -> ControlAnswer {
        var command = ControlCommand(actor: 0, origin: origin, body: body)
        if body.changesTopology { command.topologyRevision = topologyRevision.withLock { $0 } }
        let bytes = try await self.command(StateMachineFactory.control, command.encoded())
        let answer = try ControlAnswer(decoding: bytes)
        if let refused = answer.refused { throw refused }
        if command.topologyRevision != nil, let revision = answer.revision {
            topologyRevision.withLock { $0 = revision }
        }
        return answer
    }

    /// Makes this connection's changes of the topology fail if another command changes it first.
    /// Call it before reading the state that a check relies on.
    func expectUnchangedTopology() async throws {
        let revision = try await cluster().topologyRevision ?? 0
        topologyRevision.withLock { $0 = revision }
    }

    /// Validates the command without running it. Throws if the command would be refused now.
    func attempt(_ body: ControlCommandBody) async throws {
        let command = ControlCommand(actor: 0, body: body)
        _ = try await control(.trial(TrialQuery(command: command, time: try await time())))
    }

    func control(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
        try await ask(question) { try await client.read(StateMachineFactory.control, $0) }
    }

    func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
        try await control(question)
    }

    /// The control group's time. It may be ahead of this machine's clock, because it doesn't go
    /// back after a node's clock ran ahead.
    func time() async throws -> UInt64 {
        let mark = ClientRequestBody.mark(ClientMark(group: StateMachineFactory.control, after: 0))
        guard case .done(let done) = try await client.ask(mark) else { return 0 }
        return try ClientMarked(decoding: done.answer).date
    }

    func moves() async throws -> [SlotMoveInfo] {
        try await all(\.moves, \.hasMore) {
            MovesQuery(after: $0?.move ?? 0, countMax: 1_000, isActive: false)
        }
    }

    /// Cancels the moves of slots between shards, and returns how many were cancelled. The rest
    /// have progressed too far.
    func giveUp(_ moves: [SlotMoveInfo]) async throws -> Int {
        var count = 0
        for item in moves {
            do {
                let answer = try await control(.abortMove(AbortMove(move: item.move)))
                if answer.moveState != .done { count += 1 }
            } catch let error as ControlError where error.code == .moveSwitched {}
        }
        return count
    }

    /// Returns audit log entries, newest first.
    func audit(countMax: UInt32, before: UInt64?) async throws -> [AuditRowInfo] {
        let query = AuditQuery(before: before, countMax: countMax)
        let page = try await ask(query)
        return page.changes
    }

    /// Finds a node by number or by name.
    func node(_ word: String) async throws -> ClusterNodeInfo {
        let query =
            UInt64(word).map { NodeQuery(node: $0) } ?? NodeQuery(name: word)
        guard case .nodes(let page) = try await control(.node(query)), let node = page.nodes.first
        else { throw ControlError(code: .noNode, name: word) }
        return node
    }
}

/// The text of an error for the command line. Adds advice that the error's source couldn't know.
package func explained(_ error: any Error) -> String {
    guard let error = error as? ClientError else { return "\(error)" }
    if error.isLeaderless {
        return "\(error); a majority of the nodes must be running and connected: `cairn admin "
            + "status` shows which are down"
    }
    switch error {
    case .refused(let failure) where failure.reason == .unauthorized:
        return
            "\(error) (`cairn admin user token create NAME` creates a new token; if all are lost, run "
            + "`cairn admin user recover NAME` on a node's machine)"
    default: return "\(error)"
    }
}

extension ClusterClient {
    /// Runs `body` and then closes the client, even after an error.
    nonisolated func closing<Value>(after body: (ClusterClient) async throws -> Value) async throws
        -> Value
    {
        do {
            let value = try await body(self)
            await close()
            return value
        } catch {
            await close()
            throw error
        }
    }
}

extension ControlCommandBody {
    /// Whether the command can lower what the cluster survives. Removing a drained node can't.
    fileprivate var changesTopology: Bool {
        switch self {
        case .setNodeState(let set): set.state != .removed
        case .updateNode, .placeShard, .planMoves, .splitShard, .beginPlacement: true
        case .putSetting(let put): put.name == Setting.replicaCount.name
        case .resetSetting(let reset): reset.name == Setting.replicaCount.name
        default: false
        }
    }
}
