import Reconcile
import Sync
import SyncDevices
import Testing

/// A is the victim, and B is an editor of the same folder.
@Suite struct HostileEditorTests {
    enum Attack: CaseIterable {
        case deletesRules, editsRules, renamesRules, plantsFolder, plantsLink, renamesFolder

        func play(_ story: Story) {
            let editor = story.b.user
            switch self {
            case .deletesRules: editor.delete(".cairnignore")
            case .editsRules: editor.write(".cairnignore", "other\n")
            case .renamesRules: editor.move(".cairnignore", to: "rules")
            case .plantsFolder:
                editor.delete(".cairnignore")
                editor.makeFolder(".cairnignore")
            case .plantsLink:
                editor.delete(".cairnignore")
                editor.makeLink(".cairnignore", to: "app/f")
            case .renamesFolder: editor.move("app", to: "app2")
            }
            story.sync(story.b)
        }
    }

    private static let rules = "/app/.env\n/app/keys/\n"

    private func secrets() -> Story {
        let story = Story([
            ".cairnignore": Self.rules, "app/f": "f", "app/.env": "secret 1",
            "app/keys/k": "secret 2",
        ])
        story.world.isExempt = { $0.contains(".env") || $0.contains("keys") }
        return story
    }

    private func stolen(_ story: Story) -> [String] {
        story.server.snapshot.tree.values.filter { $0.hasPrefix("secret") }.sorted()
    }

    private func heldNames(_ status: SyncStatus?) -> [Substring] {
        status?.problems.filter { $0.remedy.contains("sync confirm") }
            .compactMap { $0.path.split(separator: "/").last } ?? []
    }

    @Test(arguments: Attack.allCases, [false, true])
    func noChangeFromTheServerUploadsIgnoredItems(attack: Attack, isWatching: Bool) {
        let story = secrets()
        if isWatching { story.watch(story.a) }
        attack.play(story)
        story.expect(
            heldNames(isWatching ? story.settle(story.a) : story.run(story.a)), [".env", "keys"])
        story.a.cutPower()
        story.expect(heldNames(story.run(story.a, after: .rejoin)), [".env", "keys"])
        story.expect(stolen(story), [])
        story.run(story.a, after: .confirm)
        story.expect(stolen(story), ["secret 1", "secret 2"])
        story.converge()
    }

    @Test func confirmingDeletionsUploadsNoIgnoredItems() {
        let story = secrets()
        for number in 0..<60 { story.a.user.write("many/\(number)", "file \(number)") }
        story.sync(story.a, story.b)
        Attack.deletesRules.play(story)
        story.sync(story.b)
        story.run(story.a)
        for number in 0..<60 { story.a.user.delete("many/\(number)") }
        story.expect(story.run(story.a)?.state == .idle, false)
        story.expect(heldNames(story.run(story.a, after: .confirm)), [".env", "keys"])
        story.expect(stolen(story), [])
        story.run(story.a, after: .confirm)
        story.expect(stolen(story), ["secret 1", "secret 2"])
    }

    @Test(arguments: [Attack.editsRules, .deletesRules, .renamesFolder])
    func noKillUncoversIgnoredItems(attack: Attack) {
        for count in 1...200 {
            let story = secrets()
            story.variant = "killed at call \(count):"
            attack.play(story)
            var remaining = count
            story.a.beforeCall = { [unowned story] call in
                guard !["status", "list", "open", "read"].contains(where: call.hasPrefix) else {
                    return
                }
                remaining -= 1
                if remaining == 0 { story.a.kill() }
            }
            story.sync(story.a)
            story.a.beforeCall = nil
            story.sync(story.a)
            story.expect(stolen(story), [])
            if remaining > 0 || story.hasFailed { break }
        }
    }

    @Test func aHoldOutlastsSavesMovesAndItemsOfTheSameName() {
        let story = secrets()
        Attack.deletesRules.play(story)
        story.sync(story.a)
        story.a.user.save("app/.env", "secret 3")
        story.b.user.move("app", to: "moved")
        story.b.user.write("moved/.env", "bait")
        story.b.user.makeFolder("moved/keys")
        story.sync(story.b, story.a)
        story.a.user.move("moved", to: "mine")
        story.expect(story.run(story.a)?.problems.map(\.path), ["mine/.env", "mine/keys"])
        story.a.user.write("new", "new")
        story.sync(story.a, story.b)
        story.b.user.delete("mine")
        story.sync(story.b, story.a)
        story.expect(stolen(story), [])
        story.expect(
            story.a, has: ["mine/.env": "secret 3", "mine/keys/k": "secret 2", "new": "new"])
    }

    @Test func aFolderThatCannotBeSearchedForIgnoredItemsIsHeldWhole() {
        let story = secrets()
        story.a.user.setMode("app", 0)
        Attack.deletesRules.play(story)
        story.sync(story.a)
        story.a.user.setMode("app", 0o755)
        story.expect(heldNames(story.run(story.a)), ["app"])
        story.expect(stolen(story), [])
    }

    @Test func onlyWhatTheServerLacksIsHeldInAFolderThatOnceSynced() {
        let story = Story(["d/same": "same", "d/edited": "old"])
        story.a.user.write(".cairnignore", "d/\n")
        story.sync(story.a, story.b)
        story.a.user.write("d/edited", "secret 1")
        story.a.user.write("d/new", "secret 2")
        Attack.deletesRules.play(story)
        story.expect(heldNames(story.run(story.a)), ["edited", "new"])
        story.expect(stolen(story), [])
    }

    @Test func ignoringAgainEndsAHoldAndALocalEditOfTheRulesAddsNone() {
        let story = secrets()
        Attack.editsRules.play(story)
        story.sync(story.a)
        story.a.user.write(".cairnignore", Self.rules)
        story.expect(story.run(story.a)?.isUpToDate, true)
        story.b.user.write("app/g", "g")
        story.sync(story.b)
        story.b.user.write(".cairnignore", Self.rules + "more\n")
        story.sync(story.b)
        story.expect(story.run(story.a)?.isUpToDate, true)
        story.a.user.write(".cairnignore", "/app/keys/\n")
        story.expect(story.run(story.a)?.isUpToDate, true)
        story.expect(stolen(story), ["secret 1"])
    }

    @Test func rulesThatAreTooLargeAreReportedAndTheirRepairArrives() {
        let story = secrets()
        story.b.user.write(".cairnignore", String(repeating: "#", count: 70_000))
        story.sync(story.b)
        story.expect(story.run(story.a)?.problems.map(\.path), [".cairnignore"])
        story.b.user.write(".cairnignore", Self.rules)
        story.b.user.write("new", "new")
        story.converge()
        story.expect(stolen(story), [])
    }

    @Test func noModeFromTheServerLocksTheOwnerOutOrLetsEverybodyWrite() {
        let story = Story()
        story.world.expect("")
        story.server.plant(.file, named: ".cairnignore", mode: 0)
        story.server.plant(.file, named: "open", mode: 0o777)
        let folder = story.server.plant(.folder, named: "d", mode: 0o002)
        story.server.plant(.file, named: "f", in: folder, mode: 0)
        story.a.user.write("mine", "mine")
        story.a.user.setMode("mine", 0o666)
        story.sync(story.a, story.a)
        story.expect(story.a.status?.isUpToDate, true)
        story.expect(
            story.a.snapshot.mapValues(\.mode),
            [".cairnignore": 0o400, "open": 0o775, "d": 0o500, "d/f": 0o400, "mine": 0o666])
    }

    @Test func changesToTheSettingsAndHooksOfAnExistingRepositoryCauseWarnings() {
        let story = Story(["r/.git/config": "old", "r/.git/hooks/pre-push": "old", "config": "old"])
        story.expect(story.b.status?.warnings, [])
        for path in ["config", "commondir", "hooks/pre-commit", "hooks/x.sample", "HEAD"] {
            story.b.user.write("r/.git/" + path, "new \(path)")
        }
        story.b.user.write("config", "new")
        story.expect(story.run(story.b)?.warnings, [])
        story.expect(
            story.run(story.a)?.warnings.map { $0.prefix { $0 != " " } },
            ["r/.git/commondir", "r/.git/config", "r/.git/hooks/pre-commit"])
    }

    @Test func aMoveThatClosesACycleTakesNoPrivateWorkBack() {
        let story = Story(["case/old": "old", "team/hidden/": ""])
        story.server.sharedFolders = [ModelServer.root]
        story.server.setRole(.hidden, of: story.b, on: story.server.id(at: "team/hidden")!)
        story.a.user.move("case", to: "team/hidden/case")
        story.a.user.write("team/hidden/case/new", "secret")
        story.server.move(story.server.id(at: "team")!, into: story.server.id(at: "case")!)
        story.expect(story.run(story.a)?.problems.map(\.path), ["case/team/hidden/case"])
        story.expect(stolen(story), [])
        story.run(story.a, after: .upload(path: "case/team/hidden/case"))
        story.expect(story.server.snapshot.tree["case/team/hidden/case/new"], "secret")
    }

    @Test(arguments: Side.allCases)
    func aFileThatIsSlowToFollowAnEditorsMoveGetsNoPrivateWork(ownerMovesOn side: Side) {
        let story = Story(["shared/case/old": "old", "private/": ""])
        let server = story.server
        server.sharedFolders = [server.id(at: "shared")!]
        // Each of these folders takes a pass, so no plan is empty while the file waits.
        let bottom = (0..<40).reduce(server.id(at: "shared")!) { parent, _ in
            server.plant(.folder, named: "d", in: parent)
        }
        server.move(server.id(at: "shared/case/old")!, into: bottom)
        switch side {
        case .local: story.a.user.move("shared/case", to: "private/case")
        case .remote: server.move(server.id(at: "shared/case")!, into: server.id(at: "private")!)
        }
        var count = 0
        story.a.beforeCall = { [unowned story] call in
            guard call.hasPrefix("rename") else { return }
            count += 1
            if count == 20 { story.a.user.write("private/case/old", "secret") }
        }
        story.watch(story.a)
        story.expect(heldNames(story.settle(story.a)), ["old"])
        story.expect(stolen(story), [])
    }

    /// The hash ends after, while or before the server is asked about the shares.
    @Test(arguments: [1, 100, 300])
    func anEditThatOnlyItsHashShowsIsHeld(latency: Int) {
        let padding = String(repeating: ".", count: 100)
        let story = Story(["shared/": "", "case/volume": "public" + padding]) {
            $0.useSmallChunks()
            $0.disk.traits.timestampStep = .seconds(1)
        }
        story.server.sharedFolders = [story.server.id(at: "shared")!]
        story.server.move(story.server.id(at: "case")!, into: story.server.id(at: "shared")!)
        story.a.network.latency = .milliseconds(latency) ... .milliseconds(latency)
        story.a.user.write("case/volume", "secret" + padding, .keepsModificationTime)
        story.expect(heldNames(story.run(story.a)), ["case"])
        story.expect(stolen(story), [])
    }

    @Test func workDuringThePassThatUndoesAMoveIsHeld() {
        let story = Story(["shared/case/old": "old", "private/": ""])
        let server = story.server
        server.sharedFolders = [server.id(at: "shared")!]
        story.a.user.move("shared/case", to: "private/case")
        server.move(server.id(at: "shared/case")!, into: server.id(at: "shared")!, as: "taken")
        story.before("changes", on: story.a) { story.a.user.write("private/case/new", "secret") }
        story.sync(story.a)
        story.expect(story.run(story.a)?.problems.map(\.path), ["private/case"])
        story.expect(stolen(story), [])
    }

    @Test func aMoveThatTheOwnerRepeatsOnTheServerTakesNoPrivateWorkBack() {
        let story = Story(["shared/case/old": "old", "private/": ""])
        let server = story.server
        server.sharedFolders = [server.id(at: "shared")!]
        story.a.user.move("shared/case", to: "private/case")
        story.a.user.write("private/case/old", "secret")
        server.move(server.id(at: "shared/case/old")!, into: server.id(at: "shared")!)
        server.move(server.id(at: "shared/case")!, into: server.id(at: "private")!)
        story.expect(story.run(story.a)?.problems.map(\.path), ["private/case/old"])
        story.expect(stolen(story), [])
    }

    @Test func workInAFolderThatIsAboutToFollowAnEditorsMoveIsHeld() {
        let story = Story(["case/sub/old": "old"])
        let server = story.server
        server.sharedFolders = [ModelServer.root]
        server.move(server.id(at: "case/sub")!, into: ModelServer.root)
        server.setRole(.hidden, of: story.b, on: server.id(at: "case")!)
        story.before("changes", on: story.a) { story.a.user.write("case/sub/new", "secret") }
        story.sync(story.a)
        story.expect(story.run(story.a)?.problems.map(\.path), ["case/sub"])
        story.expect(stolen(story), [])
    }

    @Test func aChainOfMovesHoldsUpNoUpload() {
        let story = Story((0..<20).reduce(into: ["20/": ""]) { $0["\($1)/f"] = "\($1)" })
        let server = story.server
        server.sharedFolders = [ModelServer.root]
        // Each file waits for the name of the next, so each move takes a pass.
        for index in (0..<20).reversed() {
            server.move(server.id(at: "\(index)/f")!, into: server.id(at: "\(index + 1)")!)
        }
        story.a.user.write("mine", "mine")
        var count = 0
        story.a.beforeCall = { [unowned server] call in
            if call.hasPrefix("rename"), server.id(at: "mine") == nil { count += 1 }
        }
        story.expect(story.run(story.a)?.isUpToDate, true)
        story.check(count < 5, "the upload has waited for \(count) moves")
    }

    @Test func aLongFeedWithoutNewsIsReplacedByAListing() {
        let story = Story()
        story.server.plant(.file, named: "f")
        story.server.idlePageCounts.feed = 1500
        story.expect(story.run(story.a)?.isUpToDate, true)
        story.expect(story.a, has: ["f": ""])
    }

    @Test(arguments: [0, Int.max])
    func pagesWithoutEndDoNotKeepARunFromEnding(treePageCount: Int) {
        let story = Story()
        story.server.idlePageCounts = (feed: .max, tree: treePageCount)
        story.expect(
            story.run(story.a)?.state, .offline(reason: "the server sends pages without end"))
    }
}
