internal import Cluster
internal import Control
package import Schema
package import World

/// The owner of a team drive. The drive itself knows the members.
package struct Team: Sendable {
    package let id: AccountID
    package let name: String
    package let displayName: String
    package let quota: UInt64
    package let created: WallTime
    /// When the team was deleted, if it can still be restored.
    package let deleted: WallTime?

    package var drive: DriveID { id.drive }
    package var isDeleted: Bool { deleted != nil }

    package init?(_ info: AccountInfo, defaultQuota: UInt64) {
        guard let name = info.row.teamName, let mark = info.row.team, info.row.status != .deleted
        else { return nil }
        id = AccountID(rawValue: info.account)
        self.name = name
        displayName = info.row.displayName.isEmpty ? name : info.row.displayName
        quota = info.row.byteCountMax ?? defaultQuota
        created = WallTime(stored: info.row.created)
        deleted = info.row.status == .active ? nil : WallTime(stored: mark.changed)
    }

    /// The error for a missing team. Outsiders get it for an existing team too.
    package static let notFound = ServiceError(
        .notFound, "no_team", "you have no team drive with that name; see `cairn team list`")
}

// Finding teams and their managers.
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
        return try await directory.allAccounts().compactMap { Team($0, defaultQuota: quota) }
    }

    /// Resolves the name of a user who is to manage a team.
    package func manager(named name: String) async throws -> AccountID {
        let (principal, _) = try await directory.principal(name)
        guard principal.kind == .user, let number = principal.number else {
            throw DriveError(code: .managerInvalid)
        }
        return AccountID(rawValue: number)
    }
}
