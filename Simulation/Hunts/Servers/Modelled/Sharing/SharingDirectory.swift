internal import APIModel
internal import Assembly
internal import Control
internal import Identity
internal import Schema

/// The accounts, groups and domain of the team, as the administrator has set them.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SharingDirectory: @unchecked Sendable {
    private(set) var users: [UInt64] = []
    private(set) var groups: [UInt64] = []
    let domain = "team.org"
    /// The groups of each account, in ascending order.
    private(set) var memberships: [UInt64: [UInt64]] = [:]
    private(set) var disabled: UInt64?
    private(set) var allowsLinks = true
    private var domainMembers: Set<UInt64> = []
    private var tokens: [UInt64: [Bool: String]] = [:]
    private let office: Office

    static let quota: UInt64 = 1 << 30

    init(in office: Office) async throws {
        self.office = office
        try await office.perform(API.AddDomain { $0.name = "team.org" })
        for name in ["group0", "group1"] {
            groups.append(
                UInt64(try await office.perform(API.CreateGroup { $0.name = name }).id) ?? 0)
        }
        for number in 0..<4 {
            let user = try await office.createOtherAccount("user\(number)", quota: Self.quota).id
                .rawValue
            users.append(user)
            for group in groups where office.chance(0.6) { try await toggle(user, in: group) }
            for _ in 0..<(office.chance(0.6) ? 1 : 2) { try await toggleDomain(of: user) }
        }
        for account in users + [administrator] { try await issueTokens(to: account) }
    }

    var administrator: UInt64 { office.admin.id.rawValue }
    var accounts: [UInt64] { [administrator] + office.otherDrives.map(\.id.owner.rawValue) }
    var activeUsers: [UInt64] { users.filter { $0 != disabled } }

    static func drive(of account: UInt64) -> UInt64 { SharedWithMeDrives.drive(ofAccount: account) }
    func token(of account: UInt64, isReadOnly: Bool) -> String? { tokens[account]?[isReadOnly] }

    func userName(of account: UInt64) -> String { "user\(users.firstIndex(of: account) ?? 9)" }
    func email(of user: UInt64) -> String {
        userName(of: user) + "@" + (domainMembers.contains(user) ? domain : "mail.org")
    }
    func groupName(of group: UInt64) -> String { "group\(groups.firstIndex(of: group) ?? 9)" }

    func displayName(of account: UInt64) -> String {
        account == 0
            ? "a guest with a link"
            : account == administrator ? "Administrator" : userName(of: account).uppercased()
    }

    func displayName(of principal: Principal) -> String {
        switch principal.kind {
        case .user: displayName(of: principal.number ?? 0)
        case .group: groupName(of: principal.number ?? 0)
        case .domain: "everyone at \(domain)"
        case .link: "anyone with the link"
        }
    }

    /// The drive that lists the items shared with a principal.
    func shareList(of principal: Principal) -> UInt64 {
        switch principal.kind {
        case .group: SharedWithMeDrives.drive(ofGroup: principal.number ?? 0)
        case .domain: SharedWithMeDrives.drive(ofDomain: domain)
        case .user, .link: Self.drive(of: principal.number ?? 0)
        }
    }

    /// The identity that a gateway must send to the shards for this account.
    func actor(of account: UInt64) -> Schema.Actor {
        var actor = Schema.Actor(user: account)
        actor.groups = (memberships[account] ?? []).map { ActorGroup(group: $0) }
        actor.domain = domainMembers.contains(account) ? domain : nil
        return actor
    }

    // MARK: Changes

    func toggle(_ user: UInt64, in group: UInt64) async throws {
        let new = Set(memberships[user] ?? []).symmetricDifference([group])
        let ids = ("\(group)", "\(user)")
        _ =
            try await new.contains(group)
            ? office.perform(API.AddGroupMember { ($0.group, $0.user) = ids })
            : office.perform(API.RemoveGroupMember { ($0.group, $0.user) = ids })
        memberships[user] = new.sorted()
    }

    func toggleDomain(of user: UInt64) async throws {
        domainMembers.formSymmetricDifference([user])
        try await office.perform(
            API.UpdateAccount { ($0.user, $0.email) = ("\(user)", email(of: user)) })
    }

    /// Enables the disabled user, or else disables this one.
    func toggleStatus(of user: UInt64) async throws {
        try await office.perform(
            API.UpdateAccount {
                ($0.user, $0.status) = (
                    "\(disabled ?? user)", disabled == nil ? .disabled : .active
                )
            })
        if let enabled = disabled.take() {
            try await issueTokens(to: enabled)
        } else {
            disabled = user
        }
    }

    func allowLinks(_ isOn: Bool) async throws {
        try await office.perform(API.UpdateClusterPolicy { $0.policy.allowsLinks = isOn })
        allowsLinks = isOn
    }

    private func issueTokens(to account: UInt64) async throws {
        let person = office.otherDrives.map(\.keeper).first { $0.id.rawValue == account }
        for isReadOnly in [false, true] {
            tokens[account, default: [:]][isReadOnly] = try await office.send(
                as: person ?? office.admin, writes: true
            ) {
                try await $0.authenticator.createToken(
                    "script", isReadOnly: isReadOnly, isAdministrative: person == nil, for: $1
                ).secret
            }
        }
    }
}
