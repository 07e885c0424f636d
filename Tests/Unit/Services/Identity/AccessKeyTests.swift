import Identity
import Testing

@Suite struct AccessKeyTests {
    private let gateway: VirtualGateway
    private let anna: Caller

    init() throws {
        gateway = try VirtualGateway()
        anna = try gateway.logIn().caller
    }

    private func create(isReadOnly: Bool = false) throws -> NewAccessKey {
        try gateway.run { [anna] in
            try await $0.createAccessKey("a", isReadOnly: isReadOnly, for: anna)
        }
    }

    private func refusal(ofKey id: String) throws -> String? {
        try gateway.refusal {
            try await $0.admit(
                Credentials(verifiedAccessKey: id, from: "192.0.2.1"),
                needing: AuthRequirement(.apiToken, writes: true))
        }
    }

    @Test func `a key is admitted until it is revoked, and never as a bearer token`() throws {
        let (key, reader) = (try create(), try create(isReadOnly: true))
        #expect(try gateway.run { try await $0.secret(ofAccessKey: key.id) } == key.secret)
        #expect(key.secret != reader.secret)
        #expect(try refusal(ofKey: key.id) == nil)
        #expect(try refusal(ofKey: reader.id) == "read_only_token")
        for text in [key.id, key.secret, "\u{ff}" + key.id] {
            #expect(try gateway.refusal { try await $0.admit(text) } == "unauthorized")
        }
        #expect(try refusal(ofKey: gateway.logIn().token) == "unauthorized")
        try gateway.run { [anna] in try await $0.revokeToken(key.token, for: anna) }
        #expect(try refusal(ofKey: key.id) == "unauthorized")
    }

    @Test func `a new password revokes keys on request`() throws {
        let (key, old, new) = (try create(), VirtualGateway.password, "another horse")
        try gateway.run { [anna] in try await $0.changePassword(old, to: new, for: anna) }
        #expect(try refusal(ofKey: key.id) == nil)
        try gateway.run { [anna] in
            try await $0.changePassword(new, to: old, revokingTokens: true, for: anna)
        }
        #expect(try refusal(ofKey: key.id) == "unauthorized")
    }

}
