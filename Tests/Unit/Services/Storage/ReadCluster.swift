import Chunks
import Crypto
import KeyValue
import Placement
@testable import Storage
@testable import StorageMachines
import Testing
import VirtualWorld
import World

/// Seven storage nodes without maintenance, and a gateway. Tests place each piece themselves.
///
/// `@unchecked Sendable`: a simulation runs on one thread.
final class ReadCluster: @unchecked Sendable {
    static let code = ErasureCode.fourPlusTwo
    static let gateway: UInt64 = 8

    let simulator = Simulator(seed: 1)
    let network: VirtualNetwork
    let content = (0..<70_001).map { UInt8(truncatingIfNeeded: $0 % 251) }
    let id: Digest
    let world: World
    private let lane: any Lane
    let client: StorageClient
    private(set) var machines: [UInt64: Machine] = [:]
    private(set) var nodes: [UInt64: StorageNode] = [:]
    var view: PlacementView {
        didSet { try? run { await $0.follow(self.view) } }
    }

    static func members(_ nodes: ClosedRange<UInt64>) -> [PlacementMember] {
        nodes.map { PlacementMember(node: $0, weight: 1, zone: nil) }
    }

    private static let replicas = PlacementTable(for: members(1...6), after: nil)
    private static let fragments = FragmentTable(code, for: members(1...6), after: nil)

    init(cache limits: EdgeCache.Limits? = nil) throws {
        let network = VirtualNetwork(simulator: simulator)
        self.network = network
        id = Self.chunk(content).id
        var view = PlacementView(epoch: 1, current: Self.replicas, next: nil, addresses: [:])
        view.fragmentTables = [Self.code: Self.fragments]
        for node in 1..<Self.gateway { view.addresses[node] = StorageMachines.address(node) }
        self.view = view
        let process = Machine(name: "gateway", simulator: simulator).boot { _ in }
        let (world, disk) = (process.world(on: network), process.makeLane("cache", mayBlock: true))
        self.world = world
        lane = process.makeLane("client", mayBlock: false)
        client = StorageClient(
            Self.gateway, local: nil, on: lane,
            over: world.messages, byteCountMax: 8 << 20,
            edgeCache: limits.map { EdgeCache(world.files, $0, writer: disk, readers: [disk]) },
            peerName: { _ in nil })
        for node in 1..<Self.gateway { start(node) }
        simulator.run(for: .seconds(2))
        try run { await $0.follow(self.view) }
    }

    private func start(_ number: UInt64) {
        let machine = Machine(name: "s\(number)", simulator: simulator)
        machines[number] = machine
        let process = machine.boot { _ in }
        let (world, lane) = (process.world(on: network), process.makeLane("node", mayBlock: false))
        lane.run {
            Task(executorPreference: lane) {
                let disk = StorageNode.Disk(world.files) { MemoryStore(on: InMemoryDisk()) }
                var settings = StorageNode.Settings.simulated
                settings.clock = self.world.clock
                let node = try await StorageNode.start(
                    number, [disk], on: lane, makeLane: world.makeLane, settings)
                await node.follow(1)
                await node.setLastUseGranularity(.seconds(1))
                _ = try await node.listen(
                    at: StorageMachines.address(number), over: world.messages,
                    isMember: { _ in true }, refused: { _, _ in })
                self.nodes[number] = node
            }
        }
    }

    private final class Outcome<Value>: @unchecked Sendable {
        var result: Result<Value, any Error>?
    }

    /// Runs the simulation until the call on the gateway has ended.
    func run<Value: Sendable>(
        _ call: @escaping @Sendable (StorageClient) async throws -> Value
    ) throws -> Value {
        let (outcome, end) = (Outcome<Value>(), simulator.now + .seconds(100))
        lane.run { [client, lane] in
            Task(executorPreference: lane) {
                do { outcome.result = .success(try await call(client)) } catch {
                    outcome.result = .failure(error)
                }
            }
        }
        while outcome.result == nil, simulator.now < end { simulator.run(for: .milliseconds(10)) }
        return try #require(outcome.result).get()
    }

    var deadline: Instant { world.clock.now() + .seconds(20) }
    var holders: [UInt64] { Self.fragments.holders(of: id.partition).compactMap(\.self) }

    static func chunk(_ content: [UInt8], as id: Digest? = nil) -> ChunkBuffer {
        let chunk = ChunkBuffer(
            unsafe id ?? SHA256.digest(of: content.span.bytes),
            in: AlignedBuffer(capacity: ChunkBuffer.capacity(for: content.count)))
        _ = unsafe chunk.append(content.span.bytes)
        return chunk
    }

    /// Fragments of `other` have good checksums, but don't match the hash.
    func storeFragments(
        _ indexes: some Sequence<Int>, of other: [UInt8]? = nil, at nodes: [UInt64]? = nil
    ) throws {
        let fragments = Fragments.encode(Self.chunk(other ?? content, as: id), Self.code)
        for index in indexes {
            try run { [self] in
                try await $0.storePiece(
                    fragments[index], Self.code.kinds[index], at: (nodes ?? holders)[index],
                    view.epoch)
            }
        }
    }

    func read(_ range: Range<Int>? = nil, hint: TierHint? = nil, isUse: Bool = true) throws
        -> [UInt8]
    {
        try run { [self] client in
            let bytes = try await LastUse.$isRecorded.withValue(isUse) {
                client.reading(
                    id, range ?? content.indices, of: content.count, hint: hint, until: deadline)
            }.bytes()
            return bytes.buffer.withBytes { [UInt8](copying: $0.extracting(bytes.range)) }
        }
    }

    func storedByteCount() throws -> Int? {
        try run { [self] in try await $0.storedByteCounts(of: [id], until: deadline) }[0]
    }

    /// The node keeps its connections, but answers nothing.
    func silence(_ node: UInt64) { machines[node]?.freeze(for: .seconds(3_600)) }
}
