internal import CLinux
internal import Glibc
package import World

/// A folder of the operating system as a `FileSystem`. Paths can't escape the folder: absolute
/// paths and `..` are rejected. Symbolic links are followed, so that an operator can put a part of
/// the data on another disk.
package final class OSFileSystem: FileSystem {
    /// The path shown in error messages.
    private let root: String
    private let descriptor: Int32

    /// Opens an existing folder.
    package init(root: String) throws(FileError) {
        _ = fileSizeSignalsAreIgnored
        let (descriptor, code) = retryingOnEINTR {
            unsafe Glibc.open(root, O_DIRECTORY | O_CLOEXEC | O_RDONLY)
        }
        guard descriptor >= 0 else { throw FileError("open", root, code: code) }
        self.root = root
        self.descriptor = descriptor
    }

    deinit { Glibc.close(descriptor) }

    package func open(_ path: String, _ mode: OpenMode) throws(FileError) -> any File {
        try check(path, "open")
        var flags = O_CLOEXEC | (mode.isReadOnly ? O_RDONLY : O_RDWR)
        switch mode.existence {
        case .mustExist: break
        case .mustBeNew: flags |= O_CREAT | O_EXCL
        case .createIfMissing: flags |= O_CREAT
        }
        let full = fullPath(path)
        if mode.isDirect {
            let (file, code) = openOnce(path, flags | Int32(open_direct))
            if file >= 0 { return try SystemFile(descriptor: file, path: full, isDirect: true) }
            // Some file systems (tmpfs, overlays) don't support direct access. The same reads and
            // writes then go through the page cache.
            guard code == EINVAL else { throw FileError("open", full, code: code) }
            // Retry without O_EXCL, because the failed attempt may have created the file.
            flags &= ~O_EXCL
        }
        let (file, code) = openOnce(path, flags)
        guard file >= 0 else { throw FileError("open", full, code: code) }
        if !mode.readsAhead { posix_fadvise(file, 0, 0, POSIX_FADV_RANDOM) }
        return try SystemFile(descriptor: file, path: full, isDirect: false)
    }

    private func openOnce(_ path: String, _ flags: Int32) -> (Int32, Int32) {
        retryingOnEINTR { unsafe open_at(descriptor, path, flags, 0o600) }
    }

    package func makeFolder(_ path: String) throws(FileError) {
        try check(path, "create the folder")
        try done("create the folder", path) { unsafe mkdirat(descriptor, path, 0o700) }
    }

    package func list(_ folder: String) throws(FileError) -> [String] {
        try check(folder, "list")
        let opened = try openFolder(folder, "list")
        guard let stream = unsafe fdopendir(opened) else {
            let code = errno
            Glibc.close(opened)
            throw FileError("list", fullPath(folder), code: code)
        }
        defer { unsafe closedir(stream) }
        var names: [String] = []
        while true {
            // `readdir` returns nil both at the end and on an error, and only `errno` tells them
            // apart.
            errno = 0
            guard let entry = unsafe readdir(stream) else { break }
            let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) { field in
                unsafe field.withMemoryRebound(to: CChar.self, capacity: 256) { text in
                    unsafe String(cString: text)
                }
            }
            if name != "." && name != ".." { names.append(name) }
        }
        guard errno == 0 else { throw FileError("list", fullPath(folder), code: errno) }
        return names.sorted()
    }

    package func rename(_ source: String, to target: String) throws(FileError) {
        try check(source, "rename")
        try check(target, "rename to")
        try done("replace \(fullPath(target)) by renaming", source) {
            unsafe renameat(descriptor, source, descriptor, target)
        }
    }

    package func remove(_ path: String) throws(FileError) {
        try check(path, "remove")
        let (result, code) = retryingOnEINTR { unsafe unlinkat(descriptor, path, 0) }
        if result == 0 { return }
        guard code == EISDIR else { throw FileError("remove", fullPath(path), code: code) }
        try done("remove", path) { unsafe unlinkat(descriptor, path, AT_REMOVEDIR) }
    }

    package func syncFolder(_ path: String) throws(FileError) {
        try check(path, "sync the folder")
        let opened = try openFolder(path, "sync the folder")
        defer { Glibc.close(opened) }
        let (result, code) = retryingOnEINTR { fsync(opened) }
        guard result == 0 else { throw FileError("sync the folder", fullPath(path), code: code) }
    }

    package func byteCountFree() throws(FileError) -> Int {
        checkMayBlock()
        var numbers = statvfs()
        let (result, code) = retryingOnEINTR { unsafe fstatvfs(descriptor, &numbers) }
        guard result == 0 else { throw FileError("get the free space of", root, code: code) }
        // Use `f_bavail`, because `f_bfree` includes the blocks reserved for root.
        return Int(numbers.f_bavail) * Int(numbers.f_frsize)
    }

    // MARK: Paths

    /// A path is one or more names with `/` between them; "." is the root folder itself.
    private func check(_ path: String, _ operation: String) throws(FileError) {
        checkMayBlock()
        if path == "." { return }
        let names = path.split(separator: "/", omittingEmptySubsequences: false)
        let isInside = names.allSatisfy { !$0.isEmpty && $0 != "." && $0 != ".." }
        guard isInside && !path.utf8.contains(0) else {
            throw FileError(
                kind: .notPermitted, operation: operation, path: path,
                reason: "the path does not stay inside \(root)")
        }
    }

    private func fullPath(_ path: String) -> String {
        path == "." ? root : "\(root)/\(path)"
    }

    private func openFolder(_ path: String, _ operation: String) throws(FileError) -> Int32 {
        let (opened, code) = openOnce(path, O_DIRECTORY | O_CLOEXEC | O_RDONLY)
        guard opened >= 0 else { throw FileError(operation, fullPath(path), code: code) }
        return opened
    }

    private func done(
        _ operation: String, _ path: String, _ call: () -> Int32
    ) throws(FileError) {
        let (result, code) = retryingOnEINTR(call)
        guard result == 0 else { throw FileError(operation, fullPath(path), code: code) }
    }
}

/// File operations block, so using them on a loop that serves connections is a bug. This check
/// finds it without a slow disk.
func checkMayBlock() {
    precondition(EventLoop.current?.mayBlock ?? true, "file operations need a blocking lane")
}

/// Makes exceeding the file size limit an error, instead of a signal that kills the process.
private let fileSizeSignalsAreIgnored: Void = {
    signal(SIGXFSZ, SIG_IGN)
}()
