internal import Drive
internal import Schema

// The model's sweeps. A sweep command has a budget, and may leave some of the due work to the next.
//
// 1. The model learns from the drive's rows which of the due work is done. It never does other
//    work, so a drive that removes too much differs from the model afterwards.
// 2. When the drive has no further sweep due, the model does all due work. So a drive that forgets
//    some of it differs too.
extension Model {
    /// Follows a sweep command that has left these rows. Without them, it does all due work.
    package mutating func sweep(time: UInt64, leaving stored: StoredDrive? = nil) {
        self.time = time
        actor = Actor(user: 0)
        isSweepUnfinished = stored?.row?.sweepDue ?? .max <= time
        let rest = isSweepUnfinished ? stored : nil
        sweepIdleUploads(leaving: rest)
        for number in oldestInTrash()
        where time > limits.trashTime
            && items[number]?.trashed?.time ?? .max < time - limits.trashTime
            && rest?.items[number]?.parent != 2
        {
            audit(.deleted, doom(number))
        }
        sweepRevokedUploads(leaving: stored)
        if !isSweepUnfinished { unsweptParts = [] }
        sweepLocks(leaving: rest)
        var removed = sweepDeletedItems(leaving: rest)
        for (number, item) in items.sorted(by: { $0.key < $1.key }) {
            let old = item.versions.filter {
                isOld($0, of: item) && !$0.isKept && rest?.versions[number]?[$0.number] == nil
            }
            items[number]?.versions.removeAll { version in
                old.contains { $0.number == version.number }
            }
            retain(old)
            removed += old
        }
        sweepRetained(leaving: stored)
        abandon(removed)
        (removed, unswept) = (unswept, [])
        abandonChunks(of: removed)
        // The order of a sweep's removals decides whose abandoned bytes a shared chunk becomes.
        if let stored { takeAbandoned(from: stored) }
        if isDelegationCheckDue { endDelegations() }
    }

    private mutating func sweepIdleUploads(leaving rest: StoredDrive?) {
        for (number, upload) in uploads {
            let mark = rest?.manifests[number]?.upload
            if upload.expires < time {
                if mark == nil { endUpload(number, isSaved: false) }
            } else if upload.lapses ?? .max < time, mark?.lapses == nil {
                uploads[number]?.reserved = upload.stored
                uploads[number]?.lapses = nil
            }
        }
    }

    /// Ends the uploads whose users have lost their access. A check that takes several sweeps may
    /// pass an upload just before its user's grant expires.
    private mutating func sweepRevokedUploads(leaving stored: StoredDrive?) {
        guard isUploadCheckDue else { return }
        isUploadCheckDue = stored?.row?.uploadCheck != nil
        let isComplete = !isUploadCheckDue && uploadCheckStart ?? time == time
        uploadCheckStart = isUploadCheckDue ? uploadCheckStart ?? time : nil
        let sweeper = actor
        for (number, upload) in uploads where isComplete || stored?.manifests[number]?.upload == nil
        {
            actor = upload.actor
            let isPermitted =
                items[upload.item] != nil
                && (upload.user == owner || (try? extendable(.item(upload.item))) != nil)
            if !isPermitted { endUpload(number, isSaved: false) }
        }
        actor = sweeper
    }

    /// Returns the versions of the items that are gone.
    private mutating func sweepDeletedItems(leaving rest: StoredDrive?) -> [ModelFileVersion] {
        var removed: [ModelFileVersion] = []
        for (number, item) in deleted.sorted(by: { $0.key < $1.key }) {
            if let rest, rest.items[number] != nil {
                deleted[number] = remains(of: number, item, in: rest)
                continue
            }
            for told in item.grants.compactMap(\.told) { sentCounts[told, default: 0] += 1 }
            leftGrants[number] = item.grants.map { grant in
                var grant = grant
                grant.told = nil
                return grant
            }
            if !item.grants.isEmpty { isDelegationCheckDue = true }
            removed += item.versions
            deleted[number] = nil
        }
        let originals = Set((Array(items.values) + deleted.values).compactMap(\.accessOf))
        leftGrants = leftGrants.filter { originals.contains($0.key) }
        links = links.filter { (items[$0.value.item] ?? deleted[$0.value.item]) != nil }
        return removed
    }

    /// The part of a deleted item that a sweep has left. Its versions aren't compared again.
    private func remains(of number: UInt64, _ item: Item, in rest: StoredDrive) -> Item {
        var item = item
        item.versions = item.versions.compactMap { version in
            var version = version
            version.fixedCharge = rest.versions[number]?[version.number]?.byteCountCharged
            version.isKept = rest.keptVersions[number]?.contains(version.number) ?? false
            return version.fixedCharge == nil ? nil : version
        }
        item.comments = item.comments.filter { rest.comments[number]?.contains($0.key) ?? false }
        if !rest.itemsWithDetails.contains(number) { item.details = DetailsRow() }
        return item
    }
}
