internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks the stored counts of grants, and that each link has both its own row and its row in
    /// the index by item.
    func auditAccess() throws(Failure) {
        var counted: UInt64 = 0
        var linkCount = 0
        var copies: [UInt64: [UInt64]] = [:]
        try forEach(.item) { (key, value, fullKey) throws(Failure) in
            let item = try rows.decode(ItemRow.self, value, at: fullKey)
            guard let number = key.ordered() else { return }
            if let original = item.accessOf { copies[original, default: []].append(number) }
            let count = try countGrants(on: number)
            counted += UInt64(count)
            if count != item.grantCount ?? 0 {
                report("\(number) has \(count) grants, counted \(item.grantCount ?? 0)")
            }
            for token in try rows.linkTokens(of: number) {
                linkCount += 1
                let link: LinkRow? = try rows.row(at: rows.keys.link(token))
                if link?.item != number { report("\(number) has no link \(token)") }
            }
        }
        for (original, numbers) in copies {
            if try rows.conflictedCopies(of: original, countMax: .max) != numbers {
                report("\(original) has the conflicted copies \(numbers), indexed otherwise")
            }
            if try rows.item(original) == nil { counted += UInt64(try countGrants(on: original)) }
        }
        var copiedCount = 0
        try forEach(.copied) { (_, _, _) throws(Failure) in copiedCount += 1 }
        if copiedCount != copies.values.joined().count {
            report("copies are indexed that aren't there")
        }
        var grantCount: UInt64 = 0
        var indexRowCount = 0
        try forEach(.grant) { (key, value, fullKey) throws(Failure) in
            grantCount += 1
            let grant = try rows.decode(GrantRow.self, value, at: fullKey)
            guard let number = key.ordered() else { return }
            for row in rows.keys.indexRows(of: grant, on: number) {
                indexRowCount += 1
                if try rows.bytes(at: row) == nil { report("a grant on \(number) isn't indexed") }
            }
        }
        for table in [DriveKeys.Table.grantee, .grantEnd] {
            try forEach(table) { (_, _, _) throws(Failure) in indexRowCount -= 1 }
        }
        if indexRowCount < 0 { report("grants are indexed that aren't there") }
        if grantCount != counted || grantCount != rows.drive.grantCount ?? 0 {
            report("\(grantCount) grants, \(counted) of them on items")
        }
        try forEach(.link) { (_, _, _) throws(Failure) in linkCount -= 1 }
        if linkCount != 0 { report("\(-linkCount) links of no item") }
        try auditManagers()
    }

    /// Checks that a team drive's row lists exactly the owners of its root.
    private func auditManagers() throws(Failure) {
        guard let team = rows.drive.team, rows.drive.deleted == nil else { return }
        let all = try rows.liveGrants(on: WellKnownItem.root)
        let granted =
            all
            .filter { $0.role == .owner && $0.expires == nil && $0.givesAccess }.compactMap(
                \.principal.number)
        if !all.contains(where: { $0.role == .owner })
            || granted.sorted() != team.managers.map(\.user).sorted()
        {
            report("the managers are \(granted), listed \(team.managers)")
        }
    }

    private func countGrants(on number: UInt64) throws(Failure) -> UInt32 {
        var count: UInt32 = 0
        let prefix = rows.keys.grants(on: number)
        try rows.scan(prefix) { (rest, value) throws(Failure) in
            let grant = try rows.decode(GrantRow.self, value, at: prefix + rest)
            if grant.principal.keyBytes != Array(rest) { report("a grant of another: \(rest)") }
            count += 1
            return true
        }
        return count
    }

    /// Checks the outbox of sharing messages to other drives: the last pending message to each
    /// drive must have the latest sequence number.
    func auditOutbox() throws(Failure) {
        var count: UInt64 = 0
        let prefix = rows.keys.deliveries
        var expected: (target: UInt64, sequence: UInt64)?
        try rows.scan(prefix) { (rest, value) throws(Failure) in
            count += 1
            _ = try rows.decode(DeliveryRow.self, value, at: prefix + rest)
            var reader = KeyReader(rest)
            guard let target = reader.fixed(), let sequence = reader.ordered() else {
                report("a delivery to nobody: \(rest)")
                return true
            }
            if let expected, expected.target == target, expected.sequence != sequence {
                report("delivery \(expected.sequence) to \(target) is left out")
            }
            expected = (target, sequence + 1)
            return true
        }
        if count != rows.drive.deliveryCount ?? 0 { report("\(count) deliveries wait") }
        var sharedCount: UInt64 = 0
        try forEach(.shared) { (_, _, _) throws(Failure) in sharedCount += 1 }
        if sharedCount != rows.drive.sharedCount ?? 0 { report("\(sharedCount) shared items") }
        if try !rows.early().isEmpty { report("is made, and does not know what was shared before") }
    }

    /// A drive that isn't created yet has only rows about items that were shared with it.
    func auditUncreated() throws(Failure) {
        for table in DriveKeys.Table.allCases where table != .incoming && table != .early {
            try forEach(table) { (_, _, key) throws(Failure) in
                report("not made, and has a row at \(key)")
            }
        }
        let early = try rows.early()
        if early.count > rows.limits.earlyCountMax
            || !early.allSatisfy({ $0.delivery.shared != nil || $0.delivery.notice != nil })
        {
            report("not made, and told \(early)")
        }
    }
}
