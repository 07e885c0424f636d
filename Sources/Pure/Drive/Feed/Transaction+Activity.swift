internal import KeyValue
internal import Schema

// The activity of an item, a folder or a user: the feed, read backwards. It has no rows of its own,
// so it adds no cost to changes. Each page examines a bounded part of the feed.
extension Transaction {
    func activity(_ query: ActivityQuery) throws(Failure) -> ActivityAnswer {
        try requireFeed(sharedItem: query.item ?? query.sharedItem)
        if let item = query.item { _ = try visible(item) }
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        var answer = ActivityAnswer()
        var next = min(query.before ?? .max, drive.changeNext)
        var (seenCount, pathByteCount) = (0, 0)
        var (savedFiles, paths) = ([] as Set<UInt64>, [:] as [UInt64: String])
        while next > drive.changeFirst {
            guard answer.changes.count < countMax, seenCount < limits.searchedRowCountMax,
                pathByteCount < limits.pathsByteCountMax, seenCount == 0 || hasPageBudget
            else {
                answer.before = next
                return answer
            }
            next -= 1
            seenCount += 1
            let change = try storedChange(next)
            if let item = query.item, change.item != item, change.parent != item { continue }
            if let user = query.user, change.user != user { continue }
            // Only the owner sees changes of deleted or inaccessible items.
            guard try isShown(change.item) else { continue }
            var found = Change(sequence: next, change: try shown(change))
            if query.wantsSavedFiles == true {
                guard change.kind == .created || change.kind == .content,
                    savedFiles.insert(change.item).inserted,
                    let file = try fileInTree(change.item, &paths)
                else { continue }
                found.info = file
                pathByteCount += file.path?.utf8.count ?? 0
            }
            answer.changes.append(found)
        }
        return answer
    }

    private func fileInTree(_ number: UInt64, _ paths: inout [UInt64: String]) throws(Failure)
        -> ItemInfo?
    {
        guard try item(number) != nil, case let walk = try walk(from: number), walk.isInTree,
            case let entry = try entry(of: walk), entry.kind == .file
        else { return nil }
        var file = try listed(walk.item.parent, walk.item.name, entry)
        file.path = try path(of: walk.item.parent, &paths)
        return file
    }

    private func isShown(_ number: UInt64) throws(Failure) -> Bool {
        guard !isOwner else { return true }
        guard try row(ItemRow.self, at: keys.item(number)) != nil else { return false }
        return try isVisible(number)
    }
}
