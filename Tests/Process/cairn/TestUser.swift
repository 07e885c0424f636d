import Client
import Foundation  // Files and folders.
import JSON
import TestSupport
import Testing

/// A user with an account, whose commands reach the cluster through one gateway.
struct TestUser {
    let name: String
    /// The home directory, which stores the user's login.
    let home: String
    let url: String
    let token: String
    private let authority: String?

    /// Creates the account, and replaces the temporary password.
    init(_ name: String, of server: RunningServer, isPlain: Bool = true, displayName: String? = nil)
        throws
    {
        self.name = name
        home = "\(server.folder)/home of \(name)"
        url = "\(isPlain ? "http" : "https")://127.0.0.1:\(try server.port(of: "clients"))"
        authority = isPlain ? nil : server.folder + "/data/tls/authority.crt"
        let made = try server.cairn(
            ["admin", "user", "create", name, "--json"]
                + (displayName.map { ["--display-name", $0] } ?? []))
        let login = try Run(
            ["login", url, "--user", name] + (authority.map { ["--ca", $0] } ?? []),
            variables: [
                "HOME": home, "CAIRN_PASSWORD": try value(of: "password", in: made.output),
                "CAIRN_NEW_PASSWORD": "correct horse \(name)",
            ])
        try #require(login.code == 0, "\(made.talk) \(login.talk)")
        let text = try String(contentsOfFile: home + "/.config/cairn/login.json", encoding: .utf8)
        token = try value(of: "token", in: text.replacing("\": \"", with: "\":\""))
    }

    func cairn(_ words: String...) throws -> Run { try Run(words, variables: ["HOME": home]) }

    func client() throws -> APIClient {
        try APIClient(Login(gateway: url, token: token, name: name, authority: authority))
    }

    /// A client of the same gateway, without a token.
    func anonymousClient() throws -> APIClient {
        try APIClient(Login(gateway: url, token: "", name: "", authority: authority))
    }
}

extension APIClient {
    /// Returns the response's status, even for an error.
    func status(_ method: String, _ path: String, _ body: String? = nil) throws -> Int {
        do {
            return try send(method, path, body.map { .bytes(Array($0.utf8)) } ?? .none).status
        } catch let error as Refused { return error.status }
    }
}
