/// A Reed-Solomon code with two parity fragments. The raw value is the number of data fragments.
package enum ErasureCode: UInt8, CaseIterable, Comparable, Sendable, CustomStringConvertible {
    case twoPlusTwo = 2
    case threePlusTwo = 3
    case fourPlusTwo = 4

    package static let parityCount = 2

    /// Any this many fragments give the chunk.
    package var dataCount: Int { Int(rawValue) }
    package var fragmentCount: Int { dataCount + Self.parityCount }

    /// The code's fragments, in the order of their indexes.
    package var kinds: [PieceKind] { (0..<fragmentCount).map { .fragment(self, index: $0) } }

    package var description: String { "\(dataCount)+\(Self.parityCount)" }

    package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

/// The kind of a stored piece: a replica of the whole chunk, or a fragment.
package enum PieceKind: Hashable, Comparable, Sendable, CustomStringConvertible {
    case replica
    /// The data fragments come first, and then the parity fragments.
    case fragment(ErasureCode, index: Int)

    package static let all = [.replica] + ErasureCode.allCases.flatMap(\.kinds)

    /// The kind's number in messages and on disk.
    package var number: UInt32 {
        guard case .fragment(let code, let index) = self else { return 0 }
        return UInt32(code.dataCount << 4 | index)
    }

    package init?(number: UInt32) {
        guard let kind = Self.all.first(where: { $0.number == number }) else { return nil }
        self = kind
    }

    package var description: String {
        guard case .fragment(let code, let index) = self else { return "replica" }
        return "fragment \(index) of \(code)"
    }
}
