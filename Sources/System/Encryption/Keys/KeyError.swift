internal import Crypto
package import World

/// Why a key or a keyring can't be used or changed. No message contains a secret.
package enum KeyError: Error, Equatable, Sendable, CustomStringConvertible {
    case notAnUnlockKey
    case mistypedUnlockKey
    /// The key is well-formed, but the keyring doesn't know it.
    case wrongKey(KeyID, expected: [KeyID])
    case damagedKeyring
    case unknownVersion(UInt8)
    case tooManyUnlockKeys
    case lastUnlockKey
    /// A new data key must be wrapped by these unlock keys too.
    case missingUnlockKeys([KeyID])
    case tooManyDataKeys
    case file(FileError)
    case library(String)

    static func catching<Result>(_ body: () throws(CryptoError) -> Result) throws(KeyError)
        -> Result
    {
        do { return try body() } catch {
            throw error == .notAuthentic ? .damagedKeyring : .library(error.description)
        }
    }

    package var description: String {
        func list(_ ids: [KeyID]) -> String { ids.map(\.description).joined(separator: ", ") }
        return switch self {
        case .notAnUnlockKey:
            "this is not an unlock key: a key starts with cairn-key-1-, and `cairn admin key create` makes one"
        case .mistypedUnlockKey:
            "the unlock key is incomplete or has a typo; compare it with your other copy"
        case .wrongKey(let id, let expected):
            "wrong key: \(id) is not among the unlock keys (\(list(expected))); use one of those"
        case .damagedKeyring:
            "the keyring is damaged; restore it from a copy"
        case .unknownVersion(let version):
            "the keyring has version \(version); use the newer cairn that wrote it"
        case .tooManyUnlockKeys:
            "there are \(Keyring.unlockKeyCountMax) unlock keys already; remove one first"
        case .lastUnlockKey:
            "this is the only unlock key; add another one first"
        case .missingUnlockKeys(let ids):
            "renewing needs every unlock key; give or remove these too: \(list(ids))"
        case .tooManyDataKeys:
            "too many older data keys are still in use; wait until the conversion has finished"
        case .file(let error): error.description
        case .library(let reason): reason
        }
    }
}
