internal import KeyValue
internal import Schema

// Commits: the batches of conditional changes that sync devices send.
//
// 1. Each change is applied or refused by itself. Joined changes form a group, which is applied or
//    refused as a whole.
// 2. A commit arrives in consecutive parts, because a log entry holds less than a commit may. Their
//    results accumulate in one stored answer, so no part is applied twice. Refusals are stored too.
// 3. A part ends early when the command has used its budget, and the gateway sends the rest again.
//    So a change is never refused for the cost of other changes.
// 4. A commit without changes closes the commit with the same id: changes that haven't arrived by
//    then are refused.
// 5. Stored answers are evicted at some point. A part that is repeated afterwards runs again, and
//    its conditions keep it from replacing anything.
// 6. The chunks of changes without a result stay reserved. If no further part arrives, the
//    reservation ends like any unfinished upload, and they count as abandoned bytes.
extension Transaction {
    func commit(
        _ part: CommitPart, request: FixedBytes<16>, digest: FixedBytes<32>?
    ) throws(Failure) -> DriveAnswer {
        guard actor.user != 0, actor.link == nil else { throw refusal(.forbidden) }
        let folder = try syncedFolder(part.folder, seenAt: part.head)
        let stored = try storedRequest(request)
        guard part.changeCount > 0 else { return try close(request, stored) }
        let first = Int(part.first)
        guard part.changeCount <= Limits.commitChangeCountMax, !part.changes.isEmpty,
            first + part.changes.count <= part.changeCount
        else { throw refusal(.malformed) }
        var whole = stored?.answer ?? DriveAnswer(commitChangeCount: part.changeCount)
        guard whole.commitChangeCount != 0 else { throw refusal(.commitClosed) }
        guard whole.commitChangeCount == part.changeCount, stored == nil || stored?.digest == digest
        else { throw refusal(.requestReused) }
        guard first <= whole.results.count else { throw refusal(.commitClosed) }
        if first == whole.results.count {
            let reservation = try reservation(of: part)
            var part = part
            if let rights = part.rights, part.changes.contains(where: { $0.action == .trash }),
                try rights == rightsHash(in: folder)
            {
                part.rights = nil
            }
            let results = try apply(part, after: whole.results)
            whole.results += results
            if let reservation, whole.results.count < part.changeCount {
                try renew(reservation, without: part.changes.prefix(results.count))
            }
            try keep(whole, to: request, digest: digest)
        } else {
            try endReservation(of: part, isSaved: false)
        }
        return DriveAnswer(results: Array(whole.results[first...]))
    }

    /// Returns all results of a commit, and keeps it from getting more (invariant 4).
    private func close(
        _ request: FixedBytes<16>, _ stored: (answer: DriveAnswer, digest: FixedBytes<32>?)?
    ) throws(Failure) -> DriveAnswer {
        var whole = stored?.answer ?? DriveAnswer(commitChangeCount: 0)
        guard let count = whole.commitChangeCount else { throw refusal(.requestReused) }
        guard stored == nil || whole.results.count < count else { return whole }
        while whole.results.count < min(Int(count), Limits.commitChangeCountMax) {
            whole.results.append(DriveResult(refused: DriveError(code: .commitClosed)))
        }
        try keep(whole, to: request, digest: stored?.digest)
        return whole
    }

    /// Returns the results of at least the part's first group.
    private func apply(
        _ part: CommitPart, after earlier: [DriveResult]
    ) throws(Failure) -> [DriveResult] {
        var results = earlier
        var applied: [ArraySlice<CommitChange>] = []
        var rest = part.changes[...]
        try endReservation(of: part, isSaved: true)
        while !rest.isEmpty, results.count == earlier.count || hasCommitBudget {
            let group = rest.prefix(1 + rest.dropFirst().prefix { $0.isJoined == true }.count)
            rest = rest.dropFirst(group.count)
            let before = (drive: drive, rowCount: changedRowCount, resultCount: results.count)
            do throws(Failure) {
                try apply(group, of: part, appendingTo: &results)
                applied.append(group)
            } catch {
                guard case .refused(var reason) = error else { throw error }
                results.removeLast(results.count - before.resultCount)
                let isOverBudget = [.transactionTooLarge, .readLimit].contains(reason.code)
                // Names would let refused changes, which cost no quota, fill the stored answers.
                reason.name = nil
                if !isOverBudget || results.count == earlier.count {
                    results += group.map { _ in DriveResult(refused: reason) }
                }
                guard changedRowCount != before.rowCount || isOverBudget else {
                    drive = before.drive
                    continue
                }
                try startOver(part, applying: applied, after: earlier)
                if !applied.isEmpty || isOverBudget { break }
            }
        }
        results.removeFirst(earlier.count)
        for (change, result) in zip(part.changes, results) where result.refused != nil {
            abandon(change.chunkByteCount, byOwner: isOwningAccount)
        }
        return results
    }

    /// Undoes a group that was refused after it had changed rows. The groups before it run again,
    /// with the same results. That happens at most once in a command, and they have fitted into the
    /// budget before. So they need none now, and the command does at most twice the budget's work.
    private func startOver(
        _ part: CommitPart, applying groups: [ArraySlice<CommitChange>],
        after earlier: [DriveResult]
    ) throws(Failure) {
        try discardChanges()
        hasBudget = false
        try endReservation(of: part, isSaved: true)
        var results = earlier
        for group in groups { try apply(group, of: part, appendingTo: &results) }
        hasBudget = groups.isEmpty && hasCommitBudget
    }

    private func apply(
        _ group: ArraySlice<CommitChange>, of part: CommitPart,
        appendingTo results: inout [DriveResult]
    ) throws(Failure) {
        if let reason = group.lazy.compactMap(\.refused).first { throw .refused(reason) }
        let first = results.count
        for var change in group {
            // Revisions refer to the state before the group, so it can save one file twice.
            if let own = results[first...].last(where: { $0.item == change.item })?.synced {
                change.revision = own.revision
            }
            let before = drive
            results.append(try apply(change, of: part, after: results))
            try checkGrowth(after: nil, since: before)
        }
    }

    /// Whether the command may begin another group (invariant 3).
    private var hasCommitBudget: Bool {
        hasPageBudget && changedRowCount < limits.changedRowCountMax / 2
    }

    // MARK: The reservation

    private typealias Reservation = (number: UInt64, manifest: ManifestRow, mark: UploadMark)

    /// The upload that reserves space for the commit's chunks, unless it has ended.
    private func reservation(of part: CommitPart) throws(Failure) -> Reservation? {
        guard let number = part.reservation,
            let manifest = try row(ManifestRow.self, at: keys.manifest(number)),
            let mark = manifest.upload, isActors(mark), mark.multipart == nil
        else { return nil }
        return (number, manifest, mark)
    }

    private func endReservation(of part: CommitPart, isSaved: Bool) throws(Failure) {
        guard let (number, manifest, mark) = try reservation(of: part) else { return }
        try end(number, manifest, mark, versionCount: 0, isSaved: isSaved)
    }

    /// Reserves the chunks of the later changes again (invariant 6). They are already stored, so no
    /// limit can refuse them.
    private func renew(
        _ reservation: Reservation, without done: ArraySlice<CommitChange>
    ) throws(Failure) {
        let (number, manifest, before) = reservation
        var mark = before
        let left = done.reduce(mark.byteCountStored ?? 0) { $0 - min($0, $1.chunkByteCount) }
        guard left > 0, manifest.pageCount == 0, mark.limitingLink == nil else { return }
        (mark.byteCountStored, mark.byteCountReserved) = (left, left)
        drive.byteCountReserved += left
        drive.uploadCount += 1
        try putProgress(of: number, manifest, mark, dueBefore: nil)
    }
}

extension CommitChange {
    /// The bytes that the gateway has stored as chunks for this change.
    fileprivate var chunkByteCount: UInt64 {
        guard case .inlineChunks(let short) = content?.source else { return 0 }
        return ChunkList(short.chunks)?.byteCount ?? 0
    }
}
