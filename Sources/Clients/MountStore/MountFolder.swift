internal import Glibc
package import Reconcile
package import Sync
package import World

/// The store of a mount, as the sync engine sees it.
package final class MountFolder: OnDemandFolder {
    private let store: MountStore

    package init(_ store: MountStore) { self.store = store }

    package func status(of path: FolderPath) throws(FolderError) -> LocalStatus? {
        do {
            return try run { try inode(at: path).status }
        } catch {
            guard error.kind == .notFound else { throw error }
            return nil
        }
    }

    package func list(_ path: FolderPath) throws(FolderError) -> FolderListing {
        try run {
            let folder = try inode(at: path)
            let entries = try store.entries(of: folder).inodes
            return FolderListing(
                identity: folder.identity, entries: entries.map { ($0.name, .success($0.status)) })
        }
    }

    package func open(_ path: FolderPath) throws(FolderError) -> any FolderFile {
        EngineFile(store: store, handle: try run { try open(inode(at: path)) })
    }

    package func readLink(_ path: FolderPath) throws(FolderError) -> [UInt8] {
        try run {
            let inode = try inode(at: path)
            guard inode.status.kind == .symlink else { throw Errno(EINVAL) }
            return inode.target
        }
    }

    package func hasWriter(_ path: FolderPath) throws(FolderError) -> Bool {
        try run { try inode(at: path).hasWriter }
    }

    package func openForWriting(_ path: FolderPath) throws(FolderError) -> any FolderFile {
        let handle = try run {
            let existing = try store.entries(of: inode(at: path.parent))[Array(path.name)]
            return try open(existing ?? create(path, mode: S_IFREG | 0o600))
        }
        return EngineFile(store: store, handle: handle)
    }

    package func createFolder(_ path: FolderPath, mode: UInt16) throws(FolderError) {
        try run { _ = try create(path, mode: S_IFDIR | mode_t(mode & 0o777)) }
    }

    package func createLink(_ path: FolderPath, to target: [UInt8]) throws(FolderError) {
        try run {
            guard 1..<Int(PATH_MAX) ~= target.count, !target.contains(0) else {
                throw Errno(ENAMETOOLONG)
            }
            try create(path, mode: S_IFLNK | 0o777).target = target
        }
    }

    package func setAttributes(
        of path: FolderPath, _ identity: FileIdentity, mode: UInt16?, modified: WallTime?
    ) throws(FolderError) {
        try run {
            let inode = try inode(at: path)
            guard inode.identity == identity else { throw Errno(ENOENT) }
            let mode = mode.map { mode_t($0 & 0o777) }
            store.setAttributes(of: inode, mode: mode, modified: modified, by: .engine)
        }
    }

    package func rename(_ path: FolderPath, to target: FolderPath) throws(FolderError) {
        try run { try rename(path, to: target, mode: .noReplace) }
    }

    package func exchange(_ first: FolderPath, _ second: FolderPath) throws(FolderError) {
        try run { try rename(first, to: second, mode: .exchange) }
    }

    package func removeFile(_ path: FolderPath) throws(FolderError) {
        try run { try remove(path, isFolder: false) }
    }

    package func removeFolder(_ path: FolderPath) throws(FolderError) {
        try run { try remove(path, isFolder: true) }
    }

    package func sync(_ path: FolderPath) throws(FolderError) {
        try run { try store.sync(inode(at: path)) }
    }

    package var hasReliableSyncAll: Bool { true }

    package func syncAll() throws(FolderError) {
        try run {
            try store.syncAllData()
            try store.syncTable()
        }
    }

    package func watch(_ path: FolderPath) throws(FolderError) {
        try run { try inode(at: path).isWatched = true }
    }

    package func onEvents(_ handler: @escaping @Sendable () -> Void) {
        store.monitor.locked { store.eventHandler = handler }
    }

    package func takeEvents() -> FolderEvents {
        store.monitor.locked {
            defer { store.events = FolderEvents() }
            return store.events
        }
    }

    package func createPlaceholder(_ path: FolderPath, for source: ServerItem) throws(FolderError) {
        try run {
            guard 0..<1 << 60 ~= source.item.content.byteCount else { throw Errno(EFBIG) }
            let inode = try create(path, mode: S_IFREG | mode_t(source.item.mode & 0o777))
            inode.isWritable = source.isWritable
            store.makePlaceholder(inode, of: FileVersion(source), modified: source.item.modified)
        }
    }

    package func knownContent(of identity: FileIdentity) -> SyncItem.Content? {
        try? run {
            guard let data = inode(with: identity)?.data, !data.isDirty else { return nil }
            return data.source?.content
        }
    }

    package func source(of identity: FileIdentity) -> (id: SyncID, version: UInt64)? {
        try? run {
            guard let data = inode(with: identity)?.data, !data.isComplete else { return nil }
            return data.source.map { ($0.id, $0.number) }
        }
    }

    package func setWritable(_ isWritable: Bool, for identity: FileIdentity) {
        try? run {
            guard let inode = inode(with: identity), inode.isWritable != isWritable else { return }
            inode.isWritable = isWritable
            store.save(inode)
            store.invalidateAttributes(of: inode)
        }
    }

    package var awaitedFolders: [FileIdentity]? {
        store.monitor.locked { store.filling?.awaited.values.map(\.identity) }
    }

    package func markFilled(_ identity: FileIdentity?) {
        try? run {
            guard let identity else { return store.markFilled(nil) }
            if let inode = inode(with: identity) { store.markFilled(inode) }
        }
    }

    package func setFillingProblem(_ problem: String?) {
        store.monitor.locked {
            guard store.filling != nil, store.filling?.problem != problem else { return }
            store.filling?.problem = problem
            store.monitor.wakeAll()
        }
    }

    package func markSynced(_ identity: FileIdentity, changeTime: WallTime, as item: ServerItem) {
        try? run {
            let source = FileVersion(item)
            guard let inode = inode(with: identity), let data = inode.data else { return }
            // A rename or a new mode since `changeTime` doesn't matter, but a write does.
            guard data.written <= changeTime, data.activeWriteCount == 0 else {
                guard data.isDirty, data.source != source else { return }
                // If the new save is cut off, an older version must not return.
                store.unindexSource(of: inode)
                data.source = source
                return store.save(inode)
            }
            guard data.byteCount == source.content.byteCount, data.isDirty || data.source != source
            else { return }
            if data.isDirty {
                // The file may still be open. A crash must not undo what the server has.
                if data.undo != nil { try store.table.removeUndoRecords(of: data.number) }
                (data.undo, inode.modifiedBeforeSave) = (nil, nil)
                (data.isDirty, data.cached) = (false, ByteRanges(data.all))
                data.generation += 1
                store.unflushed.remove(data.number)
                store.usage.unrecorded[inode.number] = inode
            }
            store.unindexSource(of: inode)
            (data.source, data.download.chunks, data.download.failure) = (source, nil, nil)
            data.needsRescue = false
            store.usage.rescues[inode.number] = nil
            store.indexSource(of: inode)
            store.save(inode)
            store.applyKeepMode(inode)
        }
    }

    package func beginRescues(from ids: [SyncID]?, unless isSafe: (SyncID, UInt64) -> Bool) {
        store.monitor.locked { store.beginRescues(from: ids, unless: isSafe) }
    }

    package func finishRescues() throws(FolderError) { try run { try store.finishRescues() } }

    package var rescues: [Rescue] { store.monitor.locked { store.rescues } }

    /// Runs `body` under the store's lock. It fails unless the change is committed, because the
    /// engine's own state must not get ahead of the table.
    private func run<Result>(_ body: () throws -> Result) throws(FolderError) -> Result {
        try translatingErrors {
            try store.locked {
                let change = store.lastChange
                let result = try body()
                if store.lastChange != change { try store.commit() }
                return result
            }
        }
    }

    private func inode(at path: FolderPath) throws -> Inode {
        try path.names.reduce(store.root) { try store.child(Array($1), of: $0) }
    }

    private func inode(with identity: FileIdentity) -> Inode? {
        store.inodes[identity.inode].flatMap { $0.identity == identity ? $0 : nil }
    }

    private func open(_ inode: Inode) throws -> OpenFile {
        guard try store.data(of: inode).undo?.isTorn != true else { throw Errno(EIO) }
        return store.open(inode, isUserWriter: false)
    }

    private func create(_ path: FolderPath, mode: mode_t) throws -> Inode {
        guard path != .top else { throw Errno(EEXIST) }
        return try store.create(name(of: path), in: inode(at: path.parent), mode: mode, by: .engine)
    }

    private func remove(_ path: FolderPath, isFolder: Bool) throws {
        let folder = try inode(at: path.parent)
        try store.remove(Array(path.name), in: folder, isFolder: isFolder, by: .engine)
    }

    private func rename(_ path: FolderPath, to target: FolderPath, mode: RenameMode) throws {
        try store.rename(
            Array(path.name), in: inode(at: path.parent), to: name(of: target),
            in: inode(at: target.parent), mode: mode, by: .engine)
    }

    private func name(of path: FolderPath) throws -> [UInt8] {
        guard 1...MountStore.nameByteCountMax ~= path.name.count else { throw Errno(ENAMETOOLONG) }
        return Array(path.name)
    }
}

/// A file that the engine has opened.
private final class EngineFile: FolderFile {
    private let store: MountStore
    private let handle: OpenFile

    init(store: MountStore, handle: OpenFile) { (self.store, self.handle) = (store, handle) }

    deinit { store.close(handle) }

    func status() throws(FolderError) -> LocalStatus {
        try translatingErrors { try store.locked { handle.inode.status } }
    }

    func read(at offset: Int, count: Int) throws(FolderError) -> [UInt8] {
        try translatingErrors {
            try unsafe [UInt8](unsafeUninitializedCapacity: count) { buffer, readCount in
                let bytes = unsafe UnsafeMutableRawBufferPointer(
                    start: buffer.baseAddress, count: count)
                readCount = try unsafe store.read(handle, into: bytes, at: offset)
            }
        }
    }

    func write(_ bytes: [UInt8], at offset: Int) throws(FolderError) {
        try translatingErrors { try store.writeAll(handle, bytes, at: offset) }
    }

    func truncate(to byteCount: Int) throws(FolderError) {
        try translatingErrors {
            try store.locked { try store.truncate(handle.inode, to: byteCount) { false } }
        }
    }
}

private func translatingErrors<Result>(_ body: () throws -> Result) throws(FolderError) -> Result {
    do {
        return try body()
    } catch {
        let error = Errno(error)
        let kind: FolderError.Kind =
            switch error.code {
            case ENOENT: .notFound
            case EEXIST: .exists
            case ENOTEMPTY: .notEmpty
            case ENOTDIR, EISDIR, EINVAL: .wrongKind
            case ENOSPC, EDQUOT: .noSpace
            case ENAMETOOLONG: .badName
            default: .other
            }
        throw FolderError(kind, error.description)
    }
}

extension Inode {
    fileprivate var status: LocalStatus {
        let kind: SyncItem.Kind? =
            switch mode & S_IFMT {
            case S_IFREG: .file
            case S_IFDIR: .folder
            case S_IFLNK: .symlink
            default: nil
            }
        return LocalStatus(
            kind: kind, identity: identity, byteCount: attributes.byteCount,
            mode: UInt16(mode & 0o777), modified: modified, changeTime: changed)
    }
}
