/// The limits within which `Chunker` cuts content.
package struct ChunkSizes: Hashable, Sendable {
    /// Content up to this size is one chunk. Only the last chunk of longer content may be smaller.
    package let minimum: Int
    package let average: Int
    package let maximum: Int

    package init(minimum: Int, average: Int, maximum: Int) {
        precondition(minimum >= 1 && average > minimum && maximum >= max(average, 2 * minimum))
        self.minimum = minimum
        self.average = average
        self.maximum = maximum
    }

    /// Sizes in the proportions of `standard`.
    package init(minimum: Int) {
        self.init(minimum: minimum, average: 4 * minimum, maximum: 16 * minimum)
    }

    /// From 256 KiB to 4 MiB, and 1 MiB on average.
    package static let standard = ChunkSizes(minimum: 256 << 10)
}
