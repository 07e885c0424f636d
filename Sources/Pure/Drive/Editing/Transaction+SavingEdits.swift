internal import Schema
internal import TextMerge

// Saving an editing session's text as a version. Gateways compute the text.
//
// 1. A save names the state that it was computed from. So any gateway may save, without a lease.
// 2. The edits were acknowledged, so they are saved even if the drive is full, their authors have lost
//    access, or the file is in the trash. Only a lock makes them wait.
// 3. A save replaces the session's previous one for `replacementTime`, unless that is kept forever.
// 4. The version that unsaved edits are based on can't be deleted, and doesn't expire.
// 5. The chunk of a refused save counts as abandoned bytes, once however often the save is repeated.
extension Transaction {
    /// Whether a gateway acts for itself, and not for a user.
    var isSavingGateway: Bool { actor.ignoresScan == true && isOwner }

    func saveEdits(_ save: SaveEdits, of file: UInt64) throws(Failure) {
        guard isSavingGateway else { throw refusal(.forbidden) }
        let walk = try visible(file)
        let entry = try entry(of: walk)
        guard let stored = try editingSession(of: file), stored.saved == save.saved,
            save.version == entry.version ?? 0,
            (save.outside == nil) == (stored.version == save.version),
            save.outside == nil
                ? save.revision.number > stored.saved.number : save.revision == stored.latest
        else { throw refusal(.changed, item: file, name: walk.item.name) }
        try requireKnown(save.revision, in: stored, of: file)
        var session = stored
        (session.version, session.saved) = (save.version, save.revision)
        if save.outside != nil { session.replacesUntil = nil }
        if let content = save.content {
            try store(content, of: &session, walk, entry, isConflict: save.outside == .conflict)
        }
        if let outside = save.outside {
            guard outside == .merge else { return try endSession(stored, of: file) }
            guard let edit = TextEdit(stored: save.steps) else { throw refusal(.editInvalid) }
            try append(edit, by: (entry.user, 0, 0), to: &session, of: file)
            session.saved = session.latest
            try trim(&session, of: file)
        }
        session.unsaved?.first = time
        if session.saved == session.latest { session.unsaved = nil }
        replaceFee(stored.fee, with: session.fee)
        try put(session, at: keys.editing(file))
    }

    /// Stores the text in the name of its last editor.
    private func store(
        _ content: Content, of session: inout EditingRow, _ walk: AncestorWalk, _ entry: EntryRow,
        isConflict: Bool
    ) throws(Failure) {
        let (gateway, quota) = (actor, drive.byteCountMax)
        defer { (actor, drive.byteCountMax) = (gateway, quota) }
        (actor.user, actor.deviceName) = (session.unsaved?.user ?? actor.user, "web editor")
        drive.byteCountMax = Limits.driveByteCountMax  // Invariant 2.
        let version = try version(of: content, modified: time, for: isConflict ? nil : entry)
        if isConflict {
            guard walk.isInTree else { throw refusal(.editsPaused) }
            _ = try addConflictedCopy(of: walk, entry, version)
            return
        }
        let previous = session.version
        let isKept = try keptVersions(of: walk.number).contains(previous)
        isReplacingSave = !isOver(session.replacesUntil ?? 0) && !isKept
        defer { isReplacingSave = false }
        var changed = entry
        try setCurrent(version, in: &changed)
        // The feed reports a trashed file's version when the file is restored.
        if walk.isInTree {
            changed.user = actor.user
            changed.revision = try record(
                .content, walk.number, walk.item, version: changed.version)
        }
        if isReplacingSave {
            // The limit on retained saves follows the real quota.
            drive.byteCountMax = quota
            try drop(version: previous, of: walk.number)
            drive.byteCountMax = Limits.driveByteCountMax
            try recharge(walk.number, afterRemoving: [previous])
            changed.replacedCount = (entry.replacedCount ?? 0) + 1
        } else {
            session.replacesUntil = time + limits.editing.replacementTime
        }
        try setAging(agingVersions(of: changed, countMax: 0).next, of: &changed)
        try replaceEntry(of: walk.number, walk.item, entry, with: changed)
        session.version = previous + 1
    }

    /// The version that a file's unsaved edits are based on, if it has any (invariant 4).
    func baseOfUnsavedEdits(of file: UInt64) throws(Failure) -> UInt64? {
        guard queue(of: .edit).count > 0 else { return nil }
        return try protectedBase(of: file)
    }

    /// The version that doesn't expire, because unsaved edits need it (invariant 4).
    func protectedBase(of file: UInt64) throws(Failure) -> UInt64? {
        guard let session = try editingSession(of: file), session.unsaved != nil else { return nil }
        return session.version
    }

    /// Lets the former base version expire after a save.
    func releaseBase(of file: UInt64) throws(Failure) {
        let walk = try walk(from: file)
        try updateAging(of: walk, entry(of: walk))
    }

    /// Returns a version, even a retained one, if a gateway needs it to save edits. The
    /// quarantine may have deleted it despite invariant 4.
    func versionForSavingEdits(_ number: UInt64, of file: UInt64) throws(Failure) -> VersionRow? {
        guard isSavingGateway, try baseOfUnsavedEdits(of: file) == number else { return nil }
        return try retainedVersion(number, of: file)
    }

    /// Counts the chunk of a refused save against its author's limit (invariant 5).
    func abandonSave(_ save: AbandonSave, of file: UInt64) throws(Failure) {
        guard isSavingGateway else { throw refusal(.forbidden) }
        guard let chunks = ChunkList(save.chunks) else { throw refusal(.chunksMalformed) }
        if var session = try editingSession(of: file) {
            guard session.abandonedChunks != save.chunks else { return }
            session.abandonedChunks = save.chunks
            try put(session, at: keys.editing(file))
        }
        try abandon(chunks, of: save.user == drive.owner ? .owner : .other)
    }

    // MARK: The job

    func jobDue(of session: EditingRow) -> UInt64 {
        let limits = limits.editing
        guard let unsaved = session.unsaved else { return session.active + limits.idleTime }
        return min(unsaved.last + limits.quietTime, unsaved.first + limits.unsavedTimeMax)
    }

    /// Makes the job due in time. A job that runs too early only schedules itself again, so most
    /// edits needn't touch it. A worker that has stopped loses its lease early.
    func advanceJob(of file: UInt64, to due: UInt64) throws(Failure) {
        if let job = try job(.edit, file) {
            let isRunning =
                job.lease != nil
                && job.due + limits.editing.quietTime > time + limits.jobs.leaseTime
            guard job.due > max(due, time), !isRunning else { return }
        }
        try putJob(.edit, PutJob(subject: file, delay: due - min(due, time)))
    }

    func tidySession(of file: UInt64) throws(Failure) {
        guard isSavingGateway else { throw refusal(.forbidden) }
        guard let session = try editingSession(of: file) else { return }
        let due = jobDue(of: session)
        // A rewind may bring a deleted file back, and its unsaved edits with it.
        let isNeeded =
            if session.unsaved == nil { try item(file) != nil && due > time } else {
                try itemOrRetained(file) != nil
            }
        guard isNeeded else {
            return try endSession(session, of: file)
        }
        // An overdue save has met an obstacle. The attempts become rarer, down to one an hour.
        let delay =
            due > time ? due - time : min(time - due + JobLimits.second, 3_600 * JobLimits.second)
        try putJob(.edit, PutJob(subject: file, delay: delay))
        try requeue(.edit)
    }

    private func endSession(_ session: EditingRow, of file: UInt64) throws(Failure) {
        for number in stride(from: session.latest.number, to: session.oldest.number, by: -1) {
            try remove(keys.edit(file, number))
        }
        try remove(keys.editing(file))
        replaceFee(session.fee, with: nil)
        guard let job = try job(.edit, file) else { return }
        try replaceJob(.edit, file, job, with: nil)
        try requeue(.edit)
    }
}
