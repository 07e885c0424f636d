internal import Coding
package import HTTP

extension Request {
    /// The token in the `Authorization` header: a Bearer token, or the password of Basic
    /// authentication.
    package var authorizationToken: String? {
        guard let header = header("Authorization") else { return nil }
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
