package import Chunks
package import Crypto
package import KeyValue
internal import Placement
package import Schema
internal import Synchronization
package import World

/// A storage node: keeps replicas and fragments on its disks, and serves them to gateways and other
/// storage nodes.
///
/// 1. `store` returns when the chunk is durable. Chunks that arrive during a write form the next
///    batch.
/// 2. Callers that know only an older placement are refused: they might write to former owners only.
/// 3. Chunks in flight use buffers from one pool. When the pool is exhausted, callers are told to
///    retry.
/// 4. A node without a working disk confirms no chunk, so its replicas don't count. The node still
///    lists and reads replicas, because it may have a chunk's last replica.
/// 5. If only some disks are out of service, their pieces aren't listed or confirmed, so repair
///    refills the other disks. Nothing is deleted on such a disk, and no piece is called missing.
/// 6. A disk that hangs is out of service until it responds again (`DiskLane`).
package actor StorageNode {
    package struct Settings: Sendable {
        package var chunks = ChunkStore.Settings()
        /// The memory limit for chunks in flight.
        package var byteCountMax = 128 << 20
        /// The number of executors that read chunks for user requests. Repair and scrub share one
        /// more.
        package var readerCount = 2
        /// The number of chunks in a page of a partition's list.
        package var listCountMax = 1_000
        /// The size of the pieces in which the node sends a chunk.
        package var pieceByteCount = StorageFrame.pieceByteCount
        /// The number of calls of `watchDisks` during which a disk may finish none of its work.
        package var silentCheckCountMax = 30
        /// The clock that dates chunks, if it isn't the machine's.
        package var clock: (any Clock)?

        package init() {}
    }

    /// The folder of the chunks, and how to open the index beside it.
    package struct Disk: Sendable {
        package let files: any FileSystem
        package let openIndex: @Sendable () throws(StoreError) -> any Store
        /// The paths in `files` of the volumes that maintenance empties and removes.
        package var retiredVolumes: [String] = []
        /// The disk's name in reports.
        package var name = "chunks"
        /// Whether the disk is the first choice for fragments, and the last one for replicas.
        package var isForFragments = false
        /// Disks with the same device share their free space.
        package var device: UInt64?

        package init(
            _ files: any FileSystem,
            openIndex: @escaping @Sendable () throws(StoreError) -> any Store
        ) {
            self.files = files
            self.openIndex = openIndex
        }
    }

    let node: UInt64
    let lane: any Lane
    let settings: Settings
    nonisolated var clock: any Clock { settings.clock ?? lane.clock }
    package nonisolated let pool: BufferPool
    package nonisolated let demand: ForegroundLoad
    /// The new replicas that wait for compression.
    nonisolated let uncompressed = Mutex<[Digest]>([])
    /// The disks that could be opened. There is at least one.
    nonisolated let disks: [OpenDisk]
    let unavailableDisks: [DiskReport]
    /// The disks that haven't failed. The last disk to fail stays here (rule 4).
    private(set) var disksInService: [OpenDisk]
    /// All open disks, with the failed ones last.
    private(set) var readOrder: [OpenDisk]
    private(set) var epoch: UInt64 = 0
    /// When this node's lease expires, after which other nodes may consider it lost. Nil means no
    /// expiry.
    private var servesUntil: Instant?
    /// A queue for each of `disks`.
    var queues: [WriteQueue]
    /// The pieces that are being written, each with the writes that wait for it.
    var writeLocks: [PieceName: [CheckedContinuation<Void, Never>]] = [:]
    /// Counts the pieces that have moved to another disk, and the disks that have returned.
    var moveCount = 0
    var duplicates = DuplicateSearch()
    /// The stores that may still have volumes to retire.
    var retiring: [(disk: OpenDisk, kind: PieceKind)]
    /// In seconds.
    var lastUseGranularity: UInt32 = 86_400
    nonisolated let unsavedUses = Mutex<[PieceKind: Set<Digest>]>([:])
    /// The bytes written since the last checkpoint, which recovery must scan after a crash.
    var byteCountUnsaved = 0

    /// Chunks of files that a read through this node has found on no owner.
    var lostChunks: Set<Digest> = []
    /// The error that took the last disk out of service (rule 4).
    package private(set) var diskFailure: String?
    /// The changes of the disks' states that `watchDisks` has yet to return.
    private var diskEvents: [DiskReport] = []
    var callers: [ObjectIdentifier: InboundStorageConnection] = [:]
    var acceptedCount = 0
    var listener: (any Listener)?
    var frame = StorageFrame()
    private(set) var problems: @Sendable () async -> NodeProblems = { NodeProblems() }
    private(set) var indexService: @Sendable ([UInt8]) async -> [UInt8]? = { _ in nil }
    private(set) var relayService: @Sendable ([UInt8]) async -> [UInt8]? = { _ in nil }

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    private init(
        _ node: UInt64, _ lane: any Lane, _ disks: [OpenDisk], unavailable: [DiskReport],
        _ settings: Settings
    ) {
        self.node = node
        self.lane = lane
        self.settings = settings
        self.disks = disks
        unavailableDisks = unavailable
        disksInService = disks
        readOrder = disks
        queues = disks.map { _ in WriteQueue() }
        retiring = disks.flatMap { disk in disk.kinds.map { (disk, $0) } }
        demand = ForegroundLoad(by: lane.clock)
        pool = BufferPool(byteCountMax: settings.byteCountMax)
    }

    /// Opens the disk, recovers it after a crash, and returns the running node.
    package static func start(
        _ node: UInt64, _ disk: Disk, on lane: any Lane, makeLane: World.LaneFactory,
        _ settings: Settings = Settings()
    ) async throws -> StorageNode {
        try await start(node, [disk], on: lane, makeLane: makeLane, settings)
    }

    /// Starts a node with several disks. Those that can't be opened are out of service, like the
    /// `unavailable` ones. Throws if no disk is left.
    package static func start(
        _ node: UInt64, _ places: [Disk], unavailable: [DiskReport] = [], on lane: any Lane,
        makeLane: World.LaneFactory, _ settings: Settings = Settings()
    ) async throws -> StorageNode {
        let (numbers, isOnlyDisk) = (DeletionMarkNumbers(), places.count + unavailable.count == 1)
        var (disks, unavailable) = ([OpenDisk](), unavailable)
        for place in places {
            do {
                disks.append(try await OpenDisk(place, settings, numbers, makeLane: makeLane))
            } catch let error as ChunkError where !isOnlyDisk {
                unavailable.append(DiskReport(of: place.name, failure: "\(error)"))
            }
        }
        guard !disks.isEmpty else {
            let reasons = unavailable.map { "\($0.path): \($0.failure ?? "")" }
            throw StorageError(
                .refused(.disk), "no disk for chunks is usable; " + reasons.joined(separator: "; "))
        }
        let storage = StorageNode(node, lane, disks, unavailable: unavailable, settings)
        if disks.count > 1 { await storage.probeDisk() }
        return storage
    }

    /// Advances the node's placement epoch. Callers with an older epoch are then refused (rule 2).
    package func follow(_ epoch: UInt64) { self.epoch = max(self.epoch, epoch) }

    /// Closes the connections of nodes that the cluster has removed.
    package func closeRemovedPeers(_ isMember: (any MessageConnection) -> Bool) {
        closeCallers { !isMember($0) }
    }

    /// Sets the callback that lists this process's health problems, which gateways fetch for
    /// administrators.
    package func setProblemSource(_ problems: @escaping @Sendable () async -> NodeProblems) {
        self.problems = problems
    }

    /// Sets the callback that answers requests to this process's search indexes.
    package func setIndexService(_ service: @escaping @Sendable ([UInt8]) async -> [UInt8]?) {
        indexService = service
    }

    /// Sets the callback that answers the requests of administrators, which gateways pass on.
    package func setRelayService(_ service: @escaping @Sendable ([UInt8]) async -> [UInt8]?) {
        relayService = service
    }

    package func serve(until end: Instant) { servesUntil = end }

    /// Rule 2: callers with an older placement epoch are refused.
    func check(_ epoch: UInt64) throws(StorageError) {
        try checkDisk()
        if let servesUntil, lane.clock.now() >= servesUntil {
            throw StorageError(
                .refused(.behind),
                "node \(node) hasn't heard from the control group for too long; the network or most "
                    + "metadata nodes are down")
        }
        guard epoch >= self.epoch else {
            throw StorageError(
                .refused(.stale), "node \(node) works with placement \(self.epoch), not \(epoch)")
        }
    }

    /// Throws if all disks have failed (rule 4).
    func checkDisk() throws(StorageError) {
        guard let diskFailure else { return }
        throw StorageError(.refused(.disk), "the disk of node \(node) has failed: \(diskFailure)")
    }

    /// The replicas on the first disk, for checkers.
    package nonisolated var inventory: ChunkInventory { disks[0].inventory }

    package nonisolated var firstDiskName: String { disks[0].place.name }

    var hasSeveralDisks: Bool { disks.count + unavailableDisks.count > 1 }

    package var hasDiskOutOfService: Bool {
        !unavailableDisks.isEmpty || disks.contains { $0.failure != nil }
    }

    /// Whether rule 5 applies.
    var isDegraded: Bool { hasSeveralDisks && hasDiskOutOfService }

    var hasHangingDisk: Bool { disks.contains { $0.isHanging } }

    /// The failure of a disk that returns to service by itself (rule 6).
    package static let hangingDiskFailure = "it doesn't respond"

    /// The disk stays out of service until the next start.
    func takeOutOfService(_ disk: OpenDisk, _ error: ChunkError) {
        guard disk.failure == nil else { return }
        disk.fail(String("\(error)".prefix(250)))
        updateService(of: disk)
    }

    /// Applies rule 6, without waiting for any disk. Call this every second. Returns the disks that
    /// have left or entered service since the last call.
    @discardableResult package func watchDisks() -> [DiskReport] {
        for disk in disks where disk.checkLanes(silentCountMax: settings.silentCheckCountMax) {
            updateService(of: disk)
        }
        return exchange(&diskEvents, with: [])
    }

    private func updateService(of disk: OpenDisk) {
        diskEvents.append(DiskReport(of: disk.place.name, failure: disk.failure))
        let healthy = disks.filter { $0.failure == nil }
        if !healthy.isEmpty { disksInService = healthy }
        diskFailure = disksInService[0].failure
        readOrder =
            disksInService + disks.filter { other in !disksInService.contains { $0 === other } }
        guard disk.failure == nil else { return }
        // Searches in progress have skipped the disk, and repair has copied its pieces.
        moveCount += 1
        duplicates.isDue = true
    }
}

extension StorageError {
    init(_ error: ChunkError) {
        let code: StorageFailureCode =
            switch error {
            case .full: .full
            case .damaged: .damaged
            case .disk, .index: .disk
            }
        self.init(.refused(code), "\(error)")
    }
}

extension Digest {
    var partition: Int { PlacementTable.partition(bytes[0], bytes[1]) }

    /// The hash just before a partition's range; nil for the first partition.
    static func last(before partition: Int) -> Digest? {
        guard partition > 0 else { return nil }
        let start = partition << 4 - 1
        return Digest(
            bytes: .init { $0 == 0 ? UInt8(start >> 8) : $0 == 1 ? UInt8(start & 255) : 255 })
    }

    init(_ bytes: FixedBytes<32>) { self.init(bytes: bytes.bytes) }

    package var fixed: FixedBytes<32> { FixedBytes(bytes: bytes) }
}
