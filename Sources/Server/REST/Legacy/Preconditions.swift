internal import HTTP
internal import Schema

// ETags are formatted and parsed only here. Clients treat them as opaque.
extension FileTag {
    /// The ETag, including its quotes. It changes with the content, but not with the name.
    var etag: String { "\"\(item)-\(version)-\(saved)\"" }

    /// Parses an ETag. Returns nil for a tag that this server never issues.
    fileprivate init?(etag: String) {
        let numbers = etag.dropFirst().dropLast().split(separator: "-").compactMap { UInt64($0) }
        guard numbers.count == 3 else { return nil }
        self.init(item: numbers[0], version: numbers[1], saved: numbers[2])
        guard self.etag == etag else { return nil }
    }
}

/// The conditions of a request that changes a file (RFC 9110, section 13), for the shard to check.
struct Preconditions {
    private(set) var conditions: [FileCondition] = []
    /// A failed condition leads to a conflicted copy, and not to status 412.
    private(set) var copiesOnConflict = false

    private static let tagCountMax = 16

    /// Reads the conditions from the headers and the query, or from the equivalent body fields.
    init(_ call: APICall, _ fields: JSONObjectReader? = nil) throws(HTTPError) {
        let request = call.request
        // HTTP lets `If-Match` take the place of this header.
        if request.header("If-Unmodified-Since") != nil, request.header("If-Match") == nil {
            throw Self.bad("`If-Unmodified-Since` is not supported; send an ETag in `If-Match`")
        }
        func either(_ given: String?, _ field: String) throws(HTTPError) -> String? {
            guard let text = try fields?.text(field) else { return given }
            guard given == nil || given == text else {
                throw Self.bad("`\(field)` is given twice, with different values; give it once")
            }
            return text
        }
        try self.init(
            ifMatch: either(request.list("If-Match"), "if_match"),
            ifNoneMatch: either(request.list("If-None-Match"), "if_none_match"),
            onConflict: either(call.query("on_conflict"), "on_conflict"))
    }

    private init(ifMatch: String?, ifNoneMatch: String?, onConflict: String?) throws(HTTPError) {
        if let ifMatch { conditions.append(try Self.condition(ifMatch, isNegated: false)) }
        if let ifNoneMatch { conditions.append(try Self.condition(ifNoneMatch, isNegated: true)) }
        guard [nil, "fail", "copy"].contains(onConflict) else {
            throw Self.bad("`on_conflict` is `fail` or `copy`")
        }
        copiesOnConflict = onConflict == "copy"
    }

    /// `If-Match` compares strongly, so a weak tag never matches. `If-None-Match` compares weakly.
    private static func condition(
        _ text: String, isNegated: Bool
    ) throws(HTTPError) -> FileCondition {
        let malformed = bad(
            "a condition is `*`, or 1 to \(tagCountMax) ETags in double quotes with commas between")
        let (quote, comma) = (UInt8(ascii: "\""), UInt8(ascii: ","))
        func isSpace(_ byte: UInt8) -> Bool { byte == 32 || byte == 9 }
        var rest = Array(text.utf8)[...]
        if rest.filter({ !isSpace($0) }) == [UInt8(ascii: "*")] {
            return FileCondition(isNegated: isNegated, isAny: true)
        }
        var condition = FileCondition(isNegated: isNegated, isAny: false)
        var count = 0
        while true {
            rest = rest.drop { isSpace($0) || $0 == comma }
            if rest.isEmpty { break }
            let isWeak = rest.starts(with: "W/".utf8)
            if isWeak { rest = rest.dropFirst(2) }
            guard rest.first == quote, let end = rest.dropFirst().firstIndex(of: quote) else {
                throw malformed
            }
            let etag = rest[...end]
            rest = rest[(end + 1)...].drop(while: isSpace)
            count += 1
            guard etag.allSatisfy({ $0 > 32 }), rest.isEmpty || rest.first == comma,
                count <= tagCountMax
            else { throw malformed }
            if isNegated || !isWeak, let tag = FileTag(etag: String(decoding: etag, as: UTF8.self))
            {
                condition.tags.append(tag)
            }
        }
        guard count > 0 else { throw malformed }
        return condition
    }

    static func bad(_ message: String) -> HTTPError {
        HTTPError(status: 400, code: "bad_condition", message: message)
    }
}

extension Request {
    /// The value of a header that is a list, and so may come in several lines.
    func list(_ name: String) -> String? {
        guard header(name) != nil else { return nil }
        let wanted = name.lowercased()
        return headers.filter { $0.name.lowercased() == wanted }.map(\.value).joined(separator: ",")
    }
}
