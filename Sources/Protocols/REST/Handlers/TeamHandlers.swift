internal import APIModel
internal import Files
internal import Identity

// Handlers for team drives.
extension RESTService {
    static let teamRoutes = [
        Route(listTeams), Route(listAllTeams), Route(getTeam), Route(appointManager),
        Route(listTeamTrash),
        Route(emptyTeamTrash), Route(listTeamAuditTrail),
    ]

    private func listTeams(_: API.ListTeams, _ call: APICall) async throws
        -> API.ResultPage<API.Team>
    {
        await describe(teams: try await files.teamDrives(for: call.caller))
    }

    private func listAllTeams(_: API.ListAllTeams, _ call: APICall) async throws
        -> API.ResultPage<API.Team>
    {
        await describe(teams: try await files.allTeamDrives(for: call.caller))
    }

    private func getTeam(_ input: API.GetTeam, _ call: APICall) async throws -> API.Team {
        try await team(named: input.name, call)
    }

    private func appointManager(_ input: API.AppointManager, _ call: APICall) async throws {
        try await files.appointManager(
            input.user, ofTeam: input.name, for: call.caller)
    }

    private func listTeamTrash(_ input: API.ListTeamTrash, _ call: APICall) async throws
        -> API.ResultPage<API.Item>
    {
        let page = try await files.listTrash(
            ofTeam: input.name, PageRequest(input.paging), for: call.caller)
        return await describe(page, call)
    }

    private func emptyTeamTrash(_ input: API.EmptyTeamTrash, _ call: APICall) async throws {
        try await files.emptyTrash(for: files.manager(ofTeam: input.name, call.caller))
    }

    private func listTeamAuditTrail(_ input: API.ListTeamAuditTrail, _ call: APICall) async throws
        -> API.ResultPage<API.AuditEvent>
    {
        let manager = try await files.manager(ofTeam: input.name, call.caller)
        let page = try await files.auditTrail(PageRequest(input.paging), for: manager)
        return await API.ResultPage(page) { API.AuditEvent($0) }
    }

    private func team(named name: String, _ call: APICall) async throws -> API.Team {
        await describe(team: try await files.teamDrive(named: name, for: call.caller))
    }

    private func describe(teams: [TeamDrive]) async -> API.ResultPage<API.Team> {
        var described: [API.Team] = []
        for team in teams { described.append(await describe(team: team)) }
        return API.ResultPage(described, total: described.count)
    }

    private func describe(team drive: TeamDrive) async -> API.Team {
        var team = API.Team()
        (team.name, team.root, team.deleted) = (
            drive.team.name, "\(drive.root)", drive.team.deleted
        )
        team.displayName = drive.team.displayName
        team.role = drive.role.map { API.SharePermission($0) }
        (team.quota, team.used) = (Int(clamping: drive.team.quota), Int(clamping: drive.used))
        for manager in drive.managers {
            team.managers.append(await directory.userName(of: manager) ?? "\(manager)")
        }
        return team
    }
}
