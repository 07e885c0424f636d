internal import KeyValue
internal import Schema

// Background cleanup: expired uploads, old versions, old trash, deleted items, and the chunks of
// manifests that no version uses.
//
// Each command does only a little, so that it stays short and within the limit on changed rows.
// Each step first checks that it fits within that limit. The shard has a row with the time of each
// drive's next sweep.
extension Transaction {
    func sweep() throws(Failure) {
        // A refused rewind step discards the sweep's changes, which would undo the check's revocations.
        if drive.delegationCheck != nil {
            try continueDelegationCheck()
        } else {
            try sweepRewinds()
        }
        try sweepWrongDates()
        try sweepUploads(expiredBefore: uploadDate)
        let aging = try timed(
            keys.table(.aging), countMax: limits.sweptFileCount, before: provenTime + 1)
        // Check the read budget too, because recomputing the quota charges of large versions reads
        // much more than it writes.
        for (_, file) in aging where hasSweepBudget && hasPageBudget { try pruneVersions(of: file) }
        if provenTime > trashTime {
            let old = try oldestInTrash(
                countMax: limits.trashBatchCount, before: provenTime - trashTime)
            for number in old where hasSweepBudget { _ = try doom(walk(from: number)) }
        }
        try sweepRevokedUploads()
        try sweepAgingTimes()
        try sweepLocks()
        try sweepItems()
        try sweepRetained()
        try sweepErasures()
        try sweepManifests()
        sweepWanted = nil
        try setSweepDue(nextSweepDue())
    }

    func sweepUploads(expiredBefore end: UInt64) throws(Failure) {
        let ended = try timed(
            keys.table(.expiring), countMax: limits.sweptUploadCount, before: end)
        for (_, upload) in ended where hasSweepBudget {
            let manifest = try manifest(upload)
            guard let mark = manifest.upload else {
                throw damaged("an upload", keys.manifest(upload))
            }
            if mark.expires < end {
                try self.end(upload, manifest, mark, versionCount: 0)
            } else {
                try lapse(upload, manifest, mark)
            }
        }
    }

    /// Requests a cleanup sweep of the drive at `time` or earlier.
    func requestSweep(at time: UInt64) {
        sweepWanted = min(sweepWanted ?? .max, time)
    }

    /// Schedules an earlier sweep if this command needs one. If its work is gone by then, the sweep
    /// finds nothing and computes the next due time.
    func updateSweepDue() throws(Failure) {
        if let due = retentionDue { requestSweep(at: due) }
        if drive.dateCheck != nil, drive.deleted == nil { requestSweep(at: provenTime) }
        if let wanted = sweepWanted, wanted < drive.sweepDue ?? .max { try setSweepDue(wanted) }
    }

    func setSweepDue(_ due: UInt64?) throws(Failure) {
        let before = drive.sweepDue
        drive.sweepDue = due
        guard due != before else { return }
        if let before { try remove(keys.sweep(at: before)) }
        if let due = drive.sweepDue { try put(bytes: [], at: keys.sweep(at: due)) }
    }

    private func nextSweepDue() throws(Failure) -> UInt64? {
        var isAnyDoomed = false
        for prefix in [keys.entries(of: WellKnownItem.doomed), keys.table(.doomed)] {
            if try !rows(behind: prefix, countMax: 1).isEmpty { isAnyDoomed = true }
        }
        // Work remains, so the next sweep is due now. That queues it behind drives that have waited
        // longer.
        guard !isAnyDoomed, drive.uploadCheck == nil, drive.agingCheck == nil,
            drive.delegationCheck == nil
        else {
            return provenTime
        }
        guard try nextErasure() == nil else { return provenTime }
        var due: UInt64?
        try scan(keys.entries(of: WellKnownItem.trash)) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            due = reader.fixed().map { $0 + trashTime + 1 }
            return false
        }
        if let next = drive.rewindDue { due = min(due ?? .max, next) }
        for (expires, _) in try timed(keys.table(.expiring), countMax: 1, before: .max) {
            due = min(due ?? .max, sweepTime(forUploadsAt: expires + 1))
        }
        for (time, _) in try timed(keys.table(.aging), countMax: 1, before: .max) {
            due = min(due ?? .max, time)
        }
        if let expiry = drive.lockExpiry { due = min(due ?? .max, max(expiry, provenTime)) }
        return due
    }

    private func pruneVersions(of file: UInt64) throws(Failure) {
        guard let item = try self.item(file) else {
            throw damaged("a file with old versions", keys.item(file))
        }
        let entry = try entry(of: file, item)
        var pruned = entry
        try prune(&pruned)
        try replaceEntry(of: file, item, entry, with: pruned)
    }

    /// The first rows of a table whose keys are a time and a number.
    func timed(
        _ table: [UInt8], countMax: Int, before end: UInt64
    ) throws(Failure) -> [(time: UInt64, number: UInt64)] {
        var found: [(UInt64, UInt64)] = []
        try scan(table) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            guard let time = reader.fixed(), let number = reader.ordered() else {
                throw damaged("a time", table + rest)
            }
            guard time < end, found.count < countMax else { return false }
            found.append((time, number))
            return true
        }
        return found
    }

    /// Removes deleted items, leaves first. A folder is removed when it has become empty.
    func sweepItems() throws(Failure) {
        guard drive.retention?.revival == nil else { return try continueRevival() }
        var deleted = time
        var left = limits.sweptItemCount
        var number = WellKnownItem.doomed
        while left > 0, hasSweepBudget {
            if let child = try firstChild(of: number) {
                if number == WellKnownItem.doomed {
                    deleted = try item(child)?.deleted?.time ?? time
                }
                number = child
                continue
            }
            guard number != WellKnownItem.doomed else { return }
            left -= 1
            guard let item = try self.item(number) else {
                throw damaged("an item", keys.item(number))
            }
            var entry = try entry(of: number, item)
            guard try removeRows(of: entry, deleted: deleted, countMax: limits.sweptItemCount)
            else {
                // Pruning the remaining versions would leave gaps among the retained ones.
                guard isRetaining, entry.aging != nil else { return }
                try setAging(nil, of: &entry)
                return try putEntry(entry, item)
            }
            try retain(item, entry, deleted: deleted)
            if isRetaining { try removeDetails(of: entry) }
            try removeAccess(of: number, item)
            try removeJobs(of: number)
            try setAging(nil, of: &entry)
            try replaceText(of: &entry, with: nil)
            try unlink(number, item, entry)
            drive.itemCount -= 1
            number = item.parent
        }
    }

    func firstChild(of folder: UInt64) throws(Failure) -> UInt64? {
        let prefix = keys.entries(of: folder)
        var first: UInt64?
        try scan(prefix) { (rest, value) throws(Failure) in
            first = try decode(EntryRow.self, value, at: prefix + rest).item
            return false
        }
        return first
    }

    /// Removes all rows that belong to an item. Returns false if there are too many for one step.
    private func removeRows(of entry: EntryRow, deleted: UInt64, countMax: Int) throws(Failure)
        -> Bool
    {
        let number = entry.item
        // The marks of kept versions go first, so that none outlasts its version. A retained version
        // takes its mark with it.
        for version in try numbers(behind: keys.kept(of: number), countMax: .max) where !isRetaining
        {
            try remove(keys.kept(number, version))
        }
        let versions = try numbers(behind: keys.versions(of: number), countMax: countMax)
        for version in versions { try drop(version: version, of: number, withItemAt: deleted) }
        guard versions.count < countMax else { return false }
        let comments = try numbers(behind: keys.comments(on: number), countMax: countMax)
        for comment in comments { try removeComment(comment, on: number, withItemAt: deleted) }
        guard comments.count < countMax else { return false }
        if !isRetaining { try removeDetails(of: entry) }
        guard entry.hasStars == true else { return true }
        return try removeStars(of: number, countMax: countMax)
    }

    private func removeDetails(of entry: EntryRow) throws(Failure) {
        let details = try details(of: entry)
        guard details != DetailsRow() else { return }
        try putDetails(DetailsRow(), of: entry.item, before: details)
    }

    private func removeStars(of number: UInt64, countMax: Int) throws(Failure) -> Bool {
        var users: [UInt64] = []
        try scan(keys.starred(number)) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            guard let user = reader.fixed() else {
                throw damaged("a star", keys.starred(number) + rest)
            }
            users.append(user)
            return users.count < countMax
        }
        for user in users {
            try remove(keys.star(number, of: user))
            try remove(keys.starred(number, by: user))
        }
        return users.count < countMax
    }

    func sweepManifests() throws(Failure) {
        var left = limits.sweptPageCount
        for number in try numbers(behind: keys.table(.doomed), countMax: limits.sweptPageCount) {
            var manifest = try manifest(number)
            let maker = try maker(ofDoomed: number)
            while left > 0, manifest.pageCount > 0 {
                left -= 1
                manifest.pageCount -= 1
                let key = keys.page(number, manifest.pageCount)
                let chunks = try page(manifest.pageCount, of: number)
                try dropReferences(chunks, from: key)
                if let maker { try abandon(chunks, of: maker) }
                try remove(key)
            }
            try sweepParts(of: number, &manifest)
            guard manifest.pageCount == 0, manifest.partCount == nil else {
                return try put(manifest, at: keys.manifest(number))
            }
            try remove(keys.manifest(number))
            try remove(keys.doomed(number))
        }
    }

    /// Returns up to `countMax` numbers, parsed from the first keys that consist of `prefix` and a
    /// number.
    func numbers(behind prefix: [UInt8], countMax: Int) throws(Failure) -> [UInt64] {
        var numbers: [UInt64] = []
        try scan(prefix) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            guard let number = reader.ordered() else { throw damaged("a number", prefix + rest) }
            numbers.append(number)
            return numbers.count < countMax
        }
        return numbers
    }
}
