package import Files
package import HTTP

// Parses `If-Match` and `If-None-Match` (RFC 9110, section 13), for the shard to check.
extension Precondition {
    private static let tagCountMax = 16

    package init(parsingIfMatch ifMatch: String?, ifNoneMatch: String?) throws {
        self.init(
            ifMatch: try ifMatch.map { try Self.match($0, acceptsWeakTags: false) },
            ifNoneMatch: try ifNoneMatch.map { try Self.match($0, acceptsWeakTags: true) })
    }

    /// `If-Match` compares strongly, so a weak tag never matches. `If-None-Match` compares weakly.
    private static func match(_ text: String, acceptsWeakTags: Bool) throws -> Match {
        let malformed = invalid(
            "a condition is `*`, or 1 to \(tagCountMax) ETags in double quotes with commas between")
        let (quote, comma) = (UInt8(ascii: "\""), UInt8(ascii: ","))
        func isSpace(_ byte: UInt8) -> Bool { byte == 32 || byte == 9 }
        var rest = Array(text.utf8)[...]
        if rest.filter({ !isSpace($0) }) == [UInt8(ascii: "*")] { return .any }
        var tags: [EntityTag] = []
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
            if acceptsWeakTags || !isWeak,
                let tag = EntityTag(String(decoding: etag, as: UTF8.self))
            {
                tags.append(tag)
            }
        }
        guard count > 0 else { throw malformed }
        return .tags(tags)
    }

    package static func invalid(_ message: String) -> HTTPError {
        HTTPError(status: 400, code: "bad_condition", message: message)
    }
}
