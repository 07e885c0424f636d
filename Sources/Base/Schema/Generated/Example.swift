// Made from example.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum ExampleOneOrOther: Equatable, Sendable {
    case one(Detail)
    case other(Nothing)
}

/// An example with every kind of field that the schema generator supports. It is a model for new
/// messages and the input of the generator's tests, and is never sent or stored.
package struct Example: Message {
    package var flag: Bool
    package var small: Int32
    package var signedNumber: Int64
    package var hash: UInt64
    package var maybeFlag: Bool?
    package var maybeNumber: UInt32?
    /// At most 16 bytes.
    package var maybeText: String?
    /// At most 16 bytes.
    package var maybeBytes: [UInt8]?
    package var maybeOutcome: Outcome?
    /// At most 4 items of at most 1 KiB.
    package var pieces: [[UInt8]]
    package var oneOrOther: ExampleOneOrOther

    package init(
        flag: Bool, small: Int32, signedNumber: Int64, hash: UInt64, maybeFlag: Bool? = nil,
        maybeNumber: UInt32? = nil, maybeText: String? = nil, maybeBytes: [UInt8]? = nil,
        maybeOutcome: Outcome? = nil, pieces: [[UInt8]] = [], oneOrOther: ExampleOneOrOther
    ) {
        self.flag = flag
        self.small = small
        self.signedNumber = signedNumber
        self.hash = hash
        self.maybeFlag = maybeFlag
        self.maybeNumber = maybeNumber
        self.maybeText = maybeText
        self.maybeBytes = maybeBytes
        self.maybeOutcome = maybeOutcome
        self.pieces = pieces
        self.oneOrOther = oneOrOther
    }

    package static let layout = unsafe Layout(cairn__example__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Example.self)
        flag = unsafe c.pointee.flag != 0
        small = unsafe c.pointee.small
        signedNumber = unsafe c.pointee.signed_number
        hash = unsafe c.pointee.hash
        maybeFlag = unsafe c.pointee.has_maybe_flag != 0 ? c.pointee.maybe_flag != 0 : nil
        maybeNumber = unsafe c.pointee.has_maybe_number != 0 ? c.pointee.maybe_number : nil
        maybeText =
            unsafe try c.pointee.maybe_text != nil
            ? readText(c.pointee.maybe_text, max: 16, "Example.maybe_text") : nil
        maybeBytes =
            unsafe try c.pointee.has_maybe_bytes != 0
            ? readBytes(c.pointee.maybe_bytes, max: 16, "Example.maybe_bytes") : nil
        maybeOutcome =
            unsafe try c.pointee.has_maybe_outcome != 0
            ? readValue(c.pointee.maybe_outcome.rawValue, "Example.maybe_outcome") : nil
        pieces = unsafe try readList(
            c.pointee.pieces, count: c.pointee.n_pieces, max: 4, "Example.pieces"
        ) { item throws(SchemaError) in unsafe try readBytes(item, max: 1024, "Example.pieces") }
        switch unsafe c.pointee.one_or_other_case.rawValue {
        case 11:
            oneOrOther = unsafe try .one(Detail(Native(c.pointee.one)))
        case 12:
            oneOrOther = unsafe try .other(Nothing(Native(c.pointee.other)))
        default: throw .missing(field: "Example.one_or_other")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__example__init, for: "Example")
        unsafe c.pointee.flag = flag ? 1 : 0
        unsafe c.pointee.small = small
        unsafe c.pointee.signed_number = signedNumber
        unsafe c.pointee.hash = hash
        if let maybeFlag {
            unsafe c.pointee.has_maybe_flag = 1
            unsafe c.pointee.maybe_flag = maybeFlag ? 1 : 0
        }
        if let maybeNumber {
            unsafe c.pointee.has_maybe_number = 1
            unsafe c.pointee.maybe_number = maybeNumber
        }
        if let maybeText {
            unsafe c.pointee.maybe_text = try arena.text(maybeText, max: 16, "Example.maybe_text")
        }
        if let maybeBytes {
            unsafe c.pointee.has_maybe_bytes = 1
            unsafe c.pointee.maybe_bytes = try arena.bytes(
                maybeBytes, max: 16, "Example.maybe_bytes")
        }
        if let maybeOutcome {
            unsafe c.pointee.has_maybe_outcome = 1
            unsafe c.pointee.maybe_outcome = Cairn__Outcome(rawValue: maybeOutcome.rawValue)
        }
        unsafe (c.pointee.pieces, c.pointee.n_pieces) = try arena.list(
            pieces, max: 4, "Example.pieces"
        ) { item throws(SchemaError) in unsafe try arena.bytes(item, max: 1024, "Example.pieces") }
        switch oneOrOther {
        case .one(let value):
            unsafe c.pointee.one_or_other_case = .init(rawValue: 11)
            unsafe c.pointee.one = try value.fill(arena).bound(to: Cairn__Detail.self)
        case .other(let value):
            unsafe c.pointee.one_or_other_case = .init(rawValue: 12)
            unsafe c.pointee.other = try value.fill(arena).bound(to: Cairn__Nothing.self)
        }
        return unsafe Native(c)
    }
}

/// A message may be empty.
package struct Nothing: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__nothing__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__nothing__init, for: "Nothing")
        return unsafe Native(c)
    }
}
