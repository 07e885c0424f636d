import Reconcile
import Sync
import SyncDevices
import Testing

@Suite struct NameTests {
    @Test func aDecomposedNameKeepsItsBytesAndSyncsComposed() {
        let story = Story(["e\u{301}/f": "old"])
        story.b.user.write("\u{e9}/f", "new")
        story.converge(to: ["\u{e9}/f": "new"])
        story.check(story.a.inodeNumber(of: "e\u{301}/f") != nil, "the name has changed")
    }

    @Test func ofTwoLocalNamesThatAreEqualInNFCOneBecomesACopy() {
        let story = Story(["\u{e9}": "first"])
        story.a.user.write("e\u{301}", "second")
        story.converge(to: ["\u{e9}": "first", copy("\u{e9}", of: "A"): "second"])
    }

    @Test func aNameThatDiffersOnlyInCaseIsReportedWhereCaseFolds() {
        let story = Story { $0.disk.traits.foldsCase = $0.name == "B" }
        story.a.user.write("readme", "lower")
        story.sync(story.a, story.b)
        story.a.user.write("README", "upper")
        story.sync(story.a, story.b, story.b, story.a)
        story.expect(story.b.status?.problems.map(\.path), ["README"])
        story.expect(story.b, has: ["readme": "lower"])
        story.expect(story.a, has: ["readme": "lower", "README": "upper"])
    }

    @Test func aChangeOfCaseArrivesWhereCaseFolds() {
        let story = Story(["readme": "text"]) { $0.disk.traits.foldsCase = $0.name == "B" }
        story.a.user.move("readme", to: "README")
        story.converge(to: ["README": "text"])
    }

    @Test func refusedNamesAreReportedAndLeftAlone() {
        let story = Story()
        story.a.user.write(rawName: [0x66, 0xff], "latin")
        story.a.user.write(String(repeating: "d/", count: 60) + "f", "deep")
        story.a.user.write("fine", "fine")
        let before = story.a.snapshot
        story.sync(story.a, story.b)
        story.expect(story.a.status?.problems.count, 2)
        story.expect(story.a.snapshot, before)
        story.expect(story.b.snapshot.tree["fine"], "fine")
    }

    @Test func aCopyOfTheLongestNameIsCut() {
        let name = String(repeating: "n", count: 251) + ".txt"
        let story = Story([name: "old"])
        story.a.user.write(name, "a")
        story.b.user.write(name, "b")
        story.converge()
        story.expect(story.a.snapshot.tree.values.sorted(), ["a", "b"])
    }

    @Test func everyKindOfItemSyncsExceptFIFOs() {
        let story = Story([".hidden": "h", "empty/": "", "nothing": "", "d/.cairn/f": "nested"])
        story.a.user.makeLink("link", to: "../outside")
        story.a.user.makeFIFO("fifo")
        story.a.user.setMode("empty", 0o700)
        story.converge(to: [
            ".hidden": "h", "empty/": "", "nothing": "", "d/.cairn/f": "nested",
            "link": "-> ../outside",
        ])
    }

    @Test(arguments: [true, false], [true, false])
    func anItemMayChangeItsKindOnTheServer(toLink: Bool, isEdited: Bool) throws {
        let story = Story()
        if toLink { story.a.user.write("f", "old") } else { story.a.user.makeLink("f", to: "old") }
        story.converge()
        story.world.expect("new")
        story.world.forgive("old")
        let id = try #require(story.server.id(at: "f"))
        story.server.replace(id, with: toLink ? .symlink : .file, text: "new")
        if isEdited { story.b.user.save("f", "edit") }
        story.converge()
        let expected = [toLink ? "-> new" : "new"] + (isEdited ? ["edit"] : [])
        story.expect(story.a.snapshot.tree.values.sorted(), expected.sorted())
    }

    @Test(arguments: [true, false])
    func aUserMayGiveAFileTheTemporaryNameOfAnother(isOnServer: Bool) throws {
        let story = Story(["d/": "", "e/": ""])
        story.a.user.swap("d", "e")
        var temporary: String?
        for device in [story.a, story.b] {
            device.beforeCall = { [unowned story] _ in
                let tree = isOnServer ? story.server.snapshot : story.b.snapshot
                temporary = temporary ?? tree.keys.first { $0.contains("(") }
            }
        }
        story.converge()
        let name = try #require(temporary)
        (isOnServer ? story.b : story.a).user.write(name, "mine")
        story.converge(to: ["d/": "", "e/": "", name: "mine"])
    }

    @Test(arguments: [0o755, 0o555] as [UInt16])
    func lockFilesStayLocalAndDoNotKeepADeletedFolder(mode: UInt16) {
        let story = Story(["d/f": "f", "d/.DS_Store": "store", "d/.~lock.f#": "lock"])
        story.expect(story.b, has: ["d/f": "f"])
        story.a.user.setMode("d", mode)
        story.sync(story.a, story.b)
        story.b.user.delete("d")
        story.world.forgive("store\nlock")
        story.converge(to: [:])
    }

    @Test(arguments: [".f.swp", "~$500 offer.txt", ".#f.1.2"])
    func bytesThatTheServerNeverHadOutlastTheirFolder(name: String) {
        let story = Story(["d/f": "f", "d/\(name)": "only here"])
        story.b.user.delete("d")
        story.sync(story.b, story.a)
        story.expect(story.a, has: ["d/\(name)": "only here"])
        story.expect(story.a.status?.skippedCount, 1)
    }

    @Test func theStatusNamesWhatIsSkipped() {
        let story = Story(["thesis.tex": "1"])
        story.a.user.makeFIFO("pipe")
        story.b.user.write(".cairnignore", "*.tex")
        story.sync(story.b, story.a)
        story.expect(
            story.a.status?.warnings,
            ["thesis.tex no longer syncs, because .cairnignore ignores it."])
        story.expect(story.a.status?.specialItems, ["pipe"])
        story.expect(story.a.status?.skippedCount, 2)
    }

    @Test func noPlaintextEntersAVault() {
        let vault = [
            "v/vault.cryptomator": "v", "v/d/AB/\(String(repeating: "C", count: 30))/x.c9r": "x",
        ]
        let story = Story(vault.merging(["mine": "mine"]) { $1 })
        story.a.user.write("v/diary.txt", "secret")
        story.a.user.move("mine", to: "v/mine")
        story.expect(story.run(story.a, after: .confirm)?.problems.map(\.path), ["v/diary.txt"])
        story.expect(story.server.snapshot.tree, vault.merging(["mine": "mine"]) { $1 })
    }

    @Test func aNewlyIgnoredItemStaysAsItIsOnBothSides() {
        let story = Story(["build/out": "old", "x.o": "object"])
        story.world.isExempt = { $0.hasPrefix("build") || $0.hasSuffix(".o") }
        story.a.user.write(".cairnignore", "build/\n*.o\n")
        story.converge()
        story.a.user.write("build/out", "new")
        story.a.user.delete("x.o")
        story.converge(to: [".cairnignore": "build/\n*.o\n", "build/out": "new"])
        story.expect(
            story.b, has: [".cairnignore": "build/\n*.o\n", "build/out": "old", "x.o": "object"])
        story.expect(story.server.snapshot, story.b.snapshot)
    }

    @Test func aDeletedFolderStaysWithItsIgnoredFilesAndIsNotUploaded() {
        let story = Story([".cairnignore": "*.o\n", "d/f": "f", "d/x.o": "object"])
        story.world.isExempt = { $0.hasPrefix("d") }
        story.b.user.delete("d")
        story.converge(to: [".cairnignore": "*.o\n", "d/x.o": "object"])
        story.expect(story.server.snapshot.tree, [".cairnignore": "*.o\n"])
    }

    @Test func aGitObjectThatWaitsForADeletionDoesNotBlockIt() {
        let story = Story([".git/objects/ab": "file"])
        story.a.user.delete(".git/objects/ab")
        story.a.user.write(".git/objects/ab/cd", "object")
        story.converge(to: [".git/objects/ab/cd": "object"])
    }

    @Test func gitObjectsTravelBeforeTheReferencesToThem() {
        let story = Story([".git/objects/": "", ".git/HEAD": "old"]) {
            $0.settings.batchCountMax = 2
        }
        story.a.user.write(".git/HEAD", "new")
        for number in 0..<5 { story.a.user.write(".git/objects/\(number)/o", "object \(number)") }
        for device in [story.a, story.b] {
            device.beforeCall = { [unowned story] _ in
                for tree in [story.server.snapshot.tree, story.b.snapshot.tree]
                where tree[".git/HEAD"] == "new" {
                    story.expect(tree.values.count { $0.hasPrefix("object") }, 5)
                }
            }
        }
        story.converge()
    }
}

@Suite struct HostileServerTests {
    @Test(arguments: [
        "..", ".", "", "a/b", "/etc", "nul\0", ".cairn", String(repeating: "n", count: 300),
    ])
    func anImpossibleNameIsNotWritten(name: String) {
        let story = Story(["f": "f"])
        story.world.expect("evil\n")
        story.server.plant(
            .file, named: "marker", in: story.server.plant(.folder, named: name), text: "evil\n")
        story.server.plant(.file, named: "fine", text: "evil\n")
        story.sync(story.a, story.a)
        story.expect(story.a, has: ["f": "f", "fine": "evil\n"])
        story.expect(story.a.engineFiles.count, 1)
        story.expect(story.a.status?.problems.isEmpty, false)
    }

    @Test(arguments: [SyncItem.Kind.symlink, .file])
    func nothingIsWrittenBelowASymbolicLinkOrAFile(kind: SyncItem.Kind) {
        let story = Story(["d/": ""])
        story.world.expect("d")
        let parent = story.server.plant(kind, named: "n", text: "d")
        story.sync(story.a)
        story.server.plant(.file, named: "child", in: parent, text: "d")
        story.sync(story.a)
        story.expect(story.a, has: ["d/": "", "n": kind == .file ? "d" : "-> d"])
    }

    @Test func aCycleOfFoldersDeletesNothing() throws {
        let story = Story(["p/q/f": "f"])
        story.server.move(try #require(story.server.id(at: "p")), into: story.server.id(at: "p/q")!)
        story.a.user.write("p/q/new", "new")
        story.sync(story.a)
        story.expect(story.a, has: ["p/q/f": "f", "p/q/new": "new"])
        story.expect(story.a.status?.isUpToDate, false)
    }

    @Test func twoItemsOfOneNameReplaceNothing() {
        let story = Story(["f": "f"])
        story.server.plant(.file, named: "f", text: "evil")
        story.sync(story.a)
        story.expect(story.a, has: ["f": "f"])
    }

    @Test func setuidIsNeverSet() {
        let story = Story()
        story.world.expect("evil")
        story.server.plant(.file, named: "f", text: "evil", mode: 0o6755)
        story.sync(story.a)
        story.check(story.a.snapshot["f"]?.mode ?? 0 <= 0o777, "the mode has special bits")
    }

    @Test(arguments: 0..<3, [true, false])
    func wrongBytesNeverGetAName(damage: Int, isLarge: Bool) {
        let story = Story(["f": "old", "text": "1\n2\n3\n"]) { $0.useSmallChunks() }
        story.a.user.write("f", isLarge ? WritingTests.large : "new")
        story.a.user.write("text", "a\n2\n3\n")
        story.b.user.write("text", "1\n2\nb\n")
        story.server.tamper = { [$0.map { $0 ^ 1 }, $0.dropLast(), $0 + [65]][damage] }
        story.sync(story.a, story.b)
        story.expect(story.b.snapshot.tree["f"], "old")
        story.expect(story.b.status?.isUpToDate, false)
        story.server.tamper = nil
        story.converge()
    }
}
