internal import Reconcile
import Sync
import SyncDevices
import Testing
import World

/// A is the owner's device, and B that of a colleague.
@Suite struct PeopleTests {
    private static let tree = ["videos/v": "video", "notes": "notes", "plan": "plan"]

    @Test(arguments: [true, false])
    func aViewersChangesAreNotSentWhenRightsArrive(isWatching: Bool) {
        let story = Story(Self.tree)
        story.server.setRole(.viewer, of: story.b)
        story.sync(story.b)
        if isWatching { story.watch(story.b) }
        story.b.user.delete("videos")
        story.b.user.write("notes", "scribble")
        story.b.user.move("plan", to: "renamed")
        story.b.user.write("new", "new")
        story.a.user.write("plan", "plan 2")
        story.sync(story.a)
        let status = isWatching ? story.settle(story.b) : story.run(story.b)
        story.expect(status?.problems.map(\.path), ["new", copy("notes", of: "B")])
        story.b.kill()
        story.server.setRole(nil, of: story.b)
        story.sync(story.b)
        let shared = Self.tree.merging(["plan": "plan 2"]) { $1 }
        story.expect(story.server.snapshot.tree, shared)
        story.expect(
            story.b, has: shared.merging(["new": "new", copy("notes", of: "B"): "scribble"]) { $1 })
        story.world.forgive("scribble")
        story.run(story.b, after: .upload(path: "new"), .revert(path: copy("notes", of: "B")))
        story.converge(to: shared.merging(["new": "new"]) { $1 })
    }

    @Test func aViewersDeletionIsUndoneEvenIfRightsArriveBeforeTheNextRun() {
        let story = Story(Self.tree)
        story.server.setRole(.viewer, of: story.b)
        story.sync(story.b)
        story.b.user.delete("videos")
        story.b.user.move("plan", to: "renamed")
        story.server.setRole(nil, of: story.b)
        story.converge(to: Self.tree)
    }

    @Test func aHeldItemMakesWayForTheOwnersItemOfThatName() {
        let story = Story(Self.tree)
        story.server.setRole(.viewer, of: story.b)
        story.b.user.write("new", "mine")
        story.sync(story.b)
        story.a.user.write("new", "theirs")
        story.sync(story.a, story.b)
        story.expect(
            story.b, has: Self.tree.merging(["new": "theirs", copy("new", of: "B"): "mine"]) { $1 })
    }

    @Test func revertDiscardsEveryLocalChangeBelowAPath() {
        let story = Story(["d/a": "a", "d/b": "b", "d/c": "c", "e": "e"]) { $0.useSmallChunks() }
        let long = String(repeating: "long ", count: 40)
        story.b.user.delete("d/a")
        story.b.user.write("d/b", long)
        story.b.user.move("d/c", to: "d/f/c")
        story.b.user.write("e", "kept")
        story.world.forgive(long)
        story.run(story.b, after: .revert(path: "d"))
        story.converge(to: ["d/a": "a", "d/b": "b", "d/c": "c", "e": "kept"])
    }

    @Test func revertKeepsTheEditsOfWhatHasLeftThePath() {
        let story = Story(["d/e/f": "f", "g/": ""])
        story.b.user.move("d/e", to: "g/e")
        story.b.user.write("g/e/f", "edited")
        story.run(story.b, after: .revert(path: "d"))
        story.converge(to: ["d/e/f": "edited", "g/": ""])
    }

    @Test func aFolderWithAHiddenSubfolderReturnsAfterItsDeletion() throws {
        let story = Story(["hr/salaries/s": "s", "hr/f": "f"])
        story.server.setRole(
            .hidden, of: story.b, on: try #require(story.server.id(at: "hr/salaries")))
        story.sync(story.b)
        story.b.user.delete("hr")
        story.expect(story.run(story.b)?.isUpToDate, true)
        story.expect(story.b, has: ["hr/f": "f"])
        story.expect(story.server.trash, [])
    }

    @Test func lostAccessRepublishesNothing() throws {
        let story = Story(["hr/salaries/s": "s"])
        story.b.user.move("hr/salaries", to: "hr/pay")
        story.server.setRole(
            .hidden, of: story.b, on: try #require(story.server.id(at: "hr/salaries")))
        story.expect(story.run(story.b)?.problems.map(\.path), ["hr/pay"])
        story.expect(story.server.snapshot.tree, ["hr/salaries/s": "s"])
    }

    @Test(arguments: ["stop", "marker", "state"])
    func aRejoinBringsBackNothingThatOthersRemoved(loss: String) {
        let photos = ["p/1": "1", "p/2": "2", "p/3": "3"]
        let story = Story(photos.merging(["old/o": "o", "project/x": "x"]) { $1 }) {
            $0.settings.massDeletionCountMin = 3
        }
        story.b.user.delete("p")
        story.expect(
            story.run(story.b)?.state, .stopped(.massDeletion(deletedCount: 3, totalCount: 5)))
        story.a.user.delete("old")
        story.a.user.move("project", to: "archive")
        story.sync(story.a)
        if loss == "marker" { story.b.user.delete(".cairn") }
        if loss == "state" { story.b.database.erase() }
        let status = story.run(story.b, after: .rejoin)
        story.expect(status?.problems.map(\.path), loss == "state" ? ["old", "project"] : [])
        if loss == "state" { story.run(story.b, after: .revert(path: "")) }
        story.converge(to: photos.merging(["archive/x": "x"]) { $1 })
    }

    @Test func aDeletionIsUndoneEvenIfRightsOnItsFolderArriveBeforeTheNextRun() throws {
        let story = Story(Self.tree)
        let videos = try #require(story.server.id(at: "videos"))
        story.server.setRole(.viewer, of: story.b, on: videos)
        story.sync(story.b)
        story.b.user.delete("videos/v")
        story.server.setRole(nil, of: story.b, on: videos)
        story.converge(to: Self.tree)
    }

    @Test func aCommandCoversNoPathThatMerelyBeginsLikeItsOwn() {
        let story = Story(["doc": "1", "docs/a": "2"])
        story.b.user.write("docs/a", "edited")
        story.run(story.b, after: .revert(path: "doc"))
        story.converge(to: ["doc": "1", "docs/a": "edited"])
    }

    @Test(arguments: ["0", "zzz"])
    func anInterruptedRejoinHoldsOnlyWhatOthersRemoved(name: String) {
        let story = Story(["old/\(name)": "z"])
        story.a.user.delete("old")
        story.sync(story.a)
        story.b.user.write("old/a", "new")
        story.b.user.write("old/zz", "newer")
        story.b.database.erase()
        story.before("deletedFiles", on: story.b) { story.b.kill() }
        story.sync(story.b, story.b)
        story.expect(story.server.snapshot.tree, ["old/a": "new", "old/zz": "newer"])
    }

    // MARK: Shares

    private static let team = SyncWorld.teamPath

    private func storyWithTeam() -> (Story, ModelServer) {
        let story = Story(["d/f": "f", "d/e/g": "g"]) { $0.settings.massDeletionCountMin = 2 }
        let team = story.world.addTeam()
        for name in ["t", "u"] {
            team.plant(.file, named: name, text: name); story.world.expect(name)
        }
        story.sync(story.a, story.b)
        return (story, team)
    }

    @Test func aMoveToAnotherDriveDeletesOnlyAfterTheUpload() {
        let (story, team) = storyWithTeam()
        team.quota = 0
        story.a.user.move("d", to: "\(Self.team)/d")
        story.a.user.write("\(Self.team)/d/f", "edited")
        story.sync(story.a)
        story.expect(story.server.trash, [])
        team.quota = .max
        story.converge(
            to: ["d/f": "edited", "d/e/g": "g", "t": "t", "u": "u"].reduce(into: [:]) {
                $0["\(Self.team)/\($1.key)"] = $1.value
            })
    }

    @Test func anEndedShareLeavesOnlyUnsyncedWork() {
        let (story, team) = storyWithTeam()
        story.watch(story.b)
        story.b.network.isOffline = true
        story.b.user.write("\(Self.team)/t", "edited")
        team.setRole(.hidden, of: story.b)
        story.b.network.isOffline = false
        story.expect(story.settle(story.b)?.problems.map(\.path), [Self.team])
        story.expect(story.b, has: ["d/f": "f", "d/e/g": "g", "\(Self.team)/t": "edited"])
        team.setRole(nil, of: story.b)
        story.wait(5)
        story.expect(
            story.b.snapshot.tree.filter { $0.key.hasPrefix(Self.team) },
            [
                "\(Self.team)/t": "t", "\(Self.team)/u": "u",
                copy(Self.team, of: "B") + "/t": "edited",
            ])
    }

    @Test func aShareIsNeitherDeletedNorEmptiedWithoutAStop() {
        let (story, team) = storyWithTeam()
        for name in ["x", "y", "z"] { story.b.user.write(name, name) }
        story.b.user.delete(Self.team)
        story.expect(story.run(story.b)?.isUpToDate, true)
        for name in ["t", "u"] { story.b.user.delete("\(Self.team)/\(name)") }
        story.expect(
            story.run(story.b)?.state, .stopped(.massDeletion(deletedCount: 2, totalCount: 2)))
        story.expect(team.trash, [])
    }

    @Test func aSharesOutageRemovesNothing() {
        let (story, team) = storyWithTeam()
        let tree = story.b.snapshot.tree
        team.plant(.folder, named: "news")
        team.refusal = .unavailable
        story.expect(story.run(story.b)?.isUpToDate, false)
        story.expect(story.b, has: tree)
    }

    @Test func aRejoinHoldsWhatHasLeftAShare() {
        let (story, team) = storyWithTeam()
        team.move(team.id(at: "t")!, into: ModelServer.outside)
        story.b.database.erase()
        story.expect(story.run(story.b)?.problems.map(\.path), ["\(Self.team)/t"])
        story.expect(team.snapshot.tree, ["u": "u"])
    }

    @Test func anEditInAShareSurvivesADeletionWithItsVersions() {
        let (story, team) = storyWithTeam()
        story.a.user.delete("\(Self.team)/t")
        story.b.user.write("\(Self.team)/t", "edited")
        story.converge()
        story.expect(team.history(of: "t"), ["t", "edited"])
    }

    @Test func aMoveOutOfAReadOnlyShareIsACopy() {
        let (story, team) = storyWithTeam()
        team.setRole(.viewer, of: story.b)
        story.sync(story.b)
        story.b.user.move("\(Self.team)/t", to: "t")
        story.converge()
        story.expect([story.server.history(of: "t"), team.history(of: "t")], [["t"], ["t"]])
    }

    @Test func aShareThatIsEmptiedSlowlyStopsAWatchingDevice() {
        let (story, team) = storyWithTeam()
        story.watch(story.b)
        for name in ["t", "u"] {
            story.b.user.delete("\(Self.team)/\(name)")
            story.wait(20)
        }
        story.expect(team.trash, ["t"])
    }

    @Test func aSharedFolderKeepsItsMode() {
        let (story, _) = storyWithTeam()
        story.b.user.setMode(Self.team, 0o700)
        story.converge()
    }

    @Test func aMoveThatTheOtherDriveRefusesDeletesNothing() {
        let (story, team) = storyWithTeam()
        story.b.user.move("d/f", to: "\(Self.team)/f")
        story.before("commit", on: story.b) { team.setRole(.viewer, of: story.b) }
        story.expect(story.run(story.b)?.problems.map(\.path), ["\(Self.team)/f"])
        story.expect(story.server.trash, [])
    }

    @Test func aShareThatNeverRestsHoldsUpNoOtherDrive() {
        let (story, team) = storyWithTeam()
        team.plant(.folder, named: "news")
        story.b.user.write("mine", "mine")
        story.b.user.write("\(Self.team)/new", "new")
        story.b.beforeCall = { if $0 == "changes" { team.setRole(nil, of: story.b) } }
        story.expect(story.run(story.b)?.isUpToDate, false)
        story.expect(story.server.history(of: "mine"), ["mine"])
        // Without the feed, the device can't know where its folders are.
        story.expect(team.history(of: "new"), [])
        story.b.beforeCall = nil
        story.converge()
    }

    @Test func aDeletedShareReturnsWholeAlthoughItHasNews() {
        let (story, team) = storyWithTeam()
        story.b.settings.massDeletionCountMin = 50
        story.b.user.delete(Self.team)
        team.plant(.folder, named: "news")
        story.converge()
        story.expect(team.trash, [])
    }

    @Test func aRenamedListOfSharesIsNotUploaded() {
        let (story, _) = storyWithTeam()
        let tree = story.b.snapshot.tree
        story.b.user.move(SyncWorld.sharesFolder, to: "others")
        story.converge(to: tree)
    }

    @Test func revertUndoesAMoveToAFullDrive() {
        let (story, team) = storyWithTeam()
        let tree = story.b.snapshot.tree
        team.quota = 0
        story.b.user.move("d/f", to: "\(Self.team)/f")
        story.sync(story.b)
        story.run(story.b, after: .revert(path: Self.team))
        story.converge(to: tree)
    }

    @Test func anEndedShareWithANewFileLeavesOnlyThat() {
        let (story, team) = storyWithTeam()
        story.watch(story.b)
        story.settle(story.b, after: .pause)
        story.b.user.write("\(Self.team)/new", "new")
        story.wait(3)
        team.setRole(.hidden, of: story.b)
        story.settle(story.b, after: .resume)
        story.expect(story.b, has: ["d/f": "f", "d/e/g": "g", "\(Self.team)/new": "new"])
    }

    @Test func anItemWithTheNameOfAHiddenOneIsHeld() throws {
        let story = Story(["secret": "theirs"])
        let secret = try #require(story.server.id(at: "secret"))
        story.server.setRole(.hidden, of: story.b, on: secret)
        story.sync(story.b)
        story.b.user.write("secret", "mine")
        story.sync(story.b)
        story.server.setRole(nil, of: story.b, on: secret)
        story.sync(story.b)
        story.expect(story.server.snapshot.tree, ["secret": "theirs"])
    }
}
