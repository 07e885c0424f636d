package import Identity
internal import Schema
package import World

/// One entry of a change feed or of an activity log, as one caller sees it.
package struct ItemChange: Sendable {
    package enum Kind: Sendable {
        case created
        /// The file has a new version.
        case updated
        case moved
        case metadataChanged
        case trashed
        case restored
        /// The item was deleted permanently, or the caller has lost access to it.
        case deleted
        /// Access to the item has changed. The item may be new to the caller.
        case shared
        case commented
        /// The changes of a shared drive can't be listed one by one. The item is the drive's root.
        case rescan
    }

    package let kind: Kind
    package let item: ItemID
    package var parent: ItemID?
    /// The item's name. Empty if the caller can't see the item.
    package var name = ""
    /// The path from the topmost folder that the caller can see.
    package var path: String?
    package var version: UInt64?
    package let time: WallTime
    package var user = AccountID.guest
}

extension ItemChange {
    init(_ change: Change, in drive: DriveID) {
        let row = change.change
        self.init(
            kind: Kind(row.kind), item: ItemID(drive: drive, number: row.item),
            parent: row.parent == 0 ? nil : ItemID(drive: drive, number: row.parent),
            name: row.name, path: change.path.map { "/" + $0 }, version: row.version,
            time: WallTime(stored: row.time), user: AccountID(rawValue: row.user))
    }
}

extension ItemChange.Kind {
    fileprivate init(_ stored: ChangeKind) {
        self =
            switch stored {
            case .created: .created
            case .moved: .moved
            case .content: .updated
            case .details: .metadataChanged
            case .trashed: .trashed
            case .restored: .restored
            case .deleted: .deleted
            case .access: .shared
            case .commented: .commented
            }
    }
}

package struct ChangesRequest: Sendable {
    package enum Start: Sendable {
        /// Returns no changes, only the current cursor.
        case now
        case beginning
        /// Starts the feed at this time. Some earlier changes may be returned too.
        case time(WallTime)
        case cursor(String)
    }

    package var start: Start
    /// The drive whose feed is read. Nil means the caller's own drive and all items shared with the
    /// caller.
    package var drive: DriveID?
    /// The requesting sync device. Its own changes are left out, and its position in the feed is
    /// recorded.
    package var device: UInt64?
    package var limit: Int

    package init(from start: Start, drive: DriveID? = nil, device: UInt64? = nil, limit: Int = 500)
    {
        self.start = start
        self.drive = drive
        self.device = device
        self.limit = limit
    }
}

/// A page of a change feed. Changes within a drive are in order, but changes of different drives
/// are not.
package struct ChangePage: Sendable {
    package let changes: [ItemChange]
    package let cursor: String
    package let hasMore: Bool
    /// More drives are shared with the caller than one cursor can follow.
    package let isPartial: Bool
    /// The seconds that the client should pause before its next long poll.
    package internal(set) var backoff = 0
}
