import RocksDB
import TestSupport
import Testing

@Suite struct IteratorTests {
    /// The database is declared before its folder, so that it is closed first.
    let database: Database
    let folder: ScratchFolder

    init() throws {
        folder = try ScratchFolder()
        database = try Database(at: folder("db"))
        try database.put(["a", "c", "e", "g"].map { ($0, "\($0)!") })
    }

    @Test func `seeks to the first at or after, and the last at or before`() throws {
        var iterator = database.iterator(in: database.family())
        let cases: [(String, String?, String?)] = [
            ("", "a", nil), ("a", "a", "a"), ("b", "c", "a"), ("g", "g", "g"), ("h", nil, "g"),
        ]
        for (key, after, before) in cases {
            _ = try key.withSpan { try iterator.seek(to: $0) }
            #expect(iterator.key == after)
            _ = try key.withSpan { try iterator.seek(toLastUpTo: $0) }
            #expect(iterator.key == before)
        }
    }

    @Test func `walks both ways and gives key and value`() throws {
        var iterator = database.iterator(in: database.family())
        #expect(try iterator.keysToEnd(from: iterator.seekToFirst()) == ["a", "c", "e", "g"])
        var backwards: [String] = []
        var isAtEntry = try iterator.seekToLast()
        while isAtEntry {
            backwards.append(iterator.withEntry { text($0) + text($1) })
            isAtEntry = try iterator.previous()
        }
        #expect(backwards == ["gg!", "ee!", "cc!", "aa!"])
    }

    @Test func `stays within its bounds, and owns a copy of them`() throws {
        for (bounds, expected) in [
            ("b"..<"g", ["c", "e"]), ("a"..<"a", []), ("c"..<"h", ["c", "e", "g"]),
            (""..<"c", ["a"]),
        ] {
            var iterator = database.iterator(bounds)
            #expect(try iterator.keysToEnd(from: iterator.seekToFirst()) == expected)
            _ = try iterator.seekToLast()
            #expect(iterator.key == expected.last)
            _ = try "".withSpan { try iterator.seek(to: $0) }
            #expect(iterator.key == expected.first)
            _ = try "z".withSpan { try iterator.seek(toLastUpTo: $0) }
            #expect(iterator.key == expected.last)
        }
        var unbounded = database.iterator("c"..<"c")
        #expect(try !unbounded.seekToFirst())
    }

    @Test func `sees the state at its creation, before and after a flush`() throws {
        var iterator = database.iterator(in: database.family())
        try database.put([("b", "new")])
        try database.flush()
        #expect(try iterator.keysToEnd(from: iterator.seekToFirst()) == ["a", "c", "e", "g"])
    }

    @Test func `prefixes hide nothing from a scan that crosses them`() throws {
        var family = ColumnFamilyOptions()
        family.prefix = .capped(byteCount: 2)
        let database = try Database(at: folder("prefixed"), families: [family])
        let keys = (0..<2000).map { "\(10000 + $0 * 7 % 2000)" } + ["1", "x"]
        for isFlushed in [false, true] {
            try database.put(keys.map { ($0, "") })
            if isFlushed { try database.flush() }
            #expect(try database.keys() == keys.sorted())
            #expect(try database.get("1") == "")
        }
    }

    @Test func `a long scan can leave the cache alone`() throws {
        let cache = BlockCache(byteCountMax: 8 << 20)
        let database = try Database(path: folder("long"), options: Options(cache: cache))
        try database.put((0..<5000).map { ("\(10000 + $0)", String(repeating: "x", count: 100)) })
        try database.flush()
        var options = ScanOptions()
        options.fillsCache = false
        let before = cache.byteCountUsed
        var iterator = database.iterator(""..<"", options: options)
        #expect(try iterator.keysToEnd(from: iterator.seekToFirst()).count == 5000)
        #expect(cache.byteCountUsed < before + 100_000)
    }

    @Test func `advancing an invalid iterator traps`() async {
        await #expect(processExitsWith: .failure) { [path = folder("exit") as String] in
            let database = try Database(at: path)
            var iterator = database.iterator(in: database.family())
            _ = try iterator.seekToFirst()
            _ = try iterator.next()
        }
    }
}
