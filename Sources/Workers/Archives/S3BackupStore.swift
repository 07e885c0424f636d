internal import Backup
internal import Synchronization
internal import World

/// Stores backups in a bucket, and checks the store's answers where a wrong one would lose data.
///
/// 1. `sync` fails unless every object that was written has since been found, with its size.
/// 2. The object `catalog` names the manifests. A listing that leaves one out would otherwise make
///    a sweep remove its blobs.
/// 3. Manifests and blobs change only while the lock is held.
final class S3BackupStore: BackupStore {
    let client: S3Client
    /// The lock, or the reason why there is none.
    private let lock: Mutex<Result<S3Lock, FileError>>
    /// The sizes of the objects that haven't been seen since they were written.
    private let unconfirmed = Mutex<[String: Int]>([:])
    private let isCatalogStale = Atomic(false)

    private static let catalog = "catalog"
    /// A true catalog of the largest size that is read has fewer lines.
    private static let catalogCountMax = 1_000_000

    init(_ bucket: S3Bucket) {
        client = S3Client(bucket)
        lock = Mutex(.failure(client.failure("change", "", "the archive isn't locked")))
    }

    var threads: (any BackupThreads)? { RequestThreads() }

    /// Returns nil if another writer has the lock.
    func takeLock() throws(FileError) -> S3Lock? {
        do throws(FileError) {
            guard let taken = try S3Lock.take(client) else { return nil }
            lock.withLock { $0 = .success(taken) }
            // Unconfirmed writes belong to an earlier backup that has failed.
            unconfirmed.withLock { $0 = [:] }
            return taken
        } catch {
            lock.withLock { $0 = .failure(error) }
            throw error
        }
    }

    /// A late write of a blob is harmless, so it needn't keep the lock from being released.
    private struct BlobFence: S3Client.Fence {
        let lock: S3Lock
        func check() throws(FileError) { try lock.check() }
        func noteUnanswered() {}
    }

    func requireLock() throws(FileError) { try heldLock().check() }

    private func heldLock() throws(FileError) -> S3Lock { try lock.withLock { $0 }.get() }
    private static func isManifest(_ name: String) -> Bool {
        name.hasPrefix(BackupArchive.backups + "/")
    }

    func names(in folder: String) throws(FileError) -> [String] {
        var names: Set<String> = []
        try client.list(folder) { name, _ in if !name.hasSuffix("/") { names.insert(name) } }
        guard folder == BackupArchive.backups else { return names.sorted() }
        let unlisted = (try readIfPresent(Self.catalog) ?? [])
            .split(separator: UInt8(ascii: "\n"), maxSplits: Self.catalogCountMax)
            .map { String(decoding: $0, as: UTF8.self) }
            .filter { Self.isManifest($0) && !names.contains($0) }
        let found = try map(unlisted) { name throws(FileError) in
            try self.readIfPresent(name) != nil
        }
        return names.union(zip(unlisted, found).filter { $1 }.map { $0.0 }).sorted()
    }

    func forEachName(in folder: String, _ body: (String) -> Void) throws(FileError) {
        try client.list(folder, keepsNames: false) { name, _ in
            if !name.hasSuffix("/") { body(name) }
        }
    }

    func read(_ name: String) throws(FileError) -> [UInt8] {
        let bytes: [UInt8]
        do throws(FileError) { bytes = try client.get(name) } catch {
            let isWritten = unconfirmed.withLock { $0[name] != nil }
            throw isWritten && error.kind == .notFound ? notStored(name) : error
        }
        unconfirmed.withLock { if $0[name] == bytes.count { $0[name] = nil } }
        return bytes
    }

    func contains(_ name: String) throws(FileError) -> Bool {
        try client.byteCount(of: name) != nil
    }

    func write(_ name: String, _ bytes: [UInt8]) throws(FileError) {
        var fence: (any S3Client.Fence)?
        if Self.isManifest(name) {
            fence = try heldLock()
            try writeCatalog(adding: [name])
        } else if name.hasPrefix(BackupArchive.blobs + "/") {
            fence = BlobFence(lock: try heldLock())
        }
        try client.put(name, bytes, fence: fence)
        unconfirmed.withLock { $0[name] = bytes.count }
    }

    private func writeCatalog(adding added: [String]) throws(FileError) {
        let text = (try names(in: BackupArchive.backups) + added).map { $0 + "\n" }.joined()
        try client.put(Self.catalog, Array(text.utf8), fence: try heldLock())
        try confirm(Self.catalog, byteCount: text.utf8.count)
    }

    /// The store makes the copy, so that a wrong answer to a read can't replace an intact object.
    func rename(_ name: String, to other: String) throws(FileError) {
        guard let byteCount = try client.byteCount(of: name) else {
            throw client.failure("rename", name, "it wasn't found")
        }
        try client.copy(name, to: other, fence: try heldLock())
        try confirm(other, byteCount: byteCount)
        try remove(name)
    }

    func remove(_ name: String) throws(FileError) {
        // Objects outside these folders are marks, which are set and removed without the lock.
        let isMark = !Self.isManifest(name) && !name.hasPrefix(BackupArchive.blobs + "/")
        try client.delete(name, fence: isMark ? nil : try heldLock())
        unconfirmed.withLock { $0[name] = nil }
        if Self.isManifest(name) { isCatalogStale.store(true, ordering: .relaxed) }
        // The answer's date shows whether the request came too late.
        if !isMark { try requireLock() }
    }

    func sync() throws(FileError) {
        let written = unconfirmed.withLock { $0.map { (name: $0.key, byteCount: $0.value) } }
        _ = try map(written) { object throws(FileError) in
            try self.confirm(object.name, byteCount: object.byteCount)
            self.unconfirmed.withLock { $0[object.name] = nil }
        }
        if isCatalogStale.exchange(false, ordering: .relaxed) { try writeCatalog(adding: []) }
    }

    private func confirm(_ name: String, byteCount: Int) throws(FileError) {
        guard try client.byteCount(of: name) != byteCount else { return }
        throw notStored(name)
    }

    private func notStored(_ name: String) -> FileError {
        client.failure("write", name, "the store accepted the object, but doesn't have it")
    }

    /// An interrupted request leaves nothing behind.
    func sweep() {}
}
