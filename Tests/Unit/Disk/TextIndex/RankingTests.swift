import RandomDraws
import Testing
import TextIndex

@Suite struct RankingTests {
    @Test func theScoreIsBM25() throws {
        let index = try TestIndex(["cat cat dog", "dog", "bird fish"])
        let hits = TextRanking.rank([(7, try index.matches("cat"))])
        // This is ln(1 + 2.5 / 1.5) × 2 × 2.2 / (2 + 1.2 × (0.25 + 0.75 × 3 / 2)).
        #expect(abs(try #require(hits.first).score - 1.18237) < 0.00001)
    }

    @Test func textsWithAllWordsComeFirstAndTenOfThemSuffice() throws {
        let full = "rare common " + String(repeating: "filler ", count: 200)
        for count in [9, 10] {
            let index = try TestIndex(
                ["rare rare"] + Array(repeating: full, count: count)
                    + Array(repeating: "common", count: 30))
            let hits = TextRanking.rank([(7, try index.matches("rare common"))])
            #expect(hits[count].item == 10 && hits[count].score > hits[0].score)
            #expect(TextRanking.trimmed(hits).count == (count == 9 ? 40 : 10))
        }
    }

    @Test func severalDrivesRankLikeOneAndALimitKeepsTheBest() throws {
        var random = SeededRandom(seed: 2)
        let index = TestIndex()
        for id: UInt64 in 10..<110 {
            let words = (0...random.below(30)).map { _ in "w\(random.below(1 + random.below(20)))" }
            let changes = file(id, words.joined(separator: " "))
            try index.apply(changes)
            try index.apply(changes, to: 100 + id / 20)
        }
        let query = "w0 w5 w9"
        let one = TextRanking.rank([(7, try index.matches(query))])
        let many = TextRanking.rank(try (100...105).map { ($0, try index.matches(query, in: $0)) })
        #expect(one.map(\.item) == many.map(\.item))
        #expect(one.map(\.score) == many.map(\.score))
        let best = try index.matches(query, hitCountMax: 7)
        #expect(best.hits.map(\.item) == one.prefix(7).map(\.item))
        #expect(best.matchCount == one.count)
    }

    @Test func absurdStatisticsGiveFiniteScores() {
        let hit = TextHit(item: 1, version: 1, wordCount: .max, termCounts: [.max, 0, 3])
        for count in [0, UInt64.max] {
            let matches = DriveMatches(
                statistics: TextStatistics(
                    textCount: count, wordCount: count, textCountsByTerm: [.max, 0]), hits: [hit])
            #expect(
                TextRanking.rank([(1, matches), (2, matches)]).allSatisfy { $0.score.isFinite })
        }
    }
}

@Suite struct ScopeTests {
    private let shared =
        folder(3, in: 1) + folder(4, in: 3) + file(10, "plan", in: 3)
        + file(11, "the merger plan", in: 4)

    @Test func textsOutsideTheScopeChangeNothingInTheAnswer() throws {
        let (plain, secret) = (TestIndex(), TestIndex())
        try plain.apply(shared)
        try secret.apply(
            file(20, "merger merger") + shared + folder(5, in: 3) + file(21, "merger plan", in: 5)
                + file(22, "merger", in: 4))
        for query in ["merger plan", "\"merger plan\"", "plan -merger"] {
            let answer = try secret.matches(query, roots: [3], excluded: [5, 22], hitCountMax: 1)
            #expect(try answer == plain.matches(query, roots: [3], hitCountMax: 1))
            #expect(answer.hits.count == 1)
        }
    }

    @Test func theNearestRootOrExclusionDecides() throws {
        let index = TestIndex()
        try index.apply(shared)
        #expect(try index.find("plan", roots: [1, 4], excluded: [3]) == [11])
        #expect(try index.find("plan", roots: [1, 3, 3, 4, 11]) == [10, 11])
        #expect(try index.find("plan", roots: [11]) == [11])
        #expect(try index.find("plan", roots: [3], excluded: [3]) == [])
        #expect(try index.find("plan", roots: []) == [])
    }

    @Test func aMovedFolderTakesItsTextsAlong() throws {
        let index = TestIndex()
        try index.apply(shared)
        #expect(try index.find("merger", roots: [3]) == [11])
        try index.apply(folder(4, in: 1))
        #expect(try index.find("merger", roots: [3]) == [])
        #expect(try index.find("merger") == [11])
        try index.apply(folder(4, in: nil))
        #expect(try index.find("merger") == [])
    }

    @Test func aCycleOfParentsEnds() throws {
        let index = TestIndex()
        try index.apply(shared + folder(3, in: 4))
        #expect(try index.find("plan", roots: [3]) == [10, 11])
    }
}
