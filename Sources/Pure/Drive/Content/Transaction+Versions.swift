internal import KeyValue
internal import Names
internal import Schema
internal import World

// Versions of files.
//
// 1. A file's version numbers grow from 1 and are never reused. The highest is current, and the
//    entry describes its content.
// 2. A save that is based on an outdated version overwrites nothing. It becomes a conflicted copy
//    beside the file, with the same access.
// 3. A version is removed when it is neither among the last hundred nor younger than thirty days,
//    or when it is older than a year. The current version and versions that are kept forever always
//    stay. A version's age counts from when the next one replaced it, so saving over an old file
//    loses nothing. Each save removes a few expired versions. A sweep removes the rest, at the time
//    that is stored in the entry and in an aging row. `Transaction+Thinning` removes some earlier.
// 4. So a version that an editor overwrites can be restored. Only an owner may delete a version, or
//    stop keeping one.
// 5. Viewers see only the current version, so sharing a file doesn't reveal content that was
//    removed from it.
// 6. New content makes a symbolic link a regular file, unless the save states the link's type. A
//    restored version is a link only if it was saved as one. So text never becomes a link's target.
extension Transaction {
    // MARK: Contents

    /// Creates another version with the same content as `original`. The caller charges the quota.
    func shared(_ original: VersionRow) throws(Failure) -> VersionRow {
        var version = original
        version.created = time
        version.user = actor.user
        version.device = actor.device
        (version.byteCountShared, version.origin, version.formerTag) = (nil, nil, nil)
        if let manifest = version.manifest { try share(manifest: manifest) }
        try shareText(of: version)
        return version
    }

    /// Removes one version of a file. Unless the whole file is removed, the caller must then call
    /// `recharge` to update the quota charges of later versions.
    func drop(
        version number: UInt64, of file: UInt64, withItemAt deleted: UInt64? = nil,
        isThinned: Bool = false
    )
        throws(Failure)
    {
        let version = try storedVersion(number, of: file)
        drive.byteCountUsed -= version.byteCountCharged
        replaceFee(version.fee, with: nil)
        let key = keys.version(file, number)
        if let chunks = version.chunks.flatMap({ ChunkList($0) }) {
            try dropReferences(chunks, from: key)
        }
        if try !retain(version, number, of: file, withItemAt: deleted) {
            try dropContent(of: version, by: isThinned ? nil : maker(of: version))
        }
        if version.isInfected { try setQuarantined(false, number, of: file) }
        if let checksum = version.checksum { try remove(keys.checksum(checksum, file, number)) }
        try remove(key)
    }

    /// Gives up the content of a version whose references are gone. Its bytes count as abandoned
    /// by `maker`.
    func dropContent(of version: VersionRow, by maker: VersionCreator?) throws(Failure) {
        if let maker, let chunks = version.chunks.flatMap({ ChunkList($0) }) {
            try abandon(chunks, of: maker)
        }
        if let manifest = version.manifest { try drop(manifest: manifest, of: maker) }
        try dropText(of: version)
    }

    func storedVersion(_ number: UInt64, of file: UInt64) throws(Failure) -> VersionRow {
        guard let version = try contentRow(VersionRow.self, at: keys.version(file, number)) else {
            throw refusal(.noVersion, item: file, value: number)
        }
        return version
    }

    /// Makes a version the file's current one. The caller persists the changed entry.
    func setCurrent(
        _ version: VersionRow, in entry: inout EntryRow, run: UInt64? = nil, number: UInt64? = nil
    ) throws(Failure) {
        var version = version
        version.run = run
        version.isSymlink = entry.isSymlink ? true : nil
        try chargeFee(of: &version)
        try dropUncoveredText(of: entry)
        let number = number ?? (entry.version ?? 0) + 1
        entry.version = number
        entry.byteCount = version.byteCount == 0 ? nil : version.byteCount
        entry.modified = version.modified
        entry.checksum = version.checksum
        entry.digest = version.digest
        entry.hashes = version.hashes
        try replaceText(of: &entry, with: version.text)
        entry.saved = version.created
        (entry.blurHash, entry.media) = (nil, nil)
        entry.scan = version.scan?.state
        if !version.needsScan, entry.scannedVersion ?? 0 == number - 1 {
            entry.scannedVersion = number
        }
        try put(version, number, of: entry.item)
    }

    func chargeFee(of version: inout VersionRow) throws(Failure) {
        version.fee =
            MetadataFee.version(chunkCount: try chunkCount(of: version))
            + MetadataFee.headers(version.headers)
        replaceFee(nil, with: version.fee)
    }

    /// Writes a version's row, its index rows and its references.
    func put(_ version: VersionRow, _ number: UInt64, of file: UInt64) throws(Failure) {
        if version.isInfected { try setQuarantined(true, number, of: file) }
        let key = keys.version(file, number)
        try put(version, at: key, isNew: true)
        if let checksum = version.checksum {
            try put(bytes: [], at: keys.checksum(checksum, file, number), isNew: true)
        }
        if let chunks = version.chunks.flatMap({ ChunkList($0) }) {
            try addReferences(chunks, from: key)
        }
    }

    // MARK: Commands

    func save(_ save: SaveFile) throws(Failure) -> DriveResult {
        let (walk, entry) = try editableFile(save.item)
        try requireMayReplace(entry)
        let isConflict = save.baseVersion != entry.version ?? 0
        let version = try version(
            of: save.content, modified: save.modified ?? time, for: isConflict ? nil : entry)
        if isConflict { return try addConflictedCopy(of: walk, entry, version) }
        return try setCurrent(version, of: walk, entry)
    }

    func restore(_ restore: RestoreVersion) throws(Failure) -> DriveResult {
        let (walk, entry) = try editableFile(restore.item)
        try requireMayReplace(entry)
        guard restore.version != entry.version else {
            return result(walk.number, walk.item.name, entry)
        }
        var version = try shared(readableVersion(restore.version, of: walk.number))
        if isGuest, version.isSymlink == true { throw refusal(.forbidden, item: entry.item) }
        try compare(&version, with: latestVersions(of: entry))
        try chargeRestored(version.byteCountCharged)
        return try setCurrent(version, of: walk, entry, type: version.linkType, isRestore: true)
    }

    func keep(_ keep: KeepVersion) throws(Failure) -> DriveResult {
        let (walk, entry) = try editableFile(keep.item)
        _ = try storedVersion(keep.version, of: walk.number)
        if keep.isKept {
            guard try keptVersions(of: walk.number).count < limits.keptVersionCountMax else {
                throw refusal(
                    .tooManyKept, item: walk.number, limit: UInt64(limits.keptVersionCountMax))
            }
            try put(bytes: [], at: keys.kept(walk.number, keep.version))
        } else {
            try require(.owner, on: walk)  // Invariant 4: owners only.
            try remove(keys.kept(walk.number, keep.version))
        }
        try updateAging(of: walk, entry)
        return result(walk.number, walk.item.name, entry)
    }

    func delete(_ delete: DeleteVersion) throws(Failure) -> DriveResult {
        let (walk, entry) = try editableFile(delete.item)
        try require(.owner, on: walk)  // Invariant 4: owners only.
        if delete.version != entry.version,
            try baseOfUnsavedEdits(of: walk.number) == delete.version
        {
            throw refusal(.editsPaused)
        }
        guard delete.version != entry.version else {
            throw refusal(.versionCurrent, item: walk.number, value: delete.version)
        }
        try remove(version: delete.version, of: walk, entry)
        return result(walk.number, walk.item.name, entry)
    }

    /// Deletes a version other than the current one, and records that in the audit trail.
    func remove(version number: UInt64, of walk: AncestorWalk, _ entry: EntryRow) throws(Failure) {
        try drop(version: number, of: walk.number)
        try recharge(walk.number, afterRemoving: [number])
        try remove(keys.kept(walk.number, number))
        var row = audit(.versionDeleted, walk.number, walk.item)
        row.number = number
        try put(row)
        try updateAging(of: walk, entry)
    }

    /// Refuses a guest's change to the content of a symbolic link, because clients would create a
    /// link to the guest's target on their machines.
    func requireMayReplace(_ entry: EntryRow) throws(Failure) {
        if isGuest, entry.isSymlink { throw refusal(.forbidden, item: entry.item) }
    }

    var isGuest: Bool { actor.user == 0 || actor.isPresigned == true }

    func editableFile(_ reference: ItemReference) throws(Failure) -> (AncestorWalk, EntryRow) {
        let walk = try visible(reference)
        try requireInTree(walk)
        try require(.editor, on: walk)
        let entry = try entry(of: walk)
        guard entry.kind == .file else { throw refusal(.notAFile, item: walk.number) }
        return (walk, entry)
    }

    func setCurrent(
        _ version: VersionRow, of walk: AncestorWalk, _ entry: EntryRow, type: String? = nil,
        mode: UInt32? = nil, isRestore: Bool = false
    ) throws(Failure) -> DriveResult {
        let run = try isRestore ? nil : continuedRun(of: entry)
        var changed = entry
        changed.setAttributesOfSave(type: type, mode: mode)
        try setCurrent(version, in: &changed, run: run)
        changed.user = actor.user
        changed.revision = try record(
            .content, walk.number, walk.item, version: changed.version)
        if isReplacingSave, let previous = entry.version {
            try drop(version: previous, of: walk.number)
            try recharge(walk.number, afterRemoving: [previous])
            changed.replacedCount = (entry.replacedCount ?? 0) + 1
            try setAging(agingVersions(of: changed, countMax: 0).next, of: &changed)
        } else {
            try prune(&changed)
            if let run { try thin(&changed, inRun: run) }
        }
        try replaceEntry(of: walk.number, walk.item, entry, with: changed)
        return result(walk.number, walk.item.name, changed)
    }

    func addConflictedCopy(
        of walk: AncestorWalk, _ original: EntryRow, _ version: VersionRow, type: String? = nil,
        mode: UInt32? = nil
    ) throws(Failure) -> DriveResult {
        let name = try freeName(conflictedName(of: walk), in: walk.item.parent, .rename)
        var copy = EntryRow(
            item: takeNumber(), kind: .file, created: time, modified: version.modified,
            user: actor.user, revision: 0, type: original.type, mode: original.mode)
        copy.setAttributesOfSave(type: type, mode: mode)
        try setCurrent(version, in: &copy)
        // Principals that are denied the original file stay denied its conflicted copy, even after
        // the original is deleted.
        var result = try add(
            ItemRow(
                parent: walk.item.parent, name: name,
                accessOf: walk.item.accessOf ?? walk.number), copy,
            grants: liveGrants(on: walk.number, walk.item).filter { $0.role == .denied })
        result.isConflict = true
        try notify(
            NoticeRow(
                kind: .conflict, time: time, user: actor.user, item: result.item, name: name))
        return result
    }

    func conflictedName(of walk: AncestorWalk) throws(Failure) -> String {
        try Names.checked(
            Names.conflictedCopy(
                of: walk.item.name, device: actor.deviceName ?? "unknown device",
                date: "\(CalendarDate(nanosecondsSince1970: time))"))
    }

    // MARK: Retention

    /// Removes a file's expired versions (invariant 3). The caller persists the changed entry.
    func prune(_ entry: inout EntryRow) throws(Failure) {
        guard try !isAgingKnown(&entry) else { return }
        let (old, next) = try agingVersions(of: entry, countMax: limits.prunedVersionCount)
        for number in old { try drop(version: number, of: entry.item) }
        try recharge(entry.item, afterRemoving: old)
        try setAging(next, of: &entry)
    }

    /// Whether the stored time at which the file's next version expires is still right after a
    /// save. While a file has few versions, a save affects only the previous version's expiry. This
    /// spares most saves two scans.
    private func isAgingKnown(_ entry: inout EntryRow) throws(Failure) -> Bool {
        let current = entry.version ?? 0
        guard current <= limits.versionCount else { return false }
        if let aging = entry.aging { return aging > provenTime }
        guard current > 1 else { return true }
        let before = current - 1
        guard try bytes(at: keys.kept(entry.item, before)) == nil else { return true }
        guard try protectedBase(of: entry.item) != before else { return true }
        try setAging(time + 1 + versionTime, of: &entry)
        return true
    }

    func setAging(_ time: UInt64?, of entry: inout EntryRow) throws(Failure) {
        guard time != entry.aging else { return }
        if let before = entry.aging { try remove(keys.aging(before, entry.item)) }
        if let time {
            try put(bytes: [], at: keys.aging(time, entry.item))
            requestSweep(at: time)
        }
        entry.aging = time
    }

    /// Returns up to `countMax` expired versions of a file, and the time at which the next one
    /// expires. Versions with lower numbers expire sooner.
    func agingVersions(
        of entry: EntryRow, countMax: Int
    ) throws(Failure) -> (old: [UInt64], next: UInt64?) {
        let current = entry.version ?? 0
        var kept = try keptVersions(of: entry.item)
        if let base = try protectedBase(of: entry.item) { kept.append(base) }
        var (old, next) = ([] as [UInt64], nil as UInt64?)
        /// The number of the previous version, unless it is kept forever. A version's age counts
        /// from the creation of its successor.
        var last: UInt64?
        let prefix = keys.versions(of: entry.item)
        try scan(prefix) { (rest, value) throws(Failure) in
            var reader = KeyReader(rest)
            guard let number = reader.ordered() else { throw damaged("a version", prefix + rest) }
            if let before = last {
                let replaced = try decode(VersionRow.self, value, at: prefix + rest).created
                let isCounted = current - before < limits.versionCount &+ (entry.replacedCount ?? 0)
                let due =
                    replaced + 1
                    + (isCounted
                        ? versionTime : min(limits.versionAge, versionTime))
                guard due <= provenTime, old.count < countMax else {
                    next = due
                    return false
                }
                old.append(before)
            }
            last = kept.contains(number) ? nil : number
            return number < current
        }
        return (old, next)
    }

    /// Recomputes when a file's next version expires, after versions were removed or lost their
    /// keep-forever flag.
    func updateAging(of walk: AncestorWalk, _ entry: EntryRow) throws(Failure) {
        var changed = entry
        try setAging(agingVersions(of: entry, countMax: 0).next, of: &changed)
        if changed != entry { try replaceEntry(of: walk.number, walk.item, entry, with: changed) }
    }

    func keptVersions(of file: UInt64) throws(Failure) -> [UInt64] {
        var kept: [UInt64] = []
        try scan(keys.kept(of: file)) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            if let number = reader.ordered() { kept.append(number) }
            return true
        }
        return kept
    }

    // MARK: Reading

    func versions(_ query: VersionsQuery) throws(Failure) -> VersionsAnswer {
        let walk = try visible(query.item)
        try require(.editor, on: walk)  // Invariant 5: viewers see no history.
        let entry = try entry(of: walk)
        guard entry.kind == .file else { throw refusal(.notAFile, item: walk.number) }
        let kept = try keptVersions(of: walk.number)
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        let prefix = keys.versions(of: walk.number)
        var start: ArraySlice<UInt8>?
        if let before = query.before {
            var bytes: [UInt8] = []
            bytes.append(ordered: before)
            start = bytes[...]
        }
        var answer = VersionsAnswer(hasMore: false)
        try scan(prefix, after: start, descending: true) { (rest, value) throws(Failure) in
            guard answer.versions.count < countMax else {
                answer.hasMore = true
                return false
            }
            var reader = KeyReader(rest)
            guard let number = reader.ordered() else { throw damaged("a version", prefix + rest) }
            var version = try decode(VersionRow.self, value, at: prefix + rest)
            version.headers = []  // A page with all headers wouldn't fit into a message.
            version.scan =
                version.scan
                ?? unscannedState(byteCount: version.byteCount).map { VersionScan(state: $0) }
            answer.versions.append(
                Version(number: number, version: version, isKept: kept.contains(number)))
            return true
        }
        return answer
    }

    /// Whether a viewer may finish reading a large version that was replaced a short while ago. The
    /// digest proves that the viewer has seen that version.
    private func isBeingRead(_ number: UInt64, of file: UInt64, knowing known: FixedBytes<32>?)
        throws(Failure) -> Bool
    {
        guard let known, let version = try row(VersionRow.self, at: keys.version(file, number)),
            version.byteCount > 256 << 10, try digest(of: version) == known,
            let next = try versions(
                of: file, beyond: number, descending: false, laterThan: number, countMax: 1
            ).first
        else { return false }
        return time - min(time, next.row.created) < Limits.replacedReadTime
    }

    func manifest(_ query: ManifestQuery, knowing digest: FixedBytes<32>? = nil) throws(Failure)
        -> ManifestAnswer
    {
        if actor.isAuditor == true { return try heldManifest(query) }
        let walk = try visible(ItemReference(number: query.item, path: query.path))
        let entry = try entry(of: walk)
        guard entry.kind == .file else { throw refusal(.notAFile, item: walk.number) }
        let info =
            query.page == 0 && query.offset == nil
            ? info(walk.item.parent, walk.item.name, entry) : nil
        guard let number = query.version ?? entry.version else {
            return ManifestAnswer(
                version: 0, byteCount: 0, chunks: [], pageCount: 0, page: 0, start: 0, info: info)
        }
        // Invariant 5: viewers see only the current version.
        if number != entry.version, try !isBeingRead(number, of: walk.number, knowing: digest) {
            try require(.editor, on: walk)
        }
        let version =
            if let base = try versionForSavingEdits(number, of: walk.number) { base } else {
                try readableVersion(number, of: walk.number)
            }
        return try manifest(
            query, of: version, number,
            saved: number == entry.version ? entry.saved : version.created, info: info)
    }

    func manifest(
        _ query: ManifestQuery, of version: VersionRow, _ number: UInt64, saved: UInt64?,
        info: ItemInfo?
    ) throws(Failure) -> ManifestAnswer {
        var answer = ManifestAnswer(
            version: number, byteCount: version.byteCount, chunks: [], pageCount: 1,
            page: query.page, start: 0, info: info, checksum: version.checksum,
            saved: saved)
        (answer.hashes, answer.formerTag) = (version.hashes, version.formerTag)
        if query.wantsOrigin == true {
            answer.origin =
                version.origin ?? VersionOrigin(user: version.user, created: version.created)
        }
        if info != nil { answer.headers = version.headers }
        if query.prefersText == true, let text = version.text {
            try describe(text, in: &answer)
        } else if let manifest = version.manifest {
            answer.pageCount = try self.manifest(manifest).pageCount
            if answer.pageCount == 0 { answer.data = try data(of: manifest) }
            if let offset = query.offset {
                answer.page = try pageNumber(at: offset, of: manifest, answer.pageCount)
            }
            if answer.page < answer.pageCount {
                let page = try pageRow(answer.page, of: manifest)
                answer.chunks = page.chunks
                answer.start = page.start
            }
        } else if query.page == 0 {
            answer.chunks = version.chunks ?? []
        }
        return answer
    }

    /// Finds the manifest page for a byte offset: the last page that begins at or before it.
    func pageNumber(
        at offset: UInt64, of manifest: UInt64, _ pageCount: UInt32
    ) throws(Failure) -> UInt32 {
        var (low, high) = (0 as UInt32, pageCount)
        while low + 1 < high {
            let middle = low + (high - low) / 2
            if try pageRow(middle, of: manifest).start <= offset {
                low = middle
            } else {
                high = middle
            }
        }
        return low
    }
}

extension EntryRow {
    static let symlinkType = "inode/symlink"

    /// Stores what a save has stated. A former link keeps neither its type nor its permission bits,
    /// which allow everything (invariant 6).
    fileprivate mutating func setAttributesOfSave(type stated: String?, mode statedMode: UInt32?) {
        if isSymlink { (type, mode) = (nil, nil) }
        type = stated ?? type
        setMode(statedMode)
    }
}

extension VersionRow {
    /// The type that restoring this version has to state (invariant 6).
    var linkType: String? { isSymlink == true ? EntryRow.symlinkType : nil }
}
