/// Tells a vault's own files from plaintext, without a key.
package enum VaultContents {
    /// A folder that has both of these items is a vault.
    package static let marks = ["vault.cryptomator", "d"]

    /// Cryptomator leaves a note in a new vault, and names it in the user's language. Any other
    /// RTF file may be a user's document.
    private static let noteNames: Set<String> = [
        "BELANGRIJK.rtf", "Dôležité.rtf", "DŮLEŽITÉ.rtf", "FONTOS.rtf", "IMPORTANT.rtf",
        "IMPORTANTE.rtf", "MAHALAGA.rtf", "MUHIMU.rtf", "PENTING.rtf", "QUAN_TRONG.rft",
        "SVARĪGI.rtf", "VAZNA.rtf", "VAŽNO.rtf", "VIKTIG.rtf", "VIKTIGT.rtf", "WICHTIG.rtf",
        "ΣΗΜΑΝΤΙΚΟ.rtf", "ВАЖЛИВО.rtf", "ВАЖНО.rtf", "МӨҺИМ.rtf", "חשוב.rtf", "مهم.rtf",
        "مۇھىم.rtf", "هام.rtf", "গুরুত্বপূর্ণ.rtf", "โปรดอ่านข้อความนี้.rtf", "重要.rtf",
    ]

    /// Whether an item in a vault's top folder belongs to the vault: the ciphertext, the apps' test
    /// of the disk, a key file or its backup, or the note.
    package static func isOwnItem(named name: String) -> Bool {
        name == "d" || name == "c" || name.contains(".cryptomator") || noteNames.contains(name)
    }

    /// Whether a vault's client would create an item at this path below a vault. The additions of
    /// temporary files are allowed too, so that Cryptomator's apps work on a synced folder.
    package static func isCiphertext(_ names: [String]) -> Bool {
        // The apps test the disk in the folder `c`.
        guard let name = names.last, names[0] != "c" else { return true }
        return switch names.count {
        case 1: isOwnItem(named: name) || name.contains("IMPORTANT.rtf")
        case 2, 3:
            name.utf8.count == (names.count == 2 ? 2 : 30)
                && name.allSatisfy { ("A"..."Z").contains($0) || ("2"..."7").contains($0) }
        default: name.contains(".c9")
        }
    }
}
