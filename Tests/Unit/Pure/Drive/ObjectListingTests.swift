import Drive
import DriveModel
import KeyValue
import RandomDraws
import Schema
import Testing

@Suite struct ObjectListingTests {
    /// The orders with and without regard to case differ, and some bytes sort before the slash.
    private static let names = ["a", "A", "a-", "a-b", "a.b", "a0", "ab", "B", "b", "é", "Z", "~"]

    private static var smallLimits: Limits {
        var limits = Limits()
        (limits.unorderedCountMax, limits.indexedCountMax) = (3, 3)
        return limits
    }

    /// The keys below a folder, derived from its ordinary listings.
    private func expectedKeys(in folder: UInt64, _ shard: Shard) throws -> [[UInt8]] {
        var keys: [[UInt8]] = []
        for child in try shard.items(in: folder, by: .name, isDescending: false, countMax: 100) {
            guard child.entry.kind == .folder else {
                keys.append(Array(child.name.utf8))
                continue
            }
            let (key, below) = (
                Array("\(child.name)/".utf8), try expectedKeys(in: child.entry.item, shard)
            )
            if below.isEmpty || child.entry.origin == .marker { keys.append(key) }
            keys += below.map { key + $0 }
        }
        return keys.sorted { $0.lexicographicallyPrecedes($1) }
    }

    private func grouped(_ keys: [[UInt8]], prefix: String, delimiter: String) -> [[UInt8]] {
        var grouped: [[UInt8]] = []
        for var key in keys where key.starts(with: prefix.utf8) {
            let start = (prefix.utf8.count..<key.count).first {
                !delimiter.isEmpty && key[$0...].starts(with: delimiter.utf8)
            }
            if let start { key = Array(key.prefix(start + delimiter.utf8.count)) }
            if grouped.last != key { grouped.append(key) }
        }
        return grouped
    }

    private func path(_ draws: inout SeededRandom) -> String {
        (0...draws.below(3)).map { _ in draws.pick(Self.names) }.joined(separator: "/")
    }

    /// A change by an S3 client or by another protocol. The drive may refuse it.
    private func change(_ items: [UInt64], _ draws: inout SeededRandom) -> DriveOperationAction {
        let (item, folder) = (draws.pick(items), draws.pick(items))
        // The first item is the bucket, which has to stay.
        let inner = item == items[0] ? 0 : item
        switch draws.below(14) {
        case 0, 1: return .putObject("b/" + path(&draws))
        case 2: return .putObject("b/" + path(&draws) + "/")
        case 3: return .deleteObject(at: "b/" + path(&draws) + draws.pick(["", "/"]))
        case 4, 5, 6:
            return .make(
                draws.pick(Self.names), in: draws.pick(Array(items.prefix(4))),
                draws.pick([.file, .folder]))
        case 7: return .rename(inner, draws.pick(Self.names))
        case 8: return .move(inner, to: folder)
        case 9: return .copy(inner, to: folder)
        case 10: return .trash(TrashItem(item: .item(inner)))
        case 11: return .restore(RestoreItem(item: .item(inner)))
        case 12: return .deleteItem(DeleteItem(item: .item(inner)))
        default: return .buildKeyIndex(BuildKeyIndex(folder: draws.pick(Array(items.prefix(4)))))
        }
    }

    @Test(arguments: 1...6 as ClosedRange<UInt64>)
    func `listings agree with the sorted tree, whichever protocol changes it`(seed: UInt64) throws {
        var draws = SeededRandom(seed: seed)
        var shard = try Shard(limits: Self.smallLimits)
        var items = [try shard.folder("b")]
        for _ in 0..<5 {
            for _ in 0..<50 {
                let made = try shard.apply([change(items, &draws)]).results.first?.item
                if let made, !items.contains(made) { items.append(made) }
            }
            try shard.sweep()
            #expect(try shard.problems() == [])
            let all = try expectedKeys(in: items[0], shard)
            for _ in 0..<12 {
                let prefix = draws.pick(["", "", "", "a", "a-", "B", "é"])
                let delimiter = draws.pick(["", "", "/", "/", "-", "/a", "b/"])
                let start = draws.pick([[], Array(path(&draws).utf8), draws.pick(all) + [0]])
                let found = try shard.keys(
                    prefix: prefix, delimiter: delimiter, start: start,
                    countMax: draws.pick([1, 2, 7, 1_000]))
                let expected = grouped(all, prefix: prefix, delimiter: delimiter)
                    .filter { !$0.lexicographicallyPrecedes(start) }
                #expect(found.map { Array($0.utf8) } == expected, "\(prefix) \(delimiter) \(start)")
            }
        }
        _ = try shard.done(.trash(TrashItem(item: .item(items[0]))), .emptyTrash(EmptyTrash()))
        try shard.sweep()
        #expect(try shard.problems() == [])
    }

    @Test func `only S3's commands give a folder an index, and puts keep it complete`() throws {
        var shard = try Shard(limits: Self.smallLimits)
        let (plain, bucket) = (try shard.folder("plain"), try shard.folder("b"))
        for name in Self.names { _ = try shard.file(name, in: plain) }
        let index = KeyRange(prefix: DriveKeys(drive: Shard.drive).table(.keyIndex))
        #expect(try shard.rows.pairs(in: index).isEmpty)
        for name in Self.names { _ = try shard.done(.putObject("b/" + name)) }
        var query = ObjectsQuery(folder: "b/", prefix: [], start: [], countMax: 100)
        #expect(try shard.page(query).objects.count == Self.names.count)
        query.folder = "plain/"
        #expect(try shard.page(query).unindexedFolder == plain)
        #expect(try shard.done(.buildKeyIndex(BuildKeyIndex(folder: bucket))).count == 0)
        // A listing must not use the index before its last batch.
        #expect(try shard.done(.buildKeyIndex(BuildKeyIndex(folder: plain))).count == 1)
        #expect(try shard.page(query).unindexedFolder == plain)
        #expect(try shard.keys(in: "plain/") == shard.keys())
    }

    @Test(arguments: [false, true])
    func `a page reads few rows, wherever it begins`(isNested: Bool) throws {
        var shard = try Shard(limits: Self.smallLimits)
        _ = try shard.folder("b")
        let keys = (100..<700).map { "\($0 % 2 == 0 ? "K" : "k")\($0)\(isNested ? "/file" : "")" }
        for key in keys { _ = try shard.done(.putObject("b/" + key)) }
        let sorted = keys.sorted()
        for first in [0, 295, 590] {
            let question = ObjectsQuery(
                folder: "b/", prefix: [], start: Array(sorted[first].utf8), countMax: 10)
            let query = DriveQuery(
                drive: Shard.drive, actor: shard.actor, time: shard.time,
                question: .objects(question))
            let answer = try shard.machine.answer(
                ShardQuery(question: .drive(query)), from: shard.rows, workMax: 80)
            guard case .drive(let found) = answer, case .objects(let page) = found.answer else {
                throw DriveError(code: .malformed)
            }
            #expect(page.objects.map(\.key) == Array(sorted[first..<first + 10]))
        }
    }

    @Test func `a page that spends its read budget ends early, and the next continues`() throws {
        var limits = Limits()
        (limits.readRowCountMax, limits.raisedChangeCount) = (60, 4)
        var shard = try Shard(limits: limits)
        _ = try shard.folder("b")
        var keys: [String] = []
        for depth in (1...12).reversed() {
            keys += (1...5).map { String(repeating: "a/", count: depth) + "file\($0)" }
        }
        for key in keys { _ = try shard.done(.putObject("b/" + key)) }
        let first = try shard.page(ObjectsQuery(folder: "b/", prefix: [], start: [], countMax: 100))
        #expect(first.objects.isEmpty && first.next != nil)
        #expect(try shard.keys() == keys)
    }

    @Test func `a listing ends, whatever bytes its query has`() throws {
        var draws = SeededRandom(seed: 1)
        var shard = try Shard(limits: Self.smallLimits)
        _ = try shard.folder("b")
        for _ in 0..<60 { _ = try shard.apply([.putObject("b/" + path(&draws))]) }
        func bytes() -> [UInt8] {
            (0..<draws.below(4)).map { _ in draws.pick([0, 0x2f, 0x2f, 0x61, 0x61, 0xc3, 0xff]) }
        }
        for _ in 0..<300 {
            var query = ObjectsQuery(
                folder: draws.pick(["", "b", "b/", "b/", "b/a/", "b//"]), prefix: bytes(),
                delimiter: bytes(), start: bytes() + bytes(), countMax: draws.pick([0, 3, .max]))
            while let next = try shard.page(query).next {
                try #require(query.start.lexicographicallyPrecedes(next))
                query.start = next
            }
        }
    }

    @Test func `the checker finds a missing and a stray row of the index`() throws {
        var shard = try Shard(limits: Self.smallLimits)
        _ = try shard.folder("b")
        for name in Self.names { _ = try shard.done(.putObject("b/" + name)) }
        let index = KeyRange(prefix: DriveKeys(drive: Shard.drive).table(.keyIndex))
        let key = try #require(try shard.rows.pairs(in: index).first).key
        shard.rows.remove(key)
        #expect(try shard.problems().count == 1)
        shard.rows.put(key.dropLast() + [UInt8(ascii: "/"), 0], [])
        #expect(try shard.problems().count == 2)
    }
}
