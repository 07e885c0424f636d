import Control
import ControlModel
import Schema
import Testing

/// The rules that gateways can't show. `IdentityTests` covers whole logins.
@Suite struct ProviderLoginTests {
    private static let provider = ChangeLoginsStep.setProvider(
        SetIdentityProvider(
            provider: IdentityProviderRow(
                issuer: "idp", client: "cairn", secret: [], groupsClaim: "groups")))

    private func command(_ step: ChangeLoginsStep) -> ControlCommandBody {
        .changeLogins(ChangeLogins(step: step))
    }

    private func login(
        _ number: Int, until end: UInt64, issuer: String = "idp", subject: Int? = nil,
        group: String = "staff"
    )
        -> ControlCommandBody
    {
        let session = NewSession(
            hash: ControlGroup.bytes(number), name: "test",
            logoutKeys: [LogoutKey(hash: ControlGroup.bytes(1))])
        let login = ProviderLogin(
            challenge: LoginChallenge(id: FixedBytes { _ in UInt8(number) }, expires: end),
            identity: ExternalIdentity(issuer: issuer, subject: "\(subject ?? number)"),
            result: LoginResult(effect: .start(session)), name: "carla",
            groups: [ClaimedGroupName(name: group)])
        return command(.providerLogin(login))
    }

    @Test func `no account can claim a login, and users change only their own`() throws {
        var group = try ControlGroup()
        try group.done(command(Self.provider))
        group.actor = try group.account("anna")
        for step in [
            Self.provider, .unlink(UnlinkIdentity(account: 1)),
            .removePasskey(RemovePasskey(account: 1, id: ControlGroup.bytes(1))),
        ] {
            #expect(try group.refused(command(step)) == .forbidden)
        }
        group.actor = 1
        #expect(try group.refused(login(1, until: .max)) == .forbidden)
    }

    @Test func `a login ends cached rights only if its claims have changed`() throws {
        var group = try ControlGroup()
        try group.done(command(Self.provider))
        try group.done(login(1, until: .max))
        for (number, name, changesRights) in [(2, "staff", false), (3, "guests", true)] {
            var reach = Control.Reach()
            let body = login(number, until: .max, subject: 1, group: name)
            let bytes = try ControlCommand(actor: 0, body: body).encoded()
            _ = try group.machine.apply(
                bytes[...], time: group.time, to: &group.rows, reach: &reach)
            #expect(reach.rights == changesRights)
        }
    }

    @Test func `logins keep the indexes consistent, and a forgotten challenge stays refused`()
        throws
    {
        var group = try ControlGroup()
        try group.done(command(Self.provider))
        #expect(try group.refused(login(1, until: .max, issuer: "former")) == .challengeUsed)
        let first = login(1, until: group.time + 60 * ControlGroup.second)
        try group.done(first)
        for number in 2...12 {
            group.time += 60 * ControlGroup.second
            try group.done(login(number, until: .max))
        }
        #expect(try group.refused(first) == .challengeUsed)
        let carla = try #require(try group.account(AccountQuery(name: "carla"))).account.account
        let refresh = RefreshSession(
            owner: AccountSession(account: carla, session: try group.tokens(of: carla)[0].token),
            previousHash: ControlGroup.bytes(1), hash: ControlGroup.bytes(99))
        try group.done(command(.refresh(refresh)))
        #expect(try group.problems() == [])
        try group.done(.setAccountStatus(SetAccountStatus(account: carla, status: .deleted)))
        #expect(try group.problems() == [])
    }
}
