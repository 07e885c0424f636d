internal import Glibc
package import World

/// An exclusive lock on a folder. Other processes can't take it while this object lives. The kernel
/// releases the lock when the process ends for any reason.
package final class FolderLock: Sendable {
    private let descriptor: Int32

    /// Takes the lock. Creates the folder if it is missing; its parent has to exist. This call
    /// blocks.
    package init(folder: String) throws(FileError) {
        if unsafe mkdir(folder, 0o700) != 0, errno != EEXIST {
            throw FileError("create the folder", folder, code: errno)
        }
        let path = folder + "/LOCK"
        descriptor = unsafe open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw FileError("open", path, code: errno)
        }
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            // The descriptor needn't be closed here, because `deinit` closes it.
            let code = errno
            guard code == EWOULDBLOCK else {
                throw FileError("lock", path, code: code)
            }
            throw FileError(
                kind: .other(code: code), operation: "lock", path: path,
                reason: "another process uses this folder; stop it, or choose another folder")
        }
    }

    /// Whether locking failed because another process holds the lock, and may release it later.
    package static func isTaken(_ error: FileError) -> Bool {
        error.kind == .other(code: EWOULDBLOCK)
    }

    deinit {
        close(descriptor)
    }
}
