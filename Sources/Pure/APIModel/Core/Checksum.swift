package import Crypto
package import JSON

/// A SHA-256 checksum in hex digits.
extension Digest: APIValue {
    package static var schema: ValueSchema { .string(pattern: "^[0-9a-fA-F]{64}$") }

    package init(json: JSONValue, _: UnknownFields) throws {
        guard let digest = json.string.flatMap(Digest.init(hex:)) else {
            throw FieldError("must be a SHA-256 checksum in 64 hex digits")
        }
        self = digest
    }

    package var json: JSONValue { hex.json }

    package func write(to writer: inout JSONWriter) { writer.write(hexadecimal: bytes.span) }

    /// The initial value of a required checksum field.
    package static var zero: Digest { Digest(bytes: .init(repeating: 0)) }
}
