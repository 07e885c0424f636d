internal import Crypto
internal import KeyValue
internal import Schema

/// The place of an item that the actor can see, with the actor's role there.
struct VisiblePlace {
    let walk: AncestorWalk
    let role: AccessRole
}

// A folder that a client syncs. A single file can take its place, and has nothing inside it.
//
// An item is *inside* the folder if it is below it, and the actor can see it and every folder
// between the two.
extension Transaction {
    /// Finds the synced folder. A client's cursor is checked first, because after a rollback the
    /// folder's absence means something else.
    func syncedFolder(_ number: UInt64, seenAt head: FeedPosition?) throws(Failure) -> VisiblePlace
    {
        if let head { try requireHistory(head) }
        guard try item(number) != nil, case let walk = try walk(from: number), walk.isInTree,
            let role = try role(on: walk)
        else { throw refusal(.folderGone, item: number) }
        return VisiblePlace(walk: walk, role: role)
    }

    /// Finds an item if it is inside the folder, or is the folder itself.
    func place(of number: UInt64, inside folder: VisiblePlace) throws(Failure) -> VisiblePlace? {
        guard try item(number) != nil else { return nil }
        let steps = try walk(from: number).steps
        guard let depth = steps.firstIndex(where: { $0.number == folder.walk.number })
        else { return nil }
        return try descend(steps[..<depth], from: folder)
    }

    /// Follows steps, which are listed from the bottom up, down from a folder. Returns nil if the
    /// actor can't see one of them.
    func descend(
        _ steps: ArraySlice<AncestorWalk.Step>, from folder: VisiblePlace
    ) throws(Failure) -> VisiblePlace? {
        let all = Array(steps) + folder.walk.steps
        var role = folder.role
        for index in (0..<steps.count).reversed()
        where !isOwner && !all[index].item.inheritsAllRights {
            guard let found = try self.role(on: AncestorWalk(steps: Array(all[index...])))
            else { return nil }
            role = found
        }
        return VisiblePlace(walk: AncestorWalk(steps: all), role: role)
    }

    func syncedItem(at place: VisiblePlace) throws(Failure) -> SyncedItemInfo {
        let item = place.walk.item
        return try syncedItem(entry(of: place.walk), item.name, in: item.parent, place.role)
    }

    /// The synced folder is its own parent, because the actor may not know of the real one.
    func syncedRoot(at place: VisiblePlace) throws(Failure) -> SyncedItemInfo {
        var info = try syncedItem(at: place)
        info.parent = info.item
        return info
    }

    func syncedItem(
        _ entry: EntryRow, _ name: String, in parent: UInt64, _ role: AccessRole
    ) throws(Failure) -> SyncedItemInfo {
        SyncedItemInfo(
            item: entry.item, parent: parent, name: name, kind: entry.kind,
            revision: entry.revision, modified: entry.modified, isWritable: role.includes(.editor),
            isSymlink: entry.isSymlink ? true : nil, mode: entry.mode, version: entry.version,
            byteCount: entry.byteCount, digest: entry.contentDigest, saved: entry.saved,
            hasHadDenial: drive.hasHadDenial)
    }

    /// Skips to the end of the feed if nothing below the folder has changed after `sequence`. So
    /// changes elsewhere in the drive cost little, and never make a cursor expire.
    func skippingOtherChanges(
        after sequence: UInt64, than folder: VisiblePlace
    ) throws(Failure) -> UInt64 {
        let last = drive.changeNext - 1
        guard sequence <= last else { throw refusal(.rewound) }
        let isTrimmed = sequence + 1 < drive.changeFirst
        guard isTrimmed || last - sequence > limits.pageCountMax else { return sequence }
        let raised = try entry(of: folder.walk).folder?.changeLast
        let latest = try changesToRaise()[folder.walk.number] ?? raised
        if latest ?? 0 <= sequence { return last }
        guard !isTrimmed else { throw refusal(.resync, value: sequence, limit: drive.changeFirst) }
        return sequence
    }

    /// A hash that changes if the actor's rights below the folder may have changed without an entry
    /// in the feed: a grant has expired, or the account has joined or left a group. It also covers the
    /// grants that reach into the folder from outside, whose entries `skippingOtherChanges` skips.
    ///
    /// Every poll computes it, so its cost mustn't depend on the number of grants. It covers only the
    /// next grant to expire: once any has expired, the next one is another.
    func rightsHash(in folder: VisiblePlace) throws(Failure) -> UInt64 {
        guard !isOwningAccount else { return 0 }
        var bytes = [UInt8(truncatingIfNeeded: folder.role.rawValue)]
        // A manager's rights rest on one grant, whose time shows if they were interrupted.
        let principals = isManager ? [.user(actor.user)] : actor.principals
        if !isManager {
            // A listing between two polls may have run with memberships that neither poll has.
            bytes.append(fixed: actor.joinCount ?? 0)
            // No item's number begins with 0xff, so this skips the grants that expire right now.
            let now = [UInt8](fixed: time) + [0xff]
            for principal in principals {
                let key = keys.copyRights(of: principal)
                bytes += key
                bytes.append(fixed: try counter(key))
                let ends = keys.grantEnds(of: principal)
                bytes += try rows(behind: ends, after: now, countMax: 1).first?.key ?? []
            }
        }
        for step in folder.walk.steps.suffix(isManager ? 1 : .max)
        where step.item.grantCount != nil {
            let found = try rights(on: step.number)
            for principal in principals where !found.isEmpty {
                guard let grant = try liveGrant(to: principal, on: step.number) else { continue }
                bytes += keys.grant(step.number, principal)
                bytes.append(fixed: grant.granted)
                bytes += [
                    UInt8(truncatingIfNeeded: grant.role.rawValue), grant.givesAccess ? 1 : 0,
                ]
            }
            // Grants further up count only if this one has ended.
            if found.isLast, found.deepest != .max { break }
        }
        let hash = unsafe SHA256.digest(of: bytes.span.bytes)
        return (0..<8).reduce(0) { $0 << 8 | UInt64(hash.bytes[$1]) }
    }
}

extension SyncedItemInfo {
    /// Whether the gateway has to compute the digest. A page has at most one such file, so that one
    /// request reads at most one chunk list.
    var lacksDigest: Bool { kind == .file && digest == nil }
}

extension EntryRow {
    var isSymlink: Bool { type?.utf8.count == 13 && type?.lowercased() == Self.symlinkType }
}

extension [UInt8] {
    /// Encodes item numbers with 8 bytes each.
    init(packing numbers: [UInt64]) {
        self.init()
        for number in numbers { append(fixed: number) }
    }

    var unpackedNumbers: [UInt64] {
        var (reader, numbers) = (KeyReader(self[...]), [] as [UInt64])
        while let number = reader.fixed() { numbers.append(number) }
        return numbers
    }
}
