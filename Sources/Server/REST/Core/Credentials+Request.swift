internal import Coding
internal import HTTP
internal import Identity

extension Credentials {
    /// Collects the token from the `Authorization` header or the session cookie, and a public
    /// link's credentials from its headers or the query.
    init(of request: Request, from origin: RequestOrigin) throws {
        self.init(from: origin.address)
        if let code = try request.target.queryItem("link") ?? request.header("Cairn-Link") {
            link = (code, try Self.linkKey(of: request))
        }
        if let header = request.header("Authorization") {
            token = Self.token(in: header)
        } else {
            token = try SessionCookie.token(of: request)
            isTokenImplicit = true
        }
    }

    static func linkKey(of request: Request) throws -> String? {
        try request.target.queryItem("key") ?? request.header("Cairn-Link-Key")
    }

    /// Extracts a Bearer token, or the password of Basic authentication.
    private static func token(in header: String) -> String? {
        if header.hasPrefix("Bearer "), header.utf8.count > 7 {
            return String(Substring(header.utf8.dropFirst(7)))
        }
        let words = header.split(separator: " ", maxSplits: 1)
        guard words.count == 2 else { return nil }
        switch words[0].lowercased() {
        case "bearer": return String(words[1])
        case "basic":
            guard let pair = Base64.decode(words[1]),
                let text = String(validating: pair, as: UTF8.self),
                let colon = text.firstIndex(of: ":")
            else { return nil }
            return String(text[text.index(after: colon)...])
        default: return nil
        }
    }
}
