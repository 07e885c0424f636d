internal import KeyValue
internal import Schema

// What deleting would free.
//
// 1. Files share no charges, so deleting a file frees what its versions are charged for.
// 2. Versions share bytes. So deleting the old ones frees their charges, less what the remaining
//    versions take over.
// 3. The entries are read in the order of their keys. A file that moves between two pages may be
//    listed twice, or not at all.
extension Transaction {
    func fileUsage(_ query: FileUsageQuery) throws(Failure) -> FileUsageAnswer {
        guard isOwner else { throw refusal(.noDrive) }
        // Counting the work in advance sends a long page to a snapshot at once, so that it never
        // holds up the shard's writes.
        try countLookups(min(Int(clamping: drive.itemCount), limits.usageRowCountMax))
        var answer = FileUsageAnswer(trashedCount: 0, trashedByteCount: 0, isCut: false)
        var folder: AncestorWalk?
        var last: ArraySlice<UInt8>?
        let prefix = keys.table(.entry)
        try scan(prefix, after: query.cursor?[...]) { (rest, value) throws(Failure) in
            if let last, readRowCount >= limits.usageRowCountMax || !hasPageBudget {
                answer.cursor = Array(last)
                return false
            }
            last = rest
            let entry = try decode(EntryRow.self, value, at: prefix + rest)
            guard let version = entry.version else { return true }
            var reader = KeyReader(rest)
            guard let parent = reader.ordered() else { throw damaged("an entry", prefix + rest) }
            if folder?.number != parent {
                folder = try walk(from: parent)
                // A snapshot has no cache, so each step of the walk reads a row.
                try countReads(folder?.steps.count ?? 0)
            }
            guard let folder, !folder.isDoomed else { return true }
            var file = try usage(of: entry, current: version, isCut: &answer.isCut)
            if !folder.isInTree {
                answer.trashedCount += 1
                answer.trashedByteCount += file.byteCountCharged
            } else if file.byteCountCharged >= query.byteCountMin || file.oldByteCount > 0 {
                file.checksum = entry.checksum
                if entry.checksum == nil { file.digest = entry.contentDigest }
                answer.files.append(file)
            }
            return true
        }
        return answer
    }

    private func usage(
        of entry: EntryRow, current: UInt64, isCut: inout Bool
    ) throws(Failure) -> FileUsage {
        let byteCount = entry.byteCount ?? 0
        var file = FileUsage(
            item: entry.item, version: current, byteCount: byteCount, byteCountCharged: byteCount,
            oldVersionCount: 0, oldByteCount: 0)
        guard current > 1 else { return file }
        let kept = try keptVersions(of: entry.item)
        let (prefix, end) = (keys.versions(of: entry.item), readRowCount + limits.usageRowCountMax)
        var (charged, remaining) = (0 as UInt64, [] as [VersionRow])
        try scan(prefix, descending: true) { (rest, value) throws(Failure) in
            guard remaining.isEmpty || readRowCount < end else {
                isCut = true
                return false
            }
            try countWork(onByteCount: value.count)
            var reader = KeyReader(rest)
            guard let number = reader.ordered() else { throw damaged("a version", prefix + rest) }
            let version = try decode(VersionRow.self, value, at: prefix + rest)
            charged += version.byteCountCharged
            if number == current || kept.contains(number) {
                remaining.insert(version, at: 0)
            } else {
                file.oldVersionCount += 1
            }
            return true
        }
        file.byteCountCharged = max(charged, byteCount)
        // An old version may be the only clean one, so nobody should be advised to delete it.
        if entry.scan == .infected { file.oldVersionCount = 0 }
        guard file.oldVersionCount > 0 else { return file }
        let left = zip(remaining, try sharedByteCounts(of: remaining))
            .reduce(0) { $0 + $1.0.byteCount - $1.1 }
        file.oldByteCount = charged - min(charged, left)
        return file
    }
}
