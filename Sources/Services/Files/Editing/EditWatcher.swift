package import Identity
internal import Schema
internal import TextMerge
internal import World

/// Tells a client about the edits of a text, in order and each once. It counts against the caller's
/// limit on watchers (`Admission.watchers`).
package struct EditWatcher: Sendable {
    fileprivate let files: Files
    fileprivate let id: ItemID
    fileprivate let client: UInt64
    fileprivate let listener: DriveListener
    fileprivate let renewal: CallerRenewal
    fileprivate var revision: TextRevision
    /// The last update, without its edits.
    fileprivate var told: EditingUpdate?
    /// When this watcher merges a version from outside, unless another one has done so.
    fileprivate var mergeTime: Instant?

    /// An idle watcher checks the caller's rights at this interval, and repeats its last update.
    private static let checkInterval = Duration.seconds(20)
    private static let mergeDelay = Duration.seconds(1)

    /// Waits for news. Throws if the caller has lost access, or must load the text again.
    package mutating func next() async throws -> EditingUpdate {
        var quietCount = 0
        while true {
            // Changes of other files must not keep the watcher busy.
            let interval: Duration = .milliseconds(quietCount < 4 ? 20 : 60)
            let isDue = try await listener.next(twiceIn: interval) == nil
            if isDue || told == nil { listener.setTimeout(Self.checkInterval) }
            let caller = try await renewal()
            let state = try await files.edits(of: id, after: revision, caller)
            // A merge may end the session, so the client first gets its acknowledgements.
            if state.edits.isEmpty { await mergeOutsideSave(state) }
            let update = try update(from: state, for: caller)
            revision = state.edits.last?.revision ?? revision
            if update.editors == nil || state.hasOutsideSave && !state.edits.isEmpty {
                listener.listen(to: [id.drive], isBehind: true)
            }
            guard update != told || isDue else {
                quietCount += 1
                continue
            }
            told = update
            told?.edits = []
            return update
        }
    }

    /// The watcher of the latest editor merges at once. The others step in if that fails.
    private mutating func mergeOutsideSave(_ state: EditsAnswer) async {
        guard state.hasOutsideSave else { return mergeTime = nil }
        let isDue = mergeTime.map { files.clock.now() >= $0 }
        if isDue ?? (state.session.editors.last?.client == client) {
            try? await files.saveSession(of: id)
        }
        if isDue != false { mergeTime = files.clock.now() + Self.mergeDelay }
        listener.setTimeout(Self.mergeDelay)
    }

    private func update(from state: EditsAnswer, for caller: Caller) throws -> EditingUpdate {
        let own = (caller.account.rawValue, client)
        let edits = try state.edits.map {
            EditingUpdate.Edit(
                revision: RevisionID($0.revision), steps: try TextEdit($0),
                counter: ($0.user, $0.client) == own ? $0.counter : nil)
        }
        let editors = state.session.editors.filter { ($0.user, $0.client) != own }
            .sorted { $0.client < $1.client }
            .map {
                EditingUpdate.Editor(
                    user: AccountID(rawValue: $0.user), anchor: Int($0.selection.anchor),
                    head: Int($0.selection.head))
            }
        let isLatest = state.edits.last?.revision ?? revision == state.session.latest
        return EditingUpdate(
            edits: edits, editors: isLatest ? editors : nil,
            canEdit: state.mayEdit && !caller.isReadOnly, isSaved: state.session.unsaved == nil)
    }
}

extension Files {
    /// Watches the edits after a revision. The watcher's first update comes at once.
    package func watchEdits(
        of id: ItemID, after revision: RevisionID, client: UInt64, for caller: Caller,
        renewal: @escaping CallerRenewal
    ) async throws -> EditWatcher {
        let state = try await edits(of: id, after: nil, caller)
        try recordRead(of: id, version: state.session.version, as: .download, by: caller)
        let listener = try await DriveListener(self, for: caller)
        listener.listen(to: [id.drive])
        return EditWatcher(
            files: self, id: id, client: client, listener: listener, renewal: renewal,
            revision: revision.stored)
    }
}
