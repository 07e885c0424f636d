package import Drive
package import Schema

// The model's permission checks.
extension Model {
    struct AccessRight {
        let role: AccessRole
        /// The expiry, or the maximum time if the right never expires.
        let expires: UInt64
    }

    func live(_ grants: [GrantRow]) -> [GrantRow] {
        grants.filter { $0.expires ?? .max > time }
    }

    func live(_ number: UInt64) -> [GrantRow] {
        live((items[number] ?? deleted[number])?.grants ?? leftGrants[number] ?? [])
    }

    /// Adds the original file of each conflicted copy to the path, because the original's grants
    /// apply to its copies too.
    func withOriginals(_ way: [UInt64]) -> [UInt64] {
        way.flatMap { [$0] + (items[$0]?.accessOf.map { [$0] } ?? []) }
    }

    /// Adds only the originals whose grants give access.
    func withOriginalsBeside(_ way: [UInt64]) -> [UInt64] {
        way.flatMap { [$0] + (original(beside: $0).map { [$0] } ?? []) }
    }

    /// The original of a conflicted copy, if both are in the same folder or were trashed from it.
    func original(beside number: UInt64) -> UInt64? {
        guard let copy = items[number], let source = copy.accessOf,
            let original = items[source] ?? deleted[source]
        else { return nil }
        let folders = [copy, original].map { $0.trashed?.parent ?? $0.parent }
        return folders[0] == folders[1] ? source : nil
    }

    static func isSame(_ left: Principal, _ right: Principal) -> Bool {
        left.kind == right.kind && left.number == right.number
            && left.domain?.lowercased() == right.domain?.lowercased()
    }

    func isActors(_ principal: Principal) -> Bool {
        switch principal.kind {
        case .user: principal.number == actor.user
        case .group: actor.groups.contains { $0.group == principal.number }
        case .domain: principal.domain?.lowercased() == actor.domain?.lowercased()
        case .link: false
        }
    }

    /// The actor's access right on a path. Grants of an original file that is deleted or elsewhere
    /// may restrict access to its conflicted copies, but never extend it.
    func right(along way: [UInt64], exceptOwnOn except: UInt64? = nil, below depth: UInt32 = .max)
        -> AccessRight?
    {
        guard actor.user != 0 else { return nil }
        var lowest: AccessRight?
        for places in [withOriginals(way), withOriginalsBeside(way)] {
            // Ended grants, and those that are too deep, only ever restrict.
            for counts in [{ _ in true }, { $0.isEnded != true && $0.depth ?? 0 < depth }]
                as [(GrantRow) -> Bool]
            {
                guard let found = right(by: places, exceptOwnOn: except, where: counts) else {
                    return nil
                }
                if lowest.map({
                    (found.role.rawValue, found.expires) < ($0.role.rawValue, $0.expires)
                }) ?? true {
                    lowest = found
                }
            }
        }
        return lowest
    }

    /// The actor's highest access right from the grants on these items. Of the grants made by
    /// owners, only the nearest to each of the actor's principals counts. Grants made by editors
    /// count too.
    private func right(
        by numbers: [UInt64], exceptOwnOn except: UInt64?, where counts: (GrantRow) -> Bool
    ) -> AccessRight? {
        var counting: [GrantRow] = []
        var countingBelowFirm: [GrantRow] = []
        for number in numbers {
            let all = live(number).filter(counts).filter {
                isActors($0.principal) && !(number == except && $0.principal.kind == .user)
            }
            let firm = all.filter { $0.isFirm == true }
            let own = firm.filter { $0.principal.kind == .user }
            let isDenied = Dictionary(grouping: firm.filter { $0.role == .denied }) {
                $0.principal.kind
            }
            let others = firm.filter { $0.role != .denied }
            if isDenied[.user] != nil || own.isEmpty && isDenied[.group] != nil
                || isDenied[.domain] != nil && others.isEmpty
            {
                counting = countingBelowFirm
                break
            }
            let counted = own.isEmpty ? all.filter { $0.role != .denied } : own
            counting += counted.filter { grant in
                grant.isFirm != true
                    || !counting.contains {
                        $0.isFirm == true && Self.isSame($0.principal, grant.principal)
                    }
            }
            if counted.contains(where: { $0.isFirm == true }) { countingBelowFirm = counting }
            if !own.isEmpty || isDenied[.domain] != nil { break }
        }
        let role = counting.map(\.role.rawValue).max()
        let best = counting.filter { $0.role.rawValue == role }
        return best.first.map {
            AccessRight(role: $0.role, expires: best.map { $0.expires ?? .max }.max() ?? 0)
        }
    }

    func linkRole(along way: [UInt64]) -> AccessRole? {
        guard let token = actor.link?.token, let link = usableLink(token), link.isUploadOnly != true
        else { return nil }
        return role(of: link, along: way)
    }

    func hasUploadLink(to folder: ItemReference) -> Bool {
        guard let token = actor.link?.token, let link = usableLink(token),
            link.isUploadOnly == true,
            folder.number == link.item
        else { return false }
        let way = way(up: link.item)
        return way.contains(1) && role(of: link, along: way) != nil
    }

    private func role(of link: LinkRow, along way: [UInt64]) -> AccessRole? {
        guard let place = way.firstIndex(of: link.item) else { return nil }
        let isFirm = link.isFirm == true
        // If the original of a conflicted copy denies access through public links, that also blocks
        // links to the copy's ancestors.
        let originals = (isFirm ? way[..<place] : way[...]).compactMap { items[$0]?.accessOf }
        let isClosed = ((isFirm ? way[...place] : way[...]) + originals)
            .contains { live($0).contains { $0.principal.kind == .link } }
        return isClosed || !isBacked(link, along: way) ? nil : link.role
    }

    func usableLink(_ token: FixedBytes<32>) -> LinkRow? {
        guard let link = links[token], !link.isDisabled, link.isEnded != true,
            link.expires ?? .max > time,
            link.password == nil || link.password == actor.link?.password
        else { return nil }
        // Until a deleted item is swept, its grants back its links, which open nothing.
        var model = self
        if items[link.item] == nil { model.items.merge(deleted) { item, _ in item } }
        return model.isBacked(link, along: model.way(up: link.item))
            && model.stands(link.widenedBy, at: link.item)
            ? link : nil
    }

    private func isBacked(_ link: LinkRow, along way: [UInt64]) -> Bool {
        if link.grantedBy == owner { return true }
        var maker = self
        maker.actor = Actor(
            user: link.grantedBy, groups: actor.link?.groups ?? [], domain: actor.link?.domain)
        return maker.right(along: way)?.role.rawValue ?? 0 >= AccessRole.editor.rawValue
    }

    func formerWay(up number: UInt64) -> [UInt64] {
        var way = Array(way(up: number).dropLast())
        while way.count <= limits.depthMax, let top = way.last, let mark = items[top]?.trashed {
            let above = self.way(up: mark.parent)
            if above.contains(1) { return way + above }
            guard above.contains(2) else { break }
            way += above.dropLast()
        }
        return way
    }

    func role(at number: UInt64) -> AccessRole? {
        guard items[number] != nil else { return nil }
        if actor.user == owner { return .owner }
        let way = way(up: number)
        if way.contains(2) {
            guard way.count > 1, items[way[way.count - 2]]?.trashed?.user == actor.user,
                case let former = formerWay(up: number), former.contains(1),
                former.allSatisfy({ items[$0]?.trashed?.user != owner }),
                let right = right(along: former),
                right.role == .editor || right.role == .owner
            else { return nil }
            return .editor
        }
        let roles = [right(along: way)?.role, linkRole(along: way)].compactMap { $0 }
        return roles.max { $0.rawValue < $1.rawValue }
    }

    package func role(at number: UInt64, of actor: Actor) -> AccessRole? {
        var model = self
        model.actor = actor
        return model.role(at: number)
    }

    func require(_ role: AccessRole, at number: UInt64) throws(Refusal) {
        guard let own = self.role(at: number), own.rawValue >= role.rawValue else {
            throw Refusal(code: .forbidden)
        }
    }

    func visibleChildren(of folder: UInt64) -> [(number: UInt64, item: Item)] {
        children(of: folder).filter { role(at: $0.number) != nil }
    }

    func requireMayMove(from way: [UInt64], to folder: UInt64) throws(Refusal) {
        if hasRestriction(below: way[0]) { throw Refusal(code: .forbidden) }
        if actor.user == owner || right(along: way)?.role == .owner { return }
        let changed = Set(way.dropFirst()).symmetricDifference(self.way(up: folder))
        for number in changed {
            // A folder in the trash is compared with its former ancestors.
            let upward =
                way.firstIndex(of: number).map { Array(way[$0...]) } ?? self.way(up: number)
            let above = upward.dropFirst().flatMap(live)
            for grant in live(number) {
                let isNarrower = above.contains {
                    let isMaybeOf =
                        grant.principal.kind == .user && $0.role == .owner
                        && ($0.principal.kind == .group || $0.principal.kind == .domain)
                    return (isMaybeOf || Self.isSame($0.principal, grant.principal))
                        && $0.role.rawValue > grant.role.rawValue
                }
                let said = above.first {
                    $0.isFirm == true && Self.isSame($0.principal, grant.principal)
                }
                let isDecisive = isNarrower || said?.role == .denied
                if grant.role == .owner || grant.role == .denied
                    || grant.isFirm == true && isDecisive
                {
                    throw Refusal(code: .accessKept)
                }
            }
        }
    }

    // MARK: Grants

    private func shareable(_ reference: ItemReference, isRevoking: Bool = false) throws(Refusal)
        -> UInt64
    {
        let number = try visible(reference)
        if isRevoking, actor.user == owner, number != 2 { return number }
        if way(up: number).contains(2) { throw Refusal(code: .noItem) }
        return number
    }

    private func requireMayGrant(_ role: AccessRole, at number: UInt64) throws(Refusal)
        -> AccessRight
    {
        if actor.user == owner { return AccessRight(role: .owner, expires: .max) }
        guard let own = right(along: way(up: number)), own.role.rawValue >= 4 else {
            throw Refusal(code: .forbidden)
        }
        if own.role != .owner, role == .owner || role == .denied {
            throw Refusal(code: .roleTooHigh)
        }
        return own
    }

    /// Throws unless the actor may grant this role. Returns whether the grant is made by an owner.
    private func requireMayAdmit(
        _ principal: Principal, _ role: AccessRole, until expires: UInt64?, at number: UInt64
    ) throws(Refusal) -> Bool {
        let own = try requireMayGrant(role, at: number)
        if let expires, expires <= time { throw Refusal(code: .expiryInPast) }
        if expires ?? .max > own.expires { throw Refusal(code: .expiryTooLate) }
        let said = way(up: number).flatMap(live)
            .first { $0.isFirm == true && Self.isSame($0.principal, principal) }
        let isOwn = principal.kind == .user && principal.number == actor.user
        if own.role != .owner, isOwn || said?.role == .denied {
            throw Refusal(code: .roleTooHigh)
        }
        return own.role == .owner
    }

    private func requireMayChange(_ grant: GrantRow, at number: UInt64) throws(Refusal) {
        let own = try requireMayGrant(grant.role, at: number)
        if own.role != .owner, grant.isFirm == true { throw Refusal(code: .roleTooHigh) }
    }

    private func isMalformed(_ principal: Principal) -> Bool {
        switch principal.kind {
        case .user, .group: principal.number ?? 0 == 0 || principal.domain != nil
        case .domain: principal.domain ?? "" == "" || principal.number != nil
        case .link: principal.number != nil || principal.domain != nil
        }
    }

    mutating func grant(_ grant: GrantAccess, narrowing old: GrantRow? = nil) throws(Refusal)
        -> DriveResult
    {
        let number = try shareable(grant.item, isRevoking: grant.role == .denied)
        let isOpenLink = grant.principal.kind == .link && grant.role != .denied
        let isToldWrongly = grant.tell != nil && grant.principal.kind == .link
        if isMalformed(grant.principal) || isOpenLink || isToldWrongly {
            throw Refusal(code: .principalMalformed)
        }
        let isFirm = try requireMayAdmit(
            grant.principal, grant.role, until: grant.expires, at: number)
        var grants = items[number]?.grants ?? []
        let before = grants.first { Self.isSame($0.principal, grant.principal) }
        if let before, before.expires ?? .max > time { try requireMayChange(before, at: number) }
        if before == nil, grants.count >= limits.grantCountMax {
            for grant in grants where grant.expires ?? .max <= time { try tell(grant, nil) }
            grants.removeAll { $0.expires ?? .max <= time }
        }
        grants.removeAll { Self.isSame($0.principal, grant.principal) }
        items[number]?.grants = grants
        let depth = try old != nil ? nil : depth(of: grant, isFirm: isFirm, at: number)
        if let before, before.expires ?? .max > time, before.isEnded != true,
            isEditor(before.role), (before.depth ?? 0) + 1 < depth ?? 0
        {
            throw Refusal(code: .roleTooHigh)
        }
        noteDelegator()
        isDelegationCheckDue = true
        if grant.role == .denied { hasHadDenial = true }
        grants.append(
            GrantRow(
                principal: grant.principal, role: grant.role, expires: grant.expires,
                grantedBy: actor.user, granted: time, told: grant.tell,
                isFirm: isFirm ? true : nil, depth: depth))
        if var old {
            (old.role, old.expires) = (grant.role, grant.expires)

            grants[grants.count - 1] = old
        }
        try tell(before, grants[grants.count - 1])
        if grants.count > max(limits.grantCountMax, items[number]?.grants.count ?? 0) {
            throw Refusal(code: .tooManyGrants)
        }
        items[number]?.grants = grants
        try requireStanding(grants[grants.count - 1], at: number)
        return accessChanged(number, grant.principal)
    }

    mutating func revoke(_ revoke: RevokeAccess) throws(Refusal) -> DriveResult {
        let number = try shareable(revoke.item, isRevoking: true)
        if isMalformed(revoke.principal) { throw Refusal(code: .principalMalformed) }
        guard
            let grant = items[number]?.grants.first(where: {
                Self.isSame($0.principal, revoke.principal)
            })
        else { throw Refusal(code: .noGrant) }
        let isOwn = grant.principal.kind == .user && grant.principal.number == actor.user
        let rest = right(along: way(up: number), exceptOwnOn: number)?.role.rawValue ?? 0
        let leavesMore = grant.isFirm == true && rest > grant.role.rawValue
        if !isOwn || grant.role == .denied || leavesMore {
            try requireMayChange(grant, at: number)
        }
        items[number]?.grants.removeAll { Self.isSame($0.principal, revoke.principal) }
        try tell(grant, nil)
        isDelegationCheckDue = true
        return accessChanged(number, revoke.principal)
    }

    // MARK: Deliveries between drives

    package var waitingCount: UInt64 {
        sentCounts.values.reduce(0, +) - clearedCounts.values.reduce(0, +)
    }

    mutating func tell(_ before: GrantRow?, _ after: GrantRow?) throws(Refusal) {
        let after = after?.role == .denied || after?.isEnded == true ? nil : after
        if let told = before?.told, told != after?.told { sentCounts[told, default: 0] += 1 }
        guard let told = after?.told else { return }
        if waitingCount >= limits.deliveryCountMax { throw Refusal(code: .outboxFull) }
        sentCounts[told, default: 0] += 1
    }

    package mutating func deliver(
        _ delivery: DeliverToDrive, time: UInt64
    ) -> DriveErrorCode? {
        let result = heard.hear(delivery)
        if result.isNew { take(delivery.delivery, from: delivery.source, time: time) }
        return result.refused
    }

    mutating func take(_ delivery: DeliveryRow, from source: UInt64, time: UInt64) {
        guard delivery.principal == Principal(kind: .user, number: owner) else { return }
        if let notice = delivery.notice { return notices.append(notice) }
        let place = ForeignItemID(drive: source, item: delivery.item)
        if let row = delivery.shared, shared[place] == nil {
            guard shared.count < limits.sharedCountMax else { return }
            notices.append(
                NoticeRow(
                    kind: .shared, time: time, user: row.grantedBy, drive: place.drive,
                    item: place.item, name: row.name))
        }
        shared[place] = delivery.shared
    }

    package mutating func clear(_ clear: ClearDelivery) {
        let cleared = clearedCounts[clear.target] ?? 0
        guard clear.sequence == cleared + 1, cleared < sentCounts[clear.target] ?? 0 else { return }
        clearedCounts[clear.target] = clear.sequence
    }

    mutating func accessChanged(
        _ number: UInt64, _ principal: Principal? = nil
    ) -> DriveResult {
        guard let item = items[number] else { return DriveResult() }
        let revision = record(.access, number, item, principal: principal)
        items[number]?.revision = revision
        return result(number)
    }

    // MARK: Links

    mutating func put(_ put: PutLink) throws(Refusal) -> DriveResult {
        let number = try shareable(put.item)
        if put.role == .denied || put.role == .owner { throw Refusal(code: .roleTooHigh) }
        let isFirm = try requireMayAdmit(
            Principal(kind: .link), put.role, until: put.expires, at: number)
        if put.isUploadOnly == true, items[number]?.kind != .folder {
            throw Refusal(code: .notAFolder)
        }
        let before = links[put.token]
        if let before, before.item != number { throw Refusal(code: .noLink) }
        let count = links.values.filter { $0.item == number }.count
        if before == nil, count >= limits.linkCountMax { throw Refusal(code: .tooManyLinks) }
        if !isFirm, before?.isFirm == true { throw Refusal(code: .roleTooHigh) }
        links[put.token] = LinkRow(
            item: number, role: put.role, expires: put.expires, password: put.password,
            downloadCountMax: put.downloadCountMax, downloadCount: before?.downloadCount ?? 0,
            isDisabled: put.isDisabled, grantedBy: actor.user, granted: before?.granted ?? time,
            isFirm: isFirm ? true : nil, isUploadOnly: put.isUploadOnly, fee: 128,
            uploadByteCountMax: put.uploadByteCountMax, uploadFileCountMax: put.uploadFileCountMax,
            uploadedByteCount: before?.uploadedByteCount,
            uploadedFileCount: before?.uploadedFileCount, uploadCount: before?.uploadCount,
            sealedCode: put.sealedCode ?? before?.sealedCode, changed: before == nil ? nil : time,
            isMoved: put.isMoved ?? before?.isMoved, isAdopted: before?.isAdopted)
        if let before, before.grantedBy != actor.user {
            links[put.token]?.isAdopted = actor.user == owner ? nil : true
        }
        noteDelegator()
        return accessChanged(number)
    }

    mutating func update(_ update: UpdateGrant) throws(Refusal) -> DriveResult {
        let number = try shareable(update.item)
        if isMalformed(update.principal) { throw Refusal(code: .principalMalformed) }
        let found = items[number]?.grants.first { Self.isSame($0.principal, update.principal) }
        guard let old = found, old.expires ?? .max > time else { throw Refusal(code: .noGrant) }
        var new = GrantAccess(
            item: update.item, principal: update.principal, role: old.role, expires: old.expires,
            tell: old.told)
        if let role = update.role { new.role = role }
        if let expires = update.expires, !Self.isSameSecond(expires.value, old.expires) {
            new.expires = expires.value
        }
        let isWider =
            new.role.rawValue > old.role.rawValue || new.expires ?? .max > old.expires ?? .max
        if update.adopts == true || new.role == .denied || isWider && old.isEnded != true {
            return try grant(new)
        }
        try requireMayChange(old, at: number)
        if isWider { throw Refusal(code: .noGrant) }
        return try new.role == old.role && new.expires == old.expires
            ? result(number) : grant(new, narrowing: old)
    }

    private static func isSameSecond(_ left: UInt64?, _ right: UInt64?) -> Bool {
        left.map { $0 / 1_000_000_000 } == right.map { $0 / 1_000_000_000 }
    }

    mutating func update(_ update: UpdateLink) throws(Refusal) -> DriveResult {
        let number = try shareable(update.item)
        guard let old = links[update.token], old.item == number else {
            throw Refusal(code: .noLink)
        }
        var new = PutLink(
            item: update.item, token: update.token, role: old.role, expires: old.expires,
            password: old.password, downloadCountMax: old.downloadCountMax,
            isDisabled: old.isDisabled, isUploadOnly: old.isUploadOnly == true ? true : nil,
            uploadByteCountMax: old.uploadByteCountMax, uploadFileCountMax: old.uploadFileCountMax)
        let unchanged = new
        if let limit = update.uploadByteCountMax { new.uploadByteCountMax = limit.value }
        if let limit = update.uploadFileCountMax { new.uploadFileCountMax = limit.value }
        if let role = update.role { new.role = role }
        if let expires = update.expires, !Self.isSameSecond(expires.value, old.expires) {
            new.expires = expires.value
        }
        if let password = update.password { new.password = password.isEmpty ? nil : password }
        if let limit = update.downloadCountMax { new.downloadCountMax = limit.value }
        if let isDisabled = update.isDisabled { new.isDisabled = isDisabled }
        if let isUploadOnly = update.isUploadOnly { new.isUploadOnly = isUploadOnly ? true : nil }
        if try requireMayGrant(old.role, at: number).role != .owner,
            old.isFirm == true || old.grantedBy != actor.user
        {
            throw Refusal(code: .roleTooHigh)
        }
        if update.adopts == true {
            if old.isMoved == true, old.grantedBy != actor.user {
                throw Refusal(code: .roleTooHigh)
            }
            if old.grantedBy != actor.user, hasRestriction(below: number) {
                throw Refusal(code: .forbidden)
            }
            return try put(new)
        }
        if new == unchanged { return result(number) }
        if old.isEnded == true || !stands(old.grantedBy, at: number)
            || !stands(old.widenedBy, at: number)
        {
            throw Refusal(code: .noGrant)
        }
        let result = try put(new)
        guard var link = links[update.token] else { return result }
        (link.grantedBy, link.isFirm, link.widenedBy, link.widened) = (
            old.grantedBy, old.isFirm, old.widenedBy, old.widened
        )
        if old.grantedBy != actor.user {
            (link.changed, link.isAdopted) = (old.changed, old.isAdopted)
            let limits: [KeyPath<LinkRow, UInt64?>] = [
                \.expires, \.downloadCountMax, \.uploadByteCountMax, \.uploadFileCountMax,
            ]
            if link.role.rawValue > old.role.rawValue || new.isUploadOnly != unchanged.isUploadOnly
                || old.isDisabled && !link.isDisabled
                || old.password != nil && link.password != old.password
                || limits.contains(where: { link[keyPath: $0] ?? .max > old[keyPath: $0] ?? .max })
            {
                if let other = old.widenedBy, other != actor.user {
                    throw Refusal(code: .roleTooHigh)
                }
                (link.widenedBy, link.widened) = (actor.user, time)
                links[update.token] = link
                if hasRestriction(below: number) { throw Refusal(code: .forbidden) }
            }
        }
        links[update.token] = link
        return result
    }

    /// Whether a user can edit an item, with the groups that they had when they last shared something.
    private func stands(_ user: UInt64?, at number: UInt64) -> Bool {
        guard let standing = user.flatMap({ delegators[$0] }) else { return true }
        return grantedRole(at: number, of: standing)?.rawValue ?? 0 >= AccessRole.editor.rawValue
    }

    mutating func remove(_ remove: RemoveLink) throws(Refusal) -> DriveResult {
        guard let link = links[remove.token] else { throw Refusal(code: .noLink) }
        let number = try shareable(.item(link.item), isRevoking: true)
        let own = try requireMayGrant(link.role, at: number)
        if own.role != .owner, link.isFirm == true { throw Refusal(code: .roleTooHigh) }
        links[remove.token] = nil
        return accessChanged(number)
    }

    mutating func countDownload() throws(Refusal) -> DriveResult {
        guard let token = actor.link?.token, var link = usableLink(token) else {
            throw Refusal(code: .noLink)
        }
        let way = way(up: link.item)
        guard way.contains(1), linkRole(along: way) != nil else { throw Refusal(code: .noLink) }
        if let max = link.downloadCountMax, link.downloadCount >= max {
            throw Refusal(code: .linkExhausted)
        }
        link.downloadCount += 1
        links[token] = link
        return DriveResult(item: link.item, count: link.downloadCount)
    }
}

extension Model.PreCreationDeliveries {
    package mutating func deliver(_ delivery: DeliverToDrive, time: UInt64, _ limits: Limits)
        -> DriveErrorCode?
    {
        let result = heard.hear(delivery)
        if result.isNew {
            let place = Model.ForeignItemID(drive: delivery.source, item: delivery.delivery.item)
            let isKept = delivery.delivery.shared != nil || delivery.delivery.notice != nil
            if isKept, told[place] == nil, told.count >= limits.earlyCountMax {
                let live = told.filter { $0.value.shared?.expires ?? .max > time }
                guard live.count < limits.earlyCountMax else { return nil }
                told = live
            }
            told[place] = isKept ? delivery.delivery : nil
        }
        return result.refused
    }
}

extension [UInt64: DeliveryPlace] {
    /// Receives a message from another drive. Accepts each message once and in order, or any
    /// message that names the last accepted one as its predecessor.
    fileprivate mutating func hear(
        _ delivery: DeliverToDrive
    ) -> (isNew: Bool, refused: DriveErrorCode?) {
        let last = self[delivery.source]
        let none = DeliveryPlace(series: 0, sequence: 0)
        let series = delivery.series
        if delivery.after == nil || delivery.after != last ?? none {
            if let last, last.series == series, delivery.sequence <= last.sequence {
                return (false, nil)
            }
            let next = last.map { DeliveryPlace(series: $0.series, sequence: $0.sequence + 1) }
            let expected = next ?? DeliveryPlace(series: series, sequence: 1)
            guard expected == DeliveryPlace(series: series, sequence: delivery.sequence) else {
                return (false, .deliveryGap)
            }
        }
        self[delivery.source] = DeliveryPlace(series: series, sequence: delivery.sequence)
        return (true, nil)
    }
}
