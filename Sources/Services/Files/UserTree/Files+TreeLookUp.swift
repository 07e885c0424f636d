package import Identity
internal import Schema

// Finding items in the user's tree by their ids.
extension Files {
    /// Returns the items with their paths, in the given order. Leaves out those that aren't in the
    /// caller's tree. An item that is in several shares gets the path through the outermost one.
    package func entries(
        of ids: [ItemID], including details: TreeDetails = [], for caller: Caller
    ) async throws -> [(path: [String], entry: TreeEntry)] {
        let isShared = ids.contains { $0.drive != caller.drive }
        return try await entries(
            of: ids, isShared ? shareFolder(for: caller) : nil, details, caller)
    }

    /// Finds an item by its number alone, first in the caller's drive and then in the drives that
    /// share items with the caller. Numbers are times in microseconds, so drives rarely share one.
    package func entry(
        numbered number: UInt64, including details: TreeDetails = [], for caller: Caller
    ) async throws -> (path: [String], entry: TreeEntry)? {
        let own = ItemID(drive: caller.drive, number: number)
        if let found = try await entries(of: [own], nil, details, caller).first { return found }
        guard let folder = try await shareFolder(for: caller) else { return nil }
        if number == ShareFolder.number {
            return ([folder.name], try await entry(at: [folder.name], for: caller))
        }
        let ids = Self.drives(of: try folder.shares.map(\.id)).map {
            ItemID(drive: $0, number: number)
        }
        return try await entries(of: ids, folder, details, caller).first
    }

    private func entries(
        of ids: [ItemID], _ folder: ShareFolder?, _ details: TreeDetails, _ caller: Caller
    ) async throws -> [(path: [String], entry: TreeEntry)] {
        let found = try await lookUp(
            ids, wantsProperties: details.contains(.properties), wantsAncestors: true, caller)
        var tops: [ItemID: [String]] = [.root(of: caller.drive): []]
        if let folder {
            for share in try folder.shares { tops[share.id] = [folder.name, share.name] }
        }
        var sizes = FolderSizer(self, caller)
        var entries: [(path: [String], entry: TreeEntry)] = []
        for id in ids {
            guard let item = found[id] else { continue }
            let steps = item.ancestors + [AncestorInfo(item: id.number, name: item.info.name)]
            guard
                let top = steps.firstIndex(where: {
                    tops[ItemID(drive: id.drive, number: $0.item)] != nil
                }), let start = tops[ItemID(drive: id.drive, number: steps[top].item)]
            else { continue }
            let path = start + steps[(top + 1)...].map(\.name)
            guard !path.isEmpty else {
                entries.append(([], try await entry(at: [], including: details, for: caller)))
                continue
            }
            let place: TreeEntry.Place =
                start.isEmpty ? .own : path == start ? .share : .insideShare
            var entry = TreeEntry(item, in: id.drive, at: place, named: path.last)
            if details.contains(.folderSizes), entry.byteCount == nil {
                entry.byteCount = await sizes.byteCount(of: entry)
            }
            entries.append((path, entry))
        }
        return entries
    }

    /// Reads items of any drives. Those that are gone, trashed or hidden are left out.
    func lookUp(
        _ ids: [ItemID], wantsProperties: Bool, wantsAncestors: Bool = false, _ caller: Caller
    ) async throws -> [ItemID: BrowsedItem] {
        let byDrive = Dictionary(grouping: ids, by: \.drive)
        let drives = Self.drives(of: ids)
        let answers = try await concurrently(drives) { drive in
            let question = LookUpQuery(
                items: (byDrive[drive] ?? []).map { ItemNumber(item: $0.number) }, epoch: epoch,
                wantsProperties: wantsProperties, wantsAncestors: wantsAncestors)
            return try await lookUp(question, in: drive, caller)
        }
        var found: [ItemID: BrowsedItem] = [:]
        for (drive, items) in zip(drives, answers) {
            for item in items { found[ItemID(drive: drive, number: item.info.entry.item)] = item }
        }
        return found
    }

    private func lookUp(
        _ all: LookUpQuery, in drive: DriveID, _ caller: Caller
    ) async throws -> [BrowsedItem] {
        var (question, rest, items) = (all, all.items[...], [] as [BrowsedItem])
        while !rest.isEmpty {
            question.items = Array(rest.prefix(Int(settings.tree.pageItemCount)))
            let answer: DriveQueryAnswerAnswer
            do { answer = try await query(.lookUp(question), in: drive, caller) } catch let error
                as DriveError where error.code == .noDrive
            {
                // The drive is gone, because its owner's account was deleted.
                return []
            }
            guard case .lookUp(let page) = answer, page.examinedCount > 0 else {
                throw ServiceError.unexpectedAnswer
            }
            items += page.items
            rest = rest.dropFirst(Int(page.examinedCount))
        }
        return items
    }

    /// The drives of the items, each once, in the order of their first items.
    private static func drives(of ids: [ItemID]) -> [DriveID] {
        var seen: Set<DriveID> = []
        return ids.map(\.drive).filter { seen.insert($0).inserted }
    }
}
