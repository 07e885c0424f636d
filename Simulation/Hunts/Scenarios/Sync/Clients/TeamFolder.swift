internal import Crypto
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import Storage
internal import StorageMachines
internal import VirtualWorld
internal import World

/// A folder that its owner shares with a member. Both use the requests of sync directly, as devices
/// would and as hostile clients might. Each answer is compared with the states that the drive's
/// model had during the request.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class TeamFolder: @unchecked Sendable {
    /// A file outside of all shared folders, with one chunk.
    struct Secret: Sendable {
        let id: ItemID
        let bytes: [UInt8]
    }

    let gateways: SyncGateways
    let drive: DriveID
    let owner: UInt64
    let member: UInt64
    let lane: VirtualLane
    /// The time between two moments at which the clients act.
    let pause: Duration
    private(set) var root: ItemID
    /// The secret in each account's drive.
    private(set) var secrets: [UInt64: Secret] = [:]
    /// Each account's latest complete upload, with its content.
    var uploads: [UInt64: (id: UploadID, bytes: [UInt8])] = [:]
    /// The modification times of the refused changes. No item may ever get one of them.
    var refusedTimes: Set<UInt64> = []
    var setBackCount = 0
    var actionCount = 0
    var isStopping = false
    private(set) var isFinished = false
    private(set) var flaw: String?
    private var chunks: [[UInt8]: [UInt8]] = [:]
    private var runningCount = 0
    private var random: SeededGenerator
    private let hasteRate: Double

    private static let actionCountMin = 120
    /// The manifest pages of the clients' largest file. No request may need to hash more.
    private static let pageCountMax = 6

    var simulator: Simulator { gateways.cluster.simulator }
    var shards: ShardChecker { gateways.cluster.record.shards }
    var model: Model? { shards.model(of: drive.rawValue) }
    /// The clients make up for the commits that faults have delayed.
    var isWorking: Bool { flaw == nil && (!isStopping || actionCount < Self.actionCountMin) }

    init(_ plan: Plan, _ gateways: SyncGateways) {
        self.gateways = gateways
        let shards = gateways.cluster.record.shards
        drive = DriveID(rawValue: shards.drives[1])
        (owner, member) = (shards.owner(of: shards.drives[1]), shards.owner(of: shards.drives[0]))
        root = .root(of: drive)
        random = gateways.cluster.simulator.draws(for: "team")
        hasteRate = [0, 0.05, 0.2].randomElement(using: &random)!
        pause = plan.stopAt / 100
        lane = Machine(name: "team", simulator: gateways.cluster.simulator).boot { _ in }
            .makeLane("clients", mayBlock: false)
    }

    func begin() {
        let name = SimulatedAccounts.name(of: member)
        saveSecret(of: member) {}
        saveSecret(of: owner) { [self] in
            gateways.insist(as: owner) { gateway, caller in
                let folder = try await gateway.files.createFolder(
                    "team", in: .root(of: caller.drive), for: caller.keyed("team", at: gateway))
                _ = try await gateway.files.share(folder.id, with: [name], as: .editor, for: caller)
                return folder.id
            } then: { [self] (folder: ItemID) in
                root = folder
                for account in [owner, member] {
                    start(CommitClient(account, in: self).run)
                    start(FeedClient(account, in: self).run)
                }
            }
        }
    }

    private func saveSecret(of account: UInt64, then next: @escaping () -> Void) {
        let bytes = VirtualRandom(SeededGenerator(seed: account)).bytes(count: 400)
        _ = hash(remembering: bytes)
        gateways.insist(as: account, key: "secret") { gateway, caller in
            try await gateway.files.upload(
                UploadRequest(.name("secret", in: .root(of: caller.drive))),
                from: InMemoryByteSource(bytes), for: caller
            ).id
        } then: { [self] (id: ItemID) in
            secrets[account] = Secret(id: id, bytes: bytes)
            next()
        }
    }

    private func start(_ client: @escaping @Sendable () async -> Void) {
        runningCount += 1
        lane.run { [self] in
            Task(executorPreference: lane) { [self] in
                await client()
                runningCount -= 1
                guard runningCount == 0 else { return }
                await audit()
                isFinished = true
            }
        }
    }

    /// Reads the versions of all files once more, and looks for refused changes that came late.
    private func audit() async {
        guard flaw == nil, let model else { return }
        checkRefusals(in: model)
        await checkWaking()
        let ranges = model.items.sorted { $0.key < $1.key }.flatMap { number, item in
            item.versions.map {
                FileRange(file: id(number), version: $0.number, range: 0..<$0.byteCount)
            }
        }
        let reader = FeedClient(owner, in: self)
        for _ in 0..<10 {
            if await reader.fetch(ranges) { return }
            await lane.sleep(.seconds(1))
        }
        fail(owner, "some files can't be read long after all faults have ended")
    }

    /// Checks that a change ends a long poll, now that the cluster is healthy.
    private func checkWaking() async {
        let root = root
        let found = try? await gateways.call(as: owner) {
            try await $0.files.subtree(of: root, limit: 1, for: $1).cursor
        }
        guard let cursor = found else { return }
        let created = MutableBox<Instant?>(nil)
        simulator.schedule(after: .milliseconds(100)) { [self] in
            gateways.serve(as: owner) {
                try await $0.files.createFolder("news", in: root, for: $1).id
            } answer: { [simulator] in
                if case .success = $0 { created.value = simulator.time }
            }
        }
        let page = try? await gateways.call(as: owner) {
            try await $0.files.changes(below: root, since: cursor, wait: .seconds(12), for: $1)
        }
        guard page != nil, let time = created.value, simulator.time > time + .seconds(8) else {
            return
        }
        fail(owner, "a long poll sleeps through a change")
    }

    // MARK: For the clients

    /// Sleeps until one of the next moments at which all clients act. Requests take about a
    /// millisecond, so they would seldom meet otherwise.
    func rest(count: Int, _ jitter: Duration) async {
        let passed = Duration.nanoseconds(Int64(simulator.time.nanoseconds) % pause.nanoseconds)
        await lane.sleep(pause * count - passed + jitter)
    }

    /// Sends a request. Some get so little time that a step of them fails, or takes effect late.
    func call<Answer: Sendable>(
        as account: UInt64, key: String? = nil, _ request: @escaping SyncGateways.Request<Answer>
    ) async throws -> Answer {
        let time =
            random.chance(hasteRate) ? random.duration(in: .zero...(.microseconds(800))) : nil
        let isForChunks = random.chance(0.6)
        return try await gateways.call(as: account, key: key) { gateway, caller in
            var (gateway, caller) = (gateway, caller)
            gateway.files.settings.hashedPageCountMax = Self.pageCountMax
            if let time, isForChunks { gateway.files.settings.chunkTime = time }
            if let time, !isForChunks { gateway.files.settings.answerTime = time }
            caller.device = 9
            return try await request(gateway, caller)
        }
    }

    func id(_ number: UInt64) -> ItemID { ItemID(drive: drive, number: number) }

    func fail(_ account: UInt64, _ reason: String) {
        simulator.note("team: \(name(of: account)): BROKEN: \(reason)")
        flaw = flaw ?? "\(name(of: account)): \(reason)"
    }

    func name(of account: UInt64) -> String { account == owner ? "the owner" : "the member" }

    /// The drive's states from a step on, the latest first.
    func states(since step: UInt64) -> [Model] {
        shards.states(of: drive.rawValue, since: step).reversed()
    }

    func hash(remembering chunk: [UInt8]) -> Digest {
        let hash = unsafe SHA256.digest(of: chunk.span.bytes)
        chunks[(0..<32).map { hash.bytes[$0] }] = chunk
        return hash
    }

    /// The version's chunks, as clients have sent them.
    func pieces(of version: Model.ModelFileVersion) -> [[UInt8]] {
        version.data.map { $0.isEmpty ? [] : [$0] } ?? version.chunks.map { chunks[$0] ?? [] }
    }

    func bytes(of version: Model.ModelFileVersion) -> [UInt8] {
        pieces(of: version).flatMap(\.self)
    }

    func checkRefusals(in model: Model) {
        let found = model.items.filter { _, item in
            refusedTimes.contains(item.modified)
                || item.versions.contains { refusedTimes.contains($0.modified) }
        }
        guard let number = found.keys.min() else { return }
        fail(owner, "item \(number) has got a change that was reported as refused")
    }
}
