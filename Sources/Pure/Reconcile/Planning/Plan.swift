internal import Names
package import World

/// A batch of operations. They may run in any order or at once, and any of them may fail.
package struct Plan: Sendable {
    package enum Obstacle: Hashable, Sendable {
        /// The item is an orphan, is in a cycle, or has a duplicate or invalid name.
        case inconsistent
        /// An item that is out of scope has the name that this item needs.
        case nameTaken
        case waiting(for: SyncID)
    }

    package var operations: [SyncOperation] = []
    /// The items that can't proceed. The list is complete only if the limit wasn't reached.
    package var blocked: [(id: SyncID, reason: Obstacle)] = []
}

/// Whether an item, with everything below it, syncs on this device.
package enum Scope: Comparable, Sendable {
    case included
    /// The server keeps the item, and the local copy is removed if it has no unsynced change.
    case excluded
    /// The item stays as it is on both sides, for example because it is ignored or unreadable.
    case skipped
}

package struct PlanOptions: Sendable {
    /// Marks the temporary names of this device.
    package var deviceID: String
    /// Names conflicted copies, together with the date of `now`.
    package var deviceName: String
    package var now: WallTime
    package var limit: Int
    /// The items that get no operation for now. Their children aren't held.
    package var held: Set<SyncID>
    /// The operations of earlier plans that have neither failed nor completed.
    package var running: [SyncOperation]
    /// The places of local items that the trees don't have. No conflicted copy gets one of them.
    package var takenPlaces: Set<SyncItem.Place> = []
    /// The remote items that the planner may not rename, although they look writable.
    package var immovable: Set<SyncID> = []

    package init(
        deviceID: String, deviceName: String, now: WallTime, limit: Int = 256,
        held: Set<SyncID> = [], running: [SyncOperation] = []
    ) {
        self.deviceID = deviceID
        self.deviceName = deviceName
        self.now = now
        self.limit = limit
        self.held = held
        self.running = running
    }
}

extension SyncTrees {
    /// Returns the next operations. It also makes the changes to the trees that need no operation,
    /// such as pairing two new items of the same name.
    ///
    /// Call it only after the feed's last page and a complete scan. `scope` is asked about
    /// differing items and their ancestors, on each side that has them.
    package mutating func plan(
        _ options: PlanOptions, scope: (SyncTrees, SyncID, Side) -> Scope = { _, _, _ in .included }
    ) -> Plan {
        pruneRemoved()
        return withoutActuallyEscaping(scope) { scope in
            // The planner takes the trees over, so that changing them copies nothing.
            var planner = Planner(trees: SyncTrees(root: root), options: options, scopeRule: scope)
            swap(&planner.trees, &self)
            defer { swap(&planner.trees, &self) }
            return planner.run()
        }
    }

    /// The most important operation that an item is likely to need, for status reports.
    package func expectedAction(for id: SyncID) -> SyncOperation.Action? {
        let record = self[id]
        guard record.differs, let merged = record.merged else { return nil }
        if let side = record.remainingSide, !survivesDeletion(id, on: side) {
            return .delete(on: side)
        }
        guard let local = record[.local] else { return .createLocal }
        guard let remote = record[.remote] else { return .createRemote }
        if record.hasContentConflict { return .resolve }
        if local.content != remote.content {
            return merged.content == local.content ? .updateRemote : .updateLocal
        }
        if local.place != remote.place {
            return merged.place == local.place ? .moveRemote : .moveLocal
        }
        return local != merged ? .updateLocal : remote != merged ? .updateRemote : nil
    }

    /// A name for a conflicted copy of the item at `place`, which neither side has.
    package func freeCopyName(for place: SyncItem.Place, _ options: PlanOptions) -> String {
        copyPlace(for: place, options) { candidate in
            !options.running.contains { $0.target.place == candidate }
        }.name
    }

    func copyPlace(
        for place: SyncItem.Place, _ options: PlanOptions,
        where isAvailable: (SyncItem.Place) -> Bool
    ) -> SyncItem.Place {
        let date = String(options.now.text.prefix(10))
        let name = Names.conflictedCopy(of: place.name, device: options.deviceName, date: date)
        var copy = SyncItem.Place(parent: place.parent, name: name)
        var number: UInt64 = 1
        while !isFreeOnBothSides(copy) || options.takenPlaces.contains(copy) || !isAvailable(copy) {
            number += 1
            copy.name = Names.numbered(name, number)
        }
        return copy
    }

    /// Whether an item that the other side has deleted was edited or moved on `side`, or is inside
    /// a folder that was deleted with it and moved.
    func survivesDeletion(_ id: SyncID, on side: Side) -> Bool {
        var record = self[id]
        if record[side]?.content != record.synced?.content { return true }
        for _ in 0..<Self.depthMax {
            guard record[side.other] == nil, let item = record[side] else { break }
            if let synced = record.synced, synced.place != item.place { return true }
            record = self[item.place.parent]
        }
        return false
    }
}
