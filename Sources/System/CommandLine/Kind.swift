package import JSON

/// How an option's values are parsed, validated and formatted. Values round-trip through `write`
/// and `read`.
package struct Kind<Value: Sendable>: Sendable {
    package enum Shape: Sendable {
        case scalar
        /// A flag without a value: `--name`, `--no-name`.
        case `switch`
        /// A repeatable flag that takes comma-separated items.
        case list
    }

    /// The value's placeholder in help, such as `PATH`.
    package let placeholder: String
    /// The value type's name in error messages, such as `a size`. Empty if listing the allowed
    /// values is enough.
    package let noun: String
    /// The allowed values: `1KiB to 16TiB`. Empty if any value is allowed.
    package let allowed: String
    package let shape: Shape
    package let read: @Sendable (RawValue) throws(Refusal) -> Value
    package let write: @Sendable (Value) -> JSONValue
}

/// A value before it is parsed.
package enum RawValue: Sendable {
    /// Text from a flag, an argument or a variable.
    case text(String)
    /// The positional arguments of a list. These aren't split at commas.
    case words([String])
    /// A value from the configuration file.
    case json(JSONValue)
}

/// Why an option's value is invalid. In the error message, the reason follows the option's name and
/// the value.
package struct Refusal: Error, Equatable, Sendable {
    package let reason: String

    package init(_ reason: String) {
        self.reason = reason
    }
}

extension Kind {
    /// Creates a value type for options whose values are single words.
    ///
    /// - Parameter fromJSON: converts a JSON value to its text form. Returns nil for a wrong JSON
    ///   type.
    package init(
        _ placeholder: String, noun: String = "", allowed: String = "", shape: Shape = .scalar,
        fromJSON: @escaping @Sendable (JSONValue) -> String? = \.string,
        parse: @escaping @Sendable (String) throws(Refusal) -> Value,
        write: @escaping @Sendable (Value) -> JSONValue
    ) {
        self.init(
            placeholder: placeholder, noun: noun, allowed: allowed, shape: shape,
            read: { raw throws(Refusal) in
                switch raw {
                case .text(let text): return try parse(text)
                case .words: preconditionFailure("only a list is given several words")
                case .json(let json):
                    guard let text = fromJSON(json) else {
                        throw Refusal(requirement(noun, allowed) + ", not \(json.noun)")
                    }
                    return try parse(text)
                }
            },
            write: write)
    }
}

/// Returns a sentence such as `must be a size, 1KiB to 16TiB`.
func requirement(_ noun: String, _ allowed: String) -> String {
    "must be " + [noun, allowed].filter { !$0.isEmpty }.joined(separator: ", ")
}

extension JSONValue {
    var numberText: String? {
        if case .number(let number) = content { number.text } else { nil }
    }

    var booleanText: String? {
        if case .boolean(let value) = content { String(value) } else { nil }
    }

    /// The name of the value's JSON type, for error messages.
    var noun: String {
        switch content {
        case .null: "null (leave the key out to get its default)"
        case .boolean: "a boolean"
        case .number: "a number"
        case .string: "a string"
        case .array: "an array"
        case .object: "an object"
        }
    }

    /// The value as it would be written in a flag or a variable.
    package var plainText: String {
        switch content {
        case .null: ""
        case .string(let text): text
        case .array(let items): items.map(\.plainText).joined(separator: ",")
        case .object(let members):
            members.map { "\($0.name)=\($0.value.plainText)" }.joined(separator: ",")
        case .boolean, .number: text
        }
    }
}
