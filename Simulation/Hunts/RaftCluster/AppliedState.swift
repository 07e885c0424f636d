package import Raft

/// A member's state machine: its position in the log, and a digest of all applied entries.
package struct AppliedState: Hashable, Sendable {
    package private(set) var base: LogBase
    /// A hash that is equal for equal histories. It need not be cryptographic, because there is no
    /// adversary.
    package private(set) var digest: UInt64 = 0

    package var index: LogIndex { base.index }

    package init(base: LogBase) { self.base = base }

    package mutating func apply(_ entry: Entry) {
        base.index = entry.index
        base.term = entry.term
        mix(entry.term.rawValue)
        switch entry.payload {
        case .empty, .withheld: mix(1)
        case .command(let bytes): for byte in bytes { mix(UInt64(byte)) }
        case .membership(let membership):
            base.membership = membership
            base.membershipIndex = entry.index
            for member in membership.members { mix(member.id.rawValue) }
        }
    }

    private mutating func mix(_ word: UInt64) {
        digest = (digest ^ word) &* 0x9E37_79B9_7F4A_7C15
        digest ^= digest >> 29
    }
}
