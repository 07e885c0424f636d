internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import Synchronization
internal import World

/// One disk of a running node. Separate lanes keep a slow disk from delaying the other disks.
final class OpenDisk: Sendable {
    private struct State {
        var failure: String?
        var isHanging = false
        var byteCountFree = 0
        /// For each kind that has a store, a reader on each of `lanes`.
        var readers: [PieceKind: [AsyncChunkReader]] = [:]
        var readCount = 0
        var isSuspect = false
    }

    let place: StorageNode.Disk
    let writer: AsyncChunkWriter
    /// The disk's replicas. Fragments have no inventory.
    let inventory: ChunkInventory
    /// The volume files that had pieces, and were absent at the start.
    let missingVolumes: [String]
    /// The lanes that read. The last one is for maintenance.
    private let lanes: [DiskLane]
    private let state = Mutex(State())

    init(
        _ place: StorageNode.Disk, _ settings: StorageNode.Settings, _ numbers: DeletionMarkNumbers,
        makeLane: World.LaneFactory
    ) async throws {
        self.place = place
        writer = AsyncChunkWriter(on: DiskLane(try makeLane("chunks", true)), clock: settings.clock)
        let names = (0..<settings.readerCount).map { "chunk-reader-\($0)" } + ["chunk-repair"]
        lanes = try names.map { DiskLane(try makeLane($0, true)) }
        let opened = try await writer.open(place, settings.chunks, numbers, readers: lanes)
        inventory = opened.inventory
        missingVolumes = await writer.missingVolumes
        state.withLock { $0.readers = opened.readers }
    }

    /// Why the disk is out of service.
    var failure: String? {
        state.withLock { $0.failure ?? ($0.isHanging ? StorageNode.hangingDiskFailure : nil) }
    }

    func fail(_ reason: String) { state.withLock { $0.failure = $0.failure ?? reason } }

    var isHanging: Bool { state.withLock { $0.isHanging } }

    /// Returns whether `isHanging` has changed.
    func checkLanes(silentCountMax: Int) -> Bool {
        var isHanging = writer.lane.check(silentCountMax: silentCountMax)
        for lane in lanes where lane.check(silentCountMax: silentCountMax) { isHanging = true }
        return state.withLock { exchange(&$0.isHanging, with: isHanging) } != isHanging
    }

    /// An estimate of the free space, for choosing among several disks.
    var byteCountFree: Int {
        get { state.withLock { $0.byteCountFree } }
        set { state.withLock { $0.byteCountFree = newValue } }
    }

    /// Lets the next probe test the disk if the error may be its fault. Otherwise, a broken disk
    /// that gets no writes would stay in service, and fail every list.
    func suspect(_ error: StorageError) {
        if error.kind == .refused(.disk) { state.withLock { $0.isSuspect = true } }
    }

    func takeSuspicion() -> Bool { state.withLock { exchange(&$0.isSuspect, with: false) } }

    var kinds: [PieceKind] { state.withLock { $0.readers.keys.sorted() } }

    func hasStore(for kind: PieceKind) -> Bool { state.withLock { $0.readers[kind] != nil } }

    /// Call this before writing a piece.
    func createStoreIfMissing(for kind: PieceKind) async throws(StorageError) {
        guard !hasStore(for: kind) else { return }
        let readers = try await writer.withStores { [lanes] stores, time in
            let store = try stores.open(kind, at: time)
            return lanes.map { AsyncChunkReader(store.reader(), on: $0) }
        }
        state.withLock { $0.readers[kind] = readers }
    }

    /// The reader whose turn it is. Nil if the disk has no store of this kind.
    func reader(of kind: PieceKind, for purpose: ReadPurpose) -> AsyncChunkReader? {
        state.withLock { state in
            guard purpose == .request else { return state.readers[kind]?.last }
            state.readCount += 1
            return state.readers[kind]?[state.readCount % (lanes.count - 1)]
        }
    }

    /// Whether the disk has the piece, even if it is damaged or marked for deletion.
    func contains(_ id: Digest, _ kind: PieceKind) async throws(StorageError) -> Bool {
        guard kind != .replica else { return inventory.contains(id) }
        return try await reader(of: kind, for: .maintenance)?.query { try $0.state(of: id) }
            .byteCount != nil
    }
}
