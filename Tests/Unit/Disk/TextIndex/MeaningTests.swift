import Testing
import TextIndex

@Suite struct MeaningTests {
    private let index: TestIndex

    /// Item 12 has two passages, and item 13 is in a folder.
    init() throws {
        index = try TestIndex(["red car", "blue car", "red bus"])
        try index.apply(folder(2, in: 1) + file(13, "van", in: 2))
        try index.apply(
            [(10, [100, 0]), (11, [100, 100]), (12, [156, 0, 50, 100]), (13, [100, 10])].map {
                .vectors(item: $0, version: 1, model: 5, $1)
            })
    }

    private func similar(
        _ text: String = "auto", model: UInt64 = 5, similarityMin: UInt32 = 300_000,
        root: UInt64 = 1
    ) throws -> [UInt64] {
        try index.store.texts(
            like: Meaning(model: model, vector: [3, 0], similarityMin: similarityMin),
            TextQuery(text), in: 7, scope: IndexScope(roots: [root])
        ).map(\.item)
    }

    @Test func `texts are ordered by their closest passage, within the scope and the threshold`()
        throws
    {
        #expect(try similar() == [10, 13, 11, 12])
        #expect(try similar(similarityMin: 710_000) == [10, 13])
        #expect(try similar(root: 2) == [13])
        #expect(try similar(model: 6) == [])
    }

    @Test func `phrases and exclusions bind hits by meaning`() throws {
        #expect(try similar("auto \"red\"") == [10, 12])
        #expect(try similar("auto -car") == [13, 12])
        #expect(TextQuery("fast \"red car\" -blue -\"a b\"").wantedText == "fast red car")
    }

    @Test func `vectors move with their file, and go with their text`() throws {
        _ = try similar()
        try index.apply(
            file(10, "new", version: 2) + [
                .vectors(item: 10, version: 1, model: 5, [100, 0]),
                .vectors(item: 11, version: 1, model: 5, [0, 100]), .remove(item: 12),
                .put(IndexedItem(id: 13, parent: 1, isFolder: false, version: 1)),
            ])
        #expect(try similar() == [13])
        index.reopen()
        #expect(try similar() == [13])
    }

    @Test func `vectors without a direction, or of another length, match nothing`() throws {
        try index.apply(
            [(10, [0, 0]), (11, [1, 1, 1]), (12, [])].map {
                .vectors(item: $0, version: 1, model: 5, $1)
            })
        #expect(try similar(similarityMin: 0) == [13])
    }

    @Test func `fusion prefers hits of both rankings, and then those by words`() {
        #expect(
            TextRanking.fused([["a", "b"], ["c", "d", "b"]]).map(\.id) == ["b", "a", "c", "d"])
    }
}
