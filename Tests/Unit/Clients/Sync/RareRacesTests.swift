internal import Reconcile
import Sync
import SyncDevices
import Testing
import World

/// The shortest stories of what random runs have found.
@Suite struct RareRacesTests {
    @Test func aHeldFolderIsNotUploadedWhenItsNameReturns() throws {
        let story = Story(["d/f": "f"])
        let folder = try #require(story.server.id(at: "d"))
        story.a.user.move("d", to: "e")
        story.sync(story.a)
        story.b.database.erase()
        story.expect(story.run(story.b)?.problems.map(\.path), ["d"])
        story.b.user.write("d/new", "new")
        story.a.user.move("e", to: "d")
        story.sync(story.a, story.b)
        story.expect(story.server.id(at: "d"), folder)
        story.expect(story.server.snapshot.tree, ["d/f": "f"])
    }

    @Test(arguments: [true, false])
    func aHeldItemIsNamedInEitherUnicodeForm(keepsBoth: Bool) {
        let story = Story()
        story.server.setRole(.viewer, of: story.b)
        story.watch(story.b)
        story.b.user.write("e\u{301}", "first")
        story.wait(3)
        if !keepsBoth { story.b.user.delete("e\u{301}") }
        story.b.user.write("\u{e9}", "second")
        story.wait(3)
        story.expect(story.settle(story.b)?.problems.count, keepsBoth ? 2 : 1)
    }

    @Test func aFolderThatIsReplacedWithinOneTickIsWatched() {
        let story = Story { $0.disk.traits.timestampStep = .seconds(2) }
        story.watch(story.a)
        story.a.user.makeFolder("d")
        story.before("list d", on: story.a) {
            story.a.user.delete("d")
            story.a.user.makeFolder("d")
        }
        story.wait(3)
        story.a.user.write("d/f", "f")
        story.wait(10)
        story.expect(story.server.snapshot.tree, ["d/f": "f"])
    }

    @Test func aFolderThatReusesAnInodeIsWatched() {
        let story = Story(["d/": ""]) { $0.disk.traits.hasBirthTimes = false }
        story.watch(story.a)
        story.a.user.delete("d")
        story.a.user.write("d/f", "f")
        story.wait(10)
        story.expect(story.server.snapshot.tree, ["d/f": "f"])
    }

    @Test func aWriteAfterHashingIsFoundEvenIfItChangesNoTime() {
        let story = Story(["f": "old"])
        story.a.user.write("f", "1234")
        story.wait(3)
        story.before("read f", on: story.a) {
            story.before("read f", on: story.a) { story.a.user.write("f", "abcd", .keepsAllTimes) }
        }
        story.sync(story.a)
        story.expect(story.server.snapshot.tree, ["f": "abcd"])
        story.converge(to: ["f": "abcd"])
    }

    @Test func aSaveThatBeginsDuringHashingIsNotPublished() {
        let story = Story(["f": "old"]) { $0.disk.traits.timestampStep = .seconds(60) }
        story.a.user.write("f", "1234")
        var file: User.OpenFile?
        story.before("read f", on: story.a) {
            file = story.a.user.open("f")
            file?.beginSave(Array("abcdefgh".utf8))
        }
        story.sync(story.a)
        file?.close()
        story.converge(to: ["f": "abcdefgh"])
    }

    @Test func aDeletedFolderOfAShareIsForgottenWithoutTheFeed() {
        let story = Story()
        let team = story.world.addTeam()
        story.sync(story.a)
        story.a.user.makeFolder("\(SyncWorld.teamPath)/d/e")
        story.sync(story.a)
        story.a.user.delete("\(SyncWorld.teamPath)/d")
        story.a.beforeCall = { if $0.hasPrefix("changes") { team.truncateFeed() } }
        story.expect(story.run(story.a)?.isUpToDate, true)
    }

    @Test func nothingIsDownloadedIntoAFolderThatIsExcludedOnlyHere() {
        let story = Story(["x/s/f": "f"])
        story.run(story.b, after: .exclude(path: "y"))
        story.b.user.move("x", to: "y")
        story.a.user.move("x/s", to: "s")
        story.a.user.write("s/new", "new")
        story.sync(story.a)
        let changeCount = story.b.changeCount
        story.sync(story.b)
        story.expect(story.b.changeCount - changeCount < 20, true)
        story.run(story.b, after: .include(path: "y"))
        story.converge(to: ["y/": "", "s/f": "f", "s/new": "new"])
    }

    @Test func aFolderThatEntersInsideAnotherAndLeavesItArrivesWhole() throws {
        let story = Story(["d/e/f": "f"])
        let (outer, inner) = (
            try #require(story.server.id(at: "d")), try #require(story.server.id(at: "d/e"))
        )
        story.server.move(outer, into: ModelServer.outside, as: "d")
        story.sync(story.a, story.b)
        story.server.move(outer, into: ModelServer.root, as: "d")
        story.server.move(inner, into: ModelServer.root, as: "e")
        story.converge(to: ["d/": "", "e/f": "f"])
    }

    @Test(arguments: [false, true])
    func aFolderArrivesWholeIfTheSyncedFolderIsAwayDuringItsListing(isInShare: Bool) throws {
        let story = Story()
        let server = isInShare ? story.world.addTeam() : story.server
        let path = isInShare ? "\(SyncWorld.teamPath)/d/f" : "d/f"
        story.sync(story.a)
        story.a.user.write(path, "f")
        story.sync(story.a)
        let folder = try #require(server.id(at: "d"))
        server.move(folder, into: ModelServer.outside, as: "d")
        story.sync(story.a, story.b)
        server.move(folder, into: ModelServer.root, as: "d")
        server.flickers = true
        story.expect(story.run(story.b)?.isUpToDate, true)
        story.expect(story.b, has: [path: "f"])
    }

    @Test(arguments: 1...5, [false, true])
    func aShareThatEndsDuringAListingArrivesWholeOrNotAtAll(page: Int, returns: Bool) {
        let story = Story()
        let team = story.world.addTeam()
        story.sync(story.a)
        story.a.user.write("own", "own")
        for name in ["a", "b", "c", "d"] {
            story.a.user.write("\(SyncWorld.teamPath)/\(name)", name)
        }
        story.sync(story.a)
        story.server.truncateFeed()
        team.pageSize = 1
        var count = 0
        story.b.beforeCall = { call in
            if call.hasPrefix("tree") { count += 1 } else if !call.hasPrefix("changes") { return }
            let isAway = returns ? count == page && call.hasPrefix("tree") : count >= page
            team.refusal = isAway ? .folderGone : nil
        }
        story.expect(story.run(story.b)?.isUpToDate, true)
        let files = story.b.snapshot.tree.values.filter { !$0.isEmpty }.sorted()
        story.expect(files, returns ? ["a", "b", "c", "d", "own"] : ["own"])
    }

    @Test func aShareThatEndsAtEachListingHoldsUpNothingElse() {
        let story = Story()
        let team = story.world.addTeam()
        story.sync(story.a)
        story.a.user.write("\(SyncWorld.teamPath)/f", "f")
        story.sync(story.a)
        story.b.user.write("own", "own")
        story.b.beforeCall = { team.refusal = $0.hasPrefix("tree") ? .folderGone : nil }
        story.expect(story.run(story.b)?.problems.count, 1)
        story.expect(story.server.snapshot.tree, ["own": "own"])
        (story.b.beforeCall, team.refusal) = (nil, nil)
        story.converge(to: ["own": "own", "\(SyncWorld.teamPath)/f": "f"])
    }

    @Test func aShareThatHasReturnedArrivesEvenIfTheReadStartsAgain() throws {
        let story = Story(["d/f": "f"])
        let (team, folder) = (story.world.addTeam(), try #require(story.server.id(at: "d")))
        story.server.move(folder, into: ModelServer.outside, as: "d")
        story.sync(story.a)
        story.a.user.write("\(SyncWorld.teamPath)/g", "g")
        story.sync(story.a)
        team.refusal = .folderGone
        story.sync(story.b)
        (team.refusal, story.server.flickers) = (nil, true)
        story.server.move(folder, into: ModelServer.root, as: "d")
        story.sync(story.b)
        story.expect(story.b, has: ["d/f": "f", "\(SyncWorld.teamPath)/g": "g"])
    }

    @Test func aNewFileIsNotTakenForAnOldVersionOfItsNamesake() {
        let story = Story()
        for text in ["first", "second"] {
            story.a.user.write("f", text)
            story.sync(story.a)
        }
        story.b.user.write("f", "first")
        story.converge()
        story.expect(story.server.snapshot.tree.values.sorted(), ["first", "second"])
    }

    @Test func aReplacementThatAPowerCutHalfUndoesIsNoDeletion() {
        for seed in 1...16 as ClosedRange<UInt64> {
            let story = Story(["f": "old"], seed: seed) { $0.disk.traits.canExchange = false }
            story.a.user.write("f", "new")
            story.sync(story.a)
            story.b.disk.survivalRate = 0.5
            story.before("open .cairn/swap", on: story.b) { story.b.cutPower() }
            story.run(story.b)
            story.a.user.write("f", "old")
            story.sync(story.a)
            story.converge(to: ["f": "old"])
        }
    }

    @Test func aConflictOutlastsARewindAndAMove() throws {
        let story = Story(["f": "old"])
        let file = try #require(story.server.id(at: "f"))
        story.a.user.write("f", "theirs")
        story.sync(story.a)
        story.wait(5)
        story.b.user.write("f", "mine")
        story.before("commit", on: story.b) { story.b.kill() }
        story.run(story.b)
        story.server.rewind(to: story.server.state)
        story.before("tree", on: story.b) {
            story.before("commit", on: story.b) {
                story.server.move(file, into: ModelServer.root, as: "g")
            }
        }
        story.run(story.b)
        story.expect(story.server.snapshot.tree.values.sorted(), ["mine", "theirs"])
        story.converge()
    }

    @Test func aVersionThatADeviceNeverHadOutlastsARewindAndASwap() {
        let story = Story(["x/f": "x", "y/f": "y"])
        story.a.user.write("y/f", "newer")
        story.sync(story.a)
        story.b.user.swap("x", "y")
        story.before("fetch", "commit", on: story.b) { story.b.network.isOffline = true }
        story.run(story.b)
        story.b.network.isOffline = false
        story.server.rewind(to: story.server.state)
        story.converge()
    }

    @Test func aConflictedCopyThatARewindUndoesIsMadeAgain() {
        let story = Story(["f": "old"])
        story.a.user.write("f", "theirs")
        story.sync(story.a)
        story.wait(5)
        let backup = story.server.state
        story.b.user.write("f", "mine")
        story.before("commit", on: story.b) {
            story.before("changes", on: story.b) { story.server.rewind(to: backup) }
        }
        story.run(story.b)
        story.converge()
        story.expect(story.server.snapshot.tree.values.contains("theirs"), true)
    }

    @Test func aFileThatIsMovedDuringARejoinIsNotTakenForAnOldVersion() {
        let story = Story(["f": "first", "g": "first"])
        story.a.user.write("f", "second")
        story.sync(story.a)
        story.b.user.write("f", "third")
        story.b.database.erase()
        story.before("tree", on: story.b) { story.b.user.move("g", to: "f") }
        story.run(story.b)
        story.converge()
        story.expect(story.server.snapshot.tree.values.contains("first"), true)
    }

    @Test func aCopyThatIsMovedOverItsOutdatedOriginalStays() {
        let story = Story(["f": "mine", "copy": "mine"])
        story.a.user.write("f", "theirs")
        story.sync(story.a)
        story.b.user.move("copy", to: "f")
        story.converge()
        story.expect(story.b.snapshot.tree.values.sorted(), ["mine", "theirs"])
    }

    @Test func rulesThatAreRenamedToANameWhichTheyIgnoreEndEverywhere() {
        let story = Story([".cairnignore": "*.old\n"])
        story.b.user.write("notes.old", "mine")
        story.a.user.move(".cairnignore", to: "rules.old")
        story.sync(story.a, story.b)
        story.run(story.b, after: .confirm)
        story.converge(to: ["rules.old": "*.old\n", "notes.old": "mine"])
    }

    @Test func aFileThatIsMovedDuringAnInterruptedRejoinIsNotTakenForAnOldVersion() {
        let story = Story(["f": "first", "g": "first"])
        story.a.user.write("f", "second")
        story.sync(story.a)
        story.b.user.write("f", "third")
        story.b.database.erase()
        story.b.network.isOffline = true
        story.run(story.b)
        story.b.user.move("g", to: "f")
        story.run(story.b)
        story.b.network.isOffline = false
        story.converge()
        story.expect(
            story.server.snapshot.tree["f"] != "second" || story.b.snapshot.count > 2, true)
    }

    @Test func aFileThatWasSavedDuringAJoinWhichNeverEndsTakesLaterEdits() {
        let story = Story()
        story.b.database.erase()
        story.b.network.isOffline = true
        story.b.user.write("f", "first")
        story.b.user.write("stuck", "unreadable")
        story.b.setUnreadable("stuck", true)
        story.run(story.b)
        story.b.user.save("f", "second")
        story.b.network.isOffline = false
        story.sync(story.b, story.a)
        story.a.user.write("f", "third")
        story.sync(story.a, story.b)
        story.expect(story.b, has: ["f": "third", "stuck": "unreadable"])
    }

    @Test func aFileThatIsMovedOverAHeldOneStaysOnTheServer() {
        let story = Story(["f": "mine", "gone": "old"])
        story.a.user.delete("gone")
        story.sync(story.a)
        story.b.database.erase()
        story.sync(story.b)
        story.b.user.move("f", to: "gone")
        story.sync(story.b)
        story.expect(story.server.snapshot.tree, ["f": "mine"])
    }
}
