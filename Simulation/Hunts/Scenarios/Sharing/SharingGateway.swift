internal import Accounts
internal import Cluster
internal import Drive
internal import Files
internal import Identity
internal import Raft
internal import Replication
internal import Requests
internal import Storage
internal import VirtualWorld
internal import World

/// The gateways of the scenario `sharing`, and the accounts of its teams.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SharingGateways: @unchecked Sendable {
    let directories: [SharingDirectory]
    let settings: Files.Settings
    /// The gateways of the running nodes, in the order of their start.
    private(set) var running: [SharingGateway] = []
    /// The nodes that have ever had a gateway.
    private(set) var started: [UInt64] = []
    let hasSearch: Bool

    init(_ plan: Plan, _ simulator: Simulator) {
        directories = plan.clients.indices.map { team in
            SharingDirectory(
                team: team, slots: plan.groupNumbers.map { UInt32($0) },
                rewindTime: plan.rewindTime,
                simulator.draws(for: "directory \(team)"))
        }
        var random = simulator.draws(for: "settings of sharing")
        var settings = Files.Settings()
        settings.answerTime = .seconds(2)
        // A simulated command has at most 1 KiB.
        settings.tree.namedShareCountPerCommand = 3
        if random.chance(0.3) { settings.listedShareCountMax = 2 }
        if random.chance(0.5) { settings.accountCountPerPage = 2 }
        self.settings = settings
        hasSearch = plan.hasSearch
    }

    func begin(
        _ node: NodeID, on host: ReplicaHost, _ process: Process, _ slots: SlotMap,
        _ notifier: DriveChangeNotifier, _ network: VirtualNetwork
    ) {
        let world = process.world(on: network)
        let gateway = host.assumeIsolated {
            SharingGateway(
                node, on: $0, process, slots: slots, notifier: notifier, directories: directories,
                world: world)
        }
        running.append(gateway)
        guard hasSearch else { return }
        if !started.contains(node.rawValue) { started.append(node.rawValue) }
        gateway.startIndexer(in: process, on: world.files, self)
        updateIndexLayouts()
    }

    func ended(_ node: NodeID) {
        guard let place = running.firstIndex(where: { $0.node == node }) else { return }
        for call in running.remove(at: place).calls { call.finish() }
        updateIndexLayouts()
    }
}

/// A node's file service without storage nodes. It lives as long as the node's process.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SharingGateway: @unchecked Sendable {
    /// One attempt of a request. It finishes when its task or the gateway's process ends.
    ///
    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    final class Call: @unchecked Sendable {
        fileprivate var task: Task<Void, Never>?
        fileprivate var whenFinished: (() -> Void)?
        private(set) var isCancelled = false

        func cancel() {
            isCancelled = true
            task?.cancel()
        }

        fileprivate func finish() { whenFinished.take()?() }
    }

    let node: NodeID
    let groups: LocalClient
    let lane: any Lane
    /// Each team has an authenticator with its own directory.
    let authenticators: [Authenticator]
    private(set) var indexer: SearchIndexer?
    /// The file service that knows the indexer's layout.
    private var searching: Files?
    fileprivate var calls: [Call] = []
    private let storage: StorageClient
    private let hasher: ChunkHasher
    private let notifier: DriveChangeNotifier

    init(
        _ node: NodeID, on host: isolated ReplicaHost, _ process: Process, slots: SlotMap,
        notifier: DriveChangeNotifier, directories: [SharingDirectory], world: World
    ) {
        let lane = process.makeLane("gateway", mayBlock: false)
        let blocking = process.makeLane("hashing", mayBlock: true)
        let groups = LocalClient(on: host, slots: slots, seed: world.random.next())
        (self.node, self.lane, self.groups, self.notifier) = (node, lane, groups, notifier)
        hasher = ChunkHasher(on: [blocking])
        storage = StorageClient(
            node.rawValue, local: nil, on: lane, over: world.messages, byteCountMax: 1 << 20,
            peerName: { _ in nil })
        authenticators = directories.map { directory in
            var options = Authenticator.Options()
            (options.directory, options.hashCost) = (directory, .negligible)
            return Authenticator(
                groups, Admission(on: lane), clock: world.clock, random: world.random,
                on: blocking, options)
        }
    }

    fileprivate func startIndexer(
        in process: Process, on disk: any FileSystem, _ gateways: SharingGateways
    ) {
        var files = files(of: 0, gateways.settings)
        files.askIndex = { [weak gateways] node, request, _ in
            await gateways?.askIndex(at: node, request)
        }
        searching = files
        indexer = SearchIndexer(
            files, disk: disk, byteCountFreeMin: 0, on: process.makeLane("search", mayBlock: true))
    }

    func files(of team: Int, _ settings: Files.Settings, epoch: UInt64 = 1) -> Files {
        if var files = searching, epoch == files.epoch {
            files.settings = settings
            return files
        }
        return Files(
            groups, storage, hasher, authenticators[team], notifier, clock: lane.clock,
            epoch: epoch,
            settings)
    }

    /// Runs `body` in the gateway's process. Returns nil if the process ends first.
    func run<Value>(_ call: Call = Call(), _ body: @escaping () async throws -> Value) async
        -> Result<Value, any Error>?
    {
        let (result, body) = (MutableBox<Result<Value, any Error>?>(nil), MutableBox(body))
        let work = MutableBox<() async -> Void>({
            do { result.value = .success(try await body.value()) } catch {
                result.value = .failure(error)
            }
        })
        calls.append(call)
        // A checked continuation would complain when a run ends before the call does.
        unsafe await withUnsafeContinuation { (continuation: UnsafeContinuation<Void, Never>) in
            call.whenFinished = { unsafe continuation.resume() }
            lane.run { [lane] in
                call.task = Task(executorPreference: lane) {
                    await work.value()
                    call.finish()
                }
                if call.isCancelled { call.cancel() }
            }
        }
        calls.removeAll { $0 === call }
        return result.value
    }
}

extension Limits {
    /// The limits for the scenario `sharing`. Most seeds make some pages of the shards so short that
    /// a gateway has to ask several times.
    init(forSharing plan: Plan) {
        var random = SeededGenerator(seed: plan.seed, for: "limits of sharing")
        self.init()
        if random.chance(0.5) { pageCountMax = 4 }
        if random.chance(0.3) { searchedRowCountMax = Int.random(in: 1...4, using: &random) }
        if random.chance(0.4) { changeCountMax = UInt64.random(in: 6...20, using: &random) }
        if random.chance(0.5) { unorderedCountMax = 2 }
        if random.chance(0.5) { commentPageCountMax = 2 }
        if random.chance(0.3) { auditCountMax = 6 }
        noticeCountMax = UInt64(min(pageCountMax, 8))
        grantCountMax = 4
        linkCountMax = 3
        deviceCountMax = 2
        auditTime = .max
        // The model's feed has a fixed length. `RewindSimulation` covers longer feeds.
        rewind.changeCountMax = 0
    }
}
