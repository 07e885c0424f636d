internal import KeyValue
package import Schema

// Legal holds. A hold belongs to a case, and covers the drive of one account or team.
//
// 1. Only auditors add, release and list holds.
// 2. An account counts its holds. While it has any, it can't be deleted, erased or purged.
// 3. The drive has a mark of its own. The gateway sets it before it answers, and
//    `AccountDriveReconciler` does if the gateway fails.
extension Transaction {
    func changeHold(_ change: ChangeHold) throws(Failure) -> ControlAnswer {
        let (name, number) = (try Names.checked(change.name), change.account)
        let before = try accountOrTeam(number)
        let key = ControlKeys.table(.hold) + Self.holdKey(name, number)
        var holds = before.holds ?? AccountHolds(count: 0, changed: 0)
        switch (change.action, try bytes(at: key) != nil) {
        case (.add, true): return ControlAnswer(number: number)
        case (.release, false), (.read, false): throw refusal(.noHold, number, name: name)
        case (.read, true): return try record(.holdRead, number, name: name)
        case (.add, false):
            guard holds.count < ControlLimits.holdCountMax else {
                throw refusal(.tooManyHolds, number, limit: UInt64(ControlLimits.holdCountMax))
            }
            try put(HoldRow(created: time, createdBy: actor), at: key)
            holds.count += 1
        case (.release, true):
            remove(key)
            holds.count -= min(holds.count, 1)
        }
        holds.changed = max(time, holds.changed + 1)
        var account = before
        account.holds = holds
        try replace(before, with: account, number)
        return try record(change.action == .add ? .holdAdded : .holdReleased, number, name: name)
    }

    func holds(_ query: HoldsQuery) throws(Failure) -> HoldsAnswer {
        let prefix = ControlKeys.table(.hold)
        let start = Self.holdKey(Names.lowercased(query.name), max(query.account, 1) - 1)
        let page = try page(of: prefix, after: start, countMax: query.countMax) {
            (key, value) throws(Failure) in
            let account = try Self.number(key.suffix(8))
            return HoldInfo(
                name: Self.text(key.dropLast(9)), account: account,
                row: try decode(HoldRow.self, value, at: prefix + key),
                accountName: try accountOrTeam(account).name)
        }
        return HoldsAnswer(holds: page.items, hasMore: page.hasMore)
    }

    private static func holdKey(_ name: String, _ account: UInt64) -> [UInt8] {
        Array(name.utf8) + [0] + [UInt8](fixed: account)
    }
}

extension ControlLimits {
    /// The number of cases that may hold one account.
    static let holdCountMax: UInt32 = 100
}

extension AccountRow {
    package var isOnHold: Bool { holds?.count ?? 0 > 0 }

    /// The mark that the account's drive should have.
    package var driveHold: DriveHold? {
        holds.map { DriveHold(isOnHold: isOnHold, changed: $0.changed) }
    }
}

extension ControlConsistencyChecker {
    func auditHolds() throws(Failure) {
        var counts: [UInt64: UInt32] = [:]
        try forEach(.hold) { (key, _: HoldRow) throws(Failure) in
            counts[try Transaction.number(key.suffix(8)), default: 0] += 1
        }
        try rows.forEach(in: .account) { (number, account: AccountRow) throws(Failure) in
            let count = counts.removeValue(forKey: number) ?? 0
            expect("holds of \(number)", account.holds?.count ?? 0, Int(count))
            expect(count == 0 || account.status != .deleted, "\(number) is on hold, but deleted")
        }
        expect(counts.isEmpty, "holds of accounts that don't exist")
    }
}
