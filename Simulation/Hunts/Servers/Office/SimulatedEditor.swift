internal import Files
internal import Identity
internal import TextMerge

/// The characters that must be in the final text, and those that must not. Each is typed only once.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class EditLedger: @unchecked Sendable {
    private(set) var inserted: Set<Unicode.Scalar> = []
    private(set) var deleted: Set<Unicode.Scalar> = []
    /// Also has the characters whose deletion was never acknowledged.
    var possiblyDeleted: Set<Unicode.Scalar> = []
    private var count: UInt32 = 0

    func newCharacter() -> Unicode.Scalar {
        count += 1
        return Unicode.Scalar((count % 2 == 0 ? 0x4e00 : 0x20000) + count) ?? "?"
    }

    func acknowledge(from before: TextEdit.Text, to after: TextEdit.Text) {
        inserted.formUnion(Set(after).subtracting(before))
        deleted.formUnion(Set(before).subtracting(after))
    }

    func flaw(of text: TextEdit.Text) -> String? {
        if Set(text).count < text.count { return "an edit was applied twice" }
        if !deleted.isDisjoint(with: text) { return "an acknowledged deletion is lost" }
        let isComplete = inserted.subtracting(possiblyDeleted).isSubset(of: text)
        return isComplete ? nil : "an acknowledged insertion is lost"
    }
}

/// A client that works like the web page's editor.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SimulatedEditor: @unchecked Sendable {
    private(set) var text: TextEdit.Text = []
    private let client: UInt64
    private let file: ItemID
    private let office: Office
    private let ledger: EditLedger
    private var confirmed: TextEdit.Text = []
    private var revision: RevisionID?
    private var sent: TextEdit?
    private var queued = TextEdit()
    private var counter: UInt64 = 0
    private var server: SimulatedServer?
    private var connectionCount = 0
    private var cluster: ServerCluster { office.cluster }

    init(_ client: UInt64, of file: ItemID, in office: Office, _ ledger: EditLedger) {
        (self.client, self.file, self.office, self.ledger) = (client, file, office, ledger)
    }

    func type(using random: inout some RandomNumberGenerator) {
        guard revision != nil else { return }
        // Editors often meet at the end of the text.
        let start = min(Int.random(in: 0...text.count * 2, using: &random), text.count)
        let removed = text[start...].prefix(Int.random(in: 0...3, using: &random))
        let added = (0..<Int.random(in: 0...2, using: &random)).map { _ in ledger.newCharacter() }
        let edit = TextEdit([.keep(start), .delete(removed.count), .insert(added[...])])
        ledger.possiblyDeleted.formUnion(removed)
        (text, queued) = (apply(edit, to: text), queued.composed(with: edit))
        if sent == nil { send() }
    }

    /// Sends the next edit, or repeats the one that is under way.
    func send() {
        if sent == nil, !queued.steps.isEmpty {
            (sent, queued, counter) = (queued, TextEdit(), counter + 1)
        }
        guard let revision else { return }
        var request = EditRequest(base: revision, client: client)
        request.edit = sent.map { (counter, $0) }
        let (before, after) = (confirmed, apply(sent ?? TextEdit(), to: confirmed))
        office.start(at: server) { [self, request] files, caller in
            do { try await files.submit(request, to: file, for: caller) } catch {
                return note(error)
            }
            ledger.acknowledge(from: before, to: after)
        }
    }

    func connect() {
        server = office.pickServer()
        connectionCount += 1
        office.start(at: server) { [self, connection = connectionCount] files, caller in
            do { try await follow(files, caller, connection) } catch {
                note(error)
                guard ServiceError(error)?.code == "revision_gone", connection == connectionCount
                else { return }
                // The user is offered the unsent text as a file.
                (revision, sent, queued) = (nil, nil, TextEdit())
                connect()
            }
        }
    }

    private func follow(_ files: Files, _ caller: Caller, _ connection: Int) async throws {
        if revision == nil {
            let start = try await files.editableText(of: file, for: caller)
            guard connection == connectionCount else { return }
            confirmed = Array(start.text.unicodeScalars)
            (text, revision) = (confirmed, start.revision)
        }
        guard let revision else { return }
        var watcher = try await files.watchEdits(
            of: file, after: revision, client: client, for: caller, renewal: { caller })
        send()
        while case let update = try await watcher.next(), connection == connectionCount {
            for edit in update.edits { receive(edit) }
            if sent == nil, !queued.steps.isEmpty { send() }
        }
    }

    private func receive(_ edit: EditingUpdate.Edit) {
        let before = confirmed
        (confirmed, revision) = (apply(edit.steps, to: before), edit.revision)
        if edit.counter == counter, let own = sent.take() {
            if own != edit.steps {
                cluster.fail(.data, "the shard has transformed an edit differently")
            }
            cluster.count("edits")
            return ledger.acknowledge(from: before, to: confirmed)
        }
        var remote = edit.steps
        func transform(_ local: TextEdit) -> TextEdit {
            defer { remote = remote.transformed(past: local, isFirst: true) }
            return local.transformed(past: remote, isFirst: false)
        }
        if sent != nil { cluster.count("concurrent edits") }
        sent = sent.map(transform)
        queued = transform(queued)
        text = apply(remote, to: text)
    }

    private func apply(_ edit: TextEdit, to text: TextEdit.Text) -> TextEdit.Text {
        if let result = edit.applied(to: text) { return result }
        cluster.fail(.data, "an edit doesn't fit the text of editor \(client)")
        return text
    }

    private func note(_ error: any Error) {
        let code = ServiceError(error)?.code ?? "failure"
        if ["edit_invalid", "internal"].contains(code) {
            cluster.fail(.data, "editor \(client): \(error)")
        }
    }
}
