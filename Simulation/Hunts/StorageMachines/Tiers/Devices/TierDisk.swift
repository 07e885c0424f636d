internal import KeyValue
internal import Placement
internal import Storage
internal import VirtualWorld
internal import World

/// One of a node's disks: a folder of its machine, with an index and faults of its own.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class TierDisk: FileSystem, @unchecked Sendable {
    let node: UInt64
    let number: Int
    let isForFragments: Bool
    let device: InMemoryDisk
    var isMounted = true
    var isFull = false { didSet { wasFull = true } }
    private(set) var wasFull = false
    /// Reads of volumes and writes of the index don't end during this time.
    var stall: Range<Instant>?
    /// Like a stall, but of this disk alone, and so long that the node stops waiting for it.
    var hangsUntil: Instant?
    var failsSyncs = false
    /// When the node last started, if it did so without this disk.
    var absentSince: Instant?
    private(set) var index: ObservedIndex?
    private let base: StorageDisk
    private var damaged: [PieceKind: Set<RecordLocation>] = [:]
    private var wipeCount = 0

    var name: String { "disk-\(number)-\(wipeCount)" }
    private var files: any FileSystem { base.machine.files }

    init(_ number: Int, of node: UInt64, on base: StorageDisk, isForFragments: Bool) {
        (self.number, self.node, self.base, self.isForFragments) = (
            number, node, base, isForFragments
        )
        device = InMemoryDisk(in: base.machine.simulator)
    }

    var configuration: StorageNode.Disk {
        var disk = StorageNode.Disk(self) { [self] () throws(StoreError) in try openIndex() }
        (disk.name, disk.isForFragments) = (name, isForFragments)
        return disk
    }

    private func openIndex() throws(StoreError) -> any Store {
        guard isMounted else { throw StoreError(.failed, "the disk isn't mounted") }
        do throws(FileError) {
            try files.makeFolderIfMissing(name)
            try files.syncFolder(".")
        } catch { throw StoreError(.failed, "\(error)") }
        let index = ObservedIndex(base.injector.index(on: device))
        self.index = index
        return index
    }

    private func waitWhileHanging() {
        let simulator = base.machine.simulator
        if let end = hangsUntil, simulator.time < end { simulator.spend(end - simulator.time) }
    }

    func waitForStall() {
        waitWhileHanging()
        let simulator = base.machine.simulator
        if let stall, stall.contains(simulator.time) {
            simulator.spend(stall.upperBound - simulator.time)
        }
    }

    func isAbsent(since time: Instant) -> Bool { absentSince.map { $0 < time } == true }

    /// Replaces the disk with an empty one. The node has to be down.
    func wipe() {
        wipeCount += 1
        damaged = [:]
        device.wipe()
    }

    func damage(_ place: RecordLocation, _ kind: PieceKind) {
        let path = [name, kind.folder, place.path].compactMap(\.self).joined(separator: "/")
        let end =
            base.machine.contentOffset + place.range.lowerBound + RecordLocation.headerByteCount
            + place.byteCount
        guard damaged[kind, default: []].insert(place).inserted else { return }
        // Encryption garbles a block of 16 bytes. If the record has only one of them, it may survive.
        let padding = base.machine.contentOffset > 0 ? end % 16 : 0
        base.machine.disk.flipBit(8 * (end - padding) - 1, of: path)
    }

    func isDamaged(_ place: RecordLocation, _ kind: PieceKind) -> Bool {
        damaged[kind]?.contains(place) == true
    }

    // MARK: FileSystem

    private func full(_ path: String) -> String { path == "." ? name : "\(name)/\(path)" }

    func open(_ path: String, _ mode: OpenMode) throws(FileError) -> any File {
        FailingFile(try files.open(full(path), mode), self)
    }

    func rename(_ source: String, to target: String) throws(FileError) {
        try files.rename(full(source), to: full(target))
    }
    func makeFolder(_ path: String) throws(FileError) { try files.makeFolder(full(path)) }
    func list(_ folder: String) throws(FileError) -> [String] { try files.list(full(folder)) }
    func remove(_ path: String) throws(FileError) { try files.remove(full(path)) }
    func syncFolder(_ path: String) throws(FileError) { try files.syncFolder(full(path)) }
    func byteCountFree() -> Int {
        waitWhileHanging()
        return isFull ? 0 : (1 + (number + Int(node)) % 3) << 30
    }
}

private final class FailingFile: File {
    private let base: any File
    private let disk: TierDisk

    init(_ base: any File, _ disk: TierDisk) { (self.base, self.disk) = (base, disk) }

    func syncData() throws(FileError) {
        if disk.failsSyncs {
            throw FileError(
                kind: .inputOutput, operation: "sync", path: disk.name, reason: "simulated")
        }
        try base.syncData()
    }

    func preallocate(byteCount: Int) throws(FileError) {
        try base.preallocate(byteCount: byteCount)
    }
    func write(_ buffers: [AlignedBuffer], at offset: Int) throws(FileError) {
        try base.write(buffers, at: offset)
    }
    func read(into buffer: AlignedBuffer, at offset: Int) throws(FileError) {
        try base.read(into: buffer, at: offset)
        disk.waitForStall()
    }
    func byteCount() throws(FileError) -> Int { try base.byteCount() }
    func truncate(byteCount: Int) throws(FileError) { try base.truncate(byteCount: byteCount) }
    func punchHole(_ range: Range<Int>) throws(FileError) { try base.punchHole(range) }
}
