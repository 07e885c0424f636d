/// What a search by meaning looks for.
package struct Meaning: Equatable, Sendable {
    /// Vectors of different models can't be compared.
    package var model: UInt64
    /// One signed byte for each dimension.
    package var vector: [UInt8]
    /// Less similar texts are no hits. Otherwise every search would find every text.
    package var similarityMin: UInt32

    package init(model: UInt64, vector: [UInt8], similarityMin: UInt32) {
        self.model = model
        self.vector = vector
        self.similarityMin = similarityMin
    }
}

package struct SimilarText: Equatable, Sendable {
    package var item: UInt64
    package var version: UInt64
    /// The cosine between the meaning and the text's closest passage, in millionths.
    package var similarity: UInt32
}

/// The vectors of a text's passages, with their lengths.
struct PassageVectors {
    let dimensionCount: Int
    private let values: [UInt8]
    private let lengths: [Double]

    /// Values that don't fill whole vectors give no vectors.
    init(_ values: [UInt8], dimensionCount: Int) {
        self.values = values
        self.dimensionCount = dimensionCount
        let isWhole = dimensionCount > 0 && values.count % dimensionCount == 0
        lengths = (0..<(isWhole ? values.count / dimensionCount : 0)).map { passage in
            let start = passage * dimensionCount
            let vector = values.span.extracting(start..<start + dimensionCount)
            return Double(Self.product(vector, vector)).squareRoot()
        }
    }

    /// An estimate that includes the allocations and the cache's entry.
    var byteCount: Int { values.count + 8 * lengths.count + 128 }

    /// The highest cosine between a passage and the single vector of `other`, in millionths.
    func similarity(to other: PassageVectors) -> UInt32 {
        guard other.dimensionCount == dimensionCount, other.lengths.count == 1 else { return 0 }
        var best = 0.0
        for passage in lengths.indices {
            let start = passage * dimensionCount
            let product = Self.product(
                values.span.extracting(start..<start + dimensionCount), other.values.span)
            // A positive product implies that neither length is 0.
            guard product > 0 else { continue }
            best = max(best, Double(product) / (lengths[passage] * other.lengths[0]))
        }
        return UInt32((min(best, 1) * 1e6).rounded())
    }

    /// The compiler vectorizes this loop. The sum of 4,096 products fits into 27 bits.
    private static func product(_ left: Span<UInt8>, _ right: Span<UInt8>) -> Int32 {
        var sum: Int32 = 0
        for index in 0..<min(left.count, right.count) {
            let (one, other) = unsafe (left[unchecked: index], right[unchecked: index])
            sum &+= Int32(Int8(bitPattern: one)) &* Int32(Int8(bitPattern: other))
        }
        return sum
    }
}
