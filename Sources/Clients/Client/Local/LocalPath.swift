internal import CLinuxFiles
internal import Descriptors
internal import Glibc
internal import World

/// A file or folder on this machine. All access to local folders goes through this type.
///
/// The user chose `root`, so symbolic links in it are followed. Those among the `names` below it
/// aren't, so no operation leaves the root. All calls block.
struct LocalPath: Hashable, Sendable {
    /// The process's umask. Reading the umask requires setting it, so it is 077 for a moment.
    static let creationMask: mode_t = {
        let mask = umask(0o077)
        umask(mask)
        return mask
    }()

    let root: String
    private(set) var names: [FileName] = []

    init(root: String) { self.root = root }

    func appending(_ name: FileName) -> LocalPath {
        var path = self
        path.names.append(name)
        return path
    }

    /// The root is its own parent.
    var parent: LocalPath {
        var path = self
        _ = path.names.popLast()
        return path
    }

    var text: String { names.reduce(root) { Self.join($0, $1.text) } }

    static func join(_ folder: String, _ name: String) -> String {
        folder == "." ? name : folder + (folder.hasTrailingSlash ? "" : "/") + name
    }

    // MARK: Reading

    /// Returns nil if nothing has this path. It is faster with the `parent` already open.
    func status(in parent: OwnedFileDescriptor? = nil) throws -> FileStatus? {
        try withParent(parent) { folder, name in
            var status = stat()
            let flags = names.isEmpty ? 0 : AT_SYMLINK_NOFOLLOW
            if unsafe fstatat(folder, name, &status, flags) == 0 { return FileStatus(status) }
            guard errno == ENOENT else { throw TransferError(cannot: "read") }
            return nil
        }
    }

    /// The names in this folder as the file system has them, sorted. They may not be UTF-8.
    func list() throws -> [[UInt8]] {
        let number = try openFolder().use { dup($0) }
        guard number >= 0, let stream = unsafe fdopendir(number) else {
            let error = TransferError(cannot: "list the folder")
            close(number)
            throw error
        }
        defer { unsafe closedir(stream) }
        var names: [[UInt8]] = []
        while true {
            errno = 0
            guard let entry = unsafe readdir(stream) else { break }
            // A `dirent` is only as long as its name, so `d_name` must not be copied as a whole.
            let offset = MemoryLayout<dirent>.offset(of: \.d_name) ?? 0
            let start = unsafe UnsafeRawPointer(entry).advanced(by: offset)
            let count = unsafe strlen(start.assumingMemoryBound(to: CChar.self))
            let name = unsafe [UInt8](UnsafeRawBufferPointer(start: start, count: Int(count)))
            if name != [46], name != [46, 46] { names.append(name) }
        }
        guard errno == 0 else { throw TransferError(cannot: "list the folder") }
        return names.sorted { $0.lexicographicallyPrecedes($1) }
    }

    /// Opens the file for reading. Doesn't block if the file has been replaced by a pipe.
    func openFile() throws -> OwnedFileDescriptor { try open(O_NONBLOCK, orCannot: "open") }

    /// Opens a pipe, and blocks until it has a writer. The path `-` means standard input.
    func openStream() throws -> OwnedFileDescriptor {
        guard root != "-" else {
            return try OwnedFileDescriptor(dup(STDIN_FILENO), orCannot: "read")
        }
        return try open(0, orCannot: "open")
    }

    func openFolder() throws -> OwnedFileDescriptor {
        try openAtOnce() ?? open(O_DIRECTORY, orCannot: "open the folder")
    }

    /// The target of this symbolic link.
    func linkTarget() throws -> [UInt8] {
        try withParent { folder, name in
            var buffer = [CChar](repeating: 0, count: 4_096)
            let count = unsafe readlinkat(folder, name, &buffer, 4_096)
            guard count >= 0 else { throw TransferError(cannot: "read the symbolic link") }
            return buffer.prefix(count).map { UInt8(bitPattern: $0) }
        }
    }

    // MARK: Writing

    /// Creates a symbolic link. Fails if the file at the path no longer has the status `expected`.
    func createLink(to target: [UInt8], modified: WallTime, expecting expected: FileStatus?) throws
    {
        guard !target.contains(0) else {
            throw TransferError("the target of the symbolic link contains a NUL character")
        }
        let text = target.map { CChar(bitPattern: $0) } + [0]
        try withParent { folder, name in
            // An existing symbolic link is replaced atomically, by renaming.
            let first =
                expected == nil ? name : FileName.partialPrefix + "\(UInt64.random(in: 0 ... .max))"
            guard unsafe symlinkat(text, folder, first) == 0 else {
                throw TransferError(cannot: "create the symbolic link")
            }
            // Ignore errors: not every file system stores timestamps of symbolic links.
            _ = unsafe utimensat(folder, first, modified.fileTimes, AT_SYMLINK_NOFOLLOW)
            guard expected != nil else { return }
            defer { _ = unsafe unlinkat(folder, first, 0) }
            guard try status() == expected else {
                throw TransferError("the local link changed during the download, and was kept")
            }
            guard unsafe renameat(folder, first, folder, name) == 0 else {
                throw TransferError(cannot: "replace the symbolic link")
            }
        }
    }

    /// An empty file of this name is in a new folder until `finishFolder`. It lets a later run tell
    /// the folders of an interrupted download from the user's own, which keep their attributes.
    private static let unfinishedMark = FileName.partialPrefix + "folder"

    func markUnfinished() throws {
        let flags = O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC
        try openFolder().use { folder in
            _ = try OwnedFileDescriptor(
                unsafe openat(folder, Self.unfinishedMark, flags, 0o600), orCannot: "create a file")
        }
    }

    func isUnfinished() -> Bool {
        var status = stat()
        return (try? openFolder())?.use { folder in
            unsafe fstatat(folder, Self.unfinishedMark, &status, AT_SYMLINK_NOFOLLOW) == 0
        } == true && status.st_uid == geteuid()
    }

    /// Sets the final permissions and mtime of a new folder, once its content is written.
    func finishFolder(mode: mode_t?, modified: WallTime?) throws {
        try openFolder().use { folder in
            // This comes first, because it changes the mtime and needs the permission to write.
            _ = unsafe unlinkat(folder, Self.unfinishedMark, 0)
            if let modified, unsafe futimens(folder, modified.fileTimes) != 0 {
                throw TransferError(cannot: "set the modification time")
            }
            // FAT and some network file systems have no permissions to set.
            if let mode, mode & 0o700 != 0o700 { _ = fchmod(folder, mode & ~Self.creationMask) }
        }
    }

    /// Creates the root with any missing folders above it, or one new folder below the root.
    /// That folder gets `mode`, but stays writable for its owner.
    func createFolder(mode: mode_t? = nil) throws {
        guard names.isEmpty else {
            return try withParent { folder, name in
                guard unsafe mkdirat(folder, name, (mode ?? 0o777) | 0o700) == 0 else {
                    throw TransferError(cannot: "create the folder")
                }
            }
        }
        var path = root.hasLeadingSlash ? "/" : "."
        for name in root.pathComponents {
            path = Self.join(path, name)
            guard unsafe mkdir(path, 0o777) == 0 || errno == EEXIST else {
                throw TransferError(cannot: "create the folder")
            }
        }
    }

    // MARK: Resolving

    private func open(_ flags: Int32, orCannot operation: String) throws -> OwnedFileDescriptor {
        let flags = flags | O_RDONLY | O_CLOEXEC | O_NOCTTY | (names.isEmpty ? 0 : O_NOFOLLOW)
        return try withParent { folder, name in
            try OwnedFileDescriptor(unsafe openat(folder, name, flags), orCannot: operation)
        }
    }

    private func withParent<Result>(
        _ opened: OwnedFileDescriptor? = nil, _ body: (Int32, String) throws -> Result
    ) throws -> Result {
        guard let name = names.last else { return try body(AT_FDCWD, root) }
        return try (opened ?? parent.openFolder()).use { try body($0, name.text) }
    }

    /// Opens a deep folder with one call. Nil if that fails, as it does at a mount point.
    private func openAtOnce() -> OwnedFileDescriptor? {
        guard names.count > 1, let top = try? LocalPath(root: root).openFolder() else { return nil }
        let (path, flags) = (names.map(\.text).joined(separator: "/"), O_DIRECTORY | O_CLOEXEC)
        return try? top.use {
            try OwnedFileDescriptor(unsafe open_beneath($0, path, flags), orCannot: "open")
        }
    }
}
