internal import Crypto
internal import Drive
internal import Identity
internal import Schema
internal import Storage
internal import TextMerge

// Computing the versions of an editing session, and merging versions that were saved outside it.
extension Files {
    func saveSession(of id: ItemID) async throws {
        let gateway = Caller(savingEditsIn: id.drive)
        try await repeatingAfterSaves {
            let state = try await unsavedEdits(of: id, gateway)
            guard state.hasOutsideSave || !state.edits.isEmpty else { return }
            let outcome = try await outcome(of: state, id)
            var save = SaveEdits(
                revision: state.session.latest, saved: state.session.saved, version: state.version,
                outside: outcome.outside, steps: outcome.steps)
            var checked: UInt64?
            if let bytes = outcome.bytes {
                let checksum = unsafe SHA256.digest(of: bytes.span.bytes)
                var content = Content(checksum: checksum.fixed, source: .small(.init(data: bytes)))
                if bytes.count > settings.smallByteCountMax {
                    if save.outside != .conflict { try await requireUnlocked(id, gateway) }
                    let stored = try await storeChunk(of: bytes, in: id.drive)
                    content.source = .inlineChunks(ShortContent(chunks: stored.chunks))
                    checked = stored.checked
                }
                save.content = content
            }
            do {
                try await change(.save(save), of: id, gateway, checked: checked)
            } catch let error as DriveError {
                if case .inlineChunks(let stored) = save.content?.source {
                    let refused = AbandonSave(
                        chunks: stored.chunks, user: state.session.unsaved?.user ?? 0)
                    try await change(.abandon(refused), of: id, gateway)
                }
                throw error
            }
        }
    }

    /// Avoids storing a chunk for a save that a lock would refuse.
    private func requireUnlocked(_ id: ItemID, _ gateway: Caller) async throws {
        let upload = BeginUpload(item: ItemReference(number: id.number), replaced: id.number)
        do {
            _ = try await query(.mayUpload(upload), in: id.drive, gateway)
        } catch let error as DriveError where error.code != .locked {
            // The other limits of uploads don't apply to acknowledged edits.
        }
    }

    private func outcome(of state: EditsAnswer, _ id: ItemID) async throws -> SaveOutcome {
        let base: TextEdit.Text
        do { base = try await savedText(of: id, state.session.version) } catch let error
            as DriveError
            where error.code == .noVersion && state.hasOutsideSave
        {
            // The base version is permanently deleted, so nothing can be merged.
            return SaveOutcome(outside: .restart)
        }
        var outside: TextEdit.Text?
        if state.hasOutsideSave, !state.isInfected {
            do { outside = try await savedText(of: id, state.version) } catch let error
                as ServiceError where error == .notEditable
            {}
        }
        return try await hashing.run(Int(id.number % 64)) { [outside] in
            let edit = try TextEdit(composing: state.edits)
            let edited = try edit.applied(toKnown: base)
            if let outside, let merged = SaveOutcome(merging: outside, into: edited, edit, of: base)
            {
                return merged
            }
            return SaveOutcome(
                bytes: edited == base ? nil : TextEdit.bytes(of: edited),
                outside: state.hasOutsideSave ? .conflict : nil)
        }
    }

    /// Reads a version as text. The caller has checked the user's rights.
    func savedText(of id: ItemID, _ version: UInt64) async throws -> TextEdit.Text {
        guard version > 0 else { return [] }
        let (gateway, limit) = (Caller(savingEditsIn: id.drive), EditingLimits.lengthMax)
        let content = try await content(of: id, version: version, for: gateway)
        guard content.byteCount <= 4 * limit else { throw ServiceError.notEditable }
        let bytes = try await firstBytes(4 * limit, of: content, gateway)
        let text = try await hashing.run(Int(id.number % 64)) { TextEdit.text(of: bytes) }
        guard let text, text.count <= limit else { throw ServiceError.notEditable }
        return text
    }
}

private struct SaveOutcome {
    /// The content to store, unless the file has it already.
    var bytes: [UInt8]?
    var outside: OutsideSave?
    var steps: [EditStep] = []
}

extension SaveOutcome {
    /// `edit` has turned `base` into `edited`. Returns nil if the merged text is too long.
    init?(
        merging outside: TextEdit.Text, into edited: TextEdit.Text, _ edit: TextEdit,
        of base: TextEdit.Text
    ) {
        let difference =
            outside == edited
            ? TextEdit() : TextEdit(from: base, to: outside).transformed(past: edit, isFirst: false)
        guard let merged = difference.applied(to: edited), merged.count <= EditingLimits.lengthMax
        else { return nil }
        let steps = difference.stored
        self.init(
            bytes: merged == outside ? nil : TextEdit.bytes(of: merged),
            outside: steps == nil ? .restart : .merge, steps: steps ?? [])
    }
}

extension Caller {
    init(savingEditsIn drive: DriveID) {
        self.init(actingAsOwnerOf: drive)
        isBackground = true
        actor.ignoresScan = true
    }
}

extension ServiceError {
    fileprivate static let notEditable = ServiceError(
        .invalid, "not_editable",
        "the editor takes only UTF-8 text of up to 1,048,576 characters; download the file to edit it"
    )
}
