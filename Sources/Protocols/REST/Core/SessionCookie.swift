internal import HTTP

/// The cookie in which a browser keeps the token of its session, out of reach of scripts.
///
/// A browser adds cookies to requests that other websites cause. `SameSite` prevents that, except for pages
/// at other ports of the same host. So a request that changes something also has to come from our own page.
enum SessionCookie {
    private static let name = "cairn_session"

    static func token(of request: Request) throws(HTTPError) -> String? {
        let cookies = (request.header("Cookie") ?? "").split(separator: ";")
        for cookie in cookies {
            let cookie = cookie.drop { $0 == " " }
            guard cookie.hasPrefix(name + "=") else { continue }
            try requireSameOrigin(request)
            return String(cookie.dropFirst(name.count + 1))
        }
        return nil
    }

    /// Rejects cross-site requests. This includes logins: another website could log a browser in to
    /// the attacker's account, and receive the user's uploads.
    static func requireSameOrigin(_ request: Request) throws(HTTPError) {
        guard isSafe(request) else {
            throw HTTPError(
                status: 403, code: "cross_site",
                message: "another website has sent this request; send it with a token instead")
        }
    }

    private static func isSafe(_ request: Request) -> Bool {
        if ["GET", "HEAD"].contains(request.method) { return true }
        if let site = request.header("Sec-Fetch-Site") { return site == "same-origin" }
        return request.header("Origin").map(RequestOrigin(of: request).isOwnPage) ?? false
    }

    /// Returns the `Set-Cookie` header. Without a token, the header deletes the cookie.
    static func header(_ token: String?, for origin: RequestOrigin) -> HeaderField {
        let seconds = token == nil ? 0 : 7 * 86_400
        return HeaderField(
            "Set-Cookie",
            "\(name)=\(token ?? ""); Path=/; HttpOnly; SameSite=Strict; Max-Age=\(seconds)"
                + (origin.isSecure ? "; Secure" : ""))
    }
}
