import Drive
import DriveModel
import KeyValue
import RandomDraws
import Schema
import Testing

@Suite struct FileUsageTests {
    private func pages(of shard: Shard, byteCountMin: UInt64 = 0) throws -> [FileUsageAnswer] {
        var pages: [FileUsageAnswer] = []
        repeat {
            let query = FileUsageQuery(cursor: pages.last?.cursor, byteCountMin: byteCountMin)
            guard case .fileUsage(let page) = try shard.ask(.fileUsage(query)) else { break }
            pages.append(page)
        } while pages.last?.cursor != nil
        return pages
    }

    private func used(_ shard: Shard) throws -> UInt64 {
        try #require(try shard.row()).byteCountUsed
    }

    @Test(arguments: 0..<20 as Range<UInt64>)
    func `deleting frees exactly the stated bytes, whatever versions share`(_ seed: UInt64) throws {
        var limits = Limits()
        limits.comparedVersionCount = 2
        var (shard, draws) = (try Shard(limits: limits), SeededRandom(seed: seed))
        func content() -> Content {
            ContentTests.content(draws.bytes(3).flatMap { ContentTests.chunk($0 % 6) })
        }
        let item = try #require(try shard.done(ContentTests.make("a", content())).item)
        for base in 1..<8 as Range<UInt64> {
            _ = try shard.done(ContentTests.save(item, base: base, content()))
        }
        let kept: Set<UInt64> = seed % 2 == 0 ? [] : [seed % 7 + 1, 2]
        for version in kept {
            let keep = KeepVersion(item: .item(item), version: version, isKept: true)
            _ = try shard.done(.keepVersion(keep))
        }
        let file = try #require(try pages(of: shard).first?.files.first)
        #expect(try file.byteCountCharged == used(shard))
        #expect(file.oldVersionCount == UInt64(7 - kept.count))

        for version in 1..<8 as Range<UInt64> where !kept.contains(version) {
            _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(item), version: version)))
        }
        #expect(try used(shard) == file.byteCountCharged - file.oldByteCount)

        _ = try shard.done(.trash(TrashItem(item: .item(item))))
        #expect(try pages(of: shard).map(\.trashedByteCount) == [used(shard)])
        _ = try shard.done(.emptyTrash(EmptyTrash()))
        #expect(try pages(of: shard).map(\.trashedCount) == [0])
    }

    @Test func `pages are short, and list each file once`() throws {
        var limits = Limits()
        limits.usageRowCountMax = 10
        var shard = try Shard(limits: limits)
        let content = ContentTests.content(ContentTests.chunk(1))
        var items: [UInt64] = []
        for name in 0..<30 {
            items.append(try #require(try shard.done(ContentTests.make("\(name)", content)).item))
        }
        let pages = try pages(of: shard)
        #expect(pages.flatMap(\.files).map(\.item).sorted() == items)
        #expect(pages.allSatisfy { $0.files.count < 10 && !$0.isCut })
        #expect(try self.pages(of: shard, byteCountMin: 101).flatMap(\.files) == [])

        for base in 1..<15 as Range<UInt64> {
            _ = try shard.done(ContentTests.save(items[0], base: base, content))
        }
        #expect(try self.pages(of: shard).count(where: \.isCut) == 1)
    }

    @Test func `only the drive's owner learns its usage`() throws {
        var shard = try Shard()
        let folder = try shard.folder("a")
        let grant = GrantAccess(
            item: .item(folder), principal: Principal(kind: .user, number: 20), role: .owner)
        _ = try shard.done(.grantAccess(grant))
        shard.actor = Actor(user: 20)
        let answer = try shard.ask(.fileUsage(FileUsageQuery(byteCountMin: 0)))
        #expect(answer == .refused(DriveError(code: .noDrive)))
    }
}
