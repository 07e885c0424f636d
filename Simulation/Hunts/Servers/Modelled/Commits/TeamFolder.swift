internal import Assembly
internal import Crypto
internal import DriveModel
internal import Files
internal import Identity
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

    /// A node, with a file service whose times are drawn for one request.
    struct Gateway: Sendable {
        let running: SimulatedServer.Running
        var files: Files
    }

    typealias Request<Answer> = @Sendable (Gateway, Caller) async throws -> Answer

    let office: Office
    let owner: UInt64
    let member: UInt64
    let tokens: [UInt64: String]
    /// The time between two moments at which the clients act.
    let pause = Duration.milliseconds(200)
    let root: ItemID
    /// The secret in each account's drive.
    private(set) var secrets: [UInt64: Secret] = [:]
    /// Each account's latest complete upload, with its content.
    var uploads: [UInt64: (id: UploadID, bytes: [UInt8])] = [:]
    /// The modification times of the refused changes. No item may ever get one of them.
    var refusedTimes: Set<UInt64> = []
    var actionCount = 0
    private var chunks: [[UInt8]: [UInt8]] = [:]
    private var random: SeededGenerator
    private let hasteRate: Double

    private static let actionCountMin = 120
    /// The manifest pages of the clients' largest file. No request may need to hash more.
    private static let pageCountMax = 6

    var simulator: Simulator { office.cluster.simulator }
    var shards: ShardChecker { office.cluster.shards }
    var lane: VirtualLane { office.cluster.lane }
    var settings: Files.Settings { office.cluster.limits.files }
    var setBackCount: Int { office.setBackCount }
    var drive: DriveID { root.drive }
    var model: Model? { shards.model(of: drive.rawValue) }
    /// The clients make up for the commits that faults have delayed.
    var isWorking: Bool { !office.isStopping || actionCount < Self.actionCountMin }

    init(in office: Office) async throws {
        let people = try await [
            office.createOtherAccount("owner", quota: 600_000),
            office.createOtherAccount("member", quota: 600_000),
        ]
        (self.office, owner, member) = (office, people[0].id.rawValue, people[1].id.rawValue)
        tokens = [owner: people[0].token ?? "", member: people[1].token ?? ""]
        random = office.cluster.simulator.draws(for: "team")
        hasteRate = random.pick(0, 0.05, 0.2)
        root = try await office.send(as: people[0], writes: true) {
            try await $0.files.createFolder("team", in: .root(of: $1.drive), for: $1).id
        }
        _ = try await office.send(as: people[0], writes: true) { [root] in
            try await $0.files.sharing.share(root, with: ["member"], as: .editor, for: $1)
        }
        for person in people {
            let content = Content(seed: random.next(), byteCount: 400)
            _ = hash(remembering: content.bytes)
            let id = try await office.send(as: person, writes: true) {
                try await $0.files.save(
                    content, as: .name("secret", in: .root(of: $1.drive)), for: $1
                ).id
            }
            secrets[person.id.rawValue] = Secret(id: id, bytes: content.bytes)
        }
    }

    @Sendable func run() async {
        await withDiscardingTaskGroup { tasks in
            for account in [owner, member] {
                tasks.addTask { await CommitClient(account, in: self).run() }
                tasks.addTask { await FeedClient(account, in: self).run() }
            }
        }
        await audit()
    }

    /// Reads the versions of all files once more, and looks for refused changes that came late.
    private func audit() async {
        guard let model else { return }
        checkRefusals(in: model)
        await checkWaking()
        let ranges = model.items.sorted { $0.key < $1.key }.flatMap { number, item in
            item.versions.map {
                FileRange(file: id(number), version: $0.number, range: 0..<$0.byteCount)
            }
        }
        let reader = FeedClient(owner, in: self)
        await office.wait { await reader.fetch(ranges) ? nil : "the team's files can't be read" }
    }

    /// Checks that a change ends a long poll, now that the cluster is healthy.
    private func checkWaking() async {
        let (root, token) = (root, tokens[owner] ?? "")
        let found = try? await office.send(with: token) {
            try await $0.files.subtree(of: root, limit: 1, for: $1).cursor
        }
        guard let cursor = found else { return }
        async let page = try? office.send(with: token) {
            try await $0.files.changes(below: root, since: cursor, wait: .seconds(12), for: $1)
        }
        await lane.sleep(.milliseconds(100))
        let created = try? await office.send(with: token, writes: true) {
            try await $0.files.createFolder("news", in: root, for: $1).id
        }
        let time = simulator.time
        guard await page != nil, created != nil, simulator.time > time + .seconds(8) else { return }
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
        as account: UInt64, key: String? = nil, _ request: @escaping Request<Answer>
    ) async throws -> Answer {
        let time =
            random.chance(hasteRate) ? random.duration(in: .zero...(.microseconds(800))) : nil
        let isForChunks = random.chance(0.6)
        return try await office.attempt { [token = tokens[account] ?? ""] in
            var gateway = Gateway(running: $0, files: $0.services.files)
            var caller = try await $0.admit(token, key: key)
            gateway.files.settings.hashedPageCountMax = Self.pageCountMax
            if let time, isForChunks { gateway.files.settings.chunkTime = time }
            if let time, !isForChunks { gateway.files.settings.answerTime = time }
            caller.device = 9
            return try await request(gateway, caller)
        }
    }

    func id(_ number: UInt64) -> ItemID { ItemID(drive: drive, number: number) }

    func fail(_ account: UInt64, _ reason: String) {
        office.cluster.fail(.data, "the \(account == owner ? "owner" : "member"): \(reason)")
    }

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
