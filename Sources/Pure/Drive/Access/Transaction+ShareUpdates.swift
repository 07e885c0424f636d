internal import KeyValue
internal import Schema

// Changes single fields of a grant or a link. The drive fills in the other fields, so concurrent
// updates don't undo each other, and an update can't bring back a revoked share. The result needs the
// same rights as a new share. An update that repeats the stored values changes nothing, not even who
// has created the share. A grant keeps its creator unless it is widened or adopted. A link keeps its
// creator, who knows its code, unless it is adopted. An ended share is never revived by accident.
extension Transaction {
    func update(_ update: UpdateGrant) throws(Failure) -> DriveResult {
        let walk = try shareable(update.item)
        guard update.principal.keyBytes != nil else { throw refusal(.principalMalformed) }
        guard let old = try liveGrant(to: update.principal, on: walk.number) else {
            throw refusal(.noGrant, item: walk.number)
        }
        let new = GrantAccess(
            item: update.item, principal: update.principal, role: update.role ?? old.role,
            expires: expiry(update.expires, stored: old.expires, shown: old.expires), tell: old.told
        )
        let isWider = !old.role.includes(new.role) || new.expires ?? .max > old.expires ?? .max
        if update.adopts == true || new.role == .denied || isWider && old.isEnded != true {
            return try grant(new)
        }
        try requireMayChange(old, on: walk)
        guard !isWider else { throw refusal(.noGrant, item: walk.number, value: 1) }
        guard new.role != old.role || new.expires != old.expires else {
            return result(walk.number, walk.item.name, try entry(of: walk))
        }
        return try grant(new, narrowing: old)
    }

    /// Clients are shown whole seconds, and an expiry that a policy may have brought forward.
    private func expiry(_ wanted: OptionalNumber?, stored: UInt64?, shown: UInt64?) -> UInt64? {
        guard let wanted,
            wanted.value.map({ $0 / 1_000_000_000 }) != shown.map({ $0 / 1_000_000_000 })
        else { return stored }
        return wanted.value
    }

    func update(_ update: UpdateLink) throws(Failure) -> DriveResult {
        let walk = try shareable(update.item)
        guard let old = try row(LinkRow.self, at: keys.link(update.token)), old.item == walk.number
        else { throw refusal(.noLink) }
        try requireMayChange(old, on: walk, isRemoving: false)
        let password = update.password ?? old.password
        let isUploadOnly = update.isUploadOnly ?? old.isUploadOnly
        let new = PutLink(
            item: update.item, token: update.token, role: update.role ?? old.role,
            expires: expiry(update.expires, stored: old.expires, shown: expiry(of: old)),
            password: update.password == [] ? nil : password,
            downloadCountMax: update.downloadCountMax.map(\.value) ?? old.downloadCountMax,
            isDisabled: update.isDisabled ?? old.isDisabled,
            isUploadOnly: isUploadOnly == true ? true : nil,
            uploadByteCountMax: update.uploadByteCountMax.map(\.value)
                ?? old.uploadByteCountMax,
            uploadFileCountMax: update.uploadFileCountMax.map(\.value) ?? old.uploadFileCountMax)
        if update.adopts == true {
            guard old.isMoved != true || old.grantedBy == actor.user else {
                throw refusal(.roleTooHigh, item: walk.number, value: 2)
            }
            if old.grantedBy != actor.user { try requireMayEdit(allBelow: walk) }
            return try putLink(new)
        }
        let limits = [
            (new.expires, old.expires), (new.downloadCountMax, old.downloadCountMax),
            (new.uploadByteCountMax, old.uploadByteCountMax),
            (new.uploadFileCountMax, old.uploadFileCountMax),
        ]
        let isSameKind = (new.isUploadOnly == true) == (old.isUploadOnly == true)
        guard
            limits.contains(where: !=) || !isSameKind
                || (new.role, new.password, new.isDisabled) != (
                    old.role, old.password, old.isDisabled
                )
        else { return result(walk.number, walk.item.name, try entry(of: walk)) }
        guard try !isEnded(old) else { throw refusal(.noGrant, item: walk.number, value: 1) }
        var origin = old
        if actor.user == old.grantedBy {
            origin.changed = time
        } else if !isSameKind || !old.role.includes(new.role) || old.isDisabled && !new.isDisabled
            || old.password != nil && new.password != old.password
            || limits.contains(where: { $0 ?? .max > $1 ?? .max })
        {
            return try widen(old, to: new, on: walk)
        }
        return try putLink(new, origin: origin)
    }

    /// Widens another user's link, which then also ends with the actor's access. The row stores only
    /// one such user, so a second one is refused.
    private func widen(_ old: LinkRow, to new: PutLink, on walk: AncestorWalk) throws(Failure)
        -> DriveResult
    {
        var origin = old
        (origin.widenedBy, origin.widened) = (actor.user, time)
        let result = try putLink(new, origin: origin)
        guard old.widenedBy ?? actor.user == actor.user else {
            throw refusal(.roleTooHigh, item: walk.number, value: 1)
        }
        try requireMayEdit(allBelow: walk)
        return result
    }
}
