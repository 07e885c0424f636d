/// The `If` header of WebDAV (RFC 4918, section 10.4). It holds if all conditions of any list hold.
package struct IfHeader: Equatable, Sendable {
    package struct Condition: Equatable, Sendable {
        package enum State: Equatable, Sendable {
            /// The URI of a lock that covers the resource.
            case token(String)
            /// The resource's ETag, with its quotes.
            case tag(String)
        }

        package let isNegated: Bool
        package let state: State

        package init(_ state: State, isNegated: Bool = false) {
            self.isNegated = isNegated
            self.state = state
        }
    }

    package struct List: Equatable, Sendable {
        /// The URL of the resource that the conditions are about. Nil for the request's target.
        package let resource: String?
        package let conditions: [Condition]

        package init(resource: String?, _ conditions: [Condition]) {
            self.resource = resource
            self.conditions = conditions
        }
    }

    /// Each list may be about another resource, and so cost queries.
    package static let listCountMax = 64

    package private(set) var lists: [List] = []

    /// Returns nil for a malformed header, or one with too many lists.
    package init?(parsing text: String) {
        var scanner = Scanner(rest: text.utf8[...])
        var resource: String?
        while !scanner.isAtEnd {
            if scanner.skip("<") {
                // Either all lists name their resource, or none does.
                guard resource != nil || lists.isEmpty, let url = scanner.text(upTo: ">") else {
                    return nil
                }
                resource = url
            }
            guard lists.count < Self.listCountMax, let conditions = scanner.list() else {
                return nil
            }
            lists.append(List(resource: resource, conditions))
        }
        if lists.isEmpty { return nil }
    }

    /// The URIs of all state tokens. A token counts as submitted wherever it appears.
    package var tokens: [String] {
        lists.flatMap(\.conditions).compactMap {
            if case .token(let uri) = $0.state { uri } else { nil }
        }
    }

    private struct Scanner {
        var rest: Substring.UTF8View

        var isAtEnd: Bool { rest.allSatisfy(Self.isSpace) }

        private static func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 }

        /// Skips white space, and then a word if it follows. `word` must be in lower case.
        mutating func skip(_ word: String) -> Bool {
            rest = rest.drop(while: Self.isSpace)
            let isThere = rest.starts(with: word.utf8) { found, wanted in
                (0x41...0x5a).contains(found) ? found + 0x20 == wanted : found == wanted
            }
            if isThere { rest = rest.dropFirst(word.utf8.count) }
            return isThere
        }

        /// Takes the text before a delimiter, and skips the delimiter.
        mutating func text(upTo delimiter: Unicode.Scalar) -> String? {
            guard let end = rest.firstIndex(of: UInt8(ascii: delimiter)) else { return nil }
            defer { rest = rest[end...].dropFirst() }
            return String(decoding: rest[..<end], as: UTF8.self)
        }

        mutating func list() -> [Condition]? {
            guard skip("(") else { return nil }
            var conditions: [Condition] = []
            repeat {
                let isNegated = skip("not")
                guard let state = state() else { return nil }
                conditions.append(Condition(state, isNegated: isNegated))
            } while !skip(")")
            return conditions
        }

        /// ETags are compared weakly, because a proxy that compresses responses marks them as weak.
        private mutating func state() -> Condition.State? {
            if skip("<") { return text(upTo: ">").flatMap { $0.isEmpty ? nil : .token($0) } }
            guard skip("[") else { return nil }
            _ = skip("w/")
            guard skip("\""), let tag = text(upTo: "\""), skip("]") else { return nil }
            return .tag("\"\(tag)\"")
        }
    }
}
