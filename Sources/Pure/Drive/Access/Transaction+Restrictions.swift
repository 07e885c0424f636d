internal import KeyValue
internal import Schema

// Items that a user may not edit, inside a folder that they may.
//
// 1. To trash, move, rename or share a folder, a user needs the right to edit everything in it.
// 2. Only a firm grant of less than editing takes that right away. An index lists those by principal,
//    so the check doesn't depend on the folder's size.
// 3. A team's editors can reach what was trashed from a folder. So that counts as part of the folder
//    when it is shared or moved.
// 4. A file's grants also restrict its conflicted copies, wherever they are.
// 5. To share a file, a user needs the right to edit the conflicted copies that the share opens.
extension Transaction {
    private static let restrictionCountMax = 20_000

    func requireMayEdit(allBelow walk: AncestorWalk, withTrash: Bool = true) throws(Failure) {
        if try hasRestriction(below: walk, withTrash: withTrash) {
            throw refusal(.forbidden, item: walk.number, value: 1)
        }
    }

    /// Past a limit on the work, it assumes that there is one.
    func hasRestriction(below folder: AncestorWalk, withTrash: Bool = true) throws(Failure) -> Bool
    {
        guard !isOwner, drive.grantCount ?? 0 > 0, try entry(of: folder).kind == .folder
        else { return false }
        var principals = actor.principals
        if let token = actor.link?.token, let link = try usableLink(token) {
            principals += [.link] + (backer(of: link)?.principals ?? [])
        }
        var budget = Self.restrictionCountMax
        for principal in principals {
            for pair in try rows(behind: keys.restrictions(of: principal), countMax: budget) {
                var reader = KeyReader(pair.key.dropFirst())
                guard let restricted = reader.ordered() else { continue }
                for number in try [restricted] + conflictedCopies(of: restricted, countMax: budget)
                {
                    budget -= 1
                    guard budget > 0 else { return true }
                    if try isWithheld(number, below: folder, withTrash: withTrash),
                        try liveGrant(to: principal, on: restricted) != nil
                    {
                        return true
                    }
                }
            }
        }
        return false
    }

    /// Whether a share of the item would open something that the actor may not edit.
    func wouldExposeRestricted(_ shared: AncestorWalk) throws(Failure) -> Bool {
        guard !isOwner else { return false }
        let copies = try conflictedCopies(of: shared.number, countMax: Self.restrictionCountMax)
        guard copies.count < Self.restrictionCountMax else { return true }
        for number in copies {
            let copy = try walk(from: number)
            if copy.item.grantCount != nil, copy.item.lastParent == shared.item.lastParent,
                !copy.isDoomed,
                try grantedRight(on: formerWalk(of: copy))?.role.includes(.editor) != true
            {
                return true
            }
        }
        return try hasRestriction(below: shared)
    }

    /// Whether the item is inside the folder, and the actor may not edit it.
    private func isWithheld(_ number: UInt64, below folder: AncestorWalk, withTrash: Bool)
        throws(Failure) -> Bool
    {
        guard number != folder.number, try item(number) != nil else { return false }
        let walk = try walk(from: number)
        let path = try withTrash && drive.team != nil ? formerWalk(of: walk) : walk
        guard path.contains(folder.number) else { return false }
        let role = try walk.isInTree ? role(on: walk) : grantedRight(on: formerWalk(of: walk))?.role
        return role?.includes(.editor) != true
    }

    /// Stores a grant, with its rows in the indexes. It doesn't remove an earlier grant's rows.
    func putGrant(_ grant: GrantRow, on number: UInt64) throws(Failure) {
        try put(grant, at: keys.grant(number, grant.principal))
        if grant.role == .denied { drive.hasHadDenial = true }
        for key in keys.indexRows(of: grant, on: number) { try put(bytes: [], at: key) }
        if try hasConflictedCopies(number) { try noteCopyRights(of: grant.principal) }
    }

    func removeGrant(_ grant: GrantRow, on number: UInt64) throws(Failure) {
        try remove(keys.grant(number, grant.principal))
        for key in keys.indexRows(of: grant, on: number) { try remove(key) }
        if try hasConflictedCopies(number) { try noteCopyRights(of: grant.principal) }
    }

    /// Passes each grant to a principal, with its item, until `body` returns false. Denials come
    /// last. Expired grants are included.
    func forEachGrant(
        to principal: Principal, _ body: (GrantRow, UInt64) throws(Failure) -> Bool
    ) throws(Failure) {
        guard drive.grantCount ?? 0 > 0 else { return }
        let prefix = keys.grants(to: principal)
        try scan(prefix) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest.dropFirst(2))
            guard let number = reader.ordered(),
                let grant = try row(GrantRow.self, at: keys.grant(number, principal))
            else { throw damaged("the index of grants", prefix + rest) }
            return try body(grant, number)
        }
    }
}

extension GrantRow {
    var mayRestrict: Bool { isFirm == true && !role.includes(.editor) }
}

extension Actor {
    var principals: [Principal] {
        guard user != 0 else { return [] }
        return [.user(user)] + groups.map(\.group).sorted().map { .group($0) }
            + (domain.map { [.domain($0)] } ?? [])
    }
}
