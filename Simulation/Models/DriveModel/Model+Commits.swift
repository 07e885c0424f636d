internal import Drive
internal import Names
internal import Schema

// The model's commits. It takes from the real drive's answer only where a part has ended, and whether
// a hash of rights has changed.
extension Model {
    mutating func commit(
        _ part: CommitPart, _ request: Request, _ digest: FixedBytes<32>?
    ) throws(Refusal) -> DriveAnswer {
        if actor.user == 0 || actor.link != nil { throw Refusal(code: .forbidden) }
        if part.head.sequence > changes.count { throw Refusal(code: .rewound) }
        // After a rollback, another change may have the cursor's number.
        if let seen = part.head.time, part.head.sequence > 0,
            UInt64(changes.count) - part.head.sequence < limits.changeCountMax,
            seen != time(ofChange: part.head.sequence)
        {
            throw Refusal(code: .rewound)
        }
        guard isInside(part.folder, 1) else { throw Refusal(code: .folderGone) }
        let known = requests.last { $0.request == request && time <= $0.time + limits.requestTime }
        var whole = known?.answer ?? DriveAnswer(commitChangeCount: part.changeCount)
        if part.changeCount == 0 {
            guard let count = whole.commitChangeCount else { throw Refusal(code: .requestReused) }
            let left = Int(count) - whole.results.count
            let closed = DriveResult(refused: DriveError(code: .commitClosed))
            whole.results += Array(repeating: closed, count: left)
            if known == nil || left > 0 { keep(whole, to: request, known?.digest) }
            return whole
        }
        if whole.commitChangeCount == 0 { throw Refusal(code: .commitClosed) }
        if whole.commitChangeCount != part.changeCount || known != nil && known?.digest != digest {
            throw Refusal(code: .requestReused)
        }
        if part.first > whole.results.count { throw Refusal(code: .commitClosed) }
        let isNew = part.first == whole.results.count
        let reservation = part.reservation.flatMap { try? upload($0) }
        if let number = part.reservation, reservation != nil { endUpload(number, isSaved: isNew) }
        if isNew {
            apply(part, appendingTo: &whole.results)
            if let reservation, whole.results.count < part.changeCount {
                renew(reservation, of: part, doneCount: whole.results.count - Int(part.first))
            }
            keep(whole, to: request, digest)
        }
        return DriveAnswer(results: Array(whole.results[Int(part.first)...]))
    }

    /// The chunks of the changes that have no result yet stay reserved.
    private mutating func renew(_ reservation: Upload, of part: CommitPart, doneCount: Int) {
        var upload = reservation
        for case .inlineChunks(let short) in part.changes.prefix(doneCount)
            .compactMap(\.content?.source)
        {
            upload.stored -= min(upload.stored, Self.byteCount(of: short.chunks))
        }
        guard upload.stored > 0, upload.pages.isEmpty, upload.limitingLink == nil else { return }
        upload.reserved = upload.stored
        _ = progress(part.reservation ?? 0, upload)
    }

    private mutating func apply(_ part: CommitPart, appendingTo results: inout [DriveResult]) {
        let trimmedCount = changes.count - min(changes.count, Int(limits.changeCountMax))
        var groups: [[CommitChange]] = []
        for change in part.changes {
            if change.isJoined != true || groups.isEmpty { groups.append([]) }
            groups[groups.count - 1].append(change)
        }
        for group in groups {
            let done = results.count - Int(part.first)
            if done > 0, done >= answered.count { break }
            let previous = self
            var added: [DriveResult] = []
            do throws(Refusal) {
                if let told = answered.dropFirst(done).first?.refused, exceedsBudget(told) {
                    throw Refusal(code: told.code)
                }
                if let reason = group.compactMap(\.refused).first {
                    throw Refusal(code: reason.code)
                }
                for var change in group {
                    let own = added.last { $0.item == change.item }?.synced
                    change.revision = own?.revision ?? change.revision
                    let before = self
                    var result = try obeyingLocks { (model) throws(Refusal) in
                        try model.apply(change, of: part, results + added, trimmedCount)
                    }
                    // A file without a version has no stored digest. A shard whose budget is used
                    // up leaves that digest to the gateway.
                    let given = answered.dropFirst(done + added.count).first?.synced
                    if let given, given.version == nil, given.digest == nil {
                        result.synced?.digest = nil
                    }
                    added.append(result)
                    try checkMetadata(after: nil, since: before)
                }
                results += added
            } catch {
                self = previous
                let told = answered.dropFirst(done).first?.refused
                let refused = told?.code == error.code ? told : DriveError(code: error.code)
                results += group.map { _ in DriveResult(refused: refused) }
                for case .inlineChunks(let short) in group.compactMap(\.content?.source) {
                    abandon(Self.byteCount(of: short.chunks), byOwner: actor.user == owner)
                }
            }
        }
    }

    private func isInside(_ number: UInt64, _ folder: UInt64) -> Bool {
        way(up: number).contains(folder) && role(at: number) != nil
    }

    private mutating func apply(
        _ change: CommitChange, of part: CommitPart, _ earlier: [DriveResult], _ trimmedCount: Int
    ) throws(Refusal) -> DriveResult {
        if change.action != .trash, change.state?.kind == .folder,
            change.content != nil || change.version != nil
        {
            throw Refusal(code: .notAFile)
        }
        var number = change.item ?? 0
        if change.action != .create {
            if number == part.folder, items[number]?.kind != .file || change.action != .update {
                throw Refusal(code: .root)
            }
            guard isInside(number, part.folder), items[number]?.revision == change.revision else {
                throw Refusal(code: .changed)
            }
            try require(.editor, at: number)
        }
        guard change.action != .trash, let state = change.state else {
            if hasNews(below: number, since: part.sequence, earlier, trimmedCount)
                || hasOtherRights(at: number, part, earlier)
            {
                throw Refusal(code: .changedBelow)
            }
            return DriveResult(item: try trash(TrashItem(item: .item(number))).item)
        }
        if change.action == .create {
            number = try create(change, state, in: part.folder)
        } else {
            try update(number, change, state, in: part.folder)
        }
        var info = items[number].map { synced(number, $0) }
        if number == part.folder { info?.parent = number }
        return DriveResult(item: number, synced: info)
    }

    /// The hash of rights is opaque, except that the owner's is 0. So for the others, the real drive
    /// says whether it has changed. `CommitTests` checks when it does.
    private func hasOtherRights(at folder: UInt64, _ part: CommitPart, _ earlier: [DriveResult])
        -> Bool
    {
        guard let rights = part.rights, items[folder]?.kind == .folder else { return false }
        if actor.user == owner { return rights != 0 }
        let told = answered.dropFirst(earlier.count - Int(part.first)).first?.refused
        return told?.code == .changedBelow && told?.item == folder
    }

    private func hasNews(
        below folder: UInt64, since seen: UInt64, _ earlier: [DriveResult], _ trimmedCount: Int
    ) -> Bool {
        if let latest = items[folder]?.changeLast, latest > seen,
            latest - seen > limits.examinedChangeCountMax || seen < trimmedCount
        {
            return true
        }
        return zip((1 as UInt64)..., changes).contains { sequence, change in
            sequence > seen && way(up: change.item).dropFirst().contains(folder)
                && ![.trashed, .deleted, .commented].contains(change.kind)
                && (change.kind != .access || change.principal.map(isActors) == true)
                && !earlier.contains {
                    $0.item == change.item && $0.synced?.revision ?? 0 >= sequence
                }
        }
    }

    func synced(_ number: UInt64, _ item: Item) -> SyncedItemInfo {
        let empty = ModelFileVersion(number: 0, byteCount: 0, chunks: [], created: 0, modified: 0)
        return SyncedItemInfo(
            item: number, parent: item.parent, name: item.name, kind: item.kind,
            revision: item.revision, modified: item.modified,
            isWritable: isEditor(role(at: number)),
            isSymlink: item.type == "inode/symlink" ? true : nil, mode: item.mode,
            version: item.versions.last?.number,
            byteCount: item.byteCount == 0 ? nil : item.byteCount,
            digest: item.kind == .file ? toldDigest(of: item.versions.last ?? empty) : nil,
            saved: item.versions.last?.created, hasHadDenial: hasHadDenial)
    }

    func isEditor(_ role: AccessRole?) -> Bool { role == .editor || role == .owner }

    // MARK: Creating and updating

    private mutating func create(
        _ change: CommitChange, _ state: CommitState, in root: UInt64
    ) throws(Refusal) -> UInt64 {
        if let number = change.item {
            let isGone = ![1, 2].contains(way(up: number).last)
            let mayExpose = hasHadDenial == true && change.version?.item != number
            if isGone ? mayExpose : isHidden(number, from: root) {
                throw Refusal(code: .forbidden)
            }
        }
        guard isInside(state.parent, root) else { throw Refusal(code: .changed) }
        let parent = try folder(.item(state.parent))
        let name = try free(checked(state.name), in: parent, .refuse)
        try checkDepth(parent, 0)
        if state.kind == .file, let number = change.item, var item = items[number],
            item.kind == .file
        {
            if isInside(number, root) { throw Refusal(code: .changed) }
            let former = formerWay(up: number)
            if wasDeleted(number, in: root), (try? requireMayMove(from: former, to: parent)) != nil
            {
                (item.parent, item.name, item.trashed, item.user) = (parent, name, nil, actor.user)
                item.revision = record(.restored, number, item)
                try place(number, item)
                _ = try inTree(.item(number))
                try requireOwnersSharesStand(above: number, from: former)
                try save(number, change, state, isRenamed: false, root)
                return number
            }
        }
        let number = takeNumber()
        var item = Item(
            parent: parent, name: name, kind: state.kind, created: time, modified: time,
            user: actor.user, mode: state.mode % 512)
        if state.kind == .file {
            guard
                let version = try version(of: change, state.modified, for: number, after: [], root)
            else {
                throw Refusal(code: .noVersion)
            }
            item.type = state.isSymbolicLink == true ? "inode/symlink" : state.defaultType
            item.modified = state.modified
            append(version, to: &item)
        }
        if let source = change.version.flatMap({ items[$0.item] }) {
            item.grants = inheritedDenials(of: source)
        } else if state.kind == .file, let originalName = Names.original(ofConflictedCopy: name),
            let original = child(of: parent, named: originalName)
                ?? recentlyMoved(from: parent, named: originalName),
            role(at: original) != nil, let source = items[original]
        {
            // Truncated names aren't modelled.
            item.grants = inheritedDenials(of: source)
        }
        var former: [UInt64] = []
        if item.grants.isEmpty, let old = change.item, items[old] != nil {
            former = way(up: old).contains(1) ? way(up: old) : formerWay(up: old)
        }
        for grant in change.item.flatMap({ items[$0] }).map(inheritedDenials) ?? []
        where !item.grants.contains(where: { Self.isSame($0.principal, grant.principal) }) {
            item.grants.append(grant)
        }
        for var grant in change.item.flatMap({ items[$0] }).map({ live($0.grants) }) ?? []
        where grant.isFirm == true && !isEditor(grant.role)
            && (actor.user == owner || !isActors(grant.principal))
            && !item.grants.contains(where: { Self.isSame($0.principal, grant.principal) })
        {
            (grant.isEnded, grant.told) = (true, nil)
            item.grants.append(grant)
        }
        _ = try add(item, as: number)
        if !item.grants.isEmpty { try requireOwnersSharesStand(above: number, from: former) }
        return number
    }

    private func recentlyMoved(from folder: UInt64, named name: String) -> UInt64? {
        let count = min(limits.examinedChangeCountMax, limits.changeCountMax)
        return changes.indices.suffix(Int(count)).last { index in
            let change = changes[index]
            return change.kind == .moved && change.parentBefore == folder
                && items[change.item] != nil
                && changes[..<index].last { $0.item == change.item }?.name == name
        }.map { changes[$0].item }
    }

    private mutating func update(
        _ number: UInt64, _ change: CommitChange, _ state: CommitState, in root: UInt64
    ) throws(Refusal) {
        guard let item = items[number], item.kind == state.kind else {
            throw Refusal(code: state.kind == .file ? .notAFile : .notAFolder)
        }
        if number == root { return try save(number, change, state, isRenamed: false, root) }
        let isMoved = state.parent != item.parent
        if isMoved, !isInside(state.parent, root) { throw Refusal(code: .changed) }
        _ = try move(
            MoveItem(
                item: .item(number), parent: isMoved ? .item(state.parent) : nil, name: state.name,
                onClash: .refuse))
        try save(
            number, change, state, isRenamed: Array(state.name.utf8) != Array(item.name.utf8), root)
    }

    private mutating func save(
        _ number: UInt64, _ change: CommitChange, _ state: CommitState, isRenamed: Bool,
        _ root: UInt64
    ) throws(Refusal) {
        guard var item = items[number] else { return }
        let isFile = item.kind == .file
        let type = isRenamed && isFile && item.type == nil ? state.defaultType : nil
        guard
            let version = try version(
                of: change, state.modified, for: number, after: item.versions, root)
        else {
            _ = try setDetails(
                SetDetails(
                    item: .item(number), modified: isFile ? state.modified : nil, type: type,
                    mode: state.mode))
            return
        }
        if state.isSymbolicLink == true {
            item.type = "inode/symlink"
        } else if item.type == "inode/symlink" {
            item.type = state.defaultType ?? "application/octet-stream"
        }
        (item.type, item.mode, item.modified) = (
            item.type ?? type, state.mode % 512, state.modified
        )
        _ = try set(number, item, version)
    }

    private mutating func version(
        of change: CommitChange, _ modified: UInt64, for file: UInt64,
        after earlier: [ModelFileVersion],
        _ root: UInt64
    ) throws(Refusal) -> ModelFileVersion? {
        var existing: ModelFileVersion?
        if let source = change.version {
            let isCurrent = items[source.item]?.versionLast == source.version
            existing = items[source.item]?.versions.first { $0.number == source.version }
            let digest = change.sourceDigest == nil ? nil : existing.flatMap { toldDigest(of: $0) }
            guard existing != nil, digest == nil || digest == change.sourceDigest,
                isInside(source.item, root) && (isCurrent || isEditor(role(at: source.item)))
                    || wasDeleted(source.item, in: root, isKnown: digest != nil)
            else { throw Refusal(code: .noVersion) }
        } else if let content = change.content {
            guard case .upload(let upload) = content.source else {
                return try take(content, modified: modified, after: earlier)
            }
            existing = committedUpload(upload.number)
            existing?.checksum = content.checksum
            existing?.headers = []
            if existing == nil {
                var version = try take(content, modified: modified, after: earlier)
                version.committedUpload = [upload.number, actor.user, file]
                return version
            }
        }
        guard var version = existing else { return nil }
        try requireRoom(charge(of: version, after: earlier[...]))
        (version.isKept, version.modified) = (false, modified)
        return version
    }

    func committedUpload(_ number: UInt64) -> ModelFileVersion? {
        (Array(items.values) + deleted.values).flatMap(\.versions)
            .first {
                $0.committedUpload.starts(with: [number, actor.user])
                    && (actor.user == owner || isEditor(role(at: $0.committedUpload[2])))
            }
    }

    /// Whether the item is closed to the actor where it is, or where it was before it was trashed.
    private func isHidden(_ number: UInt64, from root: UInt64) -> Bool {
        guard actor.user != owner, items[number] != nil else { return false }
        guard way(up: number).last == 2 else {
            return way(up: number).last == 1 && role(at: number) == nil
        }
        let former = formerWay(up: number)
        return right(along: former.last == 1 ? former : former + way(up: root)) == nil
    }

    /// Whether the item is in the trash, was deleted below `root`, and may be taken by the actor.
    private func wasDeleted(_ number: UInt64, in root: UInt64, isKnown: Bool = false) -> Bool {
        let (way, former) = (way(up: number), formerWay(up: number))
        guard way.count > 1, way.last == 2, let top = items[way[way.count - 2]],
            former.contains(root)
        else { return false }
        if role(at: number) != nil { return true }
        guard isEditor(right(along: former)?.role) else { return false }
        if isKnown { return true }
        let deleted = top.trashed?.time ?? 0
        for (depth, step) in former.enumerated() {
            guard let item = items[step] else { return false }
            let own = live(step).first {
                $0.principal.kind == .user && isActors($0.principal) && isEditor($0.role)
                    && $0.granted <= deleted && $0.isEnded != true
            }
            let isRestricted = item.grants.filter { $0.expires ?? .max > deleted }.contains {
                $0.principal.kind == .user
                    ? isActors($0.principal) && $0.isFirm == true && !isEditor($0.role)
                    : $0.principal.kind != .link && $0.role == .denied
            }
            let isChanged = depth >= way.count - 1 && item.revision > top.revision
            let isDoubtful = isRestricted || isChanged || item.accessOf != nil
            if own != nil || isDoubtful { return own?.isFirm == true || !isDoubtful }
        }
        return false
    }
}
