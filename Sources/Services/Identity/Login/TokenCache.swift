internal import Caches
internal import Replication
internal import Schema
internal import Synchronization

/// The accounts of recently used tokens, which saves a query of the control group for each request.
///
/// 1. An entry is valid until the control group applies anything but a login. Each request learns
///    of that from a read barrier, so revocation is never late.
/// 2. Only valid tokens are stored, by their hash, so guessing can't displace them.
final class TokenCache: Sendable {
    final class Entry: Sendable {
        let version: StateVersion
        /// The token's owner, without the details of any request.
        let caller: Caller
        let expires: UInt64?

        init(_ caller: Caller, expires: UInt64?, at version: StateVersion) {
            self.caller = caller
            self.expires = expires
            self.version = version
        }

        /// The memory that the entry takes, in units of about 512 bytes.
        fileprivate var weight: Int { 1 + caller.actor.groups.count / 16 }
    }

    private let entries = Mutex(BoundedCache<FixedBytes<32>, Entry>(sizeMax: 8_192) { $0.weight })

    subscript(hash: FixedBytes<32>) -> Entry? { entries.withLock { $0[hash] } }

    /// Stores an entry, or removes the token.
    func set(_ entry: Entry?, for hash: FixedBytes<32>) { entries.withLock { $0[hash] = entry } }
}
