internal import KeyValue
internal import Names
internal import Schema

// Reading the tree.
extension Transaction {
    func stat(_ query: StatQuery) throws(Failure) -> StatAnswer {
        var answer = try statWithoutChanges(query)
        if drive.lockCount != nil { answer.mayBeLocked = true }
        if query.wantsDenials == true { try markDenial(in: &answer.info) }
        if query.wantsChanges == true, answer.info.entry.kind == .folder {
            var items = [answer.info]
            try raiseChanges(in: &items)
            answer.info = items[0]
        }
        guard query.wantsAncestors == true || query.wantsCollaborators == true else {
            return answer
        }
        let walk = try walk(from: answer.info.entry.item)
        if query.wantsAncestors == true { answer.ancestors = try ancestorInfos(of: walk) }
        if query.wantsCollaborators == true { answer.collaborators = try collaborators(on: walk) }
        return answer
    }

    private func markDenial(in info: inout ItemInfo) throws(Failure) {
        info.hasDenial = try !inheritedDenials(on: info.entry.item).isEmpty
    }

    func ancestorInfos(of walk: AncestorWalk) throws(Failure) -> [AncestorInfo] {
        var found: [AncestorInfo] = []
        for start in walk.steps.indices.dropFirst() {
            let folder = AncestorWalk(steps: Array(walk.steps[start...]))
            guard try role(on: folder) != nil else { break }
            found.append(
                AncestorInfo(
                    item: folder.number, name: shownName(folder.item.name, of: folder.number)))
        }
        return found.reversed()
    }

    private func statWithoutChanges(_ query: StatQuery) throws(Failure) -> StatAnswer {
        // A path can only start at a folder that the actor sees.
        if !isOwner, query.path != nil, let start = query.item { _ = try visible(start) }
        let (number, found) = try place(of: query)
        // For the owner, the path lookup from the root has already found everything for the answer.
        if isOwner, let (parent, name, entry) = found, query.item == nil {
            return try answer(parent, name, entry, .owner)
        }
        let walk = try walk(from: number)
        guard let role = try role(on: walk) else {
            throw refusal(.noItem, item: query.item ?? WellKnownItem.root)
        }
        let entry = if let found { found.entry } else { try self.entry(of: walk) }
        var answer = try answer(walk.item.parent, walk.item.name, entry, role)
        answer.info.trashed = walk.item.trashed
        return answer
    }

    private func answer(
        _ parent: UInt64, _ name: String, _ entry: EntryRow, _ role: AccessRole
    ) throws(Failure) -> StatAnswer {
        StatAnswer(
            info: info(parent, name, entry), details: try details(of: entry),
            isStarred: try isStarred(entry), role: role)
    }

    func info(_ parent: UInt64, _ name: String, _ entry: EntryRow) -> ItemInfo {
        var entry = entry
        // Other users' stars are private.
        entry.hasStars = nil
        entry.scan = scanState(of: entry)
        return ItemInfo(parent: parent, name: shownName(name, of: entry.item), entry: entry)
    }

    /// Builds an item for a listing, including whether the actor has starred it.
    func listed(_ parent: UInt64, _ name: String, _ entry: EntryRow) throws(Failure) -> ItemInfo {
        var info = info(parent, name, entry)
        info.isStarred = try isStarred(entry) ? true : nil
        return info
    }

    // MARK: Paths

    private typealias FoundEntry = (parent: UInt64, name: String, entry: EntryRow)

    /// Finds the requested item, and also returns its folder entry if the lookup read it. All
    /// failures give the same error, so that it doesn't reveal how much of a path exists.
    private func place(of query: StatQuery) throws(Failure) -> (number: UInt64, found: FoundEntry?)
    {
        let start = query.item ?? WellKnownItem.root
        let path = query.path ?? ""
        let slash = UInt8(ascii: "/")
        var rest = path[
            ..<(path.utf8.lastIndex { $0 != slash }.map(path.utf8.index(after:)) ?? path.startIndex)
        ]
        var number = start
        // The path up to the last name may be cached.
        if start == WellKnownItem.root, let end = rest.utf8.lastIndex(of: slash),
            rest.utf8.count <= Self.cachedPathByteCountMax
        {
            guard let folder = try folder(at: rest[..<end]) else {
                throw refusal(.noItem, item: start)
            }
            (rest, number) = (rest[rest.utf8.index(after: end)...], folder)
        }
        var found: FoundEntry?
        for name in rest.utf8.split(separator: slash) {
            // Check the length first, because normalising a run of combining marks takes quadratic
            // time.
            guard name.count <= Limits.rawNameByteCountMax else {
                throw refusal(.noItem, item: start)
            }
            let name = Names.normalized(String(Substring(name)))
            guard let child = try child(of: number, named: name) else {
                throw refusal(.noItem, item: start)
            }
            found = (number, name, child)
            number = child.item
        }
        return (number, found)
    }

    /// Resolves a path from the root. Nil if there is no such folder.
    func folder(at path: Substring) throws(Failure) -> UInt64? {
        guard !path.isEmpty else { return WellKnownItem.root }
        let key = String(path)
        if let known = ancestors?.folder(at: key, in: keys.id) { return known }
        let end = path.utf8.lastIndex(of: UInt8(ascii: "/"))
        let parent = try folder(at: end.map { path[..<$0] } ?? "")
        let name = end.map { path[path.utf8.index(after: $0)...] } ?? path
        // Two slashes count as one.
        guard let parent, !name.isEmpty else { return parent }
        guard let child = try child(of: parent, named: Names.normalized(String(name))),
            child.kind == .folder
        else { return nil }
        ancestors?.put(child.item, at: key, in: keys.id)
        return child.item
    }

    /// Longer paths aren't cached, and are looked up name by name.
    static var cachedPathByteCountMax: Int { 512 }

    // MARK: Lists

    /// Lists a folder. Entries that the actor may not see are left out, so a page can be shorter
    /// than requested. The last page has no cursor.
    ///
    /// A cursor is the key after which the next page begins. So entries that are added or removed
    /// between two pages don't cause others to be repeated or skipped. The key may contain a hidden
    /// name, so gateways encrypt it.
    func list(_ query: ListQuery) throws(Failure) -> ListAnswer {
        let walk = try visible(query.folder)
        let shape = try folderShape(query.folder, entry(of: walk))
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        let page =
            try query.order == .name || shape.isOrdered
            ? cachedPage(query, countMax: countMax)
            : sortedPage(query, after: query.cursor?[...], countMax: countMax)
        var answer = ListAnswer(childCount: shape.childCount)
        answer.items.reserveCapacity(page.children.count)
        for (name, entry) in page.children {
            guard try isVisible(entry.item, in: walk) else { continue }
            answer.items.append(try info(query.folder, name, entry))
        }
        if query.wantsChanges == true { try raiseChanges(in: &answer.items) }
        if query.wantsDenials == true {
            for index in answer.items.indices { try markDenial(in: &answer.items[index]) }
        }
        if page.hasMore, let (name, entry) = page.children.last {
            answer.cursor = query.order.place(name, entry)
        }
        if page.children.count == shape.childCount {
            answer.visibleCount = UInt32(answer.items.count)
        } else if try !mayHaveHiddenItems(),
            try actor.link == nil ? true : !hasRestriction(below: walk)
        {
            // An editor's link also hides what the editor can only read.
            answer.visibleCount = shape.childCount
        }
        return answer
    }

    /// Whether the drive may have items that are hidden from the actor. Only a denying grant hides
    /// a child of a visible folder, and never from the owner.
    func mayHaveHiddenItems() throws(Failure) -> Bool {
        guard !isOwner else { return false }
        guard drive.grantCount ?? 0 <= limits.pageCountMax else { return true }
        let prefix = keys.table(.grant)
        var isFound = false
        try scan(prefix) { (rest, value) throws(Failure) in
            isFound = try decode(GrantRow.self, value, at: prefix + rest).role == .denied
            return !isFound
        }
        return isFound
    }

    /// Like `storedPage`, but takes a folder's first page from the cache if it can.
    func cachedPage(_ query: ListQuery, countMax: Int) throws(Failure) -> FolderListingPage {
        guard let ancestors, query.cursor == nil, query.offset == 0, changes.isEmpty else {
            return try storedPage(query, after: query.cursor?[...], countMax: countMax)
        }
        if let known = ancestors.listing(of: query.folder, in: keys.id), known.order == query.order,
            known.isDescending == query.isDescending, known.countMax == countMax
        {
            try countReads(known.readRowCount)
            return known.page
        }
        let countBefore = readRowCount
        let page = try storedPage(query, after: nil, countMax: countMax)
        let listing = ListingCache.Listing(
            order: query.order, isDescending: query.isDescending, countMax: countMax, page: page,
            readRowCount: readRowCount - countBefore)
        ancestors.put(listing, of: query.folder, in: keys.id)
        return page
    }

    /// Reads a page of a folder's children in stored order: by name, or from the sort index.
    private func storedPage(
        _ query: ListQuery, after start: ArraySlice<UInt8>?, countMax: Int
    ) throws(Failure) -> FolderListingPage {
        let isByName = query.order == .name
        let prefix =
            isByName
            ? keys.entries(of: query.folder) : keys.order(query.order, of: query.folder)
        var page = FolderListingPage()
        var skippedCount = 0
        try scan(prefix, after: start, descending: query.isDescending) {
            (rest, value) throws(Failure) in
            guard skippedCount == query.offset else {
                skippedCount += 1
                return true
            }
            guard page.children.count < countMax else {
                page.hasMore = true
                return false
            }
            guard let name = query.order.nameKey(rest) else {
                throw damaged("an order row", prefix + rest)
            }
            guard let entry = isByName ? value : try bytes(at: keys.entry(query.folder, name))
            else {
                throw damaged("an order row", prefix + rest)
            }
            page.children.append(
                (name, try decode(EntryRow.self, entry, at: keys.entry(query.folder, name))))
            return true
        }
        return page
    }

    /// Sorts a small folder, which has no sort index, and returns a page of it.
    private func sortedPage(
        _ query: ListQuery, after start: ArraySlice<UInt8>?, countMax: Int
    ) throws(Failure) -> FolderListingPage {
        func isBefore(_ left: some Sequence<UInt8>, _ right: some Sequence<UInt8>) -> Bool {
            query.isDescending
                ? right.lexicographicallyPrecedes(left) : left.lexicographicallyPrecedes(right)
        }
        var sorted = try children(of: query.folder).map {
            (key: query.order.place($0.name, $0.entry), child: $0)
        }
        if let start { sorted.removeAll { !isBefore(start, $0.key) } }
        sorted.sort { isBefore($0.key, $1.key) }
        let rest = sorted.dropFirst(query.offset)
        return FolderListingPage(
            children: rest.prefix(countMax).map(\.child), hasMore: rest.count > countMax)
    }

    /// Builds an item for a listing. In the trash, an entry's key doesn't contain the item's name.
    func info(_ folder: UInt64, _ name: NameKey, _ entry: EntryRow) throws(Failure) -> ItemInfo {
        guard folder == WellKnownItem.trash else {
            guard let text = name.name else { throw damaged("a name", keys.entry(folder, name)) }
            return try listed(folder, text, entry)
        }
        guard let item = try row(ItemRow.self, at: keys.item(entry.item)) else {
            throw damaged("an item", keys.item(entry.item))
        }
        var info = try listed(folder, item.name, entry)
        info.trashed = item.trashed
        return info
    }
}

extension ListQuery {
    fileprivate var offset: Int { Int(min(skippedCount ?? 0, Limits.skippedCountMax)) }
}

extension ListOrder {
    /// The position of an entry in a folder's listing.
    func place(_ name: NameKey, _ entry: EntryRow) -> [UInt8] { sortKey(entry) + name.bytes }
}
