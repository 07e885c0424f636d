internal import Reconcile
internal import Sync
internal import VirtualWorld
internal import World

/// A virtual file system as one process of the engine sees it, with the errors that Linux gives.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class VirtualFolder: SyncFolder, @unchecked Sendable {
    private let process: EngineProcess
    private var device: Device { process.device }
    private var disk: VirtualFileSystem { process.device.disk }

    init(_ process: EngineProcess) { self.process = process }

    func status(of path: FolderPath) throws(FolderError) -> LocalStatus? {
        try enter("status \(path)")
        do { return try find(path).status } catch {
            guard error.kind == .notFound else { throw error }
            return nil
        }
    }

    func list(_ path: FolderPath) throws(FolderError) -> FolderListing {
        try enter("list \(path)")
        let folder = try find(path, .folder, needing: 0o400)
        guard !folder.isUnreadable else { throw .inputOutput }
        let entries = folder.sortedChildren.shuffled(using: &disk.random).map { child in
            (child.name, status(ofEntry: child, in: folder))
        }
        return FolderListing(identity: folder.identity, entries: entries)
    }

    private func status(ofEntry entry: Inode, in folder: Inode) -> Result<LocalStatus, FolderError>
    {
        guard folder.mode & 0o100 != 0 else { return .failure(.denied) }
        return failsAtRandom("status \(entry.path)")
            ? .failure(.inputOutput) : .success(entry.status)
    }

    func open(_ path: FolderPath) throws(FolderError) -> any FolderFile {
        try enter("open \(path)")
        return OpenFile(try find(path, .file, needing: 0o400), in: self, isWritable: false)
    }

    func readLink(_ path: FolderPath) throws(FolderError) -> [UInt8] {
        try enter("readLink \(path)")
        return try find(path, .symlink).bytes
    }

    func hasWriter(_ path: FolderPath) throws(FolderError) -> Bool {
        try enter("hasWriter \(path)")
        return try find(path).writerCount > 0 && disk.traits.detectsWriters
    }

    func canDetectWriters(of path: FolderPath) -> Bool { disk.traits.detectsWriters }

    func openForWriting(_ path: FolderPath) throws(FolderError) -> any FolderFile {
        try enter("openForWriting \(path)", isChange: true)
        if disk.child(path.name, of: try find(path.parent, .folder)) == nil {
            try create(path, .file, mode: 0o600)
        }
        return OpenFile(try find(path, .file, needing: 0o600), in: self, isWritable: true)
    }

    func createFolder(_ path: FolderPath, mode: UInt16) throws(FolderError) {
        try enter("createFolder \(path)", isChange: true)
        try create(path, .folder, mode: mode)
    }

    func createLink(_ path: FolderPath, to target: [UInt8]) throws(FolderError) {
        try enter("createLink \(path)", isChange: true)
        guard !target.isEmpty, !target.contains(0) else { throw .badName }
        try create(path, .symlink, mode: 0o777, bytes: target)
    }

    func setAttributes(
        of path: FolderPath, _ identity: FileIdentity, mode: UInt16?, modified: WallTime?
    ) throws(FolderError) {
        try enter("setAttributes \(path)", isChange: true)
        let inode = try find(path)
        guard inode.identity == identity else { throw .notFound }
        if let mode, mode > 0o777 { device.fail(8, "the engine sets the mode \(mode) on \(path)") }
        disk.modify(inode, isDurable: false) {
            if let mode, inode.kind != .symlink { inode.mode = mode }
            if let modified { inode.modified = modified }
        }
        if inode.isVisible { device.didChange("sets attributes of \(path)") }
    }

    func rename(_ path: FolderPath, to target: FolderPath) throws(FolderError) {
        try enter("rename \(path) to \(target)", isChange: true)
        let inode = try findRemovable(path)
        let folder = try findFolder(forNew: target)
        try checkMove(of: inode, into: folder)
        let wasVisible = inode.isVisible
        disk.apply([.unlink(inode), .link(inode, in: folder, as: target.name)], isDurable: false)
        if wasVisible || inode.isVisible { device.didChange("renames \(path) to \(target)") }
        if !wasVisible { device.checkIsWhole(inode) }
    }

    func exchange(_ first: FolderPath, _ second: FolderPath) throws(FolderError) {
        try enter("exchange \(first) and \(second)", isChange: true)
        let (one, other) = (try findRemovable(first), try findRemovable(second))
        guard disk.traits.canExchange else { throw FolderError(.unsupported, "Invalid argument") }
        guard one !== other else { return }
        try checkMove(of: one, into: other.parent!)
        try checkMove(of: other, into: one.parent!)
        disk.apply(
            [
                .unlink(one), .unlink(other), .link(one, in: other.parent!, as: other.name),
                .link(other, in: one.parent!, as: one.name),
            ], isDurable: false)
        if one.isVisible || other.isVisible { device.didChange("exchanges \(first) and \(second)") }
        for inode in [one, other] { device.checkIsWhole(inode) }
    }

    func removeFile(_ path: FolderPath) throws(FolderError) {
        try enter("removeFile \(path)", isChange: true)
        let inode = try findRemovable(path)
        guard inode.kind != .folder else { throw .wrongKind }
        if inode.isVisible, !device.world.isDisposable(inode.path) {
            device.fail(7, "the engine unlinks \(path), which a user may have just replaced")
        }
        if !inode.bytes.isEmpty { device.note("unlinks \(path) \(summary(of: inode.bytes))") }
        disk.apply([.unlink(inode)], isDurable: false)
    }

    func removeFolder(_ path: FolderPath) throws(FolderError) {
        try enter("removeFolder \(path)", isChange: true)
        let inode = try findRemovable(path)
        guard inode.kind == .folder else { throw .wrongKind }
        guard inode.children.isEmpty else { throw FolderError(.notEmpty, "Directory not empty") }
        if inode.isVisible { device.didChange("removes the folder \(path)") }
        disk.apply([.unlink(inode)], isDurable: false)
    }

    func sync(_ path: FolderPath) throws(FolderError) {
        try enter("sync \(path)")
        disk.sync(try find(path))
    }

    var hasReliableSyncAll: Bool { disk.traits.hasReliableSyncAll }

    func spareByteCount() -> Int? { disk.spareByteCount }

    func syncAll() throws(FolderError) {
        try enter("syncAll")
        disk.syncAll()
    }

    func watch(_ path: FolderPath) throws(FolderError) {
        try enter("watch \(path)")
        let folder = try find(path, .folder, needing: 0o400)
        let limit = disk.traits.watchCountMax
        guard folder.isWatched || limit == .max || disk.watchCount < limit else {
            throw FolderError(.tooManyWatches, "No space left on device")
        }
        folder.isWatched = true
    }

    func onEvents(_ handler: @escaping @Sendable () -> Void) {
        if process.isAlive { disk.onEvents = handler }
    }

    func takeEvents() -> FolderEvents {
        guard process.enter("takeEvents") else { return FolderEvents() }
        defer { disk.events = FolderEvents() }
        return disk.events
    }

    private func enter(_ call: @autoclosure () -> String, isChange: Bool = false)
        throws(FolderError)
    {
        guard process.enter(call(), isChange: isChange) else {
            throw FolderError(.other, "The process has ended")
        }
        if failsAtRandom(call()) { throw .inputOutput }
    }

    private func failsAtRandom(_ call: @autoclosure () -> String) -> Bool {
        guard device.diskErrorRate > 0, disk.random.chance(device.diskErrorRate) else {
            return false
        }
        device.note("gets an I/O error from \(call())")
        return true
    }

    private func find(_ path: FolderPath, _ kind: SyncItem.Kind? = nil, needing bits: UInt16 = 0)
        throws(FolderError) -> Inode
    {
        var inode = disk.top
        for name in path.names {
            guard inode.kind == .folder else { throw .wrongKind }
            guard inode.mode & 0o100 != 0 else { throw .denied }
            guard let child = disk.child(name, of: inode) else { throw .notFound }
            inode = child
        }
        guard kind == nil || inode.kind == kind else { throw .wrongKind }
        guard inode.mode & bits == bits else { throw .denied }
        return inode
    }

    private func findRemovable(_ path: FolderPath) throws(FolderError) -> Inode {
        let inode = try find(path)
        guard let folder = inode.parent, folder.mode & 0o200 != 0 else { throw .denied }
        return inode
    }

    private func findFolder(forNew path: FolderPath) throws(FolderError) -> Inode {
        let folder = try find(path.parent, .folder, needing: 0o100)
        guard path.name.count <= 255 else { throw .badName }
        guard path != .top, disk.child(path.name, of: folder) == nil else {
            throw FolderError(.exists, "File exists")
        }
        guard folder.mode & 0o200 != 0 else { throw .denied }
        return folder
    }

    private func checkMove(of inode: Inode, into folder: Inode) throws(FolderError) {
        guard inode.kind == .folder, folder !== inode.parent else { return }
        guard !folder.lineage.contains(where: { $0 === inode }) else {
            throw FolderError(.other, "Invalid argument")
        }
        // A folder's entry for its parent changes with the move.
        guard inode.mode & 0o200 != 0 else { throw .denied }
    }

    private func create(
        _ path: FolderPath, _ kind: SyncItem.Kind, mode: UInt16, bytes: [UInt8] = []
    ) throws(FolderError) {
        let folder = try findFolder(forNew: path)
        guard !disk.isFull else { throw .noSpace }
        let inode = disk.makeInode(kind, mode: mode)
        inode.bytes = bytes
        disk.apply([.link(inode, in: folder, as: path.name)], isDurable: false)
        guard inode.isVisible else { return }
        device.didChange("creates \(path)")
        if kind == .file { device.fail(4, "the engine builds \(path) under its final name") }
    }

    private final class OpenFile: FolderFile {
        private let inode: Inode
        private let folder: VirtualFolder
        private let isWritable: Bool

        init(_ inode: Inode, in folder: VirtualFolder, isWritable: Bool) {
            self.inode = inode
            self.folder = folder
            self.isWritable = isWritable
            inode.openCount += 1
        }

        deinit { inode.openCount -= 1 }

        func status() throws(FolderError) -> LocalStatus {
            try folder.enter("fstat \(inode.path)")
            return inode.status
        }

        func read(at offset: Int, count: Int) throws(FolderError) -> [UInt8] {
            try folder.enter("read \(inode.path) at \(offset)")
            guard !inode.isUnreadable else { throw .inputOutput }
            if inode.isVisible { folder.device.readCount += 1 }
            let bytes = inode.bytes.dropFirst(offset).prefix(count)
            guard folder.device.splitsReads, inode.isVisible, bytes.count > 1 else {
                return Array(bytes)
            }
            let half = bytes.count / 2
            try folder.enter("read \(inode.path) on from \(offset + half)")
            return Array(bytes.prefix(half))
                + inode.bytes.dropFirst(offset + half).prefix(count - half)
        }

        func write(_ bytes: [UInt8], at offset: Int) throws(FolderError) {
            try folder.enter("write \(inode.path) at \(offset)", isChange: true)
            try resize(to: max(inode.bytes.count, offset + bytes.count))
            inode.bytes.replaceSubrange(offset..<offset + bytes.count, with: bytes)
        }

        func truncate(to byteCount: Int) throws(FolderError) {
            try folder.enter("truncate \(inode.path)", isChange: true)
            try resize(to: byteCount)
        }

        private func resize(to byteCount: Int) throws(FolderError) {
            guard isWritable else { throw FolderError(.other, "Bad file descriptor") }
            let growth = byteCount - inode.bytes.count
            guard growth <= 0 || !folder.disk.isFull else { throw .noSpace }
            if inode.isVisible { folder.device.fail(4, "the engine writes into \(inode.path)") }
            folder.disk.modify(inode, isDurable: false) {
                inode.bytes.removeLast(max(0, -growth))
                inode.bytes += repeatElement(0, count: max(0, growth))
                inode.modified = folder.disk.now
            }
        }
    }
}

extension FolderError {
    fileprivate static let notFound = FolderError(.notFound, "No such file or directory")
    fileprivate static let wrongKind = FolderError(.wrongKind, "Not a directory")
    fileprivate static let denied = FolderError(.denied, "Permission denied")
    fileprivate static let badName = FolderError(.badName, "File name too long")
    fileprivate static let noSpace = FolderError(.noSpace, "No space left on device")
    fileprivate static let inputOutput = FolderError(.other, "Input/output error")
}
