// Made from login_commands.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum ChangeLoginsStep: Equatable, Sendable {
    case setProvider(SetIdentityProvider)
    case providerLogin(ProviderLogin)
    case providerLogout(ProviderLogout)
    case link(LinkIdentity)
    case unlink(UnlinkIdentity)
    case addPasskey(AddPasskey)
    case removePasskey(RemovePasskey)
    case passkeyLogin(PasskeyLogin)
    case refresh(RefreshSession)
    case endReusedSession(AccountSession)
}

/// A command for single sign-on, passkeys or refreshed sessions, from format version 6 on.
package struct ChangeLogins: Message {
    package var step: ChangeLoginsStep

    package init(step: ChangeLoginsStep) {
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__change_logins__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangeLogins.self)
        switch unsafe c.pointee.step_case.rawValue {
        case 1:
            step = unsafe try .setProvider(SetIdentityProvider(Native(c.pointee.set_provider)))
        case 2:
            step = unsafe try .providerLogin(ProviderLogin(Native(c.pointee.provider_login)))
        case 3:
            step = unsafe try .providerLogout(ProviderLogout(Native(c.pointee.provider_logout)))
        case 4:
            step = unsafe try .link(LinkIdentity(Native(c.pointee.link)))
        case 5:
            step = unsafe try .unlink(UnlinkIdentity(Native(c.pointee.unlink)))
        case 6:
            step = unsafe try .addPasskey(AddPasskey(Native(c.pointee.add_passkey)))
        case 7:
            step = unsafe try .removePasskey(RemovePasskey(Native(c.pointee.remove_passkey)))
        case 8:
            step = unsafe try .passkeyLogin(PasskeyLogin(Native(c.pointee.passkey_login)))
        case 9:
            step = unsafe try .refresh(RefreshSession(Native(c.pointee.refresh)))
        case 10:
            step = unsafe try .endReusedSession(
                AccountSession(Native(c.pointee.end_reused_session)))
        default: throw .missing(field: "ChangeLogins.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__change_logins__init, for: "ChangeLogins")
        switch step {
        case .setProvider(let value):
            unsafe c.pointee.step_case = .init(rawValue: 1)
            unsafe c.pointee.set_provider = try value.fill(arena).bound(
                to: Cairn__SetIdentityProvider.self)
        case .providerLogin(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.provider_login = try value.fill(arena).bound(
                to: Cairn__ProviderLogin.self)
        case .providerLogout(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.provider_logout = try value.fill(arena).bound(
                to: Cairn__ProviderLogout.self)
        case .link(let value):
            unsafe c.pointee.step_case = .init(rawValue: 4)
            unsafe c.pointee.link = try value.fill(arena).bound(to: Cairn__LinkIdentity.self)
        case .unlink(let value):
            unsafe c.pointee.step_case = .init(rawValue: 5)
            unsafe c.pointee.unlink = try value.fill(arena).bound(to: Cairn__UnlinkIdentity.self)
        case .addPasskey(let value):
            unsafe c.pointee.step_case = .init(rawValue: 6)
            unsafe c.pointee.add_passkey = try value.fill(arena).bound(to: Cairn__AddPasskey.self)
        case .removePasskey(let value):
            unsafe c.pointee.step_case = .init(rawValue: 7)
            unsafe c.pointee.remove_passkey = try value.fill(arena).bound(
                to: Cairn__RemovePasskey.self)
        case .passkeyLogin(let value):
            unsafe c.pointee.step_case = .init(rawValue: 8)
            unsafe c.pointee.passkey_login = try value.fill(arena).bound(
                to: Cairn__PasskeyLogin.self)
        case .refresh(let value):
            unsafe c.pointee.step_case = .init(rawValue: 9)
            unsafe c.pointee.refresh = try value.fill(arena).bound(to: Cairn__RefreshSession.self)
        case .endReusedSession(let value):
            unsafe c.pointee.step_case = .init(rawValue: 10)
            unsafe c.pointee.end_reused_session = try value.fill(arena).bound(
                to: Cairn__AccountSession.self)
        }
        return unsafe Native(c)
    }
}

package struct AccountSession: Message {
    package var account: UInt64
    package var session: UInt64

    package init(account: UInt64, session: UInt64) {
        self.account = account
        self.session = session
    }

    package static let layout = unsafe Layout(cairn__account_session__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountSession.self)
        account = unsafe c.pointee.account
        session = unsafe c.pointee.session
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_session__init, for: "AccountSession")
        unsafe c.pointee.account = account
        unsafe c.pointee.session = session
        return unsafe Native(c)
    }
}

/// A value that the cluster accepts once.
package struct LoginChallenge: Message {
    /// Exactly 16 bytes.
    package var id: FixedBytes<16>
    package var expires: UInt64

    package init(id: FixedBytes<16>, expires: UInt64) {
        self.id = id
        self.expires = expires
    }

    package static let layout = unsafe Layout(cairn__login_challenge__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LoginChallenge.self)
        id = unsafe try readFixedBytes(c.pointee.id, "LoginChallenge.id")
        expires = unsafe c.pointee.expires
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__login_challenge__init, for: "LoginChallenge")
        unsafe c.pointee.id = try arena.bytes(id, "LoginChallenge.id")
        unsafe c.pointee.expires = expires
        return unsafe Native(c)
    }
}

package struct NewSession: Message {
    /// Exactly 32 bytes.
    package var hash: FixedBytes<32>
    /// At most 255 bytes.
    package var name: String
    /// At most 2 items.
    package var logoutKeys: [LogoutKey]

    package init(hash: FixedBytes<32>, name: String, logoutKeys: [LogoutKey] = []) {
        self.hash = hash
        self.name = name
        self.logoutKeys = logoutKeys
    }

    package static let layout = unsafe Layout(cairn__new_session__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NewSession.self)
        hash = unsafe try readFixedBytes(c.pointee.hash, "NewSession.hash")
        name = unsafe try readText(c.pointee.name, max: 255, "NewSession.name")
        logoutKeys = unsafe try readList(
            c.pointee.logout_keys, count: c.pointee.n_logout_keys, max: 2, "NewSession.logout_keys"
        ) { item throws(SchemaError) in unsafe try LogoutKey(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__new_session__init, for: "NewSession")
        unsafe c.pointee.hash = try arena.bytes(hash, "NewSession.hash")
        unsafe c.pointee.name = try arena.text(name, max: 255, "NewSession.name")
        unsafe (c.pointee.logout_keys, c.pointee.n_logout_keys) = try arena.list(
            logoutKeys, max: 2, "NewSession.logout_keys"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__LogoutKey.self)
        }
        return unsafe Native(c)
    }
}

package enum LoginResultEffect: Equatable, Sendable {
    case start(NewSession)
    case confirm(AccountSession)
}

/// A login starts a session, or counts as the recent login of an existing one.
package struct LoginResult: Message {
    package var effect: LoginResultEffect

    package init(effect: LoginResultEffect) {
        self.effect = effect
    }

    package static let layout = unsafe Layout(cairn__login_result__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LoginResult.self)
        switch unsafe c.pointee.effect_case.rawValue {
        case 1:
            effect = unsafe try .start(NewSession(Native(c.pointee.start)))
        case 2:
            effect = unsafe try .confirm(AccountSession(Native(c.pointee.confirm)))
        default: throw .missing(field: "LoginResult.effect")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__login_result__init, for: "LoginResult")
        switch effect {
        case .start(let value):
            unsafe c.pointee.effect_case = .init(rawValue: 1)
            unsafe c.pointee.start = try value.fill(arena).bound(to: Cairn__NewSession.self)
        case .confirm(let value):
            unsafe c.pointee.effect_case = .init(rawValue: 2)
            unsafe c.pointee.confirm = try value.fill(arena).bound(to: Cairn__AccountSession.self)
        }
        return unsafe Native(c)
    }
}

package struct SetIdentityProvider: Message {
    /// If absent, single sign-on is turned off.
    package var provider: IdentityProviderRow?

    package init(provider: IdentityProviderRow? = nil) {
        self.provider = provider
    }

    package static let layout = unsafe Layout(cairn__set_identity_provider__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetIdentityProvider.self)
        provider =
            unsafe try c.pointee.provider != nil
            ? IdentityProviderRow(Native(c.pointee.provider)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__set_identity_provider__init, for: "SetIdentityProvider")
        if let provider {
            unsafe c.pointee.provider = try provider.fill(arena).bound(
                to: Cairn__IdentityProviderRow.self)
        }
        return unsafe Native(c)
    }
}

package struct ClaimedGroupName: Message {
    /// At most 63 bytes.
    package var name: String

    package init(name: String) {
        self.name = name
    }

    package static let layout = unsafe Layout(cairn__claimed_group_name__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClaimedGroupName.self)
        name = unsafe try readText(c.pointee.name, max: 63, "ClaimedGroupName.name")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__claimed_group_name__init, for: "ClaimedGroupName")
        unsafe c.pointee.name = try arena.text(name, max: 63, "ClaimedGroupName.name")
        return unsafe Native(c)
    }
}

/// A gateway has verified an ID token. The first login of an identity creates its account.
package struct ProviderLogin: Message {
    package var challenge: LoginChallenge
    package var identity: ExternalIdentity
    package var result: LoginResult
    /// The preferred name of a new account. At most 40 bytes.
    package var name: String
    /// At most 255 bytes.
    package var displayName: String?
    /// An address that the provider has verified. At most 254 bytes.
    package var email: String?
    /// At most 256 items.
    package var groups: [ClaimedGroupName]
    /// Absent unless the provider decides who is an administrator.
    package var isAdministrator: Bool?

    package init(
        challenge: LoginChallenge, identity: ExternalIdentity, result: LoginResult, name: String,
        displayName: String? = nil, email: String? = nil, groups: [ClaimedGroupName] = [],
        isAdministrator: Bool? = nil
    ) {
        self.challenge = challenge
        self.identity = identity
        self.result = result
        self.name = name
        self.displayName = displayName
        self.email = email
        self.groups = groups
        self.isAdministrator = isAdministrator
    }

    package static let layout = unsafe Layout(cairn__provider_login__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ProviderLogin.self)
        challenge = unsafe try LoginChallenge(Native(c.pointee.challenge))
        identity = unsafe try ExternalIdentity(Native(c.pointee.identity))
        result = unsafe try LoginResult(Native(c.pointee.result))
        name = unsafe try readText(c.pointee.name, max: 40, "ProviderLogin.name")
        displayName =
            unsafe try c.pointee.display_name != nil
            ? readText(c.pointee.display_name, max: 255, "ProviderLogin.display_name") : nil
        email =
            unsafe try c.pointee.email != nil
            ? readText(c.pointee.email, max: 254, "ProviderLogin.email") : nil
        groups = unsafe try readList(
            c.pointee.groups, count: c.pointee.n_groups, max: 256, "ProviderLogin.groups"
        ) { item throws(SchemaError) in unsafe try ClaimedGroupName(Native(item)) }
        isAdministrator =
            unsafe c.pointee.has_is_administrator != 0 ? c.pointee.is_administrator != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__provider_login__init, for: "ProviderLogin")
        unsafe c.pointee.challenge = try challenge.fill(arena).bound(to: Cairn__LoginChallenge.self)
        unsafe c.pointee.identity = try identity.fill(arena).bound(to: Cairn__ExternalIdentity.self)
        unsafe c.pointee.result = try result.fill(arena).bound(to: Cairn__LoginResult.self)
        unsafe c.pointee.name = try arena.text(name, max: 40, "ProviderLogin.name")
        if let displayName {
            unsafe c.pointee.display_name = try arena.text(
                displayName, max: 255, "ProviderLogin.display_name")
        }
        if let email {
            unsafe c.pointee.email = try arena.text(email, max: 254, "ProviderLogin.email")
        }
        unsafe (c.pointee.groups, c.pointee.n_groups) = try arena.list(
            groups, max: 256, "ProviderLogin.groups"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ClaimedGroupName.self)
        }
        if let isAdministrator {
            unsafe c.pointee.has_is_administrator = 1
            unsafe c.pointee.is_administrator = isAdministrator ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// A gateway has verified a logout token.
package struct ProviderLogout: Message {
    package var challenge: LoginChallenge
    package var key: LogoutKey

    package init(challenge: LoginChallenge, key: LogoutKey) {
        self.challenge = challenge
        self.key = key
    }

    package static let layout = unsafe Layout(cairn__provider_logout__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ProviderLogout.self)
        challenge = unsafe try LoginChallenge(Native(c.pointee.challenge))
        key = unsafe try LogoutKey(Native(c.pointee.key))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__provider_logout__init, for: "ProviderLogout")
        unsafe c.pointee.challenge = try challenge.fill(arena).bound(to: Cairn__LoginChallenge.self)
        unsafe c.pointee.key = try key.fill(arena).bound(to: Cairn__LogoutKey.self)
        return unsafe Native(c)
    }
}

/// The owner of a session has also logged in at the provider.
package struct LinkIdentity: Message {
    package var challenge: LoginChallenge
    package var identity: ExternalIdentity
    package var owner: AccountSession

    package init(challenge: LoginChallenge, identity: ExternalIdentity, owner: AccountSession) {
        self.challenge = challenge
        self.identity = identity
        self.owner = owner
    }

    package static let layout = unsafe Layout(cairn__link_identity__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LinkIdentity.self)
        challenge = unsafe try LoginChallenge(Native(c.pointee.challenge))
        identity = unsafe try ExternalIdentity(Native(c.pointee.identity))
        owner = unsafe try AccountSession(Native(c.pointee.owner))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__link_identity__init, for: "LinkIdentity")
        unsafe c.pointee.challenge = try challenge.fill(arena).bound(to: Cairn__LoginChallenge.self)
        unsafe c.pointee.identity = try identity.fill(arena).bound(to: Cairn__ExternalIdentity.self)
        unsafe c.pointee.owner = try owner.fill(arena).bound(to: Cairn__AccountSession.self)
        return unsafe Native(c)
    }
}

package struct UnlinkIdentity: Message {
    package var account: UInt64

    package init(account: UInt64) {
        self.account = account
    }

    package static let layout = unsafe Layout(cairn__unlink_identity__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UnlinkIdentity.self)
        account = unsafe c.pointee.account
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__unlink_identity__init, for: "UnlinkIdentity")
        unsafe c.pointee.account = account
        return unsafe Native(c)
    }
}

package struct AddPasskey: Message {
    package var challenge: LoginChallenge
    package var owner: AccountSession
    package var passkey: Passkey

    package init(challenge: LoginChallenge, owner: AccountSession, passkey: Passkey) {
        self.challenge = challenge
        self.owner = owner
        self.passkey = passkey
    }

    package static let layout = unsafe Layout(cairn__add_passkey__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AddPasskey.self)
        challenge = unsafe try LoginChallenge(Native(c.pointee.challenge))
        owner = unsafe try AccountSession(Native(c.pointee.owner))
        passkey = unsafe try Passkey(Native(c.pointee.passkey))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__add_passkey__init, for: "AddPasskey")
        unsafe c.pointee.challenge = try challenge.fill(arena).bound(to: Cairn__LoginChallenge.self)
        unsafe c.pointee.owner = try owner.fill(arena).bound(to: Cairn__AccountSession.self)
        unsafe c.pointee.passkey = try passkey.fill(arena).bound(to: Cairn__Passkey.self)
        return unsafe Native(c)
    }
}

package struct RemovePasskey: Message {
    package var account: UInt64
    /// Exactly 32 bytes.
    package var id: FixedBytes<32>

    package init(account: UInt64, id: FixedBytes<32>) {
        self.account = account
        self.id = id
    }

    package static let layout = unsafe Layout(cairn__remove_passkey__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemovePasskey.self)
        account = unsafe c.pointee.account
        id = unsafe try readFixedBytes(c.pointee.id, "RemovePasskey.id")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_passkey__init, for: "RemovePasskey")
        unsafe c.pointee.account = account
        unsafe c.pointee.id = try arena.bytes(id, "RemovePasskey.id")
        return unsafe Native(c)
    }
}

/// A gateway has verified a passkey's signature.
package struct PasskeyLogin: Message {
    package var challenge: LoginChallenge
    package var account: UInt64
    /// Exactly 32 bytes.
    package var id: FixedBytes<32>
    package var signCount: UInt32
    package var result: LoginResult

    package init(
        challenge: LoginChallenge, account: UInt64, id: FixedBytes<32>, signCount: UInt32,
        result: LoginResult
    ) {
        self.challenge = challenge
        self.account = account
        self.id = id
        self.signCount = signCount
        self.result = result
    }

    package static let layout = unsafe Layout(cairn__passkey_login__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PasskeyLogin.self)
        challenge = unsafe try LoginChallenge(Native(c.pointee.challenge))
        account = unsafe c.pointee.account
        id = unsafe try readFixedBytes(c.pointee.id, "PasskeyLogin.id")
        signCount = unsafe c.pointee.sign_count
        result = unsafe try LoginResult(Native(c.pointee.result))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__passkey_login__init, for: "PasskeyLogin")
        unsafe c.pointee.challenge = try challenge.fill(arena).bound(to: Cairn__LoginChallenge.self)
        unsafe c.pointee.account = account
        unsafe c.pointee.id = try arena.bytes(id, "PasskeyLogin.id")
        unsafe c.pointee.sign_count = signCount
        unsafe c.pointee.result = try result.fill(arena).bound(to: Cairn__LoginResult.self)
        return unsafe Native(c)
    }
}

/// Replaces a session's token, and extends the session.
package struct RefreshSession: Message {
    package var owner: AccountSession
    /// Exactly 32 bytes.
    package var previousHash: FixedBytes<32>
    /// Exactly 32 bytes.
    package var hash: FixedBytes<32>

    package init(owner: AccountSession, previousHash: FixedBytes<32>, hash: FixedBytes<32>) {
        self.owner = owner
        self.previousHash = previousHash
        self.hash = hash
    }

    package static let layout = unsafe Layout(cairn__refresh_session__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RefreshSession.self)
        owner = unsafe try AccountSession(Native(c.pointee.owner))
        previousHash = unsafe try readFixedBytes(
            c.pointee.previous_hash, "RefreshSession.previous_hash")
        hash = unsafe try readFixedBytes(c.pointee.hash, "RefreshSession.hash")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__refresh_session__init, for: "RefreshSession")
        unsafe c.pointee.owner = try owner.fill(arena).bound(to: Cairn__AccountSession.self)
        unsafe c.pointee.previous_hash = try arena.bytes(
            previousHash, "RefreshSession.previous_hash")
        unsafe c.pointee.hash = try arena.bytes(hash, "RefreshSession.hash")
        return unsafe Native(c)
    }
}

package struct IdentityProviderQuery: Message {
    /// Asks for `awaits_provisioning`. At most 255 bytes.
    package var subject: String?
    /// Asks for a page of `unmanaged`, which begins after this account.
    package var unmanagedAfter: UInt64?

    package init(subject: String? = nil, unmanagedAfter: UInt64? = nil) {
        self.subject = subject
        self.unmanagedAfter = unmanagedAfter
    }

    package static let layout = unsafe Layout(cairn__identity_provider_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IdentityProviderQuery.self)
        subject =
            unsafe try c.pointee.subject != nil
            ? readText(c.pointee.subject, max: 255, "IdentityProviderQuery.subject") : nil
        unmanagedAfter = unsafe c.pointee.has_unmanaged_after != 0 ? c.pointee.unmanaged_after : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__identity_provider_query__init, for: "IdentityProviderQuery")
        if let subject {
            unsafe c.pointee.subject = try arena.text(
                subject, max: 255, "IdentityProviderQuery.subject")
        }
        if let unmanagedAfter {
            unsafe c.pointee.has_unmanaged_after = 1
            unsafe c.pointee.unmanaged_after = unmanagedAfter
        }
        return unsafe Native(c)
    }
}

/// An active account that is linked to single sign-on, and that SCIM doesn't manage.
package struct UnmanagedAccount: Message {
    /// At most 253 bytes.
    package var name: String

    package init(name: String) {
        self.name = name
    }

    package static let layout = unsafe Layout(cairn__unmanaged_account__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UnmanagedAccount.self)
        name = unsafe try readText(c.pointee.name, max: 253, "UnmanagedAccount.name")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__unmanaged_account__init, for: "UnmanagedAccount")
        unsafe c.pointee.name = try arena.text(name, max: 253, "UnmanagedAccount.name")
        return unsafe Native(c)
    }
}

package struct IdentityProviderAnswer: Message {
    package var provider: IdentityProviderRow?
    /// SCIM is on, and the subject has no account.
    package var awaitsProvisioning: Bool?
    /// Empty while SCIM is off. At most 1000 items.
    package var unmanaged: [UnmanagedAccount]
    /// Set if more accounts may follow: the `unmanaged_after` of the next query.
    package var next: UInt64?

    package init(
        provider: IdentityProviderRow? = nil, awaitsProvisioning: Bool? = nil,
        unmanaged: [UnmanagedAccount] = [], next: UInt64? = nil
    ) {
        self.provider = provider
        self.awaitsProvisioning = awaitsProvisioning
        self.unmanaged = unmanaged
        self.next = next
    }

    package static let layout = unsafe Layout(cairn__identity_provider_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IdentityProviderAnswer.self)
        provider =
            unsafe try c.pointee.provider != nil
            ? IdentityProviderRow(Native(c.pointee.provider)) : nil
        awaitsProvisioning =
            unsafe c.pointee.has_awaits_provisioning != 0 ? c.pointee.awaits_provisioning != 0 : nil
        unmanaged = unsafe try readList(
            c.pointee.unmanaged, count: c.pointee.n_unmanaged, max: 1000,
            "IdentityProviderAnswer.unmanaged"
        ) { item throws(SchemaError) in unsafe try UnmanagedAccount(Native(item)) }
        next = unsafe c.pointee.has_next != 0 ? c.pointee.next : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__identity_provider_answer__init, for: "IdentityProviderAnswer")
        if let provider {
            unsafe c.pointee.provider = try provider.fill(arena).bound(
                to: Cairn__IdentityProviderRow.self)
        }
        if let awaitsProvisioning {
            unsafe c.pointee.has_awaits_provisioning = 1
            unsafe c.pointee.awaits_provisioning = awaitsProvisioning ? 1 : 0
        }
        unsafe (c.pointee.unmanaged, c.pointee.n_unmanaged) = try arena.list(
            unmanaged, max: 1000, "IdentityProviderAnswer.unmanaged"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__UnmanagedAccount.self)
        }
        if let next {
            unsafe c.pointee.has_next = 1
            unsafe c.pointee.next = next
        }
        return unsafe Native(c)
    }
}

/// Asks a gateway to contact an identity provider. Answered with a ClientDone that holds the
/// provider's row, with the encrypted secret.
package struct ClientCheckProvider: Message {
    package var provider: IdentityProviderRow
    /// Replaces the secret of the row. At most 512 bytes.
    package var secret: String?

    package init(provider: IdentityProviderRow, secret: String? = nil) {
        self.provider = provider
        self.secret = secret
    }

    package static let layout = unsafe Layout(cairn__client_check_provider__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientCheckProvider.self)
        provider = unsafe try IdentityProviderRow(Native(c.pointee.provider))
        secret =
            unsafe try c.pointee.secret != nil
            ? readText(c.pointee.secret, max: 512, "ClientCheckProvider.secret") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__client_check_provider__init, for: "ClientCheckProvider")
        unsafe c.pointee.provider = try provider.fill(arena).bound(
            to: Cairn__IdentityProviderRow.self)
        if let secret {
            unsafe c.pointee.secret = try arena.text(secret, max: 512, "ClientCheckProvider.secret")
        }
        return unsafe Native(c)
    }
}
