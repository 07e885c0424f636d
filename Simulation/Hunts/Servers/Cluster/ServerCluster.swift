internal import Accounts
internal import Assembly
internal import Backup
internal import Chunks
internal import Cluster
internal import Crypto
internal import Identity
internal import Journal
internal import NativeClient
internal import Raft
internal import Replication
package import Schema
internal import StorageMachines
package import VirtualWorld
internal import World

/// The machines of a run, and the commands that make clusters of them.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class ServerCluster: @unchecked Sendable {
    package let simulator: Simulator
    package let network: VirtualNetwork
    package private(set) var servers: [SimulatedServer] = []
    /// The first promise that was broken, and how.
    package private(set) var flaw: (promise: Promise, text: String)?
    /// How often the users and the operator have done each thing.
    package private(set) var counts: [String: Int] = [:]
    /// The kinds of commands that a state machine has accepted.
    package internal(set) var commandKinds: Set<String> = []
    /// The faults that were aimed at a moment of the workload, by their kinds.
    package internal(set) var unplannedFaults: [String: Int] = [:]
    /// Whether disks fail or fill up, so that a node may have to exit.
    package var hasDiskErrors = false
    package var hasFullDisks = false
    /// Whether a node has dropped deleted data early, which only a full disk allows.
    var hasEvicted = false
    /// Whether nodes have handlers for the jobs of files.
    var hasJobHandlers = false
    /// When the faults ended.
    var healed: Instant?
    /// Whether a date has been wrong, so that the run can't tell when data expires.
    package var hasWrongClocks = false
    /// Whether the plan has no faults.
    package var isCalm = false
    let limits: NodeLimits
    /// The models of the drives, which follow each command while `hasModels` is set.
    let shards: ShardChecker
    var hasModels: Bool
    /// How many replicas a chunk has when it is acknowledged.
    let replicaCountMin: Int
    let bucket = Bucket()
    let archive: SharedArchive
    /// Users and the operator work on a machine that never fails, and reaches all nodes.
    let lane: VirtualLane
    let world: World
    var random: SeededGenerator
    private let isEncrypted: Bool
    private var adminToken: AccountSecret?

    init(_ simulator: Simulator, nodeCount: Int, features: Set<Feature>, isEncrypted: Bool) {
        self.simulator = simulator
        self.isEncrypted = isEncrypted
        network = VirtualNetwork(simulator: simulator)
        archive = SharedArchive(simulator)
        random = simulator.draws(for: "users")
        var draws = simulator.draws(for: "limits")
        limits = NodeLimits(for: features, drawing: &draws)
        shards = ShardChecker(limits.drive, maySetBack: features.contains(.commits))
        hasModels = !features.isDisjoint(with: Feature.modelled)
        // Fragments and cold objects replace the replicas within seconds.
        replicaCountMin =
            features.isDisjoint(with: [.fragments, .coldStore]) ? min(2, nodeCount) : 0
        let process = Machine(name: "office", simulator: simulator).boot { _ in }
        (lane, world) = (process.makeLane("users", mayBlock: true), process.world(on: network))
        for _ in 0..<nodeCount { _ = addServer() }
        // The operator may take a node away, and expects three voters to be there.
        let fullCount = features.contains(.zones) ? 9 : features.contains(.membership) ? 3 : 1
        for server in servers.dropFirst(fullCount)
        where features.contains(.zones) || features.contains(.outsiders) && draws.chance(0.5) {
            server.roles = .storageOnly
        }
    }

    var members: [SimulatedServer] { servers.filter { $0.record != nil && !$0.isRetired } }

    /// The node that was last elected to lead the first shard.
    package var leader: SimulatedServer? { leaders[StateMachineFactory.firstShard] }
    var leaders: [UInt64: SimulatedServer] = [:]

    func addServer() -> SimulatedServer {
        servers.append(makeServer("n\(servers.count + 1)"))
        return servers[servers.count - 1]
    }

    func makeServer(_ name: String) -> SimulatedServer {
        SimulatedServer(name, in: self, isEncrypted: isEncrypted)
    }

    func fail(_ promise: Promise, _ text: String) {
        guard flaw == nil else { return }
        flaw = (promise, text)
        simulator.annotate("violation: \(text)")
    }

    func replicaCount(of chunk: [UInt8]) -> Int {
        servers.count { $0.inventory?.contains(Digest(array: chunk)) == true }
    }

    func replicasFlaw(of chunks: [[UInt8]]) -> String? {
        chunks.first { replicaCount(of: $0) < replicaCountMin }.map {
            "is acknowledged, and its chunk \(Digest(array: $0)) has too few replicas"
        }
    }

    func count(_ what: String, _ count: Int = 1) { counts[what, default: 0] += count }
    func sleep(_ duration: Duration) async { await lane.sleep(duration) }

    // MARK: Making nodes

    private func identity(of server: SimulatedServer) -> Schema.NodeIdentity {
        Schema.NodeIdentity(
            name: server.name, roles: server.roles,
            addresses: server.addresses.map(NodeAddress.init),
            weight: 100, incarnation: random.next() | 1, versionMin: FormatVersions.program.min,
            versionMax: FormatVersions.program.max, key: FixedBytes(array: server.key))
    }

    private func founder(_ node: NodeID, _ identity: Schema.NodeIdentity, of id: ClusterID)
        -> NodeRecord
    {
        var record = NodeRecord(
            cluster: id, node: node, incarnation: Incarnation(identity.incarnation),
            store: StoreID(high: 1, low: identity.incarnation), isFounder: true)
        record.clusterVersion = FormatVersions.program.max
        return record
    }

    private func startUnreachable(
        _ record: NodeRecord, founding groups: [UInt64], on platform: VirtualPlatform
    ) async throws -> Replicas {
        try await Replicas.start(
            record, founding: groups, at: Endpoint(host: "localhost", port: 0), on: platform,
            limits,
            whenFailed: { _ in }, whenNoticed: { _ in })
    }

    /// As `cairn init`.
    func found(on server: SimulatedServer) async throws {
        let (id, secret) = (ClusterID(high: 1, low: random.next()), world.random.bytes(count: 32))
        var identity = identity(of: server)
        identity.certificate = PlainSigner(clock: world.clock).sign(server.key, for: 1).record
        let account = try await server.runCommand { [self, identity] platform in
            var record = founder(1, identity, of: id)
            let account = try await startUnreachable(
                record, founding: Replicas.firstGroups, on: platform
            )
            .found(id.bytes16, as: identity, secret: secret)
            record.hasStarted = true
            platform.write(record)
            return account
        }
        let open = OpenSlots(first: 0, slotCount: HashSlots.count)
        shards.executed(
            DriveCommand(body: .openSlots(open)), [], swept: nil,
            of: StateMachineFactory.firstShard, at: 1, time: 0, encoded(DriveAnswer()))
        adminToken = AccountSecret(account: account, secret: FixedBytes(array: secret))
    }

    /// As `cairn admin token create`. Returns the token's number.
    @discardableResult
    func createToken(
        _ secret: [UInt8], in region: UInt32? = nil, for time: Duration = .seconds(86_400)
    ) async throws -> UInt64? {
        let expires = UInt64(world.clock.wallTime().nanosecondsSince1970 + time.nanoseconds)
        let create = CreateToken(
            hash: FixedBytes(array: Secrets.hash(secret)), roles: .all, useCount: 1,
            expires: expires, notes: "", region: region)
        return try await command(.createToken(create)).number
    }

    /// As `cairn server --join`.
    func join(_ server: SimulatedServer, in region: UInt32? = nil) async throws {
        let (secret, identity) = (world.random.bytes(count: 32), identity(of: server))
        try await createToken(secret, in: region)
        let join = ClientJoin(
            secret: FixedBytes(array: secret), request: server.key, name: server.name,
            roles: server.roles,
            // A node that joins without its HTTP address has to report it.
            addresses: identity.addresses.dropLast(random.pick(0, 1)),
            incarnation: identity.incarnation,
            versionMin: identity.versionMin, versionMax: identity.versionMax)
        let answer = try await connect(as: nil) { try await $0.ask(.join(join)) }
        guard case .joined(let joined) = answer, let id = members.first?.record?.cluster else {
            throw ClientError.malformed(server.addresses[1])
        }
        try await server.runCommand { platform in
            platform.write(
                NodeRecord(
                    joined, id, incarnation: Incarnation(identity.incarnation),
                    store: StoreID(high: 1, low: identity.incarnation)))
        }
    }

    /// As `cairn admin backup restore`, or the promotion of a standby. All other machines are gone.
    func restore(
        _ manifest: BackupManifest, at time: UInt64, from archive: BackupArchive,
        on server: SimulatedServer
    ) async throws -> LostFiles {
        for old in servers { old.retire() }
        servers.append(server)
        let (id, secret) = (ClusterID(high: 2, low: random.next()), world.random.bytes(count: 32))
        let (identity, limits) = (identity(of: server), limits)
        let restored = try await server.runCommand { [self] platform in
            let store = try platform.openStore(cacheByteCount: 0)
            let applier = ClusterRestore.applier(
                on: store, platform.world.files, platform.lane, limits)
            var restore = ClusterRestore(nodeName: server.name, addresses: server.addresses)
            restore.limits = limits
            let restored = try await restore.restore(
                archive, manifest, at: time, as: id, identity, secret: secret,
                into: applier,
                store, server.chunkDisk(in: platform.world.files), clock: platform.clock
            ) { PlainSigner(clock: platform.clock).sign(server.key, for: $0) }
            var record = founder(NodeID(restored.node), identity, of: id)
            let replicas = try await startUnreachable(
                record, founding: restored.groups, on: platform)
            try await replicas.waitForLeaders(of: restored.groups)
            try await replicas.stop()
            record.hasStarted = true
            platform.write(record)
            return restored
        }
        adminToken = AccountSecret(
            account: restored.administrator.account, secret: FixedBytes(array: secret))
        // The restore has applied this command without a node.
        commandKinds.insert("control.restoreCluster")
        return restored.lost
    }

    // MARK: `cairn admin`

    private func connect<Value>(
        as secret: AccountSecret?, to server: SimulatedServer? = nil,
        _ body: (ClusterClient) async throws -> Value
    ) async throws -> Value {
        let known = members.filter { !$0.isSwitchedOff }
        let addresses = (server.map { [$0] } ?? known.shuffled(using: &random)).map {
            $0.addresses[1]
        }
        let client = ClusterClient(
            addresses, secret: secret,
            via: Dialer(over: world.messages, on: lane, random: world.random))
        let result: Result<Value, any Error>
        do { result = .success(try await body(client)) } catch { result = .failure(error) }
        await client.close()
        return try result.get()
    }

    func ask(_ request: ClientRequestBody, of server: SimulatedServer? = nil) async throws
        -> ClientAnswerBody
    {
        try await connect(as: adminToken, to: server) { try await $0.ask(request) }
    }

    /// Throws the control group's refusal as a `ControlError`.
    @discardableResult
    func command(_ body: ControlCommandBody) async throws -> ControlAnswer {
        let command = encoded(ControlCommand(actor: 0, body: body))
        let answer = try await ControlAnswer(
            decoding: connect(as: adminToken) {
                try await $0.command(StateMachineFactory.control, command)
            })
        if let refused = answer.refused { throw refused }
        return answer
    }
}

extension NodeRoles {
    static var storageOnly: Self { NodeRoles(metadata: false, storage: true, gateway: false) }
}

extension ServerCluster: ControlClient {
    package func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
        try await ask(question) { query in
            try await connect(as: adminToken) {
                try await $0.read(StateMachineFactory.control, query)
            }
        }
    }
}

/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class MutableBox<Value>: @unchecked Sendable {
    package var value: Value

    package init(_ value: Value) { self.value = value }
}
