internal import World

/// A position in a `RecordTable`. `Slot.max` means none.
typealias Slot = UInt32

/// Stores records by id, and finds them by place, parent and local identity.
///
/// A record whose trees agree takes one row of 136 bytes. The others are kept whole beside the
/// rows. No lookup depends on the trees being well formed.
struct RecordTable: Sendable {
    private struct Row {
        var identity: FileIdentity
        var changeTime: WallTime
        var revision: UInt64
        var version: UInt64
        var saved: WallTime
        /// The item in every tree that has it, unless the record is in `divergent`.
        var item: SyncItem
        var isWritable: Bool
        var driveHides: Bool
        var hasRemote: Bool
        var hasLocal: Bool
        var hasSynced: Bool
        var isDivergent: Bool
    }

    private var rows = PagedArray<Row?>()
    /// The id in each slot. Lookups by id stay within this small array.
    private var slotIDs: [SyncID] = []
    private var freeSlots: [Slot] = []
    private var divergent: [Slot: SyncRecord] = [:]
    private var byID = SlotIndex()
    private var byIdentity = SlotIndex()
    /// The index has one entry for a record's local place, and one for its remote place if that
    /// differs.
    private var byPlace = SlotIndex()
    private var localChildren = ChildLists()
    private var remoteChildren = ChildLists()
    /// Lists items under their synced parent, if that isn't their local parent.
    private var departed: [SyncID: Set<Slot>] = [:]

    var count: Int { rows.count - freeSlots.count }
    var ids: [SyncID] { rows.indices.compactMap { rows[$0] == nil ? nil : slotIDs[$0] } }

    subscript(id: SyncID) -> SyncRecord { slot(of: id).map(record) ?? SyncRecord() }

    func item(_ id: SyncID, on side: Side) -> SyncItem? {
        slot(of: id).flatMap { item(at: $0, on: side) }
    }

    /// Stores a record, or removes it if it is empty. Returns the previous record.
    mutating func update(_ id: SyncID, to new: SyncRecord) -> SyncRecord {
        let known = slot(of: id)
        guard known != nil || !new.isEmpty else { return new }
        let old = known.map(record) ?? SyncRecord()
        let slot = known ?? allocateSlot(for: id)
        reindex(slot, from: old, to: new)
        if rows[Int(slot)]?.isDivergent == true { divergent[slot] = nil }
        guard let item = new.local?.item ?? new.remote?.item ?? new.synced else {
            rows[Int(slot)] = nil
            byID.remove(slot, hash: SlotIndex.hash(id.rawValue))
            freeSlots.append(slot)
            return old
        }
        let isDivergent =
            new.local?.rawName != nil || new.remote?.item ?? item != item
            || new.synced ?? item != item
        if isDivergent { divergent[slot] = new }
        let zero = WallTime(nanosecondsSince1970: 0)
        rows[Int(slot)] = Row(
            identity: new.local?.identity ?? FileIdentity(inode: 0, birthTime: zero),
            changeTime: new.local?.changeTime ?? zero, revision: new.remote?.revision ?? 0,
            version: new.remote?.version ?? 0, saved: new.remote?.saved ?? zero, item: item,
            isWritable: new.remote?.isWritable ?? false,
            driveHides: new.remote?.driveHides ?? false,
            hasRemote: new.remote != nil,
            hasLocal: new.local != nil, hasSynced: new.synced != nil, isDivergent: isDivergent)
        return old
    }

    // MARK: Lookups

    func forEach(at place: SyncItem.Place, on side: Side, _ body: (SyncID) -> Void) {
        byPlace.forEach(hash: place.indexHash) { slot in
            if item(at: slot, on: side)?.place == place { body(id(at: slot)) }
        }
    }

    /// The local item at a place, if only one record has the place and its trees agree.
    func agreedLocalItem(at place: SyncItem.Place) -> (id: SyncID, local: LocalItem)? {
        var (slot, count) = (Slot.max, 0)
        byPlace.forEach(hash: place.indexHash) { (slot, count) = ($0, count + 1) }
        guard count == 1, let row = rows[Int(slot)], row.hasLocal, !row.isDivergent,
            row.item.place == place
        else { return nil }
        let local = LocalItem(item: row.item, identity: row.identity, changeTime: row.changeTime)
        return (id(at: slot), local)
    }

    /// The name of a local item on disk, if it differs from the normalized name.
    func rawName(of id: SyncID) -> [UInt8]? {
        divergent.isEmpty ? nil : slot(of: id).flatMap { divergent[$0]?.local?.rawName }
    }

    func ids(with identity: FileIdentity) -> [SyncID] {
        var ids: [SyncID] = []
        byIdentity.forEach(hash: identity.indexHash) { slot in
            if rows[Int(slot)]?.identity == identity { ids.append(id(at: slot)) }
        }
        return ids.sorted()
    }

    func children(of parent: SyncID, on side: Side) -> some Sequence<SyncID> {
        (side == .local ? localChildren : remoteChildren).slots(in: parent).lazy.map(id)
    }

    /// The items that were in `parent` when they were synced, and aren't in it locally.
    func departedChildren(of parent: SyncID) -> [SyncID] {
        departed[parent]?.map(id).sorted() ?? []
    }

    // MARK: Rows

    private func id(at slot: Slot) -> SyncID { slotIDs[Int(slot)] }

    private func slot(of id: SyncID) -> Slot? {
        byID.first(hash: SlotIndex.hash(id.rawValue)) { self.id(at: $0) == id }
    }

    private func item(at slot: Slot, on side: Side) -> SyncItem? {
        guard let row = rows[Int(slot)], side == .local ? row.hasLocal : row.hasRemote else {
            return nil
        }
        return row.isDivergent ? divergentItem(at: slot, on: side) : row.item
    }

    // The optimizer of Swift 6.3 crashes when it inlines this function.
    @inline(never)
    private func divergentItem(at slot: Slot, on side: Side) -> SyncItem? {
        guard let record = divergent[slot] else { return nil }
        return record[side]
    }

    private func record(at slot: Slot) -> SyncRecord {
        guard let row = rows[Int(slot)] else { return SyncRecord() }
        if row.isDivergent, let record = divergent[slot] { return record }
        var record = SyncRecord(synced: row.hasSynced ? row.item : nil)
        if row.hasLocal {
            record.local = LocalItem(
                item: row.item, identity: row.identity, changeTime: row.changeTime)
        }
        if row.hasRemote {
            record.remote = ServerItem(
                id: id(at: slot), item: row.item, revision: row.revision, version: row.version,
                isWritable: row.isWritable, saved: row.saved, driveHides: row.driveHides)
        }
        return record
    }

    private mutating func allocateSlot(for id: SyncID) -> Slot {
        let slot = freeSlots.popLast() ?? Slot(rows.count)
        if slot == rows.count {
            rows.append(nil)
            slotIDs.append(id)
        }
        slotIDs[Int(slot)] = id
        byID.insert(slot, hash: SlotIndex.hash(id.rawValue))
        return slot
    }

    private mutating func reindex(_ slot: Slot, from old: SyncRecord, to new: SyncRecord) {
        if old.local?.identity != new.local?.identity {
            if let local = old.local { byIdentity.remove(slot, hash: local.identity.indexHash) }
            if let local = new.local { byIdentity.insert(slot, hash: local.identity.indexHash) }
        }
        if old.departedParent != new.departedParent {
            if let parent = old.departedParent {
                departed[parent]?.remove(slot)
                if departed[parent]?.isEmpty == true { departed[parent] = nil }
            }
            if let parent = new.departedParent { departed[parent, default: []].insert(slot) }
        }
        let before = (local: old.local?.item.place, remote: old.remote?.item.place)
        let after = (local: new.local?.item.place, remote: new.remote?.item.place)
        guard before != after else { return }
        if let place = before.local { byPlace.remove(slot, hash: place.indexHash) }
        if let place = before.remote, place != before.local {
            byPlace.remove(slot, hash: place.indexHash)
        }
        if let place = after.local { byPlace.insert(slot, hash: place.indexHash) }
        if let place = after.remote, place != after.local {
            byPlace.insert(slot, hash: place.indexHash)
        }
        if before.local?.parent != after.local?.parent {
            if let place = before.local { localChildren.remove(slot, from: place.parent) }
            if let place = after.local { localChildren.insert(slot, in: place.parent) }
        }
        if before.remote?.parent != after.remote?.parent {
            if let place = before.remote { remoteChildren.remove(slot, from: place.parent) }
            if let place = after.remote { remoteChildren.insert(slot, in: place.parent) }
        }
    }
}

extension SyncRecord {
    fileprivate var departedParent: SyncID? {
        synced?.place.parent == local?.item.place.parent ? nil : synced?.place.parent
    }
}

extension SyncItem.Place {
    fileprivate var indexHash: UInt32 { SlotIndex.hash(parent.rawValue, name) }
}

extension FileIdentity {
    fileprivate var indexHash: UInt32 { SlotIndex.hash(inode) }
}
