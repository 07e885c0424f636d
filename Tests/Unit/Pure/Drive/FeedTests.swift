import Drive
import DriveModel
import Schema
import Testing

/// Who may read a feed, where it starts, and what it says about items.
@Suite struct FeedTests {
    private static let ann = AccessTests.ann

    private func changes(_ query: ChangesQuery, _ shard: Shard) throws -> ChangesAnswer? {
        guard case .changes(let answer) = try shard.ask(.changes(query)) else { return nil }
        return answer
    }

    @Test func `another user's feed needs a live grant to the reader`() throws {
        var story = try AccessTests.AccessFixture()
        func isOpen() throws -> Bool {
            story.shard.actor = AccessTests.asAnn
            return try story.shard.ask(.changes(.end)) != .refused(DriveError(code: .noDrive))
        }
        _ = try story.grant(story.top, Principal(kind: .user, number: 21), .viewer)
        _ = try story.grant(story.middle, Self.ann, .denied)
        #expect(try !isOpen())
        _ = try story.grant(story.file, Self.ann, .viewer)
        #expect(try isOpen())
        _ = try story.revoke(story.file, Self.ann)
        #expect(try !isOpen())
    }

    @Test(arguments: [false, true])
    func `a shared item opens the feed for an actor with many ended grants`(
        areOwn: Bool
    ) throws {
        var limits = Limits()
        limits.searchedGrantCountMax = 1
        var story = try AccessTests.AccessFixture(limits: limits)
        let ended = GrantAccess(
            item: .item(story.top),
            principal: areOwn ? Self.ann : Principal(kind: .user, number: 21),
            role: .viewer, expires: story.shard.time + 9 * Shard.second)
        _ = try story.shard.done(.grantAccess(ended))
        _ = try story.grant(story.file, Self.ann, .viewer)
        story.shard.time += 10 * Shard.second
        story.shard.actor = AccessTests.asAnn
        for (item, isOpen) in [(nil, !areOwn), (story.top, !areOwn), (story.file, true)] {
            let query = ChangesQuery(after: 0, countMax: 9, sharedItem: item)
            #expect(try (changes(query, story.shard) != nil) == isOpen)
        }
    }

    @Test(arguments: [false, true])
    func `denials don't close the feed for an actor who has a share`(isByGroup: Bool) throws {
        var limits = Limits()
        limits.searchedGrantCountMax = 1
        var story = try AccessTests.AccessFixture(limits: limits)
        for item in [story.top, story.middle] { _ = try story.grant(item, Self.ann, .denied) }
        let grantee = isByGroup ? Principal(kind: .group, number: 5) : Self.ann
        _ = try story.grant(story.shard.folder("shared"), grantee, .viewer)
        story.shard.actor = AccessTests.asAnn
        story.shard.actor.groups = [ActorGroup(group: 5)]
        #expect(try changes(ChangesQuery(after: 0, countMax: 9), story.shard) != nil)
    }

    @Test func `a time finds its position, unless changes since then have left the feed`() throws {
        var limits = Limits()
        limits.changeCountMax = 4
        var shard = try Shard(limits: limits)
        var times: [UInt64] = []
        func position(_ time: UInt64) throws -> UInt64? {
            try changes(ChangesQuery(after: .max, countMax: 0, since: time), shard)?.sequenceSeen
        }
        #expect(try position(0) == 0)
        for number in 1...6 {
            _ = try shard.file("\(number)")
            times.append(shard.time)
        }
        #expect(try times.map(position) == [nil, nil, nil, 3, 4, 5])
        #expect(try position(shard.time + 1) == 6)
    }

    @Test func `paths begin at the topmost folder that the reader can see`() throws {
        var story = try AccessTests.AccessFixture()
        let query = ChangesQuery(after: 2, countMax: 1, wantsPaths: true)
        #expect(try changes(query, story.shard)?.changes.first?.path == "top/middle/file")
        _ = try story.grant(story.middle, Self.ann, .viewer)
        story.shard.actor = AccessTests.asAnn
        #expect(try changes(query, story.shard)?.changes.first?.path == "middle/file")
    }

    @Test func `saved files leave out folders, and files in a trashed folder`() throws {
        var story = try AccessTests.AccessFixture()
        _ = try story.shard.file("kept", in: story.top)
        _ = try story.shard.done(.trash(TrashItem(item: .item(story.middle))))
        let query = ActivityQuery(countMax: 9, wantsSavedFiles: true)
        guard case .activity(let found) = try story.shard.ask(.activity(query)) else {
            throw DriveError(code: .malformed)
        }
        #expect(found.changes.map(\.info?.name) == ["kept"])
    }
}
