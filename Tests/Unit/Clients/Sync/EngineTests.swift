import Reconcile
import Sync
import SyncDevices
import Testing
import VirtualWorld

@Suite struct EngineTests {
    @Test func changesInAnExcludedFolderAreReported() {
        let story = Story(["d/synced": "s", "d/edited": "old"])
        story.world.isExempt = { _ in true }
        story.b.user.write("d/edited", "new")
        story.b.user.write("d/new", "n")
        let status = story.run(story.b, after: .exclude(path: "d"), .exclude(path: "typo"))
        story.expect(status?.problems.map(\.path), ["d/edited", "d/new"])
        story.expect(status?.absentExclusions, ["typo"])
        story.expect(story.run(story.b, .inspect)?.isUpToDate, false)
    }

    @Test func aConflictedCopyWithACutNameFindsItsOriginal() throws {
        let name = String(repeating: "n", count: 251) + ".txt"
        let story = Story([name: "old"])
        story.a.user.write(name, "first")
        story.wait(1)
        story.b.user.write(name, "second")
        story.sync(story.a, story.b)
        let conflict = try #require(story.b.status?.conflicts.first)
        story.expect(conflict.original, name)
    }

    @Test(arguments: [true, false])
    func anEditedDisplacedFileReturnsEvenIfTheStateIsLost(isDeleted: Bool) {
        let story = Story(["d/f": "old"])
        if isDeleted { story.a.user.delete("d/f") } else { story.a.user.write("d/f", "theirs") }
        story.sync(story.a)
        story.before(isDeleted ? "rename d/f" : "exchange", on: story.b) {
            story.b.user.write("d/f", "mine")
            story.before("", on: story.b) { story.b.kill() }
        }
        story.expect(story.run(story.b), nil)
        story.check(!story.b.snapshot.tree.values.contains("mine"), "the edit wasn't displaced")
        story.b.database.erase()
        story.converge()
        let texts = story.a.snapshot.tree.values.filter { !$0.isEmpty }.sorted()
        story.expect(texts, isDeleted ? ["mine"] : ["mine", "theirs"])
    }

    @Test func anExcludedFolderWithIgnoredFilesLetsTheRunEnd() {
        let story = Story(["d/f": "f", ".cairnignore": "*.o"])
        story.world.isExempt = { $0.hasPrefix("d") }
        story.b.user.write("d/x.o", "object")
        story.expect(story.run(story.b, after: .exclude(path: "d"))?.isUpToDate, true)
        story.expect(story.run(story.b)?.isUpToDate, true)
        story.expect(story.b, has: ["d/x.o": "object", ".cairnignore": "*.o"])
    }

    @Test func anExclusionFollowsItsFolder() {
        let story = Story(["d/f": "f"])
        story.world.isExempt = { _ in true }
        story.run(story.b, after: .exclude(path: "d"))
        story.a.user.move("d", to: "e")
        story.sync(story.a, story.b)
        story.expect(story.b.status?.excluded, ["e"])
        story.expect(story.b, has: [:])
    }

    @Test func deletingTheRestOfAnExcludedFolderDeletesNothingElsewhere() {
        let story = Story(["d/f": "f", "d/edited": "old"])
        story.world.isExempt = { _ in true }
        story.b.user.write("d/edited", "new")
        story.run(story.b, after: .exclude(path: "d"))
        story.b.user.delete("d")
        story.run(story.b, after: .include(path: "d"))
        story.expect(story.server.snapshot.tree["d/f"], "f")
        story.expect(story.b.snapshot.tree["d/f"], "f")
    }

    @Test func anExclusionKeepsNewFilesAndForgetsDeletions() {
        let story = Story(["d/edited": "old"])
        story.world.isExempt = { _ in true }
        story.b.user.write("d/edited", "edit")
        story.b.user.write("d/new", "new")
        story.run(story.b, after: .exclude(path: "d"))
        story.expect(story.b, has: ["d/edited": "edit", "d/new": "new"])
        story.b.user.delete("d/edited")
        story.sync(story.b)
        story.run(story.b, after: .include(path: "d"))
        story.expect(story.server.snapshot.tree, ["d/edited": "old", "d/new": "new"])
    }

    @Test func aLargeUploadDoesNotHoldUpASmallChange() {
        let story = Story { $0.useSmallChunks() }
        story.watch(story.a)
        story.a.network.latency = .milliseconds(100) ... .milliseconds(100)
        story.a.user.write("large", (0..<3000).map { "line \($0)\n" }.joined())
        story.wait(1)
        story.a.user.write("small", "s")
        story.wait(1)
        story.expect(story.server.snapshot.tree.keys.sorted(), ["small"])
        story.settle(story.a)
        story.expect(story.server.snapshot.tree.keys.sorted(), ["large", "small"])
    }

    @Test func manySmallFilesNeedFewRequestsAndFlushes() {
        let story = Story()
        for number in 0..<600 { story.a.user.write("d\(number % 3)/\(number)", "\(number)") }
        var count = 0
        for device in [story.a, story.b] {
            device.beforeCall = { call in
                if ["commit", "fetch", "changes", "tree", "sync"].contains(where: call.hasPrefix) {
                    count += 1
                }
            }
        }
        story.sync(story.a, story.b)
        story.expect(story.b.snapshot.tree.count, 600)
        story.check(count < 50, "there were \(count) requests and flushes")
    }

    @Test func aFolderThatMovesDuringAScanIsNotDeleted() {
        for (from, to) in [("a", "z"), ("z", "a")] {
            for listingCount in 1...5 {
                let story = Story(["a/1": "1", "z/2": "2", "\(from)/d/f": "f"])
                let id = story.server.id(at: "\(from)/d/f")
                var count = 0
                story.a.beforeCall = { [unowned story] call in
                    guard call.hasPrefix("list") else { return }
                    count += 1
                    if count == listingCount { story.a.user.move("\(from)/d", to: "\(to)/d") }
                }
                story.converge(to: ["a/1": "1", "z/2": "2", "\(to)/d/f": "f"])
                story.expect(story.server.id(at: "\(to)/d/f"), id)
                story.expect(story.server.trash, [])
            }
        }
    }
}
