import APIModel
import Accounts
import Administration
import ControlModel
import Identity
import Schema
import Testing
import VirtualWorld
import World

@Suite struct AuthenticatorTests {
    private static let password = VirtualGateway.password

    private func enableTwoFactor(_ gateway: VirtualGateway, _ caller: Caller) throws -> [String] {
        let step = gateway.now.stored / 30_000_000_000
        return try gateway.run {
            let text = $0.generateTwoFactorSecret(for: caller).secret
            let code = OneTimeCode.code(at: step, secret: OneTimeCode.secret(text) ?? [])
            return try await $0.enableTwoFactor(
                secret: text, code: code, password: Self.password, for: caller)
        }
    }

    @Test func `parallel guesses from one network count before they are checked`() throws {
        let gateway = try VirtualGateway()
        let codes = try gateway.run(60) {
            try await $0.logIn("nobody", "guess", from: "2001:db8::\($1)")
        }.map(\.code)
        #expect(codes.count { $0 == "wrong_password" } == 10)
        #expect(codes.count { $0 == "too_many_attempts" } == 50)
        #expect(gateway.failures.map(\.reason) == Array(repeating: .unknownAccount, count: 10))
        #expect(gateway.failures.allSatisfy { $0.name == nil })
        for _ in 0..<12 { try gateway.run { try await $0.logIn("anna", from: "2001:db8:0:1::1") } }
    }

    @Test func `a right guess behind the lock doesn't reveal itself, and the owner gets in`() throws
    {
        let gateway = try VirtualGateway()
        _ = try enableTwoFactor(gateway, gateway.logIn().caller)
        try gateway.command(.set("account.login-failures", 3))
        let codes = try gateway.run(8) {
            try await $0.logIn("anna", $1 == 7 ? Self.password : "guess", from: "203.0.113.1")
        }.map(\.code)
        #expect(codes == Array(repeating: "wrong_password", count: 8))
        #expect(
            try gateway.refusal { try await $0.logIn("anna", from: "198.51.100.1") }
                == "code_required")
    }

    @Test func `a session without the required second factor can only set it up`() throws {
        let gateway = try VirtualGateway()
        let token = try gateway.logIn().token
        try gateway.command(
            .putSetting(
                PutSetting(name: "account.require-two-factor", value: SettingValue(flag: true))))
        #expect(try gateway.refusal { try await $0.admit(token) } == "two_factor_required")
        let caller = try gateway.run { try await $0.admit(token, accepting: .restrictedSession) }
        _ = try enableTwoFactor(gateway, caller)
        try gateway.run { try await $0.admit(token) }
    }

    @Test func `credentials are managed by a recent session, or with all factors`() throws {
        let gateway = try VirtualGateway()
        let (token, anna) = try gateway.logIn()
        let (_, secret) = try gateway.run {
            try await $0.createToken("a", isReadOnly: false, for: anna)
        }
        let program = try gateway.run { try await $0.admit(secret) }
        func create(by caller: Caller, _ password: String? = nil, _ code: String? = nil) throws
            -> String?
        {
            try gateway.refusal {
                if let password {
                    try await $0.confirmLogin(password: password, code: code, for: caller)
                }
                try await $0.requireRecentLogin(
                    of: $0.admit(caller.token?.isSession == true ? token : secret))
            }
        }
        #expect(try create(by: program, Self.password) == "session_required")
        let codes = try enableTwoFactor(gateway, anna)
        #expect(throws: ServiceError.self) { try enableTwoFactor(gateway, anna) }
        gateway.simulator.run(for: .seconds(21))
        #expect(try create(by: anna) == "confirmation_required")

        #expect(try create(by: anna, "guess", codes[0]) == "wrong_password")
        #expect(try create(by: anna, Self.password) == "code_required")
        #expect(try create(by: anna, Self.password, codes[0]) == nil)
        #expect(try create(by: anna) == nil)
        #expect(
            try gateway.refusal {
                try await $0.changePassword(Self.password, to: "another horse", for: anna)
            } == "code_required")
        for (code, refusal) in [
            (nil, "code_required"), (codes[0], "wrong_password"), (codes[1], nil),
        ] {
            #expect(
                try gateway.refusal {
                    try await $0.disableTwoFactor(password: Self.password, code: code, for: anna)
                } == refusal)
        }

    }

    @Test func `a reset revokes API tokens, and a new password does on request`() throws {
        let gateway = try VirtualGateway()
        let (anna, root) = (try gateway.logIn().caller, try gateway.logIn("root").caller)
        func refusal(after change: @escaping @Sendable (Authenticator) async throws -> Void) throws
            -> String?
        {
            let secret = try gateway.run {
                try await $0.createToken("a", isReadOnly: false, for: anna)
            }.secret
            try gateway.run(change)
            return try gateway.refusal { try await $0.admit(secret) }
        }
        #expect(
            try refusal {
                try await $0.changePassword(Self.password, to: "another horse", for: anna)
            } == nil)
        #expect(
            try refusal {
                try await $0.changePassword(
                    "another horse", to: Self.password, revokingTokens: true, for: anna)
            } == "unauthorized")
        #expect(
            try refusal { try await $0.resetPassword(of: anna.account, for: root) }
                == "unauthorized")
        // This caller was admitted before the reset.
        #expect(
            try gateway.refusal { try await $0.createToken("b", isReadOnly: false, for: anna) }
                == "unauthorized")
    }

    @Test func `users are found by their whole email address only`() throws {
        let gateway = try VirtualGateway()
        let anna = try gateway.logIn().caller
        for (text, names) in [
            ("hidden", []), ("root@", []), ("ROOT@hidden.example", ["root"]), ("oo", ["root"]),
        ] {
            let found = try gateway.run { try await $0.findRecipients(matching: text, for: anna) }
            #expect(found.users.map(\.name) == names)
        }
    }

    @Test func `the rate limit covers accounts, guests and invalid tokens`() throws {
        let gateway = try VirtualGateway()
        let token = try gateway.logIn().token
        try gateway.command(.set("requests.per-minute-account", 3))
        try gateway.command(.set("requests.per-minute-address", 1))
        gateway.simulator.run(for: .seconds(2))
        #expect(try gateway.refusal { try await $0.admit("wrong") } == "unauthorized")
        #expect(
            try gateway.refusal { try await $0.admitGuest(from: "192.0.2.1") }
                == "too_many_requests")
        #expect(
            try gateway.run(5) { authenticator, _ in try await authenticator.admit(token) }.count {
                $0.code == nil
            } == 3)
    }
}

extension Authenticator {
    fileprivate func resetPassword(of account: AccountID, for caller: Caller) async throws {
        let reset = API.UpdateAccount { ($0.user, $0.resetsPassword) = ("\(account)", true) }
        try await Administration(self) { _, _ in nil }.perform(reset, for: caller, at: "")
    }
}
