internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import World

// Lists that merge the caller's own drive with the drives that share items with the caller.
extension SharingTeam {
    /// The caller's own drive, and then those that share items with the caller.
    func reachableViews(of visitor: Visitor) -> [DriveView] {
        let views = drives.compactMap { try? view(of: $0, for: visitor) }
        return views.filter(\.isOwner) + views.filter { !$0.incomingShares.isEmpty }
    }

    func listSharedWithMe() async throws {
        await settle()
        let visitor = anyUser()
        try await checkPages("the items shared with the caller", as: visitor) {
            reachableViews(of: visitor).flatMap { view in
                view.incomingShares.map { number, grant in
                    let change = view.model.changes.last {
                        $0.item == number && $0.principal == grant.principal
                    }
                    return joined([
                        view.id(number), change?.name, view.model.items[number]?.kind == .folder,
                        grant.role, grant.grantedBy, grant.granted, grant.expires,
                    ])
                }
            }
        } _: {
            try await $0.sharing.sharedWithMe($1, for: $2).text {
                joined([
                    $0.item, $0.name, $0.isFolder, $0.role, $0.sharedBy.rawValue, $0.shared.stored,
                    $0.expires?.stored,
                ])
            }
        }
    }

    /// Editors first trash some items in other users' drives, which seldom happens by chance.
    func listSharedTrash() async throws {
        let visitor = anyUser()
        for view in reachableViews(of: visitor) where !view.isOwner {
            let editable = view.numbers.filter {
                $0 != 1 && view.isInTree($0) && view.model.effectiveRole(at: $0) == .editor
            }
            guard let id = maybe(0.6, editable).map(view.id) else { continue }
            let trash = DriveOperationAction.trash(TrashItem(item: id.operand))
            try await change(Intention("trashing \(id)", in: id.drive, by: visitor, [trash])) {
                try await $0.trash(id, for: $1)
                return []
            }
        }
        await settle()
        try await checkPages("the trash of shared drives", as: visitor, isSorted: false) {
            try reachableViews(of: visitor).filter { !$0.isOwner }.flatMap { view in
                try view.numbers
                    .filter { view.model.items[$0]?.parent == 2 && view.isVisible($0) }
                    .map(view.line(of:))
            }
        } _: {
            try await $0.listSharedTrash($1, for: $2).text(\.line)
        }
    }

    func listStarred() async throws {
        await settle()
        let visitor = anyUser()
        try await checkPages("the starred items", as: visitor) {
            try reachableViews(of: visitor).flatMap { view in
                try view.numbers.filter {
                    view.model.items[$0]?.stars.contains(visitor.account) == true
                        && view.isInTree($0) && view.isVisible($0)
                }.map(view.lineWithPath)
            }
        } _: {
            try await $0.search.starred($1, for: $2).text(\.lineWithPath)
        }
    }

    func listRecent() async throws {
        // A gateway reads few pages of each feed, so the list is incomplete if they are short.
        guard shards.limits.searchedRowCountMax > 100 else { return }
        await settle()
        let (visitor, limit) = (anyUser(), draw(1...4))
        try await check("the recent files", as: visitor) {
            var saved: [(time: UInt64, line: String)] = []
            for view in reachableViews(of: visitor) {
                var seen: Set<UInt64> = []
                for change in view.model.activityLog()
                where change.user == visitor.account && [.created, .content].contains(change.kind)
                    && view.model.items[change.item]?.kind == .file && view.isInTree(change.item)
                    && seen.insert(change.item).inserted
                {
                    saved.append((change.time, try view.lineWithPath(of: change.item)))
                }
            }
            return saved.sorted { $0.time > $1.time }.prefix(limit).map { "\($0.time) \($0.line)" }
        } _: {
            try await $0.search.recentFiles(limit: limit, for: $1)
                .map { "\($0.saved.stored) \($0.file.lineWithPath)" }
        }
    }

    // MARK: Search

    func search() async throws {
        await settle()
        let visitor = anyUser()
        let (owner, editor) = (
            maybe(0.2, directory.activeUsers), maybe(0.15, directory.activeUsers)
        )
        func name(_ user: UInt64) -> String {
            user == visitor.account ? "me" : pick(["\(user)", directory.userName(of: user)])
        }
        var filter = SearchFilter()
        filter.text = maybe(0.4, ["a", "ab", "b a", "c", "txt"])
        filter.tag = maybe(0.1, Self.tags)
        filter.type = maybe(
            0.3, ["file", "folder", "image", "image/*", "text/plain", ".txt", "png"])
        filter.mediaType = filter.type == nil ? maybe(0.1, ["image/", "text"]) : nil
        (filter.owner, filter.modifiedBy) = (owner.map(name), editor.map(name))
        filter.modifiedAfter = maybe(0.1, Self.times).map { WallTime(stored: $0) }
        filter.modifiedBefore = maybe(0.1, Self.times).map { WallTime(stored: $0) }
        (filter.byteCountMin, filter.byteCountMax) = (maybe(0.1, [2, 3]), maybe(0.1, [0, 2]))
        if filter == SearchFilter() { filter.byteCountMax = 9 }
        filter.folder = maybe(0.2, [anyFolder(in: pick(drives))])
        try await checkPages("the search for \(filter)", as: visitor, isSorted: false) {
            var views = reachableViews(of: visitor)
            if let folder = filter.folder {
                guard owner == nil || owner == folder.drive.owner.rawValue else { return [] }
                views = [try view(of: folder.drive.rawValue, for: visitor)]
                _ = try views[0].item(folder.number)
            }
            return try views.filter { owner == nil || owner == $0.model.owner }.flatMap { view in
                try view.numbers.filter { view.matches($0, filter, modifiedBy: editor) }
                    .map(view.lineWithPath)
            }
        } _: { [filter] in
            let found = try await $0.search.find(filter, $1, for: $2)
            return TextPage(
                lines: found.items.map(\.lineWithPath), cursor: found.cursor,
                total: found.cursor == nil ? found.countSoFar : nil)
        }
    }
}

extension DriveView {
    fileprivate func matches(_ number: UInt64, _ filter: SearchFilter, modifiedBy editor: UInt64?)
        -> Bool
    {
        guard number > 2, isInTree(number), let item = try? item(number) else { return false }
        let (type, words) = (item.type ?? "", item.name.split { !$0.isLetter && !$0.isNumber })
        let hasType =
            switch filter.type {
            case nil: type.hasPrefix(filter.mediaType ?? "")
            case "file": item.kind == .file
            case "folder": item.kind == .folder
            case "image", "image/*": type.hasPrefix("image/")
            case "text/plain": type == "text/plain"
            case let ending?: item.kind == .file && item.name.hasSuffix(ending)
            }
        let hasWords = (filter.text ?? "").split(separator: " ").allSatisfy { start in
            words.contains { $0.hasPrefix(start) }
        }
        let above = model.way(up: number).dropFirst()
        return hasType && hasWords && filter.tag.map(item.details.tags.contains) != false
            && item.user == editor ?? item.user
            && item.modified >= filter.modifiedAfter?.stored ?? 0
            && item.modified <= filter.modifiedBefore?.stored ?? .max
            && item.byteCount >= filter.byteCountMin ?? 0
            && item.byteCount <= filter.byteCountMax ?? .max
            && above.contains(filter.folder?.number ?? 1)
    }
}
