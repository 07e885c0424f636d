internal import KeyValue
internal import Names
package import Schema

// Permission checks. An actor without access gets `noItem`, as if the item were deleted.
//
// 1. The drive's owner may do everything. So may the managers of a team drive.
// 2. For others, grants decide. Grants by owners are **firm**. For the account, each of its groups
//    and its domain, the nearest firm grant on the way up counts; the highest role of these wins.
//    So a grant to many users takes nothing from users who have more. The search ends at a firm
//    grant to the account itself, and at a denial: this is how access to a child is narrowed or
//    closed. On one item, a grant to the account precedes all others, and the denial of a group
//    precedes grants to other groups and the domain. Grants by editors only add access. They add
//    none below a denial, unless an owner grants access again between the two. Expired grants don't
//    count.
// 3. A link gives its role on its item and below, down to items where links are denied. It gives
//    nothing below a denial, unless an owner created it. An editor's link gives nothing on an
//    item that its creator can't edit. With both a link and an account, the higher role counts.
// 4. A user who has trashed an item may edit it in the trash, and so restore it. This holds as long
//    as invariant 2 lets them edit it in its former place. In a team drive, it holds for every
//    editor of that place. It ends when a former ancestor is deleted, along with its denials, or
//    is trashed by the owner of a personal drive.
// 5. Grants on a file count for its conflicted copies too, as `Transaction+Copies` says.
// 6. A grant that has ended gives nothing, but still restricts. See `Transaction+Delegation`.
extension Transaction {
    func role(on walk: AncestorWalk) throws(Failure) -> AccessRole? {
        guard !walk.isDoomed else { return nil }
        if isOwner { return .owner }
        guard walk.isInTree else {
            guard let mark = walk.trashed, mark.user == actor.user || drive.team != nil,
                case let former = try formerWalk(of: walk), former.isInTree,
                drive.team != nil
                    || !former.steps.contains(where: { $0.item.trashed?.user == drive.owner }),
                try grantedRight(on: former)?.role.includes(.editor) == true
            else { return nil }
            return .editor
        }
        let own = try grantedRight(on: walk)?.role
        let byLink = try linkRole(on: walk)
        guard let own, let byLink else { return own ?? byLink }
        return own.includes(byLink) ? own : byLink
    }

    /// Whether the actor owns the drive, or manages it for a team.
    var isOwner: Bool { isOwningAccount || isManager }

    var isOwningAccount: Bool { actor.user == drive.owner }

    func require(_ role: AccessRole, on walk: AncestorWalk) throws(Failure) {
        guard let found = try self.role(on: walk) else {
            throw refusal(.noItem, item: walk.number)
        }
        guard found.includes(role) else {
            throw refusal(.forbidden, item: walk.number)
        }
    }

    func isVisible(_ number: UInt64) throws(Failure) -> Bool {
        guard !isOwner else { return true }
        return try role(on: walk(from: number)) != nil
    }

    /// Whether the actor may see a child of a folder. Requires that the actor can see the folder.
    func isVisible(_ child: UInt64, in folder: AncestorWalk) throws(Failure) -> Bool {
        guard !isOwner else { return true }
        guard let item = try row(ItemRow.self, at: keys.item(child)) else {
            throw damaged("a child", keys.item(child))
        }
        // Only a denying grant can hide a child of a visible folder.
        if folder.isInTree, item.inheritsAllRights { return true }
        let step = AncestorWalk.Step(number: child, item: item)
        return try role(on: AncestorWalk(steps: [step] + folder.steps)) != nil
    }

    func visible(_ number: UInt64) throws(Failure) -> AncestorWalk {
        let walk = try walk(from: number)
        try require(.viewer, on: walk)
        return walk
    }

    func visible(_ reference: ItemReference) throws(Failure) -> AncestorWalk {
        try visible(resolved(reference))
    }

    func resolved(_ reference: ItemReference) throws(Failure) -> UInt64 {
        if let number = reference.number {
            guard let path = reference.path else { return number }
            return try resolve(path, from: number)
        }
        guard let operation = reference.operation, operation < made.count,
            let number = made[Int(operation)]
        else { throw refusal(.noReference, value: reference.operation.map { UInt64($0) }) }
        return number
    }

    // MARK: Grants

    /// The actor's role from grants (invariant 2), and its expiry.
    struct AccessRight {
        var role: AccessRole
        /// The expiry of the access right, or nil if it never expires.
        var expires: UInt64?
    }

    /// The access that grants give the actor; nil if there is none, or it is denied. Ignores the
    /// grant to the actor's account on the item `except`. Grants from `depthEnd` on can only restrict.
    func grantedRight(
        on walk: AncestorWalk, exceptOwnOn except: UInt64? = nil, below depthEnd: UInt32 = .max
    ) throws(Failure) -> AccessRight? {
        guard actor.user != 0, try !isExcludedByPolicy() else { return nil }
        func right(by places: [GrantSource]) throws(Failure) -> AccessRight? {
            var deepest: UInt32 = 0
            let right = try self.right(by: places, exceptOwnOn: except, below: nil, &deepest)
            guard right != nil, deepest >= depthEnd else { return right }
            return .lower(
                right, try self.right(by: places, exceptOwnOn: except, below: depthEnd, &deepest))
        }
        let places = try grantSources(on: walk)
        let all = try right(by: places)
        guard all != nil, places.contains(where: \.onlyRestricts) else { return all }
        return .lower(all, try right(by: places.filter { !$0.onlyRestricts }))
    }

    /// `deepest` is raised to the rank of each grant that counts.
    private func right(
        by places: [GrantSource], exceptOwnOn except: UInt64?, below depthEnd: UInt32?,
        _ deepest: inout UInt32
    ) throws(Failure) -> AccessRight? {
        var (firm, added, counted) = (nil as AccessRight?, nil as AccessRight?, [] as [Principal])
        var addedBelowFirm: AccessRight?
        for place in places {
            let found = try rights(
                on: place.number, withOwn: place.number != except, below: depthEnd)
            deepest = max(deepest, found.deepest)
            guard !found.isClosed else { return .higher(firm, addedBelowFirm) }
            for (principal, right) in found.firm where !counted.contains(principal) {
                counted.append(principal)
                firm = .higher(firm, right)
            }
            added = .higher(added, found.added)
            if !found.firm.isEmpty { addedBelowFirm = added }
            if found.isLast { break }
        }
        return .higher(firm, added)
    }

    /// An item whose grants take part in a permission check.
    struct GrantSource {
        let number: UInt64
        /// Set for the original of a conflicted copy, if it is deleted or in another folder.
        var onlyRestricts = false
    }

    /// The items whose grants count, nearest first. Includes the originals of conflicted copies
    /// (invariant 5).
    func grantSources(on walk: AncestorWalk) throws(Failure) -> [GrantSource] {
        var places: [GrantSource] = []
        for step in walk.steps {
            if step.item.grantCount ?? 0 > 0 { places.append(GrantSource(number: step.number)) }
            if let original = try original(of: step.item) { places.append(original) }
        }
        return places
    }

    /// The rights that one item's grants give the actor.
    struct ItemRights {
        var firm: [(Principal, AccessRight)] = []
        /// The highest access that the actor has from grants made by editors rather than owners.
        var added: AccessRight?
        /// Whether the upward search for grants stops at this item and ignores its ancestors.
        var isLast = false
        var deepest: UInt32 = 0
        var isClosed: Bool { isLast && firm.isEmpty }
        var isEmpty: Bool { firm.isEmpty && added == nil && !isLast }

        mutating func add(_ grant: GrantRow, to principal: Principal) {
            let right = AccessRight(role: grant.role, expires: grant.expires)
            deepest = max(deepest, grant.rank)
            if grant.isFirm == true {
                firm.append((principal, right))
            } else {
                added = .higher(added, right)
            }
        }
    }

    func rights(on item: UInt64, withOwn: Bool = true, below depthEnd: UInt32? = nil)
        throws(Failure) -> ItemRights
    {
        guard withOwn, depthEnd == nil else {
            return try readRights(on: item, withOwn: withOwn, below: depthEnd)
        }
        if let known = knownRights[item] { return known }
        let rights = try readRights(on: item, withOwn: true, below: nil)
        knownRights[item] = rights
        return rights
    }

    private func readRights(on item: UInt64, withOwn: Bool, below depthEnd: UInt32?) throws(Failure)
        -> ItemRights
    {
        func grant(to principal: Principal) throws(Failure) -> GrantRow? {
            guard let grant = try liveGrant(to: principal, on: item) else { return nil }
            return depthEnd.map { grant.rank >= $0 } == true ? nil : grant
        }
        var rights = ItemRights()
        let own = Principal.user(actor.user)
        if withOwn, let grant = try grant(to: own) {
            rights.isLast = grant.isFirm == true
            guard grant.role != .denied else { return rights }
            rights.add(grant, to: own)
            if rights.isLast { return rights }
        }
        for group in actor.groups.map({ Principal.group($0.group) }) {
            guard let grant = try grant(to: group) else { continue }
            guard grant.role != .denied else { return ItemRights(isLast: true) }
            rights.add(grant, to: group)
        }
        guard let domain = actor.domain.map(Principal.domain),
            let grant = try grant(to: domain)
        else { return rights }
        if grant.role == .denied {
            rights.isLast = true
        } else {
            rights.add(grant, to: domain)
        }
        return rights
    }

    func liveGrant(to principal: Principal, on item: UInt64) throws(Failure) -> GrantRow? {
        try countLookups(1)
        guard let grant = try cachedRow(GrantRow.self, at: keys.grant(item, principal)),
            !isOver(grant.expires)
        else { return nil }
        return grant
    }

    /// The ancestors that a trashed item had before it was trashed. They may be in the trash too.
    func formerWalk(of walk: AncestorWalk) throws(Failure) -> AncestorWalk {
        guard var mark = walk.trashed else { return walk }
        var steps = Array(walk.steps.dropLast())
        while steps.count <= limits.depthMax, try item(mark.parent) != nil {
            let above = try self.walk(from: mark.parent)
            guard let next = above.trashed else {
                return AncestorWalk(steps: steps + (above.isInTree ? above.steps : []))
            }
            steps += above.steps.dropLast()
            mark = next
        }
        return AncestorWalk(steps: steps)
    }

    func isOver(_ expires: UInt64?) -> Bool { expires.map { $0 <= time } ?? false }

    // MARK: Links

    /// The role that the actor's link gives (invariant 3).
    func linkRole(on walk: AncestorWalk) throws(Failure) -> AccessRole? {
        guard let token = actor.link?.token, let link = try usableLink(token),
            link.isUploadOnly != true
        else { return nil }
        return try role(of: link, on: walk)
    }

    /// Whether the actor's upload-only link lets them add files to the folder without seeing its
    /// contents.
    func hasUploadLink(to folder: ItemReference) throws(Failure) -> Bool {
        guard folder.path == nil, let token = actor.link?.token, let link = try usableLink(token),
            link.isUploadOnly == true, folder.number == link.item
        else { return false }
        let walk = try walk(from: link.item)
        guard walk.isInTree else { return false }
        return try role(of: link, on: walk) != nil
    }

    private func role(of link: LinkRow, on walk: AncestorWalk) throws(Failure) -> AccessRole? {
        var isBelow = false
        for step in walk.steps {
            if step.item.grantCount ?? 0 > 0, try liveGrant(to: .link, on: step.number) != nil {
                return nil
            }
            isBelow = isBelow || step.number == link.item
            if isBelow, link.isFirm == true { break }
            if let original = try original(of: step.item),
                try liveGrant(to: .link, on: original.number) != nil
            {
                return nil
            }
        }
        guard isBelow else { return nil }
        // Only grants between the link's item and this one can change the creator's role.
        let between = walk.steps.prefix { $0.number != link.item }
        guard between.contains(where: { !$0.item.inheritsAllRights }) else { return link.role }
        return try isBacked(link, on: walk) ? link.role : nil
    }

    /// Returns the link if it is enabled and its password was given.
    func usableLink(_ token: FixedBytes<32>) throws(Failure) -> LinkRow? {
        guard let link = try row(LinkRow.self, at: keys.link(token)), !link.isDisabled,
            link.isEnded != true,
            !isOver(link.expires), link.password == nil || link.password == actor.link?.password,
            rule(blocking: link) == nil, try isBacked(link), try !isWideningEnded(link)
        else { return nil }
        return link
    }

    /// The user whose rights the link depends on, if any. The gateway supplies their groups.
    func backer(of link: LinkRow) -> Actor? {
        guard link.grantedBy != drive.owner else { return nil }
        return Actor(
            user: link.grantedBy, groups: actor.link?.groups ?? [], domain: actor.link?.domain)
    }

    /// Whether the link's creator could still share its item, or an item below it.
    private func isBacked(_ link: LinkRow, on below: AncestorWalk? = nil) throws(Failure) -> Bool {
        guard let maker = backer(of: link) else { return true }
        let walk = if let below { below } else { try self.walk(from: link.item) }
        return try asked(as: maker) { () throws(Failure) in
            isOwner ? true : try grantedRight(on: walk)?.role.includes(.editor) == true
        }
    }
}

extension AncestorWalk {
    /// The trash record of this item, or of the ancestor with which it was trashed.
    var trashed: TrashMark? { steps.count > 1 ? steps[steps.count - 2].item.trashed : nil }
}

extension AccessRole {
    /// Whether this role allows everything that `other` allows.
    func includes(_ other: AccessRole) -> Bool { rawValue >= other.rawValue }
}

extension Transaction.AccessRight {
    static func higher(_ left: Self?, _ right: Self?) -> Self? {
        guard let left, let right else { return left ?? right }
        guard left.role == right.role else { return left.role.includes(right.role) ? left : right }
        return left.expires ?? .max >= right.expires ?? .max ? left : right
    }

    static func lower(_ left: Self?, _ right: Self?) -> Self? {
        guard let left, let right else { return nil }
        guard left.role == right.role else { return left.role.includes(right.role) ? right : left }
        return left.expires ?? .max >= right.expires ?? .max ? right : left
    }
}

extension Actor {
    /// An actor that matches this principal and no other.
    package init(only principal: Principal) {
        let user = principal.kind == .user ? principal.number ?? 0 : .max
        self.init(user: principal.kind == .link ? 0 : user, domain: principal.domain)
        if principal.kind == .group, let number = principal.number {
            groups = [ActorGroup(group: number)]
        }
    }
}

extension Principal {
    static func user(_ number: UInt64) -> Principal { Principal(kind: .user, number: number) }
    static func group(_ number: UInt64) -> Principal { Principal(kind: .group, number: number) }
    static func domain(_ name: String) -> Principal { Principal(kind: .domain, domain: name) }
    static let link = Principal(kind: .link)

    /// The principal as part of a key. Nil if the principal is invalid.
    var keyBytes: [UInt8]? {
        var bytes = [UInt8(truncatingIfNeeded: kind.rawValue)]
        switch kind {
        case .user, .group:
            guard let number, number != 0, domain == nil else { return nil }
            bytes.append(fixed: number)
        case .domain:
            guard let domain, !domain.isEmpty, number == nil else { return nil }
            bytes += Names.folded(domain).utf8
        case .link:
            guard number == nil, domain == nil else { return nil }
        }
        return bytes
    }
}
