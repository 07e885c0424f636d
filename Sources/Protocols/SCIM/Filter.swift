internal import HTTP
internal import JSON

/// A path such as `name.givenName` or `emails[type eq "work"].value`, in lower case.
struct AttributePath {
    let name: String
    var filter: Filter?
    var subName: String?
}

/// Comparisons with `eq`, joined by `and`.
struct Filter {
    /// A term has no value if its path ends with a filter, as in `members[value eq "7"]`.
    var terms: [(path: AttributePath, value: String?)] = []

    func matches(_ object: Value) -> Bool {
        terms.allSatisfy { path, wanted in
            (object[path.name]?.items ?? []).contains { item in
                guard path.filter?.matches(item) != false else { return false }
                guard let wanted else { return true }
                let text = item.text ?? item[path.subName ?? "value"]?.text
                return text == wanted
                    || path.name != "externalid" && text?.lowercased() == wanted.lowercased()
            }
        }
    }
}

/// Parses filters and paths (RFC 7644, sections 3.4.2.2 and 3.5.2).
struct FilterParser {
    private static let byteCountMax = 1_024
    private static let termCountMax = 4

    private var rest: ArraySlice<UInt8>
    private let schemaPrefix: String

    static func filter(_ text: String, of type: ResourceType) throws -> Filter {
        guard var parser = FilterParser(text, type), let filter = parser.filter(isNested: false),
            parser.rest.isEmpty
        else {
            throw HTTPError(.invalidFilter, "use a filter such as \(type.uniqueName) eq \"NAME\"")
        }
        return filter
    }

    static func path(_ text: String, of type: ResourceType) throws -> AttributePath {
        guard var parser = FilterParser(text, type), let path = parser.path(isNested: false),
            parser.rest.isEmpty
        else { throw HTTPError(.invalidPath, "\"\(text.prefix(100))\" isn't a supported path") }
        return path
    }

    private init?(_ text: String, _ type: ResourceType) {
        guard text.utf8.count <= Self.byteCountMax else { return nil }
        rest = ArraySlice(text.utf8)
        schemaPrefix = type.schema.lowercased() + ":"
    }

    private mutating func filter(isNested: Bool) -> Filter? {
        var filter = Filter()
        while filter.terms.count < Self.termCountMax, let path = path(isNested: isNested) {
            var value: String?
            if path.filter == nil || path.subName != nil {
                guard word() == "eq", let text = literal() else { return nil }
                value = text
            }
            filter.terms.append((path, value))
            guard let conjunction = word() else { return filter }
            guard conjunction == "and" else { return nil }
        }
        return nil
    }

    private mutating func path(isNested: Bool) -> AttributePath? {
        guard var text = word() else { return nil }
        if text.hasPrefix(schemaPrefix) { text.removeFirst(schemaPrefix.count) }
        let names = text.split(separator: ".", maxSplits: 1).map(String.init)
        guard let name = names.first else { return nil }
        var path = AttributePath(name: name, subName: names.dropFirst().first)
        guard take("[") else { return path }
        guard !isNested, let filter = filter(isNested: true), take("]") else { return nil }
        path.filter = filter
        if take(".") { path.subName = word() ?? "" }
        return path
    }

    private mutating func literal() -> String? {
        if let word = word() { return word }
        let start = rest
        guard take("\"") else { return nil }
        while let byte = rest.popFirst(), byte != UInt8(ascii: "\"") {
            if byte == UInt8(ascii: "\\") { rest = rest.dropFirst() }
        }
        return try? JSONValue(parsing: Array(start.dropLast(rest.count)), limits: Value.limits)
            .string
    }

    private mutating func word() -> String? {
        rest = rest.drop { $0 == UInt8(ascii: " ") }
        let word = rest.prefix { !" []()\"".utf8.contains($0) }
        rest = rest.dropFirst(word.count)
        return word.isEmpty ? nil : String(decoding: word, as: UTF8.self).lowercased()
    }

    private mutating func take(_ mark: Unicode.Scalar) -> Bool {
        guard rest.first == UInt8(ascii: mark) else { return false }
        rest.removeFirst()
        return true
    }
}
