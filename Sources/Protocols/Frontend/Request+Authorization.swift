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
                let colon = pair.firstIndex(of: UInt8(ascii: ":"))
            else { return nil }
            // Tokens are ASCII. Other text could have enough combining marks to be slow to hash.
            return String(validating: pair[(colon + 1)...], as: Unicode.ASCII.self)
        default: return nil
        }
    }
}
