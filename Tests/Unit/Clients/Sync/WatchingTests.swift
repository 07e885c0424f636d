import Reconcile
import Sync
import SyncDevices
import Testing

@Suite struct WatchingTests {
    @Test func aSaveArrivesWithinASecond() {
        let story = Story(["d/f": "old"])
        story.watch(story.a, story.b)
        story.a.user.save("d/f", "new")
        story.a.user.write("n/e/w", "w")
        story.wait(0.5)
        story.expect(story.b, has: ["d/f": "new", "n/e/w": "w"])
    }

    @Test func aFileThatKeepsChangingIsUploadedWithinSeconds() {
        let story = Story(["log": "0"])
        story.watch(story.a)
        for number in 1...120 {
            story.a.user.write("log", "\(number)")
            story.wait(0.05)
        }
        story.expect(story.server.history(of: "log").count, 2)
    }

    @Test func aDeletionWaitsForItsReplacement() {
        let story = Story(["f": "old"])
        story.watch(story.a)
        story.a.user.delete("f")
        story.wait(0.7)
        story.a.user.write("f", "new")
        story.wait(3)
        story.expect(story.server.history(of: "f"), ["old", "new"])
        story.expect(story.server.trash, [])
    }

    @Test func aFileThatAppearsBeforeItsFolderIsWatchedIsFound() {
        let story = Story()
        story.watch(story.a)
        story.before("watch d", on: story.a) { story.a.user.write("d/f", "f") }
        story.a.user.makeFolder("d")
        story.wait(3)
        story.expect(story.server.snapshot.tree, ["d/f": "f"])
    }

    @Test func aDownloadedFolderIsWatched() {
        let story = Story()
        story.watch(story.a, story.b)
        story.a.user.makeFolder("d/e")
        story.wait(3)
        story.b.user.write("d/e/f", "f")
        story.wait(3)
        story.expect(story.a, has: ["d/e/f": "f"])
    }

    @Test(arguments: [true, false])
    func aWriteWithoutEventIsFoundAfterAnOverflowOrAnHour(overflows: Bool) {
        let story = Story(["d/f": "old"])
        story.watch(story.a)
        story.a.user.write("d/f", "new", .sendsNoEvent)
        if overflows { story.a.disk.overflow() }
        story.wait(overflows ? 3 : 3700)
        story.expect(story.server.snapshot.tree, ["d/f": "new"])
    }

    @Test func foldersBeyondTheLimitOfWatchesArePolled() {
        let story = Story(["d/e/f": "old"]) { $0.disk.traits.watchCountMax = 1 }
        story.watch(story.a)
        story.a.user.write("d/e/f", "new")
        story.wait(120)
        story.expect(story.server.snapshot.tree, ["d/e/f": "new"])
        let words = story.settle(story.a)?.warnings.flatMap { $0.split(separator: " ") } ?? []
        story.check(words.contains { $0.hasPrefix("fs.inotify.max_user_watches") }, "no advice")
    }

    @Test func anIdleDeviceMakesAboutOneRequestAMinute() {
        let story = Story(["f": "f"])
        story.watch(story.a)
        let count = story.a.requestCount
        story.wait(1200)
        story.check(story.a.requestCount - count <= 24, "\(story.a.requestCount - count) requests")
    }

    @Test func anOfflineDeviceBacksOffAndThenCatchesUp() {
        let story = Story(["f": "old"])
        story.watch(story.a, story.b)
        story.a.network.isOffline = true
        story.a.user.write("f", "new")
        let count = story.a.requestCount
        story.wait(1200)
        story.check(story.a.requestCount - count < 200, "\(story.a.requestCount - count) requests")
        story.a.network.isOffline = false
        story.wait(120)
        story.expect(story.b, has: ["f": "new"])
    }

    @Test func aPausedDeviceChangesNothingEvenAfterARestart() {
        let story = Story(["f": "old"])
        story.watch(story.a)
        story.settle(story.a, after: .pause)
        story.a.user.write("f", "new")
        story.wait(10)
        story.a.cutPower()
        story.watch(story.a)
        story.expect(story.server.snapshot.tree, ["f": "old"])
        story.settle(story.a, after: .resume)
        story.expect(story.server.snapshot.tree, ["f": "new"])
    }

    @Test func stoppingDoesNotWaitForTheLongPoll() {
        let story = Story()
        story.watch(story.a)
        story.a.stop()
        story.wait(1)
        story.expect(story.a.isRunning, false)
    }
}
