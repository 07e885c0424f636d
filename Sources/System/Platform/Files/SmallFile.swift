internal import Glibc
package import World

/// Reads and writes small files whole, at any path. Examples are certificates, and a program's own
/// records beside its data.
package enum SmallFile {
    private static let byteCountMax = 1 << 20

    /// Reads the file at an absolute or relative path. This call blocks.
    package static func text(at path: String) throws(FileError) -> String {
        String(decoding: try bytes(at: path), as: UTF8.self)
    }

    package static func bytes(at path: String) throws(FileError) -> [UInt8] {
        checkMayBlock()
        guard let file = unsafe fopen(path, "re") else {
            throw FileError("read", path, code: errno)
        }
        defer { unsafe fclose(file) }
        var bytes = [UInt8](repeating: 0, count: byteCountMax)
        let count = unsafe fread(&bytes, 1, bytes.count, file)
        guard unsafe ferror(file) == 0 else { throw FileError("read", path, code: errno) }
        guard count < byteCountMax else {
            throw FileError("read", path, code: EFBIG)
        }
        return Array(bytes[..<count])
    }

    /// Atomically replaces the content of a file. Only its owner can read the file, unless
    /// `isWorldReadable`. This call blocks until the file is durable.
    package static func write(
        _ text: String, to path: String, isWorldReadable: Bool = false
    ) throws(FileError) {
        try write(bytes: Array(text.utf8), to: path, isWorldReadable: isWorldReadable)
    }

    package static func write(bytes: [UInt8], to path: String, isWorldReadable: Bool = false)
        throws(FileError)
    {
        checkMayBlock()
        let draft = path + ".new"
        let mode: mode_t = isWorldReadable ? 0o644 : 0o600
        let file = unsafe open(draft, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, mode)
        guard file >= 0 else { throw FileError("write", draft, code: errno) }
        defer { close(file) }
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = unsafe rest.withUnsafeBytes { bytes in
                unsafe Glibc.write(file, bytes.baseAddress, bytes.count)
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw FileError("write", draft, code: errno) }
            rest = rest.dropFirst(count)
        }
        guard fsync(file) == 0 else { throw FileError("sync", draft, code: errno) }
        guard unsafe Glibc.rename(draft, path) == 0 else {
            throw FileError("write", path, code: errno)
        }
        try sync(folderOf: path)
    }

    private static func sync(folderOf path: String) throws(FileError) {
        let above = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
        let folder = unsafe open(above.isEmpty ? "/" : above, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard folder >= 0 else { throw FileError("sync", above, code: errno) }
        defer { close(folder) }
        guard fsync(folder) == 0 else { throw FileError("sync", above, code: errno) }
    }

    /// Renames a file or folder, possibly into another folder. Only the source folder is synced.
    /// This call blocks.
    package static func rename(_ path: String, to new: String) throws(FileError) {
        checkMayBlock()
        guard unsafe Glibc.rename(path, new) == 0 else {
            throw FileError("rename", path, code: errno)
        }
        try sync(folderOf: path)
    }

    /// Returns the sorted names in a folder. This call blocks.
    package static func names(in folder: String) throws(FileError) -> [String] {
        try OSFileSystem(root: folder).list(".")
    }

    /// Creates a folder if it doesn't exist. Only its owner can enter it, unless `isWorldReadable`. This
    /// call blocks.
    package static func makeFolder(_ path: String, isWorldReadable: Bool = false) throws(FileError)
    {
        guard unsafe mkdir(path, isWorldReadable ? 0o755 : 0o700) == 0 || errno == EEXIST else {
            throw FileError("create the folder", path, code: errno)
        }
    }
}
