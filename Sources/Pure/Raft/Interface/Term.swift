/// Numbers the leaders of a group: each term has at most one. Terms only grow.
///
/// The upper 16 bits are the group's **epoch**. It grows when an operator recovers the group from a
/// lost quorum (`Replica+Recovery.swift`). So every term of a newer epoch is above every term of an
/// older one, and the rules about terms also exclude former members: their messages are stale and
/// their votes don't count.
package struct Term: Hashable, Comparable, Sendable {
    package let rawValue: UInt64

    /// The term before the first election.
    package static let zero = Term(0)

    private static let roundBitCount: UInt64 = 48

    package init(_ rawValue: UInt64) {
        self.rawValue = rawValue
    }

    /// The first term of an epoch encodes the founder's position among the recovered members. So
    /// two members that are recovered at the same time by mistake don't share a term.
    package init(epoch: UInt16, founder position: Int) {
        precondition(position >= 0 && position < 1 << 16, "a group has fewer members")
        rawValue = UInt64(epoch) << Self.roundBitCount + UInt64(position) + 1
    }

    package var epoch: UInt16 { UInt16(truncatingIfNeeded: rawValue >> Self.roundBitCount) }

    /// The term that a candidate campaigns in.
    package var next: Term {
        let next = Term(rawValue + 1)
        precondition(next.epoch == epoch, "2^48 elections in one epoch: the term was corrupted")
        return next
    }

    package static func < (left: Term, right: Term) -> Bool { left.rawValue < right.rawValue }
}

extension Term: ExpressibleByIntegerLiteral {
    package init(integerLiteral value: UInt64) { self.init(value) }
}

extension Term: CustomStringConvertible {
    /// Formats as `7`, or as `2:7` for term 7 of epoch 2.
    package var description: String {
        let round = rawValue & (1 << Self.roundBitCount - 1)
        return epoch == 0 ? "\(round)" : "\(epoch):\(round)"
    }
}
