internal import Schema

// The saves of an office editor, which may have the only copy of its users' edits.
//
// 1. A save replaces the file's content only under the editor's lock, or if the file is empty, and
//    only if its conditions hold or the current version is the session's own. Any other save is kept
//    as a conflicted copy.
// 2. The actor's device name stands for the editor's session. A session's further conflicts become
//    versions of its first copy.
// 3. A save replaces its user's own autosave in the session, for `replacementTime`. Every editor can
//    learn the lock's token, so nobody replaces another user's work, and a guest replaces nothing.
extension Transaction {
    func saveFromOffice(
        _ write: WriteFile, over walk: AncestorWalk, _ entry: EntryRow, isOutdated: Bool
    ) throws(Failure) -> DriveResult {
        try requireMayReplace(entry)
        var lock = try locks(covering: walk.numbersFromTop).first {
            $0.row.isBearer == true && isHeld($0)
        }
        // An editor that has missed the answer to its last save still names the version before that.
        let previous = lock?.row.lastSaved == entry.version ? entry.version : nil
        let isFree = try !isLocked(walk)
        guard !isOutdated || previous != nil, lock != nil || isFree && entry.byteCount == nil else {
            return try keepConflict(write.content, beside: walk, entry)
        }
        if let previous, try storedVersion(previous, of: walk.number).user == actor.user,
            !isGuest, !isOver(lock?.row.replacesUntil ?? 0),
            !isOnHold,
            try !keptVersions(of: walk.number).contains(previous),
            try protectedBase(of: walk.number) != previous
        {
            isReplacingSave = true
        }
        defer { isReplacingSave = false }
        let result = try setCurrent(
            version(of: write.content, modified: time, for: entry), of: walk, entry)
        lock?.row.lastSaved = result.version
        if write.office?.isAutosave != true {
            lock?.row.replacesUntil = nil
        } else if !isReplacingSave {
            lock?.row.replacesUntil = time + limits.editing.replacementTime
        }
        if let lock { try put(lock, isNew: false) }
        return result
    }

    private func keepConflict(_ content: Content, beside walk: AncestorWalk, _ entry: EntryRow)
        throws(Failure) -> DriveResult
    {
        if let copy = try child(of: walk.item.parent, named: conflictedName(of: walk)),
            case let place = try self.walk(from: copy.item),
            place.item.accessOf == walk.item.accessOf ?? walk.number, copy.kind == .file,
            // A link to the file doesn't open its copies.
            try role(on: place)?.includes(.editor) == true
                || copy.user == actor.user && place.item.grantCount == nil,
            try !isLocked(place)
        {
            var result = try setCurrent(
                version(of: content, modified: time, for: copy), of: place, copy)
            result.isConflict = true
            return result
        }
        return try addConflictedCopy(
            of: walk, entry, version(of: content, modified: time, for: nil))
    }
}
