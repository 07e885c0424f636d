import Accounts
import Client
import JSON
import NativeClient
import Platform
import Schema
import TestSupport
import Testing
import World

@Suite(.ownThread) struct FirstLoginTests {
    private static let hour: UInt64 = 3_600 * 1_000_000_000

    @Test func `a temporary password encodes its expiry`() throws {
        for time in [0, 1_800_000_000 * 1_000_000_000, 1_000_000 * Self.hour] as [UInt64] {
            let password = try TemporaryPassword.draw(at: time)
            let end = TemporaryPassword.end(of: password)
            #expect(end > time + 7 * 24 * Self.hour && end <= time + (7 * 24 + 1) * Self.hour)
        }
        #expect(TemporaryPassword.end(of: "correct horse") == 0)
        #expect(TemporaryPassword.end(of: "") == 0)
    }

    @Test func `a login link works once, for a week, and then says what to do`() async throws {
        try await withFolder { folder in
            let server = try RunningServer(folder: folder)
            let url = "http://127.0.0.1:\(try server.port(of: "clients"))"
            let nobody = try APIClient(
                Login(gateway: url, token: "cairn_none", name: nil, authority: nil))
            func ask(_ path: String, _ fields: [(String, String)]) throws -> JSONValue {
                try nobody.ask("POST", path, object(fields.map { ($0.0, .string($0.1)) }))
            }
            func refusal(_ code: String) throws -> String? {
                let result = Result { try ask("login/link", [("code", code)]) }
                guard case .failure(let error) = result else { return nil }
                guard let refused = error as? APIClient.Refused else { throw error }
                return "\(refused.status) \(refused)"
            }

            _ = try server.cairn("admin", "settings", "set", "cluster.url", url + "/")
            let made = try server.cairn("admin", "user", "create", "ada", "--json")
            let link = try value(of: "login_link", in: made.output)
            #expect(link.hasPrefix(url + "/welcome#"))
            let code = String(link.split(separator: "#")[1])
            #expect(try ask("login/link", [("code", code)])["name"]?.string == "ada")
            let first = [
                ("name", "ada"), ("password", try value(of: "password", in: made.output)),
                ("new_password", "correct horse ada"), ("display_name", "Ada Lovelace"),
            ]
            let token = try #require(try ask("login", first)["token"]?.string)
            let ada = try APIClient(
                Login(gateway: url, token: token, name: nil, authority: nil))
            #expect(try ada.ask("GET", "me")["display_name"]?.string == "Ada Lovelace")
            #expect(throws: APIClient.Refused.self) { try ask("login", first) }

            let over = try #require(try refusal(code))
            #expect(over.contains("ask an administrator for a new link"))
            let reset = try server.cairn("admin", "user", "reset-password", "ada", "--json")
            let second = String(
                try value(of: "login_link", in: reset.output).split(separator: "#")[1])
            #expect(try refusal(second) == nil)
            for other in [code, "99-abcd-efgh", "ada", second + "x", "99" + second] {
                #expect(try refusal(other) == over)
            }
            #expect(throws: APIClient.Refused.self) {
                try ask("login", [("name", "ada"), ("password", "correct horse ada")])
            }

            // This password has expired.
            let old = try TemporaryPassword.draw(at: 0)
            let account = try #require(UInt64(second.prefix { $0 != "-" }))
            let set = SetPassword(
                account: account, password: try PasswordHash.make(old, isTemporary: true))
            let admin = try ClusterClient(
                [Endpoint(host: "127.0.0.1", port: try server.port(of: "admin"))],
                token: AccessToken(parsing: server.made("token")), timeout: .seconds(10),
                on: EventLoop(name: "admin", mayBlock: true))
            let command = ControlCommand(actor: 0, body: .setPassword(set))
            let bytes = try await admin.command(0, command.encoded())
            #expect(try ControlAnswer(decoding: bytes).refused == nil)
            await admin.close()
            #expect(try refusal("\(account)-\(old)") == over)
            #expect(throws: APIClient.Refused.self) {
                try ask(
                    "login", [("name", "ada"), ("password", old), ("new_password", "another one")])
            }
            #expect(server.stop() == 0)
        }
    }
}
