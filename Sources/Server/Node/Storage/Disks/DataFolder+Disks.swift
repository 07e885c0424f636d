internal import Chunks
internal import KeyValue
internal import Platform
internal import RocksDB
internal import Schema
package import Storage
internal import World

// Opening and emptying the disks of a node. All calls block.
extension DataFolder {
    /// The memory for caching the chunk indexes, which the disks share.
    private static let indexCacheByteCount = 64 << 20

    /// Creates the disk's subfolders, if they are missing.
    func open(
        _ disk: ChunkDisk, of count: Int = 1,
        willRebuildIndex: @escaping @Sendable (ChunkDisk, StoreError) -> Void = { _, _ in }
    ) throws -> StorageNode.Disk {
        let outdated = try encryption?.outdatedVolumes(on: disk) ?? []
        for name in ["", "/volumes", "/index"] { try SmallFile.makeFolder(disk.path + name) }
        try OSFileSystem(root: disk.path).syncFolder(".")
        var place = StorageNode.Disk(try volumes(on: disk, outdated: outdated)) {
            () throws(StoreError) in
            var settings = storeSettings
            settings.byteCountCached = Self.indexCacheByteCount / min(count, 4)
            return try Self.openIndex(of: disk, settings) { willRebuildIndex(disk, $0) }
        }
        place.retiredVolumes = outdated.sorted()
        (place.name, place.device) = (disk.path, disk.device)
        place.isForFragments = disk.isForFragments
        return place
    }

    /// Opens a disk's index and reads all of it. A damaged one is emptied, and `ChunkStore` then
    /// rebuilds it from the volumes.
    private static func openIndex(
        of disk: ChunkDisk, _ settings: RocksStore.Settings, willRebuild: (StoreError) -> Void
    ) throws(StoreError) -> RocksStore {
        let path = disk.path + "/index"
        do throws(StoreError) {
            let index = try RocksStore(in: path, settings)
            try index.snapshot().scan(KeyRange(from: [], to: nil)) { _, _ in true }
            return index
        } catch {
            guard error.kind == .corrupt else { throw error }
            willRebuild(error)
        }
        do throws(FileError) {
            let files = try OSFileSystem(root: path)
            for name in try files.list(".") where name != "lost+found" {
                try removeTree(name, in: files)
            }
        } catch { throw StoreError(.failed, "\(error)") }
        return try RocksStore(in: path, settings)
    }

    func openDisks(
        willRebuildIndex: @escaping @Sendable (ChunkDisk, StoreError) -> Void
    ) throws -> (places: [StorageNode.Disk], unavailable: [DiskReport]) {
        var list = try DiskList(in: path)
        try list.markOwnDisk()
        if list.disks.count == 1, let disk = list.disks.first {
            do { try list.requireMounted(disk) } catch {
                throw DiskError(
                    "\(disk.path) can't be used (\(error)). If a disk belongs there, mount it. If "
                        + "it is lost, run `cairn admin disk remove \(disk.path) --dead --data \(path)`"
                )
            }
        }
        var (places, unavailable) = ([StorageNode.Disk](), [DiskReport]())
        for disk in list.disks {
            do {
                try list.requireMounted(disk)
                places.append(
                    try open(disk, of: list.disks.count, willRebuildIndex: willRebuildIndex))
            } catch  where list.disks.count > 1 {
                unavailable.append(DiskReport(of: disk.path, failure: "\(error)"))
            }
        }
        return (places, unavailable)
    }

    /// Copies the disk's pieces to the other disks. Only then is it taken off the list, and erased.
    /// `report` gets the progress and the number of all pieces.
    package func remove(
        _ disk: ChunkDisk, report: (DiskStores.CopyProgress, Int) -> Void
    ) throws -> DiskStores.CopyProgress {
        var list = try DiskList(in: path)
        let progress = try copy(from: disk, to: list.targets(of: disk), report)
        try list.forget(disk)
        do {
            let root = try OSFileSystem(root: disk.path)
            for name in ["index", "volumes", ChunkDisk.markerName] {
                try Self.removeTree(name, in: root)
            }
        } catch {
            throw DiskError("the disk was removed from the node, but not erased: \(error)")
        }
        return progress
    }

    private func copy(
        from disk: ChunkDisk, to others: [ChunkDisk],
        _ report: (DiskStores.CopyProgress, Int) -> Void
    ) throws -> DiskStores.CopyProgress {
        let time = SystemClock.shared.wallTime().stored
        let source = try DiskStores(open(disk), at: time)
        let targets = try others.map { try DiskStores(open($0, of: others.count), at: time) }
        let progress: DiskStores.CopyProgress
        do {
            progress = try source.copy(to: targets, at: time) { report($0, source.pieceCount) }
        } catch ChunkError.full {
            throw DiskError(
                "the other disks are full, so \(disk.path) stays; add a disk, and try again")
        }
        guard progress.unreadableCount == 0, source.missingVolumes.isEmpty else {
            throw DiskError(
                "\(disk.path) stays, because it has \(progress.unreadableCount) damaged pieces and "
                    + "lacks \(source.missingVolumes.count) volume files. The other "
                    + "\(progress.pieceCount) pieces were copied. Add --dead to remove it anyway")
        }
        return progress
    }
}

extension DiskList {
    /// The disks that can take the pieces of this one. Throws if the pieces can't move.
    package func targets(of disk: ChunkDisk) throws -> [ChunkDisk] {
        do { try requireMounted(disk) } catch {
            throw DiskError("\(disk.path) can't be read (\(error)). If it is lost, add --dead")
        }
        let others = disks.filter { $0 != disk && (try? requireMounted($0)) != nil }
        guard !others.isEmpty else {
            throw DiskError("no other disk can take the chunks; mount or add one first")
        }
        return others
    }
}
