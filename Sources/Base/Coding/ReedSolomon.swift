internal import CISAL

/// A systematic Reed-Solomon code over GF(256), with ISA-L's Cauchy matrix. The data parts come
/// first. Every part is a weighted sum of any `dataCount` different parts.
package struct ReedSolomon: Sendable {
    private let dataCount: Int
    /// For each part, the factors of the data parts.
    private let rows: [[UInt8]]

    package init(dataCount: Int, parityCount: Int) {
        let count = dataCount + parityCount
        precondition(dataCount > 0 && parityCount >= 0 && count <= 256)
        var matrix = [UInt8](repeating: 0, count: count * dataCount)
        unsafe gf_gen_cauchy1_matrix(&matrix, Int32(count), Int32(dataCount))
        self.dataCount = dataCount
        rows = (0..<count).map { Array(matrix[$0 * dataCount..<($0 + 1) * dataCount]) }
    }

    /// The factors with which the parts `sources` add up to the part `target`.
    package func factors(of target: Int, from sources: [Int]) -> [UInt8] {
        precondition(sources.count == dataCount)
        var matrix = sources.flatMap { rows[$0] }
        var inverse = [UInt8](repeating: 0, count: matrix.count)
        let result = unsafe gf_invert_matrix(&matrix, &inverse, Int32(dataCount))
        precondition(result == 0, "the parts must differ")
        return sources.indices.map { column in
            sources.indices.reduce(0) { sum, row in
                sum ^ gf_mul(rows[target][row], inverse[row * dataCount + column])
            }
        }
    }

    /// Adds a multiple of `source` to the bytes of `sum` from `offset` on.
    package static func add(
        _ source: RawSpan, times factor: UInt8, to sum: inout MutableRawSpan, at offset: Int
    ) {
        precondition(offset >= 0 && offset + source.byteCount <= sum.byteCount)
        unsafe source.withUnsafeBytes { source in
            unsafe sum.withUnsafeMutableBytes { sum in
                unsafe cisal_multiply_add(
                    source.baseAddress, factor, sum.baseAddress?.advanced(by: offset),
                    Int32(source.count))
            }
        }
    }
}
