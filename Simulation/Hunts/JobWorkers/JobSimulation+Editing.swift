internal import Drive
internal import Files
internal import Identity
internal import Schema
internal import TextMerge
internal import VirtualWorld

// Editors type into one file, and others save it, while nodes fail and its slot moves.
extension JobSimulation {
    /// Returns a flaw unless the editors converge, and a version has every acknowledged edit once.
    func runEditors(stepCount: Int) -> String? {
        defer { simulator.end() }
        cluster.hasFaults = false
        simulator.run(for: .seconds(5))
        perform("the setup") { try await self.setUp($0) }
        perform("creating the file") { [self] in
            let root = ItemReference(number: WellKnownItem.root)
            let create = CreateItem(parent: root, name: "notes.md", kind: .file, onClash: .refuse)
            editedItem = try await apply(DriveOperation(action: .create(create)), $0)?.item ?? 0
        }
        guard cluster.flaw == nil else { return cluster.flaw }
        let editors = (1...4).map { SimulatedEditor($0, of: editedFile, owner, cluster, ledger) }
        for (place, editor) in editors.enumerated() { editor.connect(to: place % 3) }
        for step in 0..<stepCount where cluster.flaw == nil {
            for editor in editors { act(as: editor) }
            if random.chance(0.02) { injectFault() }
            if step % 10 == 0 { announceControlChange() }
            simulator.run(for: .milliseconds(100))
        }
        for _ in 0..<5 {
            announceControlChange()
            for (place, editor) in editors.enumerated() { editor.connect(to: place % 3) }
            simulator.run(for: .seconds(8))
        }
        perform("the saved text") { [self] in
            let saved = Array(
                try await $0.files.text(of: editedFile, as: .processing, for: owner).text
                    .unicodeScalars)
            if let flaw = ledger.flaw(of: saved) { throw Flaw(description: flaw) }
            guard editors.allSatisfy({ $0.text == saved }) else {
                throw Flaw(description: "an editor has another text")
            }
        }
        checkRows()
        if simulator.escapeCount > 0 { return "something left for real threads or clocks" }
        return cluster.flaw ?? cluster.machines.compactMap(\.plaintextFlaw).first
    }

    private var editedFile: ItemID {
        ItemID(drive: DriveID(rawValue: drives[0]), number: editedItem)
    }

    private var owner: Caller {
        Caller(account: editedFile.drive.owner, name: "anna", drive: editedFile.drive, quota: 0)
    }

    private func act(as editor: SimulatedEditor) {
        let node = Int.random(in: 0..<3, using: &random)
        switch Int.random(in: 0..<400, using: &random) {
        case 0..<150: editor.type(using: &random)
        case 150..<190: editor.send()
        case 190..<205: editor.connect(to: node)
        case 205..<209: cluster.run(at: node) { try await self.saveOutside($0) }
        case 209..<212:
            cluster.run(at: node) { [self] in
                try await $0.files.saveEdits(of: editedFile, for: owner)
            }
        case 212..<215:
            cluster.run(at: node) { [self] in
                try await $0.files.stopEditing(editedFile, client: 1, for: owner)
            }
        case 215: moveSlot(of: drives[0], at: node)
        default: break
        }
    }

    /// Puts a character before the current version's text, as a sync client might.
    private func saveOutside(_ gateway: JobCluster.Gateway) async throws {
        let current = try await gateway.files.text(of: editedFile, as: .processing, for: owner)
        let (added, item) = ([ledger.newCharacter()], ItemReference(number: editedItem))
        let content = SmallContent(data: TextEdit.bytes(of: added) + current.text.utf8)
        let save = SaveFile(
            item: item, baseVersion: current.version, content: Content(source: .small(content)))
        let unchanged = Expectation(item: item, version: current.version)
        _ = try await apply(DriveOperation(expectations: [unchanged], action: .save(save)), gateway)
        ledger.acknowledge(from: [], to: added)
        cluster.counts["save from outside", default: 0] += 1
    }

    private func apply(_ operation: DriveOperation, _ gateway: JobCluster.Gateway) async throws
        -> DriveResult?
    {
        let transaction = DriveTransaction(
            drive: drives[0], actor: Self.owner(of: drives[0]), operations: [operation])
        return try await gateway.send(.transaction(transaction), to: drives[0]).results.first
    }
}
