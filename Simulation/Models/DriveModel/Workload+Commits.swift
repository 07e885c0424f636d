internal import RandomDraws
internal import Schema

// Random commits of sync devices.
extension Workload {
    /// Generates a part of a commit. Some continue, repeat or close an earlier commit.
    mutating func commit(_ model: Model, on drive: UInt64) -> DriveTransaction {
        let recovery = draws.chance(40) ? recovery(model) : nil
        let actor =
            recovery?.actor
            ?? (draws.chance(65) ? Actor(user: model.owner) : draws.pick(Self.others))
        let folders = model.items.filter { $0.value.kind == .folder }.keys.sorted()
        let count = UInt64(model.changes.count)
        var part = CommitPart(
            folder: recovery?.folder ?? (draws.chance(60) ? 1 : draws.pick(folders)),
            sequence: count - min(count, draws.pick([0, 0, 3, 10, 60])),
            head: FeedPosition(sequence: draws.chance(98) ? count : count + 1), changeCount: 0,
            first: 0, reservation: draws.chance(10) ? upload(model) : nil)
        var id = FixedBytes<16> { _ in 0 }
        let stored = model.requests.filter { $0.request.user == actor.user }.suffix(3)
        var total: UInt32?
        let unfinished = stored.last { $0.answer.results.count < $0.answer.commitChangeCount ?? 0 }
        if !stored.isEmpty, draws.chance(unfinished == nil ? 20 : 60) {
            let known = unfinished ?? draws.pick(Array(stored))
            (id, total) = (known.request.id, known.answer.commitChangeCount)
            part.first = UInt32(draws.below(known.answer.results.count + 2))
        } else {
            let bytes = (0..<16).map { _ in UInt8(draws.below(256)) }
            id = FixedBytes { bytes[$0] }
        }
        if draws.chance(total == nil ? 92 : 75) {
            var changeCount = 1 + draws.below(4)
            if let total, total > part.first {
                changeCount = min(changeCount, Int(total - part.first))
            }
            for _ in 0..<changeCount {
                part.changes.append(change(model, after: part.changes.last))
            }
            if let recovery { part.changes[0] = recovery.change }
            let end = part.first + UInt32(changeCount)
            part.changeCount = max(end, total ?? end + draws.pick([0, 0, 0, 2]))
        }
        let digest: UInt8 = draws.chance(95) ? 0 : 1
        return DriveTransaction(
            drive: drive, actor: actor, request: id, checked: model.time,
            requestDigest: FixedBytes { _ in digest }, commit: part)
    }

    /// Aims at a file in the trash that another user could edit where it was. The change takes the
    /// file back, or copies its content.
    private mutating func recovery(_ model: Model)
        -> (actor: Actor, folder: UInt64, change: CommitChange)?
    {
        var model = model
        var found: [(actor: Actor, folder: UInt64, file: UInt64)] = []
        for file in model.items.keys.sorted()
        where model.items[file]?.kind == .file && model.way(up: file).last == 2 {
            let former = model.formerWay(up: file)
            for actor in Self.others {
                model.actor = actor
                guard model.isEditor(model.right(along: former)?.role),
                    let folder = former.last(where: { model.isEditor(model.role(at: $0)) })
                else { continue }
                found.append((actor, folder, file))
            }
        }
        guard !found.isEmpty else { return nil }
        let (actor, folder, file) = draws.pick(found)
        let state = CommitState(parent: folder, name: name(), kind: .file, mode: 0o644, modified: 1)
        var change = CommitChange(
            action: .create, item: draws.chance(50) ? file : nil, state: state)
        change.version = VersionReference(item: file, version: model.items[file]?.versionLast ?? 1)
        return (actor, folder, change)
    }

    private mutating func change(_ model: Model, after last: CommitChange?) -> CommitChange {
        var change = CommitChange(
            action: draws.pick([.create, .create, .update, .update, .trash]),
            isJoined: draws.chance(30) ? true : nil)
        let number = (draws.chance(15) ? last?.item : nil) ?? item(model)
        let known = model.items[number]
        if change.action != .create {
            (change.item, change.revision) = (number, draws.chance(90) ? known?.revision ?? 1 : 1)
        } else if draws.chance(40) {
            let deleted = model.items.keys.sorted().filter { model.way(up: $0).contains(2) }
            change.item = draws.chance(85) ? draws.pick(deleted) : number
        }
        if draws.chance(3) { change.refused = DriveError(code: .storageFull) }
        guard change.action != .trash else { return change }
        var state = CommitState(
            parent: folder(model).number ?? 1, name: name(),
            kind: draws.chance(70) ? .file : .folder, isSymbolicLink: draws.chance(10) ? true : nil,
            defaultType: draws.chance(30) ? "image/1" : nil, mode: draws.pick([0o644, 0o4755]),
            modified: modified())
        if change.action == .update, let known {
            if draws.chance(95) { state.kind = known.kind }
            if draws.chance(60) { state.parent = known.parent }
            if draws.chance(60) { state.name = known.name }
        }
        change.state = state
        guard draws.chance(state.kind == .folder ? 3 : change.action == .create ? 95 : 60) else {
            return change
        }
        let saved = model.items.filter { !$0.value.versions.isEmpty }.keys.sorted()
        let committed = saved.flatMap { model.items[$0]?.versions ?? [] }
            .compactMap(\.committedUpload.first)
        if !saved.isEmpty, draws.chance(25) {
            change.version = VersionReference(
                item: draws.pick(saved), version: draws.pick([1, 1, 1, 2, 3]))
        } else if !committed.isEmpty, draws.chance(15) {
            change.content = Content(
                source: .upload(UploadReference(number: draws.pick(committed))))
        } else {
            change.content = content(model)
        }
        return change
    }
}
