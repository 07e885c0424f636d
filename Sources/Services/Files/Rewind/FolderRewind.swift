internal import Identity
internal import Schema
package import World

/// A rewind of a folder: its plan, its progress or its result.
package struct FolderRewind: Sendable {
    package enum State: Sendable { case planning, ready, running, done, cancelled, failed }

    package let id: UInt64
    package let state: State
    package let time: WallTime
    package let created: WallTime
    /// The last moment before the rewind's first change. Rewinding to it undoes the rewind.
    package let undoTime: WallTime?
    package let restoredCount, revertedCount, movedCount, trashedCount, skippedCount: Int
    package let doneCount: Int

    init(_ row: RewindRow?) throws {
        guard let row else { throw ServiceError.unexpectedAnswer }
        id = row.number
        state =
            switch row.phase {
            case .planning: .planning
            case .ready: .ready
            case .restoring, .movingOut, .trashing: .running
            case .done: .done
            case .cancelled, .expired: .cancelled
            case .failed: .failed
            }
        time = WallTime(stored: row.target.time)
        created = WallTime(stored: row.created)
        undoTime = row.started.map { WallTime(stored: max($0, 1) - 1) }
        restoredCount = Int(clamping: row.counts.restored)
        revertedCount = Int(clamping: row.counts.reverted)
        movedCount = Int(clamping: row.counts.moved)
        trashedCount = Int(clamping: row.counts.trashed)
        skippedCount = Int(clamping: row.counts.skipped)
        doneCount = Int(clamping: row.counts.done)
    }
}

/// What a rewind does with one item.
package struct RewoundItem: Sendable {
    package enum Action: Sendable { case restore, revert, move, moveOut, trash }

    package let id: ItemID
    /// The path below the rewound folder.
    package let path: String
    package let action: Action
    /// Why the action isn't carried out, or only in part.
    package let skipReason: (code: String, message: String)?

    init(_ info: RewindItemInfo, in drive: DriveID) {
        id = ItemID(drive: drive, number: info.row.item)
        path = info.path
        action =
            switch info.row.action {
            case .restore: .restore
            case .revert, nil: .revert
            case .move: .move
            case .moveOut: .moveOut
            case .trash: .trash
            }
        skipReason = info.row.skipped.map { reason in
            switch reason {
            case .changedMeanwhile: ("changed_meanwhile", "changed after the rewind was requested")
            case .changedByOthers: ("changed_by_others", "changed later by another user or device")
            case .notEmpty: ("not_empty", "contains items that have to stay")
            case .purged: ("purged", "its former content has been purged")
            case .folderGone: ("folder_gone", "its former folder is no longer available")
            case .nameTaken: ("name_taken", "its name is taken, so it has got a numbered one")
            case .locked: ("locked", "locked by a WebDAV client")
            case .infected: ("infected", "its former content contains a virus")
            case .limit: ("limit", "its former folder is full, or too deep")
            }
        }
    }
}
