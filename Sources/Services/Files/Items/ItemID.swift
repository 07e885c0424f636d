internal import Drive
package import Identity
internal import Schema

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
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 2, parts[0].count <= 16, let drive = UInt64(parts[0], radix: 16),
            let number = UInt64(parts[1])
        else { return nil }
        self.init(drive: DriveID(rawValue: drive), number: number)
    }

    package var description: String { "\(drive)-\(number)" }

    var reference: ItemReference { ItemReference(number: number) }
}
