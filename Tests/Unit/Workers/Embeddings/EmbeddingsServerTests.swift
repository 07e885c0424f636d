import Embeddings
import Testing

@Suite struct EmbeddingsServerTests {
    private let server = EmbeddingsServer(url: "", model: "m", apiKey: "", dimensionCount: 2)

    private func answer(_ rows: String) -> [UInt8] { Array(#"{"data":[\#(rows)]}"#.utf8) }

    @Test func `vectors are scaled to 8 bits, and ordered by their indexes`() throws {
        let body = answer(
            #"{"index":1,"embedding":[1e-300,0]},{"index":0,"embedding":[-0.5,0.25]}"#)
        #expect(try server.embeddings(in: body, count: 2).map(\.values) == [[129, 64], [127, 0]])
    }

    @Test(arguments: [
        "", "[", "[1,2]", #"{"embedding":[1,null]}"#, #"{"embedding":[NaN,1]}"#,
        #"{"embedding":[1e999,1]}"#, #"{"embedding":[0,0]}"#, #"{"embedding":[1,2,3]}"#,
        #"{"embedding":"AAAA"}"#, #"{"index":-1,"embedding":[1,2]}"#,
        #"{"embedding":[1,2]},{"embedding":[1,2]}"#,
    ])
    func `a wrong answer is an error`(rows: String) {
        #expect(throws: EmbeddingsError.self) { try server.embeddings(in: answer(rows), count: 1) }
    }

    @Test func `a text gives at most eight passages, which end between words`() {
        let passages = EmbeddingsServer.passages(
            of: String(repeating: " wording\n\u{c}", count: 5_000))
        #expect(passages.count == 8)
        #expect(passages.allSatisfy { $0.count == 999 || $0.count == 991 })
        #expect(passages.allSatisfy { $0.split(separator: " ").allSatisfy { $0 == "wording" } })
        #expect(EmbeddingsServer.passages(of: " \n\0") == [])
        #expect(EmbeddingsServer.passages(of: " a\t b ") == ["a b"])
        let unbroken = EmbeddingsServer.passages(of: String(repeating: "語", count: 2_050))
        #expect(unbroken.map(\.count) == [1_000, 1_000])
    }

    @Test func `vectors belong to a model and its dimensions, whichever server has it`() {
        var (moved, renamed, resized) = (server, server, server)
        (moved.url, renamed.model, resized.dimensionCount) = ("http://other", "n", 3)
        #expect(moved.modelID == server.modelID)
        #expect(Set([server, renamed, resized].map(\.modelID)).count == 3)
    }
}
