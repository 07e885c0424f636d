internal import JSON

package enum FieldLocation: Sendable {
    case path, query, header, body
}

/// What the OpenAPI document says about a field.
package struct FieldDescription: Sendable {
    package let name: String
    package let location: FieldLocation
    package let summary: String
    package fileprivate(set) var schema: ValueSchema
    package let isRequired: Bool
    /// Whether null is a value of its own, and not just a way to leave the field out.
    package let isNullable: Bool
}

/// Connects a property of `Root` with a JSON field or a request parameter.
///
/// Its functions, and others of this folder, are not specialised: a copy for each of several hundred
/// types would triple the module's build time. Such code is slow to copy a struct, so this is a class.
package final class Field<Root: Sendable>: Sendable {
    package typealias Property<Value> = any WritableKeyPath<Root, Value> & Sendable

    package let description: FieldDescription
    private let reader: @Sendable (inout Root, JSONValue, UnknownFields) throws -> Void
    /// Returns the field's JSON value, or nil if the field is left out.
    let write: @Sendable (Root) -> JSONValue?
    /// Writes that value with its name, straight into bytes.
    let member: MemberWriter<Root>

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    private init(
        description: FieldDescription,
        reader: @escaping @Sendable (inout Root, JSONValue, UnknownFields) throws -> Void,
        write: @escaping @Sendable (Root) -> JSONValue?, member: MemberWriter<Root>
    ) {
        (self.description, self.reader, self.write, self.member) = (
            description, reader, write, member
        )
    }

    // MARK: Kinds of fields

    /// A field that is always present.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static func required<Value: APIValue>(
        _ name: String, _ property: Property<Value>, in location: FieldLocation = .body,
        _ summary: String = ""
    ) -> Field {
        Field(
            description: FieldDescription(
                name: name, location: location, summary: summary, schema: Value.schema,
                isRequired: true, isNullable: false),
            reader: { $0[keyPath: property] = try Value(json: $1, $2) },
            write: { $0[keyPath: property].json }, member: .always(name, property))
    }

    /// A field that is left out if the property is nil.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static func optional<Value: APIValue>(
        _ name: String, _ property: Property<Value?>, in location: FieldLocation = .body,
        _ summary: String = ""
    ) -> Field {
        Field(
            description: FieldDescription(
                name: name, location: location, summary: summary, schema: Value.schema,
                isRequired: false, isNullable: false),
            reader: { $0[keyPath: property] = $1.isNull ? nil : try Value(json: $1, $2) },
            write: { $0[keyPath: property]?.json }, member: .unlessNil(name, property))
    }

    /// A field that may be left out. The property then keeps its initial value.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static func defaulted<Value: APIValue>(
        _ name: String, _ property: Property<Value>, in location: FieldLocation = .body,
        _ summary: String = ""
    ) -> Field {
        Field(
            description: FieldDescription(
                name: name, location: location, summary: summary, schema: Value.schema,
                isRequired: false, isNullable: false),
            reader: { if !$1.isNull { $0[keyPath: property] = try Value(json: $1, $2) } },
            write: { $0[keyPath: property].json }, member: .always(name, property))
    }

    /// A field that is always present, and null if the property is nil.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static func nullable<Value: APIValue>(
        _ name: String, _ property: Property<Value?>, _ summary: String = ""
    ) -> Field {
        Field(
            description: FieldDescription(
                name: name, location: .body, summary: summary, schema: Value.schema,
                isRequired: true, isNullable: true),
            reader: { $0[keyPath: property] = $1.isNull ? nil : try Value(json: $1, $2) },
            write: { $0[keyPath: property]?.json ?? JSONValue(.null) },
            member: .always(name, property))
    }

    /// A field of an update. Leaving it out changes nothing (nil), and null clears the value
    /// (`.some(nil)`).
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static func clearable<Value: APIValue>(
        _ name: String, _ property: Property<Value??>, _ summary: String = ""
    ) -> Field {
        Field(
            description: FieldDescription(
                name: name, location: .body, summary: summary, schema: Value.schema,
                isRequired: false, isNullable: true),
            reader: { $0[keyPath: property] = .some($1.isNull ? nil : try Value(json: $1, $2)) },
            write: { $0[keyPath: property].map { $0?.json ?? JSONValue(.null) } },
            member: .unlessNil(name, property))
    }

    /// A parameter in the path, whose name is in braces there.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static func path<Value: APIValue>(
        _ name: String, _ property: Property<Value>, _ summary: String = ""
    ) -> Field {
        required(name, property, in: .path, summary)
    }

    /// Limits the value of an integer, or the length of a list.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package func limited(to range: ClosedRange<Int>) -> Field {
        var description = description
        let (reader, bounds) = (reader, "\(range.lowerBound) to \(range.upperBound)")
        if case .array(let element, _) = description.schema {
            description.schema = .array(element, count: range)
        } else {
            description.schema = .integer(range)
        }
        return Field(
            description: description,
            reader: { root, json, unknownFields in
                if let integer = json.integer, !range.contains(integer) {
                    throw FieldError("must be \(bounds)")
                }
                if case .array(let items) = json.content, !range.contains(items.count) {
                    throw FieldError("must have \(bounds) items")
                }
                try reader(&root, json, unknownFields)
            }, write: write, member: member)
    }

    /// Flattens the fields of a nested struct that several types share into the fields of `Root`.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static func embedding<Part>(_ property: Property<Part>, _ fields: [Field<Part>])
        -> [Field]
    {
        fields.map { field in
            Field(
                description: field.description,
                reader: { try field.reader(&$0[keyPath: property], $1, $2) },
                write: { field.write($0[keyPath: property]) },
                member: field.member.embedded(at: property))
        }
    }

    // MARK: Reading

    /// `json` is nil if the field is absent.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    func read(_ json: JSONValue?, into root: inout Root, _ unknownFields: UnknownFields) throws {
        guard json != nil || description.isRequired else { return }
        try FieldError.prefixing(description.name, in: description.location) {
            guard let json else { throw FieldError("is missing") }
            try reader(&root, json, unknownFields)
        }
    }
}

extension JSONValue {
    fileprivate var isNull: Bool {
        if case .null = content { true } else { false }
    }
}
