// Made from provisioning.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum ProvisionedKind: UInt32, CaseIterable, Sendable {
    case user = 1
    case group = 2
}

/// An account or a group, as the provider has described it.
package struct ProvisionedRow: Message {
    /// The provider's unique name, which needn't be a valid name in Cairn. At most 255 bytes.
    package var name: String
    /// For a user, this is the subject of single sign-on. At most 255 bytes.
    package var externalId: String?
    /// Further attributes, which the provider expects to read back. At most 4 KiB.
    package var attributes: [UInt8]?
    /// The provider has deleted the user, and no longer sees the account.
    package var isRemoved: Bool?

    package init(
        name: String, externalId: String? = nil, attributes: [UInt8]? = nil, isRemoved: Bool? = nil
    ) {
        self.name = name
        self.externalId = externalId
        self.attributes = attributes
        self.isRemoved = isRemoved
    }

    package static let layout = unsafe Layout(cairn__provisioned_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ProvisionedRow.self)
        name = unsafe try readText(c.pointee.name, max: 255, "ProvisionedRow.name")
        externalId =
            unsafe try c.pointee.external_id != nil
            ? readText(c.pointee.external_id, max: 255, "ProvisionedRow.external_id") : nil
        attributes =
            unsafe try c.pointee.has_attributes != 0
            ? readBytes(c.pointee.attributes, max: 4096, "ProvisionedRow.attributes") : nil
        isRemoved = unsafe c.pointee.has_is_removed != 0 ? c.pointee.is_removed != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__provisioned_row__init, for: "ProvisionedRow")
        unsafe c.pointee.name = try arena.text(name, max: 255, "ProvisionedRow.name")
        if let externalId {
            unsafe c.pointee.external_id = try arena.text(
                externalId, max: 255, "ProvisionedRow.external_id")
        }
        if let attributes {
            unsafe c.pointee.has_attributes = 1
            unsafe c.pointee.attributes = try arena.bytes(
                attributes, max: 4096, "ProvisionedRow.attributes")
        }
        if let isRemoved {
            unsafe c.pointee.has_is_removed = 1
            unsafe c.pointee.is_removed = isRemoved ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package enum ProvisionStep: Equatable, Sendable {
    case setToken(SetProvisioningToken)
    case put(PutProvisioned)
    case remove(RemoveProvisioned)
}

package struct Provision: Message {
    package var step: ProvisionStep

    package init(step: ProvisionStep) {
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__provision__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Provision.self)
        switch unsafe c.pointee.step_case.rawValue {
        case 1:
            step = unsafe try .setToken(SetProvisioningToken(Native(c.pointee.set_token)))
        case 2:
            step = unsafe try .put(PutProvisioned(Native(c.pointee.put)))
        case 3:
            step = unsafe try .remove(RemoveProvisioned(Native(c.pointee.remove)))
        default: throw .missing(field: "Provision.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__provision__init, for: "Provision")
        switch step {
        case .setToken(let value):
            unsafe c.pointee.step_case = .init(rawValue: 1)
            unsafe c.pointee.set_token = try value.fill(arena).bound(
                to: Cairn__SetProvisioningToken.self)
        case .put(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.put = try value.fill(arena).bound(to: Cairn__PutProvisioned.self)
        case .remove(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.remove = try value.fill(arena).bound(to: Cairn__RemoveProvisioned.self)
        }
        return unsafe Native(c)
    }
}

package struct SetProvisioningToken: Message {
    /// SHA-256 of the token. If absent, provisioning is turned off. Exactly 32 bytes.
    package var hash: FixedBytes<32>?

    package init(hash: FixedBytes<32>? = nil) {
        self.hash = hash
    }

    package static let layout = unsafe Layout(cairn__set_provisioning_token__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetProvisioningToken.self)
        hash =
            unsafe try c.pointee.has_hash != 0
            ? readFixedBytes(c.pointee.hash, "SetProvisioningToken.hash") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__set_provisioning_token__init, for: "SetProvisioningToken")
        if let hash {
            unsafe c.pointee.has_hash = 1
            unsafe c.pointee.hash = try arena.bytes(hash, "SetProvisioningToken.hash")
        }
        return unsafe Native(c)
    }
}

package struct PutProvisioned: Message {
    package var kind: ProvisionedKind
    package var row: ProvisionedRow
    /// If absent, the account or group is created.
    package var number: UInt64?
    package var revision: UInt64?
    /// At most 255 bytes.
    package var displayName: String?
    /// At most 254 bytes.
    package var email: String?
    package var isActive: Bool?
    /// At most 256 items.
    package var members: [MemberChange]

    package init(
        kind: ProvisionedKind, row: ProvisionedRow, number: UInt64? = nil, revision: UInt64? = nil,
        displayName: String? = nil, email: String? = nil, isActive: Bool? = nil,
        members: [MemberChange] = []
    ) {
        self.kind = kind
        self.row = row
        self.number = number
        self.revision = revision
        self.displayName = displayName
        self.email = email
        self.isActive = isActive
        self.members = members
    }

    package static let layout = unsafe Layout(cairn__put_provisioned__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PutProvisioned.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "PutProvisioned.kind")
        row = unsafe try ProvisionedRow(Native(c.pointee.row))
        number = unsafe c.pointee.has_number != 0 ? c.pointee.number : nil
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        displayName =
            unsafe try c.pointee.display_name != nil
            ? readText(c.pointee.display_name, max: 255, "PutProvisioned.display_name") : nil
        email =
            unsafe try c.pointee.email != nil
            ? readText(c.pointee.email, max: 254, "PutProvisioned.email") : nil
        isActive = unsafe c.pointee.has_is_active != 0 ? c.pointee.is_active != 0 : nil
        members = unsafe try readList(
            c.pointee.members, count: c.pointee.n_members, max: 256, "PutProvisioned.members"
        ) { item throws(SchemaError) in unsafe try MemberChange(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__put_provisioned__init, for: "PutProvisioned")
        unsafe c.pointee.kind = Cairn__ProvisionedKind(rawValue: kind.rawValue)
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__ProvisionedRow.self)
        if let number {
            unsafe c.pointee.has_number = 1
            unsafe c.pointee.number = number
        }
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        if let displayName {
            unsafe c.pointee.display_name = try arena.text(
                displayName, max: 255, "PutProvisioned.display_name")
        }
        if let email {
            unsafe c.pointee.email = try arena.text(email, max: 254, "PutProvisioned.email")
        }
        if let isActive {
            unsafe c.pointee.has_is_active = 1
            unsafe c.pointee.is_active = isActive ? 1 : 0
        }
        unsafe (c.pointee.members, c.pointee.n_members) = try arena.list(
            members, max: 256, "PutProvisioned.members"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__MemberChange.self)
        }
        return unsafe Native(c)
    }
}

package struct MemberChange: Message {
    package var account: UInt64
    package var isMember: Bool

    package init(account: UInt64, isMember: Bool) {
        self.account = account
        self.isMember = isMember
    }

    package static let layout = unsafe Layout(cairn__member_change__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MemberChange.self)
        account = unsafe c.pointee.account
        isMember = unsafe c.pointee.is_member != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__member_change__init, for: "MemberChange")
        unsafe c.pointee.account = account
        unsafe c.pointee.is_member = isMember ? 1 : 0
        return unsafe Native(c)
    }
}

package struct RemoveProvisioned: Message {
    package var kind: ProvisionedKind
    package var number: UInt64

    package init(kind: ProvisionedKind, number: UInt64) {
        self.kind = kind
        self.number = number
    }

    package static let layout = unsafe Layout(cairn__remove_provisioned__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveProvisioned.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "RemoveProvisioned.kind")
        number = unsafe c.pointee.number
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_provisioned__init, for: "RemoveProvisioned")
        unsafe c.pointee.kind = Cairn__ProvisionedKind(rawValue: kind.rawValue)
        unsafe c.pointee.number = number
        return unsafe Native(c)
    }
}

/// Looks up one account or group, or lists them by number. Refused unless the token is valid.
package struct ProvisionedQuery: Message {
    /// SHA-256 of the provider's token. Exactly 32 bytes.
    package var token: FixedBytes<32>
    /// If absent, the query only checks the token.
    package var kind: ProvisionedKind?
    package var number: UInt64?
    /// At most 255 bytes.
    package var name: String?
    /// At most 255 bytes.
    package var externalId: String?
    /// A list begins after this number, skips some entries, and counts those beyond its page.
    package var after: UInt64?
    package var skipCount: UInt64?
    package var countMax: UInt32?

    package init(
        token: FixedBytes<32>, kind: ProvisionedKind? = nil, number: UInt64? = nil,
        name: String? = nil, externalId: String? = nil, after: UInt64? = nil,
        skipCount: UInt64? = nil, countMax: UInt32? = nil
    ) {
        self.token = token
        self.kind = kind
        self.number = number
        self.name = name
        self.externalId = externalId
        self.after = after
        self.skipCount = skipCount
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__provisioned_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ProvisionedQuery.self)
        token = unsafe try readFixedBytes(c.pointee.token, "ProvisionedQuery.token")
        kind =
            unsafe try c.pointee.has_kind != 0
            ? readValue(c.pointee.kind.rawValue, "ProvisionedQuery.kind") : nil
        number = unsafe c.pointee.has_number != 0 ? c.pointee.number : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 255, "ProvisionedQuery.name") : nil
        externalId =
            unsafe try c.pointee.external_id != nil
            ? readText(c.pointee.external_id, max: 255, "ProvisionedQuery.external_id") : nil
        after = unsafe c.pointee.has_after != 0 ? c.pointee.after : nil
        skipCount = unsafe c.pointee.has_skip_count != 0 ? c.pointee.skip_count : nil
        countMax = unsafe c.pointee.has_count_max != 0 ? c.pointee.count_max : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__provisioned_query__init, for: "ProvisionedQuery")
        unsafe c.pointee.token = try arena.bytes(token, "ProvisionedQuery.token")
        if let kind {
            unsafe c.pointee.has_kind = 1
            unsafe c.pointee.kind = Cairn__ProvisionedKind(rawValue: kind.rawValue)
        }
        if let number {
            unsafe c.pointee.has_number = 1
            unsafe c.pointee.number = number
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 255, "ProvisionedQuery.name")
        }
        if let externalId {
            unsafe c.pointee.external_id = try arena.text(
                externalId, max: 255, "ProvisionedQuery.external_id")
        }
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = after
        }
        if let skipCount {
            unsafe c.pointee.has_skip_count = 1
            unsafe c.pointee.skip_count = skipCount
        }
        if let countMax {
            unsafe c.pointee.has_count_max = 1
            unsafe c.pointee.count_max = countMax
        }
        return unsafe Native(c)
    }
}

package struct ProvisionedAnswer: Message {
    /// At most 100 items.
    package var entries: [ProvisionedInfo]
    /// The number of entries that the query has passed.
    package var count: UInt64
    /// Set if more entries may follow: the `after` of the next query.
    package var next: UInt64?
    /// Whether a user who is created with the query's external id gets an existing account.
    package var isReturning: Bool?

    package init(
        entries: [ProvisionedInfo] = [], count: UInt64, next: UInt64? = nil,
        isReturning: Bool? = nil
    ) {
        self.entries = entries
        self.count = count
        self.next = next
        self.isReturning = isReturning
    }

    package static let layout = unsafe Layout(cairn__provisioned_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ProvisionedAnswer.self)
        entries = unsafe try readList(
            c.pointee.entries, count: c.pointee.n_entries, max: 100, "ProvisionedAnswer.entries"
        ) { item throws(SchemaError) in unsafe try ProvisionedInfo(Native(item)) }
        count = unsafe c.pointee.count
        next = unsafe c.pointee.has_next != 0 ? c.pointee.next : nil
        isReturning = unsafe c.pointee.has_is_returning != 0 ? c.pointee.is_returning != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__provisioned_answer__init, for: "ProvisionedAnswer")
        unsafe (c.pointee.entries, c.pointee.n_entries) = try arena.list(
            entries, max: 100, "ProvisionedAnswer.entries"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ProvisionedInfo.self)
        }
        unsafe c.pointee.count = count
        if let next {
            unsafe c.pointee.has_next = 1
            unsafe c.pointee.next = next
        }
        if let isReturning {
            unsafe c.pointee.has_is_returning = 1
            unsafe c.pointee.is_returning = isReturning ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct ProvisionedInfo: Message {
    package var number: UInt64
    package var revision: UInt64
    package var created: UInt64
    package var row: ProvisionedRow
    /// At most 255 bytes.
    package var displayName: String?
    /// At most 254 bytes.
    package var email: String?
    package var isActive: Bool?

    package init(
        number: UInt64, revision: UInt64, created: UInt64, row: ProvisionedRow,
        displayName: String? = nil, email: String? = nil, isActive: Bool? = nil
    ) {
        self.number = number
        self.revision = revision
        self.created = created
        self.row = row
        self.displayName = displayName
        self.email = email
        self.isActive = isActive
    }

    package static let layout = unsafe Layout(cairn__provisioned_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ProvisionedInfo.self)
        number = unsafe c.pointee.number
        revision = unsafe c.pointee.revision
        created = unsafe c.pointee.created
        row = unsafe try ProvisionedRow(Native(c.pointee.row))
        displayName =
            unsafe try c.pointee.display_name != nil
            ? readText(c.pointee.display_name, max: 255, "ProvisionedInfo.display_name") : nil
        email =
            unsafe try c.pointee.email != nil
            ? readText(c.pointee.email, max: 254, "ProvisionedInfo.email") : nil
        isActive = unsafe c.pointee.has_is_active != 0 ? c.pointee.is_active != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__provisioned_info__init, for: "ProvisionedInfo")
        unsafe c.pointee.number = number
        unsafe c.pointee.revision = revision
        unsafe c.pointee.created = created
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__ProvisionedRow.self)
        if let displayName {
            unsafe c.pointee.display_name = try arena.text(
                displayName, max: 255, "ProvisionedInfo.display_name")
        }
        if let email {
            unsafe c.pointee.email = try arena.text(email, max: 254, "ProvisionedInfo.email")
        }
        if let isActive {
            unsafe c.pointee.has_is_active = 1
            unsafe c.pointee.is_active = isActive ? 1 : 0
        }
        return unsafe Native(c)
    }
}
