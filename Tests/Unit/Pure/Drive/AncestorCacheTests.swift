@testable import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct AncestorCacheTests {
    @Test func `shards share one cache budget, and get more when a shard is removed`() {
        let budget = AncestorCacheBudget(byteCountMax: 1 << 20)
        let first = AncestorCache(budget)
        #expect(budget.countMaxOfShard == 64)
        do {
            let second = AncestorCache(budget)
            #expect(budget.countMaxOfShard == 32)
            withExtendedLifetime(second) {}
        }
        #expect(budget.countMaxOfShard == 64)
        withExtendedLifetime(first) {}
    }

    @Test func `a small file is read from the cache until its version is deleted`() throws {
        var shard = try Shard()
        // The default cache is large enough to have room for contents.
        try shard.move(to: MemoryStore(on: InMemoryDisk()))
        func content(_ byte: UInt8) -> Content {
            Content(source: .small(SmallContent(data: Array(repeating: byte, count: 16 << 10))))
        }
        let create = CreateItem(
            parent: .item(WellKnownItem.root), name: "a", kind: .file, onClash: .refuse,
            content: content(1))
        let file = try #require(try shard.done(.create(create)).item)
        let query = DriveQueryQuestion.manifest(ManifestQuery(item: file, version: 1, page: 0))
        let answer = try shard.ask(query)
        guard case .manifest(let manifest) = answer else { throw CancellationError() }
        #expect(manifest.data?.count == 16 << 10)
        var withoutRows = shard
        withoutRows.rows = PendingWrites(on: MemoryStore(on: InMemoryDisk()))
        #expect(try withoutRows.ask(query) == answer)

        _ = try shard.done(.save(SaveFile(item: .item(file), baseVersion: 1, content: content(2))))
        _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: 1)))
        let gone = DriveError(code: .noVersion, item: file, value: 1)
        #expect(try shard.ask(query) == .refused(gone))
    }

    @Test func `a listing is read from the cache until an entry of its folder changes`() throws {
        var shard = try Shard()
        let folder = try shard.folder("folder")
        let file = try shard.file("a", in: folder)
        #expect(try shard.names(in: folder) == ["a"])
        _ = try shard.file("elsewhere")
        var stale = shard
        let entries = DriveKeys(drive: Shard.drive).table(.entry)
        try stale.rows.removeAll(in: KeyRange(prefix: entries))
        #expect(try stale.names(in: folder) == ["a"])

        _ = try shard.file("b", in: folder)
        #expect(try shard.names(in: folder) == ["a", "b"])
        _ = try shard.done(.rename(file, "c"))
        #expect(try shard.names(in: folder) == ["b", "c"])
        #expect(try shard.names(in: folder, isDescending: true) == ["c", "b"])
        _ = try shard.done(.move(file, to: WellKnownItem.root))
        #expect(try shard.names(in: folder, isDescending: true) == ["b"])
    }

    @Test func `a change removes a listing from the cache's older generation too`() {
        var cache = ListingCache()
        let listing = ListingCache.Listing(
            order: .name, isDescending: false, countMax: 9, page: FolderListingPage(),
            readRowCount: 1)
        for folder in [7, 8] as [UInt64] { cache.put(listing, of: folder, in: 1, countMax: 1) }
        var key = DriveKeys(drive: 1).table(.entry)
        key.append(ordered: 7)
        cache.rowChanged(at: key, in: 1)
        let areCached = [7, 8].map { cache.listing(of: $0, in: 1, countMax: 1) != nil }
        #expect(areCached == [false, true])
    }

    @Test func `cached rows count against the work of a query that must not block`() throws {
        var shard = try Shard()
        var folder = WellKnownItem.root
        for _ in 0..<20 { folder = try shard.folder("a", in: folder) }
        let query = ShardQuery(
            question: .drive(
                DriveQuery(
                    drive: Shard.drive, actor: shard.actor, time: shard.time,
                    question: .stat(StatQuery(item: folder)))))
        let cache = AncestorCache()
        let answer = try shard.machine.answer(query, from: shard.rows, cache)
        #expect(try shard.machine.answer(query, from: shard.rows, cache, workMax: 30) == answer)
        #expect(throws: StoreError.wouldBlock) {
            try shard.machine.answer(query, from: shard.rows, cache, workMax: 10)
        }
    }

    @Test func `the smallest budget keeps a row`() {
        let budget = AncestorCacheBudget(byteCountMax: 0)
        let ancestors = AncestorCache(budget)
        #expect(budget.countMaxOfShard == 1)
        withExtendedLifetime(ancestors) {}
    }
}
