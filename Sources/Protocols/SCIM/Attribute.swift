internal import HTTP

/// The definition of an attribute (RFC 7643, section 7).
struct Attribute: Sendable {
    enum Kind: String { case string, boolean, reference, complex }

    let name: String
    var kind = Kind.string
    var isMultiValued = false
    var isRequired = false
    var isUnique = false
    var subAttributes: [Attribute] = []

    func subAttribute(_ name: String) -> Attribute? {
        let wanted = name.lowercased()
        return subAttributes.first { $0.name.lowercased() == wanted }
    }

    /// Checks a client's value, and returns it with the defined names and types. Unknown attributes
    /// are left out, because providers send many by default.
    func normalized(_ value: Value) throws -> Value {
        try isMultiValued ? .list(value.items.map(normalizedItem)) : normalizedItem(value)
    }

    func normalizedItem(_ item: Value) throws -> Value {
        switch kind {
        case .string, .reference: if let text = item.text { return .string(text) }
        // Entra ID sends "True" and "False".
        case .boolean: if let flag = Bool(item.text?.lowercased() ?? "") { return .boolean(flag) }
        case .complex:
            guard case .object = item else { break }
            return .object(
                try subAttributes.reduce(into: [:]) {
                    $0[$1.name] = try item[$1.name].map($1.normalized)
                })
        }
        throw HTTPError(.invalidValue, "\(name) must have the type \(kind)")
    }

    var definition: Value {
        var value: Value = [
            "name": .string(name), "type": .string(kind.rawValue),
            "multiValued": .boolean(isMultiValued), "required": .boolean(isRequired),
            "caseExact": false, "mutability": "readWrite", "returned": "default",
            "uniqueness": isUnique ? "server" : "none",
        ]
        if kind == .complex { value["subAttributes"] = .list(subAttributes.map(\.definition)) }
        if kind == .reference { value["referenceTypes"] = ["User"] }
        return value
    }
}
