/// A Protobuf message, on the wire or in the store. `Proto/*.proto` is the contract with other
/// versions of this program, and with data written years ago.
///
/// From each message the build generates protobuf-c's C struct (module CSchema) and a Swift
/// struct with the same fields. Our own schema-generator writes the Swift part, because protoc-c
/// has none and because our rules go beyond protobuf's:
///
/// 1. Every text, bytes and repeated field states its limit in its comment ("At most 64 bytes",
///    "Exactly 16 bytes", "At most 16 items"). That limit is enforced both when encoding and when
///    decoding, with an error that names the field.
/// 2. The same value always gives the same bytes: fields are written in the order of their numbers,
///    and the generator rejects maps and floating point.
/// 3. A message that lacks a required field or a oneof is rejected. New fields are optional. No
///    field is removed, renumbered or given another type.
/// 4. An enum value that this version does not know is rejected, never guessed: it could change the
///    meaning of its message.
/// 5. Unknown fields, which a newer version has written, are skipped and not kept. A node must not
///    rewrite a stored value whose newer fields it would drop: new fields are written only once
///    every node of the cluster knows them.
/// 6. No message contains itself, even indirectly, so the nesting of a decoded message is bounded
///    by the schema and needs no counter.
/// 7. Text is UTF-8 without NUL.
///
/// Encode and decode through a `Coder`, which reuses its memory.
package protocol Message: Equatable, Sendable {
    static var layout: Layout { get }

    /// Converts protobuf-c's struct. Throws if it breaks a schema rule that protobuf-c doesn't
    /// check.
    init(_ native: Native) throws(SchemaError)
    func fill(_ arena: Arena) throws(SchemaError) -> Native
}

extension Message {
    /// The message's name in the `.proto` files.
    package static var name: String { String(describing: Self.self) }
}

/// A pointer to a message in protobuf-c's memory layout, inside an arena.
@safe package struct Native {
    let address: UnsafeMutableRawPointer

    init(_ address: UnsafeMutableRawPointer?) {
        guard let address = unsafe address else {
            preconditionFailure("a present message must have an address")
        }
        unsafe self.address = address
    }

    func bound<Struct>(to type: Struct.Type) -> UnsafeMutablePointer<Struct> {
        unsafe address.assumingMemoryBound(to: type)
    }
}

/// The reason why a message couldn't be encoded or decoded. No part of the message was used.
package enum SchemaError: Error, Equatable {
    case tooLarge(message: String, byteCount: Int, max: Int)
    /// The bytes are truncated, corrupt, of another message type, or lack a required field.
    case malformed(message: String)
    /// Decoding would exceed the memory limit, as with many tiny fields in a small message.
    case tooComplex(message: String, byteCountMax: Int)
    case missing(field: String)
    case unknownValue(field: String, value: UInt32)
    case tooLong(field: String, byteCount: Int, max: Int)
    case wrongLength(field: String, byteCount: Int, expected: Int)
    case tooMany(field: String, count: Int, max: Int)
    case notText(field: String)
}

extension SchemaError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .tooLarge(let message, let byteCount, let max):
            "\(message) of \(byteCount) bytes, at most \(max) are allowed; split the request"
        case .malformed(let message):
            "not a \(message): truncated, corrupt or missing a required field; check that "
                + "both sides run compatible versions"
        case .tooComplex(let message, let byteCountMax):
            "\(message) needs more than \(byteCountMax) bytes to decode; send fewer items"
        case .missing(let field):
            "\(field) is missing, or a version newer than this one wrote it; upgrade this node"
        case .unknownValue(let field, let value):
            "\(field) has the value \(value), unknown to this version; upgrade this node"
        case .tooLong(let field, let byteCount, let max):
            "\(field) of \(byteCount) bytes, at most \(max) are allowed; shorten it"
        case .wrongLength(let field, let byteCount, let expected):
            "\(field) of \(byteCount) bytes, it must have \(expected)"
        case .tooMany(let field, let count, let max):
            "\(field) with \(count) items, at most \(max) are allowed; send fewer at a time"
        case .notText(let field):
            "\(field) is not UTF-8, or has a NUL in it; send text"
        }
    }
}
