internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import VirtualWorld

// Random changes. The client looks items up in the model, so it also names those that it can't see.
extension CommitClient {
    /// A folder with more items than this gets more deletions than creations.
    private static let itemCount = 12

    func pick<Value>(_ values: [Value]) -> Value? { values.randomElement(using: &random) }

    /// The items below a folder, in ascending order.
    func items(below folder: UInt64, _ kind: ItemKind? = nil) -> [UInt64] {
        guard let model = team.model else { return [] }
        return model.items.filter { kind ?? $0.value.kind == $0.value.kind }.keys.sorted()
            .filter { model.way(up: $0).dropFirst().contains(folder) }
    }

    func drawFolder() -> ItemID {
        let inner = random.chance(0.7) ? pick(items(below: team.root.number, .folder)) : nil
        return inner.map(team.id) ?? team.root
    }

    func drawName() -> String { pick(["a", "b", "c", "d", "e.txt", "f.png", "g", "h"])! }

    func drawChanges() async throws -> [DrawnChange] {
        var changes: [DrawnChange] = []
        for _ in 0..<pick([1, 2, 3, 6])! {
            var change = drawChange()
            // A second change of an item in its group would count as up to date.
            if change.item != nil, changes.contains(where: { $0.item == change.item }) { continue }
            change.isJoined = !changes.isEmpty && random.chance(joinRate)
            if change.state?.kind ?? .folder != .folder,
                change.revision == nil || random.chance(0.7)
            {
                try await addContent(to: &change)
            }
            if change.defect == nil, random.chance(defectRate) { addDefect(to: &change) }
            changes.append(change)
            guard change.revision != nil, change.source != nil, random.chance(0.15) else {
                continue
            }
            // One group may save a file twice.
            change.isJoined = true
            change.state?.modified = nextTime()
            try await addContent(to: &change)
            changes.append(change)
        }
        return changes
    }

    /// Several files whose contents travel with the commit.
    func drawCreations() -> [DrawnChange] {
        (0..<4).map { _ in
            let state = DrawnChange.State(
                kind: .file, parent: drawFolder(), name: drawName(), mode: 0o644,
                modified: nextTime())
            var change = DrawnChange(state: state)
            addBytes(to: &change, false)
            return change
        }
    }

    private func nextTime() -> UInt64 {
        count += 1
        return 2 * count + (account == team.owner ? 0 : 1)
    }

    private func drawChange() -> DrawnChange {
        let inside = items(below: team.root.number)
        let mode: UInt32 = pick([0o644, 0o600, 0o755])!
        var state = DrawnChange.State(
            kind: pick([.file, .file, .file, .symlink, .folder, .folder])!, parent: drawFolder(),
            name: drawName(), mode: mode, modified: nextTime())
        let isCrowded = inside.count > Self.itemCount
        guard random.chance(isCrowded ? 0.9 : inside.count < 4 ? 0.3 : 0.6),
            let number = pick(inside),
            let item = team.model?.items[number]
        else {
            let deleted = random.chance(0.3) ? pick(items(below: 2, .file)) : nil
            return DrawnChange(item: deleted.map(team.id), state: state)
        }
        var change = DrawnChange(item: team.id(number), revision: item.revision)
        if random.chance(isCrowded ? 0.4 : 0.12) { return change }
        state.kind =
            item.kind == .folder ? .folder : item.type == "inode/symlink" ? .symlink : .file
        if random.chance(0.6) { state.parent = team.id(item.parent) }
        if random.chance(0.7) { state.name = item.name }
        change.state = state
        return change
    }

    private func addDefect(to change: inout DrawnChange) {
        guard let secret = team.secrets[team.owner], let other = team.secrets[team.member]?.id.drive
        else { return }
        switch (Int.random(in: 0..<8, using: &random), change.revision, change.state) {
        case (0...1, let revision?, _):
            (change.revision, change.defect) = (revision - 1, "a stale revision")
        case (2, _?, _):
            change.item = change.item.map { ItemID(drive: other, number: $0.number) }
            change.defect = "an item of another drive"
        case (3, _?, _):
            change.item = secret.id
            change.revision = team.model?.items[secret.id.number]?.revision ?? 1
            change.defect = "an item outside the folder"
        case (3, nil, _): change.item = secret.id
        case (4, _, _?):
            change.state?.parent = .root(of: team.drive)
            change.defect = "a parent outside the folder"
        case (5, _, let state?):
            change.state?.parent = ItemID(drive: other, number: state.parent.number)
            change.defect = "a parent in another drive"
        case (6, _, _?):
            change.state?.name = pick([String(repeating: "n", count: 800), "..", "a/b"])!
            change.defect = "an invalid name"
        default: break
        }
    }

    // MARK: Contents

    private func addContent(to change: inout DrawnChange) async throws {
        if random.chance(0.15) { change.state?.kind = pick([.file, .symlink])! }
        let isHostile = random.chance(defectRate)
        switch Int.random(in: 0..<10, using: &random) {
        case 0..<4: addBytes(to: &change, isHostile)
        case 4..<8: try await addUpload(to: &change, isHostile)
        case 8: addVersion(to: &change, isHostile)
        default: addEarlierUpload(to: &change, isHostile)
        }
    }

    func drawBytes(count range: ClosedRange<Int>) -> [UInt8] {
        let count = Int.random(in: range, using: &random)
        return VirtualRandom(SeededGenerator(seed: random.next())).bytes(count: count)
    }

    private func addBytes(to change: inout DrawnChange, _ isHostile: Bool) {
        // A content that returns may meet its chunk on the way to garbage collection.
        let bytes =
            random.chance(0.2)
            ? [UInt8](repeating: 7, count: pick([0, 30, 320])!)
            : drawBytes(count: 1...pick([40, 400])!)
        var checksum = team.hash(remembering: bytes)
        if isHostile {
            checksum = team.hash(remembering: team.secrets[team.owner]?.bytes ?? [0] + bytes)
            change.defect = "the checksum of another file"
        }
        change.source = .bytes(
            bytes[...], checksum: isHostile || random.chance(0.5) ? checksum : nil)
        change.bytes = bytes
    }

    private func addVersion(to change: inout DrawnChange, _ isHostile: Bool) {
        let files = items(below: random.chance(0.7) ? team.root.number : 2, .file)
        guard let file = pick(files), let version = pick(team.model?.items[file]?.versions ?? []),
            let secret = team.secrets[team.owner], let other = team.secrets[team.member]?.id.drive
        else { return addBytes(to: &change, false) }
        change.source = .version(of: team.id(file), version.number)
        change.bytes = team.bytes(of: version)
        guard isHostile else { return }
        change.source = pick([
            .version(of: secret.id, 1),
            .version(of: ItemID(drive: other, number: file), version.number),
        ])
        change.defect = "a version outside the folder"
    }

    private func addEarlierUpload(to change: inout DrawnChange, _ isHostile: Bool) {
        let stranger = account == team.owner ? team.member : team.owner
        let steals = isHostile && random.chance(0.5)
        guard let (id, bytes) = team.uploads[steals ? stranger : account],
            let other = team.secrets[team.member]?.id.drive,
            let number = ItemID(id.description)?.number
        else { return addBytes(to: &change, false) }
        (change.source, change.bytes) = (.upload(id), bytes)
        guard isHostile else { return }
        if !steals { change.source = UploadID("\(other)-\(number)").map { .upload($0) } }
        change.defect = "an upload of another account or drive"
    }
}
