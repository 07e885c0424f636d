// Embedding a file's text, passage by passage.
extension EmbeddingsServer {
    private static let passageCountMax = 8
    private static let passageLengthMax = 1_000
    /// A shorter rest of a text is left out, because a few words resemble too many queries.
    private static let restLengthMin = 100
    private static let answerTime = Duration.seconds(120)

    /// The first passages of a text, with white space collapsed. They end between words if possible.
    package static func passages(of text: String) -> [String] {
        var scalars: [Unicode.Scalar] = []
        for scalar in text.unicodeScalars {
            guard scalars.count <= passageCountMax * passageLengthMax else { break }
            if scalar > " ", !scalar.properties.isWhitespace {
                scalars.append(scalar)
            } else if scalars.last ?? " " != " " {
                scalars.append(" ")
            }
        }
        var (rest, passages) = (scalars.dropLast(scalars.last == " " ? 1 : 0), [String]())
        while passages.count < passageCountMax, rest.count >= (passages.isEmpty ? 1 : restLengthMin)
        {
            var passage = rest.prefix(passageLengthMax)
            if passage.count < rest.count, let space = passage.suffix(50).lastIndex(of: " ") {
                passage = passage[..<space]
            }
            passages.append(String(String.UnicodeScalarView(passage)))
            rest = rest.dropFirst(passage.count).drop { $0 == " " }
        }
        return passages
    }

    /// Returns the joined vectors of the text's passages. A passage that the server refuses is halved,
    /// and at last left out. An error means that the server itself has a problem.
    package func vectors(ofPassagesIn text: String) async throws(EmbeddingsError) -> [UInt8] {
        let passages = Self.passages(of: text)
        guard !passages.isEmpty else { return [] }
        if let all = try await vectorsUnlessRefused(passages) { return all }
        var values: [UInt8] = []
        for passage in passages {
            for halvingCount in 0...3 {
                let length = max(1, passage.unicodeScalars.count >> halvingCount)
                let part = String(String.UnicodeScalarView(passage.unicodeScalars.prefix(length)))
                guard let vector = try await vectorsUnlessRefused([part]) else { continue }
                values += vector
                break
            }
        }
        return values
    }

    private func vectorsUnlessRefused(_ texts: [String]) async throws(EmbeddingsError) -> [UInt8]? {
        do {
            return try await embed(texts, within: Self.answerTime).flatMap(\.values)
        } catch {
            guard error.mayBeRefusal else { throw error }
            // A broken server answers in the same way as one that refuses a text.
            try await probe()
            return nil
        }
    }
}
