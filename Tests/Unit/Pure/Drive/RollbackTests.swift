import Drive
import KeyValue
import Schema
import Testing

/// A drive whose rows go back to an earlier state, while time advances.
@Suite struct RollbackTests {
    private struct History {
        var shard: Shard
        /// The end of the feed in the state that the drive went back to.
        var common: ChangesQuery
        /// The end of the feed in the discarded history.
        var discarded: ChangesQuery
        var discardedFiles: [UInt64]
    }

    private func rolledBack(changeCountMax: UInt64 = 1_000) throws -> History {
        var limits = Limits()
        limits.changeCountMax = changeCountMax
        var (lost, kept) = (try Shard(limits: limits), try Shard(limits: limits))
        #expect(try lost.file("common") == kept.file("common"))
        let common = try end(of: lost)
        let files = try ["a", "b"].map { try lost.file($0) }
        kept.time = lost.time
        return History(
            shard: kept, common: common, discarded: try end(of: lost), discardedFiles: files)
    }

    private func end(of shard: Shard) throws -> ChangesQuery {
        guard case .changes(let page) = try shard.ask(.changes(.end)) else { return .end }
        return ChangesQuery(after: page.sequenceSeen, countMax: 10, timeSeen: page.timeSeen)
    }

    private func refusal(of cursor: ChangesQuery, by shard: Shard) throws -> DriveErrorCode? {
        guard case .refused(let error) = try shard.ask(.changes(cursor)) else { return nil }
        return error.code
    }

    @Test func `new files never get the ids of discarded ones`() throws {
        var history = try rolledBack()
        for name in ["c", "d", "e"] {
            #expect(try !history.discardedFiles.contains(history.shard.file(name)))
        }
        #expect(try history.shard.problems() == [])
    }

    @Test func `a discarded cursor is refused before, at and after its sequence`() throws {
        var history = try rolledBack()
        for name in ["c", "d", "e", "f"] {
            #expect(try refusal(of: history.discarded, by: history.shard) == .rewound)
            #expect(try refusal(of: history.common, by: history.shard) == nil)
            _ = try history.shard.file(name)
        }
    }

    @Test func `a cursor whose change has left the feed is never accepted`() throws {
        var history = try rolledBack(changeCountMax: 2)
        for name in ["c", "d", "e", "f", "g"] {
            _ = try history.shard.file(name)
            #expect(try refusal(of: history.discarded, by: history.shard) != nil)
        }
        #expect(try refusal(of: history.common, by: history.shard) == .resync)
        #expect(try refusal(of: end(of: history.shard), by: history.shard) == nil)
    }

    @Test func `the id of a discarded notification marks nothing as seen`() throws {
        var history = try rolledBack()
        let discarded = SeeNotices(last: 1, time: history.shard.time)
        let file = try history.shard.file("c")
        history.shard.actor = Actor(user: 8)
        _ = try history.shard.done(.requestAccess(RequestAccess(item: file)))
        let current = SeeNotices(last: 1, time: history.shard.time)
        history.shard.actor = Actor(user: Shard.owner)
        #expect(try history.shard.refused(.seeNotices(discarded)) == .rewound)
        _ = try history.shard.done(.seeNotices(current))
    }
}
