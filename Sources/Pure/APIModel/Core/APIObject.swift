package import JSON

/// A struct whose properties are listed in a table of fields.
package protocol FieldTable: Sendable {
    init()
    static var fields: [Field<Self>] { get }
}

extension FieldTable {
    /// Creates a value, and sets its properties: `API.CreateFolder { $0.name = "Photos" }`.
    package init(_ configure: (inout Self) throws -> Void) rethrows {
        self.init()
        try configure(&self)
    }

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    static var descriptions: [FieldDescription] { fields.map(\.description) }

    /// Sets the properties that are sent in the HTTP body, from the body's JSON.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package mutating func read(body json: JSONValue, _ unknownFields: UnknownFields) throws {
        guard case .object(let members) = json.content else {
            throw FieldError("must be a JSON object")
        }
        if unknownFields == .reject {
            var names: [String] = []
            for field in Self.fields where field.description.location == .body {
                names.append(field.description.name)
            }
            for member in members where !names.contains(member.name) {
                try Self.requireKnown(member.name, in: .body)
            }
        }
        for field in Self.fields where field.description.location == .body {
            let name = field.description.name
            // Lengths are much faster to compare than strings.
            let index = members.indices.first {
                members[$0].name.utf8.count == name.utf8.count && members[$0].name == name
            }
            try field.read(index.map { members[$0].value }, into: &self, unknownFields)
        }
    }

    /// The JSON object of the properties that are sent in the HTTP body.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package var body: JSONValue {
        var members: [JSONMember] = []
        for field in Self.fields where field.description.location == .body {
            if let value = field.write(self) {
                members.append(JSONMember(field.description.name, value))
            }
        }
        return JSONValue(.object(members))
    }

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    static func requireKnown(_ name: String, in location: FieldLocation) throws {
        if fields.contains(where: {
            $0.description.location == location && $0.description.name == name
        }) {
            return
        }
        let known = descriptions.filter { $0.location == location }.map(\.name)
        let list = known.map { "`\($0)`" }.joined(separator: ", ")
        throw FieldError(
            known.isEmpty ? "is unknown; this request takes none" : "is unknown; use \(list)",
            name: String(name.unicodeScalars.prefix(100)), in: location)
    }
}

/// A JSON object that has a schema of its own in the OpenAPI document.
package protocol APIObject: APIValue, FieldTable {
    /// The name of the object's OpenAPI schema. Defaults to the name of the type.
    static var schemaName: String { get }
}

extension APIObject {
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static var schemaName: String { "\(Self.self)" }
    package static var schema: ValueSchema { .object(Self.self) }

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package init(json: JSONValue, _ unknownFields: UnknownFields) throws {
        self.init()
        try read(body: json, unknownFields)
    }

    package var json: JSONValue { body }

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package func write(to writer: inout JSONWriter) {
        MemberWriter.writeObject(self, to: &writer)
    }
}
