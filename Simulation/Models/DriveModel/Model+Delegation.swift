internal import Drive
package import Schema

// The model's delegated grants, and operations on whole folders.
extension Model {
    /// Whether a grant to the actor, or to the creator of its link, keeps it from editing an item below.
    func hasRestriction(below folder: UInt64) -> Bool {
        guard actor.user != owner else { return false }
        var creator = self
        let link = actor.link.flatMap { usableLink($0.token) }
        if let link, link.grantedBy != owner {
            creator.actor = Actor(
                user: link.grantedBy, groups: actor.link?.groups ?? [], domain: actor.link?.domain)
        }
        return items.keys.contains { number in
            let way = way(up: number)
            let grants: [GrantRow] = withOriginals([number]).flatMap(live)
            let isRestricted = grants.contains {
                $0.isFirm == true && $0.role.rawValue < AccessRole.editor.rawValue
                    && (actor.user != 0 && isActors($0.principal)
                        || creator.actor.user != 0 && creator.isActors($0.principal)
                        || link != nil && $0.principal.kind == .link)
            }
            guard isRestricted, way.dropFirst().contains(folder) else { return false }
            let role =
                way.contains(1) ? role(at: number) : right(along: formerWay(up: number))?.role
            return role?.rawValue ?? 0 < AccessRole.editor.rawValue
        }
    }

    /// Whether a share opens something that the actor may not edit, including conflicted copies.
    private func exposesRestricted(_ shared: UInt64) -> Bool {
        hasRestriction(below: shared)
            || items.contains { number, item in
                !item.grants.isEmpty && original(beside: number) == shared
                    && backing(isFirm: false, .max, number) == nil
            }
    }

    func depth(of grant: GrantAccess, isFirm: Bool, at number: UInt64) throws(Refusal) -> UInt32? {
        if actor.user == owner || grant.role == .denied { return nil }
        if exposesRestricted(number) { throw Refusal(code: .forbidden) }
        for depth in 1...limits.delegationDepthMax {
            if let end = backing(isFirm: isFirm, depth, number), end >= grant.expires ?? .max {
                return depth
            }
        }
        throw Refusal(code: .roleTooHigh)
    }

    func requireStanding(_ grant: GrantRow, at number: UInt64) throws(Refusal) {
        if let depth = grant.depth, grant.role != .denied, grant.isEnded != true,
            grant.grantedBy == actor.user,
            backing(isFirm: grant.isFirm == true, depth, number) ?? 0 < grant.expires ?? .max
        {
            throw Refusal(code: .roleTooHigh)
        }
    }

    func requireOwnersSharesStand(above number: UInt64, from former: [UInt64]) throws(Refusal) {
        guard let item = items[number],
            item.kind == .folder || !item.grants.isEmpty || item.accessOf != nil
        else { return }
        for folder in way(up: number).dropFirst()
        where role(at: folder) != .owner && !former.contains(folder) {
            for grant in live(folder)
            where grant.isFirm == true && grant.depth != nil && grant.isEnded != true
                && grant.grantedBy != actor.user
            {
                guard let standing = delegators[grant.grantedBy], standing != Self.nobody
                else { continue }
                var creator = self
                creator.actor = standing
                if !isEditor(creator.role(at: number)) || creator.hasRestriction(below: number) {
                    throw Refusal(code: .roleTooHigh)
                }
            }
        }
    }

    /// The time until which the actor may make a grant of this depth.
    private func backing(isFirm: Bool, _ depth: UInt32, _ number: UInt64) -> UInt64? {
        let way = way(up: number).contains(1) ? way(up: number) : formerWay(up: number)
        guard let right = right(along: way, below: depth),
            right.role == .owner || right.role == .editor && !isFirm
        else { return nil }
        return right.expires
    }

    mutating func noteDelegator() {
        let standing = Actor(user: actor.user, groups: actor.groups, domain: actor.domain)
        guard actor.user != owner, delegators[actor.user] != standing else { return }
        delegators[actor.user] = standing
        isDelegationCheckDue = true
    }

    /// Stands for a disabled account, which has no rights.
    package static let nobody = Actor(user: .max)

    package mutating func apply(_ set: SetDelegator, time: UInt64) {
        let standing = Actor(user: set.user, groups: set.row.groups, domain: set.row.domain)
        delegators[set.user] = set.row.isActive ? standing : Self.nobody
        disabledDelegators[set.user] = set.row.isActive ? nil : standing
        (self.time, actor, isDelegationCheckDue) = (time, Actor(user: 0), true)
        endDelegations()
    }

    /// Ends or shortens grants, in the order of their keys, until all are backed. Links follow.
    mutating func endDelegations() {
        while isDelegationCheckDue {
            isDelegationCheckDue = false
            for number in items.keys.sorted() {
                let order = live(number).map(\.principal).sorted {
                    ($0.kind.rawValue, $0.number ?? 0, $0.domain?.lowercased() ?? "") < (
                        $1.kind.rawValue, $1.number ?? 0, $1.domain?.lowercased() ?? ""
                    )
                }
                for principal in order { review(principal, number) }
            }
        }
        for token in links.keys.sorted(by: { $0.array.lexicographicallyPrecedes($1.array) }) {
            review(link: token)
        }
        locks = locks.compactMap { lock -> Lock? in
            guard lock.row.isBearer != true, lock.row.user != owner,
                let standing = delegators[lock.row.user]
            else { return lock }
            var holder = self
            holder.actor = standing
            guard !lock.row.isDeep || !holder.hasRestriction(below: lock.item),
                let end = holder.backing(isFirm: false, .max, lock.item)
            else { return nil }
            var kept = lock
            kept.row.expires = min(end, lock.row.expires)
            return kept
        }
    }

    private mutating func review(link token: FixedBytes<32>) {
        guard var link = links[token], link.isEnded != true, link.expires ?? .max > time,
            items[link.item] != nil
        else { return }
        for case let user? in [link.grantedBy, link.widenedBy] where user != owner {
            guard
                let standing = delegators[user] == Self.nobody
                    ? disabledDelegators[user] : delegators[user]
            else { continue }
            var creator = self
            creator.actor = standing
            if user != link.widenedBy || !creator.hasRestriction(below: link.item),
                let first = creator.backing(isFirm: false, .max, link.item)
            {
                creator.time = first
                let end = creator.backing(isFirm: false, .max, link.item) ?? first
                if end < link.expires ?? .max { link.expires = end }
            } else {
                link.isEnded = true
                notifyOfEndedShares(by: user)
            }
        }
        links[token] = link
    }

    private mutating func notifyOfEndedShares(by user: UInt64) {
        guard endedSharesNoticed.map({ time >= $0 + 3_600_000_000_000 }) ?? true else { return }
        endedSharesNoticed = time
        notices.append(NoticeRow(kind: .security, time: time, user: user, event: .sharesEnded))
    }

    /// The time until which the actor backs a grant of theirs.
    private func end(of grant: GrantRow, on number: UInt64) -> UInt64? {
        if let depth = grant.depth {
            return exposesRestricted(number)
                ? nil : backing(isFirm: grant.isFirm == true, depth, number)
        }
        let way = way(up: number).contains(1) ? way(up: number) : formerWay(up: number)
        let inFolder = right(along: Array(way.dropFirst()))
        return inFolder?.role.rawValue ?? 0 >= grant.role.rawValue ? inFolder?.expires : nil
    }

    private mutating func review(_ principal: Principal, _ number: UInt64) {
        guard let place = items[number]?.grants.firstIndex(where: { $0.principal == principal }),
            let grant = items[number]?.grants[place],
            grant.depth != nil || grant.isForCopier == true,
            grant.isEnded != true,
            let standing = delegators[grant.grantedBy]
        else { return }
        var creator = self
        creator.actor = standing
        if let end = creator.end(of: grant, on: number) {
            guard end < grant.expires ?? .max else { return }
            items[number]?.grants[place].expires = end
            try? tell(grant, grant)
        } else {
            items[number]?.grants[place].isEnded = true
            audit(.revoked, DriveResult(item: number)) {
                ($0.principal, $0.role) = (principal, grant.role)
            }
            try? tell(grant, nil)
            notifyOfEndedShares(by: grant.grantedBy)
        }
        _ = accessChanged(number, principal)
        isDelegationCheckDue = true
    }
}
