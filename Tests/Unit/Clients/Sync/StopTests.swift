import Reconcile
import Sync
import SyncDevices
import Testing

@Suite struct StopTests {
    static func files(_ count: Int, in folder: String = "d") -> Story.Tree {
        Story.Tree(uniqueKeysWithValues: (0..<count).map { ("\(folder)/\($0)", "\(folder) \($0)") })
    }

    @Test(arguments: [true, false])
    func anUnmountedDiskStopsUntilItIsBack(isWatching: Bool) {
        let story = Story(["f": "f"])
        if isWatching { story.watch(story.b) }
        story.b.disk.unmount()
        story.a.user.write("g", "g")
        story.sync(story.a)
        let status = isWatching ? story.settle(story.b) : story.run(story.b)
        story.expect(status?.state, .stopped(.folderMissing))
        story.expect(story.b, has: [:])
        story.expect(story.b.engineFiles, [])
        story.b.disk.mount()
        if isWatching { story.wait(400) } else { story.sync(story.b) }
        story.expect(story.b, has: ["f": "f", "g": "g"])
        story.converge()
    }

    @Test func aDiskThatIsUnmountedAtAnyCallDeletesNothing() {
        for number in 1...1000 {
            let story = Story(["f": "f", "d/g": "g"])
            var count = 0
            story.b.beforeCall = { [unowned story] _ in
                count += 1
                if count == number { story.b.disk.unmount() }
            }
            story.sync(story.b)
            story.b.beforeCall = nil
            story.b.disk.mount()
            story.converge(to: ["f": "f", "d/g": "g"])
            if count < number || story.hasFailed { break }
        }
    }

    @Test(arguments: [ServerError.Kind.folderGone, .unauthenticated])
    func localFilesStayWhenTheRemoteFolderIsOutOfReach(kind: ServerError.Kind) {
        let story = Story(["f": "f"])
        story.server.refusal = kind
        story.a.user.write("g", "g")
        story.expect(
            story.run(story.a)?.state,
            .stopped(kind == .folderGone ? .remoteFolderGone : .unauthenticated))
        story.server.refusal = nil
        story.converge(to: ["f": "f", "g": "g"])
    }

    @Test(arguments: [SyncCommand.confirm, .rejoin])
    func aMassDeletionWaitsForTheUser(command: SyncCommand) {
        let story = Story(Self.files(50))
        story.a.user.delete("d")
        story.a.user.write("new", "new")
        story.sync(story.a, story.a)
        story.expect(
            story.a.status?.state, .stopped(.massDeletion(deletedCount: 50, totalCount: 50)))
        story.expect(story.server.snapshot.tree, Self.files(50))
        story.run(story.a, after: command)
        story.converge(
            to: (command == .confirm ? [:] : Self.files(50)).merging(["new": "new"]) { $1 })
    }

    @Test func aConfirmationCoversOnlyOneMassDeletion() {
        let story = Story(Self.files(60).merging(Self.files(50, in: "e")) { $1 })
        story.a.user.delete("d")
        story.sync(story.a)
        story.run(story.a, after: .confirm)
        story.a.user.delete("e")
        story.sync(story.a)
        story.expect(story.server.snapshot.tree, Self.files(50, in: "e"))
    }

    @Test func aConfirmationDoesNotCoverDeletionsThatFollowBeforeItIsCarriedOut() {
        let story = Story(Self.files(60).merging(Self.files(60, in: "e")) { $1 }) {
            $0.settings.massDeletionCountMin = 10
        }
        story.a.user.delete("d")
        story.a.user.delete("e/0")
        story.sync(story.a)
        story.a.network.isOffline = true
        story.run(story.a, after: .confirm)
        story.a.network.isOffline = false
        story.a.user.delete("e")
        story.sync(story.a)
        story.expect(story.server.snapshot.tree["e/1"], "e 1")
    }

    @Test func largeFilesThatWereCopiedAndDeletedAreNoMassDeletion() {
        let texts = (0..<4).map { "\($0)\(WritingTests.large.prefix(200))" }
        let story = Story(Story.Tree(uniqueKeysWithValues: zip(["0", "1", "2", "3"], texts))) {
            $0.useSmallChunks()
            $0.settings.massDeletionCountMin = 2
            // Hashing waits for the next tick, so the first plan doesn't know the copies' contents.
            $0.disk.traits.timestampStep = .seconds(2)
        }
        for (number, text) in texts.enumerated() { story.a.user.write("d/\(number)", text) }
        for number in texts.indices { story.a.user.delete("\(number)") }
        story.expect(story.run(story.a)?.isUpToDate, true)
        story.expect(story.server.trash, [])
    }

    @Test func aSlowMassDeletionStopsAWatchingDevice() {
        let story = Story(Self.files(80))
        story.watch(story.a)
        for number in 0..<80 {
            story.a.user.delete("d/\(number)")
            story.wait(3)
        }
        story.expect(story.server.snapshot.tree.count, 31)
    }

    @Test func aMassDeletionThatTakesSecondsIsStoppedBeforeAnyOfItIsSent() {
        let story = Story(Self.files(200)) { $0.settings.massDeletionCountMin = 10 }
        story.watch(story.a)
        for number in 0..<200 {
            story.a.user.delete("d/\(number)")
            story.wait(0.03)
        }
        story.wait(5)
        story.expect(story.server.snapshot.tree.count, 200)
    }

    @Test func ignoredFilesDoNotHideAMassDeletion() {
        let story = Story(Self.files(50).merging(Self.files(60, in: "build")) { $1 })
        story.a.user.write(".cairnignore", "build/\n")
        story.sync(story.a)
        story.a.user.delete("d")
        story.expect(
            story.run(story.a)?.state, .stopped(.massDeletion(deletedCount: 50, totalCount: 51)))
    }

    @Test func fewDeletionsMovesAndGitAreNoMassDeletion() {
        for (tree, path) in [
            (Self.files(49), "d"), (Self.files(50).merging(Self.files(50, in: "e")) { $1 }, "d"),
            (Self.files(60, in: ".git"), ".git"),
        ] {
            let story = Story(tree)
            story.a.user.delete(path)
            story.converge(to: tree.filter { !$0.key.hasPrefix(path) })
        }
        let story = Story(Self.files(60))
        for number in 0..<60 { story.a.user.move("d/\(number)", to: "e/\(number)") }
        story.a.user.delete("d")
        story.converge()
    }

    @Test(arguments: [true, false])
    func withoutItsStateADeviceRejoinsAndDeletesNothing(isDamaged: Bool) {
        let story = Story(["same": "s", "behind": "1", "edited": "e", "here": "h", "there": "t"])
        story.a.user.write("behind", "2")
        story.a.user.delete("there")
        story.sync(story.a)
        story.b.user.write("edited", "mine")
        story.b.user.delete("here")
        if isDamaged { story.b.database.isDamaged = true } else { story.b.database.erase() }
        story.expect(story.run(story.b)?.problems.map(\.path), ["there"])
        story.expect(story.server.snapshot["there"], nil)
        story.run(story.b, after: .confirm)
        story.converge(to: [
            "same": "s", "behind": "2", "edited": "mine", copy("edited", of: "A"): "e", "here": "h",
            "there": "t",
        ])
    }

    @Test(arguments: [(true, false), (false, true), (true, true)], [true, false])
    func aRestoredDeviceUndoesNothing(parts: (folder: Bool, state: Bool), isWatching: Bool) {
        let story = Story(["f": "1"])
        if isWatching { story.watch(story.b) }
        let backup = story.b.backUp()
        story.b.user.write("f", "2")
        story.b.user.write("new", "new")
        if isWatching { story.wait(3) } else { story.sync(story.b) }
        story.b.restore(backup, folder: parts.folder, state: parts.state)
        story.converge(to: ["f": "2", "new": "new"])
    }

    @Test func aRewoundServerGetsBackWhatItLost() {
        let story = Story(["f": "1", "both": "old"])
        let backup = story.server.state
        story.a.user.write("f", "2")
        story.a.user.write("lost", "lost")
        story.converge()
        story.server.rewind(to: backup)
        story.world.expect("other")
        story.server.plant(.file, named: "reuses the id", text: "other")
        story.converge(to: ["f": "2", "both": "old", "lost": "lost", "reuses the id": "other"])
    }

    @Test func aCommitThatIsLostBeforeTheFeedShowsItIsSentAgain() {
        let story = Story(["f": "1"])
        let backup = story.server.state
        story.a.user.write("lost", "lost")
        story.before("commit", on: story.a) {
            story.before("changes", on: story.a) { story.a.kill() }
        }
        story.sync(story.a)
        story.server.rewind(to: backup, keepsCursors: true)
        story.converge(to: ["f": "1", "lost": "lost"])
    }

    @Test func aVersionThatWasSavedAfterARewindIsKept() {
        let story = Story(["f": "1"])
        let backup = story.server.state
        story.b.user.write("f", "before")
        story.sync(story.b)
        story.server.rewind(to: backup)
        story.wait(5)
        story.a.user.write("f", "after")
        story.converge()
        story.expect(story.a.snapshot.tree["f"], "after")
    }

    @Test func aVersionThatWasSavedUnderAWrongClockIsKept() {
        let story = Story(["f": "1", "g": "1"])
        let backup = story.server.state
        story.wait(60)
        story.b.user.write("f", "lost")
        story.b.user.write("g", "lost too")
        story.sync(story.b)
        story.server.rewind(to: backup)
        story.server.clockLag = .seconds(40)
        story.wait(5)
        story.a.user.write("f", "after")
        story.sync(story.a, story.b)
        story.converge(to: ["f": "after", copy("f", of: "B"): "lost", "g": "lost too"])
    }

    @Test func workThatIsRepeatedAfterARewindIsNotTakenForTheLostWork() throws {
        let story = Story(["f": "1", "g": "g"])
        let (backup, file) = (story.server.state, try #require(story.server.id(at: "g")))
        story.b.user.write("f", "lost")
        story.sync(story.b)
        story.server.move(file, into: ModelServer.root, as: "h")
        story.sync(story.b)
        story.server.rewind(to: backup)
        story.wait(5)
        story.a.user.write("f", "after")
        story.sync(story.a)
        story.server.move(file, into: ModelServer.root, as: "h")
        story.sync(story.b)
        story.converge()
        story.expect(story.server.snapshot.tree["f"], "after")
    }

    @Test func anOldContentThatIsSavedAgainAfterARewindIsKept() {
        let story = Story(["f": "1"])
        story.b.user.write("f", "2")
        story.converge()
        let backup = story.server.state
        story.b.user.write("f", "3")
        story.sync(story.b)
        story.server.rewind(to: backup)
        story.sync(story.a)
        story.wait(5)
        story.a.user.write("f", "1")
        story.sync(story.a, story.b)
        story.converge(to: ["f": "1", copy("f", of: "B"): "3"])
    }

    @Test func aRestoredFileThatADeviceNeverSawIsNotReplacedByItsNamesake() {
        let story = Story(["first": "1"])
        story.a.user.write("f", "theirs")
        story.sync(story.a)
        story.wait(5)
        story.a.user.write("g", "g")
        story.sync(story.a)
        let backup = story.server.state
        story.a.user.delete("f")
        story.sync(story.a, story.b)
        story.b.user.write("f", "mine")
        story.sync(story.b)
        story.server.rewind(to: backup)
        story.sync(story.b)
        story.expect(story.server.snapshot.tree.values.sorted(), ["1", "g", "mine", "theirs"])
    }

    @Test func aRewindToAVersionThatADeviceHasSkippedMakesNoCopy() {
        let story = Story(["f": "1"])
        story.a.user.write("f", "2")
        story.sync(story.a)
        story.wait(5)
        story.a.user.write("g", "g")
        story.sync(story.a)
        let backup = story.server.state
        story.a.user.write("f", "3")
        story.sync(story.a, story.b)
        story.server.rewind(to: backup)
        story.sync(story.b)
        story.converge(to: ["f": "3", "g": "g"])
    }

    @Test func aDeviceThatIsBehindDoesNotOverwriteWhatASecondRestoreBringsBack() {
        let story = Story(["f": "1"])
        let older = story.server.state
        story.b.user.write("f", "2")
        story.sync(story.b)
        let newer = story.server.state
        story.server.rewind(to: older)
        story.wait(5)
        story.a.user.write("g", "g")
        story.sync(story.a)
        story.server.rewind(to: newer)
        story.converge()
        story.expect(story.a.snapshot.tree["f"], "2")
    }

    @Test func aRewindAfterAnInterruptedResyncDeletesNothing() {
        let story = Story(["f": "f"])
        let backup = story.server.state
        story.b.user.write("new", "new")
        story.sync(story.b)
        story.a.user.write("other", "o")
        story.sync(story.a)
        story.server.truncateFeed()
        story.before("tree", on: story.b) { story.b.network.isOffline = true }
        story.sync(story.b)
        story.expect(story.b.status?.isUpToDate, false)
        story.server.rewind(to: backup)
        story.b.network.isOffline = false
        story.sync(story.b)
        story.expect(story.b, has: ["f": "f", "new": "new"])
        story.converge()
    }

    @Test func aRewindDoesNotOverwriteAVersionThatADeviceHadNotDownloadedYet() {
        let story = Story(["f": "1"])
        story.a.user.write("f", "2")
        let file = story.b.user.open("f")
        story.sync(story.a, story.b)
        story.server.rewind(to: story.server.state)
        file?.close()
        story.converge(to: ["f": "2"])
    }

    @Test func aRejoinKeepsAnEditThatIsOlderThanTheRemoteVersion() {
        let story = Story(["f": "1"])
        story.b.user.write("f", "b")
        story.wait(3)
        story.a.user.write("f", "a")
        story.b.database.erase()
        story.converge(to: ["f": "a", copy("f", of: "B"): "b"])
    }

    @Test func afterAResyncDeletionsAndEditsStillApply() {
        let story = Story(["there": "t", "here": "h", "f": "old"])
        story.a.user.delete("there")
        story.sync(story.a)
        story.b.user.delete("here")
        story.b.user.write("f", "new")
        story.server.truncateFeed()
        story.converge(to: ["f": "new"])
    }

    @Test func aFolderThatLeavesAndEntersTakesItsContentsAlong() throws {
        let story = Story(["d/e/f": "f"])
        let id = try #require(story.server.id(at: "d"))
        story.server.move(id, into: ModelServer.outside)
        story.sync(story.a)
        story.expect(story.a, has: [:])
        story.server.move(id, into: ModelServer.root)
        story.converge(to: ["d/e/f": "f"])
    }
}
