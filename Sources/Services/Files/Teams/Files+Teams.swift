internal import Drive
package import Identity
internal import Schema

/// A team drive, as its members and administrators see it.
package struct TeamDrive: Sendable {
    package let team: Team
    /// The caller's role in the drive. Nil for an administrator who isn't a member.
    package let role: Role?
    package let managers: [AccountID]
    package let used: UInt64

    package var root: ItemID { .root(of: team.drive) }
}

// Team drives. Their files need no use cases of their own, because members have grants on the root.
extension Files {
    /// Describes a team to a member or an administrator.
    package func teamDrive(named name: String, for caller: Caller) async throws -> TeamDrive {
        let found = try await teamDrive(of: authenticator.team(named: name), for: caller)
        guard found.role != nil || caller.isAdministrator else { throw Team.notFound }
        return found
    }

    /// Lists the teams that the caller is a member of, by name. Each drive confirms the membership.
    package func teamDrives(for caller: Caller) async throws -> [TeamDrive] {
        var (names, position) = ([] as Set<String>, nil as [UInt8]?)
        repeat {
            let page = try await sharing.incomingShares(after: position, for: caller)
            names.formUnion(page.shares.filter(\.isTeam).map(\.name))
            position = page.next
        } while position != nil
        return try await concurrently(names.sorted()) { try await joinedTeam(named: $0, caller) }
            .compactMap(\.self)
    }

    /// Lists all teams for an administrator, including those that can be restored.
    package func allTeamDrives(for caller: Caller) async throws -> [TeamDrive] {
        let teams = try await authenticator.allTeams(for: caller).sorted { $0.name < $1.name }
        return try await concurrently(teams) { try await teamDrive(of: $0, for: caller) }
    }

    /// Makes a user a manager, who can then read all of the team's files.
    package func appointManager(
        _ user: String, ofTeam name: String, for caller: Caller
    ) async throws {
        try caller.requireAdministrator()
        let team = try await authenticator.team(named: name)
        guard !team.isDeleted else {
            throw ServiceError(
                .conflict, "team_deleted", "the team drive is deleted; restore it first")
        }
        let account = try await authenticator.manager(named: user)
        let appoint = AppointManager(
            manager: TeamManager(user: account.rawValue, drive: account.drive.rawValue),
            name: await directory.userName(of: account) ?? "\(account)")
        _ = try await change(
            .appointManager(appoint), in: team.drive, caller, request: caller.request)
    }

    /// Lists the items in a team's trash that the caller may restore, most recently trashed first.
    package func listTrash(ofTeam name: String, _ page: PageRequest, for caller: Caller)
        async throws
        -> ResultPage<Item>
    {
        guard let drive = try await joinedTeam(named: name, caller)?.team.drive else {
            throw Team.notFound
        }
        let scope = CursorScope("team-trash", [drive], for: caller)
        let answer = try await trashed(
            in: drive, after: position(of: page.cursor, in: scope), countMax: page.limit,
            includesOthers: true, caller)
        return ResultPage(
            elements: answer.items.map { Item($0, in: drive) },
            cursor: try await cursor(at: answer.cursor, in: scope))
    }

    /// Returns a caller whose use cases concern a team's drive instead of their own. Refuses all but
    /// the team's managers.
    package func manager(ofTeam name: String, _ caller: Caller) async throws -> Caller {
        let found = try await teamDrive(named: name, for: caller)
        guard found.role == .owner else {
            throw ServiceError(.forbidden, "forbidden", "only the team's managers may do that")
        }
        return caller.working(in: found.team.drive)
    }

    /// Returns nil unless the team exists and the caller is a member.
    func joinedTeam(named name: String, _ caller: Caller) async throws -> TeamDrive? {
        do {
            let found = try await teamDrive(named: name, for: caller)
            return found.role == nil ? nil : found
        } catch let error as ServiceError where error == Team.notFound { return nil }
    }

    private func teamDrive(of team: Team, for caller: Caller) async throws -> TeamDrive {
        // A link to the root makes nobody a member.
        var member = caller
        member.actor.link = nil
        var role: Role?
        do {
            let answer = try await query(
                .stat(StatQuery(item: WellKnownItem.root)), in: team.drive, member)
            if case .stat(let root) = answer, !team.isDeleted { role = Role(root.role) }
        } catch let error as DriveError where [.noItem, .noDrive].contains(error.code) {}
        var owner = Caller(actingAsOwnerOf: team.drive)
        owner.skippedRegions = caller.skippedRegions
        let row = try await driveRow(team.drive, as: owner)
        return TeamDrive(
            team: team, role: role,
            managers: row?.team?.managers.map { AccountID(rawValue: $0.user) } ?? [],
            used: row?.byteCountUsed ?? 0)
    }

    /// Returns nil unless the caller owns or manages the drive.
    func driveRow(_ drive: DriveID, as caller: Caller) async throws -> DriveRow? {
        do {
            let found = try await query(DriveStatQuery(), in: drive, caller)
            return found.drive
        } catch let error as DriveError where error.code == .noDrive { return nil }
    }
}
