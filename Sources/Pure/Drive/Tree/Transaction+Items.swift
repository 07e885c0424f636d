internal import KeyValue
internal import Schema

/// The numbers of the items that every drive has, and the first number for all other items.
package enum WellKnownItem {
    package static let root: UInt64 = 1
    package static let trash: UInt64 = 2
    static let doomed: UInt64 = 3
    static let firstNumber: UInt64 = 16
}

/// An item and all its ancestors.
struct AncestorWalk {
    struct Step {
        let number: UInt64
        let item: ItemRow
    }

    /// The steps from the item up to the root, the trash or the folder of deleted items.
    let steps: [Step]

    var number: UInt64 { steps[0].number }
    var item: ItemRow { steps[0].item }
    var depth: UInt32 { UInt32(steps.count - 1) }
    var isInTree: Bool { top == WellKnownItem.root }
    var isDoomed: Bool { top == WellKnownItem.doomed }
    private var top: UInt64 { steps[steps.count - 1].number }
    var isWellKnown: Bool { steps.count == 1 }

    func contains(_ number: UInt64) -> Bool { steps.contains { $0.number == number } }
}

// Items and entries.
//
// 1. Each item has an item row and an entry row. The entry is in the folder that the item row
//    names, under its name.
// 2. The path up from each item ends at the root, the trash or the folder of deleted items, within
//    `depthMax` steps.
// 3. A folder counts its children, and no child's height exceeds the folder's.
// 4. A folder has order rows either for every child or for no child.
extension Transaction {
    // MARK: Inspection

    func walk(from number: UInt64) throws(Failure) -> AncestorWalk {
        var steps: [AncestorWalk.Step] = []
        var next = number
        while next != 0 {
            guard let item = try self.item(next, isOnTheWay: !steps.isEmpty) else {
                guard steps.isEmpty else { throw damaged("a parent", keys.item(next)) }
                throw refusal(.noItem, item: number)
            }
            steps.append(AncestorWalk.Step(number: next, item: item))
            guard steps.count <= Int(limits.depthMax) + 1 else {
                throw damaged("the way up", keys.item(number))
            }
            next = item.parent
        }
        guard !steps.isEmpty else { throw refusal(.noItem, item: number) }
        try countLookups(steps.count)
        return AncestorWalk(steps: steps)
    }

    func entry(of walk: AncestorWalk) throws(Failure) -> EntryRow {
        try entry(of: walk.number, walk.item)
    }

    func child(of parent: UInt64, named name: String) throws(Failure) -> EntryRow? {
        try cachedRow(EntryRow.self, at: keys.entry(parent, NameKey(name)))
    }

    /// Whether no child of the folder has that name. The cache often knows this for new folders,
    /// which receive most files.
    func isFree(_ name: NameKey, in folder: UInt64) throws(Failure) -> Bool {
        let key = keys.entry(folder, name)
        if let isNew = isNewName(name, in: folder, at: key) { return isNew }
        return try cachedRow(EntryRow.self, at: key) == nil
    }

    func folderShape(_ number: UInt64, _ entry: EntryRow) throws(Failure) -> FolderShape {
        guard let shape = entry.folder else { throw refusal(.notAFolder, item: number) }
        return shape
    }

    func nameKey(of number: UInt64, _ item: ItemRow) -> NameKey {
        switch item.parent {
        case WellKnownItem.trash, WellKnownItem.doomed:
            NameKey(trashedAt: item.trashed?.time ?? 0, number)
        default: NameKey(item.name)
        }
    }

    // MARK: Changing

    /// Puts a new item into its folder, where its name must be free.
    func link(_ number: UInt64, _ item: ItemRow, _ entry: EntryRow) throws(Failure) {
        try putItem(item, number, isNew: true)
        try putEntry(entry, item, isNew: true)
        try index(number, nil, item)
        try indexType(of: number, nil, entry.type)
        try indexPhoto(nil, entry)
        try enterFolder(number, item, entry)
        if let original = item.accessOf {
            try put(bytes: [], at: keys.copied(original, to: number))
        }
    }

    /// Moves an item to another folder or name. The name must be free there.
    func relink(
        _ number: UInt64, _ item: ItemRow, _ entry: EntryRow,
        as newItem: ItemRow, _ newEntry: EntryRow
    ) throws(Failure) {
        try removeEntry(entry, item)
        try putItem(newItem, number)
        try putEntry(newEntry, newItem, isNew: true)
        try index(number, item, newItem)
        try indexPhoto(entry, newEntry)
        if newItem.lastParent != item.lastParent { try noteMove(ofOriginal: number, item) }
        if newItem.parent == item.parent {
            try replaceOrderRows(of: number, item, entry, with: newItem, newEntry)
            try renameInKeyIndex(item, to: newItem, entry)
        } else {
            try leaveFolder(number, item, entry)
            try enterFolder(number, newItem, newEntry)
            let isRemoved = [WellKnownItem.trash, WellKnownItem.doomed].contains(newItem.parent)
            if !isRemoved, entry.folder != nil || !item.inheritsAllRights || entry.hasAccess == true
            {
                wantsDelegationCheck = true
            }
        }
    }

    func unlink(_ number: UInt64, _ item: ItemRow, _ entry: EntryRow) throws(Failure) {
        try removeEntry(entry, item)
        try removeItem(number)
        try index(number, item, nil)
        try indexType(of: number, entry.type, nil)
        try indexPhoto(entry, nil)
        try leaveFolder(number, item, entry)
        if let original = item.accessOf { try forgetConflictedCopy(number, of: original) }
    }

    private func enterFolder(
        _ number: UInt64, _ item: ItemRow, _ entry: EntryRow
    ) throws(Failure) {
        let height = entry.folder?.height ?? 0
        try changeFolder(item.parent, height: height) { (folder) throws(Failure) in
            // The folder of deleted items is never listed.
            guard item.parent != WellKnownItem.doomed else { return folder.childCount += 1 }
            guard item.parent == WellKnownItem.trash || folder.childCount < limits.childCountMax
            else {
                throw refusal(.folderFull, item: item.parent, limit: UInt64(limits.childCountMax))
            }
            folder.childCount += 1
            if folder.hasKeyIndex == true { try addToKeyIndex(item, entry) }
            if folder.isOrdered {
                try putOrderRows(in: item.parent, nameKey(of: number, item), entry)
            } else if folder.childCount > limits.unorderedCountMax {
                folder.isOrdered = true
                for (name, child) in try children(of: item.parent) {
                    try putOrderRows(in: item.parent, name, child)
                }
            }
        }
    }

    private func leaveFolder(
        _ number: UInt64, _ item: ItemRow, _ entry: EntryRow
    ) throws(Failure) {
        try changeFolder(item.parent) { (folder) throws(Failure) in
            folder.childCount -= 1
            if folder.hasKeyIndex == true { try removeFromKeyIndex(item, entry) }
            if folder.isOrdered {
                try removeOrderRows(in: item.parent, nameKey(of: number, item), entry)
            }
            if folder.childCount == 0 {
                let change = folder.changeLast
                folder = .empty
                folder.changeLast = change
            }
        }
    }

    /// Replaces an item's entry without moving the item.
    func replaceEntry(
        of number: UInt64, _ item: ItemRow, _ old: EntryRow, with new: EntryRow
    ) throws(Failure) {
        try putEntry(new, item)
        try indexType(of: number, old.type, new.type)
        try indexPhoto(old, new)
        let hasMoved = ListOrder.stored.contains { $0.sortKey(old) != $0.sortKey(new) }
        if hasMoved { try replaceOrderRows(of: number, item, old, with: item, new) }
    }

    /// Updates the sort index rows of a child that stays in its folder.
    private func replaceOrderRows(
        of number: UInt64, _ item: ItemRow, _ entry: EntryRow,
        with newItem: ItemRow, _ newEntry: EntryRow
    ) throws(Failure) {
        guard let parent = try self.item(item.parent),
            try self.entry(of: item.parent, parent).folder?.isOrdered == true
        else { return }
        try removeOrderRows(in: item.parent, nameKey(of: number, item), entry)
        try putOrderRows(in: item.parent, nameKey(of: number, newItem), newEntry)
    }

    /// Updates a folder's statistics, such as its child count and subtree height. `height` is that
    /// of a child that is being added (invariant 3).
    private func changeFolder(
        _ number: UInt64, height: UInt32? = nil,
        _ change: (inout FolderShape) throws(Failure) -> Void
    ) throws(Failure) {
        guard let item = try self.item(number) else {
            throw refusal(.noItem, item: number)
        }
        var entry = try entry(of: number, item)
        var shape = try folderShape(number, entry)
        try change(&shape)
        let needed = height.map { $0 + 1 } ?? 0
        let isRaised =
            shape.height < needed && number != WellKnownItem.trash
            && number != WellKnownItem.doomed
        if isRaised { shape.height = needed }
        entry.folder = shape
        try putEntry(entry, item)
        guard isRaised, item.parent != 0 else { return }
        try raise(item.parent, to: needed + 1)
    }

    /// Raises the subtree heights of ancestors so that no child exceeds its folder's height
    /// (invariant 3), up to the first folder that is already high enough.
    private func raise(_ folder: UInt64, to height: UInt32) throws(Failure) {
        var (next, needed) = (folder, height)
        while next != 0, next != WellKnownItem.trash, next != WellKnownItem.doomed {
            guard let item = try self.item(next) else {
                throw damaged("a parent", keys.item(next))
            }
            var entry = try entry(of: next, item)
            var shape = try folderShape(next, entry)
            guard shape.height < needed else { return }
            shape.height = needed
            entry.folder = shape
            try putEntry(entry, item)
            (next, needed) = (item.parent, needed + 1)
        }
    }

    func children(of folder: UInt64) throws(Failure) -> [(name: NameKey, entry: EntryRow)] {
        let prefix = keys.entries(of: folder)
        var children: [(name: NameKey, entry: EntryRow)] = []
        try scan(prefix) { (rest, value) throws(Failure) in
            let entry = try decode(EntryRow.self, value, at: prefix + rest)
            children.append((NameKey(stored: rest), entry))
            return true
        }
        return children
    }

    /// Adds the order rows of a child that has none (invariant 4).
    private func putOrderRows(
        in folder: UInt64, _ name: NameKey, _ entry: EntryRow
    ) throws(Failure) {
        for order in ListOrder.stored {
            let key = keys.order(order, of: folder) + order.sortKey(entry) + name.bytes
            try put(bytes: [], at: key, isNew: true)
        }
    }

    private func removeOrderRows(
        in folder: UInt64, _ name: NameKey, _ entry: EntryRow
    ) throws(Failure) {
        for order in ListOrder.stored {
            try remove(keys.order(order, of: folder) + order.sortKey(entry) + name.bytes)
        }
    }
}
