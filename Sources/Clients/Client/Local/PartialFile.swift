internal import CLinuxFiles
internal import Descriptors
internal import Crypto
internal import Glibc
internal import Synchronization
internal import World

/// A download in progress, in a hidden file beside its destination.
///
/// 1. The name has a prefix that `FileName` rejects, so no downloaded file can overwrite it.
/// 2. Its name depends only on the destination, so a later run resumes or overwrites it.
/// 3. It is locked, and has no other hard link. A link or another user's file in its place is
///    removed.
/// 4. It gets its final permissions before it is synced, so an interrupted run may leave it
///    read-only. The next run makes it writable again.
///
/// `@unchecked Sendable`: it has one user at a time.
final class PartialFile: @unchecked Sendable {
    /// Makes the check of the destination and the rename atomic within this process.
    private static let renaming = Mutex(())

    private(set) var byteCount = 0
    private let destination: LocalPath
    private let folder: OwnedFileDescriptor
    private let name: String
    private let file: OwnedFileDescriptor
    private var hasher = SHA256()

    init(for destination: LocalPath) throws {
        let hash = SHA256.digest(array: Array((destination.names.last?.text ?? "").utf8))
        let name = FileName.partialPrefix + String(hash.hex.prefix(32))
        let folder = try destination.parent.openFolder()
        file = try folder.use { try Self.open(name, in: $0) }
        self.destination = destination
        self.folder = folder
        self.name = name
    }

    private static func open(_ name: String, in folder: Int32) throws -> OwnedFileDescriptor {
        func status() -> FileStatus? {
            var status = stat()
            let code = unsafe fstatat(folder, name, &status, AT_SYMLINK_NOFOLLOW)
            return code == 0 ? FileStatus(status) : nil
        }
        var restricted: mode_t?
        if let old = status() {
            if old.kind != .file || old.linkCount != 1 || old.owner != geteuid() {
                guard unsafe unlinkat(folder, name, 0) == 0 else {
                    throw TransferError(cannot: "remove the partial download")
                }
            } else if old.permissions & 0o600 != 0o600 {
                // It isn't removed, because another run may be about to rename it.
                restricted = old.permissions
                _ = unsafe fchmodat(folder, name, old.permissions | 0o600, AT_SYMLINK_NOFOLLOW)
            }
        }
        let flags = O_RDWR | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC
        let file = try OwnedFileDescriptor(
            unsafe openat(folder, name, flags, 0o666), orCannot: "create")
        // File systems without locks return other errors. There, the checksum still detects a
        // concurrent writer.
        let isBusy = file.use { flock($0, LOCK_EX | LOCK_NB) } != 0 && errno == EWOULDBLOCK
        if isBusy, let restricted { _ = file.use { fchmod($0, restricted) } }
        let opened = try file.status()
        guard !isBusy, opened.kind == .file, opened.linkCount == 1,
            opened.identity == status()?.identity
        else { throw TransferError("another program is downloading this file; wait for it to end") }
        return file
    }

    /// Keeps the bytes that an interrupted download left, unless there are more than
    /// `byteCountMax`.
    func resume(byteCountMax: Int) throws {
        let found = try file.status().byteCount
        guard found <= byteCountMax else { return try restart() }
        while found > 0, case let bytes = try file.read(1 << 20, at: byteCount), !bytes.isEmpty {
            hasher.update(array: bytes)
            byteCount += bytes.count
        }
    }

    func restart() throws {
        guard file.use({ ftruncate($0, 0) }) == 0 else { throw TransferError(cannot: "write") }
        _ = hasher.finish()
        byteCount = 0
    }

    func append(_ bytes: [UInt8]) throws {
        try file.write(bytes, at: byteCount)
        hasher.update(array: bytes)
        byteCount += bytes.count
        // Writing to the disk begins early, so that the final sync has little to do.
        guard byteCount >> 22 != (byteCount - bytes.count) >> 22 else { return }
        file.use { start_writeback($0, 0, 0) }
    }

    /// Returns the checksum of all bytes. Only `restart`, `commit` or `discard` may follow.
    func finish() -> Digest { hasher.finish() }

    func setPermissions(_ permissions: mode_t) {
        // FAT and some network file systems have no permissions to set.
        _ = file.use { fchmod($0, permissions) }
    }

    /// Syncs the file and renames it to the destination. Fails if the destination is no longer as
    /// `expected`.
    func commit(modified: WallTime, mode: mode_t?, expecting expected: FileStatus?) throws {
        try setAttributes(modified: modified, mode: mode, replacing: expected)
        try file.sync()
        try rename(expecting: expected)
    }

    /// A file that is replaced keeps its permissions, and a new one gets `mode` without the umask.
    func setAttributes(modified: WallTime, mode: mode_t?, replacing expected: FileStatus?) throws {
        guard file.use({ unsafe futimens($0, modified.fileTimes) }) == 0 else {
            throw TransferError(cannot: "set the modification time")
        }
        if let permissions = expected?.permissions ?? mode.map({ $0 & ~LocalPath.creationMask }) {
            setPermissions(permissions)
        }
    }

    /// Syncs several files, with one call for each file system that allows it.
    static func sync(_ partials: [PartialFile]) throws {
        var synced: Set<UInt64> = []
        for file in partials.map(\.file) {
            let device = try file.status().identity.device
            guard !synced.contains(device) else { continue }
            guard file.use({ has_reliable_sync($0) }) != 0 else {
                try file.sync()
                continue
            }
            // This reports the errors since the first of the files was opened.
            try file.call(orCannot: "sync") { sync_file_system($0) }
            synced.insert(device)
        }
    }

    /// Gives a synced file its final name. Fails if the destination is no longer as `expected`.
    func rename(expecting expected: FileStatus?) throws {
        let (destination, folder, name) = (destination, folder, name)
        try Self.renaming.withLock { _ in
            guard try destination.status() == expected, let target = destination.names.last else {
                throw TransferError(
                    "a local file of this name appeared or changed during the download, "
                        + "and was kept")
            }
            guard folder.use({ unsafe renameat($0, name, $0, target.text) }) == 0 else {
                throw TransferError(cannot: "rename the download")
            }
        }
    }

    func discard() { _ = folder.use { unsafe unlinkat($0, name, 0) } }
}
