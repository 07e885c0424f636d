package import Chunks
internal import KeyValue
package import Placement
internal import World

/// The chunk stores of one disk: one for replicas, and one for each kind of fragment that the disk
/// has ever had. They share the disk's index. All calls block.
package final class DiskStores {
    let disk: StorageNode.Disk
    let index: any Store
    let replicas: ChunkStore
    /// The stores, sorted by kind.
    private(set) var all: [(kind: PieceKind, store: ChunkStore)]
    private let settings: ChunkStore.Settings
    private let numbers: DeletionMarkNumbers

    /// Opens the stores, and recovers them after a crash. All disks of a node share `numbers`.
    package init(
        _ disk: StorageNode.Disk, _ settings: ChunkStore.Settings = ChunkStore.Settings(),
        numbers: DeletionMarkNumbers = DeletionMarkNumbers(), at time: UInt64
    ) throws(ChunkError) {
        (self.disk, self.settings, self.numbers) = (disk, settings, numbers)
        do throws(StoreError) { index = try disk.openIndex() } catch { throw .index(error) }
        replicas = try ChunkStore(
            files: disk.files, index: index, settings, at: time, numbers: numbers)
        all = [(.replica, replicas)]
        try replicas.retire(volumesNamed: disk.retiredVolumes)
        let names: [String]
        do throws(FileError) { names = try disk.files.list(".") } catch { throw .disk(error) }
        for kind in PieceKind.all {
            if kind.folder.map(names.contains) == true { _ = try open(kind, at: time) }
        }
    }

    subscript(kind: PieceKind) -> ChunkStore? { all.first { $0.kind == kind }?.store }

    /// Returns the store of this kind, and creates it if the disk has none.
    package func open(_ kind: PieceKind, at time: UInt64) throws(ChunkError) -> ChunkStore {
        guard let folder = kind.folder else { return replicas }
        if let store = self[kind] { return store }
        let files: SubfolderFileSystem
        do throws(FileError) { files = try SubfolderFileSystem(folder, in: disk.files) } catch {
            throw error.kind == .full ? .full(byteCountFree: 0) : .disk(error)
        }
        let store = try ChunkStore(
            files: files, index: index, settings.storing(kind), at: time, numbers: numbers)
        let retired = disk.retiredVolumes.filter { $0.hasPrefix(folder + "/") }
        try store.retire(volumesNamed: retired.map { String($0.dropFirst(folder.count + 1)) })
        all.append((kind, store))
        all.sort { $0.kind < $1.kind }
        return store
    }

    package var pieceCount: Int { all.reduce(0) { $0 + $1.store.digests.count } }

    /// The size of all pieces, after compression.
    package var byteCount: Int {
        all.reduce(0) { $0 + $1.store.digests.byteCount - $1.store.byteCountSaved }
    }

    var byteCountSaved: Int { all.reduce(0) { $0 + $1.store.byteCountSaved } }

    /// The free space that is available for replicas.
    package var byteCountFree: Int { replicas.byteCountFree }

    /// The volume files that had pieces, and were absent at the start.
    package var missingVolumes: [String] {
        all.flatMap { kind, store in
            store.missingVolumes.map { name in kind.folder.map { "\($0)/\(name)" } ?? name }
        }
    }

    /// Returns the error that took the disk out of service, or nil if it is healthy.
    func probe() -> ChunkError? {
        for (_, store) in all { store.probe() }
        return all.first { $0.store.failure != nil }?.store.failure
    }

    func checkpoint() throws(ChunkError) {
        for (_, store) in all { try store.checkpoint() }
    }
}

extension PieceKind {
    /// The subfolder of `StorageNode.Disk.files` with this kind's volumes. Nil for replicas.
    package var folder: String? { self == .replica ? nil : "fragments-\(number)" }
}

extension StorageNode.Disk {
    /// A new piece goes to the disk with the highest rank: among the disks that are meant for its
    /// kind, the one with the most free space. Full disks come last.
    func rank(for kind: PieceKind, byteCountFree: Int) -> (Int, Int) {
        (byteCountFree <= 0 ? 0 : isForFragments == (kind != .replica) ? 2 : 1, byteCountFree)
    }
}
