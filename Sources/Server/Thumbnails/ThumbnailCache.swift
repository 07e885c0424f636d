internal import Glibc
internal import Platform
internal import World

/// A disk cache of thumbnails with two generations, each in a folder. New entries go into the young
/// generation. When that is full, the old generation is emptied and the two swap. A hit in the old
/// generation is promoted.
actor ThumbnailCache {
    private static let byteCountMaxOfEach = 512 << 20
    private let folders: [String]
    private let lane: any Lane
    private var byteCount: Int

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    /// A full disk disables thumbnails, but nothing else. The executor `lane` must allow blocking.
    init(in folder: String, on lane: any Lane) {
        let folders = ["\(folder)/new", "\(folder)/old"]
        self.folders = folders
        self.lane = lane
        for path in [folder] + folders { try? SmallFile.makeFolder(path) }
        // Remove leftovers from a crash.
        for name in (try? SmallFile.names(in: folder)) ?? [] where name.hasPrefix("work-") {
            Self.remove("\(folder)/\(name)")
        }
        byteCount = ((try? SmallFile.names(in: folders[0])) ?? []).reduce(0) { sum, name in
            var status = stat()
            let isFound = unsafe stat("\(folders[0])/\(name)", &status) == 0
            return sum + (isFound ? Int(status.st_size) : 0)
        }
    }

    func thumbnail(_ name: String) -> [UInt8]? {
        if let bytes = Self.bytes(of: "\(folders[0])/\(name)") { return bytes }
        guard let bytes = Self.bytes(of: "\(folders[1])/\(name)") else { return nil }
        put(bytes, name)
        return bytes
    }

    /// Stores a thumbnail. If the disk is full, the thumbnail is rendered again next time.
    func put(_ bytes: [UInt8], _ name: String) {
        byteCount += bytes.count
        if byteCount > Self.byteCountMaxOfEach {
            byteCount = bytes.count
            Self.remove(folders[1])
            _ = unsafe rename(folders[0], folders[1])
            try? SmallFile.makeFolder(folders[0])
        }
        let path = "\(folders[0])/\(name)"
        let file = unsafe open(path + ".part", O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard file >= 0 else { return }
        let count = unsafe bytes.withUnsafeBytes { unsafe write(file, $0.baseAddress, $0.count) }
        close(file)
        if count == bytes.count { _ = unsafe rename(path + ".part", path) }
    }

    /// Removes a folder and the files in it.
    static func remove(_ folder: String) {
        for name in (try? SmallFile.names(in: folder)) ?? [] {
            _ = unsafe unlink("\(folder)/\(name)")
        }
        _ = unsafe rmdir(folder)
    }

    /// Reads a regular file of a thumbnail's size. A sandboxed program may have made the file, so it
    /// may be anything else, such as a symbolic link to a key.
    static func bytes(of path: String) -> [UInt8]? {
        let file = unsafe open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK)
        guard file >= 0 else { return nil }
        defer { close(file) }
        var status = stat()
        guard unsafe fstat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            1...Thumbnails.byteCountMax ~= Int(status.st_size)
        else { return nil }
        let size = Int(status.st_size)
        let bytes = unsafe [UInt8](unsafeUninitializedCapacity: size) { room, count in
            count = max(0, unsafe pread(file, room.baseAddress, size, 0))
        }
        return bytes.count == size ? bytes : nil
    }
}
