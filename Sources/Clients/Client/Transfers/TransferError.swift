internal import Descriptors
internal import Glibc

/// Why one file or folder was not transferred. The text follows the file's path in a message.
struct TransferError: SystemCallError, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }

    /// Describes the system call that has just failed.
    init(cannot operation: String) { self.init(code: errno, cannot: operation) }

    init(code: Int32, cannot operation: String) {
        let advice =
            switch code {
            case EACCES, EPERM: "; check the permissions"
            case ENOSPC, EDQUOT: "; free some space on that disk"
            case EMFILE: "; use fewer --connections, or raise `ulimit -n`"
            case EIO: "; check the disk"
            default: ""
            }
        let reason = unsafe String(cString: strerror(code))
        description = "cannot \(operation): \(reason)\(advice)"
    }
}
