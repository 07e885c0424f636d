/// Identifies the life of one store. It is drawn at random when a member's disk is first written,
/// and is lost with the disk. A member that returns with another incarnation has forgotten its
/// votes and acknowledgements, so these no longer count.
package struct Incarnation: Hashable, Comparable, Sendable {
    package let rawValue: UInt64

    /// Matches no store: a member with this value is not trusted under any incarnation.
    package static let void = Incarnation(0)

    package init(_ rawValue: UInt64) { self.rawValue = rawValue }

    package static func < (left: Incarnation, right: Incarnation) -> Bool {
        left.rawValue < right.rawValue
    }
}

extension Incarnation: ExpressibleByIntegerLiteral {
    package init(integerLiteral value: UInt64) { self.init(value) }
}

extension Incarnation: CustomStringConvertible {
    package var description: String { "#" + String(rawValue, radix: 16) }
}
