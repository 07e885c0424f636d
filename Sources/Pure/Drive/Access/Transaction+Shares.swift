internal import KeyValue
internal import Schema

// Lists the drive's shared items and their principals. Grant and link rows name their items, so the
// cost doesn't depend on the number of files.
extension Transaction {
    func shares(_ query: SharesQuery) throws(Failure) -> SharesAnswer {
        guard isOwner else { throw refusal(.noDrive) }
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        var answer = SharesAnswer()
        var (before, rowCount) = (query.before, 0)
        while let number = try lastShared(before: before) {
            guard rowCount < countMax, rowCount == 0 || hasPageBudget else {
                answer.before = before
                break
            }
            before = number
            rowCount += 1
            // Skip deleted items, whose grants may remain for their conflicted copies.
            guard try item(number) != nil, case let walk = try walk(from: number),
                try sharesWork(on: walk)
            else { continue }
            var shared = ItemShares(
                info: try listed(walk.item.parent, walk.item.name, try entry(of: walk)),
                grants: try sharingGrants(on: walk),
                links: try linkTokens(of: number).map { (token) throws(Failure) in
                    try info(ofLink: token, on: walk)
                }.filter { !isOver($0.link.expires) })
            guard !shared.grants.isEmpty || !shared.links.isEmpty else { continue }
            shared.info.trashed = walk.item.trashed
            rowCount += shared.grants.count + shared.links.count - 1
            answer.items.append(shared)
        }
        return answer
    }

    /// In the trash, shares still open an item that the owner hasn't put there, and its conflicted
    /// copies.
    private func sharesWork(on walk: AncestorWalk) throws(Failure) -> Bool {
        guard !walk.isInTree, !walk.isDoomed else { return walk.isInTree }
        return try drive.team != nil || walk.trashed?.user != drive.owner
            ? true : hasConflictedCopies(walk.number)
    }

    /// The highest item number that has grants or links.
    private func lastShared(before: UInt64?) throws(Failure) -> UInt64? {
        let start = before.map { (number) -> [UInt8] in
            var bytes: [UInt8] = []
            bytes.append(ordered: number)
            return bytes
        }
        var last: UInt64?
        for table in [DriveKeys.Table.grant, .linked] {
            try scan(keys.table(table), after: start?[...], descending: true) {
                (rest, _) throws(Failure) in
                var reader = KeyReader(rest)
                guard let number = reader.ordered() else {
                    throw damaged("a shared item", keys.table(table) + rest)
                }
                last = max(last ?? 0, number)
                return false
            }
        }
        return last
    }

    private func sharingGrants(on walk: AncestorWalk) throws(Failure) -> [GrantInfo] {
        var items: [GrantInfo] = []
        let prefix = keys.grants(on: walk.number)
        try scan(prefix) { (rest, value) throws(Failure) in
            let grant = try decode(GrantRow.self, value, at: prefix + rest)
            // A team's managers also see what is hidden from whom.
            guard grant.role != .denied || drive.team != nil, !isOver(grant.expires) else {
                return true
            }
            let role = try asked(as: Actor(only: grant.principal)) { () throws(Failure) in
                try grantedRight(on: walk)?.role
            }
            items.append(GrantInfo(item: walk.number, grant: grant, role: role))
            return items.count < limits.pageCountMax
        }
        return items
    }
}
