/// Why a vault, or something in it, can't be read.
package enum VaultError: Error, Equatable, Sendable, CustomStringConvertible {
    case wrongPassphrase
    /// The vault uses something other than format 8 with SIV_GCM and a passphrase.
    case unsupported(String)
    case damaged(String)

    package var description: String {
        switch self {
        case .wrongPassphrase: "the passphrase is wrong"
        case .unsupported(let what):
            "the vault has \(what); only Cryptomator's format 8 with SIV_GCM and a passphrase "
                + "is supported"
        case .damaged(let what):
            "\(what), so it was damaged or tampered with; restore it from an earlier version or "
                + "a backup"
        }
    }
}
