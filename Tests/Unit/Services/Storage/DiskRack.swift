import Chunks
import Crypto
import Dispatch
import KeyValue
import Placement
import Platform
@testable import Storage
import Synchronization
import TestSupport
import World

/// A real folder with an index in memory. A test sets its free space, and lets it fail.
final class TestDisk: FileSystem {
    struct Condition {
        var byteCountFree = 1 << 30
        var isMounted = true
        var isFailing = false
        var isForFragments = false
        /// Called once, before the next file is opened.
        var whenOpening: (@Sendable () -> Void)?
    }

    let condition = Mutex(Condition())
    private let base: OSFileSystem
    private let index = InMemoryDisk()

    init(_ path: String) throws {
        try SmallFile.makeFolder(path)
        base = try OSFileSystem(root: path)
    }

    func set(_ change: (inout Condition) -> Void) { condition.withLock { change(&$0) } }

    var place: StorageNode.Disk {
        var place = StorageNode.Disk(self) { [self] () throws(StoreError) in
            guard condition.withLock({ $0.isMounted }) else {
                throw StoreError(.failed, "unmounted")
            }
            return MemoryStore(on: index)
        }
        place.isForFragments = condition.withLock { $0.isForFragments }
        return place
    }

    /// Starts `work`, and returns once it hangs in opening a file. The semaphore ends that.
    func hang<Answer: Sendable>(
        in work: @escaping @Sendable () async throws -> Answer
    ) async -> (task: Task<Answer, any Error>, end: DispatchSemaphore) {
        let (end, began) = (DispatchSemaphore(value: 0), AsyncStream<Void>.makeStream())
        set {
            $0.whenOpening = {
                began.continuation.finish()
                end.wait()
            }
        }
        let task = Task { try await work() }
        for await _ in began.stream {}
        return (task, end)
    }

    /// Destroys the first record of this kind.
    func damage(_ kind: PieceKind) throws {
        let name = (kind.folder.map { $0 + "/" } ?? "") + "00000001.volume"
        try base.open(name, OpenMode(.mustExist)).writeZeros(0..<4_096)
    }

    /// Each write begins with this call.
    func byteCountFree() throws(FileError) -> Int {
        let condition = condition.withLock { $0 }
        guard condition.isFailing else { return condition.byteCountFree }
        throw FileError(kind: .inputOutput, operation: "measure", path: ".", reason: "broken")
    }

    func open(_ path: String, _ mode: OpenMode) throws(FileError) -> any File {
        condition.withLock { $0.whenOpening.take() }?()
        return try base.open(path, mode)
    }

    func rename(_ source: String, to target: String) throws(FileError) {
        try base.rename(source, to: target)
    }

    func makeFolder(_ path: String) throws(FileError) { try base.makeFolder(path) }
    func list(_ folder: String) throws(FileError) -> [String] { try base.list(folder) }
    func remove(_ path: String) throws(FileError) { try base.remove(path) }
    func syncFolder(_ path: String) throws(FileError) { try base.syncFolder(path) }
}

/// Two disks, on which a test starts one node after another. The first has more free space.
struct DiskRack {
    static let fragment = PieceKind.fragment(.fourPlusTwo, index: 1)
    static let kinds = [PieceKind.replica, fragment]
    static let reservedByteCount = 1 << 20

    private let folder: ScratchFolder
    let first: TestDisk
    let second: TestDisk

    init() throws {
        folder = try ScratchFolder()
        first = try TestDisk(folder.path + "/first")
        second = try TestDisk(folder.path + "/second")
        second.set { $0.byteCountFree /= 2 }
    }

    /// Starts a node at epoch 1.
    func start() async throws -> StorageNode {
        var settings = StorageNode.Settings()
        settings.chunks.reservedByteCount = Self.reservedByteCount
        settings.chunks.preallocationByteCount = 1 << 16
        settings.silentCheckCountMax = 1
        settings.chunks.probeFailureCountMax = 1
        (settings.listCountMax, settings.readerCount) = (3, 1)
        let node = try await StorageNode.start(
            1, [first.place, second.place], on: EventLoop(name: "storage"),
            makeLane: { (name, mayBlock) throws(NetworkError) in
                try EventLoop(name: name, mayBlock: mayBlock)
            }, settings)
        await node.follow(1)
        return node
    }

    static func piece(_ number: UInt8, _ kind: PieceKind = .replica) -> ChunkBuffer {
        let chunk = ChunkBuffer(in: AlignedBuffer(capacity: 8_192))
        let bytes = [UInt8](repeating: number, count: 5_000)
        _ = unsafe chunk.append(bytes.span.bytes)
        chunk.computeHash()
        chunk.lastUse = 100
        guard case .fragment(let code, let index) = kind else { return chunk }
        return Fragments.encode(chunk, code)[index]
    }
}

extension StorageNode {
    @discardableResult
    func put(_ number: UInt8, _ kind: PieceKind = .replica) async throws -> Digest {
        let piece = DiskRack.piece(number, kind)
        try await store(piece, 1, kind: kind)
        return piece.id
    }

    /// The number of pieces on each open disk.
    func pieceCounts() async -> [Int] {
        var counts: [Int] = []
        for disk in disks { counts.append(await disk.writer.look { $0.pieceCount } ?? 0) }
        return counts
    }

    func removeAllDuplicates() async throws {
        while let names = try await nextDuplicates() {
            for name in names { _ = try await removeDuplicates(of: name) }
        }
    }
}
