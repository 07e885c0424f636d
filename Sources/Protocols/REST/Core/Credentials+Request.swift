internal import Frontend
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
        if request.header("Authorization") != nil {
            token = request.authorizationToken
        } else {
            token = try SessionCookie.token(of: request)
            isTokenImplicit = true
        }
    }

    static func linkKey(of request: Request) throws -> String? {
        try request.target.queryItem("key") ?? request.header("Cairn-Link-Key")
    }
}
