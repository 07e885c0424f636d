// Made from login_rows.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// How a session began, if not with a password.
package enum LoginMethod: UInt32, CaseIterable, Sendable {
    case provider = 1
    case passkey = 2
}

/// The cluster's OpenID Connect provider.
package struct IdentityProviderRow: Message {
    /// At most 255 bytes.
    package var issuer: String
    /// At most 255 bytes.
    package var client: String
    /// The client secret, encrypted with the cluster's key for this issuer. At most 1 KiB.
    package var secret: [UInt8]
    /// The provider's name on the login page. At most 63 bytes.
    package var label: String?
    /// The scopes to request, separated by spaces. At most 255 bytes.
    package var scopes: String?
    /// The claim that identifies a user, if it isn't `sub`. At most 255 bytes.
    package var subjectClaim: String?
    /// The claim that lists a user's groups. At most 255 bytes.
    package var groupsClaim: String?
    /// The members of this group of the provider are administrators. At most 255 bytes.
    package var administratorGroup: String?

    package init(
        issuer: String, client: String, secret: [UInt8], label: String? = nil,
        scopes: String? = nil, subjectClaim: String? = nil, groupsClaim: String? = nil,
        administratorGroup: String? = nil
    ) {
        self.issuer = issuer
        self.client = client
        self.secret = secret
        self.label = label
        self.scopes = scopes
        self.subjectClaim = subjectClaim
        self.groupsClaim = groupsClaim
        self.administratorGroup = administratorGroup
    }

    package static let layout = unsafe Layout(cairn__identity_provider_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IdentityProviderRow.self)
        issuer = unsafe try readText(c.pointee.issuer, max: 255, "IdentityProviderRow.issuer")
        client = unsafe try readText(c.pointee.client, max: 255, "IdentityProviderRow.client")
        secret = unsafe try readBytes(c.pointee.secret, max: 1024, "IdentityProviderRow.secret")
        label =
            unsafe try c.pointee.label != nil
            ? readText(c.pointee.label, max: 63, "IdentityProviderRow.label") : nil
        scopes =
            unsafe try c.pointee.scopes != nil
            ? readText(c.pointee.scopes, max: 255, "IdentityProviderRow.scopes") : nil
        subjectClaim =
            unsafe try c.pointee.subject_claim != nil
            ? readText(c.pointee.subject_claim, max: 255, "IdentityProviderRow.subject_claim") : nil
        groupsClaim =
            unsafe try c.pointee.groups_claim != nil
            ? readText(c.pointee.groups_claim, max: 255, "IdentityProviderRow.groups_claim") : nil
        administratorGroup =
            unsafe try c.pointee.administrator_group != nil
            ? readText(
                c.pointee.administrator_group, max: 255, "IdentityProviderRow.administrator_group")
            : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__identity_provider_row__init, for: "IdentityProviderRow")
        unsafe c.pointee.issuer = try arena.text(issuer, max: 255, "IdentityProviderRow.issuer")
        unsafe c.pointee.client = try arena.text(client, max: 255, "IdentityProviderRow.client")
        unsafe c.pointee.secret = try arena.bytes(secret, max: 1024, "IdentityProviderRow.secret")
        if let label {
            unsafe c.pointee.label = try arena.text(label, max: 63, "IdentityProviderRow.label")
        }
        if let scopes {
            unsafe c.pointee.scopes = try arena.text(scopes, max: 255, "IdentityProviderRow.scopes")
        }
        if let subjectClaim {
            unsafe c.pointee.subject_claim = try arena.text(
                subjectClaim, max: 255, "IdentityProviderRow.subject_claim")
        }
        if let groupsClaim {
            unsafe c.pointee.groups_claim = try arena.text(
                groupsClaim, max: 255, "IdentityProviderRow.groups_claim")
        }
        if let administratorGroup {
            unsafe c.pointee.administrator_group = try arena.text(
                administratorGroup, max: 255, "IdentityProviderRow.administrator_group")
        }
        return unsafe Native(c)
    }
}

/// A user of an identity provider.
package struct ExternalIdentity: Message {
    /// Empty if the account was provisioned before the cluster had a provider. At most 255 bytes.
    package var issuer: String
    /// At most 255 bytes.
    package var subject: String

    package init(issuer: String, subject: String) {
        self.issuer = issuer
        self.subject = subject
    }

    package static let layout = unsafe Layout(cairn__external_identity__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ExternalIdentity.self)
        issuer = unsafe try readText(c.pointee.issuer, max: 255, "ExternalIdentity.issuer")
        subject = unsafe try readText(c.pointee.subject, max: 255, "ExternalIdentity.subject")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__external_identity__init, for: "ExternalIdentity")
        unsafe c.pointee.issuer = try arena.text(issuer, max: 255, "ExternalIdentity.issuer")
        unsafe c.pointee.subject = try arena.text(subject, max: 255, "ExternalIdentity.subject")
        return unsafe Native(c)
    }
}

package struct ClaimedGroup: Message {
    package var group: UInt64

    package init(group: UInt64) {
        self.group = group
    }

    package static let layout = unsafe Layout(cairn__claimed_group__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClaimedGroup.self)
        group = unsafe c.pointee.group
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__claimed_group__init, for: "ClaimedGroup")
        unsafe c.pointee.group = group
        return unsafe Native(c)
    }
}

/// A WebAuthn credential.
package struct Passkey: Message {
    /// SHA-256 of the credential's id. Exactly 32 bytes.
    package var id: FixedBytes<32>
    /// The public key, as a SubjectPublicKeyInfo in DER. At most 1 KiB.
    package var key: [UInt8]
    /// At most 255 bytes.
    package var name: String
    /// The authenticator's signature counter. It stays 0 for passkeys that are synced.
    package var signCount: UInt32
    package var created: UInt64
    package var used: UInt64?

    package init(
        id: FixedBytes<32>, key: [UInt8], name: String, signCount: UInt32, created: UInt64,
        used: UInt64? = nil
    ) {
        self.id = id
        self.key = key
        self.name = name
        self.signCount = signCount
        self.created = created
        self.used = used
    }

    package static let layout = unsafe Layout(cairn__passkey__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Passkey.self)
        id = unsafe try readFixedBytes(c.pointee.id, "Passkey.id")
        key = unsafe try readBytes(c.pointee.key, max: 1024, "Passkey.key")
        name = unsafe try readText(c.pointee.name, max: 255, "Passkey.name")
        signCount = unsafe c.pointee.sign_count
        created = unsafe c.pointee.created
        used = unsafe c.pointee.has_used != 0 ? c.pointee.used : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__passkey__init, for: "Passkey")
        unsafe c.pointee.id = try arena.bytes(id, "Passkey.id")
        unsafe c.pointee.key = try arena.bytes(key, max: 1024, "Passkey.key")
        unsafe c.pointee.name = try arena.text(name, max: 255, "Passkey.name")
        unsafe c.pointee.sign_count = signCount
        unsafe c.pointee.created = created
        if let used {
            unsafe c.pointee.has_used = 1
            unsafe c.pointee.used = used
        }
        return unsafe Native(c)
    }
}

/// A name by which the identity provider can end a session.
package struct LogoutKey: Message {
    /// SHA-256 of the issuer, and of the claim `sub` or `sid`. Exactly 32 bytes.
    package var hash: FixedBytes<32>

    package init(hash: FixedBytes<32>) {
        self.hash = hash
    }

    package static let layout = unsafe Layout(cairn__logout_key__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LogoutKey.self)
        hash = unsafe try readFixedBytes(c.pointee.hash, "LogoutKey.hash")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__logout_key__init, for: "LogoutKey")
        unsafe c.pointee.hash = try arena.bytes(hash, "LogoutKey.hash")
        return unsafe Native(c)
    }
}

/// The tokens of a session that has been refreshed.
package struct SessionRefresh: Message {
    /// SHA-256 of the current token. Exactly 32 bytes.
    package var hash: FixedBytes<32>
    /// SHA-256 of the previous token. Exactly 32 bytes.
    package var previousHash: FixedBytes<32>
    package var previousExpires: UInt64

    package init(hash: FixedBytes<32>, previousHash: FixedBytes<32>, previousExpires: UInt64) {
        self.hash = hash
        self.previousHash = previousHash
        self.previousExpires = previousExpires
    }

    package static let layout = unsafe Layout(cairn__session_refresh__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SessionRefresh.self)
        hash = unsafe try readFixedBytes(c.pointee.hash, "SessionRefresh.hash")
        previousHash = unsafe try readFixedBytes(
            c.pointee.previous_hash, "SessionRefresh.previous_hash")
        previousExpires = unsafe c.pointee.previous_expires
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__session_refresh__init, for: "SessionRefresh")
        unsafe c.pointee.hash = try arena.bytes(hash, "SessionRefresh.hash")
        unsafe c.pointee.previous_hash = try arena.bytes(
            previousHash, "SessionRefresh.previous_hash")
        unsafe c.pointee.previous_expires = previousExpires
        return unsafe Native(c)
    }
}
