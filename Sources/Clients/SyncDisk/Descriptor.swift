internal import CLinuxFiles
internal import Descriptors
internal import Glibc
internal import Reconcile
package import Sync
internal import World

/// An open file or folder in a synced folder. Names are bytes that end in NUL.
typealias Descriptor = OwnedDescriptor<FolderError>

extension Descriptor {
    func status(of name: [CChar] = [0]) throws(FolderError) -> statx {
        var status = statx()
        try call { unsafe status_at($0, name, &status) }
        return status
    }

    /// Opens one name in this folder, which must not be a symbolic link unless `flags` has `O_PATH`.
    func open(_ name: [CChar], _ flags: Int32) throws(FolderError) -> Descriptor {
        let flags = flags | O_NOFOLLOW | O_CLOEXEC | O_NOCTTY
        return try Descriptor(call { unsafe openat($0, name, flags, 0o600) })
    }

    /// A path for calls that take no descriptor. It doesn't exist if /proc isn't mounted.
    static func path(of number: Int32) -> String { "/proc/self/fd/\(number)" }
}

extension Descriptor: FolderFile {
    package func status() throws(FolderError) -> LocalStatus { LocalStatus(try status(of: [0])) }

    package func read(at offset: Int, count: Int) throws(FolderError) -> [UInt8] {
        try read(count, at: offset)
    }
}

/// A file that is open for writing. The disk stores large writes while more are still arriving, so
/// the final `fsync` of a download is short.
final class WritableFile: FolderFile {
    private let file: Descriptor

    init(_ file: Descriptor) { self.file = file }

    func status() throws(FolderError) -> LocalStatus { try file.status() }

    func read(at offset: Int, count: Int) throws(FolderError) -> [UInt8] {
        try file.read(at: offset, count: count)
    }

    func write(_ bytes: [UInt8], at offset: Int) throws(FolderError) {
        try file.write(bytes, at: offset)
        guard bytes.count >= SyncLimits.smallByteCountMax else { return }
        file.use { start_writeback($0, offset, bytes.count) }
    }

    func truncate(to byteCount: Int) throws(FolderError) { try file.truncate(to: byteCount) }
}

/// The bytes as a C string.
func terminated(_ bytes: some Collection<UInt8>) -> [CChar] {
    var text: [CChar] = []
    text.reserveCapacity(bytes.count + 1)
    for byte in bytes { text.append(CChar(truncatingIfNeeded: byte)) }
    text.append(0)
    return text
}

extension statx {
    var device: UInt64 { UInt64(stx_dev_major) << 32 | UInt64(stx_dev_minor) }

    var kind: SyncItem.Kind? {
        switch mode_t(stx_mode) & 0o170000 {
        case 0o100000: .file
        case 0o040000: .folder
        case 0o120000: .symlink
        default: nil
        }
    }

    var identity: FileIdentity {
        let hasBirthTime = stx_mask & UInt32(STATX_BTIME) != 0
        return FileIdentity(
            inode: stx_ino, birthTime: WallTime(hasBirthTime ? stx_btime : statx_timestamp()))
    }

    /// Whether the item is the top of another mount than `device`. So is a btrfs subvolume, whose
    /// inode numbers repeat those outside. Only the devices of folders are compared, because on
    /// overlayfs a file has its layer's device.
    func isMountPoint(on device: UInt64) -> Bool {
        stx_attributes & UInt64(STATX_ATTR_MOUNT_ROOT) != 0
            || kind == .folder && self.device != device
    }
}

extension LocalStatus {
    init(_ status: statx) {
        self.init(
            kind: status.kind, identity: status.identity, byteCount: Int(clamping: status.stx_size),
            mode: status.stx_mode & 0o777, modified: WallTime(status.stx_mtime),
            changeTime: WallTime(status.stx_ctime))
    }

    /// The status of an item in a folder that is on `device`.
    init(_ status: statx, on device: UInt64) {
        self.init(status)
        isMountPoint = status.isMountPoint(on: device)
        if isMountPoint { kind = nil }
    }
}

extension WallTime {
    /// Clamps the time to the range that the cluster stores.
    fileprivate init(_ time: statx_timestamp) {
        let seconds = min(max(0, time.tv_sec), Int64.max / 1_000_000_000 - 2)
        let fraction = seconds == time.tv_sec ? min(time.tv_nsec, 999_999_999) : 0
        self.init(nanosecondsSince1970: seconds * 1_000_000_000 + Int64(fraction))
    }
}

extension FolderError: SystemCallError {
    package init(code: Int32, cannot operation: String) { self.init(code: code) }

    init(code: Int32) {
        let kind: Kind =
            switch code {
            case ENOENT: .notFound
            case EEXIST: .exists
            case ENOTEMPTY: .notEmpty
            case ELOOP, ENOTDIR, EISDIR, EXDEV: .wrongKind
            case EACCES, EPERM, EROFS: .denied
            case ENOSPC, EDQUOT, EFBIG: .noSpace
            case ENAMETOOLONG, EILSEQ: .badName
            case ENOSYS, EOPNOTSUPP: .unsupported
            default: .other
            }
        self.init(kind, unsafe String(cString: strerror(code)))
    }

    /// The error of a call that creates a name. FAT and SMB refuse characters with `EINVAL`.
    var asNameError: FolderError {
        self == FolderError(code: EINVAL) ? FolderError(.badName, description) : self
    }
}
