/// One entry of the log.
package struct Entry: Hashable, Sendable {
    package let index: LogIndex
    package let term: Term
    package let payload: Payload

    package init(index: LogIndex, term: Term, payload: Payload) {
        self.index = index
        self.term = term
        self.payload = payload
    }

    /// The bytes that each entry counts in addition to its payload, so that empty entries are
    /// bounded too.
    package static let overheadByteCount = 32

    package var byteCount: Int { Self.overheadByteCount + payload.byteCount }
}

/// The content of an entry. Takes eight bytes, so an array of entries needs one allocation plus one
/// per command.
package enum Payload: Hashable, Sendable {
    /// A new leader's first entry.
    case empty
    case command([UInt8])
    indirect case membership(Membership)
    /// Stands in for a command on a witness, which doesn't receive commands.
    case withheld

    package var byteCount: Int {
        switch self {
        case .empty, .withheld: 0
        case .command(let bytes): bytes.count
        case .membership(let membership): Membership.memberByteCount * membership.members.count
        }
    }
}

extension Entry: CustomStringConvertible {
    /// Formats as index, term and payload: `7/2 command(256)`.
    package var description: String { "\(index)/\(term) \(payload)" }
}

extension Payload: CustomStringConvertible {
    package var description: String {
        switch self {
        case .empty: "empty"
        case .command(let bytes): "command(\(bytes.count))"
        case .membership(let membership): "membership(\(membership))"
        case .withheld: "withheld"
        }
    }
}

/// Consecutive entries. This is a slice, because a batch is split, stored, sent and applied without
/// copying an entry: all slices share the batch's original array.
package typealias Entries = ArraySlice<Entry>

extension Entries {
    /// Formats as `5/2 command(256), 6/2 empty`, or as `5/2…9/2` for more than three entries.
    package var text: String {
        guard let first, let last else { return "none" }
        return count <= 3
            ? map(\.description).joined(separator: ", ")
            : "\(first.index)/\(first.term)…\(last.index)/\(last.term)"
    }
}
