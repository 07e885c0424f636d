internal import CLinuxFiles
internal import Glibc
internal import Reconcile
internal import Sync
internal import World

/// An open file or folder, closed with the last reference. Names are bytes that end in NUL.
final class Descriptor {
    private let number: Int32

    /// Takes the result of a system call that returns a descriptor.
    init(_ number: Int32) throws(FolderError) {
        guard number >= 0 else { throw FolderError(code: errno) }
        self.number = number
    }

    deinit { close(number) }

    /// Keeps the descriptor open while `body` uses its number.
    func use<Result>(_ body: (Int32) -> Result) -> Result {
        defer { withExtendedLifetime(self) {} }
        return body(number)
    }

    /// Runs a system call that returns a negative number on failure, and repeats it after a signal.
    @discardableResult
    func call<Result: BinaryInteger>(_ body: (Int32) -> Result) throws(FolderError) -> Result {
        while true {
            let result = use(body)
            if result >= 0 { return result }
            guard errno == EINTR else { throw FolderError(code: errno) }
        }
    }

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
    func status() throws(FolderError) -> LocalStatus { LocalStatus(try status(of: [0])) }

    func read(at offset: Int, count: Int) throws(FolderError) -> [UInt8] {
        var failure: FolderError?
        let bytes = unsafe [UInt8](unsafeUninitializedCapacity: count) { buffer, done in
            while done < count, failure == nil {
                let start = unsafe buffer.baseAddress?.advanced(by: done)
                let result = use { unsafe pread($0, start, count - done, offset + done) }
                if result == 0 { break }
                if result > 0 {
                    done += result
                } else if errno != EINTR {
                    failure = FolderError(code: errno)
                }
            }
        }
        if let failure { throw failure }
        return bytes
    }

    func write(_ bytes: [UInt8], at offset: Int) throws(FolderError) {
        var done = 0
        while done < bytes.count {
            let count = try call { number in
                unsafe bytes[done...].withUnsafeBytes {
                    unsafe pwrite(number, $0.baseAddress, $0.count, offset + done)
                }
            }
            guard count > 0 else { throw FolderError(code: EIO) }
            done += count
        }
    }

    func truncate(to byteCount: Int) throws(FolderError) { try call { ftruncate($0, byteCount) } }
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
        if status.isMountPoint(on: device) { kind = nil }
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

extension FolderError {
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
