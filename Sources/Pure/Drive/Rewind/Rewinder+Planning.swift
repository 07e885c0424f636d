internal import Schema

// Deciding what a rewind does with each changed item.
//
// 1. An item that was in the folder gets its past state, wherever it is now.
// 2. An item that has come from elsewhere in the drive moves back, and keeps its current content.
//    It never goes to the trash, even if its former folder is gone.
// 3. An item that was created, or taken out of the trash, goes to the trash.
// 4. The rewound folder itself keeps its name and its place.
extension Rewinder {
    func plan(_ row: RewindItemRow) throws(Failure) {
        guard row.item != rewind.target.folder else { return }
        let origin = try origin(of: row)
        var planned = row
        var obstacle: RewindSkipReason?
        if origin == .inside, let past = row.past {
            (planned.action, obstacle) = try planReturn(of: row.item, to: past)
        } else if try wouldRemainInside(row.item) {
            // The other users' changes stay, so a missing folder says nothing about its items.
            let isOrphan =
                rewind.target.isSelective && row.past?.parent ?? 0 >= WellKnownItem.firstNumber
            planned.action = origin == .absent && !isOrphan ? .trash : .moveOut
            if planned.action == .trash {
                if try isKept(row.item) { obstacle = .notEmpty }
            } else if origin != .outside {
                obstacle = .folderGone
            }
        }
        guard planned.action != nil else { return }
        planned.skipped = row.skipped ?? obstacle
        try save(planned, replacing: row)
    }

    private func planReturn(
        of number: UInt64, to past: ItemState
    ) throws(Failure) -> (RewindAction?, RewindSkipReason?) {
        guard let (item, entry) = try rows.itemOrRetained(number) else {
            return (.restore, .purged)
        }
        let isDeleted = item.parent == WellKnownItem.trash || item.parent == WellKnownItem.doomed
        if isDeleted { return (.restore, nil) }
        guard past.hasAttributes(of: entry), try hasContent(of: past, entry) else {
            return (.revert, nil)
        }
        return (past.hasPlace(of: item) ? nil : .move, nil)
    }

    /// Whether a file has its past content, possibly as a later version.
    func hasContent(of past: ItemState, _ entry: EntryRow) throws(Failure) -> Bool {
        guard let version = past.version else { return entry.byteCount == nil }
        if version == entry.version { return true }
        guard let digest = entry.digest else { return false }
        let old = try rows.retainedVersion(version, of: entry.item)
        return old?.digest == digest && old?.byteCount == entry.byteCount ?? 0
    }

    /// Whether an item would end up in the rewound folder if it stayed with its parent.
    private func wouldRemainInside(_ number: UInt64) throws(Failure) -> Bool {
        var next = number
        for _ in 0...rows.limits.depthMax {
            guard let parent = try rows.itemOrRetained(next)?.item.parent, parent != 0 else {
                break
            }
            next = parent
            let origin = try origin(ofFolder: parent)
            if origin != .absent { return origin == .inside }
        }
        return false
    }

    private func origin(of row: RewindItemRow) throws(Failure) -> Origin {
        guard let past = row.past else { return .absent }
        return try origin(ofFolder: past.parent)
    }

    private func origin(ofFolder folder: UInt64) throws(Failure) -> Origin {
        if let known = knownOrigins[folder] { return known }
        let origin = try pastPath(of: folder).origin
        knownOrigins[folder] = origin
        return origin
    }

    /// Follows an item's past parents, up to the rewound folder. The first step is the item itself.
    func pastPath(
        of number: UInt64
    ) throws(Failure) -> (origin: Origin, steps: [(number: UInt64, name: String)]) {
        var steps: [(number: UInt64, name: String)] = []
        var next = number
        // Undoing only one account's moves can lead in a circle.
        while steps.count <= rows.limits.depthMax {
            if next == rewind.target.folder { return (.inside, steps) }
            if next == WellKnownItem.root { return (.outside, steps) }
            if next < WellKnownItem.firstNumber { return (.absent, steps) }
            if let row = try item(next) {
                guard let past = row.past else { return (.absent, steps) }
                steps.append((next, past.name))
                next = past.parent
            } else {
                guard let item = try rows.itemOrRetained(next)?.item else { break }
                steps.append((next, item.name))
                next = item.parent
            }
        }
        return (.unknown, steps)
    }

    /// The path below the rewound folder: the former one, unless the item leaves the folder.
    func path(of row: RewindItemRow) throws(Failure) -> String {
        var names = try pastPath(of: row.item).steps.map(\.name)
        if row.action?.phase != .restoring, try rows.item(row.item) != nil {
            names = try rows.formerWalk(of: rows.walk(from: row.item)).steps
                .prefix { $0.number != rewind.target.folder && $0.item.parent != 0 }
                .prefix(Int(rows.limits.depthMax)).map(\.item.name)
        }
        if names.isEmpty { return try rows.itemOrRetained(row.item)?.item.name ?? "" }
        return names.reversed().joined(separator: "/")
    }
}
