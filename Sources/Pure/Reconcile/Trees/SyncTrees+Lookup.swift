extension SyncTrees {
    /// If several items have the name, the result is the lowest id.
    package func child(named name: String, in parent: SyncID, on side: Side) -> SyncID? {
        occupant(of: SyncItem.Place(parent: parent, name: name), on: side)
    }

    /// A quick lookup for a scan. It finds an item only if the trees agree on it, and its name on
    /// disk is normalized.
    package func agreedLocalItem(at place: SyncItem.Place) -> (id: SyncID, local: LocalItem)? {
        table.agreedLocalItem(at: place)
    }

    package func children(of parent: SyncID, on side: Side) -> [SyncID] {
        Array(table.children(of: parent, on: side).reversed())
    }

    /// Everything below a folder. Parents come before their children.
    package func descendants(of folder: SyncID, on side: Side) -> [SyncID] {
        var found = [folder]
        var next = 0
        while next < found.count {
            // An item has one parent, so only a cycle through `folder` can be reached.
            found += children(of: found[next], on: side).filter { $0 != folder }
            next += 1
        }
        return Array(found.dropFirst())
    }

    /// The normalized names from the root to an item, or nil if the item isn't below the root.
    package func path(of id: SyncID, on side: Side) -> [String]? {
        lineage(of: id, on: side)?.reversed().map(\.item.place.name)
    }

    /// The names from the root to an item, as they are on disk.
    package func localPath(of id: SyncID) -> [[UInt8]]? {
        lineage(of: id, on: .local)?.reversed().map {
            table.rawName(of: $0.id) ?? Array($0.item.place.name.utf8)
        }
    }

    /// The local items with this identity. Hard links share one.
    package func ids(with identity: FileIdentity) -> [SyncID] { table.ids(with: identity) }

    func occupant(of place: SyncItem.Place, on side: Side) -> SyncID? {
        var lowest: SyncID?
        table.forEach(at: place, on: side) { lowest = min(lowest ?? $0, $0) }
        return lowest
    }

    func isFreeOnBothSides(_ place: SyncItem.Place) -> Bool {
        occupant(of: place, on: .local) == nil && occupant(of: place, on: .remote) == nil
    }

    /// Whether `folder` would be below `id` after all moves of both sides.
    package func closesCycle(_ id: SyncID, in folder: SyncID) -> Bool {
        var next = folder
        for _ in 0..<Self.depthMax {
            if next == id { return true }
            guard let parent = self[next].merged?.place.parent else { break }
            next = parent
        }
        return false
    }

    /// An item and its ancestors without the root, or nil if the item isn't below the root.
    package func lineage(of id: SyncID, on side: Side) -> [(id: SyncID, item: SyncItem)]? {
        var lineage: [(id: SyncID, item: SyncItem)] = []
        lineage.reserveCapacity(8)
        var next = id
        while next != root {
            guard lineage.count < Self.depthMax, let item = table.item(next, on: side),
                lineage.isEmpty || item.kind == .folder
            else { return nil }
            lineage.append((next, item))
            next = item.place.parent
        }
        return lineage
    }
}
