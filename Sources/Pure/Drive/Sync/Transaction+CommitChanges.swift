internal import KeyValue
internal import Names
internal import Schema

// The changes of a commit.
//
// 1. A change reads and writes only below the synced folder. An item or a parent that is gone,
//    hidden or elsewhere fails the change's condition, like a wrong revision.
// 2. A name that is taken is refused. Nothing is replaced or renamed to make room.
// 3. Each content becomes a version of its own.
// 4. A folder goes to the trash only if the device knows everything in it. So the actor's rights
//    must be unchanged too: new ones may reveal items that were hidden from the device.
// 5. The synced folder itself can't be changed. A file in its place can, but it isn't moved or trashed.
// 6. An item that the actor has lost access to isn't created again from the device's copy.
// 7. A new item has the denials of the item that it replaces or was copied from. If the replaced
//    item was read-only for a user, so is the new one.
// 8. A permanently deleted item has lost its denials. So nothing replaces it if the drive has had any.
extension Transaction {
    /// `earlier` has the results of the commit's changes before this one. The part still has its
    /// `rights` only if they are outdated.
    func apply(
        _ change: CommitChange, of part: CommitPart, after earlier: [DriveResult]
    ) throws(Failure) -> DriveResult {
        if change.action == .trash {
            let (walk, entry) = try expectedItem(of: change, in: part.folder)
            try require(.editor, on: walk)
            if let shape = entry.folder {
                if part.rights != nil { throw refusal(.changedBelow, item: walk.number) }
                try requireUnchanged(below: walk.number, shape, since: part.sequence, earlier)
            }
            _ = try trash(TrashItem(item: ItemReference(number: walk.number)))
            return DriveResult(item: walk.number)
        }
        guard let state = change.state else { throw refusal(.malformed) }
        guard state.kind == .file || !change.hasContent else { throw refusal(.notAFile) }
        let number =
            try change.action == .create
            ? create(change, state, in: part.folder) : update(change, state, in: part.folder)
        let walk = try walk(from: number)
        let place = VisiblePlace(walk: walk, role: try role(on: walk) ?? .viewer)
        let synced = try number == part.folder ? syncedRoot(at: place) : syncedItem(at: place)
        return DriveResult(item: number, synced: synced)
    }

    private func create(
        _ change: CommitChange, _ state: CommitState, in folder: UInt64
    ) throws(Failure) -> UInt64 {
        var replaced: AncestorWalk?
        if let number = change.item {
            if try item(number) != nil, case let walk = try walk(from: number), !walk.isDoomed {
                guard try !isHidden(walk, from: folder) else {
                    throw refusal(.forbidden, item: number)
                }
                replaced = walk
            } else if drive.hasHadDenial == true, change.version?.item != number {
                // A copy of its own version fails below, which tells a mount that the content is gone.
                throw refusal(.forbidden, item: number, value: 2)
            }
        }
        _ = try walk(from: state.parent, within: folder)
        let parent = try editableFolder(ItemReference(number: state.parent))
        let name = try freeName(Names.checked(state.name), in: parent.number, .refuse)
        try checkDepth(below: parent, height: 0)
        if state.kind == .file, let number = change.item,
            try restore(number, to: parent, name, deletedIn: folder)
        {
            try save(change, state, in: walk(from: number), isRenamed: false, folder)
            return number
        }
        var entry = EntryRow(
            item: takeNumber(), kind: state.kind, created: time, modified: time, user: actor.user,
            revision: 0, folder: state.kind == .folder ? .empty : nil)
        entry.setMode(state.mode)
        if state.kind == .file {
            entry.type = state.isSymbolicLink == true ? EntryRow.symlinkType : state.defaultType
            guard
                let version = try version(
                    of: change, state.modified, for: nil, numbered: entry.item, in: folder)
            else {
                throw refusal(.noVersion)
            }
            try setCurrent(version, in: &entry)
        }
        var sources = change.version.map { [$0.item] } ?? []
        if sources.isEmpty, state.kind == .file {
            sources = try originals(ofConflictedCopy: name, in: parent.number)
        }
        var grants: [GrantRow] = []
        for source in sources { grants += try inheritedDenials(on: source) }
        var former: AncestorWalk?
        if let replaced {
            if grants.isEmpty { former = try formerWalk(of: replaced) }
            grants +=
                try inheritedDenials(on: replaced.number) + inheritedLimits(on: replaced.number)
        }
        var principals: Set<[UInt8]?> = []
        grants = grants.filter { principals.insert($0.principal.keyBytes).inserted }
        _ = try add(ItemRow(parent: parent.number, name: name), entry, grants: grants)
        if !grants.isEmpty { try requireOwnersSharesStand(above: entry.item, from: former) }
        return entry.item
    }

    /// The grants that make an item read-only for others. They come as ended grants, which restrict
    /// but give no access.
    private func inheritedLimits(on number: UInt64) throws(Failure) -> [GrantRow] {
        try liveGrants(on: number)
            .filter { $0.mayRestrict && $0.role != .denied && (isOwner || !isActor($0.principal)) }
            .map { grant in
                var limit = grant
                (limit.isEnded, limit.told) = (true, nil)
                return limit
            }
    }

    /// Finds the original by name, because a device uploads a conflicted copy as a new file. A
    /// truncated name may fit several items.
    private func originals(ofConflictedCopy copy: String, in folder: UInt64) throws(Failure)
        -> [UInt64]
    {
        let (name, stem) = (Names.original(ofConflictedCopy: copy), truncatedStem(of: copy))
        guard name != nil || stem != nil else { return [] }
        func fits(_ other: String) -> Bool {
            stem.map { other.utf8.starts(with: $0.utf8) } ?? (other == name)
        }
        var found: [UInt64] = []
        if let stem {
            // The stem may end inside a number, whose sort key begins with its length.
            let text = stem.unicodeScalars.reversed().drop { $0.properties.numericType != nil }
            let start = Names.sortKey(String(String.UnicodeScalarView(text.reversed())))
            let prefix = keys.entries(of: folder) + start
            try scan(prefix) { (rest, value) throws(Failure) in
                if NameKey(stored: start[...] + rest).name.map(fits) == true {
                    found.append(try decode(EntryRow.self, value, at: prefix + rest).item)
                }
                return true
            }
        } else if let name, let entry = try child(of: folder, named: name) {
            found = [entry.item]
        }
        // The original may have been moved while the copy was on its way.
        let count = min(limits.examinedChangeCountMax, limits.changeCountMax)
        for sequence in (drive.changeFirst..<drive.changeNext).reversed().prefix(Int(count)) {
            guard found.isEmpty else { break }
            let change = try storedChange(sequence)
            if change.kind == .moved, let before = change.before, before.parent == folder,
                fits(before.name), try item(change.item) != nil
            {
                found = [change.item]
            }
        }
        var visible: [UInt64] = []
        for number in found.sorted() where try isVisible(number) { visible.append(number) }
        return visible
    }

    /// What is left of the original's name, if that of a conflicted copy may have been truncated.
    private func truncatedStem(of copy: String) -> String? {
        guard copy.utf8.count + 4 > Names.byteCountMax,
            let mark = copy.utf8.ranges(of: " (conflicted copy, ".utf8).last
        else { return nil }
        return String(decoding: copy.utf8[..<mark.lowerBound], as: UTF8.self)
    }

    private func update(
        _ change: CommitChange, _ state: CommitState, in folder: UInt64
    ) throws(Failure) -> UInt64 {
        var (walk, entry) = try expectedItem(of: change, in: folder)
        try require(.editor, on: walk)
        guard entry.kind == state.kind else {
            throw refusal(entry.kind == .file ? .notAFolder : .notAFile, item: walk.number)
        }
        let isRoot = walk.number == folder
        let isMoved = !isRoot && state.parent != walk.item.parent
        let isRenamed = !isRoot && !state.name.utf8.elementsEqual(walk.item.name.utf8)
        if isMoved { _ = try self.walk(from: state.parent, within: folder) }
        if isMoved || isRenamed {
            _ = try move(
                MoveItem(
                    item: ItemReference(number: walk.number),
                    parent: isMoved ? ItemReference(number: state.parent) : nil, name: state.name,
                    onClash: .refuse))
            walk = try self.walk(from: walk.number)
        }
        try save(change, state, in: walk, isRenamed: isRenamed, folder)
        return walk.number
    }

    /// Gives an existing item the change's content, mode and modification time.
    private func save(
        _ change: CommitChange, _ state: CommitState, in walk: AncestorWalk, isRenamed: Bool,
        _ folder: UInt64
    ) throws(Failure) {
        let entry = try entry(of: walk)
        var type = isRenamed && entry.kind == .file && entry.type == nil ? state.defaultType : nil
        guard
            let version = try version(
                of: change, state.modified, for: entry, numbered: entry.item, in: folder)
        else {
            _ = try setDetails(
                SetDetails(
                    item: ItemReference(number: walk.number),
                    modified: entry.kind == .file ? state.modified : nil, type: type,
                    mode: state.mode))
            return
        }
        if state.isSymbolicLink == true {
            type = EntryRow.symlinkType
        } else if entry.isSymlink {
            type = state.defaultType ?? "application/octet-stream"
        }
        _ = try setCurrent(version, of: walk, entry, type: type, mode: state.mode)
    }

    // MARK: Conditions

    /// Resolves the synced folder, or an item below it that the actor can see (invariant 1).
    private func walk(from number: UInt64, within folder: UInt64) throws(Failure) -> AncestorWalk {
        guard try item(number) != nil, case let walk = try walk(from: number),
            walk.contains(folder), try role(on: walk) != nil
        else { throw refusal(.changed, item: number) }
        return walk
    }

    private func expectedItem(
        of change: CommitChange, in folder: UInt64
    ) throws(Failure) -> (AncestorWalk, EntryRow) {
        guard let number = change.item, let revision = change.revision else {
            throw refusal(.malformed)
        }
        let walk = try walk(from: number, within: folder)
        let entry = try entry(of: walk)
        guard number != folder || entry.kind == .file && change.action == .update else {
            throw refusal(.root, item: number)
        }
        guard entry.revision == revision else {
            throw refusal(.changed, item: number, value: entry.revision, limit: revision)
        }
        return (walk, entry)
    }

    /// Refuses a folder in which an item, or the actor's access to one, is new or has changed since
    /// the change `seen`, unless this commit has set that item's state (invariant 4).
    ///
    /// The folder knows its latest change, so the feed is read only up to there. If that is too
    /// far, the device has to catch up. Its next attempt reads nothing, however busy the drive is.
    private func requireUnchanged(
        below folder: UInt64, _ shape: FolderShape, since seen: UInt64,
        _ earlier: [DriveResult]
    ) throws(Failure) {
        let latest = try changesToRaise()[folder] ?? shape.changeLast ?? 0
        guard latest > seen else { return }
        let changed = refusal(.changedBelow, item: folder)
        guard latest - seen <= limits.examinedChangeCountMax,
            seen + 1 >= drive.changeFirst
        else { throw changed }
        var known: [UInt64: UInt64] = [:]
        for result in earlier {
            if let synced = result.synced { known[synced.item] = synced.revision }
        }
        for sequence in (seen + 1...latest).reversed() {
            let change = try storedChange(sequence)
            switch change.kind {
            case .trashed, .deleted, .commented: continue
            case .access: if change.principal.map(isActor) != true { continue }
            case .created, .moved, .content, .details, .restored: break
            }
            guard change.item != folder, sequence > known[change.item] ?? 0,
                try item(change.item) != nil
            else { continue }
            if try walk(from: change.item).contains(folder) { throw changed }
        }
    }

    // MARK: Content

    /// Makes a version of the change's content, if it has any, and charges it to the quota.
    private func version(
        of change: CommitChange, _ modified: UInt64, for file: EntryRow?, numbered number: UInt64,
        in folder: UInt64
    ) throws(Failure) -> VersionRow? {
        if let source = change.version {
            let original = try readableVersion(source, digest: change.sourceDigest, in: folder)
            return try reuse(original, modified: modified, for: file)
        }
        guard let content = change.content else { return nil }
        guard case .upload(let upload) = content.source else {
            return try version(of: content, modified: modified, for: file)
        }
        if let manifest = try committedUpload(upload.number) {
            let original = VersionRow(
                byteCount: manifest.byteCount, created: time, user: actor.user, modified: modified,
                checksum: content.checksum, manifest: upload.number)
            var version = try reuse(original, modified: modified, for: file)
            version.digest = try digest(of: version)
            return version
        }
        let version = try version(of: content, modified: modified, for: file)
        var manifest = try manifest(upload.number)
        (manifest.committedBy, manifest.committedItem) = (actor.user, number)
        try put(manifest, at: keys.manifest(upload.number))
        return version
    }

    /// Finds an upload of the actor that a commit has already completed. Equal files share an
    /// upload, because its chunks identify it. Permanently deleted versions don't count.
    func committedUpload(_ number: UInt64) throws(Failure) -> ManifestRow? {
        guard let manifest = try row(ManifestRow.self, at: keys.manifest(number)),
            manifest.committedBy == actor.user, manifest.versionCount > manifest.retainedCount ?? 0
        else { return nil }
        if isOwner { return manifest }
        // The upload must not outlast the actor's access to the file's versions.
        guard let file = manifest.committedItem, try item(file) != nil,
            try role(on: walk(from: file))?.includes(.editor) == true
        else { return nil }
        return manifest
    }

    private func reuse(
        _ original: VersionRow, modified: UInt64, for file: EntryRow?
    ) throws(Failure) -> VersionRow {
        var version = original
        version.modified = modified
        try compare(&version, with: latestVersions(of: file))
        try charge(version.byteCountCharged)
        let byteCountShared = version.byteCountShared
        version = try shared(version)
        version.byteCountShared = byteCountShared
        return version
    }

    /// Loads a version of a file in the synced folder. The file may have been deleted there.
    ///
    /// An actor who states the digest has seen the version. So the right to edit the file's former
    /// place is enough to copy it. That doesn't restore the file, whose other versions may be secret.
    private func readableVersion(
        _ source: VersionReference, digest expected: FixedBytes<32>?, in folder: UInt64
    ) throws(Failure) -> VersionRow {
        let gone = refusal(.noVersion, item: source.item, value: source.version)
        guard try item(source.item) != nil else { throw gone }
        var isKnown = false
        if let expected,
            let version = try row(VersionRow.self, at: keys.version(source.item, source.version)),
            let found = try digest(of: version)
        {
            guard found == expected else { throw gone }
            isKnown = true
        }
        let walk = try walk(from: source.item)
        if walk.contains(folder) {
            let isCurrent = try entry(of: walk).version == source.version
            guard try role(on: walk)?.includes(isCurrent ? .viewer : .editor) == true else {
                throw gone
            }
        } else if try formerWalk(of: walk, ifDeletedIn: folder, isKnown: isKnown) == nil {
            throw gone
        }
        return try readableVersion(source.version, of: source.item)
    }

    // MARK: Deleted files

    /// Whether the actor has no access to an item (invariant 6). In the trash, its former ancestors
    /// decide. The synced folder stands in for those that are permanently deleted.
    private func isHidden(_ walk: AncestorWalk, from folder: UInt64) throws(Failure) -> Bool {
        guard !isOwner else { return false }
        let former = try formerWalk(of: walk)
        let rest = try former.isInTree ? [] : self.walk(from: folder).steps
        return try grantedRight(on: AncestorWalk(steps: former.steps + rest)) == nil
    }

    /// Takes a file out of the trash. Returns false if the actor can't, so that a new file is made.
    private func restore(
        _ number: UInt64, to parent: AncestorWalk, _ name: String, deletedIn folder: UInt64
    ) throws(Failure) -> Bool {
        guard try item(number) != nil, case let walk = try walk(from: number),
            try entry(of: walk).kind == .file
        else { return false }
        // Another device has restored the file first.
        if walk.contains(folder), try role(on: walk) != nil {
            throw refusal(.changed, item: number)
        }
        guard let former = try formerWalk(of: walk, ifDeletedIn: folder) else { return false }
        do throws(Failure) { try requireMayMove(former, to: parent) } catch {
            guard case .refused(let reason) = error, reason.code == .accessKept else { throw error }
            return false
        }
        var item = walk.item
        (item.parent, item.name, item.trashed) = (parent.number, name, nil)
        _ = try moveOver(walk, item, recording: .restored, parentBefore: nil)
        // The actor's right may have come from a folder that stays in the trash.
        try require(.editor, on: self.walk(from: number))
        try requireOwnersSharesStand(above: number, from: former)
        return true
    }

    /// The former ancestors of an item in the trash, if it was deleted below the synced folder and
    /// the actor may have it back.
    ///
    /// An editor may have what another user deleted only if they could certainly edit it at that
    /// time. So they need a grant to their account that is older than the deletion, with nothing
    /// below it that has changed since or may have restricted them. Grants to groups and domains
    /// don't count, because a drive doesn't know who their members were.
    private func formerWalk(
        of walk: AncestorWalk, ifDeletedIn folder: UInt64, isKnown: Bool = false
    ) throws(Failure) -> AncestorWalk? {
        guard let mark = walk.trashed else { return nil }
        let former = try formerWalk(of: walk)
        guard former.contains(folder) else { return nil }
        if try role(on: walk) != nil { return former }
        guard try grantedRight(on: former)?.role.includes(.editor) == true else { return nil }
        if isKnown { return former }
        let top = walk.steps[walk.steps.count - 2]
        let deletion = try entry(of: top.number, top.item).revision
        for (depth, step) in former.steps.enumerated() {
            let own = try liveGrant(to: .user(actor.user), on: step.number)
            let isEditor =
                own.map { $0.role.includes(.editor) && $0.givesAccess && $0.granted <= mark.time }
                ?? false
            // An owner's grant to the account precedes all other grants on its item.
            if isEditor, own?.isFirm == true { return former }
            let isAbove = depth >= walk.steps.count - 1
            if isAbove, try entry(of: step.number, step.item).revision > deletion { break }
            if try mayHaveRestricted(step, at: mark.time) { break }
            if isEditor { return former }
        }
        return nil
    }

    /// Whether an item's grants may have kept the actor from editing it at an earlier time, in
    /// whichever groups the actor was. The grants of a conflicted copy's original may have changed.
    private func mayHaveRestricted(
        _ step: AncestorWalk.Step, at earlier: UInt64
    ) throws(Failure) -> Bool {
        guard step.item.accessOf == nil else { return true }
        guard step.item.grantCount ?? 0 > 0 else { return false }
        let prefix = keys.grants(on: step.number)
        var isFound = false
        try scan(prefix) { (rest, value) throws(Failure) in
            let grant = try decode(GrantRow.self, value, at: prefix + rest)
            guard grant.expires ?? .max > earlier else { return true }
            switch grant.principal.kind {
            case .user:
                isFound =
                    isActor(grant.principal) && grant.isFirm == true
                    && !grant.role.includes(.editor)
            case .group, .domain: isFound = grant.role == .denied
            case .link: break
            }
            return !isFound
        }
        return isFound
    }
}

extension CommitChange {
    fileprivate var hasContent: Bool { content != nil || version != nil }
}
