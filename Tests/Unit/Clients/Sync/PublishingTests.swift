import Sync
import SyncDevices
import Testing
import World

/// When a change is sent, and what it waits for.
@Suite struct PublishingTests {
    @Test func aFileIsPublishedWhenItsWriterClosesItOrHasRested() throws {
        let story = Story(["f": "old", "db": "1\n"])
        story.watch(story.a)
        let (file, database) = try (
            #require(story.a.user.open("f")), #require(story.a.user.open("db"))
        )
        file.beginSave(Array("the new content".utf8))
        database.append("2\n")
        story.wait(30)
        story.expect(story.settle(story.a)?.problems.map(\.path), ["db", "f"])
        file.close()
        story.wait(3)
        story.expect(story.server.snapshot.tree, ["f": "the new content", "db": "1\n"])
        story.wait(35)
        story.expect(story.server.history(of: "db"), ["1\n", "1\n2\n"])
    }

    @Test func aBusyFileIsUploadedAtGrowingIntervals() {
        let story = Story()
        story.watch(story.a)
        for number in 0..<1000 {
            story.a.user.write("log", "line \(number)")
            story.wait(0.3)
        }
        story.wait(6)
        story.expect(story.server.history(of: "log").last, "line 999")
        story.check(story.server.history(of: "log").count < 25, "too many versions")
    }

    @Test(arguments: ["x.gz", "y"])
    func aDeletionWaitsForTheContentThatReplacesIt(name: String) {
        let story = Story(["x": "content", "y": "y", "z": "z"])
        story.server.quota = 0
        if name == "y" {
            story.a.user.move("x", to: "y")
        } else {
            story.a.user.write(name, "packed")
        }
        story.a.user.delete("x")
        story.a.user.delete("z")
        story.sync(story.a)
        story.expect(story.server.trash, ["z"])
        story.server.quota = .max
        story.converge(to: name == "y" ? ["y": "content"] : [name: "packed", "y": "y"])
    }

    @Test func aDownloadThatCannotFitDoesNotBegin() {
        let story = Story { $0.useSmallChunks() }
        story.a.user.write("large", String(repeating: "large ", count: 50))
        story.a.user.write("small", "small")
        story.b.disk.spareByteCount = 100
        story.sync(story.a, story.b)
        story.expect(story.b.status?.problems.map(\.path), ["large"])
        story.expect(story.server.sentByteCount, 5)
    }

    @Test func aStateThatCannotBeWrittenIsRetriedWithBackoff() {
        let story = Story { $0.useSmallChunks() }
        story.world.callCountMax = 2000
        story.watch(story.a)
        story.a.database.isFull = true
        story.a.user.write("large", String(repeating: "large ", count: 50))
        story.wait(100)
        story.a.database.isFull = false
        story.converge()
    }

    @Test(arguments: 0..<8)
    func aMovedFileAndItsSuccessorMaySwapNames(variant: Int) {
        let story = Story(["a": "a"])
        for _ in 0..<variant { story.sync(story.a) }
        story.a.user.move("a", to: "b")
        story.run(story.a, after: .pause)
        story.a.user.write("a", "new")
        story.a.user.swap("a", "b")
        story.expect(story.run(story.a, after: .resume)?.isUpToDate, true)
        story.converge(to: ["a": "a", "b": "new"])
    }

    @Test func afterARewindALocalChangeIsNotTakenForAnOldVersion() {
        let story = Story(["f": "first"])
        story.a.user.write("f", "second")
        story.sync(story.a, story.b)
        let backup = story.server.state
        story.b.user.write("lost", "lost")
        story.sync(story.b)
        story.b.user.write("f", "first")
        story.server.rewind(to: backup)
        story.sync(story.b)
        story.check(story.b.snapshot.tree.values.contains("first"), "the change is gone")
    }

    @Test func aWatchingDeviceForgetsASkippedItemThatIsGone() {
        let story = Story()
        story.a.user.makeFIFO("pipe")
        story.watch(story.a)
        story.a.user.delete("pipe")
        story.wait(3)
        story.expect(story.settle(story.a)?.skippedCount, 0)
    }

    @Test(arguments: [true, false])
    func aFileThatReplacesAnUnsyncedLinkKeepsTheServersLink(isSwapped: Bool) {
        let story = Story(["a": "a", "c": "c"])
        story.a.user.makeLink("b", to: "mine")
        story.b.user.makeLink("b", to: "theirs")
        story.sync(story.b)
        story.before("changes", on: story.a) {
            story.a.user.move("c", to: "b")
            if isSwapped { story.a.user.swap("b", "a") }
        }
        story.sync(story.a)
        story.converge()
        story.expect(story.server.snapshot.tree.values.sorted(), ["-> theirs", "a", "c"])
    }
}
