internal import Caches
internal import Crypto
internal import Synchronization

/// The signing keys of recent requests, each of which takes five HMACs to derive.
///
/// A signing key never changes, and says nothing about whether its access key is still valid. Only
/// keys that have verified a signature are stored, so guessing can't displace them.
package final class SigningKeyCache: Sendable {
    private let keys = Mutex(BoundedCache<String, SecretBytes>(sizeMax: 4_096))

    package init() {}

    subscript(name: String) -> SecretBytes? { keys.withLock { $0[name] } }
    func store(_ key: SecretBytes, as name: String) { keys.withLock { $0[name] = key } }
}
