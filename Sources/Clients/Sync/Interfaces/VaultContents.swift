/// Tells a vault's own files from plaintext, without a key.
package enum VaultContents {
    /// A folder that has both of these items is a vault.
    package static let marks = ["vault.cryptomator", "d"]

    /// Whether a vault's client would create an item at this path below a vault. The additions of
    /// temporary files are allowed too, so that Cryptomator's apps work on a synced folder.
    package static func isCiphertext(_ names: [String]) -> Bool {
        // The apps test the disk in the folder `c`.
        guard let name = names.last, names[0] != "c" else { return true }
        return switch names.count {
        case 1: name == "d" || name.contains(".cryptomator") || name.contains("IMPORTANT.rtf")
        case 2, 3:
            name.utf8.count == (names.count == 2 ? 2 : 30)
                && name.allSatisfy { ("A"..."Z").contains($0) || ("2"..."7").contains($0) }
        default: name.contains(".c9")
        }
    }
}
