internal import Glibc
internal import World

extension FileError {
    /// Creates the error for a failed system call on `path`, from its `errno`.
    package init(_ operation: String, _ path: String, code: Int32) {
        self.init(
            kind: Kind(code: code), operation: operation, path: path, reason: systemReason(code))
    }
}

extension FileError.Kind {
    fileprivate init(code: Int32) {
        switch code {
        case ENOENT: self = .notFound
        case EEXIST: self = .exists
        case EACCES, EPERM: self = .notPermitted
        // EFBIG comes from a limit (`ulimit -f`), and is treated like a full disk.
        case ENOSPC, EDQUOT, EFBIG: self = .full
        case EIO, ENXIO, ENODEV: self = .inputOutput
        // "Needs cleaning" and "bad message": ext4, XFS and Btrfs report checksum failures this
        // way.
        case EUCLEAN, EBADMSG: self = .corrupt
        case EMFILE, ENFILE: self = .tooManyOpenFiles
        case EISDIR: self = .isFolder
        case ENOTDIR: self = .notFolder
        case ENOTEMPTY: self = .folderNotEmpty
        case EROFS: self = .readOnly
        default: self = .other(code: code)
        }
    }
}

/// Retries a call that a signal interrupted. Returns the error code if the call fails.
func retryingOnEINTR<Result: FixedWidthInteger & SignedInteger>(
    _ call: () -> Result
) -> (result: Result, code: Int32) {
    while true {
        let result = call()
        guard result < 0 else { return (result, 0) }
        let code = errno
        if code != EINTR { return (result, code) }
    }
}
