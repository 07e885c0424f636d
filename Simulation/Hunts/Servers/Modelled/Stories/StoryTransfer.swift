internal import DriveModel
internal import Files
internal import Identity

/// A story's copy of a file or folder, or its move to the other drive.
///
/// 1. A complete copy has all items that the caller can see, once each, and no other. A move
///    takes their versions along.
/// 2. The source of a move goes to the trash only if the copy has its final state. Otherwise the move
///    is refused, and the source is intact.
/// 3. A transfer never replaces an item, and never takes a different item for its own copy.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class StoryTransfer: @unchecked Sendable {
    private enum Obstacle: CaseIterable {
        case nothing
        case takenName
        case hiddenItem
        case failedPrecondition
        /// The source changes between two requests, or during one.
        case changedSource
        /// The source changes when all of it is copied, just before the last request.
        case lateChange
        /// A file of the same name, size and time gets into the copy first.
        case impostor
        case trashedCopy
    }

    private let story: FileStory
    private let isMove: Bool
    private var obstacle = Obstacle.nothing
    private var (source, target, account) = ("", "", 0)
    /// Whether the obstacle has come into effect.
    private var isObstructed = false
    /// The changed path of the source. A copy may have it in either state.
    private var changed: String?
    private var impostor: (id: ItemID, bytes: [UInt8])?

    init(in story: FileStory, isMove: Bool) {
        self.story = story
        self.isMove = isMove
    }

    func play() async throws {
        let from = story.number(in: 0...1)
        let to = isMove || story.chance(0.6) ? 1 - from : from
        obstacle = story.pick(
            Obstacle.allCases + [.nothing, .nothing, .changedSource, .lateChange])
        account = obstacle == .hiddenItem ? 1 - from : story.number(in: 0...1)
        for side in [from, to] { try await story.open(side, to: account) }
        source = "\(from)/" + story.uniqueName("source")
        target = "\(to)/" + story.uniqueName("target")
        try await buildSource()
        // These obstacles arise between two requests.
        if [.impostor, .trashedCopy, .lateChange].contains(obstacle) {
            story.settings.transfers.workMax = 1
        }
        if [.trashedCopy, .lateChange].contains(obstacle), story.expected[source]?.isFolder == true
        {
            // This empty folder is visited last, by a step that writes nothing.
            try await story.createFolder(source + "/0")
        }
        if obstacle == .takenName {
            try await story.put(target)
            isObstructed = true
        } else if obstacle == .hiddenItem, let path = story.paths(from: source).dropFirst().last {
            try await story.share(path, as: .denied)
            story.hidden.insert(path)
            isObstructed = true
        }
        try await judge(run())
    }

    /// Copies a file into the other drive, as its owner.
    func give(_ path: String) async throws {
        (source, account) = (path, path.side)
        target = "\(1 - account)/" + story.uniqueName("target")
        try await story.open(target.side, to: account)
        try await judge(run())
    }

    private func buildSource() async throws {
        if story.chance(0.25) { return try await story.put(source) }
        var folder = source
        try await story.createFolder(folder)
        for name in ["a", "b", "c", "d", "e"].prefix(story.number(in: 1...5)) {
            if folder == source, story.chance(0.35) {
                folder += "/" + name
                try await story.createFolder(folder)
            } else {
                try await story.put(story.pick([source, folder]) + "/" + name)
            }
        }
        for path in story.paths(from: source) where story.expected[path]?.isFolder == false {
            while isMove, story.chance(0.3) { try await story.put(path) }
        }
        if source.side == target.side, story.chance(0.6) { try await fillSource() }
        try story.verify()
    }

    /// Adds so many files that a copy within the drive takes several commands.
    private func fillSource() async throws {
        let (folder, count) = (try story.id(of: source), story.paths(from: source).count)
        let names = (count..<9).map { "file \($0)" }
        let batch = names.map { BatchUploadFile(.init(.name($0, in: folder)), Array($0.utf8)[...]) }
        try await story.require("fill \(source)", as: source.side) {
            for result in try await $0.uploads.upload(batch: batch, for: $1) {
                _ = try result.get()
            }
        }
        for name in names {
            story.expected["\(source)/\(name)"] = ExpectedItem(versions: [1: Array(name.utf8)])
        }
    }

    // MARK: Requests

    private func run() async throws -> Result<Item, ServiceError> {
        let change = story.interruption { [self] in try await changeSource() }
        if obstacle == .changedSource, story.chance(0.5) { change.begin() }
        let result = try await sendRequests(with: change)
        try await change.finish()
        return result
    }

    private func sendRequests(with change: Interruption) async throws -> Result<Item, ServiceError>
    {
        var (request, key) = (try firstRequest(), story.newKey("transfer \(source)"))
        for _ in 0..<200 {
            var result = try await story.send("", key: key, as: account, request)
            // Any request of a transfer may be repeated, as if its answer had been lost.
            if case .success = result, story.chance(0.2) {
                story.hasRetried = true
                result = try await story.send("", key: key, as: account, request)
            }
            let token: String
            switch result.map(\.status) {
            case .success(.running(let next)): token = next
            case .success(.complete(let item)): return .success(item)
            case .failure(let refusal): return .failure(refusal)
            }
            if obstacle == .changedSource, story.chance(0.4) { await change.happen() }
            if !isObstructed { try await obstructCopy() }
            if story.chance(0.03) {
                let theft = try await story.send("steal a token", as: 1 - account) {
                    try await $0.continueTransfer(token, for: $1)
                }
                try story.check((try? theft.get()) == nil, "another account's token is accepted")
            }
            request = { try await $0.continueTransfer(token, for: $1) }
            key = story.newKey("continue \(source)")
        }
        throw FileStory.Flaw("the transfer of \(source) doesn't end")
    }

    private func firstRequest() throws -> StoryUser.Body<Transfer> {
        let (id, parent) = (try story.id(of: source), try story.id(of: target.parent))
        let name = target.name
        guard isMove else { return { try await $0.copy(id, to: parent, name: name, for: $1) } }
        if obstacle == .failedPrecondition { isObstructed = true }
        let precondition = Precondition(ifNoneMatch: obstacle == .failedPrecondition ? .any : nil)
        let update = ItemUpdate(name: name, parent: parent)
        return { try await $0.moveToAnotherDrive(id, update, if: precondition, for: $1) }
    }

    /// Changes a file of the source, unless the move has trashed the source first.
    private func changeSource() async throws {
        await story.user.pause(upTo: .milliseconds(story.pick([5, 20, 60])))
        let files = story.paths(from: source).filter { story.expected[$0]?.isFolder == false }
        guard let path = files.randomElement(using: &story.user.random) else { return }
        if path != source, story.chance(0.3) {
            let folder = story.paths(from: source).last { story.expected[$0]?.isFolder == true }
            return try await deleteFromSource(folder == source ? path : folder ?? path)
        }
        let (id, bytes) = (try story.id(of: path), [UInt8](story.uniqueName("change").utf8))
        let (way, added) = (story.number(in: 0...(path == source ? 1 : 3)), path + " too")
        let parent = try story.id(of: path.parent)
        let result = try await story.send("change \(way) of \(path)", as: source.side) {
            let file = UploadRequest(way == 0 ? .file(id) : .name(added.name, in: parent))
            switch way {
            case 0, 2:
                _ = try await $0.uploads.upload(file, from: InMemoryByteSource(bytes), for: $1)
            case 1: try await $0.update(id, ItemUpdate(description: "changed"), for: $1)
            default: try await $0.trash(id, for: $1)
            }
        }
        guard case .success = result else { return }
        isObstructed = true
        changed = way == 2 ? added : path
        switch way {
        case 0, 2: story.expected[way == 0 ? path : added, default: ExpectedItem()].add(bytes)
        case 1: story.expected[path]?.description = "changed"
        default: story.expected[path] = nil
        }
    }

    private func deleteFromSource(_ path: String) async throws {
        let id = try story.id(of: path)
        let result = try await story.send("delete \(path)", as: source.side) {
            try await $0.delete(id, for: $1)
        }
        guard case .success = result else { return }
        (isObstructed, changed) = (true, path)
        for path in story.paths(from: path) { story.expected[path] = nil }
    }

    private func obstructCopy() async throws {
        let found = story.storedItems
        guard let copy = found[target], found[source] != nil else { return }
        let isWhole = story.paths(from: source).allSatisfy { found[copied($0)] != nil }
        if obstacle == .lateChange, isWhole { try await changeSource() }
        if obstacle == .trashedCopy, isWhole || story.chance(0.15) {
            try await story.require("trash the copy", as: target.side) {
                try await $0.trash(copy, for: $1)
            }
            isObstructed = true
        }
        let victim = story.paths(from: source).last {
            $0.parent == source && found[copied($0)] == nil && story.expected[$0]?.bytes != []
        }
        guard obstacle == .impostor, let victim, let item = story.expected[victim] else { return }
        var stated = UploadRequest(.name(victim.name, in: copy))
        (stated.modified, stated.mode) = (item.modified, item.mode)
        stated.precondition = Precondition(ifNoneMatch: .any)
        let bytes = item.bytes.map { $0 ^ 1 }
        let result = try await story.send("plant an impostor", as: account) { [stated] in
            try await $0.uploads.upload(stated, from: InMemoryByteSource(bytes), for: $1)
        }
        guard case .success(let saved) = result else { throw FileStory.Undecided("no impostor") }
        impostor = (saved.id, bytes)
        isObstructed = true
    }

    // MARK: Judging

    private func copied(_ path: String) -> String { target + path.dropFirst(source.count) }

    private func judge(_ result: Result<Item, ServiceError>) throws {
        if let impostor {
            try story.check(
                story.stored(impostor.id)?.versions.last?.holds(impostor.bytes) == true,
                "a transfer has replaced a file in \(target)")
        }
        switch result {
        case .success(let item): try judgeCopy(item)
        case .failure(let refusal):
            let mayFail = isObstructed && (isMove || ![.takenName, .hiddenItem].contains(obstacle))
            try story.check(
                mayFail || story.isExcused(refusal),
                "the transfer of \(source) is refused with \(refusal.code): \(refusal)")
            if story.isExcused(refusal), story.hasRetried {
                throw FileStory.Undecided(refusal.code)
            }
            try story.verify(ignoring: obstacle == .takenName && isMove ? nil : target)
            story.user.count("transfer refused")
            guard story.storedItems[target] == nil || obstacle == .takenName && isMove else {
                throw FileStory.Undecided("a part of the copy is left")
            }
        }
    }

    private func judgeCopy(_ item: Item) throws {
        let mustFail = obstacle == .impostor || isMove && obstacle != .changedSource
        try story.check(
            !(isObstructed && mustFail), "the transfer of \(source) succeeds despite \(obstacle)")
        if isObstructed, obstacle == .trashedCopy { return try story.verify() }
        if obstacle == .takenName { target = target.parent + "/" + item.name }
        try story.check(story.expected[target] == nil, "a copy has replaced \(target)")
        let original = try story.id(of: source)
        for path in story.paths(from: source) where !story.hidden.contains(path) {
            guard let old = story.expected[path] else { continue }
            var copy = ExpectedItem(mode: old.mode, description: isMove ? old.description : nil)
            if !old.isFolder { copy.versions = isMove ? old.versions : [1: old.bytes] }
            if source.side != target.side { copy.modified = old.modified }
            story.expected[copied(path)] = copy
            if isMove { story.expected[path] = nil }
        }
        let uncertain = isMove ? nil : changed.map(copied)
        try story.verify(ignoring: uncertain)
        if uncertain != nil { throw FileStory.Undecided("the source has changed during a copy") }
        try story.check(item.id == story.id(of: target), "a transfer answers with \(item.id)")
        try story.check(
            !isMove || story.stored(original)?.trashed != nil || story.mayHaveExpired,
            "the source of a move isn't in the trash")
    }
}
