// Shorthands for reading JSON values.
extension JSONValue {
    /// The object's member with this name, or nil.
    package subscript(_ name: String) -> JSONValue? {
        guard case .object(let members) = content else { return nil }
        return members.first { $0.name == name }?.value
    }

    package var string: String? {
        if case .string(let text) = content { text } else { nil }
    }

    package var integer: Int? {
        if case .number(let number) = content { number.integer } else { nil }
    }

    package var boolean: Bool? {
        if case .boolean(let value) = content { value } else { nil }
    }

    /// The elements of an array. Empty for other values.
    package var items: [JSONValue] {
        if case .array(let items) = content { items } else { [] }
    }
}
