internal import Descriptors
internal import CLinux
internal import CLinuxFiles
internal import Glibc
internal import Sync

/// The folder on the local disk that holds content, in sparse files that are named by number.
final class CacheFolder: Sendable {
    /// Beyond this many files, syncing the whole file system is faster than syncing each.
    private static let separateSyncCountMax = 16

    let path: String
    /// Content leaves this much of the disk free, so that the databases can still be written.
    let floorByteCount: Int
    private let folder: Descriptor
    private var reservePath: String { path + ".reserve" }

    init(path: String) throws {
        if unsafe mkdir(path, 0o700) != 0, errno != EEXIST { throw Errno(errno) }
        self.path = path
        folder = try Descriptor(path, flags: O_RDONLY | O_DIRECTORY)
        floorByteCount = try SyncLimits.floorByteCount(ofDisk: Self.space(of: folder).byteCount)
    }

    func open(_ number: Int64, creating: Bool) throws -> Descriptor {
        try Descriptor("\(path)/\(number)", flags: O_RDWR | (creating ? O_CREAT : 0))
    }

    func remove(_ number: Int64) { _ = folder.use { unsafe unlinkat($0, "\(number)", 0) } }

    /// The size of each file, by its number.
    func sizes() throws -> [Int64: Int] {
        guard let stream = unsafe opendir(path) else { throw Errno(errno) }
        defer { unsafe closedir(stream) }
        var sizes: [Int64: Int] = [:]
        while true {
            errno = 0
            guard let entry = unsafe readdir(stream) else { break }
            let start = unsafe UnsafeRawPointer(entry.pointer(to: \.d_name)!)
            let name = unsafe String(cString: start.assumingMemoryBound(to: CChar.self))
            guard let number = Int64(name) else { continue }
            var status = stat()
            try folder.call { unsafe fstatat($0, name, &status, 0) }
            sizes[number] = status.st_size
        }
        guard errno == 0 else { throw Errno(errno) }
        return sizes
    }

    /// Makes the content and the names of files durable. Missing files are skipped.
    func sync(_ numbers: [Int64]) throws {
        guard !numbers.isEmpty else { return }
        if numbers.count > Self.separateSyncCountMax, folder.use({ has_reliable_sync($0) }) != 0 {
            try folder.call { sync_file_system($0) }
            return
        }
        for number in numbers {
            do {
                try open(number, creating: false).sync()
            } catch let error as Errno where error.code == ENOENT {}
        }
        try folder.call { fsync($0) }
    }

    func space() throws -> DiskSpace { try Self.space(of: folder) }

    /// The free space above the floor, which may be negative. Some file systems report no size.
    func spareByteCount() throws -> Int {
        try floorByteCount == 0 ? .max / 2 : space().freeByteCount - floorByteCount
    }

    func checkSpace(for byteCount: Int) throws {
        guard try byteCount <= 0 || byteCount <= spareByteCount() else { throw Errno(ENOSPC) }
    }

    /// Sets space aside, because other programs may fill the disk, and the table must be written
    /// before content can be freed.
    func makeReserve() throws {
        let byteCount = min(floorByteCount, 16 << 20)
        guard unsafe access(reservePath, F_OK) != 0, try spareByteCount() >= 2 * byteCount else {
            return
        }
        let file = try Descriptor(reservePath, flags: O_WRONLY | O_CREAT)
        if file.use({ posix_fallocate($0, 0, byteCount) }) != 0 { releaseReserve() }
    }

    func releaseReserve() { unsafe unlink(reservePath) }

    private static func space(of folder: Descriptor) throws -> DiskSpace {
        var status = statvfs()
        try folder.call { unsafe fstatvfs($0, &status) }
        return DiskSpace(
            byteCount: Int(status.f_blocks * status.f_frsize),
            freeByteCount: Int(status.f_bavail * status.f_frsize))
    }
}

package struct DiskSpace: Sendable {
    package var byteCount: Int
    package var freeByteCount: Int
}
