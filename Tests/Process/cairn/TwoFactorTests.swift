import Accounts
import Client
import Foundation  // The time.
import JSON
import TestSupport
import Testing

@Suite(.ownThread) struct TwoFactorTests {
    @Test func `codes are those of RFC 6238`() {
        let secret = Array("12345678901234567890".utf8)
        for (seconds, code) in [
            (59, "287082"), (1_111_111_109, "081804"), (1_234_567_890, "005924"),
        ] as [(UInt64, String)] {
            #expect(OneTimeCode.code(at: seconds / 30, secret: secret) == code)
            #expect(OneTimeCode.step(of: code, secret: secret, at: seconds + 30) == seconds / 30)
            #expect(OneTimeCode.step(of: code, secret: secret, at: seconds + 90) == nil)
        }
        let text = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"
        #expect(OneTimeCode.text(of: secret) == text)
        #expect(OneTimeCode.secret("gezd gnbv gy3t qojq gezd gnbv gy3t qojq") == secret)
        #expect(OneTimeCode.secret("GEZD") == nil && OneTimeCode.secret("1" + text) == nil)
    }

    @Test func `logins need a one-time code, which works only once`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let client = try anna.client()
            let drawn = try client.ask("POST", "me/two-factor")
            let text = try #require(drawn["secret"]?.string)
            let secret = try #require(OneTimeCode.secret(text))
            #expect(drawn["uri"]?.string == "otpauth://totp/anna?secret=\(text)&issuer=Cairn")
            func code(_ steps: UInt64) -> String {
                OneTimeCode.code(
                    at: UInt64(Date().timeIntervalSince1970) / 30 + steps, secret: secret)
            }
            func set(_ code: String, _ password: String = "correct horse anna") throws -> JSONValue
            {
                let body = object([
                    ("secret", .string(text)), ("code", .string(code)),
                    ("password", .string(password)),
                ])
                return try client.ask("PUT", "me/two-factor", body)
            }
            #expect(throws: APIClient.Refused.self) { try set("000 000") }
            let first = code(0)
            #expect(throws: APIClient.Refused.self) { try set(first, "a stolen token") }
            let recoveryCodes = try set(first)["recovery_codes"]?.items.compactMap(\.string) ?? []
            #expect(Set(recoveryCodes).count == 10)
            #expect(try client.ask("GET", "me")["has_two_factor"]?.boolean == true)

            func login(_ code: String?) throws -> Run {
                try Run(
                    ["login", anna.url, "--user", "anna"] + (code.map { ["--code", $0] } ?? []),
                    variables: [
                        "HOME": folder + "/elsewhere", "CAIRN_PASSWORD": "correct horse anna",
                    ])
            }
            #expect(try login(nil).code != 0)
            #expect(try login(first).talk.contains("wrong"))
            #expect(try login(code(1)).code == 0)
            #expect(try login(recoveryCodes[3].uppercased()).code == 0)
            #expect(try login(recoveryCodes[3]).code == 1)
            let help = try server.cairn("admin", "user", "set", "anna", "--disable-two-factor")
            #expect(help.code == 0, "\(help.talk)")
            // The lost phone may have had a session.
            #expect(try anna.cairn("ls").talk.contains("run `cairn login`"))
            #expect(try login(nil).code == 0)

            func cairn(_ words: String...) throws -> Run {
                try Run(words, variables: ["HOME": folder + "/elsewhere"])
            }
            #expect(try cairn("ls").code == 0)
            let all = ["admin", "settings", "set", "account.require-two-factor", "true"]
            #expect(try server.cairn(all).code == 0)
            #expect(try cairn("ls").talk.contains("two-factor authentication is required"))
            #expect(try cairn("account", "show").output.contains("anna"))
            #expect(server.stop() == 0)
        }
    }

    @Test func `a locked account answers the right password like a wrong one`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let client = try TestUser("anna", of: server).client()
            let made = try server.cairn("admin", "user", "create", "bob", "--json")
            let temporary = try value(of: "password", in: made.output)
            #expect(
                try server.cairn("admin", "settings", "set", "account.login-failures", "3").code
                    == 0)
            func logIn(_ name: String, _ password: String) throws -> Int {
                try client.status(
                    "POST", "login", #"{"name":"\#(name)","password":"\#(password)"}"#)
            }
            #expect(try logIn("bob", temporary) == 403, "it has to be changed")
            for _ in 0..<3 { #expect(try logIn("bob", "wrong") == 401) }
            #expect(try logIn("bob", temporary) == 401)
            let began = ContinuousClock.now
            #expect(try logIn("nobody", "wrong") == 401)
            #expect(ContinuousClock.now - began >= .milliseconds(200), "as long as a known name")
            #expect(server.stop() == 0)
        }
    }
}
