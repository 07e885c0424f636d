import Accounts
import Coding
import Crypto
import Identity
import Schema
import Testing
import VirtualWorld
import World

@Suite struct PasskeyTests {
    /// A browser with its authenticator. The default values are honest.
    private struct Device {
        var id = "AAAA"
        var key: UInt8 = 1
        var type = "webauthn.get"
        var origin = "https://cairn.example"
        var isFramed = false
        var host = "cairn.example"
        var flags: UInt8 = 0b101
        var count: UInt8 = 0

        func sign(_ challenge: String) throws -> (response: PasskeyResponse, signature: String) {
            let client = FakeProvider.json([
                "type": "'\(type)'", "origin": "'\(origin)'", "challenge": "'\(challenge)'",
                "crossOrigin": "\(isFramed)",
            ])
            let data = Secrets.hash(Array(host.utf8)) + [flags, 0, 0, 0, count]
            let raw = try FakeProvider.key(key).signES256(data + Secrets.hash(client))
            var der: [UInt8] = []
            for half in [raw[..<32], raw[32...]] {
                var digits = Array(half.drop { $0 == 0 })
                if digits[0] >= 0x80 { digits.insert(0, at: 0) }
                der += [2, UInt8(digits.count)] + digits
            }
            let response = PasskeyResponse(
                credentialID: id, clientData: Base64URL.encode(client),
                authenticatorData: Base64URL.encode(data))
            return (response, Base64URL.encode([0x30, UInt8(der.count)] + der))
        }
    }

    private let gateway: VirtualGateway
    private let anna: Caller

    init() throws {
        gateway = try VirtualGateway.withProvider()
        anna = try gateway.logIn().caller
        try add(registration(), for: anna)
    }

    private func registration() throws -> String {
        try gateway.run { try await $0.beginAddingPasskey(for: anna) }
    }

    private func challenge(for caller: Caller = VirtualGateway.guest) throws -> String {
        try gateway.run { try await $0.beginPasskeyLogin(for: caller) }
    }

    private func add(_ challenge: String, id: String = "AAAA", for caller: Caller) throws {
        let response = try Device(id: id, type: "webauthn.create").sign(challenge).response
        let key = Base64URL.encode(try FakeProvider.key(1).publicKey().der())
        try gateway.run { try await $0.addPasskey("phone", response, publicKey: key, for: caller) }
    }

    @discardableResult
    private func logIn(
        _ device: Device = Device(), with given: String? = nil, as account: UInt64? = nil
    ) throws -> String? {
        let (response, signature) = try device.sign(given ?? challenge())
        return try gateway.run {
            try await $0.finishPasskeyLogin(
                response, account: account ?? anna.account.rawValue, signature: signature,
                clientName: "test", for: VirtualGateway.guest)
        }?.token
    }

    @Test func `a passkey replaces both factors, but not a required provider`() throws {
        try gateway.set("account.require-two-factor", SettingValue(flag: true))
        #expect(try gateway.caller(logIn()).name == "anna")
        try gateway.set("sso.required", SettingValue(flag: true))
        #expect(errorCode { try logIn() } == "sso_required")
    }

    @Test func `the password alone adds no second factor beside a passkey`() throws {
        let token = try gateway.logIn().token
        try gateway.set("account.require-two-factor", SettingValue(flag: true))
        let thief = try gateway.run { try await $0.admit(token, accepting: .restrictedSession) }
        let owner = try gateway.caller(logIn())
        for (caller, expected) in [(thief, "passkey_required"), (owner, "wrong_code")] {
            let code = try gateway.refusal {
                _ = try await $0.enableTwoFactor(
                    secret: "", code: "", password: VirtualGateway.password, for: caller)
            }
            #expect(code == expected)
        }
    }

    @Test func `a forged, phished or unverified response lets nobody in`() {
        for device in [
            Device(id: "BBBB"), Device(key: 2), Device(type: "webauthn.create"),
            Device(origin: "https://cairn.example:8443"), Device(isFramed: true),
            Device(host: "evil.example"), Device(flags: 0b001), Device(flags: 0b100),
        ] {
            #expect(errorCode { try logIn(device) } == "wrong_passkey", "\(device)")
        }
        #expect(errorCode { try logIn(as: 1) } == "wrong_passkey")
        #expect(errorCode { try logIn(with: registration()) } == "wrong_passkey")
        #expect(errorCode { try logIn(with: "AAAA") } == "login_expired")
    }

    @Test func `a challenge counts once, and a counter must grow`() throws {
        let used = try challenge()
        try logIn(with: used)
        #expect(errorCode { try logIn(with: used) } == "login_expired")
        try logIn(Device(count: 5))
        #expect(errorCode { try logIn(Device(count: 5)) } == "login_expired")
        try logIn(Device(count: 6))
    }

    @Test func `only the session with the recent login adds a passkey`() throws {
        let (token, other) = try gateway.logIn()
        let (root, begun) = try (gateway.logIn("root").caller, registration())
        #expect(errorCode { try add(begun, for: other) } == "bad_passkey")
        gateway.simulator.run(for: .seconds(21))
        #expect(try !gateway.hasRecentLogin(token))

        #expect(errorCode { try add(challenge(for: anna), for: anna) } == "bad_passkey")
        #expect(errorCode { try logIn(with: challenge(for: root)) } == "other_identity")
        #expect(try logIn(with: challenge(for: other)) == nil && gateway.hasRecentLogin(token))
        try gateway.run { try await $0.logOut(for: anna) }
        #expect(errorCode { try add(begun, for: anna) } != nil)
    }

    @Test func `adding and removing can be retried, and a removed passkey fails`() throws {
        var caller = anna
        let begun = try registration()
        caller.request = IdempotencyKey(id: FixedBytes { _ in 1 })
        for _ in 0..<2 { try add(begun, id: "BBBB", for: caller) }
        #expect(errorCode { try add(begun, for: anna) } == "login_expired")
        let ids = try gateway.run { try await $0.loginMethods(for: anna) }.passkeys.map(\.id)
        try #require(ids.count == 2)
        caller.request = IdempotencyKey(id: FixedBytes { _ in 2 })
        for _ in 0..<2 {
            try gateway.run { [caller] in try await $0.removePasskey(ids[0], for: caller) }
        }
        #expect(errorCode { try logIn() } == "wrong_passkey")
        try logIn(Device(id: "BBBB"))
    }

    @Test func `an account has at most 20 passkeys, and a password reset removes them`() throws {
        for number in 1..<20 { try add(registration(), id: "\(1000 + number)", for: anna) }
        #expect(errorCode { try add(registration(), id: "BBBB", for: anna) } == "too_many_passkeys")
        try gateway.command(.setPassword(SetPassword(account: anna.account.rawValue)))
        try logIn()
        try gateway.command(
            .setPassword(SetPassword(account: anna.account.rawValue, revokesTokens: true)))
        #expect(errorCode { try logIn() } == "wrong_passkey")
    }
}
