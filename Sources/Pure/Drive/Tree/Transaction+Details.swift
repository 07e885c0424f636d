internal import KeyValue
internal import Names
internal import Schema

// An item's description, properties and tags, and each user's stars.
extension Transaction {
    func details(of entry: EntryRow) throws(Failure) -> DetailsRow {
        guard entry.hasDetails == true else { return DetailsRow() }
        var details = try row(at: keys.details(entry.item)) ?? DetailsRow()
        details.fee = nil
        return details
    }

    func setDetails(_ set: SetDetails) throws(Failure) -> DriveResult {
        let walk = try visible(set.item)
        try requireInTree(walk)
        try require(.editor, on: walk)
        // WebDAV requires the refusal even if the item has the new values already.
        try requireUnlocked(walk)
        let number = walk.number
        let entry = try entry(of: walk)
        let before = try details(of: entry)
        let after = try changed(before, set)
        var changedEntry = entry
        if let modified = set.modified { changedEntry.modified = modified }
        changedEntry.setMode(set.mode)
        if let type = set.type {
            guard entry.kind == .file else { throw refusal(.notAFile, item: number) }
            changedEntry.type = type.isEmpty ? nil : type
        }
        guard after != before || changedEntry != entry else {
            return result(number, walk.item.name, entry)
        }
        changedEntry.hasDetails = after == DetailsRow() ? nil : true
        changedEntry.user = actor.user
        changedEntry.revision = try record(.details, number, walk.item, version: entry.version)
        try replaceEntry(of: number, walk.item, entry, with: changedEntry)
        if after != before { try putDetails(after, of: number, before: before) }
        return result(number, walk.item.name, changedEntry)
    }

    /// Stores an item's description, properties and tags. If all are empty, no row is stored.
    func putDetails(
        _ after: DetailsRow, of item: UInt64, before: DetailsRow
    ) throws(Failure) {
        for tag in before.tags where !after.tags.contains(tag) {
            try remove(keys.tagged(tag, item))
        }
        for tag in after.tags where !before.tags.contains(tag) {
            try put(bytes: [], at: keys.tagged(tag, item))
        }
        let key = keys.details(item)
        var stored = after
        stored.fee = after == DetailsRow() ? nil : MetadataFee.details(after)
        replaceFee(try row(DetailsRow.self, at: key)?.fee, with: stored.fee)
        if after == DetailsRow() { try remove(key) } else { try put(stored, at: key) }
    }

    private func changed(_ before: DetailsRow, _ set: SetDetails) throws(Failure) -> DetailsRow {
        var after = before
        if let description = set.description {
            after.description = description.isEmpty ? nil : description
        }
        var properties = before.properties
        let changed = set.properties.map(\.name) + set.propertiesRemoved
        properties.removeAll { property in changed.contains { same($0, property.name) } }
        for property in set.properties {
            properties.removeAll { same($0.name, property.name) }
            properties.append(property)
        }
        after.properties = properties.sorted {
            $0.name.utf8.lexicographicallyPrecedes($1.name.utf8)
        }
        for tag in set.tags where Names.hasTooNewCharacter(tag) {
            throw refusal(.nameTooNew, name: tag)
        }
        // Tags that are equal after case folding are the same tag.
        let replaced = Set((set.tags + set.tagsRemoved).map(Names.folded))
        let kept = set.replacesTags == true ? [] : before.tags
        var tags = kept.filter { !replaced.contains(Names.folded($0)) }
        var added: Set<String> = []
        for tag in set.tags where added.insert(Names.folded(tag)).inserted {
            tags.append(Names.normalized(tag))
        }
        after.tags = tags.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
        try checkSize(after)
        return after
    }

    private func checkSize(_ details: DetailsRow) throws(Failure) {
        func check(_ value: Int, _ limit: Int) throws(Failure) {
            guard value <= limit else {
                throw refusal(.detailsTooLarge, value: UInt64(value), limit: UInt64(limit))
            }
        }
        try check(details.properties.count, limits.propertyCountMax)
        try check(details.tags.count, limits.tagCountMax)
        try check(
            details.properties.reduce(0) { $0 + $1.name.utf8.count + $1.value.utf8.count },
            limits.propertiesByteCountMax)
    }

    private func same(_ left: String, _ right: String) -> Bool {
        left.utf8.elementsEqual(right.utf8)
    }

    /// Stores an image's placeholder and facts, which the server sets on behalf of any viewer. Sync
    /// devices aren't notified.
    func setBlurHash(_ set: SetBlurHash) throws(Failure) -> DriveResult {
        let walk = try visible(set.item)
        guard walk.isInTree || finishedJob != nil else { throw refusal(.noItem, item: walk.number) }
        let entry = try entry(of: walk)
        if entry.version == set.version, entry.blurHash == nil {
            var described = entry
            (described.blurHash, described.media) = (set.blurHash, set.media)
            try replaceEntry(of: walk.number, walk.item, entry, with: described)
        }
        return result(walk.number, walk.item.name, entry)
    }

    // MARK: Stars

    func setStar(_ set: SetStar) throws(Failure) -> DriveResult {
        let walk = try visible(set.item)
        guard walk.isInTree else { throw refusal(.noItem, item: walk.number) }
        guard actor.user != 0 else { throw refusal(.forbidden, item: walk.number) }
        let star = keys.star(walk.number, of: actor.user)
        let starred = keys.starred(walk.number, by: actor.user)
        var entry = try entry(of: walk)
        let isMarked = entry.hasStars == true
        if set.isStarred {
            try put(bytes: [], at: star)
            try put(bytes: [], at: starred)
            entry.hasStars = true
        } else if isMarked {
            try remove(star)
            try remove(starred)
            entry.hasStars = try hasStars(walk.number) ? true : nil
        }
        // A star is private to the user who set it, so sync devices aren't notified.
        if isMarked != (entry.hasStars == true) { try putEntry(entry, walk.item) }
        return result(walk.number, walk.item.name, entry)
    }

    private func hasStars(_ item: UInt64) throws(Failure) -> Bool {
        try !rows(behind: keys.starred(item), countMax: 1).isEmpty
    }

    func isStarred(_ entry: EntryRow) throws(Failure) -> Bool {
        guard entry.hasStars == true else { return false }
        return try bytes(at: keys.star(entry.item, of: actor.user)) != nil
    }
}
