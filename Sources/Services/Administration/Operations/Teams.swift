package import APIModel
internal import Cluster
internal import Control
internal import Drive
internal import Identity
internal import Schema

// Team drives. Each change is made in the control group, and then in the drive. If the node fails in
// between, the control group's leader updates the drive.
extension Administration {
    static let teamOperations: [any AdminOperation.Type] = [
        API.CreateTeam.self, API.ConvertAccountToTeam.self, API.UpdateTeam.self,
        API.DeleteTeam.self, API.RestoreTeam.self,
    ]
}

extension API.CreateTeam: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.Team {
        let authenticator = request.authenticator
        let (team, row) = try await request.changeTeam {
            if let old = try await request.deletedTeam(named: name) {
                throw ServiceError(
                    .conflict, "name_taken",
                    "the deleted team drive \(old.name) keeps its name while it can be restored; "
                        + "restore it, or choose another name")
            }
            var account = request.caller.account
            if let manager { account = try await authenticator.manager(named: manager) }
            return .createTeam(
                Schema.CreateTeam(
                    name: name, manager: account.rawValue, byteCountMax: quota.map { UInt64($0) },
                    region: try await request.region(named: region), displayName: displayName))
        }
        let first = AccountID(rawValue: row.team?.firstManager ?? 0)
        var output = API.Team()
        (output.name, output.quota) = (team.name, Int(clamping: team.quota))
        output.displayName = team.displayName
        output.root = "\(String(team.drive.rawValue, radix: 16))-\(WellKnownItem.root)"
        output.role = first == request.caller.account ? .owner : nil
        output.managers = [await request.control.userName(of: first) ?? "\(first)"]
        return output
    }
}

extension API.ConvertAccountToTeam: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        _ = try await request.changeTeam {
            let found = try await request.account(user).account
            let account = found.account
            let heir = try await request.authenticator.manager(named: manager).rawValue
            guard heir != account else {
                throw ServiceError.badField("\(manager) is being removed; choose another manager")
            }
            // During a containment, the drive would take the manager's membership for an intruder's.
            guard !found.row.isContained else {
                throw ServiceError(
                    .conflict, "account_contained",
                    "\(user) is contained; release the account with `cairn admin user contain --undo`"
                )
            }
            // The drive may not have heard of the release yet.
            if found.row.containment != nil {
                try await request.authenticator.delegators.updateOwnDrive(of: account)
            }
            return .createTeam(CreateTeam(name: team, manager: heir, account: account))
        }
        return API.NoContent()
    }
}

extension API.UpdateTeam: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.updateTeam(
            name, displayName: displayName, quota: quota.map { UInt64($0) })
    }
}

extension API.DeleteTeam: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.updateTeam(name, isDeleted: true)
    }
}

extension API.RestoreTeam: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.updateTeam(name, isDeleted: false)
    }
}

extension AdminRequest {
    fileprivate func deletedTeam(named name: String) async throws -> Team? {
        do {
            let team = try await authenticator.team(named: name)
            return team.isDeleted ? team : nil
        } catch let error as ServiceError where error == Team.notFound { return nil }
    }

    fileprivate func updateTeam(
        _ name: String, displayName: String? = nil, quota: UInt64? = nil, isDeleted: Bool? = nil
    )
        async throws -> API.NoContent
    {
        _ = try await changeTeam {
            let number = try await authenticator.team(named: name).id.rawValue
            return .updateTeam(
                UpdateTeam(
                    team: number, byteCountMax: quota, isDeleted: isDeleted,
                    displayName: displayName))
        }
        return API.NoContent()
    }

    fileprivate func changeTeam(_ prepare: () async throws -> ControlCommandBody) async throws
        -> (Team, AccountRow)
    {
        let answer = try await answer(to: prepare)
        let read = await authenticator.groups.timeAgreed()
        guard
            let found = try await authenticator.account(AccountQuery(account: answer.number ?? 0)),
            let team = Team(found.account, defaultQuota: found.byteCountMax)
        else { throw Team.notFound }
        for body in found.account.teamDriveCommands(quota: team.quota, rewindTime: found.rewindTime)
        {
            let answer = try await authenticator.groups.command(
                drive: found.drive, body, read: read, until: authenticator.deadline)
            if let refused = answer.refused, refused.code != .driveExists { throw refused }
        }
        return (team, found.account.row)
    }
}
