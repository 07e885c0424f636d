import Accounts
import Identity
import Schema
import Testing
import VirtualWorld
import World

@Suite struct LoginFlowTests {
    private let gateway: VirtualGateway
    private let anna: Caller
    private let flow: (pollToken: String, code: String)

    init() throws {
        gateway = try VirtualGateway()
        anna = try gateway.logIn().caller
        flow = try gateway.run {
            try await $0.beginLoginFlow(appName: "Phone\n", for: Caller(guestFrom: "203.0.113.9"))
        }
    }

    /// Returns the error code, or nil if the approval succeeds.
    private func approve(as caller: Caller) throws -> String? {
        try gateway.refusal {
            try await $0.requireRecentLogin(of: caller)
            try await $0.approveLoginFlow(code: flow.code, for: caller)
        }
    }

    /// Polls several times at once, and returns the tokens that were handed out.
    private func poll(_ text: String? = nil, count: Int = 1) throws -> [String] {
        try gateway.run(count) { authenticator, _ in
            try await authenticator.redeemLoginFlow(
                pollToken: text ?? flow.pollToken, for: Caller(guestFrom: "203.0.113.9"))
        }.compactMap { try $0.get()?.token }
    }

    @Test func `an approved app gets one lasting token, however often it polls`() throws {
        let shown = try gateway.run { try await $0.loginFlow(code: flow.code) }
        #expect(shown.appName == "Phone" && shown.address == "203.0.113.9")
        #expect(try poll() == [])
        #expect(try approve(as: anna) == nil)
        let tokens = try poll(count: 8) + poll()
        try #require(tokens.count == 1)
        let app = try gateway.run { try await $0.admit(tokens[0], accepting: .apiToken) }
        #expect(app.name == "anna")
        let listed = try gateway.run { try await $0.listTokens(for: app) }
            .filter { $0.kind == .apiToken }
        #expect(listed.map(\.name) == ["Phone"] && listed[0].expires == nil)
    }

    @Test func `neither the poll token nor the code gives access by itself`() throws {
        #expect(try approve(as: anna) == nil)
        for text in [flow.pollToken, flow.code] {
            #expect(try gateway.refusal { try await $0.admit(text) } == "unauthorized")
        }
        #expect(try poll(flow.code) + poll("") == [])
        for code in ["", "%", flow.pollToken, String(flow.code.dropLast(4))] {
            #expect(
                try gateway.refusal { try await $0.loginFlow(code: code) } == "login_flow_expired")
        }
    }

    @Test func `only a recent session approves, and only one account`() throws {
        let (_, secret) = try gateway.run {
            try await $0.createToken("script", isReadOnly: false, for: anna)
        }
        #expect(try approve(as: gateway.run { try await $0.admit(secret) }) == "session_required")
        gateway.simulator.run(for: .seconds(30))
        #expect(try approve(as: anna) == "confirmation_required")
        #expect(try poll() == [])
        #expect(try approve(as: gateway.logIn().caller) == nil)
        #expect(try approve(as: gateway.logIn("root").caller) == "login_flow_approved")
    }

    @Test func `revoking an account's tokens ends its approvals`() throws {
        #expect(try approve(as: anna) == nil)
        try gateway.command(.revokeSessions(RevokeSessions(account: anna.account.rawValue)))
        #expect(try poll() == [])
    }

    @Test func `an approval that isn't redeemed in time gives no token`() throws {
        #expect(try approve(as: anna) == nil)
        gateway.simulator.run(for: LoginFlow.lifetime)
        #expect(try poll() == [])
        #expect(try approve(as: gateway.logIn().caller) == "login_flow_expired")
    }
}
