/// A position in a group's log. The first entry has index 1; `.zero` is the position before it.
///
/// Arithmetic traps rather than wraps: an index below zero or above `UInt64.max` is a bug in the
/// core, never data.
package struct LogIndex: Hashable, Sendable, CustomStringConvertible {
    package let rawValue: UInt64

    /// The index before the first entry. A member with an empty log acknowledges it.
    package static let zero = LogIndex(0)

    /// An index past every entry. An empty majority commits it, since it needs no acknowledgement.
    package static let max = LogIndex(.max)

    package init(_ rawValue: UInt64) {
        self.rawValue = rawValue
    }

    package static func + (index: LogIndex, count: Int) -> LogIndex {
        index.advanced(by: count)
    }

    package static func - (index: LogIndex, count: Int) -> LogIndex {
        index.advanced(by: -count)
    }

    package static func += (index: inout LogIndex, count: Int) {
        index = index + count
    }

    package static func -= (index: inout LogIndex, count: Int) {
        index = index - count
    }

    /// How many entries `later` is ahead; negative if it is behind.
    package static func - (later: LogIndex, earlier: LogIndex) -> Int {
        earlier.distance(to: later)
    }

    package var description: String { self == .max ? "∞" : String(rawValue) }
}

/// Allows iterating over a range of the log: `for index in first...last`.
extension LogIndex: Strideable {
    // Both operators are explicit, because Strideable's defaults use `distance`, which traps across
    // 2^63.
    package static func == (left: LogIndex, right: LogIndex) -> Bool {
        left.rawValue == right.rawValue
    }

    package static func < (left: LogIndex, right: LogIndex) -> Bool {
        left.rawValue < right.rawValue
    }

    package func distance(to other: LogIndex) -> Int {
        other.rawValue >= rawValue
            ? Int(other.rawValue - rawValue) : -Int(rawValue - other.rawValue)
    }

    package func advanced(by count: Int) -> LogIndex {
        let magnitude = UInt64(count.magnitude)
        return LogIndex(count >= 0 ? rawValue + magnitude : rawValue - magnitude)
    }
}

extension LogIndex: ExpressibleByIntegerLiteral {
    package init(integerLiteral value: UInt64) {
        self.init(value)
    }
}
