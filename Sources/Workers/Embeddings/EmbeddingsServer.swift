internal import Control
internal import JSON
internal import Outbound
package import Schema
internal import World

/// Why the embeddings server gave no vectors.
package struct EmbeddingsError: Error, CustomStringConvertible {
    /// Whether the texts may be the cause, for example by having too many tokens.
    let mayBeRefusal: Bool
    /// This never quotes the server, whose errors may repeat the API key or a user's text.
    package let description: String

    init(_ problem: String, mayBeRefusal: Bool = false) {
        self.mayBeRefusal = mayBeRefusal
        description = "the embeddings server \(problem)"
    }
}

/// A server with OpenAI's `/v1/embeddings`. Nothing in its answers is trusted.
package struct EmbeddingsServer: Sendable, Equatable {
    package static let dimensionCountMax = 4_096

    package var url: String
    package var model: String
    package var apiKey: String
    /// The length that all vectors must have, or 0 while it is unknown.
    package var dimensionCount: Int

    package init(url: String, model: String, apiKey: String, dimensionCount: Int) {
        self.url = url
        self.model = model
        self.apiKey = apiKey
        self.dimensionCount = dimensionCount
    }

    /// Returns nil if search by meaning is off.
    package init?(_ settings: SettingsAnswer) {
        self.init(
            url: settings[.embeddingsURL], model: settings[.embeddingsModel],
            apiKey: settings[.embeddingsAPIKey],
            dimensionCount: Int(clamping: settings[.embeddingsDimensions]))
        guard !url.isEmpty, dimensionCount > 0, settings[.searchEnabled] else {
            return nil
        }
    }

    /// Identifies the vectors' space. It is stored with them, and a new URL doesn't change it.
    package var modelID: UInt64 {
        model.utf8.reduce(scrambled(UInt64(dimensionCount))) { scrambled($0 ^ UInt64($1)) }
    }

    /// Servers are commonly named with or without the rest of the path.
    private var endpoint: String {
        let base = url.hasSuffix("/") ? String(url.dropLast()) : url
        if base.contains("?") || base.hasSuffix("/embeddings") { return base }
        return base + (base.hasSuffix("/v1") ? "/embeddings" : "/v1/embeddings")
    }

    /// Returns a vector for each text.
    package func embed(_ texts: [String], within timeout: Duration) async throws(EmbeddingsError)
        -> [Embedding]
    {
        let input = array(texts.map { JSONValue(.string($0)) })
        let body = object([("model", .string(model)), ("input", input)]).text
        let headers = apiKey.isEmpty ? [] : ["Authorization: Bearer \(apiKey)"]
        var post = HTTPPost(
            endpoint, headers: ["Content-Type: application/json"] + headers, body: Array(body.utf8),
            timeout: timeout)
        // An indented number takes up to 40 bytes.
        post.responseByteCountMax = (texts.count * 40 + 4) * Self.dimensionCountMax
        let response: HTTPPost.Response
        do { response = try await post.send() } catch {
            throw EmbeddingsError(
                "gives no usable answer (\(error)); check that it runs at its URL")
        }
        switch response.status {
        case 200: return try embeddings(in: response.body, count: texts.count)
        case 401, 403:
            throw EmbeddingsError("refuses the API key; give another one with --credentials")
        case 404: throw EmbeddingsError("answers 404; check its URL and the model's name")
        case let status:
            throw EmbeddingsError(
                "answers \(status); see its log",
                mayBeRefusal: [400, 413, 422, 500].contains(status))
        }
    }

    package func embeddings(in body: [UInt8], count: Int) throws(EmbeddingsError) -> [Embedding] {
        let malformed = EmbeddingsError(
            "answers with no valid vectors; check that it has OpenAI's /v1/embeddings",
            mayBeRefusal: true)
        let limits = JSONLimits(
            byteCountMax: body.count, depthMax: 8,
            valueCountMax: (count + 1) * (Self.dimensionCountMax + 16))
        guard let rows = (try? JSONValue(parsing: body, limits: limits))?["data"]?.items,
            rows.count == count
        else { throw malformed }
        var found = [Embedding?](repeating: nil, count: count)
        for (place, row) in rows.enumerated() {
            let numbers = (row["embedding"]?.items ?? []).map { value -> Double in
                guard case .number(let number) = value.content else { return .nan }
                return Double(number.text) ?? .nan
            }
            let index = row["index"]?.integer ?? place
            guard let embedding = Embedding(numbers), numbers.count <= Self.dimensionCountMax,
                found.indices.contains(index), found[index] == nil
            else { throw malformed }
            guard dimensionCount == 0 || numbers.count == dimensionCount else {
                throw EmbeddingsError(
                    "gives \(numbers.count) dimensions instead of \(dimensionCount); if its model "
                        + "has changed, run `cairn admin embeddings set` again")
            }
            found[index] = embedding
        }
        return found.compactMap(\.self)
    }

    /// Checks that the server embeds a text that no server would refuse.
    package func probe() async throws(EmbeddingsError) {
        _ = try await embed(["A short test."], within: .seconds(20))
    }

    /// Finds the model's dimensions, and the cosine from which its texts count as related. Unrelated
    /// texts have a cosine of 0 in some models and of 0.75 in others.
    package func measure() async throws(EmbeddingsError) -> (
        dimensionCount: Int, similarityPercentMin: Int
    ) {
        let unrelated = [
            "The invoice is due at the end of the month.", "Simmer the onions until they are soft.",
            "A glacier moves a few metres each year.", "The goalkeeper saved two penalties.",
            "Restart the router to install the update.", "She played the sonata from memory.",
        ]
        let vectors = try await embed(unrelated, within: .seconds(60))
        let cosines = vectors.indices.flatMap { one in vectors[..<one].map(vectors[one].cosine) }
        let usual = max(0, cosines.reduce(0, +) / Double(cosines.count))
        return (
            vectors[0].values.count, min(100, Int((100 * (usual + 0.3 * (1 - usual))).rounded()))
        )
    }
}
