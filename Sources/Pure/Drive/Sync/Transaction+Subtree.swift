internal import KeyValue
internal import Schema

// Listing a subtree in pages, while it changes.
//
// 1. The listing is depth first. A position holds the open folders and the last name in the
//    innermost one, so a page costs the same wherever it is.
// 2. An outer folder continues after the current name of its open child. If that child has changed
//    since the previous page, the outer folder starts over. Items may repeat, but none is skipped.
// 3. A folder may move from the part that is still to come into the part that is done. So the
//    listing ends by reading the feed, and lists each folder that has moved meanwhile.
// 4. An item can therefore be missing only if it has changed itself, or if a folder above it has
//    entered the subtree. The folder's feed reports both.
extension Transaction {
    struct OpenFolder {
        let place: VisiblePlace
        /// The key of the last child that was listed.
        var after: [UInt8]?
    }

    func subtree(_ query: SubtreeQuery) throws(Failure) -> SubtreeAnswer {
        let root = try syncedFolder(query.folder, seenAt: query.position?.cursor.head)
        let head = try feedHead()
        var cursor =
            query.position?.cursor ?? FolderCursor(sequence: head.sequence, head: head, rights: 0)
        var open = [OpenFolder(place: root)]
        var examined = head.sequence
        if let position = query.position {
            open = try openFolders(
                position.folders, after: position.after, seenAt: position.cursor.head.sequence,
                in: root)
            examined = try skippingOtherChanges(after: position.examined, than: root)
        } else {
            cursor.rights = try rightsHash(in: root)
        }
        cursor.head = head
        let countMax = min(max(1, Int(query.countMax)), Limits.subtreeCountMax)
        let (own, isShallow) = (try syncedRoot(at: root), query.isShallow == true)
        var items: [SyncedItemInfo] = []
        repeat {
            if !open.isEmpty {
                try listChildren(&open, into: &items, countMax: countMax, isShallow: isShallow)
            } else if examined < head.sequence, !isShallow {
                examined += 1
                guard let moved = try movedFolder(at: examined, in: root) else { continue }
                items.append(try syncedItem(at: moved))
                open = [OpenFolder(place: moved)]
            } else {
                return SubtreeAnswer(items: items, cursor: cursor, root: own)
            }
        } while items.count < countMax && mayContinue(after: items)
        let position = SubtreePosition(
            cursor: cursor, folders: [UInt8](packing: open.map(\.place.walk.number)),
            after: open.last?.after, examined: examined)
        return SubtreeAnswer(items: items, cursor: cursor, position: position, root: own)
    }

    private func mayContinue(after items: [SyncedItemInfo]) -> Bool {
        hasPageBudget && items.last?.lacksDigest != true
    }

    /// Lists children of the innermost open folder, until one of them is opened, the folder is
    /// done, or the page is full.
    func listChildren(
        _ open: inout [OpenFolder], into items: inout [SyncedItemInfo], countMax: Int,
        isShallow: Bool = false
    ) throws(Failure) {
        guard var folder = open.popLast() else { return }
        let (number, start) = (folder.place.walk.number, folder.after)
        let prefix = keys.entries(of: number)
        var (inner, isDone) = (nil as VisiblePlace?, true)
        try scan(prefix, after: start?[...]) { (rest, value) throws(Failure) in
            folder.after = Array(rest)
            let entry = try decode(EntryRow.self, value, at: prefix + rest)
            guard let name = NameKey(stored: rest).name else {
                throw damaged("a name", prefix + rest)
            }
            let isOpened = !isShallow && entry.folder?.childCount ?? 0 > 0
            // The owner's role is the same everywhere, which saves reading the rows of files.
            let place =
                try isOwner && !isOpened ? folder.place : child(entry.item, of: folder.place)
            if let place {
                items.append(try syncedItem(entry, name, in: number, place.role))
                if isOpened { inner = place }
            }
            isDone = inner == nil && items.count < countMax && mayContinue(after: items)
            return isDone
        }
        if !isDone { open.append(folder) }
        if let inner { open.append(OpenFolder(place: inner)) }
    }

    /// Returns nil unless the item is a child of the folder, and the actor can see it.
    private func child(_ number: UInt64, of folder: VisiblePlace) throws(Failure) -> VisiblePlace? {
        guard let item = try row(ItemRow.self, at: keys.item(number)),
            item.parent == folder.walk.number
        else { return nil }
        return try descend([AncestorWalk.Step(number: number, item: item)], from: folder)
    }

    /// Finds where the previous page has ended (invariant 2).
    func openFolders(
        _ folders: [UInt8], after: [UInt8]?, seenAt sequence: UInt64, in root: VisiblePlace
    ) throws(Failure) -> [OpenFolder] {
        let numbers = folders.unpackedNumbers
        guard let first = numbers.first, var current = try place(of: first, inside: root)
        else { return [] }
        var open: [OpenFolder] = []
        for number in numbers.dropFirst() {
            guard let inner = try child(number, of: current),
                try entry(of: inner.walk).revision <= sequence
            else { return open + [OpenFolder(place: current)] }
            open.append(OpenFolder(place: current, after: NameKey(inner.walk.item.name).bytes))
            current = inner
        }
        return open + [OpenFolder(place: current, after: after)]
    }

    /// The folder inside `root` that a change has moved (invariant 3). Of several moves of a folder
    /// in a row, only the last counts.
    private func movedFolder(
        at sequence: UInt64, in root: VisiblePlace
    ) throws(Failure) -> VisiblePlace? {
        let change = try storedChange(sequence)
        guard change.kind == .moved, change.item != root.walk.number,
            let place = try place(of: change.item, inside: root),
            case let entry = try entry(of: place.walk), entry.kind == .folder
        else { return nil }
        guard entry.revision > sequence else { return place }
        return try storedChange(entry.revision).kind == .moved ? nil : place
    }
}
