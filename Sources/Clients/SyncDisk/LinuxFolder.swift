internal import Descriptors
internal import CLinuxFiles
internal import Glibc
package import Reconcile
package import Sync
package import World

/// A synced folder on a Linux file system.
package final class LinuxFolder: SyncFolder {
    package struct Options: Sendable {
        /// Tests turn this off to run the fallbacks for `openat2` and `renameat2`.
        package var usesNewSystemCalls = true
        /// Tests run this in place of another program, after each step of a rename without
        /// `renameat2`.
        package var afterRenameStep: (@Sendable () -> Void)?
        /// Tests turn this off to act as on a file system without hard links.
        package var usesHardLinks = true
        /// The most changes that wait for `takeEvents`. More count as an overflow.
        package var eventCountMax = 65_536
        /// How often the watcher checks whether the path still leads to the same folder.
        package var checkInterval = Duration.seconds(5)
        /// How long a folder that was moved away keeps its watches, in case it returns.
        package var watchGracePeriod = Duration.seconds(60)

        package init() {}
    }

    let root: FolderRoot
    private let watcher: FolderWatcher
    let options: Options

    /// `path` must not end in a symbolic link.
    package init(path: String, options: Options = Options()) {
        self.options = options
        root = FolderRoot(path: path, usesOpenAt2: options.usesNewSystemCalls)
        watcher = FolderWatcher(root, options: options)
        // These signals would kill the process when a program breaks the lease of `hasWriter`, and
        // when a download exceeds the file size limit.
        signal(SIGIO, SIG_IGN)
        signal(SIGXFSZ, SIG_IGN)
    }

    deinit { watcher.stop() }

    // MARK: Reading

    package func status(of path: FolderPath) throws(FolderError) -> LocalStatus? {
        if path == .top { return try root.refresh() }
        do { return try root.entry(path).status() } catch {
            guard error.kind == .notFound else { throw error }
            return nil
        }
    }

    package func list(_ path: FolderPath) throws(FolderError) -> FolderListing {
        try root.list(path)
    }

    package func open(_ path: FolderPath) throws(FolderError) -> any FolderFile {
        try openFile(root.entry(path), O_RDONLY)
    }

    private func openFile(_ entry: FolderRoot.Entry, _ flags: Int32) throws(FolderError)
        -> Descriptor
    {
        let wrongKind = FolderError(.wrongKind, "Not a regular file")
        // Even opening a FIFO or a device has effects. `O_NONBLOCK` is for one that appears just
        // after this check.
        if let status = try? entry.status(), status.kind != .file { throw wrongKind }
        let file = try entry.folder.open(entry.name, flags | O_NONBLOCK)
        guard LocalStatus(try file.status(of: [0]), on: entry.device).kind == .file else {
            throw wrongKind
        }
        return file
    }

    package func readLink(_ path: FolderPath) throws(FolderError) -> [UInt8] {
        let entry = try root.entry(path)
        var buffer = [CChar](repeating: 0, count: Int(PATH_MAX))
        do {
            let count = try entry.folder.call {
                unsafe readlinkat($0, entry.name, &buffer, Int(PATH_MAX))
            }
            return buffer.prefix(count).map { UInt8(truncatingIfNeeded: $0) }
        } catch {
            guard error == FolderError(code: EINVAL) else { throw error }
            throw FolderError(.wrongKind, "Not a symbolic link")
        }
    }

    package func hasWriter(_ path: FolderPath) throws(FolderError) -> Bool {
        try findWriter(of: path) ?? false
    }

    package func hasWriter(_ file: any FolderFile, at path: FolderPath) throws(FolderError) -> Bool
    {
        guard let file = file as? Descriptor else { return try hasWriter(path) }
        return findWriter(of: file) ?? false
    }

    package func canDetectWriters(of path: FolderPath) -> Bool {
        (try? findWriter(of: path)) != nil
    }

    /// Whether the file has a writer, or nil if the kernel doesn't tell.
    private func findWriter(of path: FolderPath) throws(FolderError) -> Bool? {
        let file: Descriptor
        do { file = try openFile(root.entry(path), O_RDONLY) } catch {
            // Another program holds a write lease, as Samba does for its clients.
            if error == FolderError(code: EWOULDBLOCK) { return true }
            guard error.kind == .denied || error.kind == .wrongKind else { throw error }
            return error.kind == .denied ? nil : false
        }
        return findWriter(of: file)
    }

    private func findWriter(of file: Descriptor) -> Bool? {
        file.use { file in
            // Only the file's owner gets a lease. NFS and SMB refuse it whenever their server hasn't
            // delegated the file.
            guard set_lease(file, F_RDLCK) == 0 else {
                return errno == EAGAIN && is_on_network(file) == 0 ? true : nil
            }
            // A program that opens the file for writing waits while the lease is held.
            _ = set_lease(file, F_UNLCK)
            return false
        }
    }

    // MARK: Writing

    package func openForWriting(_ path: FolderPath) throws(FolderError) -> any FolderFile {
        do throws(FolderError) {
            let entry = try root.entry(path)
            let file = try openFile(entry, O_RDWR | O_CREAT)
            guard path.isPart, try file.status(of: [0]).stx_nlink > 1 else {
                return WritableFile(file)
            }
            // A crash in `renameInSteps` has left the download linked to what is now a user's file.
            try entry.folder.call { unsafe unlinkat($0, entry.name, 0) }
            return try WritableFile(openFile(entry, O_RDWR | O_CREAT | O_EXCL))
        } catch {
            throw error.asNameError
        }
    }

    package func createFolder(_ path: FolderPath, mode: UInt16) throws(FolderError) {
        let entry = try root.entry(path)
        do { try entry.folder.call { unsafe mkdirat($0, entry.name, mode_t(mode & 0o777)) } } catch
        {
            throw error.asNameError
        }
        // The umask may have removed some bits.
        if let status = try? entry.status(), status.kind == .folder, status.mode != mode & 0o777 {
            try setAttributes(of: path, status.identity, mode: mode, modified: nil)
        }
    }

    package func createLink(_ path: FolderPath, to target: [UInt8]) throws(FolderError) {
        guard !target.isEmpty, !target.contains(0) else {
            throw FolderError(.badName, "The target of the symbolic link is empty or contains NUL")
        }
        let entry = try root.entry(path)
        do { try entry.folder.call { unsafe symlinkat(terminated(target), $0, entry.name) } } catch
        {
            throw error == FolderError(code: EPERM)
                ? FolderError(.unsupported, "The file system has no symbolic links")
                : error.asNameError
        }
    }

    package func setAttributes(
        of path: FolderPath, _ identity: FileIdentity, mode: UInt16?, modified: WallTime?
    ) throws(FolderError) {
        let entry = try root.entry(path)
        // `O_PATH` pins the item without needing permission to read it.
        var item = try entry.folder.open(entry.name, Int32(open_path_only))
        let status = try item.status(of: [0])
        guard status.identity == identity, let kind = status.kind else {
            throw FolderError(code: ENOENT)
        }
        let times = modified.map(Self.fileTimes)
        if kind == .symlink {
            // Errors are ignored, because not every file system stores times of symbolic links.
            guard let times else { return }
            _ = entry.folder.use { unsafe utimensat($0, entry.name, times, AT_SYMLINK_NOFOLLOW) }
            return
        }
        if !Self.hasProc {
            item = try entry.folder.open(entry.name, O_RDONLY | O_NONBLOCK)
            guard try item.status(of: [0]).identity == identity else {
                throw FolderError(code: ENOENT)
            }
        }
        if let times {
            try item.call {
                unsafe Self.hasProc
                    ? utimensat(AT_FDCWD, Descriptor.path(of: $0), times, 0) : futimens($0, times)
            }
        }
        if let mode { try setMode(mode, of: item, status) }
    }

    private func setMode(_ mode: UInt16, of item: Descriptor, _ status: statx) throws(FolderError) {
        // A folder keeps the setgid and sticky bits that it has on this computer.
        let mode = mode_t(mode & 0o777 | (status.kind == .folder ? status.stx_mode & 0o3000 : 0))
        do {
            try item.call {
                Self.hasProc ? unsafe chmod(Descriptor.path(of: $0), mode) : fchmod($0, mode)
            }
        } catch {
            // FAT and some network file systems have no permissions, and refuse even the owner.
            let isOwnerRefused = error == FolderError(code: EPERM) && status.stx_uid == geteuid()
            guard isOwnerRefused || error.kind == .unsupported else { throw error }
        }
    }

    static let hasProc = unsafe access("/proc/self/fd", X_OK) == 0

    /// The access and modification times for `utimensat`, both set to `time`.
    private static func fileTimes(_ time: WallTime) -> [timespec] {
        let (seconds, fraction) = Int(max(0, time.nanosecondsSince1970))
            .quotientAndRemainder(dividingBy: 1_000_000_000)
        return Array(repeating: timespec(tv_sec: seconds, tv_nsec: fraction), count: 2)
    }

    package func removeFile(_ path: FolderPath) throws(FolderError) {
        let entry = try root.entry(path)
        try entry.folder.call { unsafe unlinkat($0, entry.name, 0) }
    }

    package func removeFolder(_ path: FolderPath) throws(FolderError) {
        let entry = try root.entry(path)
        do { try entry.folder.call { unsafe unlinkat($0, entry.name, AT_REMOVEDIR) } } catch {
            throw error.kind == .exists ? FolderError(code: ENOTEMPTY) : error
        }
    }

    // MARK: Durability

    package func sync(_ path: FolderPath) throws(FolderError) {
        let entry = try root.entry(path)
        let kind = try entry.status().kind
        do {
            // A symbolic link can't be opened, and is durable with its folder.
            let item =
                if kind == .file || kind == .folder {
                    try entry.folder.open(entry.name, O_RDONLY | O_NONBLOCK)
                } else {
                    try entry.folder.open(terminated(".".utf8), O_RDONLY)
                }
            try item.call { fsync($0) }
        } catch {
            // The item isn't readable, or the file system can't sync folders.
            guard error.kind == .denied || error == FolderError(code: EINVAL) else { throw error }
            try syncAll()
        }
    }

    package var hasReliableSyncAll: Bool {
        (try? root.openFolder(.top).folder.use { has_reliable_sync($0) }) == 1
    }

    package func spareByteCount() -> Int? {
        var disk = statvfs()
        guard (try? root.openFolder(.top).folder.use { unsafe fstatvfs($0, &disk) }) == 0,
            disk.f_blocks > 0
        else { return nil }
        func byteCount(_ blockCount: UInt) -> Int {
            Int(clamping: UInt128(blockCount) * UInt128(disk.f_frsize))
        }
        return byteCount(disk.f_bavail)
            - SyncLimits.floorByteCount(ofDisk: byteCount(disk.f_blocks))
    }

    package func syncAll() throws(FolderError) {
        try root.openFolder(.top, isReadable: true).folder.call { sync_file_system($0) }
    }

    // MARK: Watching

    package func watch(_ path: FolderPath) throws(FolderError) { try watcher.watch(path) }

    package func onEvents(_ handler: @escaping @Sendable () -> Void) { watcher.onEvents(handler) }

    package func takeEvents() -> FolderEvents { watcher.takeEvents() }

    /// The number of folders that are being watched.
    package var watchCount: Int { watcher.watchCount }
}
