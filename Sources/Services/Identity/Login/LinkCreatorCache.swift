internal import Replication
internal import Schema
internal import Synchronization

/// The accounts that have created recently used links. Like `TokenCache`, it is valid for only one
/// version of the control group's state.
final class LinkCreatorCache: Sendable {
    struct Contents {
        var version: StateVersion?
        var accounts: [UInt64: AccountAnswer] = [:]
    }

    private static let countMax = 64
    private let state = Mutex(Contents())

    var contents: Contents { state.withLock { $0 } }

    func add(_ creator: AccountAnswer, at version: StateVersion) {
        state.withLock {
            if $0.version != version || $0.accounts.count >= Self.countMax {
                $0 = Contents(version: version)
            }
            $0.accounts[creator.account.account] = creator
        }
    }
}
