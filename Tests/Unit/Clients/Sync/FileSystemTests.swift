import Chunking
import Reconcile
import Sync
import SyncDevices
import Testing
import World

/// Stories about disks, mounts and copies that are less faithful than a local ext4 folder.
@Suite struct FileSystemTests {
    @Test(arguments: [true, false])
    func aLargeFileThatIsEditedAsItIsDisplacedSurvives(isDeleted: Bool) {
        let story = Story(["f": "1\n2\n3\n"]) { $0.settings.trustedByteCountMin = 1 }
        if isDeleted { story.a.user.delete("f") } else { story.a.user.write("f", "a\n2\n3\n") }
        story.before("exchange", "rename f", on: story.b) {
            story.b.user.write("f", "1\n2\nb\n", .keepsModificationTime)
        }
        story.converge(to: ["f": isDeleted ? "1\n2\nb\n" : "a\n2\nb\n"])
    }

    @Test(arguments: [true, false])
    func aWriterThatCannotBeDetectedLosesNothing(isWatching: Bool) {
        let story = Story(["f": "old\n", "g": "g"]) { $0.disk.traits.detectsWriters = false }
        let file = story.b.user.open("f")
        story.a.user.write("f", "new\n")
        story.a.user.delete("g")
        story.sync(story.a)
        if isWatching { story.watch(story.b) } else { story.sync(story.b) }
        story.wait(300)
        file?.append("late\n")
        file?.close()
        story.wait(3700)
        if isWatching { story.expect(story.b.engineFiles.count, 1) }
        story.converge(to: ["f": "new\n", copy("f", of: "B"): "old\nlate\n"])
    }

    @Test func aKeptFileWithTheCutsOfAnotherClientIsNoConflict() {
        func text(_ round: Int) -> String {
            (0..<100).map { "\($0 % 20 < round ? "edit" : "line") \($0 * 7919)\n" }.joined()
        }

        let story = Story(["f": text(0)]) {
            $0.disk.traits.detectsWriters = false
            if $0.name == "A" { $0.settings.chunkSizes = ChunkSizes(minimum: 64) }
        }
        for round in 1...3 {
            story.a.user.write("f", text(round))
            story.sync(story.a, story.b)
        }
        story.wait(3700)
        story.converge(to: ["f": text(3)])
    }

    @Test(arguments: [true, false])
    func anIncompleteCopyOfTheFolderDeletesNothing(withState: Bool) {
        let story = Story(["kept": "k", "d/skipped": "s"])
        var backup = story.b.backUp()
        backup.items["d/skipped"] = nil
        story.b.restore(backup, folder: true, state: withState)
        story.converge(to: ["kept": "k", "d/skipped": "s"])
    }

    @Test func aFileThatAMountHidesIsNotDeleted() {
        let story = Story(["f": "f"])
        story.b.setHiddenByMount("f", true)
        story.expect(story.run(story.b)?.problems.map(\.path), ["f"])
        story.expect(story.server.snapshot.tree, ["f": "f"])
        story.b.setHiddenByMount("f", false)
        story.converge(to: ["f": "f"])
    }

    @Test func aDiskWithoutModesOrExactTimesChangesNeitherElsewhere() {
        let story = Story { if $0.name == "B" { $0.disk.traits.fixedMode = 0o777 } }
        story.wait(0.5)
        for name in ["d/kept", "d/moved", "d/saved", "d/updated"] {
            story.a.user.write(name, name)
            story.a.user.setMode(name, 0o600)
        }
        story.a.user.setMode("d", 0o700)
        story.sync(story.a, story.b)
        story.wait(10)
        story.a.user.write("d/updated", "new")
        let before = story.a.snapshot
        story.b.user.move("d/moved", to: "moved")
        story.b.user.save("d/saved", "edit")
        story.b.user.write("created", "c")
        story.sync(story.a, story.b, story.b, story.a)
        let after = story.a.snapshot
        for path in ["d", "d/kept", "d/updated"] { story.expect(after[path], before[path]) }
        story.expect(after["moved"], before["d/moved"])
        story.expect([after["d/saved"]?.mode, after["created"]?.mode], [0o600, 0o644])
        story.expect(story.b.snapshot.tree, after.tree)
        story.expect(story.b.status?.isUpToDate, true)
        story.b.database.erase()
        story.sync(story.b, story.b, story.a)
        story.expect(story.a.snapshot, after)
    }

    @Test func anOpenSwapFileKeepsItsDeletedFolder() {
        let story = Story(["d/f": "f", "d/.f.swp": "unsaved"])
        _ = story.a.user.open("d/.f.swp")
        story.b.user.delete("d")
        story.sync(story.b, story.a)
        story.expect(story.a, has: ["d/.f.swp": "unsaved"])
    }

    @Test func namesThatAreEqualInNFCAreToldApartInAReadOnlyFolder() {
        let story = Story(["d/\u{e9}": "first"])
        story.a.user.setMode("d", 0o555)
        story.a.user.write("d/e\u{301}", "second")
        story.converge(to: ["d/\u{e9}": "first", copy("d/\u{e9}", of: "A"): "second"])
        story.expect(story.a.snapshot["d"]?.mode, 0o555)
    }
}
