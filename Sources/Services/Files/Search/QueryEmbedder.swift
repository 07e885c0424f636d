package import Identity

/// The model that gives texts their vectors.
package struct EmbeddingModel: Sendable, Equatable {
    package let id: UInt64
    package let dimensionCount: Int
    /// The lowest cosine between related texts, in millionths.
    package let similarityMin: UInt32

    package init(id: UInt64, dimensionCount: Int, similarityMin: UInt32) {
        self.id = id
        self.dimensionCount = dimensionCount
        self.similarityMin = similarityMin
    }
}

/// Gives search texts their vectors.
package protocol QueryEmbedder: Sendable {
    /// Nil while search by meaning is off.
    var model: EmbeddingModel? { get }

    /// Returns one signed byte for each dimension. Returns nil if that fails or takes too long, or if
    /// the client asks too often.
    func vector(of text: String, by model: EmbeddingModel, for client: ClientID) async -> [UInt8]?
}
