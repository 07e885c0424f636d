internal import KeyValue
internal import Schema

// The quarantine: the list of a drive's infected versions, and what administrators do with them.
//
// 1. Each infected version has a row in the list, and the drive's row counts them.
// 2. Only an infected version can be deleted, and no other version is lost with it.
extension Transaction {
    func setQuarantined(_ isInfected: Bool, _ version: UInt64, of file: UInt64) throws(Failure) {
        let key = keys.quarantined(file, version)
        let before = drive.infectedCount ?? 0
        if isInfected { try put(bytes: [], at: key) } else { try remove(key) }
        let count = isInfected ? before &+ 1 : before - min(before, 1)
        drive.infectedCount = count == 0 ? nil : count
    }

    func review(_ review: ReviewVersion) throws(Failure) {
        actor = Actor(user: drive.owner, address: "administrator \(review.administrator)")
        let walk = try visible(review.item)
        var entry = try entry(of: walk)
        let number = review.version
        let version = try storedVersion(number, of: walk.number)
        let notInfected = refusal(.notInfected, value: number, name: walk.item.name)
        switch review.action {
        case .release:
            // A held version can be released too, such as while the scanner is down.
            guard version.isInfected || version.scan == nil else { throw notInfected }
            let scan = VersionScan(state: version.isInfected ? .clean : .notScanned)
            try replaceScan(of: version, number, in: &entry, with: scan)
            try putEntry(entry, walk.item)
        case .rescan:
            if var scan = version.scan {
                scan.isOutdated = true
                try replaceScan(of: version, number, in: &entry, with: scan)
            }
            entry.scannedVersion = entry.scannedVersion.map { min($0, number - min(number, 1)) }
            try putEntry(entry, walk.item)
            try restartJobIfNeeded(.scan, of: entry)
        case .delete:
            guard version.isInfected else { throw notInfected }
            try deleteInfected(number, of: walk, entry)
        }
    }

    /// If the version is current, the last one that isn't infected takes its place. Without such a
    /// version, the file is deleted.
    private func deleteInfected(
        _ number: UInt64, of walk: AncestorWalk, _ entry: EntryRow
    ) throws(Failure) {
        var entry = entry
        if number == entry.version {
            guard let earlier = try lastUninfectedVersion(of: walk.number) else {
                // Sync clients learn from the feed's entry for trashing that a file has left.
                if walk.isInTree {
                    _ = try trash(TrashItem(item: ItemReference(number: walk.number)))
                }
                _ = try doom(self.walk(from: walk.number))
                return
            }
            try requireInTree(walk)
            var version = try shared(earlier)
            version.user = earlier.user
            try compare(&version, with: latestVersions(of: entry))
            drive.byteCountUsed += version.byteCountCharged
            _ = try setCurrent(version, of: walk, entry, type: version.linkType, isRestore: true)
            entry = try self.entry(of: walk)
        }
        try remove(version: number, of: walk, entry)
    }

    private func lastUninfectedVersion(of file: UInt64) throws(Failure) -> VersionRow? {
        let prefix = keys.versions(of: file)
        var found: VersionRow?
        try scan(prefix, descending: true) { (rest, value) throws(Failure) in
            let version = try decode(VersionRow.self, value, at: prefix + rest)
            if !version.isInfected { found = version }
            return found == nil
        }
        return found
    }

    /// Leaves out deleted files, whose rows only wait for the sweep.
    func quarantine(_ query: QuarantineQuery) throws(Failure) -> JobsAnswer {
        var answer = JobsAnswer()
        try forEachInfected(after: (query.afterItem, query.afterVersion)) {
            (file, number) throws(Failure) in
            let (walk, version) = (try walk(from: file), try storedVersion(number, of: file))
            guard let scan = version.scan, !walk.isDoomed else { return true }
            answer.quarantined.append(
                QuarantinedVersion(
                    item: file, version: number, name: walk.item.name, uploader: version.user,
                    saved: version.created, scan: scan))
            return answer.quarantined.count < limits.pageCountMax && hasPageBudget
        }
        return answer
    }

    func hasInfectedVersion(_ file: UInt64) throws(Failure) -> Bool {
        var isFound = false
        try forEachInfected(after: (file, 0)) { next, _ in
            isFound = next == file
            return false
        }
        return isFound
    }

    /// The manifests of the infected versions, or nil if there are too many to read for each upload.
    func infectedManifests() throws(Failure) -> Set<UInt64>? {
        guard let count = drive.infectedCount else { return [] }
        guard count <= 100 else { return nil }
        var manifests: Set<UInt64> = []
        try forEachInfected(after: (0, 0)) { (file, number) throws(Failure) in
            if let found = try storedVersion(number, of: file).manifest { manifests.insert(found) }
            return true
        }
        return manifests
    }

    /// Visits the list in order, until `body` returns false.
    private func forEachInfected(
        after last: (file: UInt64, version: UInt64),
        _ body: (_ file: UInt64, _ version: UInt64) throws(Failure) -> Bool
    ) throws(Failure) {
        let prefix = keys.table(.quarantined)
        let start = keys.quarantined(last.file, last.version)[prefix.count...]
        try scan(prefix, after: start) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            guard let file = reader.ordered(), let number = reader.ordered() else {
                throw damaged("an infected version", prefix + rest)
            }
            return try body(file, number)
        }
    }
}

extension DriveKeys {
    func quarantined(_ file: UInt64, _ version: UInt64) -> [UInt8] {
        var key = table(.quarantined)
        key.append(ordered: file)
        key.append(ordered: version)
        return key
    }
}
