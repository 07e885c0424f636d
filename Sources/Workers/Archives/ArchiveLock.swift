internal import Platform
internal import Synchronization

/// Keeps other writers out of an archive, until `release` or the end of this object.
package final class ArchiveLock: Sendable {
    enum Held {
        case folder(FolderLock)
        case bucket(S3Lock)
    }

    private let held: Mutex<Held?>

    init(_ held: Held?) {
        self.held = Mutex(held)
    }

    deinit { release() }

    /// This call blocks. If a process ends without it, a bucket stays locked for a few minutes.
    package func release() {
        if case .bucket(let lock) = held.withLock({ $0.take() }) { lock.release() }
    }
}
