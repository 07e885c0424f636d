import Drive
import DriveModel
import KeyValue
import Schema
import Testing

/// The queries by which search indexes follow a drive, and learn what an actor may search.
@Suite struct SearchIndexTests {
    private func changes(_ shard: Shard, after position: IndexPosition?) throws
        -> IndexChangesAnswer?
    {
        let answer = try shard.ask(.indexChanges(IndexChangesQuery(position: position)))
        if case .indexChanges(let page) = answer { return page }
        return nil
    }

    private func scope(_ shard: Shard, at position: IndexPosition?) throws -> SearchScopeAnswer? {
        var shard = shard
        shard.actor = Actor(user: 20)
        let answer = try shard.ask(.searchScope(SearchScopeQuery(position: position)))
        if case .searchScope(let scope) = answer { return scope }
        return nil
    }

    private func grant(_ item: UInt64, _ role: AccessRole) -> DriveOperationAction {
        let principal = Principal(kind: .user, number: 20)
        return .grantAccess(GrantAccess(item: .item(item), principal: principal, role: role))
    }

    @Test func `only the owner follows the drive, and strangers get no scope`() throws {
        var shard = try Shard()
        let position = try #require(try changes(shard, after: nil)).position
        #expect(try scope(shard, at: position) == nil)
        _ = try shard.done(grant(shard.folder("team"), .editor))
        shard.actor = Actor(user: 20)
        #expect(try changes(shard, after: position) == nil)
        #expect(try shard.ask(.indexItems(IndexItemsQuery(after: 0, position: position))).isRefused)
    }

    @Test func `a rollback of states that were read ahead of the position is noticed`() throws {
        var limits = Limits()
        limits.pageCountMax = 1
        var (shard, twin) = (try Shard(limits: limits), try Shard(limits: limits))
        let start = try #require(try changes(shard, after: nil)).position
        _ = (try shard.folder("a"), try twin.folder("a"), try shard.folder("lost"))
        let page = try #require(try changes(shard, after: start))
        #expect(page.hasMore && page.position.feed.sequence == 1)
        #expect(try changes(shard, after: page.position) != nil)
        twin.time += 10 * Shard.second
        _ = try twin.folder("other")
        #expect(try changes(twin, after: page.position) == nil)
    }

    @Test func `a scope is exact only if all grants and changes were examined`() throws {
        var limits = Limits()
        (limits.pageCountMax, limits.searchedGrantCountMax) = (2, 2)
        var shard = try Shard(limits: limits)
        let team = try shard.folder("team")
        let closed = try shard.folder("closed", in: team)
        _ = try shard.done(grant(team, .viewer), grant(closed, .denied))
        let position = try changes(shard, after: nil)?.position
        let exact = try #require(try scope(shard, at: position))
        #expect(exact.isExact && exact.roots.map(\.item) == [team])
        #expect(exact.excluded.map(\.item) == [WellKnownItem.root, closed])
        #expect(try scope(shard, at: nil)?.isExact == false)
        for name in ["a", "b", "c"] { _ = try shard.folder(name) }
        let behind = try #require(try scope(shard, at: position))
        #expect(!behind.isExact && behind.pendingCount == 0)
        _ = try shard.done(grant(shard.folder("third"), .viewer))
        #expect(try scope(shard, at: changes(shard, after: nil)?.position)?.isExact == false)
    }

    @Test(arguments: [0, 1, 3, UInt64.max]) func `no number makes a query trap`(number: UInt64)
        throws
    {
        var shard = try Shard()
        _ = try shard.done(grant(WellKnownItem.root, .viewer))
        let feed = FeedPosition(sequence: number)
        let position = IndexPosition(feed: feed, text: number, head: FeedPosition(sequence: 0))
        let files = [StampedItem(item: number, stamp: number)]
        for user in [Shard.owner, 20] {
            shard.actor = Actor(user: user)
            _ = try shard.ask(.indexChanges(IndexChangesQuery(position: position)))
            _ = try shard.ask(.indexItems(IndexItemsQuery(after: number, position: position)))
            _ = try shard.ask(.searchScope(SearchScopeQuery(position: position, folder: number)))
            let check = CheckHitsQuery(
                files: files, filters: SearchQuery(countMax: 0), wantsPaths: true)
            #expect(try shard.ask(.checkHits(check)) == .checkHits(.init(examinedCount: 1)))
        }
    }
}
