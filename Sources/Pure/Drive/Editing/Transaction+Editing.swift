internal import KeyValue
internal import Schema
internal import TextMerge

// Editing a text file together, by operational transformation in the order of the shard's log.
//
// 1. A session's text is a version of its file, with the unsaved edits applied. The shard knows only
//    its length. The first client to submit anything begins the session.
// 2. An edit is transformed past all edits after its base. If it is among them, it is a repeat.
// 3. After a save from outside, edits are paused until a gateway has merged that version. So the
//    merged text is the text of a revision, and ordinary saves needn't know about sessions.
// 4. Only saved edits are trimmed. If the unsaved ones fill the log, further edits are paused.
// 5. Viewers read no saved edits, because they see no earlier versions either. Nor do editors while
//    the file has an infected version, whose text the edits may contain.
// 6. Each session has a job, which saves it and finally ends it (`Transaction+SavingEdits`).
extension Transaction {
    func change(_ change: EditingChange) throws(Failure) -> DriveResult {
        switch change.step {
        case .submit(let submit): try self.submit(submit, to: change.item)
        case .leave(let leave): try self.leave(change.item, client: leave.client)
        case .save(let save):
            try saveEdits(save, of: change.item)
            try releaseBase(of: change.item)
        case .abandon(let save): try abandonSave(save, of: change.item)
        case .tidy: try tidySession(of: change.item)
        }
        return DriveResult()
    }

    func editingSession(of file: UInt64) throws(Failure) -> EditingRow? {
        try row(at: keys.editing(file))
    }

    /// The first revision follows from the file's version, so clients can read before a session exists.
    private func newSession(for entry: EntryRow) -> EditingRow {
        let version = entry.version ?? 0
        let start = TextRevision(number: 0, stamp: (entry.saved ?? entry.created) &+ version)
        return EditingRow(
            latest: start, oldest: start, saved: start, version: version, length: 0,
            fee: MetadataFee.item, active: time)
    }

    // MARK: Edits

    private func submit(_ submit: SubmitEdit, to file: UInt64) throws(Failure) {
        let (walk, entry) = try editableFile(ItemReference(number: file))
        let stored = try editingSession(of: file)
        var session = stored ?? newSession(for: entry)
        try requireReadable(session, entry)
        try requireKnown(submit.revision, in: session, of: file)
        if stored == nil {
            guard let length = submit.baseLength else { throw refusal(.revisionGone) }
            session.length = length
        }
        guard let (edit, selection) = try transformed(submit, of: file) else { return }
        if let counter = submit.counter {
            try requireUnlocked(walk)
            guard session.version == entry.version ?? 0 else { throw refusal(.editsPaused) }
            try append(edit, by: (actor.user, submit.client, counter), to: &session, of: file)
            try trim(&session, of: file)
            // The save won't be refused for lack of space, so the edit is.
            try requireSpace(for: UInt64(session.length), below: drive.byteCountMax)
            try requireFewAbandoned()
            session.unsaved = UnsavedEdits(
                first: session.unsaved?.first ?? time, last: time, user: actor.user)
        }
        try setSelection(selection, of: submit.client, in: &session)
        replaceFee(stored?.fee, with: session.fee)
        try put(session, at: keys.editing(file))
        try advanceJob(of: file, to: jobDue(of: session))
    }

    /// Returns the edit and the selection for the latest text, or nil for a repeat (invariant 2).
    private func transformed(
        _ submit: SubmitEdit, of file: UInt64
    ) throws(Failure) -> (TextEdit, TextSelection)? {
        guard submit.steps.insertedByteCount <= EditingLimits.insertedByteCountMax else {
            throw refusal(.editTooLarge)
        }
        guard var edit = TextEdit(stored: submit.steps), submit.client != 0,
            submit.counter != nil || edit.steps.isEmpty
        else { throw refusal(.editInvalid) }
        var (selection, isRepeat) = (submit.selection, false)
        try forEachEdit(of: file, after: submit.revision) { (row) throws(Failure) in
            isRepeat =
                row.user == actor.user && row.client == submit.client
                && row.counter == submit.counter
            guard !isRepeat else { return false }
            // The client catches up meanwhile, so its next attempt is cheaper.
            guard hasPageBudget else { throw refusal(.editsPaused) }
            try countReads((edit.steps.count + row.steps.count) / 2 + Int(row.fee) / 64)
            guard let other = TextEdit(stored: row.steps) else { throw refusal(.revisionGone) }
            selection = other.transformed(past: edit, isFirst: true).moved(selection)
            edit = edit.transformed(past: other, isFirst: false)
            return true
        }
        return isRepeat ? nil : (edit, selection)
    }

    /// Adds an edit of the latest text. The caller stores the session, and charges its fee.
    func append(
        _ edit: TextEdit, by author: (user: UInt64, client: UInt64, counter: UInt64),
        to session: inout EditingRow, of file: UInt64
    ) throws(Failure) {
        guard let length = edit.length(from: Int(session.length)) else {
            throw refusal(.editInvalid)
        }
        guard length <= EditingLimits.lengthMax else { throw refusal(.textTooLong) }
        guard let steps = edit.stored else { throw refusal(.editTooLarge) }
        session.length = UInt32(length)
        session.latest = TextRevision(
            number: session.latest.number + 1, stamp: takeNumber() &+ time)
        let row = EditRow(
            revision: session.latest, user: author.user, client: author.client,
            counter: author.counter, steps: steps)
        try put(row, at: keys.edit(file, session.latest.number), isNew: true)
        session.fee += row.fee
        for place in session.editors.indices {
            session.editors[place].selection = edit.moved(session.editors[place].selection)
        }
    }

    /// Removes the oldest edits while the log exceeds a limit (invariant 4).
    func trim(_ session: inout EditingRow, of file: UInt64) throws(Failure) {
        while session.latest.number - session.oldest.number > limits.editing.editCountMax
            || session.fee > limits.editing.byteCountMax
        {
            guard session.oldest.number < session.saved.number else { throw refusal(.editsPaused) }
            let key = keys.edit(file, session.oldest.number + 1)
            guard let row = try row(EditRow.self, at: key) else { throw damaged("an edit", key) }
            try remove(key)
            session.oldest = row.revision
            session.fee -= min(session.fee, row.fee)
        }
    }

    // MARK: Presence

    private func setSelection(
        _ selection: TextSelection, of client: UInt64, in session: inout EditingRow
    ) throws(Failure) {
        session.editors.removeAll {
            isOver($0.expires) || $0.user == actor.user && $0.client == client
        }
        guard session.editors.count < limits.editing.editorCountMax else {
            throw refusal(.tooManyEditors, limit: UInt64(limits.editing.editorCountMax))
        }
        let clamped = TextSelection(
            anchor: min(selection.anchor, session.length), head: min(selection.head, session.length)
        )
        session.editors.append(
            EditorPresence(
                user: actor.user, client: client, selection: clamped,
                expires: time + limits.editing.presenceTime))
        session.active = time
    }

    private func leave(_ file: UInt64, client: UInt64) throws(Failure) {
        _ = try visible(file)
        guard var session = try editingSession(of: file) else { return }
        session.editors.removeAll { $0.user == actor.user && $0.client == client }
        try put(session, at: keys.editing(file))
    }

    // MARK: Reading

    func edits(_ query: EditsQuery) throws(Failure) -> EditsAnswer {
        let walk = try visible(query.item)
        if !isSavingGateway { try requireInTree(walk) }
        let entry = try entry(of: walk)
        guard entry.kind == .file else { throw refusal(.notAFile, item: walk.number) }
        let stored = try editingSession(of: walk.number)
        var session = stored ?? newSession(for: entry)
        if !isSavingGateway { try requireReadable(session, entry) }
        let mayEdit = try role(on: walk)?.includes(.editor) == true
        let start = query.after ?? session.saved
        try requireKnown(start, in: session, of: walk.number)
        // Invariant 5.
        if start.number < session.saved.number {
            guard mayEdit, try !hasInfectedVersion(walk.number) else {
                throw refusal(.revisionGone)
            }
        }
        session.editors.removeAll { isOver($0.expires) }
        // The shard's time is ahead of the query's after clocks were corrected.
        let isDue = jobDue(of: session) <= max(time, queue(of: .edit).changed)
        var answer = EditsAnswer(
            session: session, hasSession: stored != nil, version: entry.version ?? 0,
            isInfected: entry.scan == .infected, mayEdit: mayEdit,
            isSaveDue: session.unsaved != nil && isDue)
        guard start != session.latest else { return answer }
        var byteCount: UInt64 = 0
        try forEachEdit(of: walk.number, after: start) { (row) throws(Failure) in
            answer.edits.append(row)
            byteCount += row.fee
            return byteCount < EditingLimits.pageByteCount
                && answer.edits.count < limits.pageCountMax
        }
        return answer
    }

    /// Guests are refused, because a link counts its downloads and uploads. The session's own saves
    /// needn't wait for the virus scan, or each of them would interrupt the editors.
    private func requireReadable(_ session: EditingRow, _ entry: EntryRow) throws(Failure) {
        guard actor.link == nil, !entry.isSymlink else {
            throw refusal(.forbidden, item: entry.item)
        }
        guard mayBeBlocked, let version = entry.version else { return }
        let isOwn = version == session.version && session.replacesUntil != nil
        if !isOwn || entry.scan == .infected { _ = try readableVersion(version, of: entry.item) }
    }

    func requireKnown(
        _ revision: TextRevision, in session: EditingRow, of file: UInt64
    ) throws(Failure) {
        guard revision != session.latest, revision != session.oldest else { return }
        guard try row(EditRow.self, at: keys.edit(file, revision.number))?.revision == revision
        else {
            throw refusal(.revisionGone)
        }
    }

    /// Visits the edits after a revision, until `body` returns false.
    func forEachEdit(
        of file: UInt64, after revision: TextRevision, _ body: (EditRow) throws(Failure) -> Bool
    ) throws(Failure) {
        let prefix = keys.edits(of: file)
        try scan(prefix, after: keys.edit(file, revision.number)[prefix.count...]) {
            (rest, value) throws(Failure) in
            try body(decode(EditRow.self, value, at: prefix + rest))
        }
    }
}
