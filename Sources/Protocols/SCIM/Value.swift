internal import HTTP
internal import JSON

/// A JSON value that can be compared and changed. As in SCIM, null is the same as absent.
enum Value: Hashable, Sendable {
    case string(String)
    case boolean(Bool)
    case integer(Int)
    case list([Value])
    case object([String: Value])

    static let limits = JSONLimits(
        byteCountMax: 2 << 20, depthMax: 8, valueCountMax: 60_000, limitsMarks: true)

    init(parsing bytes: [UInt8]) throws {
        let json: JSONValue
        do { json = try JSONValue(parsing: bytes, limits: Self.limits) } catch {
            throw HTTPError(.invalidSyntax, "the body isn't valid JSON: \(error)")
        }
        guard case .object(let members)? = Value(json) else {
            throw HTTPError(.invalidSyntax, "the body must be a JSON object")
        }
        self = .object(members)
    }

    init?(_ json: JSONValue) {
        switch json.content {
        case .null: return nil
        case .string(let text): self = .string(text)
        case .boolean(let flag): self = .boolean(flag)
        case .number(let number): self = number.integer.map { .integer($0) } ?? .string(number.text)
        case .array(let items): self = .list(items.compactMap { Value($0) })
        case .object(let members):
            self = .object(members.reduce(into: [:]) { $0[$1.name] = Value($1.value) })
        }
    }

    var bytes: [UInt8] { Array(json.text.utf8) }

    private var json: JSONValue {
        switch self {
        case .string(let text): JSONValue(.string(text))
        case .boolean(let flag): JSONValue(.boolean(flag))
        case .integer(let value): JSONValue(number(value))
        case .list(let items): JSONValue(.array(items.map(\.json)))
        case .object(let members):
            JSONValue(
                .object(
                    members.sorted { $0.key < $1.key }.map { JSONMember($0.key, $0.value.json) }))
        }
    }

    /// A simple value as text.
    var text: String? {
        switch self {
        case .string(let text): text
        case .boolean(let flag): "\(flag)"
        case .integer(let number): "\(number)"
        case .list, .object: nil
        }
    }

    /// A single value counts as a list of one.
    var items: [Value] { if case .list(let items) = self { items } else { [self] } }

    var members: [String: Value] { if case .object(let members) = self { members } else { [:] } }

    /// An object's member. Reading ignores the case of the name.
    subscript(name: String) -> Value? {
        get { members[name] ?? members.first { $0.key.lowercased() == name.lowercased() }?.value }
        set {
            var members = members
            members[name] = newValue
            self = .object(members)
        }
    }

    func merging(_ other: Value) -> Value { .object(members.merging(other.members) { $1 }) }
}

extension Value: ExpressibleByStringInterpolation, ExpressibleByBooleanLiteral,
    ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral
{
    init(stringLiteral text: String) { self = .string(text) }
    init(booleanLiteral flag: Bool) { self = .boolean(flag) }
    init(arrayLiteral items: Value...) { self = .list(items) }
    init(dictionaryLiteral members: (String, Value)...) {
        self = .object(Dictionary(uniqueKeysWithValues: members))
    }
}
