import Identity
import Schema
import Testing
import VirtualWorld
import World

@Suite struct RefreshTests {
    private let gateway: VirtualGateway

    init() throws { gateway = try VirtualGateway() }

    @Test func `the previous token works for a minute, and a later use ends the session`() throws {
        let (first, other) = try (gateway.logIn().token, gateway.logIn().token)
        #expect(!gateway.works(first + ".guess"))
        let second = try gateway.refresh(first).token
        gateway.simulator.run(for: .seconds(55))
        #expect(try gateway.refresh(first).token == second && gateway.works(first))
        gateway.simulator.run(for: .seconds(6))
        #expect([second, first, second, other].map(gateway.works) == [true, false, false, true])
    }

    @Test func `a thief can't hide by refreshing twice`() throws {
        let first = try gateway.logIn().token
        let third = try gateway.refresh(gateway.refresh(first).token).token
        #expect([third, first, third].map(gateway.works) == [true, false, false])
    }

    @Test func `a refresh disturbs no waiting request, signed URL or retry`() throws {
        let (first, caller) = try gateway.logIn()
        let second = try gateway.refresh(first).token
        gateway.simulator.run(for: .seconds(61))
        let digests = try gateway.run { service in
            let (old, any) = (Credentials(token: first), AuthRequirement(.session, writes: false))
            _ = try await service.renew(old, needing: any)
            let signature = try await service.signer(for: caller, presenting: old).signature(
                method: "GET", target: "/")
            _ = try await service.admit(
                service.credentials(signature: signature, method: "GET", target: "/", from: ""),
                needing: any)
            return try await [caller, service.admit(second)].map {
                service.idempotencyKey("key", content: [], for: $0).digest
            }
        }
        #expect(digests[0] == digests[1])
    }

    @Test func `refreshes extend a session up to its maximum age, and are no recent login`() throws
    {
        try gateway.set("account.session-lifetime", SettingValue(number: 60_000_000_000))
        try gateway.set("account.session-max-age", SettingValue(number: 120_000_000_000))
        var token = try gateway.logIn().token
        for _ in 0..<2 {
            gateway.simulator.run(for: .seconds(50))
            token = try gateway.refresh(token).token
        }
        #expect(try !gateway.hasRecentLogin(token))
        gateway.simulator.run(for: .seconds(21))
        #expect(!gateway.works(token))
    }
}

extension VirtualGateway {
    func refresh(_ token: String) throws -> Session {
        try run {
            try await $0.refreshSession(for: $0.admit(token), presenting: Credentials(token: token))
        }
    }
}

extension Credentials {
    fileprivate init(token: String) {
        self.init(from: "192.0.2.1")
        self.token = token
    }
}
