// Shorthands for building JSON values.

package func object(_ members: [(String, JSONValue.Content)]) -> JSONValue {
    JSONValue(.object(members.map { JSONMember($0.0, JSONValue($0.1)) }))
}

package func array(_ items: [JSONValue]) -> JSONValue.Content { .array(items) }

package func number(_ number: some BinaryInteger) -> JSONValue.Content {
    .number(JSONNumber(Int(clamping: number)))
}
