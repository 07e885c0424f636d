internal import Drive
internal import Identity
internal import Schema

/// A file or folder in a user's tree. The tree has the user's drive at its root, and the items that
/// others share in the read-only folder "Shared with me".
package struct TreeEntry: Sendable {
    package enum Place: Sendable {
        case root
        /// The item is in the user's own drive.
        case own
        /// The folder "Shared with me", which no drive stores.
        case sharedWithMe
        /// A child of "Shared with me". It can't be renamed, moved or deleted there.
        case share
        case insideShare

        /// The place of a folder's children.
        var below: Place {
            switch self {
            case .root, .own: .own
            case .sharedWithMe: .share
            case .share, .insideShare: .insideShare
            }
        }
    }

    /// The item, under the name that it has in the tree.
    package internal(set) var item: Item
    package let role: Role
    /// A file's tag changes with its content, and a folder's with anything below it.
    package internal(set) var tag: EntityTag
    package let place: Place
    /// Empty unless `TreeDetails.properties` was requested.
    package let properties: [ItemProperty]
    /// The size of a file, or of all files below a folder. A folder has a size only if
    /// `TreeDetails.folderSizes` was requested, and it was cheap enough to find.
    package internal(set) var byteCount: UInt64?

    /// False if the item and its children certainly have no locks.
    package var mayBeLocked: Bool { item.mayBeLocked }

    init(_ found: BrowsedItem, in drive: DriveID, at place: Place, named name: String? = nil) {
        var info = found.info
        if let name { info.name = name }
        item = Item(info, in: drive)
        role = Role(found.role)
        tag = EntityTag(info.entry.tag(stamp: found.stamp))
        self.place = place
        properties = found.properties.map { ItemProperty(name: $0.name, value: $0.value) }
        byteCount = item.file?.byteCount
    }
}

/// A value that a client stores with an item. The server doesn't interpret it.
package struct ItemProperty: Equatable, Sendable {
    package static let nameByteCountMax = 124
    package static let valueByteCountMax = 1 << 10
    package static let countMax = 64

    package var name: String
    package var value: String

    package init(name: String, value: String) {
        self.name = name
        self.value = value
    }
}

/// The optional parts of a `TreeEntry`, which cost extra reads.
package struct TreeDetails: OptionSet, Sendable {
    package let rawValue: Int

    package static let properties = TreeDetails(rawValue: 1)
    package static let folderSizes = TreeDetails(rawValue: 2)

    package init(rawValue: Int) { self.rawValue = rawValue }
}
