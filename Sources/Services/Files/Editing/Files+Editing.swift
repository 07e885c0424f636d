internal import Drive
package import Identity
internal import Schema
internal import TextMerge

// Editing a text file together. The rules are in `Drive`'s `Transaction+Editing`.
extension Files {
    /// Returns the text from which a client starts to edit or to follow.
    package func editableText(of id: ItemID, for caller: Caller) async throws -> EditableText {
        let found = try await latestText(of: id, caller)
        try recordRead(of: id, version: found.version, as: .download, by: caller)
        noteDownload(of: id, byteCount: found.text.utf8.count, by: caller)
        return found
    }

    private func latestText(of id: ItemID, _ caller: Caller) async throws -> EditableText {
        try await repeatingAfterSaves {
            var state = try await unsavedEdits(of: id, caller)
            let memory = try await reserveMemory(for: state, of: id, caller)
            if state.hasOutsideSave {
                // If a lock delays the merge, the client gets it later, as an edit.
                try? await saveSession(of: id)
                state = try await unsavedEdits(of: id, caller)
            }
            if state.hasOutsideSave {
                // The drive has checked only the current version for a virus.
                let owner = Caller(actingAsOwnerOf: id.drive)
                _ = try await content(of: id, version: state.session.version, for: owner)
            }
            let (base, edits) = (try await savedText(of: id, state.session.version), state.edits)
            let text = try await hashing.run(Int(id.number % 64)) {
                let text = try TextEdit(composing: edits).applied(toKnown: base)
                return String(decoding: TextEdit.bytes(of: text), as: UTF8.self)
            }
            return EditableText(
                text: text, revision: RevisionID(state.session.latest),
                canEdit: state.mayEdit && !caller.isReadOnly, memory: memory, version: state.version
            )
        }
    }

    /// Reserves enough for the file's bytes and a few copies of its code points.
    private func reserveMemory(for state: EditsAnswer, of id: ItemID, _ caller: Caller)
        async throws -> FairShare.Lease
    {
        let size = try await content(of: id, for: Caller(savingEditsIn: id.drive)).byteCount
        let length = min(
            max(Int(clamping: size), Int(state.session.length)), EditingLimits.lengthMax)
        return try await admission.memory.acquire(
            min(16 * length + 1, admission.memory.limits.perClient / 3), for: caller.client)
    }

    /// Returns once the edit is durable. A client may repeat it until its watcher reports it.
    package func submit(_ request: EditRequest, to id: ItemID, for caller: Caller) async throws {
        guard let steps = (request.edit?.steps ?? TextEdit()).stored else {
            throw DriveError(code: .editTooLarge)
        }
        var submit = SubmitEdit(
            revision: request.base.stored, client: request.client, counter: request.edit?.counter,
            steps: steps,
            selection: TextSelection(
                anchor: UInt32(clamping: request.selection.anchor),
                head: UInt32(clamping: request.selection.head)))
        do {
            try await change(.submit(submit), of: id, caller)
        } catch let error as DriveError
            where error.code == .revisionGone && submit.revision.number == 0
        {
            // The file may have no session yet.
            let start = try await latestText(of: id, caller)
            if start.revision == request.base {
                submit.baseLength = UInt32(start.text.unicodeScalars.count)
            }
            try await change(.submit(submit), of: id, caller)
        }
    }

    /// Saves the edits as a version, without waiting for the job.
    package func saveEdits(of id: ItemID, for caller: Caller) async throws {
        if caller.isReadOnly { throw ServiceError.readOnly }
        let state = try await edits(of: id, after: nil, caller)
        guard state.mayEdit else { throw DriveError(code: .forbidden) }
        let memory = try await reserveMemory(for: state, of: id, caller)
        defer { memory.release() }
        try await saveSession(of: id)
    }

    /// Removes a client's cursor.
    package func stopEditing(_ id: ItemID, client: UInt64, for caller: Caller) async throws {
        try await change(.leave(LeaveEditing(client: client)), of: id, caller)
    }

    func change(_ step: EditingChangeStep, of id: ItemID, _ caller: Caller, checked: UInt64? = nil)
        async throws
    {
        _ = try await change(
            .editing(EditingChange(item: id.number, step: step)), in: id.drive, caller,
            checked: checked)
    }

    func edits(of id: ItemID, after: TextRevision?, _ caller: Caller) async throws -> EditsAnswer {
        let question = EditsQuery(item: id.number, after: after)
        return try await query(question, in: id.drive, caller)
    }

    /// Returns the session at one moment, with all its unsaved edits.
    func unsavedEdits(of id: ItemID, _ caller: Caller) async throws -> EditsAnswer {
        var state = try await edits(of: id, after: nil, caller)
        let end = state.session.latest.number
        while let last = state.edits.last?.revision, last.number < end {
            let page = try await edits(of: id, after: last, caller).edits
            guard !page.isEmpty else { throw DriveError(code: .revisionGone) }
            state.edits += page.filter { $0.revision.number <= end }
        }
        return state
    }

    /// Runs `body` again if another gateway has saved the session meanwhile.
    func repeatingAfterSaves<Value>(_ body: () async throws -> Value) async throws -> Value {
        for _ in 0..<4 {
            do { return try await body() } catch let error as DriveError
                where [.changed, .noVersion, .revisionGone].contains(error.code)
            {}
        }
        throw DriveError(code: .editsPaused)
    }
}

extension EditsAnswer {
    var hasOutsideSave: Bool { version != session.version }
}

extension TextEdit {
    init(_ row: EditRow) throws {
        guard let edit = TextEdit(stored: row.steps) else { throw ServiceError.unexpectedAnswer }
        self = edit
    }

    init(composing rows: [EditRow]) throws {
        self.init(composing: try rows.map { try TextEdit($0) }[...])
    }

    /// Applies an edit that the shard has checked against the text's length.
    func applied(toKnown text: Text) throws -> Text {
        guard let result = applied(to: text) else { throw ServiceError.unexpectedAnswer }
        return result
    }
}
