internal import Glibc
internal import World

/// The result of `stat`. Any write to a file changes its status.
struct FileStatus: Equatable, Sendable {
    enum Kind: Sendable {
        case file
        case folder
        case symbolicLink
        /// A pipe or a character device.
        case stream
        /// A socket or a block device.
        case other

        var noun: String {
            switch self {
            case .file: "a file"
            case .folder: "a folder"
            case .symbolicLink: "a symbolic link"
            case .stream, .other: "a pipe, socket or device"
            }
        }
    }

    /// Hard links to one file have the same identity.
    struct Identity: Hashable, Sendable {
        let device: UInt64
        let inode: UInt64
    }

    let kind: Kind
    let identity: Identity
    var byteCount: Int
    /// The mtime, clamped to the range that the cluster stores.
    let modified: WallTime
    /// The ctime. Programs can set the mtime back, but not this time.
    let changed: WallTime
    let permissions: mode_t
    let owner: uid_t
    let linkCount: Int

    init(_ status: stat) {
        kind =
            switch status.st_mode & S_IFMT {
            case S_IFREG: .file
            case S_IFDIR: .folder
            case S_IFLNK: .symbolicLink
            case S_IFIFO, S_IFCHR: .stream
            default: .other
            }
        identity = Identity(device: UInt64(status.st_dev), inode: UInt64(status.st_ino))
        byteCount = Int(status.st_size)
        modified = WallTime(clamping: status.st_mtim)
        changed = WallTime(clamping: status.st_ctim)
        permissions = status.st_mode & 0o777
        owner = status.st_uid
        linkCount = Int(status.st_nlink)
    }
}

extension WallTime {
    fileprivate init(clamping time: timespec) {
        let seconds = min(max(0, time.tv_sec), Int.max / 1_000_000_000 - 1)
        let fraction = seconds == time.tv_sec ? time.tv_nsec : 0
        self.init(nanosecondsSince1970: Int64(seconds * 1_000_000_000 + fraction))
    }

    /// The access and modification times for `futimens`, both set to this time.
    var fileTimes: [timespec] {
        let (seconds, fraction) = Int(nanosecondsSince1970).quotientAndRemainder(
            dividingBy: 1_000_000_000)
        return Array(repeating: timespec(tv_sec: seconds, tv_nsec: fraction), count: 2)
    }

    /// Whether the time may come from a file system or an archive that stores only seconds.
    var isWholeSecond: Bool { nanosecondsSince1970 % 1_000_000_000 == 0 }
}
