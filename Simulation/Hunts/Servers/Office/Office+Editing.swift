internal import Assembly
internal import Files
internal import Identity
internal import TextMerge

// Editors type into one of the administrator's files, which is also saved from outside.
extension Office {
    /// Sends a request as the administrator, and doesn't wait for its answer.
    func start(
        at server: SimulatedServer?,
        _ body: @escaping @Sendable (Files, Caller) async throws -> Void
    ) {
        Task.detached(executorPreference: cluster.lane) { [token = admin.token ?? ""] in
            try await server?.call {
                try await body($0.services.files, $0.admit(token, writes: true))
            }
        }
    }

    /// In the end all editors have the current version, with each acknowledged edit once.
    func editTogether() async throws {
        let file = try await send(as: admin, writes: true) {
            let empty = Content(seed: 0, byteCount: 0)
            return try await $0.files.save(
                empty, as: .name("notes.md", in: .root(of: $1.drive)), for: $1
            ).id
        }
        let ledger = EditLedger()
        let editors = (1...4).map { SimulatedEditor($0, of: file, in: self, ledger) }
        while !isStopping {
            for editor in editors { act(as: editor, on: file, ledger) }
            await cluster.sleep(.milliseconds(200))
        }
        await wait {
            for editor in editors { editor.connect() }
            await cluster.sleep(.seconds(4))
            let saved = try await send(as: admin) { try await $0.files.bytes(of: file, for: $1) }
            let text = Array(String(decoding: saved.bytes, as: UTF8.self).unicodeScalars)
            return ledger.flaw(of: text)
                ?? (editors.allSatisfy { $0.text == text } ? nil : "an editor has another text")
        }
        // A long text has a chunk, and the cleanup deletes no administrator.
        try await send(as: admin, writes: true) { try await $0.files.delete(file, for: $1) }
    }

    private func act(as editor: SimulatedEditor, on file: ItemID, _ ledger: EditLedger) {
        switch pick(0..<100) ?? 0 {
        case 0..<40: editor.type(using: &cluster.random)
        case 40..<50: editor.send()
        case 50..<57: editor.connect()
        case 57: start(at: pickServer()) { try await $0.saveEdits(of: file, for: $1) }
        case 58: start(at: pickServer()) { try await $0.stopEditing(file, client: 1, for: $1) }
        case 59:
            // A sync client puts a character before the text.
            start(at: pickServer()) { files, caller in
                let (item, added) = (
                    try await files.item(file, for: caller), [ledger.newCharacter()]
                )
                let old = try await files.bytes(of: file, version: item.file?.version, for: caller)
                var request = UploadRequest(.file(file))
                request.precondition = Precondition(
                    ifMatch: .tags([item.file?.tag].compactMap(\.self)))
                let source = InMemoryByteSource(TextEdit.bytes(of: added) + old.bytes)
                _ = try await files.uploads.upload(request, from: source, for: caller)
                ledger.acknowledge(from: [], to: added)
            }
        default: break
        }
    }
}
