internal import KeyValue
internal import Names
internal import Schema

// Granting and revoking access.
//
// 1. Owners may grant and revoke everything. Editors may pass on their own access, up to the
//    editor's role and for no longer than they have it, and may revoke grants by editors. They
//    can't change an owner's grant, can't admit users whom an owner has denied, and can't grant
//    access to themselves, since that would outlast their own.
// 2. Access that comes from a link alone can't be passed on.
// 3. Any user may give up a grant of their own, unless that would leave them more access.
// 4. A move changes who has access through the folders above. It needs the right to grant and
//    revoke that access.
// 5. An item row counts the grants and links on its item, so that items without any need no search.
//    Expired ones are counted until the limit is reached.
extension Transaction {
    /// The appointment of a team's manager needs no rights in the drive. A grant that only
    /// narrows an `old` one keeps its creator.
    func grant(_ grant: GrantAccess, isAppointment: Bool = false, narrowing old: GrantRow? = nil)
        throws(Failure) -> DriveResult
    {
        let walk =
            try isAppointment
            ? walk(from: WellKnownItem.root)
            : grant.role == .denied ? revocable(grant.item) : shareable(grant.item)
        guard let principalKey = grant.principal.keyBytes else {
            throw refusal(.principalMalformed)
        }
        // A public link's role is stored in the link's own row, so a grant to the link principal
        // can only be a denial.
        guard grant.principal.kind != .link || grant.role == .denied && grant.tell == nil
        else { throw refusal(.principalMalformed) }
        if let domain = grant.principal.domain, Names.hasTooNewCharacter(domain) {
            throw refusal(.nameTooNew, name: domain)
        }
        let isFirm =
            isAppointment
            ? true
            : try requireMayAdmit(
                grant.principal, grant.role, until: grant.expires, on: walk)
        let before = try row(GrantRow.self, at: keys.grants(on: walk.number) + principalKey)
        if let before, !isOver(before.expires), !isAppointment {
            try requireMayChange(before, on: walk)
        }
        let current = before.flatMap { isOver($0.expires) || $0.isEnded == true ? nil : $0 }
        if current == nil, !isAppointment { try checkPolicy(forNew: grant, on: walk) }
        if current?.role != grant.role || current?.expires != grant.expires {
            try requireConfirmation(from: current?.role, to: grant.role)
        }
        // Repeating a membership must not make it look like the work of a later intruder.
        let isRepeated =
            drive.team != nil && walk.number == WellKnownItem.root && current?.role == grant.role
        let old =
            old ?? (isRepeated && grant.expires ?? .max <= current?.expires ?? .max ? current : nil)
        var change = before == nil ? 1 : 0
        if before == nil, Int(walk.item.grantCount ?? 0) >= limits.grantCountMax {
            change -= try removeGrants(on: walk.number, onlyExpired: true)
        }
        // The new grant must not rest on the one that it replaces.
        if let before { try removeGrant(before, on: walk.number) }
        var granted =
            if let old { old } else {
                try newGrant(grant, isFirm: isFirm, isAppointment: isAppointment, on: walk)
            }
        (granted.role, granted.expires) = (grant.role, grant.expires)
        // The actor's own access may rest on the grant that is replaced. Both would then end.
        if let current, current.role.includes(.editor), current.rank + 1 < granted.depth ?? 0 {
            throw refusal(.roleTooHigh, item: walk.number)
        }
        try putGrant(granted, on: walk.number)
        try noteDelegator()
        wantsDelegationCheck = true
        try updateManagers(on: walk, grant.principal, granted)
        if !isAppointment, before?.role != .owner || before?.isEnded == true {
            try noteNewManager(granted, on: walk)
        }
        try audit(of: walk, .granted, grant.principal, grant.role)
        try tell(of: walk, before, granted)
        let result = try changeAccess(of: walk, grants: change, grant.principal)
        try requireStanding(granted, on: walk.number)
        return result
    }

    private func newGrant(
        _ grant: GrantAccess, isFirm: Bool, isAppointment: Bool, on walk: AncestorWalk
    ) throws(Failure) -> GrantRow {
        let depth = try isAppointment ? nil : depth(of: grant, isFirm: isFirm, on: walk)
        return GrantRow(
            principal: grant.principal, role: grant.role, expires: grant.expires,
            grantedBy: actor.user, granted: time, told: grant.tell, isFirm: isFirm ? true : nil,
            depth: depth,
            isForMember: try depth != nil ? (isMember(grant.principal) ? true : nil) : nil)
    }

    func revoke(_ revoke: RevokeAccess) throws(Failure) -> DriveResult {
        let walk = try revocable(revoke.item)
        guard let principalKey = revoke.principal.keyBytes else {
            throw refusal(.principalMalformed)
        }
        let key = keys.grants(on: walk.number) + principalKey
        guard let grant = try row(GrantRow.self, at: key) else {
            throw refusal(.noGrant, item: walk.number)
        }
        if try !mayGiveUp(grant, on: walk) { try requireMayChange(grant, on: walk) }
        try requireConfirmation(from: grant.isEnded == true ? nil : grant.role, to: nil)
        try removeGrant(grant, on: walk.number)
        wantsDelegationCheck = true
        try updateManagers(on: walk, revoke.principal, nil)
        try audit(of: walk, .revoked, revoke.principal, grant.role)
        try tell(of: walk, grant, nil)
        return try changeAccess(of: walk, grants: -1, revoke.principal)
    }

    /// Stores a grant that has ended, or whose expiry was brought forward.
    func replace(_ grant: GrantRow, with changed: GrantRow, on walk: AncestorWalk) throws(Failure) {
        try removeGrant(grant, on: walk.number)
        try putGrant(changed, on: walk.number)
        if changed.isEnded == true {
            if walk.number == WellKnownItem.root {
                drive.team?.managers.removeAll { grant.principal == .user($0.user) }
            }
            try audit(of: walk, .revoked, grant.principal, grant.role)
            try tell(of: walk, grant, nil)
        } else if drive.deliveryCount ?? 0 < limits.deliveryCountMax {
            try tell(of: walk, grant, changed)
        }
        _ = try changeAccess(of: walk, grants: 0, grant.principal)
    }

    /// Notifies the principal that gained or lost access.
    func tell(
        of walk: AncestorWalk, _ before: GrantRow?, _ after: GrantRow?
    ) throws(Failure) {
        let after = after?.givesAccess == true ? after : nil
        if let told = before?.told, told != after?.told {
            try tell(told, of: walk.number, nil, before?.principal)
        }
        if let after, let told = after.told {
            let shared = SharedRow(
                role: after.role, name: shownName(walk.item.name, of: walk.number),
                kind: try entry(of: walk).kind,
                grantedBy: after.grantedBy, granted: after.granted, expires: after.expires,
                isTeam: drive.team != nil && walk.number == WellKnownItem.root ? true : nil)
            try tell(told, of: walk.number, shared, after.principal)
        }
    }

    func liveGrants(on number: UInt64, _ item: ItemRow) throws(Failure) -> [GrantRow] {
        try item.grantCount ?? 0 > 0 ? liveGrants(on: number) : []
    }

    func liveGrants(on number: UInt64) throws(Failure) -> [GrantRow] {
        var grants: [GrantRow] = []
        let prefix = keys.grants(on: number)
        try scan(prefix) { (rest, value) throws(Failure) in
            try countComparedGrant()
            let grant = try decode(GrantRow.self, value, at: prefix + rest)
            if !isOver(grant.expires) { grants.append(grant) }
            return true
        }
        return grants
    }

    private func countComparedGrant() throws(Failure) {
        comparedGrantCount += 1
        guard comparedGrantCount <= limits.comparedGrantCountMax || !hasBudget else {
            throw refusal(.transactionTooLarge, limit: UInt64(limits.comparedGrantCountMax))
        }
    }

    /// Adds a copied item, and gives it these grants from the original. The grantees' drives aren't
    /// notified.
    func add(
        _ item: ItemRow, _ entry: EntryRow, grants: [GrantRow]
    ) throws(Failure) -> DriveResult {
        var item = item
        var entry = entry
        item.grantCount = grants.isEmpty ? nil : UInt32(grants.count)
        entry.hasAccess = grants.isEmpty ? nil : true
        let result = try add(item, entry)
        for grant in grants { try putGrant(grant, on: entry.item) }
        if grants.contains(where: { $0.isForCopier == true }) { try noteDelegator() }
        if !grants.isEmpty {
            drive.grantCount = (drive.grantCount ?? 0) + UInt64(grants.count)
            wantsDelegationCheck = true
        }
        return result
    }

    private func audit(
        of walk: AncestorWalk, _ kind: DriveAuditKind, _ principal: Principal, _ role: AccessRole
    ) throws(Failure) {
        var row = audit(kind, walk.number, walk.item)
        row.principal = principal
        row.role = role
        try put(row)
    }

    /// Writes an audit row about a link. An upload-only link has no role.
    private func audit(
        of walk: AncestorWalk, _ kind: DriveAuditKind, _ token: FixedBytes<32>, _ role: AccessRole?
    ) throws(Failure) {
        var row = audit(kind, walk.number, walk.item)
        row.link = token
        row.role = role
        try put(row)
    }

    func shareable(_ reference: ItemReference) throws(Failure) -> AncestorWalk {
        let walk = try visible(reference)
        guard walk.isInTree else { throw refusal(.noItem, item: walk.number) }
        return walk
    }

    /// The owner can also revoke in the trash, where an editor could otherwise shelter their access.
    private func revocable(_ reference: ItemReference) throws(Failure) -> AncestorWalk {
        let walk = try visible(reference)
        guard walk.isInTree || isOwner && walk.trashed != nil else {
            throw refusal(.noItem, item: walk.number)
        }
        return walk
    }

    /// Checks the actor's permission to grant (invariants 1 and 2). Returns the actor's own right
    /// on the item.
    @discardableResult
    private func requireMayGrant(_ role: AccessRole, on walk: AncestorWalk) throws(Failure)
        -> AccessRight
    {
        let own = isOwner ? AccessRight(role: .owner) : try grantedRight(on: walk)
        guard let own, own.role.includes(.editor) else {
            throw refusal(.forbidden, item: walk.number)
        }
        // Only managers choose the members of a team.
        guard isOwner || drive.team == nil || walk.number != WellKnownItem.root else {
            throw refusal(.forbidden, item: walk.number)
        }
        guard own.role == .owner || role != .owner && role != .denied else {
            throw refusal(.roleTooHigh, item: walk.number)
        }
        return own
    }

    /// Checks that the actor may grant this access. Returns whether the grant counts as an owner's
    /// ("firm") rather than an editor's.
    private func requireMayAdmit(
        _ principal: Principal, _ role: AccessRole, until expires: UInt64?, on walk: AncestorWalk
    ) throws(Failure) -> Bool {
        let own = try requireMayGrant(role, on: walk)
        guard !isOver(expires) else { throw refusal(.expiryInPast, item: walk.number) }
        if let limit = own.expires, expires ?? .max > limit {
            throw refusal(.expiryTooLate, item: walk.number, value: expires, limit: limit)
        }
        guard own.role != .owner else { return true }
        guard principal != .user(actor.user), try !isDeniedByOwner(principal, of: walk) else {
            throw refusal(.roleTooHigh, item: walk.number)
        }
        return false
    }

    /// Whether an owner has denied access to exactly this principal, judging by the nearest owner's
    /// grant on the item or its ancestors.
    private func isDeniedByOwner(_ principal: Principal, of walk: AncestorWalk) throws(Failure)
        -> Bool
    {
        for step in walk.steps where step.item.grantCount ?? 0 > 0 {
            if let grant = try liveGrant(to: principal, on: step.number), grant.isFirm == true {
                return grant.role == .denied
            }
        }
        return false
    }

    /// Checks that the actor may change or revoke this grant (invariant 1).
    func requireMayChange(_ grant: GrantRow, on walk: AncestorWalk) throws(Failure) {
        let own = try requireMayGrant(grant.role, on: walk)
        guard own.role == .owner || grant.isFirm != true else {
            throw refusal(.roleTooHigh, item: walk.number)
        }
    }

    /// Whether the actor may give up their own grant, which must not leave them with more access
    /// (invariant 3).
    private func mayGiveUp(_ grant: GrantRow, on walk: AncestorWalk) throws(Failure) -> Bool {
        guard grant.principal == .user(actor.user), grant.role != .denied else { return false }
        guard grant.isFirm == true else { return true }
        let rest = try grantedRight(on: walk, exceptOwnOn: walk.number)
        return rest.map { grant.role.includes($0.role) } ?? true
    }

    /// Checks the actor's permission to move an item (invariant 4). `walk` is the item's current or
    /// former location, and `folder` is its destination.
    func requireMayMove(_ walk: AncestorWalk, to folder: AncestorWalk) throws(Failure) {
        if isOwner { return }
        try requireMayEdit(allBelow: self.walk(from: walk.number))
        if try grantedRight(on: walk)?.role == .owner { return }
        let old = Array(walk.steps.dropFirst())
        let kept = Set(old.map(\.number)).intersection(folder.steps.map(\.number))
        for steps in [old, folder.steps] {
            // Collect from the ancestors: each principal's highest role, and the principals that an
            // owner denies. Also note whether a group or domain is an owner, since any account may
            // belong to it.
            var (roles, keptOut) = ([:] as [[UInt8]: AccessRole], [] as Set<[UInt8]>)
            var areManyOwners = false
            for step in steps.reversed() where step.item.grantCount ?? 0 > 0 {
                let areManyOwnersAbove = areManyOwners
                let prefix = keys.grants(on: step.number)
                try scan(prefix) { (rest, value) throws(Failure) in
                    try countComparedGrant()
                    let grant = try decode(GrantRow.self, value, at: prefix + rest)
                    guard !isOver(grant.expires) else { return true }
                    let (role, key) = (grant.role, Array(rest))
                    let isOfOne = grant.principal.kind == .user
                    let above = roles[key] ?? .denied
                    let isNarrower = !role.includes(above) || isOfOne && areManyOwnersAbove
                    let isDecisive =
                        role == .owner || role == .denied
                        || grant.isFirm == true && (isNarrower || keptOut.contains(key))
                    guard kept.contains(step.number) || !isDecisive else {
                        throw refusal(.accessKept, item: step.number)
                    }
                    if !above.includes(role) { roles[key] = role }
                    if !isOfOne, role == .owner { areManyOwners = true }
                    if role == .denied {
                        keptOut.insert(key)
                    } else if grant.isFirm == true {
                        keptOut.remove(key)
                    }
                    return true
                }
            }
        }
    }

    /// Updates the item's count of grants (invariant 5), and records the change in the feed.
    private func changeAccess(
        of walk: AncestorWalk, grants change: Int, _ principal: Principal? = nil
    ) throws(Failure) -> DriveResult {
        var item = walk.item
        let count = Int(item.grantCount ?? 0) + change
        // A copied item inherits denials from two items, so it may start above the limit on grants.
        // Removing or ending a grant must still work then.
        guard count <= limits.grantCountMax || change <= 0 else {
            throw refusal(
                .tooManyGrants, item: walk.number, limit: UInt64(limits.grantCountMax))
        }
        item.grantCount = count == 0 ? nil : UInt32(count)
        drive.grantCount = UInt64(Int(drive.grantCount ?? 0) + change)
        if change != 0 { try putItem(item, walk.number) }
        let entry = try entry(of: walk)
        var changed = entry
        let isShared = count > 0 ? true : try !linkTokens(of: walk.number).isEmpty
        changed.hasAccess = isShared ? true : nil
        changed.revision = try record(
            .access, walk.number, item, version: entry.version, principal: principal)
        try replaceEntry(of: walk.number, item, entry, with: changed)
        return result(walk.number, item.name, changed)
    }

    // MARK: Links

    /// `origin` has the creator and the last changes of a link that is updated, and not adopted.
    func putLink(_ put: PutLink, origin: LinkRow? = nil) throws(Failure) -> DriveResult {
        let walk = try shareable(put.item)
        guard put.role != .denied, put.role != .owner else {
            throw refusal(.roleTooHigh, item: walk.number)
        }
        let isFirm = try requireMayAdmit(.link, put.role, until: put.expires, on: walk)
        if put.isUploadOnly == true { _ = try folderShape(walk.number, entry(of: walk)) }
        let before = try row(LinkRow.self, at: keys.link(put.token))
        guard before == nil || before?.item == walk.number else { throw refusal(.noLink) }
        if before == nil, try linkTokens(of: walk.number).count >= limits.linkCountMax {
            throw refusal(.tooManyLinks, item: walk.number, limit: UInt64(limits.linkCountMax))
        }
        guard isFirm || before?.isFirm != true else {
            throw refusal(.roleTooHigh, item: walk.number)
        }
        let expires = try checkedExpiry(of: put, replacing: before)
        let fee = before == nil ? MetadataFee.row : before?.fee
        var isAdopted = before?.isAdopted
        if origin == nil, let before, before.grantedBy != actor.user {
            isAdopted = isOwningAccount ? nil : true
        }
        replaceFee(before?.fee, with: fee)
        try self.put(
            LinkRow(
                item: walk.number, role: put.role, expires: expires, password: put.password,
                downloadCountMax: put.downloadCountMax,
                downloadCount: before?.downloadCount ?? 0, isDisabled: put.isDisabled,
                grantedBy: origin?.grantedBy ?? actor.user, granted: before?.granted ?? time,
                isFirm: origin.map(\.isFirm) ?? (isFirm ? true : nil),
                isUploadOnly: put.isUploadOnly,
                fee: fee,
                uploadByteCountMax: put.uploadByteCountMax,
                uploadFileCountMax: put.uploadFileCountMax,
                uploadedByteCount: before?.uploadedByteCount,
                uploadedFileCount: before?.uploadedFileCount, uploadCount: before?.uploadCount,
                sealedCode: put.sealedCode ?? before?.sealedCode,
                changed: origin.map(\.changed) ?? (before == nil ? nil : time),
                widenedBy: origin?.widenedBy, widened: origin?.widened,
                isMoved: put.isMoved ?? before?.isMoved, isAdopted: isAdopted),
            at: keys.link(put.token))
        try noteDelegator()
        try self.put(bytes: [], at: keys.linked(walk.number, put.token))
        if before == nil { try countNewLink() }
        try removeForward(at: keys.forward(link: put.token))
        try audit(of: walk, .linkPut, put.token, put.isUploadOnly == true ? nil : put.role)
        return try changeAccess(of: walk, grants: 0)
    }

    /// Editors may remove each other's links, but not change them: that would hand them the code.
    func requireMayChange(_ link: LinkRow, on walk: AncestorWalk, isRemoving: Bool) throws(Failure)
    {
        let own = try requireMayGrant(link.role, on: walk)
        guard
            own.role == .owner
                || link.isFirm != true && (isRemoving || link.grantedBy == actor.user)
        else {
            throw refusal(.roleTooHigh, item: walk.number)
        }
    }

    func remove(_ remove: RemoveLink) throws(Failure) -> DriveResult {
        guard let link = try row(LinkRow.self, at: keys.link(remove.token)) else {
            throw refusal(.noLink)
        }
        let walk = try revocable(ItemReference(number: link.item))
        try requireMayChange(link, on: walk, isRemoving: true)
        replaceFee(link.fee, with: nil)
        try self.remove(keys.link(remove.token))
        try self.remove(keys.linked(link.item, remove.token))
        try audit(of: walk, .linkRemoved, remove.token, link.isUploadOnly == true ? nil : link.role)
        return try changeAccess(of: walk, grants: 0)
    }

    func count(_ download: CountDownload) throws(Failure) -> DriveResult {
        guard let token = actor.link?.token, var link = try usableLink(token) else {
            throw refusal(.noLink)
        }
        let walk = try self.walk(from: link.item)
        guard walk.isInTree, try linkRole(on: walk) != nil else { throw refusal(.noLink) }
        if let max = link.downloadCountMax, link.downloadCount >= max {
            throw refusal(.linkExhausted, limit: max)
        }
        link.downloadCount += 1
        try put(link, at: keys.link(token))
        var event = audit(.linkUsed, walk.number, walk.item)
        (event.link, event.role) = (token, link.role)
        if let number = download.item, let file = try row(ItemRow.self, at: keys.item(number)) {
            (event.item, event.name) = (number, file.name)
        }
        try put(event)
        return DriveResult(item: link.item, count: link.downloadCount)
    }

    func linkTokens(of item: UInt64) throws(Failure) -> [FixedBytes<32>] {
        var tokens: [FixedBytes<32>] = []
        try scan(keys.linked(item)) { (rest, _) throws(Failure) in
            let bytes = Array(rest)
            guard bytes.count == 32 else { throw damaged("a link", keys.linked(item) + rest) }
            tokens.append(FixedBytes(array: bytes))
            return true
        }
        return tokens
    }

    // MARK: Reading

    func access(_ query: AccessQuery) throws(Failure) -> AccessAnswer {
        let walk = try visible(query.item)
        guard actor.user != 0 else { throw refusal(.forbidden, item: walk.number) }
        var answer = AccessAnswer(owner: drive.owner, isCut: false)
        var roles: [[UInt8]: AccessRole?] = [:]
        for place in try grantSources(on: walk) where !place.onlyRestricts {
            let prefix = keys.grants(on: place.number)
            try scan(prefix) { (rest, value) throws(Failure) in
                guard answer.grants.count < limits.pageCountMax else {
                    answer.isCut = true
                    return false
                }
                let grant = try decode(GrantRow.self, value, at: prefix + rest)
                guard !isOver(grant.expires) else { return true }
                let key = Array(rest)
                if roles[key] == nil { roles[key] = .some(try role(of: grant.principal, on: walk)) }
                answer.grants.append(
                    GrantInfo(item: place.number, grant: grant, role: roles[key] ?? nil))
                return true
            }
        }
        for step in walk.steps {
            for token in try linkTokens(of: step.number) {
                guard answer.links.count < limits.pageCountMax else {
                    answer.isCut = true
                    break
                }
                answer.links.append(try info(ofLink: token, on: walk))
            }
        }
        return answer
    }

    /// The role that results from a principal's own grants alone.
    func role(of principal: Principal, on walk: AncestorWalk) throws(Failure) -> AccessRole? {
        try asked(as: Actor(only: principal)) { () throws(Failure) in
            try grantedRight(on: walk)?.role
        }
    }

    /// The code is shown to the link's creator, and to owners who have no restriction below its item.
    /// Other users could use it to pass a denial, or to keep access after a revocation.
    private func maySeeCode(of link: LinkRow) throws(Failure) -> Bool {
        guard !isOwner else { return true }
        let walk = try walk(from: link.item)
        let role = try grantedRight(on: walk)?.role
        if link.grantedBy == actor.user { return role?.includes(.editor) == true }
        return try role == .owner ? !hasRestriction(below: walk) : false
    }

    /// Describes a link, without its password.
    func info(
        ofLink token: FixedBytes<32>, on walk: AncestorWalk
    ) throws(Failure) -> ShareLinkInfo {
        guard var link = try row(LinkRow.self, at: keys.link(token)) else {
            throw damaged("a link", keys.link(token))
        }
        // Only the actor's groups are known here, not those of other link creators.
        let isOwn = link.grantedBy == actor.user
        let visitor = Actor(
            user: 0,
            link: ActorLink(
                token: token, password: link.password, groups: isOwn ? actor.groups : [],
                domain: isOwn ? actor.domain : nil))
        let role = try asked(as: visitor) { () throws(Failure) in
            walk.isInTree ? try linkRole(on: walk) : nil
        }
        let isEnded = try isEnded(link)
        if try !maySeeCode(of: link) { link.sealedCode = nil }
        link.password = link.password.map { _ in [] }
        link.expires = expiry(of: link)
        return ShareLinkInfo(
            token: token, link: link, role: role, blockedBy: rule(blocking: link),
            isEnded: isEnded ? true : nil)
    }

    func asked<Result>(
        as other: Actor, _ body: () throws(Failure) -> Result
    ) throws(Failure) -> Result {
        let asking = actor
        defer { actor = asking }
        actor = other
        if other.policy == nil, asking.policy != nil { actor.policy = asking.policy }
        return try body()
    }

    func link(_ query: LinkQuery) throws(Failure) -> LinkAnswer {
        guard var link = try row(LinkRow.self, at: keys.link(query.token)), !link.isDisabled,
            link.isEnded != true,
            rule(blocking: link) == nil, !isOver(link.expires), drive.team?.isClosed != true,
            try walk(from: link.item).isInTree
        else { throw refusal(.noLink) }
        link.expires = expiry(of: link)
        return LinkAnswer(link: link)
    }

    /// Removes all grants and links of an item that is swept.
    func removeAccess(of number: UInt64, _ item: ItemRow) throws(Failure) {
        for token in try linkTokens(of: number) {
            replaceFee(try row(LinkRow.self, at: keys.link(token))?.fee, with: nil)
            try remove(keys.link(token))
            try remove(keys.linked(number, token))
        }
        guard item.grantCount != nil else { return }
        // Shares of the item's conflicted copies may rest on these grants.
        wantsDelegationCheck = true
        if try hasConflictedCopies(number) {
            try endDeliveries(of: number)
        } else {
            try removeAllGrants(on: number)
        }
    }

    func removeAllGrants(on number: UInt64) throws(Failure) {
        let count = try removeGrants(on: number, onlyExpired: false)
        drive.grantCount = UInt64(Int(drive.grantCount ?? 0) - count)
    }

    /// Removes an item's grants, and returns how many. The caller subtracts that from the stored
    /// grant counts.
    private func removeGrants(on number: UInt64, onlyExpired: Bool) throws(Failure) -> Int {
        let prefix = keys.grants(on: number)
        var removed: [GrantRow] = []
        try scan(prefix) { (rest, value) throws(Failure) in
            let grant = try decode(GrantRow.self, value, at: prefix + rest)
            if !onlyExpired || isOver(grant.expires) { removed.append(grant) }
            return true
        }
        for grant in removed {
            try removeGrant(grant, on: number)
            if let told = grant.told { try tell(told, of: number, nil, grant.principal) }
        }
        return removed.count
    }
}
