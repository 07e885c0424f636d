import Reconcile
import Sync
import SyncDevices
import Testing
import VirtualWorld
import World

@Suite struct WritingTests {
    /// About 12 KB, which makes about a hundred small chunks.
    static let large = "\0" + (0..<1000).map { ".line \($0 &* 7919 % 100_003)\n" }.joined()

    @Test(arguments: [true, false])
    func aFileWithAWriterIsNeitherReplacedNorDeleted(isDeleted: Bool) {
        let story = Story(["f": "1\n2\n3\n"])
        if isDeleted { story.a.user.delete("f") } else { story.a.user.write("f", "a\n2\n3\n") }
        let (file, changeCount) = (story.b.user.open("f"), story.b.changeCount)
        story.sync(story.a, story.b)
        story.expect(story.b.changeCount, changeCount)
        story.expect(story.b.status?.problems.map(\.path), ["f"])
        story.expect(story.b, has: ["f": "1\n2\n3\n"])
        file?.append("b\n")
        file?.close()
        story.converge(to: ["f": isDeleted ? "1\n2\n3\nb\n" : "a\n2\n3\nb\n"])
    }

    @Test func anEditJustBeforeTheExchangeIsMerged() {
        let story = Story(["f": "1\n2\n3\n"])
        story.a.user.write("f", "a\n2\n3\n")
        story.before("exchange", on: story.b) {
            story.b.user.write("f", "1\n2\nb\n", .keepsModificationTime)
        }
        story.converge(to: ["f": "a\n2\nb\n"])
    }

    @Test func aFileThatAppearsJustBeforeADownloadIsKept() {
        let story = Story()
        story.a.user.write("f", "a")
        story.before("rename .cairn", on: story.b) { story.b.user.write("f", "b") }
        story.converge()
        story.expect(story.a.snapshot.tree.values.sorted(), ["a", "b"])
    }

    @Test func aFileThatAppearsJustBeforeItsFolderIsRemovedIsKept() {
        let story = Story(["d/old": "old"])
        story.a.user.delete("d")
        story.before("removeFolder", on: story.b) { story.b.user.write("d/new", "new") }
        story.converge(to: ["d/new": "new"])
    }

    @Test func anEditThatKeepsSizeAndTimesWithinOneTickIsFound() {
        let story = Story { $0.disk.traits.timestampStep = .seconds(2) }
        story.wait(2.01 - Double(story.world.simulator.now.nanoseconds % 2_000_000_000) / 1e9)
        story.a.user.write("f", "1")
        story.sync(story.a)
        story.a.user.write("f", "2")
        story.wait(60)
        story.converge(to: ["f": "2"])
    }

    @Test func aRunWithoutChangesReadsNoFile() {
        let story = Story(["f": "f", "d/g": "g"])
        story.sync(story.a, story.b)
        let count = story.a.readCount + story.b.readCount
        story.sync(story.a, story.b)
        story.expect(story.a.readCount + story.b.readCount, count)
    }

    @Test func aMoveTransfersNothingAndKeepsTheInode() {
        let story = Story(["d/f": "f", "g": "g"])
        let inodes = ["d/f", "g"].map(story.b.inodeNumber)
        let byteCount = story.server.receivedByteCount + story.server.sentByteCount
        story.a.user.move("d", to: "e")
        story.a.user.move("g", to: "e/h")
        story.converge(to: ["e/f": "f", "e/h": "g"])
        story.expect(["e/f", "e/h"].map(story.b.inodeNumber), inodes)
        story.expect(story.server.receivedByteCount + story.server.sentByteCount, byteCount)
    }

    @Test func aCopyThatReplacesItsOriginalIsAMove() {
        let story = Story(["f": "content"])
        let id = story.server.id(at: "f")
        story.a.user.write("g", "content")
        story.a.user.delete("f")
        story.converge(to: ["g": "content"])
        story.expect(story.server.id(at: "g"), id)
    }

    @Test func aReusedInodeIsNoMove() {
        let story = Story(["private/f": "f"])
        let (id, inode) = (story.server.id(at: "private"), story.a.inodeNumber(of: "private"))
        story.a.user.delete("private")
        for number in 0..<9 { story.a.user.makeFolder("d\(number)") }
        story.check((0..<9).contains { story.a.inodeNumber(of: "d\($0)") == inode }, "not reused")
        story.converge()
        story.check((0..<9).allSatisfy { story.server.id(at: "d\($0)") != id }, "it was moved")
    }

    @Test func anInsertionTransfersFewChunksEachWay() {
        let story = Story(["f": Self.large]) { $0.useSmallChunks() }
        let (received, sent) = (story.server.receivedByteCount, story.server.sentByteCount)
        story.a.user.write("f", "x" + Self.large)
        story.converge(to: ["f": "x" + Self.large])
        story.check(story.server.receivedByteCount - received < 1200, "too much was uploaded")
        story.check(story.server.sentByteCount - sent < 1200, "too much was downloaded")
    }

    @Test func aPartialDownloadResumes() {
        let story = Story { $0.useSmallChunks() }
        story.a.user.write("f", Self.large)
        story.sync(story.a)
        story.b.beforeCall = { [unowned story] call in
            let offset = call.hasPrefix("write") ? Int(call.split(separator: " ").last!)! : 0
            if offset > Self.large.utf8.count / 2 { story.b.kill() }
        }
        story.expect(story.run(story.b), nil)
        story.b.beforeCall = nil
        let sent = story.server.sentByteCount
        story.converge(to: ["f": Self.large])
        story.check(story.server.sentByteCount - sent < Self.large.utf8.count * 2 / 3, "restarted")
    }

    @Test(arguments: ["beginUpload", "uploadChunk 3", "commit"])
    func aFileThatChangesDuringItsUploadArrivesWhole(call: String) {
        let story = Story { $0.useSmallChunks() }
        story.a.user.write("f", "1\(Self.large)1")
        story.before(call, on: story.a) { story.a.user.write("f", "2\(Self.large)2") }
        story.converge(to: ["f": "2\(Self.large)2"])
    }

    @Test func filesThatWereCutDifferentlyAreStillEqual() {
        let story = Story()
        story.a.useSmallChunks()
        for device in [story.a, story.b] { device.user.write("f", Self.large) }
        story.converge(to: ["f": Self.large])
    }

    @Test(arguments: ["d", "d/f"], [true, false])
    func anUnreadableItemIsNoDeletion(path: String, isDenied: Bool) {
        let story = Story(["d/f": "f"])
        story.a.user.write("d/f", "new")
        story.a.user.write("other", "o")
        let mode = story.a.snapshot[path]!.mode
        if isDenied { story.a.user.setMode(path, 0) } else { story.a.setUnreadable(path, true) }
        story.expect(story.run(story.a)?.problems.map(\.path), [path])
        story.expect(story.server.snapshot.tree, ["d/f": "f", "other": "o"])
        story.a.user.setMode(path, mode)
        story.a.setUnreadable(path, false)
        story.converge(to: ["d/f": "new", "other": "o"])
    }

    @Test func anEntryWithoutAStatusIsNoDeletion() {
        let story = Story(["d/f": "f", "d/e/g": "g"])
        story.a.user.setMode("d", 0o600)
        story.sync(story.a, story.a)
        story.expect(story.server.snapshot.tree, ["d/f": "f", "d/e/g": "g"])
        story.a.user.setMode("d", 0o755)
        story.converge(to: ["d/f": "f", "d/e/g": "g"])
    }

    @Test func aLargeBatchIsDurableBeforeItGetsItsNames() {
        let (story, files) = (Story(), StopTests.files(40))
        story.a.user.makeFolder("d")
        story.sync(story.a, story.b)
        for (path, text) in files.sorted(by: <) { story.a.user.write(path, text) }
        story.b.disk.survivalRate = 0.5
        story.before("rename .cairn", on: story.b) {
            story.before("sync", on: story.b) { story.b.cutPower() }
        }
        story.sync(story.a)
        story.expect(story.run(story.b), nil)
        story.converge(to: files)
    }

    @Test(arguments: [true, false])
    func aLargeBatchIsSyncedAtOnceOnlyIfThatReportsErrors(isReliable: Bool) {
        let (story, files) = (Story(), StopTests.files(40))
        story.b.disk.traits.hasReliableSyncAll = isReliable
        story.a.user.makeFolder("d")
        story.sync(story.a, story.b)
        for (path, text) in files.sorted(by: <) { story.a.user.write(path, text) }
        story.sync(story.a)
        var separateCount = 0
        story.b.beforeCall = { if $0.hasPrefix("sync .cairn/") { separateCount += 1 } }
        story.sync(story.b)
        story.b.beforeCall = nil
        story.expect(separateCount >= files.count, !isReliable)
        story.converge(to: files)
    }

    @Test func aFullDiskIsNoDeletion() {
        let story = Story(["f": "old"])
        story.a.user.write("f", "new")
        story.a.user.write("d/g", "g")
        story.b.disk.isFull = true
        story.sync(story.a, story.b, story.b)
        story.expect(story.b.status?.isUpToDate, false)
        story.expect(story.b, has: ["f": "old"])
        story.b.disk.isFull = false
        story.converge(to: ["f": "new", "d/g": "g"])
    }

    @Test func changesArriveInAReadOnlyFolder() {
        let story = Story(["d/f": "old", "d/gone": "g"])
        story.a.user.setMode("d", 0o555)
        story.converge()
        story.a.user.write("d/f", "new")
        story.a.user.write("d/e/n", "n")
        story.a.user.delete("d/gone")
        story.converge(to: ["d/f": "new", "d/e/n": "n"])
        story.expect(story.b.snapshot["d"]?.mode, 0o555)
    }

    @Test func anEditArrivesTogetherWithAModeThatWouldForbidIt() {
        let story = Story(["d/f": "old"])
        story.a.user.write("d/f", "new")
        story.a.user.setMode("d", 0o555)
        story.sync(story.a, story.b)
        story.expect(story.b.snapshot, story.a.snapshot)
    }

    @Test func aMoveThatTwoCrashesHaveLeftInDoubtDoesNotUndoADeletion() {
        let story = Story(["d/f": "f"])
        story.a.user.move("d/f", to: "d/g")
        story.sync(story.a)
        story.before("rename d/f", on: story.b) {
            story.before("sync", on: story.b) { story.b.kill() }
        }
        story.sync(story.b)
        story.b.user.move("d", to: "e")
        story.before("list e", on: story.b) { story.b.kill() }
        story.sync(story.b)
        story.a.user.delete("d/g")
        story.converge(to: ["e/": ""])
    }

    @Test func excludingRemovesOnlySyncedFilesAndOnlyHere() {
        let story = Story(["d/synced": "s", "d/edited": "old", "d/e/f": "f"])
        story.world.isExempt = { $0.hasPrefix("d") }
        story.b.user.write("d/edited", "new")
        story.run(story.b, after: .exclude(path: "d"))
        story.sync(story.a, story.b)
        story.expect(story.b.snapshot.tree["d/synced"], nil)
        story.expect(story.a.snapshot.count, 5)
        story.run(story.b, after: .include(path: "d"))
        story.world.isExempt = { _ in false }
        story.converge(to: ["d/synced": "s", "d/edited": "new", "d/e/f": "f"])
    }

    @Test func aPowerCutDuringAnExclusionDeletesNothingElsewhere() {
        for number in 1...1000 {
            let story = Story(["d/f": "f", "d/e/g": "g"])
            var count = 0
            story.b.beforeCall = { [unowned story] call in
                guard !InterruptionTests.reads.contains(where: call.hasPrefix) else { return }
                count += 1
                if count == number { story.b.cutPower() }
            }
            guard story.run(story.b, after: .exclude(path: "d")) == nil else { break }
            story.sync(story.b, story.a)
            story.run(story.b, after: .include(path: "d"))
            story.converge(to: ["d/f": "f", "d/e/g": "g"])
            if story.hasFailed { break }
        }
    }

    @Test(arguments: [Device.Job.dryRun, .inspect])
    func lookingChangesNothing(job: Device.Job) {
        let story = Story(["f": "old", "g": "g"])
        story.a.user.write("remote", "r")
        story.sync(story.a)
        story.b.user.write("f", "new")
        story.b.user.delete("g")
        story.b.network.isOffline = job == .inspect
        story.expect(
            story.run(story.b, job)?.pending.map { "\($0.action) \($0.path)" }.sorted(),
            ["deleteRemote g"] + (job == .dryRun ? ["download remote"] : []) + ["upload f"])
    }
}
