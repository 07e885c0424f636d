internal import KeyValue
internal import Names
internal import Schema

// Reading items with their tags and roles, for protocols whose clients take a missing entry for a
// deleted one.
//
// 1. A listing has every child that is in the folder from its first page to its last.
// 2. A child may be renamed from the part that is still to come into the part that is done. So each
//    page reads the feed since the previous page, and adds such children. A child can repeat.
// 3. If the feed is too long for that, the page is refused with `resync`.
extension Transaction {
    /// The state of an answer that is being built.
    private struct Reading {
        let epoch: UInt64
        let wantsProperties: Bool
        var tags: FolderTags?
        /// The size of the properties and ancestors so far.
        var byteCount = 0
    }

    /// The highest number that is tried for a wanted name.
    private static let wantedNumberMax: UInt64 = 100

    func browse(_ query: BrowseQuery) throws(Failure) -> BrowseAnswer {
        let walk = try walk(from: resolved(query.item))
        guard walk.isInTree, let role = try role(on: walk) else {
            throw refusal(.noItem, item: walk.number)
        }
        let place = VisiblePlace(walk: walk, role: role)
        var reading = Reading(epoch: query.epoch, wantsProperties: query.wantsProperties)
        var answer = BrowseAnswer(item: try browsed(place, &reading))
        if drive.lockCount != nil { answer.mayBeLocked = true }
        guard let shape = answer.item.info.entry.folder else { return answer }
        if isOwningAccount, drive.sharedCount != nil { answer.hasShares = true }
        if let name = query.wantedName { answer.freeName = try unusedName(name, in: walk.number) }
        guard query.countMax > 0, shape.childCount > 0 else { return answer }
        if let position = query.position, shape.changeLast ?? 0 > position.sequence {
            answer.moved = try children(of: place, movedBefore: position, &reading)
        }
        try addPage(of: place, query, to: &answer, &reading)
        return answer
    }

    func lookUp(_ query: LookUpQuery) throws(Failure) -> LookUpAnswer {
        var reading = Reading(epoch: query.epoch, wantsProperties: query.wantsProperties)
        var answer = LookUpAnswer(examinedCount: 0)
        for number in query.items.map(\.item) {
            guard answer.examinedCount == 0 || hasRoom(reading) else { break }
            answer.examinedCount += 1
            guard try item(number) != nil, case let walk = try walk(from: number), walk.isInTree,
                let role = try role(on: walk)
            else { continue }
            var item = try browsed(VisiblePlace(walk: walk, role: role), &reading)
            if query.wantsAncestors { item.ancestors = try ancestorInfos(of: walk) }
            reading.byteCount += item.ancestors.reduce(0) { $0 + 16 + $1.name.utf8.count }
            answer.items.append(item)
        }
        return answer
    }

    private func hasRoom(_ reading: Reading) -> Bool {
        reading.byteCount < limits.pathsByteCountMax && hasPageBudget
    }

    private func addPage(
        of folder: VisiblePlace, _ query: BrowseQuery, to answer: inout BrowseAnswer,
        _ reading: inout Reading
    ) throws(Failure) {
        let page = try list(
            ListQuery(
                folder: folder.walk.number, order: .name, isDescending: false,
                countMax: query.countMax, cursor: query.position?.after))
        var cursor = page.cursor
        answer.children.reserveCapacity(page.items.count)
        for info in page.items {
            if !hasRoom(reading), let last = answer.children.last {
                cursor = NameKey(last.info.name).bytes
                break
            }
            guard let role = try role(ofChild: info.entry.item, in: folder) else { continue }
            answer.children.append(try browsed(info, role, &reading))
        }
        answer.position = cursor.map { BrowsePosition(after: $0, sequence: drive.changeNext - 1) }
    }

    private func role(
        ofChild number: UInt64, in folder: VisiblePlace
    ) throws(Failure) -> AccessRole? {
        guard !isOwner else { return .owner }
        guard let item = try item(number) else { throw damaged("a child", keys.item(number)) }
        return try descend([AncestorWalk.Step(number: number, item: item)], from: folder)?.role
    }

    /// Finds the children that have entered the part of a listing that is done (invariant 2).
    private func children(
        of folder: VisiblePlace, movedBefore position: BrowsePosition, _ reading: inout Reading
    ) throws(Failure) -> [BrowsedItem] {
        let tooMany = refusal(.resync, value: position.sequence, limit: drive.changeFirst)
        guard position.sequence + 1 >= drive.changeFirst else { throw tooMany }
        var (moved, seen) = ([] as [BrowsedItem], [] as Set<UInt64>)
        for sequence in stride(from: position.sequence + 1, to: drive.changeNext, by: 1) {
            guard hasRoom(reading) else { throw tooMany }
            let change = try storedChange(sequence)
            guard change.kind == .moved || change.kind == .restored,
                change.parent == folder.walk.number, seen.insert(change.item).inserted,
                let place = try place(of: change.item, inside: folder),
                place.walk.item.parent == folder.walk.number,
                !position.after.lexicographicallyPrecedes(NameKey(place.walk.item.name).bytes)
            else { continue }
            guard moved.count < limits.pageCountMax else { throw tooMany }
            moved.append(try browsed(place, &reading))
        }
        return moved
    }

    private func browsed(
        _ place: VisiblePlace, _ reading: inout Reading
    ) throws(Failure) -> BrowsedItem {
        let item = place.walk.item
        return try browsed(
            listed(item.parent, item.name, entry(of: place.walk)), place.role, &reading)
    }

    private func browsed(
        _ info: ItemInfo, _ role: AccessRole, _ reading: inout Reading
    ) throws(Failure) -> BrowsedItem {
        var item = BrowsedItem(info: info, role: role)
        if info.entry.kind == .folder {
            if reading.tags == nil { reading.tags = try folderTags(epoch: reading.epoch) }
            reading.tags?.raise(&item.info.entry)
            item.stamp = reading.tags?.stamp(for: role)
        }
        if reading.wantsProperties, info.entry.hasDetails == true {
            item.properties = try details(of: info.entry).properties
            for property in item.properties {
                reading.byteCount += 8 + property.name.utf8.count + property.value.utf8.count
            }
        }
        return item
    }

    /// Finds a name that differs from those of the folder's children by more than case, because
    /// many clients' file systems ignore case. Only the owner sees all children, and may ask.
    private func unusedName(_ wanted: String, in folder: UInt64) throws(Failure) -> String? {
        guard isOwner else { return nil }
        let wanted = try Names.checked(wanted)
        for number in 0...Self.wantedNumberMax {
            let name = number == 0 ? wanted : Names.numbered(wanted, number)
            let prefix: [UInt8] = keys.entries(of: folder) + Names.sortKey(name) + [0]
            if try rows(behind: prefix, countMax: 1).isEmpty { return name }
        }
        return nil
    }
}
