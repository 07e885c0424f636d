// Made from drive_editing.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// What becomes of a version that was saved outside the session.
package enum OutsideSave: UInt32, CaseIterable, Sendable {
    /// Its changes become an edit.
    case merge = 1
    /// Its changes are merged, but don't fit into an edit. The session ends.
    case restart = 2
    /// It isn't text. The edited text becomes a conflicted copy, and the session ends.
    case conflict = 3
}

/// Identifies a text in the history of an editing session.
package struct TextRevision: Message {
    /// The number of edits since the session began.
    package var number: UInt64
    /// Tells equal numbers apart, which occur in later sessions and after a rollback.
    package var stamp: UInt64

    package init(number: UInt64, stamp: UInt64) {
        self.number = number
        self.stamp = stamp
    }

    package static let layout = unsafe Layout(cairn__text_revision__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TextRevision.self)
        number = unsafe c.pointee.number
        stamp = unsafe c.pointee.stamp
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__text_revision__init, for: "TextRevision")
        unsafe c.pointee.number = number
        unsafe c.pointee.stamp = stamp
        return unsafe Native(c)
    }
}

/// Keeps some code points, then inserts text, and then deletes some code points.
package struct EditStep: Message {
    package var keepCount: UInt32?
    /// UTF-8 without NUL. At most 65536 bytes.
    package var text: [UInt8]?
    package var deleteCount: UInt32?

    package init(keepCount: UInt32? = nil, text: [UInt8]? = nil, deleteCount: UInt32? = nil) {
        self.keepCount = keepCount
        self.text = text
        self.deleteCount = deleteCount
    }

    package static let layout = unsafe Layout(cairn__edit_step__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EditStep.self)
        keepCount = unsafe c.pointee.has_keep_count != 0 ? c.pointee.keep_count : nil
        text =
            unsafe try c.pointee.has_text != 0
            ? readBytes(c.pointee.text, max: 65536, "EditStep.text") : nil
        deleteCount = unsafe c.pointee.has_delete_count != 0 ? c.pointee.delete_count : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__edit_step__init, for: "EditStep")
        if let keepCount {
            unsafe c.pointee.has_keep_count = 1
            unsafe c.pointee.keep_count = keepCount
        }
        if let text {
            unsafe c.pointee.has_text = 1
            unsafe c.pointee.text = try arena.bytes(text, max: 65536, "EditStep.text")
        }
        if let deleteCount {
            unsafe c.pointee.has_delete_count = 1
            unsafe c.pointee.delete_count = deleteCount
        }
        return unsafe Native(c)
    }
}

package struct TextSelection: Message {
    package var anchor: UInt32
    package var head: UInt32

    package init(anchor: UInt32, head: UInt32) {
        self.anchor = anchor
        self.head = head
    }

    package static let layout = unsafe Layout(cairn__text_selection__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TextSelection.self)
        anchor = unsafe c.pointee.anchor
        head = unsafe c.pointee.head
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__text_selection__init, for: "TextSelection")
        unsafe c.pointee.anchor = anchor
        unsafe c.pointee.head = head
        return unsafe Native(c)
    }
}

/// A client that has the file open for editing.
package struct EditorPresence: Message {
    package var user: UInt64
    package var client: UInt64
    /// The selection in the session's latest text.
    package var selection: TextSelection
    package var expires: UInt64

    package init(user: UInt64, client: UInt64, selection: TextSelection, expires: UInt64) {
        self.user = user
        self.client = client
        self.selection = selection
        self.expires = expires
    }

    package static let layout = unsafe Layout(cairn__editor_presence__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EditorPresence.self)
        user = unsafe c.pointee.user
        client = unsafe c.pointee.client
        selection = unsafe try TextSelection(Native(c.pointee.selection))
        expires = unsafe c.pointee.expires
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__editor_presence__init, for: "EditorPresence")
        unsafe c.pointee.user = user
        unsafe c.pointee.client = client
        unsafe c.pointee.selection = try selection.fill(arena).bound(to: Cairn__TextSelection.self)
        unsafe c.pointee.expires = expires
        return unsafe Native(c)
    }
}

/// The editing session of a file.
package struct EditingRow: Message {
    package var latest: TextRevision
    /// The edits after this revision are stored.
    package var oldest: TextRevision
    /// The revision whose text is the content of `version`.
    package var saved: TextRevision
    /// A version of the file; 0 if it has none.
    package var version: UInt64
    /// The length of the latest text.
    package var length: UInt32
    /// The quota that this row and the stored edits cost, in bytes.
    package var fee: UInt64
    /// When a client was last heard from.
    package var active: UInt64
    /// Absent if `saved` is the latest revision.
    package var unsaved: UnsavedEdits?
    /// Set if the session has saved `version`. Until this time, the next save replaces that version.
    package var replacesUntil: UInt64?
    /// At most 256 items.
    package var editors: [EditorPresence]
    /// The chunk list of the last refused save. At most 36 bytes.
    package var abandonedChunks: [UInt8]?

    package init(
        latest: TextRevision, oldest: TextRevision, saved: TextRevision, version: UInt64,
        length: UInt32, fee: UInt64, active: UInt64, unsaved: UnsavedEdits? = nil,
        replacesUntil: UInt64? = nil, editors: [EditorPresence] = [],
        abandonedChunks: [UInt8]? = nil
    ) {
        self.latest = latest
        self.oldest = oldest
        self.saved = saved
        self.version = version
        self.length = length
        self.fee = fee
        self.active = active
        self.unsaved = unsaved
        self.replacesUntil = replacesUntil
        self.editors = editors
        self.abandonedChunks = abandonedChunks
    }

    package static let layout = unsafe Layout(cairn__editing_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EditingRow.self)
        latest = unsafe try TextRevision(Native(c.pointee.latest))
        oldest = unsafe try TextRevision(Native(c.pointee.oldest))
        saved = unsafe try TextRevision(Native(c.pointee.saved))
        version = unsafe c.pointee.version
        length = unsafe c.pointee.length
        fee = unsafe c.pointee.fee
        active = unsafe c.pointee.active
        unsaved =
            unsafe try c.pointee.unsaved != nil ? UnsavedEdits(Native(c.pointee.unsaved)) : nil
        replacesUntil = unsafe c.pointee.has_replaces_until != 0 ? c.pointee.replaces_until : nil
        editors = unsafe try readList(
            c.pointee.editors, count: c.pointee.n_editors, max: 256, "EditingRow.editors"
        ) { item throws(SchemaError) in unsafe try EditorPresence(Native(item)) }
        abandonedChunks =
            unsafe try c.pointee.has_abandoned_chunks != 0
            ? readBytes(c.pointee.abandoned_chunks, max: 36, "EditingRow.abandoned_chunks") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__editing_row__init, for: "EditingRow")
        unsafe c.pointee.latest = try latest.fill(arena).bound(to: Cairn__TextRevision.self)
        unsafe c.pointee.oldest = try oldest.fill(arena).bound(to: Cairn__TextRevision.self)
        unsafe c.pointee.saved = try saved.fill(arena).bound(to: Cairn__TextRevision.self)
        unsafe c.pointee.version = version
        unsafe c.pointee.length = length
        unsafe c.pointee.fee = fee
        unsafe c.pointee.active = active
        if let unsaved {
            unsafe c.pointee.unsaved = try unsaved.fill(arena).bound(to: Cairn__UnsavedEdits.self)
        }
        if let replacesUntil {
            unsafe c.pointee.has_replaces_until = 1
            unsafe c.pointee.replaces_until = replacesUntil
        }
        unsafe (c.pointee.editors, c.pointee.n_editors) = try arena.list(
            editors, max: 256, "EditingRow.editors"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__EditorPresence.self)
        }
        if let abandonedChunks {
            unsafe c.pointee.has_abandoned_chunks = 1
            unsafe c.pointee.abandoned_chunks = try arena.bytes(
                abandonedChunks, max: 36, "EditingRow.abandoned_chunks")
        }
        return unsafe Native(c)
    }
}

package struct UnsavedEdits: Message {
    /// The times of the first and the last of these edits.
    package var first: UInt64
    package var last: UInt64
    /// The author of the last edit.
    package var user: UInt64

    package init(first: UInt64, last: UInt64, user: UInt64) {
        self.first = first
        self.last = last
        self.user = user
    }

    package static let layout = unsafe Layout(cairn__unsaved_edits__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UnsavedEdits.self)
        first = unsafe c.pointee.first
        last = unsafe c.pointee.last
        user = unsafe c.pointee.user
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__unsaved_edits__init, for: "UnsavedEdits")
        unsafe c.pointee.first = first
        unsafe c.pointee.last = last
        unsafe c.pointee.user = user
        return unsafe Native(c)
    }
}

/// An edit, as it applies to the text of the previous revision.
package struct EditRow: Message {
    package var revision: TextRevision
    package var user: UInt64
    /// 0 for the changes of a version that was saved outside the session.
    package var client: UInt64
    package var counter: UInt64
    /// At most 4096 items.
    package var steps: [EditStep]

    package init(
        revision: TextRevision, user: UInt64, client: UInt64, counter: UInt64,
        steps: [EditStep] = []
    ) {
        self.revision = revision
        self.user = user
        self.client = client
        self.counter = counter
        self.steps = steps
    }

    package static let layout = unsafe Layout(cairn__edit_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EditRow.self)
        revision = unsafe try TextRevision(Native(c.pointee.revision))
        user = unsafe c.pointee.user
        client = unsafe c.pointee.client
        counter = unsafe c.pointee.counter
        steps = unsafe try readList(
            c.pointee.steps, count: c.pointee.n_steps, max: 4096, "EditRow.steps"
        ) { item throws(SchemaError) in unsafe try EditStep(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__edit_row__init, for: "EditRow")
        unsafe c.pointee.revision = try revision.fill(arena).bound(to: Cairn__TextRevision.self)
        unsafe c.pointee.user = user
        unsafe c.pointee.client = client
        unsafe c.pointee.counter = counter
        unsafe (c.pointee.steps, c.pointee.n_steps) = try arena.list(
            steps, max: 4096, "EditRow.steps"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__EditStep.self)
        }
        return unsafe Native(c)
    }
}

/// Adds an edit of a revision. Without a counter, it only moves the client's selection.
package struct SubmitEdit: Message {
    package var revision: TextRevision
    package var client: UInt64
    package var counter: UInt64?
    /// At most 4096 items.
    package var steps: [EditStep]
    /// The selection after the edit.
    package var selection: TextSelection
    /// The length of the base text, as the gateway has measured it. It is needed to begin a session.
    package var baseLength: UInt32?
    /// Set from format version 7 on. The drive then keeps the base versions of unsaved edits, and
    /// limits replaced saves apart from other deleted data.
    package var isProtected: Bool?

    package init(
        revision: TextRevision, client: UInt64, counter: UInt64? = nil, steps: [EditStep] = [],
        selection: TextSelection, baseLength: UInt32? = nil, isProtected: Bool? = nil
    ) {
        self.revision = revision
        self.client = client
        self.counter = counter
        self.steps = steps
        self.selection = selection
        self.baseLength = baseLength
        self.isProtected = isProtected
    }

    package static let layout = unsafe Layout(cairn__submit_edit__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SubmitEdit.self)
        revision = unsafe try TextRevision(Native(c.pointee.revision))
        client = unsafe c.pointee.client
        counter = unsafe c.pointee.has_counter != 0 ? c.pointee.counter : nil
        steps = unsafe try readList(
            c.pointee.steps, count: c.pointee.n_steps, max: 4096, "SubmitEdit.steps"
        ) { item throws(SchemaError) in unsafe try EditStep(Native(item)) }
        selection = unsafe try TextSelection(Native(c.pointee.selection))
        baseLength = unsafe c.pointee.has_base_length != 0 ? c.pointee.base_length : nil
        isProtected = unsafe c.pointee.has_is_protected != 0 ? c.pointee.is_protected != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__submit_edit__init, for: "SubmitEdit")
        unsafe c.pointee.revision = try revision.fill(arena).bound(to: Cairn__TextRevision.self)
        unsafe c.pointee.client = client
        if let counter {
            unsafe c.pointee.has_counter = 1
            unsafe c.pointee.counter = counter
        }
        unsafe (c.pointee.steps, c.pointee.n_steps) = try arena.list(
            steps, max: 4096, "SubmitEdit.steps"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__EditStep.self)
        }
        unsafe c.pointee.selection = try selection.fill(arena).bound(to: Cairn__TextSelection.self)
        if let baseLength {
            unsafe c.pointee.has_base_length = 1
            unsafe c.pointee.base_length = baseLength
        }
        if let isProtected {
            unsafe c.pointee.has_is_protected = 1
            unsafe c.pointee.is_protected = isProtected ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct LeaveEditing: Message {
    package var client: UInt64

    package init(client: UInt64) {
        self.client = client
    }

    package static let layout = unsafe Layout(cairn__leave_editing__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LeaveEditing.self)
        client = unsafe c.pointee.client
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__leave_editing__init, for: "LeaveEditing")
        unsafe c.pointee.client = client
        return unsafe Native(c)
    }
}

/// Schedules the session's job again, or ends a session that is no longer needed.
package struct TidyEditing: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__tidy_editing__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__tidy_editing__init, for: "TidyEditing")
        return unsafe Native(c)
    }
}

/// Counts the chunk of a refused save as abandoned bytes. From format version 7 on.
package struct AbandonSave: Message {
    /// The chunk's id and length. At most 36 bytes.
    package var chunks: [UInt8]
    /// The author of the last edit in the save.
    package var user: UInt64

    package init(chunks: [UInt8], user: UInt64) {
        self.chunks = chunks
        self.user = user
    }

    package static let layout = unsafe Layout(cairn__abandon_save__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AbandonSave.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 36, "AbandonSave.chunks")
        user = unsafe c.pointee.user
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__abandon_save__init, for: "AbandonSave")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 36, "AbandonSave.chunks")
        unsafe c.pointee.user = user
        return unsafe Native(c)
    }
}

package struct EditsQuery: Message {
    package var item: UInt64
    /// If absent, the edits after the saved revision are listed.
    package var after: TextRevision?

    package init(item: UInt64, after: TextRevision? = nil) {
        self.item = item
        self.after = after
    }

    package static let layout = unsafe Layout(cairn__edits_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EditsQuery.self)
        item = unsafe c.pointee.item
        after = unsafe try c.pointee.after != nil ? TextRevision(Native(c.pointee.after)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__edits_query__init, for: "EditsQuery")
        unsafe c.pointee.item = item
        if let after {
            unsafe c.pointee.after = try after.fill(arena).bound(to: Cairn__TextRevision.self)
        }
        return unsafe Native(c)
    }
}

package struct EditsAnswer: Message {
    /// If the file has no session, this describes one that would begin now, without its length.
    package var session: EditingRow
    package var hasSession: Bool
    /// The file's current version; 0 if it has none.
    package var version: UInt64
    package var isInfected: Bool
    package var mayEdit: Bool
    package var isSaveDue: Bool
    /// A page of edits. At most 1000 items.
    package var edits: [EditRow]

    package init(
        session: EditingRow, hasSession: Bool, version: UInt64, isInfected: Bool, mayEdit: Bool,
        isSaveDue: Bool, edits: [EditRow] = []
    ) {
        self.session = session
        self.hasSession = hasSession
        self.version = version
        self.isInfected = isInfected
        self.mayEdit = mayEdit
        self.isSaveDue = isSaveDue
        self.edits = edits
    }

    package static let layout = unsafe Layout(cairn__edits_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EditsAnswer.self)
        session = unsafe try EditingRow(Native(c.pointee.session))
        hasSession = unsafe c.pointee.has_session != 0
        version = unsafe c.pointee.version
        isInfected = unsafe c.pointee.is_infected != 0
        mayEdit = unsafe c.pointee.may_edit != 0
        isSaveDue = unsafe c.pointee.is_save_due != 0
        edits = unsafe try readList(
            c.pointee.edits, count: c.pointee.n_edits, max: 1000, "EditsAnswer.edits"
        ) { item throws(SchemaError) in unsafe try EditRow(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__edits_answer__init, for: "EditsAnswer")
        unsafe c.pointee.session = try session.fill(arena).bound(to: Cairn__EditingRow.self)
        unsafe c.pointee.has_session = hasSession ? 1 : 0
        unsafe c.pointee.version = version
        unsafe c.pointee.is_infected = isInfected ? 1 : 0
        unsafe c.pointee.may_edit = mayEdit ? 1 : 0
        unsafe c.pointee.is_save_due = isSaveDue ? 1 : 0
        unsafe (c.pointee.edits, c.pointee.n_edits) = try arena.list(
            edits, max: 1000, "EditsAnswer.edits"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__EditRow.self) }
        return unsafe Native(c)
    }
}
