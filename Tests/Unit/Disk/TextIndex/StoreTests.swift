import RandomDraws
import TestSupport
import Testing
import TextIndex
import VirtualWorld
import World

@Suite struct StoreTests {
    @Test func aTextBelongsToItsVersion() throws {
        let index = try TestIndex(["first"])
        try index.apply([.put(IndexedItem(id: 10, parent: 3, isFolder: false, version: 1))])
        #expect(try index.find("first", roots: [3]) == [10])
        try index.apply([
            .put(IndexedItem(id: 10, parent: 1, isFolder: false, version: .max)),
            .text(item: 10, version: 1, Array("late".utf8)),
        ])
        #expect(try index.find("first late") == [])
        #expect(try index.store.item(10, of: 7)?.hasText == false)
        try index.apply(file(10, "second", version: 3) + file(10, "third", version: .max))
        #expect(try index.find("second") == [])
        #expect(try index.matches("third").hits.map(\.version) == [.max])
        try index.apply([.remove(item: 10), .remove(item: 11)])
        #expect(try index.matches("third").statistics.textCount == 0)
        #expect(try index.store.size(of: 7).itemCount == 0)
    }

    @Test func itemsAreListedInOrder() throws {
        let index = TestIndex()
        try index.apply([UInt64.max, 5, 0, 1 << 63].flatMap { folder($0, in: 1) })
        func ids(after: UInt64?) throws -> [UInt64] {
            try index.store.items(of: 7, after: after, countMax: 3).map(\.id)
        }
        #expect(try ids(after: nil) == [0, 5, 1 << 63])
        #expect(try ids(after: 1 << 63) == [.max])
        #expect(try ids(after: .max) == [])
    }

    @Test func rewritingAFileDoesNotGrowTheIndex() throws {
        let index = TestIndex()
        var sizes: [Int] = []
        for version: UInt64 in 0..<240 {
            let text = (0..<200).map { "w\(version)x\($0)" }.joined(separator: " ")
            try index.apply(file(10, text, version: version))
            sizes.append(try index.store.size(of: 7).byteCount)
        }
        #expect(sizes[239] < 240 * 2000 / 2)
    }

    @Test func moreDrivesThanMayBeOpenAllWork() throws {
        let index = TestIndex()
        index.reopen(openCountMax: 2)
        #expect(try index.store.drives() == [])
        for drive: UInt64 in 8...12 { try index.apply(file(drive, "word"), to: drive) }
        #expect(index.disk.content(of: "search/8.db-wal") == [])
        for drive: UInt64 in 8...12 {
            #expect(try index.matches("word", in: drive).hits.map(\.item) == [drive])
        }
        try index.store.remove(9)
        #expect(try index.store.drives() == [8, 10, 11, 12])
        #expect(failure { try index.matches("word", in: 9) } == .missing)
    }

    @Test func anIndexOfAnotherLanguageIsMissingAndCannotBeContinued() throws {
        let index = try TestIndex(["word"])
        index.reopen(language: "german")
        let kind = failure { try index.store.apply([], cursor: [2], after: [1], to: 7) }
        #expect(kind == .cursorChanged)
        #expect(index.disk.paths == [])
    }

    @Test func aSmallIndexKeepsASmallLogHoweverOftenItChanges() throws {
        let index = TestIndex()
        for number: UInt64 in 10..<700 { try index.apply(file(number, "word")) }
        let log = try #require(index.disk.content(of: TestIndex.path + "-wal"))
        #expect(log.count < 5 << 20)
    }

    @Test func releasingTheStoreTouchesNoFile() throws {
        let index = try TestIndex(["word"])
        index.disk.injectedError = { call in
            Issue.record("unexpected \(call)")
            return nil
        }
        index.reopen()
        index.disk.injectedError = nil
        #expect(try index.find("word") == [10])
    }

    @Test func aSearchStopsAtItsTimeLimitAndLeavesTheIndexIntact() throws {
        let index = try TestIndex((0..<300).map { "common w\($0)" })
        var timeouts = 0
        for readCount in 1...12 {
            let clock = ManualClock()
            index.reopen(clock: clock)
            _ = try index.store.cursor(of: 7)
            var remaining = readCount
            index.disk.injectedError = { _ in
                remaining -= 1
                if remaining == 0 { clock.advance(by: .seconds(2)) }
                return nil
            }
            let kind = failure { try index.find("common") }
            index.disk.injectedError = nil
            #expect(kind == .timedOut || kind == nil)
            timeouts += kind == nil ? 0 : 1
            #expect(try index.find("common").count == 300)
        }
        #expect(timeouts > 2)
    }

    @Test func aFullDiskPausesIndexingAndLosesNothing() throws {
        let index = try TestIndex(["first"])
        index.disk.settings.byteCountMax = index.disk.byteCountUsed + 5000
        #expect(failure { try index.apply(file(11, "second")) } == .noSpace)
        #expect(try index.find("first second") == [10])
        index.disk.settings.byteCountMax = 1 << 30
        index.reopen(byteCountFreeMin: 1 << 30)
        #expect(failure { try index.apply(file(11, "second")) } == .noSpace)
        try index.apply([.remove(item: 10)])
        index.reopen()
        try index.apply(file(11, "second"))
        #expect(try index.find("first second") == [11])
    }

    @Test(arguments: [TestIndex.path, TestIndex.path + "-wal"])
    func aFlippedBitNeverChangesAnAnswer(path: String) throws {
        var random = SeededRandom(seed: 3)
        var damagedCount = 0
        for _ in 0..<20 {
            let index = try TestIndex(["alpha beta", "beta gamma"])
            let expected = try index.matches("beta")
            if path == TestIndex.path { try index.checkpoint() }
            let bytes = try #require(index.disk.content(of: path))
            let used = bytes.indices.filter { bytes[$0] != 0 }
            index.disk.flipBit(random.pick(used) * 8 + random.below(8), of: path)
            if path != TestIndex.path { try index.checkpoint() }
            let kind = failure {
                let (matches, snippet) = try (index.matches("beta"), index.snippet("beta"))
                #expect(matches == expected && snippet?.text == "alpha beta")
            }
            guard kind != nil else { continue }
            damagedCount += 1
            #expect(try index.store.cursor(of: 7) == nil)
            try index.apply(file(10, "rebuilt"))
            #expect(try index.find("rebuilt") == [10])
        }
        #expect(damagedCount > 10)
    }

    @Test func theWordsOfARemovedTextAreErasedFromTheFiles() throws {
        let index = try TestIndex(["alpha", "zebra"])
        func isStored() -> Bool {
            [TestIndex.path, TestIndex.path + "-wal"].contains { path in
                let bytes = index.disk.content(of: path) ?? []
                return bytes.indices.contains { bytes[$0...].starts(with: "zebra".utf8) }
            }
        }
        #expect(try !index.store.hasRemovedWords(in: 7))
        try index.apply([.remove(item: 11)])
        try index.checkpoint()
        #expect(try index.store.hasRemovedWords(in: 7) && isStored())
        #expect(try (0..<10).contains { _ in try index.store.eraseRemovedWords(in: 7) })
        #expect(try !index.store.hasRemovedWords(in: 7) && !isStored())
        #expect(try index.find("alpha") == [10])
    }

    @Test func aBitThatFlipsInAnOpenLogIsNotCopiedIntoTheDatabase() throws {
        let index = TestIndex()
        index.reopen(openCountMax: 1)
        try index.apply(file(10, "alpha"))
        try index.apply(file(11, "zebra"))
        let path = TestIndex.path + "-wal"
        let bytes = try #require(index.disk.content(of: path))
        for place in bytes.indices where bytes[place...].starts(with: "zebra".utf8) {
            index.disk.flipBit(place * 8, of: path)
        }
        try index.apply([], to: 8)
        #expect(try index.store.cursor(of: 7) == [1])
        #expect(try index.find("alpha") == [10])
    }

    @Test(arguments: [0, 50, 4096, 10_000])
    func aTruncatedDatabaseIsRemoved(byteCount: Int) throws {
        let index = try TestIndex(["word"])
        try index.checkpoint()
        try index.disk.open(TestIndex.path, OpenMode(.mustExist)).truncate(byteCount: byteCount)
        #expect(failure { try index.find("word") } == .damaged)
        #expect(try index.store.drives() == [8])
    }

    @Test(arguments: 1...40 as ClosedRange<UInt64>)
    func afterFailuresAndPowerCutsTheTextsMatchTheCursor(seed: UInt64) throws {
        var random = SeededRandom(seed: seed)
        let index = TestIndex(seed: seed)
        for _ in 0..<8 {
            var remaining = random.below(150)
            let kind = random.pick([FileError.Kind.full, .tooManyOpenFiles, .inputOutput])
            index.disk.injectedError = { _ in
                remaining -= 1
                return remaining < 0 ? kind : nil
            }
            _ = failure {
                for _ in 0..<4 {
                    let count = UInt64(try index.store.cursor(of: 7)?[0] ?? 0)
                    try index.apply(file(10 + count, "word"))
                    if random.chance(30) { try index.checkpoint() }
                }
            }
            index.disk.injectedError = nil
            if random.chance(70) {
                index.simulator.run(for: .milliseconds(10))
                index.machine.crash()
                index.machine.boot { _ in }
                index.reopen()
            }
            guard let cursor = try index.store.cursor(of: 7) else { continue }
            #expect(try index.find("word") == Array(10..<10 + UInt64(cursor[0])))
        }
    }
}
