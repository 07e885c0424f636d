internal import Drive
internal import Schema

// The model's versions, quota and trash.
extension Model {
    mutating func takeNumber() -> UInt64 {
        numberNext = max(numberNext, time / 1_000) + 1
        return numberNext - 1
    }

    package var byteCountReserved: UInt64 { uploads.values.reduce(0) { $0 + $1.reserved } }

    /// All referenced chunks.
    package var chunks: Set<[UInt8]> {
        var chunks = retainedChunks
        for item in items.values { chunks.formUnion(item.versions.flatMap(\.chunks)) }
        for upload in uploads.values { chunks.formUnion(upload.pages.flatMap { Self.ids(of: $0) }) }
        return chunks.union(chunksOfParts)
    }

    static func ids(of chunks: [UInt8]) -> [[UInt8]] {
        stride(from: 0, to: chunks.count, by: 36).map { Array(chunks[$0..<($0 + 32)]) }
    }

    static func byteCount(of chunks: [UInt8]) -> UInt64 {
        stride(from: 0, to: chunks.count, by: 36).reduce(0) {
            $0 + chunks[($1 + 32)..<($1 + 36)].reversed().reduce(0) { $0 << 8 | UInt64($1) }
        }
    }

    /// Refuses a list unless it consists of whole chunks with possible lengths.
    static func requireWellFormed(_ chunks: [UInt8]) throws(Refusal) {
        guard chunks.count % 36 == 0,
            stride(from: 0, to: chunks.count, by: 36).allSatisfy({
                1...(16 << 20) ~= byteCount(of: Array(chunks[$0..<($0 + 36)]))
            })
        else { throw Refusal(code: .chunksMalformed) }
    }

    /// Refuses listed chunks unless a gateway has confirmed them recently.
    func requireFresh(_ chunks: [UInt8]) throws(Refusal) {
        try Self.requireWellFormed(chunks)
        guard !chunks.isEmpty else { return }
        guard let checked, checked <= time + limits.clockSkewMax,
            time <= checked + limits.checkTimeMax
        else { throw Refusal(code: .checkTooOld) }
    }

    /// `earlier` holds the existing versions of the file that receives the content.
    mutating func take(
        _ content: Content, modified: UInt64, after earlier: [ModelFileVersion] = []
    ) throws(Refusal) -> ModelFileVersion {
        var version = ModelFileVersion(
            number: 0, byteCount: 0, chunks: [], created: time, modified: modified,
            checksum: content.checksum, hashes: content.hashes, headers: content.headers)
        if Self.byteCount(of: content.headers) > 8_192 { throw Refusal(code: .headersTooLarge) }
        switch content.source {
        case .small(let small):
            guard !small.data.isEmpty else { break }
            (version.data, version.byteCount) = (small.data, UInt64(small.data.count))
            let equal = compared(among: earlier[...]).last {
                $0.data == small.data && $0.checksum == content.checksum
            }
            if let equal {
                version.pieces = equal.pieces
            } else {
                try requireRoom(version.byteCount)
                let manifest = takeNumber()
                describe(&version, pages: [], manifest: manifest)
            }
        case .inlineChunks(let inline):
            try requireFresh(inline.chunks)
            version.byteCount = Self.byteCount(of: inline.chunks)
            version.chunks = Self.ids(of: inline.chunks)
            describe(&version, pages: [inline.chunks], manifest: 0)
            try requireRoom(charge(of: version, after: earlier[...]))
        case .version(let source): return try copy(source, as: version, after: earlier)
        case .upload(let reference):
            let upload = try upload(reference.number)
            guard upload.missing.allSatisfy(\.isEmpty) else { throw Refusal(code: .chunksMissing) }
            version.byteCount = upload.byteCount
            version.chunks = upload.pages.flatMap { Self.ids(of: $0) }
            describe(&version, pages: upload.pages, manifest: reference.number)
            let charged = charge(of: version, after: earlier[...])
            if charged > upload.reserved { try requireRoom(charged - upload.reserved) }
            endUpload(reference.number, isSaved: true)
        }
        return version
    }

    func append(_ version: ModelFileVersion, to item: inout Item) {
        var version = version
        item.versionLast += 1
        version.number = item.versionLast
        version.created = time
        version.isByOwner = actor.user == owner
        version.user = actor.user
        version.isSymlink = item.type == "inode/symlink"
        item.versions.append(version)
        item.blurHash = nil
    }

    // MARK: Versions

    func file(_ reference: ItemReference) throws(Refusal) -> (UInt64, Item) {
        let number = try inTree(reference)
        guard let item = items[number], item.kind == .file else { throw Refusal(code: .notAFile) }
        return (number, item)
    }

    mutating func save(_ save: SaveFile, defaultType: String? = nil) throws(Refusal) -> DriveResult
    {
        var (number, item) = try file(save.item)
        try requireMayReplace(number)
        let version = try take(
            save.content, modified: save.modified ?? time,
            after: save.baseVersion == item.versionLast ? item.versions : [])
        if item.type == "inode/symlink" { (item.type, item.mode) = (defaultType, nil) }
        guard save.baseVersion == item.versionLast else {
            let device = actor.deviceName ?? "unknown device"
            let name = Self.marked(item.name, "conflicted copy, \(device), \(day)")
            var copy = Item(
                parent: item.parent, name: try free(name, in: item.parent, .rename),
                kind: .file, created: time, modified: save.modified ?? time, user: actor.user,
                type: item.type, mode: item.mode)
            append(version, to: &copy)
            copy.grants = item.grants.filter { $0.role == .denied && $0.expires ?? .max > time }
            copy.accessOf = item.accessOf ?? number
            var result = try add(copy)
            result.isConflict = true
            return result
        }
        item.modified = save.modified ?? time
        return try set(number, item, version)
    }

    /// The Gregorian date in UTC, computed by counting years from 1970.
    private var day: String {
        var (year, days) = (1970, Int(time / 86_400_000_000_000))
        func isLeap(_ year: Int) -> Bool { year % 4 == 0 && year % 100 != 0 || year % 400 == 0 }
        while days >= (isLeap(year) ? 366 : 365) {
            days -= isLeap(year) ? 366 : 365
            year += 1
        }
        var month = 1
        for length in [31, isLeap(year) ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30] {
            guard days >= length else { break }
            days -= length
            month += 1
        }
        func two(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
        return "\(year)-\(two(month))-\(two(days + 1))"
    }

    mutating func restore(_ restore: RestoreVersion) throws(Refusal) -> DriveResult {
        var (number, item) = try file(restore.item)
        try requireMayReplace(number)
        guard var version = item.versions.first(where: { $0.number == restore.version }) else {
            throw Refusal(code: .noVersion)
        }
        if version.number == item.versionLast { return result(number) }
        if actor.user == 0, version.isSymlink { throw Refusal(code: .forbidden) }
        if item.type == "inode/symlink" { (item.type, item.mode) = (nil, nil) }
        if version.isSymlink { item.type = "inode/symlink" }
        if actor.user != owner { try requireRoom(charge(of: version, after: item.versions[...])) }
        version.isKept = false
        item.modified = version.modified
        return try set(number, item, version)
    }

    mutating func set(
        _ number: UInt64, _ item: Item, _ version: ModelFileVersion
    ) throws(Refusal) -> DriveResult {
        var item = item
        append(version, to: &item)
        item.user = actor.user
        item.revision = record(.content, number, item)
        var removed: [ModelFileVersion] = []
        let current = item
        item.versions.removeAll { version in
            guard isOld(version, of: current), !version.isKept,
                removed.count < limits.prunedVersionCount
            else { return false }
            removed.append(version)
            return true
        }
        items[number] = item
        retain(removed)
        abandon(removed)
        return result(number)
    }

    mutating func keep(_ keep: KeepVersion) throws(Refusal) -> DriveResult {
        let (number, item) = try file(keep.item)
        guard let place = item.versions.firstIndex(where: { $0.number == keep.version }) else {
            throw Refusal(code: .noVersion)
        }
        if !keep.isKept { try require(.owner, at: number) }
        if keep.isKept, item.versions.filter(\.isKept).count >= limits.keptVersionCountMax {
            throw Refusal(code: .tooManyKept)
        }
        items[number]?.versions[place].isKept = keep.isKept
        return result(number)
    }

    mutating func delete(_ delete: DeleteVersion) throws(Refusal) -> DriveResult {
        let (number, item) = try file(delete.item)
        try require(.owner, at: number)
        if delete.version == item.versionLast, item.versionLast != 0 {
            throw Refusal(code: .versionCurrent)
        }
        guard let place = item.versions.firstIndex(where: { $0.number == delete.version }) else {
            throw Refusal(code: .noVersion)
        }
        items[number]?.versions.remove(at: place)
        retain([item.versions[place]])
        abandon([item.versions[place]])
        return result(number)
    }

    // MARK: Trash

    mutating func trash(_ trash: TrashItem) throws(Refusal) -> DriveResult {
        if trash.acceptsTrashed == true, case let number = try visible(trash.item),
            items[number]?.trashed != nil
        {
            return result(number)
        }
        let number = try inTree(trash.item)
        guard var item = items[number] else { throw Refusal(code: .noItem) }
        if hasRestriction(below: number) { throw Refusal(code: .forbidden) }
        let parentBefore = item.parent
        item.trashed = TrashMark(time: time, user: actor.user, parent: parentBefore)
        item.parent = 2
        item.user = actor.user
        item.revision = record(.trashed, number, item, parentBefore: parentBefore)
        try place(number, item)
        return result(number)
    }

    mutating func restore(_ restore: RestoreItem) throws(Refusal) -> DriveResult {
        let number = try visible(restore.item)
        guard var item = items[number], let mark = item.trashed else {
            throw Refusal(code: .notInTrash)
        }
        // Restoring needs no check of the item's role: an actor who sees it in the trash may edit
        // it.
        if let parent = restore.parent {
            item.parent = try folder(parent)
        } else {
            item.parent = way(up: mark.parent).contains(1) ? mark.parent : 1
            let wasHidden =
                !formerWay(up: number).contains(1)
                || formerWay(up: number).dropFirst().contains {
                    $0 != 1 && live($0).contains { $0.role == .denied }
                }
            if item.parent != mark.parent,
                items[1]?.grants.isEmpty == false && wasHidden
                    || ![.editor, .owner].contains(role(at: 1))
            {
                throw Refusal(code: .accessKept)
            }
        }
        let former = formerWay(up: number)
        try requireMayMove(from: former, to: item.parent)
        try checkDepth(item.parent, item.height)
        item.trashed = nil
        item.name = try free(item.name, in: item.parent, .rename)
        item.user = actor.user
        item.revision = record(.restored, number, item)
        try place(number, item)
        try requireOwnersSharesStand(above: number, from: former)
        return result(number)
    }

    mutating func delete(_ delete: DeleteItem) throws(Refusal) -> DriveResult {
        let number = try visible(delete.item)
        if items[number]?.trashed == nil { throw Refusal(code: .notInTrash) }
        try require(.owner, at: number)
        return doom(number)
    }

    mutating func emptyTrash() throws(Refusal) -> DriveResult {
        if actor.user != owner { throw Refusal(code: .noItem) }
        for number in oldestInTrash().prefix(limits.trashBatchCount) { _ = doom(number) }
        return DriveResult(count: UInt64(children(of: 2).count))
    }

    func oldestInTrash() -> [UInt64] {
        children(of: 2).map { (time: $0.item.trashed?.time ?? 0, number: $0.number) }
            .sorted { ($0.time, $0.number) < ($1.time, $1.number) }.map(\.number)
    }

    mutating func doom(_ number: UInt64) -> DriveResult {
        guard var item = items[number] else { return DriveResult() }
        item.parent = 3
        item.trashed = nil
        item.user = actor.user
        item.revision = record(.deleted, number, item)
        items[number] = item
        let result = self.result(number)
        var waiting = [number]
        while let next = waiting.popLast() {
            waiting += children(of: next).map(\.number)
            retain(items[next]?.versions ?? [])
            deleted[next] = items.removeValue(forKey: next)
        }
        return result
    }

    func isOld(_ version: ModelFileVersion, of item: Item) -> Bool {
        end(of: version, of: item).map { time > $0 } ?? false
    }

    /// When an old version expires; nil for the current one.
    private func end(of version: ModelFileVersion, of item: Item) -> UInt64? {
        let later = item.versions.filter { $0.number > version.number }
        guard let replaced = later.map(\.created).min() else { return nil }
        let isOneOfMany = item.versionLast - version.number >= limits.versionCount
        return replaced + (isOneOfMany ? limits.versionAge : limits.versionAgeMax)
    }

    /// The earliest expiry or deletion that no sweep has handled yet.
    package var sweepDue: UInt64? {
        var times = uploads.values.map(\.due)
        times += children(of: 2).compactMap { $0.item.trashed.map { $0.time + limits.trashTime } }
        for item in items.values {
            times += item.versions.filter { !$0.isKept }.compactMap { end(of: $0, of: item) }
        }
        // The descendants of a deleted folder were deleted with it.
        times += deleted.values.filter { $0.parent == 3 }.map { changes[Int($0.revision) - 1].time }
        return times.min()
    }
}
