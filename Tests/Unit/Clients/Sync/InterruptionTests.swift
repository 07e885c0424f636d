import Sync
import SyncDevices
import Testing

/// Each test plays a story once for every call that B's engine makes, and interferes at that call.
/// It leaves out the calls at which interfering is the same as at the next call.
@Suite struct InterruptionTests {
    static let stories = Conflict.all.filter(\.isKey)

    /// A crash can't tell these calls from the next one, because they change nothing.
    static let reads = [
        "status", "fstat", "list", "open ", "read", "hasWriter", "load", "takeEvents",
    ]

    /// Whether a call neither sees nor changes a user's item.
    static func isPrivate(_ call: String) -> Bool {
        call.hasSuffix(".cairn/marker") || call.hasSuffix(".cairn") || call == "status "
            || ["store", "load", "read .cairn/marker", "write .cairn/", "sync"].contains(
                where: call.hasPrefix)
    }

    @Test(arguments: stories)
    func aKillChangesNoOutcome(_ conflict: Conflict) {
        atEveryCall(of: conflict, { $0.b.kill() }) { $0.converge(to: conflict.outcome) }
    }

    @Test(arguments: stories)
    func aPowerCutChangesNoOutcome(_ conflict: Conflict) {
        atEveryCall(of: conflict, { $0.b.cutPower() }) { $0.converge(to: conflict.outcome) }
    }

    @Test(arguments: stories)
    func aPowerCutThatSparesSomeWritesChangesNoOutcomeWithoutExchange(_ conflict: Conflict) {
        atEveryCall(of: conflict, canExchange: false) {
            $0.b.disk.survivalRate = 0.5
            $0.b.cutPower()
        } then: {
            $0.converge(to: conflict.outcome)
        }
    }

    @Test(arguments: stories)
    func editsAfterAKillSurviveAlsoOnceTheCommitKeyHasExpired(_ conflict: Conflict) {
        atEveryCall(of: conflict, { $0.b.kill() }) {
            editEveryFile(on: $0.b)
            $0.wait(2 * 86400)
            $0.converge()
        }
    }

    @Test(arguments: stories, [true, false])
    func editsDuringARunSurvive(_ conflict: Conflict, canExchange: Bool) {
        atEveryCall(
            of: conflict, canExchange: canExchange, isCrash: false, { editEveryFile(on: $0.b) }
        ) {
            $0.converge()
        }
    }

    @Test(arguments: stories)
    func writesThroughFilesThatWereOpenedDuringARunSurvive(_ conflict: Conflict) {
        var files: [User.OpenFile] = []
        atEveryCall(of: conflict, isCrash: false) { story in
            files = story.b.snapshot.keys.sorted().compactMap(story.b.user.open)
        } then: { story in
            for (number, file) in files.enumerated() {
                file.append("\nlate \(number)\n")
                file.close()
            }
            story.converge()
        }
    }

    @Test(arguments: [true, false])
    func aFileThatIsChangedAgainAfterAKillMakesNoCopy(isKeyExpired: Bool) {
        let upload = Conflict(
            "", from: ["f": "1", "g": "g"], a: { _ in },
            b: {
                $0.write("f", "2")
                $0.write("new", "3")
                $0.write("brief", "4")
            }, gives: [:])
        atEveryCall(of: upload, { $0.b.kill() }) {
            $0.b.user.write("f", "5")
            $0.b.user.move("new", to: "moved")
            $0.b.user.delete("brief")
            if isKeyExpired { $0.wait(2 * 86400) }
            $0.converge(to: ["f": "5", "g": "g", "moved": "3"])
        }
    }

    @Test func aMoveThatIsUndoneAfterAKillStaysUndone() {
        let move = Conflict(
            "", from: ["f": "f"], a: { _ in }, b: { $0.move("f", to: "g") }, gives: [:])
        atEveryCall(of: move, { $0.b.kill() }) {
            $0.b.user.move("g", to: "f")
            $0.converge(to: ["f": "f"])
        }
    }

    @Test(arguments: [true, false])
    func aWriteInTheMiddleOfAnyReadTearsNoVersion(isLarge: Bool) {
        let (old, new) = (Self.binary("1", isLarge: isLarge), Self.binary("2", isLarge: isLarge))
        // The server has the old chunks, so it doesn't ask for them and can't notice a mixture.
        let preparation = Preparation { story in
            story.b.useSmallChunks()
            story.b.user.write("f", old)
            story.sync(story.b)
            story.b.user.touch("f")
            story.b.user.write("g", old + "g")
            story.wait(3)
            story.b.splitsReads = true
        }
        atEveryCall(of: Self.nothing, isCrash: false, after: preparation) {
            $0.b.user.write("f", new)
            $0.b.user.write("g", new + "g")
        } then: {
            $0.converge(to: ["f": new, "g": new + "g"])
        }
    }

    /// Local chunks are copied first, so the partial file has holes.
    @Test(arguments: [0.5, 1])
    func aPowerCutDuringALargeDownloadLeavesNoWrongChunk(survivalRate: Double) {
        let text = Self.binary("2", isLarge: true)
        let preparation = Preparation { story in
            for device in [story.a, story.b] { device.useSmallChunks() }
            story.a.user.write("f", Self.binary("1", isLarge: true))
            story.sync(story.a, story.b)
            story.a.user.write("f", text)
            story.sync(story.a)
            story.b.disk.survivalRate = survivalRate
        }
        atEveryCall(of: Self.nothing, after: preparation, { $0.b.cutPower() }) {
            $0.converge(to: ["f": text])
        }
    }

    @Test func aFileThatChangesWhileItsChunksAreReusedSpoilsNoDownload() {
        let old = Self.binary("1", isLarge: true)
        let preparation = Preparation { story in
            for device in [story.a, story.b] { device.useSmallChunks() }
            story.a.user.write("f", old)
            story.sync(story.a, story.b)
            story.a.user.write("twin", old)
            story.sync(story.a)
        }
        atEveryCall(of: Self.nothing, isCrash: false, after: preparation) {
            $0.b.user.write("f", old.uppercased())
        } then: {
            $0.converge()
        }
    }

    @Test func aKillKeepsTheNewModeOfAReadOnlyFolder() {
        let change = Conflict("", from: ["d/f": "1"], a: { _ in }, b: { _ in }, gives: [:])
        let preparation = Preparation { story in
            story.a.user.setMode("d", 0o555)
            story.sync(story.a, story.b)
            story.a.user.write("d/f", "2")
            story.a.user.setMode("d", 0o755)
            story.sync(story.a)
        }
        atEveryCall(of: change, after: preparation, { $0.b.kill() }) {
            $0.converge(to: ["d/f": "2"])
            $0.expect($0.a.snapshot["d"]?.mode, 0o755)
        }
    }

    private static let nothing = Conflict("", from: [:], a: { _ in }, b: { _ in }, gives: [:])

    /// A content with `mark` at both ends. A large one has several small chunks.
    private static func binary(_ mark: String, isLarge: Bool) -> String {
        "\0\(mark)\n\(isLarge ? WritingTests.large.prefix(400) : "")\n\(mark)"
    }

    private struct Preparation {
        var run: (Story) -> Void = { _ in }
    }

    private func editEveryFile(on device: Device) {
        for (path, entry) in device.snapshot.sorted(by: { $0.key < $1.key }) {
            device.user.write(path, bytes: entry.bytes + "\nedit of \(path)\n".utf8)
        }
    }

    private func atEveryCall(
        of conflict: Conflict, canExchange: Bool = true, isCrash: Bool = true,
        after preparation: Preparation = Preparation(),
        _ interfere: @escaping (Story) -> Void,
        then finish: (Story) -> Void
    ) {
        for number in 1...2000 {
            let story = conflict.begin { $0.disk.traits.canExchange = canExchange }
            preparation.run(story)
            var count = 0
            story.b.beforeCall = { [unowned story] call in
                if isCrash ? Self.reads.contains(where: call.hasPrefix) : Self.isPrivate(call) {
                    return
                }
                count += 1
                guard count == number else { return }
                story.variant = "At call \(number), \(call):"
                story.b.note("is about to call \(call)")
                interfere(story)
            }
            story.sync(story.b)
            story.b.beforeCall = nil
            guard count >= number else { return #expect(number > 5) }
            finish(story)
            if story.hasFailed { return }
        }
        Issue.record("the run doesn't end")
    }
}
