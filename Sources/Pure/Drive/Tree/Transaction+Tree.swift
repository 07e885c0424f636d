internal import KeyValue
internal import Names
internal import Schema

// Creating, moving and copying files and folders.
extension Transaction {
    func create(_ create: CreateItem) throws(Failure) -> DriveResult {
        let isDropped = create.kind == .file ? try hasUploadLink(to: create.parent) : false
        let parent =
            try isDropped ? walk(from: resolved(create.parent)) : editableFolder(create.parent)
        let name = try freeName(Names.checked(create.name), in: parent.number, create.onClash)
        try checkDepth(below: parent, height: 0)
        var entry = EntryRow(
            item: takeNumber(), kind: create.kind, created: time,
            modified: create.modified ?? time, user: actor.user, revision: 0,
            type: create.kind == .file ? create.type : nil,
            folder: create.kind == .folder ? .empty : nil)
        entry.setMode(create.mode)
        if let content = create.content {
            guard create.kind == .file else { throw refusal(.notAFile, item: entry.item) }
            let number = try create.moved.map { (moved) throws(Failure) in
                try checked(movedNumber: moved.number)
            }
            try setCurrent(
                version(of: content, modified: entry.modified), in: &entry, number: number)
            entry.replacedCount = create.moved?.replacedCount.map { min($0, number ?? 0) }
        }
        if create.kind == .file { try notifyOfLinkUpload(into: parent) }
        return try add(ItemRow(parent: parent.number, name: name), entry)
    }

    func move(_ move: MoveItem) throws(Failure) -> DriveResult {
        let walk = try visible(move.item)
        try requireInTree(walk)
        try require(.editor, on: walk)
        let number = walk.number
        let parent =
            try move.parent.map { (place) throws(Failure) in try editableFolder(place) }
        let entry = try entry(of: walk)
        var moved = walk.item
        moved.parent = parent?.number ?? walk.item.parent
        if let name = move.name { moved.name = try Names.checked(name) }
        if let parent, moved.parent != walk.item.parent {
            guard !parent.contains(number) else { throw refusal(.cycle, item: number) }
            try checkDepth(below: parent, height: entry.folder?.height ?? 0)
            try requireMayMove(walk, to: parent)
        } else if moved.name != walk.item.name {
            // The actor could put a folder of their own at a hidden one's path, and get its uploads.
            try requireMayEdit(allBelow: walk, withTrash: false)
        }
        moved.name = try freeName(moved.name, in: moved.parent, move.onClash, for: number)
        guard moved != walk.item else { return result(number, moved.name, entry) }

        var movedEntry = entry
        movedEntry.user = actor.user
        movedEntry.revision = try record(
            .moved, number, moved, parentBefore: walk.item.parent, version: entry.version)
        try relink(number, walk.item, entry, as: moved, movedEntry)
        if moved.parent != walk.item.parent {
            try requireOwnersSharesStand(above: number, from: walk)
        }
        return result(number, moved.name, movedEntry)
    }

    func copy(_ copy: CopyItem) throws(Failure) -> DriveResult {
        let walk = try visible(copy.item)
        try requireInTree(walk)
        let parent = try editableFolder(copy.parent)
        guard !parent.contains(walk.number) else { throw refusal(.cycle, item: walk.number) }
        let entry = try entry(of: walk)
        let name = try freeName(
            Names.checked(copy.name ?? walk.item.name), in: parent.number, copy.onClash)
        try checkDepth(below: parent, height: entry.folder?.height ?? 0)

        let first = try addCopy(of: entry, in: parent.number, name, copy)
        if copy.isShallow == true { return first }
        var copied = 1
        // Folders whose children still have to be copied, with the numbers of their copies.
        var waiting = entry.folder.map { [(from: walk.number, $0, to: first.item ?? 0)] } ?? []
        while let (from, shape, to) = waiting.popLast() {
            // Check the limit before reading the children: there may be millions.
            copied += Int(shape.childCount)
            guard copied <= limits.copiedCountMax else {
                throw refusal(.copyTooLarge, limit: UInt64(limits.copiedCountMax))
            }
            for (nameKey, child) in try children(of: from) where try isVisible(child.item) {
                guard let name = nameKey.name else {
                    throw damaged("a name", keys.entry(from, nameKey))
                }
                let made = try addCopy(of: child, in: to, name, copy)
                if let shape = child.folder { waiting.append((child.item, shape, made.item ?? 0)) }
            }
        }
        return first
    }

    private func addCopy(
        of original: EntryRow, in parent: UInt64, _ name: String, _ copy: CopyItem
    ) throws(Failure) -> DriveResult {
        var entry = EntryRow(
            item: takeNumber(), kind: original.kind, created: time, modified: original.modified,
            user: actor.user, revision: 0, type: original.type,
            folder: original.folder == nil ? nil : .empty, mode: original.mode)
        if copy.keepsProperties == true { try copyProperties(of: original, to: &entry) }
        try chargeLink(limitingLink()?.token, byteCount: original.byteCount ?? 0, fileCount: 1)
        if let version = original.version {
            let content = try shared(readableVersion(version, of: original.item))
            try charge(content.byteCount)
            try setCurrent(content, in: &entry)
            entry.modified = original.modified
            (entry.blurHash, entry.media) = (original.blurHash, original.media)
        }
        let denials = try inheritedDenials(on: original.item)
        let result = try add(ItemRow(parent: parent, name: name), entry, grants: denials)
        if !denials.isEmpty { try requireOwnersSharesStand(above: entry.item, from: nil) }
        return result
    }

    /// The grants that a copy takes over. Principals that are denied the original are denied the
    /// copy too, but the actor stays exempt from the denials of their groups.
    func inheritedDenials(on number: UInt64) throws(Failure) -> [GrantRow] {
        guard let item = try item(number) else { return [] }
        var grants = try liveGrants(on: number, item)
        if let original = item.accessOf {
            let own = Set(grants.map(\.principal.keyBytes))
            grants += try liveGrants(on: original).filter { !own.contains($0.principal.keyBytes) }
        }
        let denials = grants.filter { $0.role == .denied }
        guard !isOwner, denials.contains(where: { isActor($0.principal) }),
            let own = grants.first(where: { $0.givesAccess && $0.principal == .user(actor.user) })
        else { return denials }
        let exception = GrantRow(
            principal: own.principal, role: own.role == .owner ? .editor : own.role,
            expires: own.expires,
            grantedBy: actor.user, granted: time, isFirm: own.isFirm, isForCopier: true)
        return denials + [exception]
    }

    func add(_ item: ItemRow, _ entry: EntryRow) throws(Failure) -> DriveResult {
        guard drive.itemCount < limits.itemCountMax else {
            throw refusal(.driveFull, limit: limits.itemCountMax)
        }
        drive.itemCount += 1
        var entry = entry
        entry.revision = try record(.created, entry.item, item, version: entry.version)
        try link(entry.item, item, entry)
        return result(entry.item, item.name, entry)
    }

    func result(_ number: UInt64, _ name: String, _ entry: EntryRow) -> DriveResult {
        DriveResult(item: number, name: name, revision: entry.revision, version: entry.version)
    }

    // MARK: Invariants

    /// Resolves a folder that the actor may add to, and that is not in the trash.
    func editableFolder(_ place: ItemReference) throws(Failure) -> AncestorWalk {
        let walk = try visible(place)
        guard walk.isInTree else { throw refusal(.noItem, item: walk.number) }
        _ = try folderShape(walk.number, entry(of: walk))
        try require(.editor, on: walk)
        return walk
    }

    /// Refuses well-known items, such as the root, and items in the trash.
    func requireInTree(_ walk: AncestorWalk) throws(Failure) {
        guard !walk.isWellKnown else { throw refusal(.root, item: walk.number) }
        guard walk.isInTree else { throw refusal(.noItem, item: walk.number) }
    }

    func checkDepth(below parent: AncestorWalk, height: UInt32) throws(Failure) {
        let deepest = parent.depth + 1 + height
        guard deepest <= limits.depthMax else {
            throw refusal(.tooDeep, value: UInt64(deepest), limit: UInt64(limits.depthMax))
        }
    }

    /// Returns the name if it is free, or else a free numbered name if `onClash` asks for that.
    func freeName(
        _ name: String, in parent: UInt64, _ onClash: OnClash, for number: UInt64? = nil
    ) throws(Failure) -> String {
        if parent == WellKnownItem.root, !isOwningAccount, drive.team == nil,
            actor.user != 0 || actor.link != nil,
            Self.namesOtherDrives(name), try child(of: parent, named: name)?.item ?? 0 != number
        {
            throw refusal(.nameReserved, name: name)
        }
        func isFree(_ name: String) throws(Failure) -> Bool {
            if try self.isFree(NameKey(name), in: parent) { return true }
            guard let number else { return false }
            return try child(of: parent, named: name)?.item == number
        }
        guard try !isFree(name) else { return name }
        guard onClash == .rename else { throw refusal(.nameTaken, name: name) }
        // Exponential search, then bisection: the thousandth clash costs twenty lookups. A free
        // number between taken ones may be skipped.
        var (taken, free) = (0 as UInt64, 1 as UInt64)
        while try !isFree(Names.numbered(name, free)) {
            guard free <= Self.doubledNumberMax else { throw refusal(.nameTaken, name: name) }
            // A user can create the numbered names for every power of two in advance, but can't
            // predict a command's time in nanoseconds. So the last attempt uses the time as the
            // number, and a retry gets another one.
            (taken, free) = (free, free < Self.doubledNumberMax ? 2 * free : free + 1 + time)
        }
        while taken + 1 < free {
            let middle = taken + (free - taken) / 2
            if try isFree(Names.numbered(name, middle)) { free = middle } else { taken = middle }
        }
        return Names.numbered(name, free)
    }

    /// Whether WebDAV or S3 use this name in a user's root for the drives of others. An item with it takes
    /// over those paths, so only the user may choose it.
    private static func namesOtherDrives(_ name: String) -> Bool {
        ["shared with me", "team--"].contains { Names.folded(name).utf8.starts(with: $0.utf8) }
    }

    /// The exponential search for a free name such as "file (2)" stops doubling at this number,
    /// which exceeds the maximum number of children in a folder.
    private static let doubledNumberMax: UInt64 = 1 << 22
}

extension FolderShape {
    static let empty = FolderShape(childCount: 0, height: 0, isOrdered: false)
}
