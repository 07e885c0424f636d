internal import Synchronization

/// The latest commands of this node's control replica that were only logins. They have changed no
/// rights, so the cached owners of tokens outlast them.
package final class LoginRun: Sendable {
    /// The indexes of the last command that may have changed rights, and of the last command.
    private let indexes = Mutex((first: UInt64(0), last: UInt64(0)))

    package init() {}

    func note(_ index: UInt64, keepsRights: Bool) {
        indexes.withLock { $0 = (keepsRights ? $0.first : index, index) }
    }

    /// The index since which rights have been as they are at `index`.
    func start(endingAt index: UInt64) -> UInt64 {
        indexes.withLock { $0.last == index ? $0.first : index }
    }
}
