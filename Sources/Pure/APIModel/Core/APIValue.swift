package import JSON
package import World

/// A value that can write itself as JSON.
package protocol JSONWritable: Sendable {
    func write(to writer: inout JSONWriter)
}

extension JSONValue: JSONWritable {
    package func write(to writer: inout JSONWriter) { writer.write(self) }
}

extension Optional: JSONWritable where Wrapped: JSONWritable {
    package func write(to writer: inout JSONWriter) {
        if let self { self.write(to: &writer) } else { writer.writeNull() }
    }
}

/// A value that has a JSON form and a schema. `write(to:)` gives the same text as `json`, and
/// frequent types implement it without building the tree.
package protocol APIValue: JSONWritable {
    static var schema: ValueSchema { get }
    /// Throws a `FieldError` if the JSON doesn't fit the schema.
    init(json: JSONValue, _ unknownFields: UnknownFields) throws
    var json: JSONValue { get }
}

extension APIValue {
    package func write(to writer: inout JSONWriter) { writer.write(json) }
}

/// What a reader does with a field that it doesn't know.
package enum UnknownFields: Sendable {
    /// Servers reject unknown fields, since a misspelled condition or expiry must not be ignored.
    case reject
    /// Clients ignore unknown fields, since a newer server may send more fields.
    case ignore
}

package indirect enum ValueSchema: Sendable {
    case string(format: String? = nil, pattern: String? = nil)
    case enumeration([String])
    case integer(ClosedRange<Int>)
    /// A number with three decimal places.
    case decimal
    case boolean
    case array(ValueSchema, count: ClosedRange<Int>? = nil)
    case object(any APIObject.Type)
    case anyOf([ValueSchema])
    /// An object with arbitrary members.
    case freeForm
    /// Bytes that aren't JSON.
    case binary
    /// The absence of a body.
    case empty
}

extension String: APIValue {
    package static var schema: ValueSchema { .string() }

    package init(json: JSONValue, _: UnknownFields) throws {
        guard let text = json.string else { throw FieldError("must be a string") }
        self = text
    }

    package var json: JSONValue { JSONValue(.string(self)) }

    package func write(to writer: inout JSONWriter) { writer.write(self) }
}

/// The API has no negative numbers.
extension Int: APIValue {
    package static var schema: ValueSchema { .integer(0...Int.max) }

    package init(json: JSONValue, _: UnknownFields) throws {
        guard let integer = json.integer, integer >= 0 else {
            throw FieldError("must be a whole number, 0 or more")
        }
        self = integer
    }

    package var json: JSONValue { JSONValue(number(self)) }

    package func write(to writer: inout JSONWriter) { writer.write(self) }
}

extension Bool: APIValue {
    package static var schema: ValueSchema { .boolean }

    package init(json: JSONValue, _: UnknownFields) throws {
        guard let flag = json.boolean else { throw FieldError("must be true or false") }
        self = flag
    }

    package var json: JSONValue { JSONValue(.boolean(self)) }

    package func write(to writer: inout JSONWriter) { writer.write(self) }
}

extension Array: APIValue, JSONWritable where Element: APIValue {
    package static var schema: ValueSchema { .array(Element.schema) }

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package init(json: JSONValue, _ unknownFields: UnknownFields) throws {
        guard case .array(let items) = json.content else { throw FieldError("must be a list") }
        self = try items.enumerated().map { index, item in
            try FieldError.prefixing("[\(index)]") { try Element(json: item, unknownFields) }
        }
    }

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package var json: JSONValue { JSONValue(.array(map(\.json))) }

    package func write(to writer: inout JSONWriter) {
        let elements = span
        writer.beginArray()
        for index in elements.indices {
            writer.beginElement()
            elements[index].write(to: &writer)
        }
        writer.endArray()
    }
}

/// An RFC 3339 time. A date without a time means midnight in UTC.
extension WallTime: APIValue {
    package static var schema: ValueSchema {
        .anyOf([.string(format: "date-time"), .string(format: "date")])
    }

    package init(json: JSONValue, _: UnknownFields) throws {
        guard let text = json.string,
            let time = WallTime(text: text.utf8.count == 10 ? text + "T00:00:00Z" : text)
        else {
            throw FieldError(
                "must be a date from 1970 to 2261, such as 2027-01-31 or 2027-01-31T09:30:00Z")
        }
        self = time
    }

    package var json: JSONValue { JSONValue(.string(preciseText)) }

    package func write(to writer: inout JSONWriter) {
        preciseShortText.withBytes { writer.write(utf8: $0) }
    }

    /// The initial value of a required time field.
    package static var zero: WallTime { WallTime(nanosecondsSince1970: 0) }
}

/// One of a fixed set of words.
package protocol APIEnumeration: APIValue, CaseIterable, RawRepresentable<String> {}

extension APIEnumeration {
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static var schema: ValueSchema { .enumeration(allCases.map(\.rawValue)) }

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package init(json: JSONValue, _: UnknownFields) throws {
        guard let value = json.string.flatMap(Self.init(rawValue:)) else {
            throw FieldError(
                "must be one of " + Self.allCases.map(\.rawValue).joined(separator: ", "))
        }
        self = value
    }

    package var json: JSONValue { JSONValue(.string(rawValue)) }

    package func write(to writer: inout JSONWriter) { writer.write(rawValue) }
}

extension API {
    /// The output of an operation whose response has no body.
    package struct NoContent: APIValue {
        package static var schema: ValueSchema { .empty }
        package init() {}
        package init(json: JSONValue, _: UnknownFields) {}
        package var json: JSONValue { JSONValue(.null) }
    }

    /// Stands for bytes that the handler and the client stream themselves.
    package struct Bytes: APIValue {
        package static var schema: ValueSchema { .binary }
        package init() {}
        package init(json: JSONValue, _: UnknownFields) {}
        package var json: JSONValue { JSONValue(.null) }
    }

    /// POSIX permission bits, written in octal as for `chmod`.
    package struct Mode: APIValue, Equatable {
        package let bits: UInt32

        package static var schema: ValueSchema { .string(pattern: "^[0-7]{3,4}$") }

        package init(_ bits: UInt32) { self.bits = bits }

        package init(json: JSONValue, _: UnknownFields) throws {
            guard let text = json.string, (3...4).contains(text.utf8.count),
                text.utf8.allSatisfy({ (48...55).contains($0) }), let bits = UInt32(text, radix: 8)
            else { throw FieldError("must have three or four octal digits, such as 0644") }
            self.bits = bits
        }

        package var json: JSONValue { digits.string.json }

        package func write(to writer: inout JSONWriter) {
            digits.withBytes { writer.write(utf8: $0) }
        }

        private var digits: ShortText {
            var text = ShortText()
            for shift in stride(from: 9, through: 0, by: -3) {
                text.append(decimal: UInt64(bits >> shift & 7), digitCount: 1)
            }
            return text
        }
    }

    /// A media type. Downloads send it as a header, so it must be a valid header value.
    package struct MediaType: APIValue, Equatable {
        package let text: String

        package static var schema: ValueSchema { .string(pattern: "^[ -~]{0,127}$") }

        package init(_ text: String) { self.text = text }

        package init(json: JSONValue, _: UnknownFields) throws {
            guard let text = json.string, text.utf8.count <= 127,
                text.utf8.allSatisfy({ (32...126).contains($0) })
            else { throw FieldError("must have at most 127 printable ASCII characters") }
            self.text = text
        }

        package var json: JSONValue { text.json }
    }
}
