internal import Drive
package import Identity
internal import Schema
internal import World

/// Identifies a file or folder. It stays the same when the item is renamed or moved in its drive.
package struct ItemID: Hashable, Sendable, CustomStringConvertible {
    package let drive: DriveID
    package let number: UInt64

    package init(drive: DriveID, number: UInt64) {
        self.drive = drive
        self.number = number
    }

    package static func root(of drive: DriveID) -> ItemID {
        ItemID(drive: drive, number: WellKnownItem.root)
    }

    /// Parses the form of `description`, such as `9e3779b97f4a7c15-17`.
    package init?(_ text: String) {
        let (bytes, hyphen) = (text.utf8, UInt8(ascii: "-"))
        guard let middle = bytes.firstIndex(of: hyphen) else { return nil }
        let (first, second) = (bytes[..<middle], bytes[middle...].dropFirst())
        guard first.count <= 16, second.first != hyphen,
            let drive = UInt64(Substring(first), radix: 16), let number = UInt64(Substring(second))
        else { return nil }
        self.init(drive: DriveID(rawValue: drive), number: number)
    }

    package var description: String {
        var text = ShortText()
        text.append(hexadecimal: drive.rawValue)
        text.append("-")
        text.append(decimal: number)
        return text.string
    }

    var reference: ItemReference { ItemReference(number: number) }
}
