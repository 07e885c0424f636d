/// A vector with 8 bits for each dimension. Only its direction matters.
package struct Embedding: Sendable, Equatable {
    /// The values are signed.
    package let values: [UInt8]

    /// Returns nil unless the numbers are finite and give a direction.
    package init?(_ numbers: [Double]) {
        guard numbers.allSatisfy(\.isFinite), let largest = numbers.map(abs).max(), largest > 0
        else { return nil }
        values = numbers.map { UInt8(bitPattern: Int8(($0 / largest * 127).rounded())) }
    }

    func cosine(to other: Embedding) -> Double {
        product(with: other) / (product(with: self) * other.product(with: other)).squareRoot()
    }

    private func product(with other: Embedding) -> Double {
        zip(values, other.values).reduce(0) {
            $0 + Double(Int8(bitPattern: $1.0)) * Double(Int8(bitPattern: $1.1))
        }
    }
}
