internal import Schema

// Team drives. Their owner is an account that nobody logs in as.
//
// 1. The members are the grants on the root. Those with the owner's role are the **managers**, who
//    may do all that an owner may. The drive's row lists them, so `isOwner` reads no grant.
// 2. A manager is a single user, and the grant doesn't expire. The last manager can't leave.
//    Only the end of an intruder's grants can leave a team without one.
// 3. An administrator can appoint a manager. All managers are notified of each new one.
// 4. The drive forwards its notifications to the managers' own drives.
// 5. A closed drive refuses all users and guests. It keeps its files and grants.
// 6. Changing who is an owner, or a denial, needs a recent login. Containment couldn't undo that.
extension Transaction {
    static let managerCountMax = 50

    var isManager: Bool { drive.team?.managers.contains { $0.user == actor.user } ?? false }

    /// Whether the drive is closed to the actor (invariant 5). The system acts as user 0 without a
    /// link, or as the owning account.
    var isClosedToActor: Bool {
        drive.team?.isClosed == true && !isOwningAccount && !isAuditor
            && (actor.user != 0 || actor.link != nil)
    }

    /// The name that answers show for an item. The root of a team drive has the team's name.
    func shownName(_ name: String, of number: UInt64) -> String {
        number == WellKnownItem.root ? drive.team?.name ?? name : name
    }

    func setTeam(_ set: SetTeam) throws(Failure) {
        if drive.team == nil {
            try becomeTeamDrive(set)
        } else if set.changed <= drive.team?.changed ?? 0 {
            return
        }
        drive.team?.isClosed = set.isClosed
        drive.team?.changed = set.changed
    }

    /// Turns the grants on the root into members. An owner who can't be a manager becomes an editor.
    private func becomeTeamDrive(_ set: SetTeam) throws(Failure) {
        drive.team = DriveTeam(name: set.name, isClosed: false, changed: 0)
        actor = Actor(user: drive.owner)
        // The number of grants on one item is limited, and a refusal would leave no manager.
        hasBudget = false
        let root = try walk(from: WellKnownItem.root)
        let former = try liveGrants(on: root.number)
        try addManager(set.firstManager)
        for var grant in former where grant.principal != .user(set.firstManager.user) {
            if grant.role == .owner, managerRefusal(of: grant) != nil { grant.role = .editor }
            grant.depth = nil
            try putGrant(grant, on: root.number)
            try updateManagers(on: root, grant.principal, grant)
            try tell(of: root, nil, grant)
        }
    }

    func appoint(_ appoint: AppointManager) throws(Failure) -> DriveResult {
        guard let team = drive.team else { throw refusal(.noDrive) }
        guard !team.managers.contains(appoint.manager) else { return DriveResult() }
        try addManager(appoint.manager)
        try putCounter(time, at: keys.appointed(by: actor.user))
        try notify(
            NoticeRow(
                kind: .security, time: time, user: actor.user, name: team.name,
                event: .managerAppointed, detail: appoint.name))
        return DriveResult()
    }

    /// Enforces invariant 6 for a change from one role to another.
    func requireConfirmation(from old: AccessRole?, to new: AccessRole?)
        throws(Failure)
    {
        guard actor.isUnconfirmed == true, drive.team != nil,
            old == .denied || old == .owner || new == .owner
        else { return }
        throw refusal(.confirmationRequired)
    }

    func noteNewManager(_ grant: GrantRow, on walk: AncestorWalk) throws(Failure) {
        guard let team = drive.team, walk.number == WellKnownItem.root, grant.role == .owner else {
            return
        }
        try putCounter(time, at: keys.appointed(by: actor.user))
        try notify(
            NoticeRow(
                kind: .security, time: time, user: actor.user, name: team.name,
                event: .managerAppointed, otherUser: grant.principal.number))
    }

    private func addManager(_ manager: TeamManager) throws(Failure) {
        let access = GrantAccess(
            item: ItemReference(number: WellKnownItem.root), principal: .user(manager.user),
            role: .owner, tell: manager.drive)
        _ = try grant(access, isAppointment: true)
    }

    /// Updates the list of managers after a grant was stored, or revoked (invariants 1 and 2).
    func updateManagers(
        on walk: AncestorWalk, _ principal: Principal, _ grant: GrantRow?
    ) throws(Failure) {
        guard drive.team != nil, walk.number == WellKnownItem.root else { return }
        drive.team?.managers.removeAll { principal == .user($0.user) }
        if let grant, grant.role == .owner, grant.givesAccess {
            if let refusal = managerRefusal(of: grant) { throw refusal }
            drive.team?.managers.append(TeamManager(user: principal.number ?? 0, drive: grant.told))
        }
        guard drive.team?.managers.isEmpty == false else { throw refusal(.lastManager) }
    }

    private func managerRefusal(of grant: GrantRow) -> Failure? {
        guard grant.principal.kind == .user, grant.principal.number != drive.owner,
            grant.expires == nil
        else { return refusal(.managerInvalid) }
        guard drive.team?.managers.count ?? 0 >= Self.managerCountMax else { return nil }
        return refusal(.tooManyManagers, limit: UInt64(Self.managerCountMax))
    }

    /// Sends a notification to the managers (invariant 4). This never fails the command that caused
    /// it. Members can cause everyday notifications at will, so those use only half of the outbox.
    func forwardToManagers(_ notice: NoticeRow) throws(Failure) {
        guard let team = drive.team else { return }
        let isEveryday = [.commented, .conflict, .accessRequested, .linkUpload].contains(
            notice.kind)
        guard drive.deliveryCount ?? 0 < limits.deliveryCountMax / 2 || !isEveryday else { return }
        let hadBudget = hasBudget
        hasBudget = false
        defer { hasBudget = hadBudget }
        var notice = notice
        notice.drive = notice.drive ?? keys.id
        if notice.kind == .quota || notice.item == WellKnownItem.root {
            (notice.item, notice.name) = (WellKnownItem.root, team.name)
        }
        for manager in team.managers where notice.kind != .commented || notice.user != manager.user
        {
            guard let target = manager.drive else { continue }
            try send(
                DeliveryRow(item: 0, principal: .user(manager.user), notice: notice), to: target)
        }
    }
}
