internal import KeyValue
package import Schema

// Delegated access: grants by users other than the drive's own account.
//
// 1. A delegated grant ends once its creator couldn't make it again. It stays stored, and an owner
//    can adopt it by granting it anew. A team's memberships and all denials depend on nobody.
// 2. Each has a depth, and only grants of a lower depth support it. So users who have shared with
//    themselves or with each other don't keep their access that way.
// 3. A grant to a member of the team ends with the membership.
// 4. Any grant ends if an intruder may have made it. If an intruder has added a manager, all
//    memberships since then end, because managers can add each other again to hide their origin.
// 5. The command that takes access away also ends what depended on it. In a drive with thousands of
//    grants, sweeps finish that work. No limit refuses the command because of it.
// 6. The drive stores each creator's groups and status. The control group's leader updates them.
// 7. Links end like grants. But a disabled account's links are only suspended.
// 8. A lock ends when its holder can't edit the item any more.
// 9. An editor can't bring a new item that restricts an owner into a folder that this owner has shared.
extension Transaction {
    /// The depth of a grant that the actor makes (invariant 2). The grant that it replaces is gone.
    func depth(of grant: GrantAccess, isFirm: Bool, on walk: AncestorWalk) throws(Failure)
        -> UInt32?
    {
        let isMembership = drive.team != nil && walk.number == WellKnownItem.root
        guard !isOwningAccount, !isMembership, grant.role != .denied else { return nil }
        if try wouldExposeRestricted(walk) {
            throw refusal(.forbidden, item: walk.number, value: 1)
        }
        for depth in 1...limits.delegationDepthMax {
            guard let right = try backing(isFirm: isFirm, at: depth, on: walk) else { continue }
            if right.expires ?? .max >= grant.expires ?? .max { return depth }
        }
        throw refusal(.roleTooHigh, item: walk.number)
    }

    /// Refuses a stored grant that restricts its own creator so much that it would end at once.
    func requireStanding(_ grant: GrantRow, on number: UInt64) throws(Failure) {
        guard let depth = grant.depth, grant.givesAccess, grant.grantedBy == actor.user else {
            return
        }
        let right = try backing(isFirm: grant.isFirm == true, at: depth, on: walk(from: number))
        guard let right, right.expires ?? .max >= grant.expires ?? .max else {
            throw refusal(.roleTooHigh, item: number)
        }
    }

    /// Refuses an item that has just arrived in a folder, if invariant 9 forbids that. It may always
    /// return to the folders of its `former` place, or a device's edits would be stuck.
    func requireOwnersSharesStand(above number: UInt64, from former: AncestorWalk?) throws(Failure)
    {
        guard !isOwner, case let arrived = try walk(from: number),
            try entry(of: arrived).kind == .folder || !arrived.item.inheritsAllRights
        else { return }
        var makers: Set<UInt64> = []
        for step in arrived.steps.dropFirst() where step.item.grantCount != nil {
            // Memberships depend on nobody, and there may be many.
            guard drive.team == nil || step.number != WellKnownItem.root,
                former?.contains(step.number) != true,
                try role(on: walk(from: step.number)) != .owner
            else { continue }
            let prefix = keys.grants(on: step.number)
            try scan(prefix) { (rest, value) throws(Failure) in
                let grant = try decode(GrantRow.self, value, at: prefix + rest)
                if grant.isFirm == true, grant.depth != nil, grant.givesAccess,
                    !isOver(grant.expires), grant.grantedBy != actor.user
                {
                    makers.insert(grant.grantedBy)
                }
                return true
            }
        }
        for user in makers.sorted() {
            guard let maker = try delegator(user), maker.isActive else { continue }
            let isRestricted = try ignoringPolicies(as: maker.actor(user)) { () throws(Failure) in
                try role(on: arrived)?.includes(.editor) != true
                    ? true : hasRestriction(below: arrived)
            }
            if isRestricted { throw refusal(.roleTooHigh, item: number, value: 3) }
        }
    }

    /// The actor's right to make a grant of this depth.
    private func backing(isFirm: Bool, at depth: UInt32, on walk: AncestorWalk) throws(Failure)
        -> AccessRight?
    {
        let right = isOwner ? AccessRight(role: .owner) : try grantedRight(on: walk, below: depth)
        return right?.role.includes(isFirm ? .owner : .editor) == true ? right : nil
    }

    /// Whether a principal is itself a member of the team.
    func isMember(_ principal: Principal) throws(Failure) -> Bool {
        try drive.team != nil
            ? liveGrant(to: principal, on: WellKnownItem.root)?.givesAccess == true : false
    }

    // MARK: Creators

    func delegator(_ user: UInt64) throws(Failure) -> DelegatorRow? {
        try row(at: keys.delegator(user))
    }

    /// Stores the groups with which the actor shares something (invariant 6).
    func noteDelegator() throws(Failure) {
        guard !isOwningAccount else { return }
        let row = DelegatorRow(
            isActive: true, groups: actor.groups, domain: actor.domain,
            periods: try delegator(actor.user)?.periods ?? [])
        try putDelegator(row, actor.user)
    }

    func putDelegator(_ row: DelegatorRow, _ user: UInt64) throws(Failure) {
        guard try delegator(user) != row else { return }
        try put(row, at: keys.delegator(user))
        wantsDelegationCheck = true
    }

    /// Stores what the control group says about a user. The row of user 0 has the periods in which all
    /// new memberships are suspect (invariant 4).
    func setDelegator(_ set: SetDelegator) throws(Failure) {
        let known = try delegator(set.user)?.periods.map(\.since) ?? []
        let appointed = try counter(keys.appointed(by: set.user))
        for period in set.row.periods
        where !known.contains(period.since) && appointed > 0 && period.since <= appointed
            && appointed <= period.until
        {
            let periods =
                try (delegator(0)?.periods ?? []) + [
                    SuspectPeriod(since: period.since, until: time)
                ]
            try putDelegator(DelegatorRow(isActive: false, periods: Array(periods.suffix(8))), 0)
        }
        try putDelegator(set.row, set.user)
    }

    /// Whether a user whom a link depends on has lost the right to it, as far as the drive knows.
    func isEnded(_ link: LinkRow) throws(Failure) -> Bool {
        guard link.isEnded != true else { return true }
        return try !stands(link.grantedBy, for: link, at: [link.granted, link.changed])
            ? true : isWideningEnded(link)
    }

    func isWideningEnded(_ link: LinkRow) throws(Failure) -> Bool {
        guard let user = link.widenedBy else { return false }
        return try !stands(user, for: link, at: [link.widened])
    }

    private func stands(_ user: UInt64, for link: LinkRow, at times: [UInt64?]) throws(Failure)
        -> Bool
    {
        guard let maker = try delegator(user) else { return true }
        guard !times.contains(where: { $0.map(maker.wasSuspect) == true }) else { return false }
        guard user != drive.owner else { return true }
        guard maker.isActive else { return false }
        let walk = try walk(from: link.item)
        return try asked(as: maker.actor(user)) {
            () throws(Failure) in
            isOwner ? true : try grantedRight(on: walk)?.role.includes(.editor) == true
        }
    }

    // MARK: Ending

    func beginDelegationCheck() throws(Failure) {
        guard drive.grantCount != nil else { return }
        let hadBudget = hasBudget
        hasBudget = false
        defer { hasBudget = hadBudget }
        guard try !rows(behind: keys.table(.delegator), countMax: 1).isEmpty else { return }
        var check = drive.delegationCheck ?? DelegationCheck(after: [], isRepeated: false)
        check.isRepeated = !check.after.isEmpty
        drive.delegationCheck = check
        try continueDelegationCheck()
    }

    /// Passes over the grants until a whole pass has changed none, and then over the links
    /// (invariant 5).
    func continueDelegationCheck() throws(Failure) {
        let workEnd = workCount + limits.delegationWorkMax
        var makers: [UInt64: DelegatorRow?] = [:]
        while let check = drive.delegationCheck {
            let table = keys.table(check.isAtLinks == true ? .link : .grant)
            let batch = try rows(behind: table, after: check.after, countMax: 200)
            if batch.isEmpty { drive.delegationCheck = check.nextPass }
            if drive.delegationCheck == nil { try reviewLocks() }
            for pair in batch {
                let key = table + pair.key
                if check.isAtLinks == true {
                    try review(decode(LinkRow.self, pair.value, at: key), at: key)
                } else {
                    let grant = try decode(GrantRow.self, pair.value, at: key)
                    var reader = KeyReader(pair.key[...])
                    guard let number = reader.ordered() else { throw damaged("a grant", key) }
                    if makers[grant.grantedBy] == nil {
                        makers[grant.grantedBy] = .some(try delegator(grant.grantedBy))
                    }
                    if let maker = makers[grant.grantedBy] ?? nil,
                        try review(grant, on: number, by: maker)
                    {
                        drive.delegationCheck?.isRepeated = true
                    }
                }
                drive.delegationCheck?.after = pair.key
                guard workCount < workEnd else { return requestSweep(at: provenTime) }
            }
        }
    }

    /// Invariant 8. Locks beyond the limit on work are left to expire.
    private func reviewLocks() throws(Failure) {
        let workEnd = workCount + limits.delegationWorkMax
        for var lock in try storedLocks(keys.table(.lock))
        where lock.row.isBearer != true && lock.row.user != drive.owner && workCount < workEnd {
            guard let holder = try delegator(lock.row.user) else { continue }
            let walk = try walk(from: lock.item)
            let right = try ignoringPolicies(as: holder.actor(lock.row.user)) {
                () throws(Failure) in
                try (lock.row.isDeep ? hasRestriction(below: walk, withTrash: false) : false)
                    ? nil : backing(isFirm: false, at: .max, on: walk)
            }
            if right == nil || !holder.isActive {
                try remove(lock)
            } else if let end = right?.expires, end < lock.row.expires {
                lock.row.expires = end
                try put(lock, isNew: false)
            }
        }
    }

    /// Ends a link, or shortens it to the access of the users whom it depends on. Each use of a link
    /// checks their rights anyway, so this only keeps it from reviving.
    private func review(_ link: LinkRow, at key: [UInt8]) throws(Failure) {
        guard link.isEnded != true, !isOver(link.expires) else { return }
        var changed = link
        for case let user? in [link.grantedBy, link.widenedBy] where user != drive.owner {
            guard let maker = try delegator(user), try item(link.item) != nil,
                case let walk = try walk(from: link.item), !walk.isDoomed
            else { continue }
            let right = try ignoringPolicies(as: maker.actor(user)) { () throws(Failure) in
                // Guests are held to the creator's rights on each item, but not to the widener's.
                try (user == link.widenedBy ? hasRestriction(below: walk) : false)
                    ? nil : lastRightToEdit(on: formerWalk(of: walk))
            }
            if right == nil {
                changed.isEnded = true
                try notifyOfEndedShares(by: user)
            }
            if let end = right?.expires, end < changed.expires ?? .max { changed.expires = end }
        }
        if changed != link { try put(changed, at: key) }
    }

    /// The actor's right to edit, or the one that remains when it expires, as after a promotion.
    private func lastRightToEdit(on walk: AncestorWalk) throws(Failure) -> AccessRight? {
        let right = try backing(isFirm: false, at: .max, on: walk)
        guard let end = right?.expires else { return right }
        let remaining = try asked(at: end) { () throws(Failure) in
            try backing(isFirm: false, at: .max, on: walk)
        }
        return remaining ?? right
    }

    /// Ends a grant, or shortens it to its creator's access. Returns whether it has changed.
    private func review(_ grant: GrantRow, on number: UInt64, by maker: DelegatorRow)
        throws(Failure) -> Bool
    {
        var isSuspect = maker.wasSuspect(at: grant.granted)
        if !isSuspect, number == WellKnownItem.root, drive.team != nil {
            isSuspect = try delegator(0)?.wasSuspect(at: grant.granted) == true
        }
        guard grant.givesAccess, !isOver(grant.expires),
            isSuspect || grant.depth != nil || grant.isForCopier == true,
            try item(number) != nil, case let walk = try walk(from: number), !walk.isDoomed
        else { return false }
        var right: AccessRight?
        if !isSuspect, maker.isActive,
            try grant.isForMember != true ? true : isMember(grant.principal)
        {
            right = try ignoringPolicies(as: maker.actor(grant.grantedBy)) { () throws(Failure) in
                if grant.isForCopier == true { return try self.right(grant.role, above: walk) }
                guard try !wouldExposeRestricted(walk) else { return nil }
                return try backing(
                    isFirm: grant.isFirm == true,
                    at: grant.depth ?? 0, on: formerWalk(of: walk))
            }
        }
        var changed = grant
        if let right {
            guard right.expires ?? .max < grant.expires ?? .max else { return false }
            changed.expires = right.expires
        } else {
            changed.isEnded = true
        }
        try replace(grant, with: changed, on: walk)
        if right == nil { try notifyOfEndedShares(by: grant.grantedBy) }
        return true
    }

    /// The actor's right to an item's folder, if it includes `role`.
    private func right(_ role: AccessRole, above walk: AncestorWalk) throws(Failure) -> AccessRight?
    {
        let folder = AncestorWalk(steps: Array(try formerWalk(of: walk).steps.dropFirst()))
        let right = try grantedRight(on: folder)
        return right?.role.includes(role) == true ? right : nil
    }

    /// A policy only suspends access, so it must end no grant.
    private func ignoringPolicies<Result>(as other: Actor, _ body: () throws(Failure) -> Result)
        throws(Failure) -> Result
    {
        let (asking, policy) = (actor, drive.teamPolicy)
        defer { (actor, drive.teamPolicy) = (asking, policy) }
        (actor, drive.teamPolicy) = (other, nil)
        return try body()
    }

    /// Members can cause this at will, so the owner is told once an hour.
    private func notifyOfEndedShares(by user: UInt64) throws(Failure) {
        guard drive.endedSharesNoticed.map({ time - min(time, $0) >= Self.hour }) ?? true else {
            return
        }
        drive.endedSharesNoticed = time
        try notify(
            NoticeRow(
                kind: .security, time: time, user: user, name: drive.team?.name, event: .sharesEnded
            ))
    }
}

extension Drive {
    func delegators(_ query: DelegatorsQuery, in state: some StoreReader) throws(Failure)
        -> DelegatorsAnswer
    {
        let page = try jobs(
            JobsQuery(question: .drives(JobDrivesQuery(first: query.first, countMax: 200))),
            in: state)
        var answer = DelegatorsAnswer()
        for found in page.drives {
            let rows = try Transaction(
                drive: found.drive, actor: Actor(user: 0), time: 0, limits, on: state, nil,
                even: [.notServed, .unmade, .deleted])
            let table = rows.keys.table(.delegator)
            // User 0 is no account.
            let after = [UInt8](fixed: found.drive == query.first ? query.after ?? 0 : 0)
            for pair in try rows.rows(
                behind: table, after: after, countMax: 100 - answer.delegators.count)
            {
                var reader = KeyReader(pair.key[...])
                guard let user = reader.fixed() else {
                    throw damaged("a delegator", table + pair.key)
                }
                let row = try rows.decode(DelegatorRow.self, pair.value, at: table + pair.key)
                answer.delegators.append(SetDelegator(drive: found.drive, user: user, row: row))
            }
            guard answer.delegators.count < 100 else {
                answer.next = DelegatorsQuery(
                    first: found.drive, after: answer.delegators.last?.user)
                return answer
            }
        }
        answer.next = page.next.map { DelegatorsQuery(first: $0) }
        return answer
    }
}

extension GrantRow {
    /// Ignores the expiry.
    package var givesAccess: Bool { role != .denied && isEnded != true }

    /// The depth, where an ended grant comes after all others.
    var rank: UInt32 { isEnded == true ? .max : depth ?? 0 }
}

extension DelegationCheck {
    fileprivate var nextPass: DelegationCheck? {
        guard isRepeated || isAtLinks != true else { return nil }
        return DelegationCheck(after: [], isRepeated: false, isAtLinks: isRepeated ? nil : true)
    }
}

extension DelegatorRow {
    fileprivate func actor(_ user: UInt64) -> Actor {
        Actor(user: user, groups: groups, domain: domain)
    }

    fileprivate func wasSuspect(at time: UInt64) -> Bool {
        periods.contains { $0.since <= time && time <= $0.until }
    }
}
