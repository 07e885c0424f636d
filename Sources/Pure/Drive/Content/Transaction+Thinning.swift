internal import Schema

// Thinning out the versions of a file that keeps changing, so that they don't fill the quota.
//
// 1. A **run** is a series of saves of one file that are less than `runGap` apart. A restore or a
//    rewind begins a new run. Only a user with more than `shortRunCount` saves in it thins it out.
// 2. A save removes only versions of its own user and device, which that device has followed with
//    another in the same run, and no other user has replaced. So nobody can push out another user's
//    work, and a guest removes nothing.
// 3. The first and the last version of a run stay. So content that was current for `runGap` survives
//    any number of overwrites. The latest versions, kept versions, the base of unsaved edits and
//    the versions of a merge stay too.
// 4. The other versions are **spare**. They stay while they cost less than a tenth of the free space.
//    Each further busy file so gets less. Beyond that, the gaps between them grow with their age.
// 5. A drive doesn't know which version a device has synced. If that merge base is gone, the device
//    keeps both files.
extension Transaction {
    private static let shortRunCount: UInt64 = 10
    /// This many of a file's latest versions stay, and as many spare ones before them.
    private static let stayingCount = 5
    /// A save examines this many of the file's latest versions.
    private static let examinedCount = 200

    /// The run that a save of the file would continue now, named by its first version.
    func continuedRun(of entry: EntryRow) throws(Failure) -> UInt64? {
        guard let current = entry.version, let saved = entry.saved,
            time - min(time, saved) < limits.runGap
        else { return nil }
        let version = try storedVersion(current, of: entry.item)
        return version.origin == nil ? version.run ?? current : nil
    }

    /// Removes up to two spare versions after a save, so that a history that is too large shrinks.
    /// The caller persists the changed entry.
    func thin(_ entry: inout EntryRow, inRun run: UInt64) throws(Failure) {
        guard !isGuest, let current = entry.version, current >= run + Self.shortRunCount else {
            return
        }
        for _ in 0..<2 {
            guard let (number, version) = try versionToThin(of: entry) else { return }
            let used = drive.byteCountUsed
            isReplacingSave = !isOnHold
            defer { isReplacingSave = false }
            try drop(version: number, of: entry.item, isThinned: true)
            try recharge(entry.item, afterRemoving: [number])
            // The bytes of a small file are in its rows, and need no garbage collection.
            if version.chunks != nil || version.byteCount > Limits.dataByteCountMax {
                try abandonThinned(used - min(used, drive.byteCountUsed))
            }
            entry.replacedCount = (entry.replacedCount ?? 0) + 1
            try setAging(agingVersions(of: entry, countMax: 0).next, of: &entry)
        }
    }

    /// The spare version that leaves the shortest gap for its age, if one has to go (invariant 4).
    private func versionToThin(of entry: EntryRow) throws(Failure) -> StoredVersion? {
        let versions = try versions(
            of: entry.item, beyond: .max, descending: true, laterThan: .max,
            countMax: Self.examinedCount)
        let spare = try spareVersions(among: versions, of: entry.item)
        let byteCount = spare.reduce(0) {
            $0 + versions[$1].row.byteCountCharged + (versions[$1].row.fee ?? 0)
        }
        // So many spare versions may be only the end of a much longer history.
        let share: UInt64 = spare.count > Self.examinedCount / 2 ? 1_000 : 10
        guard spare.count > Self.stayingCount,
            byteCount > byteCountFree(below: drive.byteCountMax) / share
        else { return nil }
        func relativeGap(_ place: Int) -> Double {
            let (before, after) = (versions[place + 1].row.created, versions[place - 1].row.created)
            return Double(after - min(after, before)) / Double(time - min(time, after) + 1)
        }
        return spare.min { relativeGap($0) < relativeGap($1) }.map { versions[$0] }
    }

    /// The places of the spare versions in a list that begins with the current version. Each of them
    /// has both neighbours in the list.
    private func spareVersions(
        among versions: [StoredVersion], of file: UInt64
    ) throws(Failure) -> [Int] {
        var kept = try keptVersions(of: file)
        if let base = try protectedBase(of: file) { kept.append(base) }
        /// A device saves its own text and the merged text in one command, after the other input.
        func isMergeResult(_ place: Int) -> Bool {
            versions[place].row.created == versions[place + 1].row.created
        }
        var spare: [Int] = []
        var (run, isLong, isFollowed) = (nil as UInt64?, false, false)
        let ownCounts = Dictionary(
            versions.filter { $0.row.user == actor.user }.map { ($0.row.run, 1) },
            uniquingKeysWith: +)
        for (place, (number, version)) in versions.enumerated().dropLast() {
            guard let first = version.run else { continue }
            if first != run {
                (run, isLong, isFollowed) = (
                    first, ownCounts[first] ?? 0 >= Self.shortRunCount, false
                )
            }
            guard version.user == actor.user, version.device == actor.device else { continue }
            if isLong, isFollowed, place >= Self.stayingCount, !kept.contains(number),
                versions[place - 1].row.user == actor.user,
                !(place - 2...place).contains(where: isMergeResult)
            {
                spare.append(place)
            }
            isFollowed = true
        }
        return spare
    }
}
