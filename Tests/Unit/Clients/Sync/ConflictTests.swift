import Reconcile
import Sync
import SyncDevices
import Testing
import VirtualWorld

@Suite struct ConflictTests {
    @Test(arguments: Conflict.all)
    func concurrentChangesHaveTheirDocumentedOutcome(_ conflict: Conflict) {
        conflict.begin().converge(to: conflict.outcome)
    }

    @Test(arguments: Conflict.all)
    func outcomesAreTheSameWithSmallPagesAndWithoutExchange(_ conflict: Conflict) {
        let story = conflict.begin {
            $0.disk.traits.canExchange = false
            $0.settings.batchCountMax = 2
        }
        story.server.pageSize = 1
        story.converge(to: conflict.outcome)
    }

    @Test(arguments: Conflict.all)
    func outcomesAreTheSameIfTheFirstChangeArrivesJustBeforeTheSecondCommit(_ conflict: Conflict) {
        let story = Story(conflict.tree)
        conflict.first(story.a.user)
        story.wait(1)
        conflict.second(story.b.user)
        story.wait(3)
        story.before("commit", on: story.b) {
            story.b.network.latency = .seconds(3) ... .seconds(3)
            story.a.start(.once)
        }
        story.sync(story.b)
        story.converge(to: conflict.outcome)
    }

    @Test(arguments: Conflict.all)
    func aPowerCutAfterARunUndoesNothingThatTheUserHadNotFlushed(_ conflict: Conflict) {
        let story = conflict.begin { $0.disk.flushesUsersChanges = $0.name != "B" }
        story.sync(story.b)
        story.b.cutPower()
        story.converge(to: conflict.outcome)
    }

    @Test func aMergeStartsFromTheSyncedVersionHoweverManyHaveFollowed() {
        let story = Story(["f": "1\n2\n3\n4\n5\n"])
        for text in ["a\n2\n3\n4\n5\n", "a\n2\nA\n4\n5\n"] {
            story.a.user.write("f", text)
            story.sync(story.a)
        }
        story.b.user.write("f", "1\n2\n3\n4\nb\n")
        story.converge(to: ["f": "a\n2\nA\n4\nb\n"])
    }

    @Test func aModeMergesWithAnEditAndAMove() {
        let story = Story(["f": "old"])
        story.a.user.setMode("f", 0o755)
        story.b.user.write("f", "new")
        story.converge(to: ["f": "new"])
        story.expect(story.b.snapshot["f"]?.mode, 0o755)

        story.a.user.move("f", to: "g")
        story.b.user.setMode("f", 0o600)
        story.b.user.touch("f", offset: .seconds(-500))
        let touched = story.b.snapshot["f"]
        story.converge(to: ["g": "new"])
        story.expect(story.a.snapshot["g"], touched)
    }

    @Test func aFileKeepsItsIDThroughASaveByRenameAndADeletionThatLoses() {
        let story = Story(["d/f": "1"])
        let id = story.server.id(at: "d/f")
        story.b.user.save("d/f", "2")
        story.sync(story.b, story.a)
        story.a.user.delete("d")
        story.b.user.write("d/f", "3")
        story.converge(to: ["d/f": "3"])
        story.expect(story.server.id(at: "d/f"), id)
        story.expect(story.server.history(of: "d/f"), ["1", "2", "3"])
    }

    @Test func bothInputsOfAMergeBecomeVersions() {
        let story = Story(["f": "1\n2\n3\n"])
        story.a.user.write("f", "a\n2\n3\n")
        story.b.user.write("f", "1\n2\nb\n")
        story.converge()
        story.expect(
            story.server.history(of: "f"), ["1\n2\n3\n", "a\n2\n3\n", "1\n2\nb\n", "a\n2\nb\n"])
    }

    @Test(arguments: [true, false])
    func bothFilesAreKeptIfMergingIsOffOrTheBaseIsGone(isOff: Bool) {
        let story = Story(["f": "1\n2\n3\n"]) { $0.settings.mergesText = !isOff }
        story.a.user.write("f", "a\n2\n3\n")
        story.sync(story.a)
        if !isOff { story.server.dropOldVersions() }
        story.wait(1)
        story.b.user.write("f", "1\n2\nb\n")
        story.converge(to: ["f": "1\n2\nb\n", copy("f", of: "A"): "a\n2\n3\n"])
    }

    @Test func equalTimesGiveTheSameWinnerWhoeverIsFirst() {
        let winners = [true, false].map { isAFirst in
            let story = Story(["f": "old"])
            story.a.user.write("f", "a")
            story.b.user.write("f", "b")
            story.sync(isAFirst ? story.a : story.b, isAFirst ? story.b : story.a)
            story.converge()
            return story.a.snapshot.tree
        }
        #expect(winners[0] == winners[1])
    }

    @Test(arguments: [true, false])
    func bothDevicesListACopyUntilAUserResolvesIt(keepsCopy: Bool) {
        let story = Story(["f": "old"])
        story.a.user.write("f", "a")
        story.wait(1)
        story.b.user.write("f", "b")
        story.converge()
        for device in [story.a, story.b] {
            story.expect(device.status?.conflicts.map(\.copy), [copy("f", of: "A")])
            story.expect(device.status?.conflicts.map(\.original), ["f"])
        }
        story.world.forgive(keepsCopy ? "b" : "a")
        story.run(story.a, after: .resolveConflict(copy: copy("f", of: "A"), keepsCopy: keepsCopy))
        story.converge(to: ["f": keepsCopy ? "a" : "b"])
    }

    @Test func resolvingAConflictDiscardsNothingThatTheServerLacks() {
        let story = Story(["f": "old"])
        story.a.user.write("f", "a")
        story.wait(1)
        story.b.user.write("f", "b")
        story.converge()
        story.server.quota = 3
        story.a.user.write("f", "longer")
        story.sync(story.a)
        story.run(story.a, after: .resolveConflict(copy: copy("f", of: "A"), keepsCopy: true))
        story.server.quota = .max
        story.converge(to: ["f": "longer", copy("f", of: "A"): "a"])
    }

    @Test func aDeletedFolderIsOneItemInTheTrash() {
        let story = Story(["d/e/f": "f", "d/g": "g"])
        story.a.user.delete("d")
        story.converge(to: [:])
        story.expect(story.server.trash, ["d"])
    }

    @Test func changesStayLocalWithoutSpace() {
        let story = Story(["f": "old"])
        story.server.quota = 3
        story.a.user.write("f", "longer")
        story.a.user.write("g", "new")
        story.expect(story.run(story.a)?.problems.map(\.path).sorted(), ["f", "g"])
        story.expect(story.a, has: ["f": "longer", "g": "new"])
        story.server.quota = .max
        story.converge(to: ["f": "longer", "g": "new"])
    }

    @Test func changesOfLockedFilesStayLocalUntilTheLocksEnd() {
        let story = Story(["edited": "old", "deleted": "old"])
        story.server.lockedNames = ["edited", "deleted"]
        story.a.user.write("edited", "longer")
        story.a.user.delete("deleted")
        story.a.user.write("free", "new")
        story.expect(story.run(story.a)?.problems.map(\.path).sorted(), ["deleted", "edited"])
        story.expect(story.a, has: ["edited": "longer", "free": "new"])
        story.server.lockedNames = []
        story.converge(to: ["edited": "longer", "free": "new"])
    }

    @Test func aRefusalThatAKilledRunNeverHeardDoesNotFailTheNextRun() {
        let story = Story()
        story.server.quota = 0
        story.a.user.write("f", "new")
        story.before("commit", on: story.a) {
            story.world.simulator.schedule(after: .microseconds(500)) { story.a.kill() }
        }
        story.sync(story.a)
        story.wait(1)
        story.server.quota = .max
        story.expect(story.run(story.a)?.isUpToDate, true)
    }

    @Test func aWrongClockLosesNoEdit() {
        let story = Story(["f": "old"])
        story.a.clock.wallOffset = .seconds(-365 * 86400)
        story.a.user.write("f", "new")
        story.converge(to: ["f": "new"])
    }

    @Test func fiveHundredChangesArriveAfterAWeekOffline() {
        var tree = Story.Tree()
        for number in 0..<400 { tree["d\(number % 10)/f\(number)"] = "old \(number)" }
        let story = Story(tree)
        story.b.network.isOffline = true
        for number in 0..<500 {
            let (path, user) = (
                "d\(number % 10)/f\(number)", (number < 450 ? story.b : story.a).user
            )
            let old = tree.removeValue(forKey: path)
            if let old, number % 4 == 0 {
                user.move(path, to: "moved/\(number)")
                tree["moved/\(number)"] = old
            } else if old != nil, number % 4 == 1 {
                user.delete(path)
            } else {
                user.write(path, "new \(number)")
                tree[path] = "new \(number)"
            }
        }
        story.sync(story.a, story.b)
        story.wait(7 * 86400)
        story.server.truncateFeed()
        story.b.network.isOffline = false
        story.converge(to: tree)
    }
}
