import Reconcile
import Sync
import SyncDevices
import Testing
import VirtualWorld
import World

/// The owner moves items from `shared` to `private`, and works in them. Meanwhile an editor changes,
/// at random, whatever the server still shows him. That includes `trap`, which has a share of its own.
/// `SEED_COUNT` makes the search longer.
@Suite struct PrivateWorkTests {
    @Test(arguments: ["private", "shared/team/private"], [false, true])
    func noChangeByAnEditorExposesIt(privatePath: String, isWatching: Bool) {
        let count = environment("SEED_COUNT").flatMap { UInt64($0) } ?? 200
        for seed in 1...count {
            let race = Race(privatePath, seed: seed)
            race.play(isWatching: isWatching)
            if race.story.hasFailed { break }
        }
    }
}

private final class Race {
    private static let names = ["sub", "old", "trap", "new"]

    let story: Story
    private let privateFolder: SyncID
    private let trap: SyncID
    private var random: SeededGenerator
    private var secretCount = 0
    private var deleted: (id: SyncID, folder: SyncID)?

    private var server: ModelServer { story.server }

    init(_ privatePath: String, seed: UInt64) {
        story = Story(
            [
                "shared/case/sub/old": "old", "shared/case/sub/sub/": "",
                "shared/case/old": "older", "shared/trap/mark": "mark",
                privatePath + "/diary": "secret", privatePath + "/sub/old": "oldest",
            ], seed: seed)
        story.variant = "seed \(seed):"
        story.world.expect("bait")
        privateFolder = story.server.id(at: privatePath)!
        trap = story.server.id(at: "shared/trap")!
        random = SeededGenerator(seed: seed, for: "race")
        server.sharedFolders = [server.id(at: "shared")!, trap]
        if random.chance(0.5) {
            // The editor has done this before he lost his access to the private folder.
            let taken = server.id(at: privatePath + pick(["/sub", "/sub/old"])!)!
            server.move(taken, into: server.id(at: "shared")!)
        }
        if privatePath != "private" { server.setRole(.hidden, of: story.b, on: privateFolder) }
    }

    func play(isWatching: Bool) {
        if random.chance(0.7) { server.lockedNames = ["case"] }
        if isWatching { story.watch(story.a) }
        if random.chance(0.8) {
            story.a.user.move("shared/case", to: server.path(of: privateFolder) + "/case")
        }
        story.a.beforeCall = { [unowned self] call in
            guard ["changes", "commit", "fetch"].contains(where: call.hasPrefix) else { return }
            checkSecrets()
            if random.chance(0.3) { rearrange() }
            if random.chance(0.2) { work() }
            if !isWatching, random.chance(0.03) { story.a.cutPower() }
        }
        for round in 0..<4 {
            if round == 2 { server.lockedNames = [] }
            if round == 3 { story.a.beforeCall = nil }
            for _ in 0..<draw(below: 8) { rearrange() }
            for _ in 0..<draw(below: 3) { work() }
            if isWatching { story.settle(story.a) } else { story.run(story.a) }
            checkSecrets()
        }
        // A file that has got an ignored name on the server keeps its old name on the disk.
        let isBlocked = story.a.status?.problems.contains { $0.reason.contains("ignored") }
        story.check(story.a.status?.pendingCount == 0 || isBlocked == true, "sync stalls")
    }

    private func checkSecrets() {
        let stolen = server.snapshot.tree.filter { isShared($0) && $1.hasPrefix("secret") }
        story.expect(stolen, [:])
    }

    private func isShared(_ path: String) -> Bool {
        ["shared", server.path(of: trap)].contains {
            (path + "/").hasPrefix($0 + "/") && !path.dropFirst($0.count).contains("private")
        }
    }

    private func work() {
        let (user, items) = (story.a.user, story.a.snapshot)
        let folders = items.filter { $1.kind == .folder && $0.contains("private") }
        guard let folder = pick(folders.keys) else { return }
        let path = "\(folder)/\(pick(Self.names)!)"
        // The owner knows that `trap` is shared, wherever it is.
        let marks = items.keys.filter { $0.hasSuffix("/mark") }.map { String($0.dropLast(4)) }
        guard !isShared(path), !marks.contains(where: (path + "/").hasPrefix) else { return }
        secretCount += 1
        switch draw(below: 7) {
        case 0: user.move(pick(items.keys.filter { $0.hasSuffix("diary") }) ?? "none", to: path)
        case 1: user.move(pickShared(in: items) ?? "none", to: path)
        case 2:
            guard let moved = pickShared(in: server.snapshot), !holdsPrivateFolder(moved) else {
                return
            }
            story.world.note("the owner moves \(moved) on the server")
            server.move(server.id(at: moved)!, into: privateFolder, as: "moved \(secretCount)")
        case 3: user.write(path + "/new", "secret \(secretCount)")
        default: user.write(path, "secret \(secretCount)")
        }
    }

    private func rearrange() {
        let items = server.snapshot
        let folder = pick(items.filter { $1.kind == .folder && isShared($0) }.keys)!
        let name = random.chance(0.05) ? ".DS_Store" : pick(Self.names)!
        let path = pickShared(in: items) ?? "shared"
        // A share doesn't let its editor move the shared folder out of a private one.
        guard path != server.path(of: trap) || !path.contains("private") else { return }
        let (parent, id) = (server.id(at: folder)!, server.id(at: path)!)
        let isFree = items["\(folder)/\(name)"] == nil
        switch draw(below: 8) {
        case 0 where path != "shared" && !holdsPrivateFolder(path) && !holdsTrap(path):
            deleted = (id, server.id(at: String(path[..<path.lastIndex(of: "/")!]))!)
            server.delete(id)
        case 1...2 where isFree: server.plant(.folder, named: name, in: parent)
        case 3 where isFree: server.plant(.file, named: name, in: parent, text: "bait")
        case 4 where items[path]?.kind == .file: server.replace(id, with: .file, text: "bait")
        case 5 where isFree && mayRestore: server.move(deleted!.id, into: parent, as: name)
        case 4... where isFree && !(folder + "/").hasPrefix(path + "/"):
            server.move(id, into: parent, as: name)
        default: return
        }
        story.world.note("the editor leaves \(server.snapshot.tree.keys.sorted())")
    }

    /// The trash gives no more access than the item's former folder does.
    private var mayRestore: Bool {
        guard let deleted else { return false }
        let folder = server.path(of: deleted.folder)
        return server.id(at: server.path(of: deleted.id)) != deleted.id
            && isShared(folder) && server.id(at: folder) == deleted.folder
    }

    private func holdsPrivateFolder(_ path: String) -> Bool {
        server.path(of: privateFolder).hasPrefix(path + "/")
    }

    private func holdsTrap(_ path: String) -> Bool {
        (server.path(of: trap) + "/").hasPrefix(path + "/")
    }

    private func pickShared(in items: FolderSnapshot) -> String? {
        pick(items.keys.filter { isShared($0) && $0 != "shared" && !$0.hasSuffix("/mark") })
    }

    private func pick(_ texts: some Sequence<String>) -> String? {
        texts.sorted().randomElement(using: &random)
    }

    private func draw(below count: Int) -> Int { Int.random(in: 0..<count, using: &random) }
}
