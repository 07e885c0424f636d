package import Schema

// Teams. A team is an account, so its drive has a quota, jobs and a search index like any other.
//
// 1. A team's name begins with `team:`, which no user's name can.
// 2. A team has no credentials, tokens, address or groups. Commands for users refuse it.
// 3. A deleted team is disabled, and keeps its name. It can be deleted permanently only after
//    `teams.restore-time`.
// 4. `TeamMark.changed` grows with each deletion and restoration, so the drive can order them.
extension Transaction {
    func createTeam(_ create: CreateTeam) throws(Failure) -> ControlAnswer {
        let name = try Names.checked(create.name)
        let byteCountMax = ControlLimits.nameByteCountMax - TeamMark.prefix.utf8.count
        guard name.utf8.count <= byteCountMax else {
            throw refusal(.nameMalformed, limit: UInt64(byteCountMax), name: name)
        }
        try requireFree(accountName: TeamMark.prefix + name)
        guard try account(create.manager).status == .active, create.manager != create.account else {
            throw refusal(.accountNotActive, create.manager)
        }
        let displayName = try Names.checked(display: create.displayName ?? name)
        var team = AccountRow(
            name: TeamMark.prefix + name, displayName: displayName, status: .active,
            isAdministrator: false, byteCountMax: create.byteCountMax, hasSecondFactor: false,
            created: time, revision: revision)
        team.team = TeamMark(firstManager: create.manager, changed: time)
        guard let number = create.account else {
            let number = try takeAccountNumber(in: create.region)
            try replace(nil, with: team, number)
            return try record(.teamCreated, number, name: team.name)
        }
        let user = try account(number)
        guard !user.isOnHold else { throw refusal(.onHold, number) }
        if let region = try existingRegion(create.region) {
            try requireRegion(region.number, toBe: regionTable()?.region(ofAccount: number))
        }
        var converted = user
        try erase(&converted, number)
        (converted.name, converted.status, converted.team) = (team.name, .active, team.team)
        // The user's versions and comments keep the account's number, and so show this name.
        converted.displayName = "\(name) (formerly \(user.name))"
        converted.byteCountMax = create.byteCountMax ?? user.byteCountMax
        try replace(user, with: converted, number)
        return try record(.teamCreated, number, name: TeamMark.prefix + converted.displayName)
    }

    func updateTeam(_ update: UpdateTeam) throws(Failure) -> ControlAnswer {
        let before = try accountOrTeam(update.team)
        guard let mark = before.team else { throw refusal(.noAccount, update.team) }
        var team = before
        team.byteCountMax = update.byteCountMax ?? before.byteCountMax
        if let name = update.displayName { team.displayName = try Names.checked(display: name) }
        if let isDeleted = update.isDeleted { team.status = isDeleted ? .disabled : .active }
        guard team != before else { return ControlAnswer(number: update.team) }
        var kind = AuditKind.accountUpdated
        if team.status != before.status {
            team.team?.changed = max(time, mark.changed &+ 1)
            kind = team.status == .active ? .teamRestored : .teamDeleted
        }
        try replace(before, with: team, update.team)
        return try record(kind, update.team, name: team.name)
    }

    /// Refuses any change of a team's status but its permanent deletion (invariant 3).
    func requireExpiredTeam(_ team: AccountRow, _ set: SetAccountStatus) throws(Failure) {
        let age = provenTime - min(provenTime, team.team?.changed ?? time)
        guard team.status != .active, set.status == .deleted,
            try age >= nanoseconds(of: .teamRestoreTime)
        else { throw refusal(.isTeam, set.account, name: team.name) }
    }
}

extension TeamMark {
    /// The beginning of the name of a team's account.
    package static let prefix = "team:"
}

extension AccountRow {
    /// The team's name without its prefix; nil for a user.
    package var teamName: String? {
        team == nil ? nil : String(name.dropFirst(TeamMark.prefix.count))
    }
}

extension AccountInfo {
    /// The commands that make a team's drive agree with its account. They can be repeated: the
    /// first is then refused, because the drive exists.
    package func teamDriveCommands(quota: UInt64, rewindTime: UInt64? = nil) -> [DriveCommandBody] {
        guard let mark = row.team, let name = row.teamName, row.status != .deleted else {
            return []
        }
        let drive = SharedWithMeDrives.drive(ofAccount: account)
        let manager = TeamManager(
            user: mark.firstManager, drive: SharedWithMeDrives.drive(ofAccount: mark.firstManager))
        return [
            .createDrive(
                CreateDrive(
                    drive: drive, owner: account, rewindTime: rewindTime, byteCountMax: quota)),
            .setQuota(SetQuota(drive: drive, byteCountMax: quota)),
            .setTeam(
                SetTeam(
                    drive: drive, name: name, firstManager: manager,
                    isClosed: row.status != .active, changed: mark.changed)),
        ]
    }

    /// The commands that create an active team's drive closed. Their change has the time 0, so
    /// `teamDriveCommands` opens the drive, and sets its quota.
    package var blockedTeamDriveCommands: [DriveCommandBody] {
        var closed = self
        closed.row.status = .disabled
        closed.row.team?.changed = 0
        return closed.teamDriveCommands(quota: 0)
    }
}

extension DriveRow {
    /// Whether the drive is still closed by `blockedTeamDriveCommands`.
    package var isBlockedByRestore: Bool { team?.isClosed == true && team?.changed == 0 }
}
