internal import Schema
package import World

/// What any user may know about another.
package struct User: Sendable {
    package let id: AccountID
    package let name: String
    package let displayName: String

    init(_ info: AccountInfo) {
        id = AccountID(rawValue: info.account)
        name = info.row.name
        displayName = info.row.visibleName
    }
}

/// An account, as its owner sees it.
package struct Account: Sendable {
    package let user: User
    package let email: String?
    package let isActive: Bool
    package let isAdministrator: Bool
    package let isAuditor: Bool
    package let hasTwoFactor: Bool
    /// The account's quota, or nil if the cluster's default applies.
    package let quota: UInt64?
    package let effectiveQuota: UInt64
    package let drive: DriveID
    package let groups: [GroupID]
    package let created: WallTime

    init(_ found: AccountAnswer) {
        let row = found.account.row
        user = User(found.account)
        email = row.email
        isActive = row.status == .active
        isAdministrator = row.isAdministrator
        isAuditor = row.isAuditor == true
        hasTwoFactor = row.hasSecondFactor
        quota = row.byteCountMax
        effectiveQuota = found.byteCountMax
        drive = DriveID(rawValue: found.drive)
        groups = found.groups.map { GroupID(rawValue: $0.group) }
        created = WallTime(stored: row.created)
    }
}

/// Users, groups and domains that an item can be shared with.
package struct Recipients: Sendable {
    package let users: [User]
    /// Names such as `group:staff` and `domain:example.org`.
    package let groups: [String]
}
