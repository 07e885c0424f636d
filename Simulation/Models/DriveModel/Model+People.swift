internal import Drive
internal import Schema

// The model's comments, devices, search and feed visibility.
extension Model {
    private func commentable(_ reference: ItemReference) throws(Refusal) -> UInt64 {
        let number = try inTree(reference, as: .commenter)
        if actor.user == 0 { throw Refusal(code: .forbidden) }
        return number
    }

    mutating func put(_ put: PutComment) throws(Refusal) -> DriveResult {
        let number = try commentable(put.item)
        var comments = items[number]?.comments ?? [:]
        let comment: UInt64
        if let changed = put.comment {
            guard comments[changed] != nil else { throw Refusal(code: .noComment) }
            if let isResolved = put.isResolved {
                comments[changed]?.resolvedBy = isResolved ? actor.user : nil
                return commented(number, comments, changed)
            }
            guard comments[changed]?.user == actor.user else { throw Refusal(code: .noComment) }
            comment = changed
            comments[comment]?.text = put.text
            comments[comment]?.changed = time
        } else {
            if let reply = put.replyTo, comments[reply] == nil { throw Refusal(code: .noComment) }
            if comments.count >= Int(limits.commentCountMax) {
                throw Refusal(code: .tooManyComments)
            }
            comment = takeNumber()
            comments[comment] = CommentRow(
                user: actor.user, created: time, replyTo: put.replyTo, text: put.text)
            for recipient in put.recipients
            where ![actor.user, owner].contains(recipient.actor.user) {
                var asked = self
                asked.actor = recipient.actor
                guard asked.role(at: number) != nil, waitingCount < limits.deliveryCountMax / 2
                else { continue }
                sentCounts[recipient.drive, default: 0] += 1
            }
        }
        comments[comment]?.fee = UInt64(128 + put.text.utf8.count)
        return commented(number, comments, comment)
    }

    mutating func remove(_ remove: RemoveComment) throws(Refusal) -> DriveResult {
        let number = try commentable(remove.item)
        var comments = items[number]?.comments ?? [:]
        guard let comment = comments[remove.comment],
            comment.user == actor.user || role(at: number) == .owner
        else { throw Refusal(code: .noComment) }
        comments[remove.comment] = nil
        return commented(number, comments, remove.comment)
    }

    /// A step of a move between drives. Forwards grant nothing, so the model doesn't keep them.
    mutating func carry(_ history: CarryHistory) throws(Refusal) -> DriveResult {
        let number = try inTree(.item(history.item))
        guard let item = items[number] else { throw Refusal(code: .noItem) }
        switch history.step {
        case .forward(let forward):
            if let token = forward.link { _ = try remove(RemoveLink(token: token)) }
        case .comments(let earlier):
            let comments = earlier.comments.map { ($0.number, $0.comment) }
            let all = item.comments.merging(comments) { known, _ in known }
            numberNext = max(numberNext, (all.keys.max() ?? 0) + 1)
            if all != item.comments { _ = commented(number, all, 0) }
        case .version(let earlier):
            let older = item.versions.filter { $0.number < earlier.number }
            guard let next = item.versions.dropFirst(older.count).first,
                next.number > earlier.number
            else { throw Refusal(code: .changed) }
            var version = try take(earlier.content, modified: earlier.modified, after: older)
            (version.number, version.created) = (earlier.number, min(time, next.created))
            (version.user, version.isByOwner) = (actor.user, actor.user == owner)
            (version.isKept, version.isSymlink) = (earlier.isKept, earlier.isSymlink)
            items[number]?.versions.insert(version, at: older.count)
        }
        return DriveResult(item: number)
    }

    private mutating func commented(
        _ number: UInt64, _ comments: [UInt64: CommentRow], _ comment: UInt64
    ) -> DriveResult {
        items[number]?.comments = comments
        if let item = items[number] { _ = record(.commented, number, item) }
        return DriveResult(item: number, comment: comment)
    }

    mutating func put(_ put: PutDevice) throws(Refusal) -> DriveResult {
        if actor.user != owner { throw Refusal(code: .noDrive) }
        if devices[put.device] == nil, devices.count >= limits.deviceCountMax {
            throw Refusal(code: .tooManyDevices)
        }
        devices[put.device] = DeviceRow(
            user: actor.user, name: try checked(put.name), kind: put.kind, system: put.system,
            seen: time)
        return DriveResult()
    }

    mutating func record(_ sync: RecordSync) throws(Refusal) -> DriveResult {
        if actor.user != owner { throw Refusal(code: .noDrive) }
        if devices[sync.device] == nil { throw Refusal(code: .noDevice) }
        devices[sync.device]?.seen = time
        devices[sync.device]?.synced = sync.position
        return DriveResult()
    }

    mutating func remove(_ remove: RemoveDevice) throws(Refusal) -> DriveResult {
        if actor.user != owner { throw Refusal(code: .noDrive) }
        if devices.removeValue(forKey: remove.device) == nil { throw Refusal(code: .noDevice) }
        return DriveResult()
    }

    // MARK: Visibility to other users

    /// The items that match the query's word prefixes, tag and filters.
    func found(_ query: SearchQuery) -> Set<UInt64> {
        let (text, tag) = (query.text, query.tag)
        func words(_ text: String) -> [Substring] {
            text.lowercased().split { !$0.isLetter && !$0.isNumber }
        }
        let found = items.filter { number, item in
            let own = words(item.name)
            let tags = item.details.tags.map { $0.lowercased() }
            return number > 2 && way(up: number).contains(1) && role(at: number) != nil
                && words(text ?? "").allSatisfy { word in own.contains { $0.hasPrefix(word) } }
                && (tag.map { tags.contains($0.lowercased()) } ?? true)
                && (query.nameExtension.map { item.name.lowercased().hasSuffix("." + $0) } ?? true)
                && (item.type ?? "").hasPrefix(query.type ?? "")
                && (query.kind ?? item.kind) == item.kind && (query.user ?? item.user) == item.user
                && item.byteCount >= query.byteCountMin ?? 0
                && item.modified <= query.modifiedMax ?? .max
                && query.folder.map { way(up: number).dropFirst().contains($0) } ?? true
        }
        return Set(found.keys)
    }

    /// Returns a change as the actor sees it. Only the drive's owner sees earlier names and other
    /// users' access.
    func shown(_ change: ChangeRow) -> ChangeRow {
        guard actor.user != owner, let item = items[change.item] else { return change }
        var change = change
        change.name = item.name
        change.parent = item.parent
        change.principal = nil
        if let before = change.parentBefore, role(at: before) == nil { change.parentBefore = nil }
        return change
    }

    /// The stored changes of the feed, as the actor sees them.
    func visibleChanges() -> [ChangeRow] {
        changes.suffix(Int(limits.changeCountMax)).compactMap { change in
            if actor.user == owner || role(at: change.item) != nil { return shown(change) }
            var isTheirs = false
            switch change.kind {
            case .moved, .trashed:
                let ownWay = items[change.item] != nil || deleted[change.item] != nil
                isTheirs =
                    change.parentBefore.map { role(at: $0) != nil } ?? false
                    || ownWay && hasAnything(for: change.item)
            case .access:
                isTheirs = role(at: change.parent) != nil
                switch change.principal?.kind {
                case .user: isTheirs = isTheirs || change.principal?.number == actor.user
                case .group:
                    isTheirs =
                        isTheirs
                        || actor.groups.contains { $0.group == change.principal?.number }
                case .domain:
                    isTheirs =
                        isTheirs
                        || change.principal?.domain?.lowercased() == actor.domain?.lowercased()
                case .link, nil: break
                }
            default: break
            }
            guard isTheirs else { return nil }
            return ChangeRow(
                kind: .deleted, item: change.item, parent: 0, name: "", time: change.time, user: 0)
        }
    }

    /// Whether the item has a grant or denial of its own that applies to the actor.
    private func hasAnything(for number: UInt64) -> Bool {
        let grants = items[number]?.grants ?? deleted[number]?.grants ?? []
        return grants.contains(where: appliesToActor)
    }

    func appliesToActor(_ grant: GrantRow) -> Bool {
        guard grant.expires ?? .max > time else { return false }
        switch grant.principal.kind {
        case .user: return grant.principal.number == actor.user
        case .group: return actor.groups.contains { $0.group == grant.principal.number }
        case .domain: return grant.principal.domain?.lowercased() == actor.domain?.lowercased()
        case .link: return false
        }
    }
}
