import APIModel
import Accounts
import Administration
import Coding
import Identity
import Schema
import Testing
import VirtualWorld
import World

@Suite struct SingleSignOnTests {
    private let gateway: VirtualGateway
    private let guest = VirtualGateway.guest

    init() throws { gateway = try VirtualGateway.withProvider() }

    private func field(_ name: String, in form: String) -> String {
        String(
            form.split(separator: "&").first { $0.hasPrefix(name + "=") }?.dropFirst(name.count + 1)
                ?? "")
    }

    private func begin(as caller: Caller = VirtualGateway.guest) throws -> ProviderRedirect {
        try gateway.run { try await $0.beginProviderLogin(for: caller) }
    }

    @discardableResult
    private func logIn(
        _ claims: [String: String] = [:], in begun: ProviderRedirect? = nil, state: String? = nil
    ) throws -> Session? {
        let flow = try begun ?? begin()
        let nonce = ["nonce": "'\(field("nonce", in: flow.url))'"]
        gateway.provider.idToken = try gateway.provider.token(
            nonce.merging(claims) { $1 }, at: gateway.now)
        return try gateway.run {
            try await $0.finishProviderLogin(
                ticket: flow.ticket, state: state ?? field("state", in: flow.url), code: "c",
                clientName: "test", for: guest)
        }
    }

    private func link(_ caller: Caller) throws -> ProviderRedirect {
        try gateway.run { try await $0.beginLinking(for: caller) }
    }

    @Test func `forged, expired and foreign tokens let nobody in`() throws {
        let forgeries: [[String: String]] = [
            ["key": "2"], ["alg": "'none'"], ["alg": "'HS256'"], ["alg": "'RS256'"],
            ["iss": "'https://other.example'"], ["iss": ""], ["aud": "'other'"], ["aud": ""],
            ["aud": "['cairn','other']"], ["azp": "'other'"], ["aud": "'other'", "azp": "'cairn'"],
            ["exp": "-61"], ["exp": ""], ["exp": "'never'"], ["iat": "-601"], ["iat": "120"],
            ["iat": "1e99"], ["nbf": "120"], ["nonce": "'other'"], ["nonce": ""], ["sub": ""],
            ["sub": "''"],
        ]
        for claims in forgeries {
            #expect(errorCode { try logIn(claims) } == "bad_provider_token", "\(claims)")
        }
        #expect(try gateway.works(logIn(["aud": "['cairn','other']", "azp": "'cairn'"])?.token))
    }

    @Test func `a login works once, with its own state and verifier, for ten minutes`() throws {
        let (flow, late) = (try begin(), try begin())
        #expect(
            errorCode { try logIn(in: flow, state: field("state", in: late.url)) }
                == "login_expired")
        try logIn(in: flow)
        let verifier = field("code_verifier", in: gateway.provider.tokenRequest)
        #expect(
            Base64URL.encode(Secrets.hash(Array(verifier.utf8)))
                == field("code_challenge", in: flow.url))
        #expect(!flow.url.contains(verifier))
        try logIn()
        #expect(errorCode { try logIn(in: flow) } == "login_expired")
        gateway.simulator.run(for: .seconds(601))
        #expect(errorCode { try logIn(in: late) } == "login_expired")
    }

    @Test func `a matching name, address or foreign subject takes over no account`() throws {
        let claims = [
            "preferred_username": "'Anna'", "email": "'ANNA@hidden.example'",
            "email_verified": "true",
        ]
        let account = try #require(try logIn(claims)).account
        #expect(account.user.name == "anna-2" && account.email == nil)
        #expect(try logIn()?.account.user.id == account.user.id)
        let begun = try begin()
        gateway.provider.issuer = "https://other.example"
        #expect(errorCode { try gateway.trustProvider(secret: nil) } == "bad_provider")
        try gateway.trustProvider()
        #expect(errorCode { try logIn(in: begun) } == "login_expired")
        #expect(try logIn(claims)?.account.user.name == "anna-3")
        #expect(
            try logIn(["sub": "'s2'", "preferred_username": "'1'"])?.account.user.name == "id1")
    }

    @Test func `only a verified address is stored`() throws {
        #expect(try logIn(["email": "'c@x.example'"])?.account.email == nil)
        #expect(
            try logIn(["sub": "'s2'", "email": "'c@x.example'", "email_verified": "true"])?.account
                .email == "c@x.example")
    }

    @Test func `a profile vouches only for its own address and user`() throws {
        gateway.provider.userInfo = [
            "sub": "'s1'", "email": "'c@x.example'", "email_verified": "true",
        ]
        #expect(try logIn(["email": "'boss@y.example'"])?.account.email == "c@x.example")
        #expect(errorCode { try logIn(["sub": "'s2'"]) } == "bad_provider_token")
    }

    @Test func `only a live session with a recent login links its account, to a free identity`()
        throws
    {
        let (anna, ended, root) = try (
            gateway.logIn().caller, gateway.logIn().caller, gateway.logIn("root").caller
        )
        let orphan = try link(ended)
        try gateway.run { try await $0.logOut(for: ended) }
        #expect(errorCode { try logIn(in: orphan) } == "unauthorized")
        #expect(try logIn(in: link(anna)) == nil)
        #expect(errorCode { try logIn(in: link(root)) } == "identity_taken")
        #expect(errorCode { try logIn(["sub": "'s2'"], in: link(anna)) } == "other_identity")
        let session = try logIn()
        #expect(session?.account.user.name == "anna")
        try gateway.run { try await $0.unlinkIdentity(for: anna) }
        #expect(!gateway.works(session?.token))
        let carla = try gateway.caller(logIn()?.token)
        #expect(
            try gateway.refusal { try await $0.unlinkIdentity(for: carla) } == "last_login_method")

    }

    @Test func `groups and the administrator's role follow the claim, and other groups stay`()
        throws
    {
        let root = try gateway.logIn("root").caller
        let first = try #require(try logIn(["groups": "['Staff','admins']"])).account
        #expect(first.isAdministrator && first.groups.count == 2)
        try gateway.perform(API.CreateGroup { $0.name = "local" }, for: root)
        try gateway.perform(
            API.AddGroupMember { ($0.group, $0.user) = ("local", first.user.name) }, for: root)
        #expect(try logIn(["groups": "'staff!'"])?.account.isAdministrator == false)
        let groups = try gateway.perform(API.ListGroups(), for: root).items
        #expect(
            groups.filter { $0.memberCount > 0 }.map { $0.name.prefix(6) } == ["local", "staff-"])
        #expect(errorCode { try logIn(["_claim_names": "{'groups':'src'}"]) } == "provider_failed")
    }

    @Test(arguments: [false, true])
    func `a user who unlinks keeps nothing that the provider has granted`(asAdministrator: Bool)
        throws
    {
        let (anna, root) = try (gateway.logIn().caller, gateway.logIn("root").caller)
        try logIn(in: link(anna))
        #expect(try logIn(["groups": "['staff','admins']"])?.account.isAdministrator == true)
        if asAdministrator {
            try gateway.perform(API.UnlinkAccount { $0.user = "anna" }, for: gateway.logIn().caller)
        } else {
            try gateway.run { try await $0.unlinkIdentity(for: anna) }
        }
        #expect(try !gateway.logIn().caller.isAdministrator)
        #expect(
            try gateway.perform(API.ListGroups(), for: root).items.map(\.memberCount) == [0, 0])
    }

    @Test func `the provider demotes neither the last nor the local administrator`() throws {
        try logIn(in: link(gateway.logIn("root").caller))
        #expect(try logIn()?.account.isAdministrator == true)
        try gateway.set("sso.local-administrator", SettingValue(text: "root"))
        try logIn(["sub": "'s2'", "groups": "'admins'"])
        #expect(try logIn()?.account.isAdministrator == true)
    }

    @Test func `a disabled account can't log in, and a deleted one frees its identity`() throws {
        let id = try #require(try logIn()).account.user.id
        try gateway.command(
            .setAccountStatus(SetAccountStatus(account: id.rawValue, status: .disabled)))
        #expect(errorCode { try logIn() } == "account_disabled")
        try gateway.command(
            .setAccountStatus(SetAccountStatus(account: id.rawValue, status: .deleted)))
        #expect(try logIn()?.account.user.id != id)
    }

    @Test func `a fresh login of the same user replaces the password`() throws {
        let token = try logIn()?.token
        gateway.simulator.run(for: .seconds(21))
        let flow = try begin(as: gateway.caller(token))
        #expect(field("prompt", in: flow.url) == "login")
        #expect(errorCode { try logIn(["sub": "'s2'"], in: flow) } == "other_identity")
        #expect(errorCode { try logIn(["auth_time": "-700"], in: flow) } == "bad_provider_token")
        #expect(try !gateway.hasRecentLogin(token))
        try logIn(["auth_time": "0"], in: flow)
        #expect(try gateway.hasRecentLogin(token))
    }

    @Test func `a logout token ends the sessions that it names, once`() throws {
        func logOut(_ claims: [String: String], at time: WallTime) throws -> String? {
            let event = ["events": "{'http://schemas.openid.net/event/backchannel-logout':{}}"]
            let token = try gateway.provider.token(event.merging(claims) { $1 }, at: time)
            return try gateway.refusal { try await $0.logOut(withProviderToken: token, for: guest) }
        }
        let tokens = try [["sid": "'a'"], ["sid": "'b'"], ["sub": "'s2'"]].map {
            try logIn($0)?.token
        }
        let now = gateway.now
        for claims in [["key": "2"], ["events": ""], ["nonce": "'n'"], ["sub": ""]] {
            #expect(try logOut(claims, at: now) == "bad_provider_token")
        }
        #expect(try logOut(["sid": "'a'"], at: now) == nil)
        #expect(tokens.map(gateway.works) == [false, true, true])
        #expect(try logOut([:], at: now) == nil)
        #expect(tokens.map(gateway.works) == [false, false, true])
        let later = try logIn()?.token
        #expect(try logOut([:], at: now) == nil && gateway.works(later))
    }

    @Test func `an unknown key reloads the keys, at most once a minute`() throws {
        let count = gateway.provider.keyRequestCount
        gateway.provider.key = 2
        try logIn()
        gateway.provider.key = 3
        #expect(errorCode { try logIn() } == "bad_provider_token")
        #expect(gateway.provider.keyRequestCount == count + 1)
        gateway.simulator.run(for: .seconds(61))
        try logIn()
    }

    @Test func `during an outage sessions continue, and only the local administrator logs in`()
        throws
    {
        let (token, older) = try (logIn()?.token, gateway.logIn().token)
        try gateway.set("sso.required", SettingValue(flag: true))
        try gateway.set("sso.local-administrator", SettingValue(text: "anna"))
        gateway.provider.isDown = true
        #expect(errorCode { try logIn() } == "provider_failed")
        #expect(try gateway.works(gateway.refresh(token ?? "").token))
        #expect(errorCode { try gateway.refresh(older) } == "sso_required")
        for name in ["anna", "root"] {
            #expect(errorCode { try gateway.logIn(name) } == "sso_required")
        }
        try gateway.set("sso.local-administrator", SettingValue(text: "root"))
        let root = try gateway.logIn("root").caller
        try gateway.perform(API.RemoveIdentityProvider(), for: root)
        #expect(errorCode { try gateway.logIn() } == nil)
    }

    @Test func `a provider needs TLS`() {
        for issuer in [
            "http://idp.example", "http://localhost:1@idp.example", "http://localhost.idp.example",
        ] {
            gateway.provider.issuer = issuer
            #expect(errorCode { try gateway.trustProvider() } == "bad_provider")
        }
    }
}
