internal import Cluster
internal import Control
internal import Schema
package import World

/// The owner of a team drive. The drive itself knows the members.
package struct Team: Sendable {
    package let id: AccountID
    package let name: String
    package let quota: UInt64
    package let created: WallTime
    /// When the team was deleted, if it can still be restored.
    package let deleted: WallTime?

    package var drive: DriveID { id.drive }
    package var isDeleted: Bool { deleted != nil }

    fileprivate init?(_ info: AccountInfo, defaultQuota: UInt64) {
        guard let name = info.row.teamName, let mark = info.row.team, info.row.status != .deleted
        else { return nil }
        id = AccountID(rawValue: info.account)
        self.name = name
        quota = info.row.byteCountMax ?? defaultQuota
        created = WallTime(stored: info.row.created)
        deleted = info.row.status == .active ? nil : WallTime(stored: mark.changed)
    }

    /// The error for a missing team. Outsiders get it for an existing team too.
    package static let notFound = ServiceError(
        .notFound, "no_team", "you have no team drive with that name; see `cairn team list`")
}

// The administration of teams. Each change is made in the control group, and then in the drive. If
// the gateway fails in between, the control group's leader updates the drive.
extension Authenticator {
    /// Looks up a team, even a deleted one. It checks no rights.
    package func team(named name: String) async throws -> Team {
        guard name.utf8.count < 64,
            let found = try await account(AccountQuery(name: TeamMark.prefix + name)),
            let team = Team(found.account, defaultQuota: found.byteCountMax)
        else { throw Team.notFound }
        return team
    }

    /// Whether the team or user that owns a drive is deleted. It checks no rights.
    package func isOwnerDeleted(of drive: DriveID) async throws -> Bool {
        let question = AccountQuery(account: drive.owner.rawValue)
        guard let row = try await account(question)?.account.row else { return true }
        return row.status == .deleted || row.team != nil && row.status != .active
    }

    package func allTeams(for caller: Caller) async throws -> [Team] {
        try caller.requireAdministrator()
        let quota = try await settings()[.quota]
        var teams: [Team] = []
        var query = AccountsQuery(after: 0, countMax: 1_000)
        while case .accounts(let page) = try await directory.ask(.accounts(query)) {
            teams += page.accounts.compactMap { Team($0, defaultQuota: quota) }
            guard page.hasMore, let last = page.accounts.last else { break }
            query.after = last.account
        }
        return teams
    }

    /// Creates a team, which the caller manages unless `manager` names another user.
    package func createTeam(
        _ name: String, manager: String? = nil, quota: UInt64? = nil, region: String? = nil,
        for caller: Caller
    ) async throws -> Team {
        try await changeTeam(for: caller) {
            if let old = try? await team(named: name), old.isDeleted {
                throw ServiceError(
                    .conflict, "name_taken",
                    "the deleted team drive \(old.name) keeps its name while it can be restored; "
                        + "restore it, or choose another name")
            }
            var number = caller.account.rawValue
            if let manager { number = try await self.manager(named: manager).rawValue }
            var create = CreateTeam(name: name, manager: number, byteCountMax: quota)
            if let region {
                let answer = try await directory.ask(ClusterQuery())
                create.region = try (answer.regions ?? .empty).region(named: region)
            }
            return .createTeam(create)
        }
    }

    /// Changes a team's quota, or deletes or restores the team.
    @discardableResult
    package func updateTeam(
        _ name: String, quota: UInt64? = nil, isDeleted: Bool? = nil, for caller: Caller
    ) async throws -> Team {
        try await changeTeam(for: caller) {
            let number = try await team(named: name).id.rawValue
            return .updateTeam(UpdateTeam(team: number, byteCountMax: quota, isDeleted: isDeleted))
        }
    }

    /// Resolves the name of a user who is to manage a team.
    package func manager(named name: String) async throws -> AccountID {
        let (principal, _) = try await directory.principal(name)
        guard principal.kind == .user, let number = principal.number else {
            throw DriveError(code: .managerInvalid)
        }
        return AccountID(rawValue: number)
    }

    private func changeTeam(
        for caller: Caller, _ prepare: () async throws -> ControlCommandBody
    ) async throws -> Team {
        try caller.requireAdministrator()
        let answer = try await command(
            from: .administrator(caller), request: caller.request, preparing: prepare)
        guard let found = try await account(AccountQuery(account: answer.number ?? 0)),
            let team = Team(found.account, defaultQuota: found.byteCountMax)
        else { throw Team.notFound }
        for body in found.account.teamDriveCommands(quota: team.quota, rewindTime: found.rewindTime)
        {
            let answer = try await groups.command(drive: found.drive, body, until: deadline)
            if let refused = answer.refused, refused.code != .driveExists { throw refused }
        }
        return team
    }
}
