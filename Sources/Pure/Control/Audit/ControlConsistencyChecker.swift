package import KeyValue
internal import Schema

/// Walks all rows of the control group and reports every inconsistency. Needs a few reads per row,
/// and little memory besides the problems that it finds.
package final class ControlConsistencyChecker {
    /// The report is truncated after this many problems.
    private static let problemCountMax = 100
    /// Index tables: each has exactly one row per indexed item.
    private static let indexes: [ControlKeys.Table] = [
        .nodeName, .nodeKey, .certificate, .tokenHash, .tokenExpiry, .moving, .accountName,
        .accountEmail, .accountDomain, .groupName, .membership, .accountTokenHash,
        .accountTokenExpiry, .answered, .selfService, .accountIdentity, .logoutKey,
        .provisionedName,
    ]

    package private(set) var problems: [String] = []
    let rows: Transaction
    private var indexCounts: [ControlKeys.Table: Int] = [:]

    package static func problems(
        in state: some StoreReader, limits: ControlLimits = ControlLimits()
    ) throws(StoreError) -> [String] {
        do throws(Failure) {
            let rows = try Transaction(actor: 0, time: 0, limits, on: state)
            rows.hasBudget = false
            let auditor = ControlConsistencyChecker(rows)
            try auditor.audit()
            return auditor.problems
        } catch {
            return [try error.finding()]
        }
    }

    private init(_ rows: Transaction) {
        self.rows = rows
    }

    private func audit() throws(Failure) {
        try auditNodes()
        try auditTokens()
        try auditShards()
        try auditMoves()
        try auditRegions()
        try auditUsage()
        try auditHolds()
        try auditAccounts()
        try auditGroups()
        try auditTrail()
        try auditAlerts()
        try auditProvisioned()
        try forEach(.request) { (key, row: ControlRequestRow) throws(Failure) in
            try expect([Pair(key: ControlKeys.answered(row.time, key), value: [])])
        }
        try auditTables()
    }

    func report(_ problem: String) {
        guard problems.count < Self.problemCountMax else { return }
        problems.append(problem)
    }

    func expect(_ isSo: Bool, _ problem: @autoclosure () -> String) {
        if !isSo { report(problem()) }
    }

    func expect(_ what: String, _ counted: some BinaryInteger, _ found: Int) {
        expect(Int(counted) == found, "\(found) \(what), counted \(counted)")
    }

    /// Checks that these index rows exist. `auditTables` detects index rows that point to nothing.
    func expect(_ pairs: [Pair]) throws(Failure) {
        for pair in pairs {
            guard let table = ControlKeys.Table(rawValue: pair.key[0]) else { continue }
            indexCounts[table, default: 0] += 1
            let found = try rows.bytes(at: pair.key)
            expect(found == pair.value, "\(table) does not lead to \(pair.value): \(pair.key)")
        }
    }

    func forEach<Row: Message>(
        _ table: ControlKeys.Table,
        _ body: (_ key: ArraySlice<UInt8>, _ row: Row) throws(Failure) -> Void
    ) throws(Failure) {
        let prefix = rows.regional(ControlKeys.table(table))
        try rows.scan(prefix) { (key, value) throws(Failure) in
            try body(key, rows.decode(Row.self, value, at: prefix + key))
            return true
        }
    }

    func forEachNumbered<Row: Message>(
        _ table: ControlKeys.Table, below next: UInt64,
        _ body: (_ number: UInt64, _ row: Row) throws(Failure) -> Void
    ) throws(Failure) {
        try rows.forEach(in: table) { (number, row: Row) throws(Failure) in
            // The upper bits of an account's number name its region.
            let serial = table == .account ? number % (1 << RegionTable.accountShift) : number
            expect(serial < next, "\(table) \(number) was never given")
            try body(number, row)
        }
    }

    private func auditUsage() throws(Failure) {
        try forEach(.usage) { (key, _: UsageRow) throws(Failure) in
            expect(key.count == 16, "a usage row without a day and an account: \(key)")
        }
        try rows.forEach(in: .clusterUsage) { (day, row: ClusterUsageRow) throws(Failure) in
            expect(day == row.day, "the usage of day \(row.day) is stored under day \(day)")
        }
    }

    private func auditTrail() throws(Failure) {
        var first: UInt64?
        var count = 0
        var last: UInt64 = 0
        try forEachNumbered(.audit, below: rows.cluster.changeNext) {
            (sequence, row: AuditRow) throws(Failure) in
            let row = rows.corrected(row, sequence)
            expect(row.time >= last, "the trail goes back in time at \(sequence)")
            let mark = ControlKeys.selfService(sequence)
            if try rows.bytes(at: mark) != nil { try expect([Pair(key: mark, value: [])]) }
            first = first ?? sequence
            count += 1
            last = row.time
        }
        expect(
            first ?? rows.cluster.changeNext == rows.cluster.changeFirst,
            "the trail doesn't begin with \(rows.cluster.changeFirst)")
        expect("audit rows", rows.auditRowCount, count)
        expect(
            "self-service rows", rows.cluster.selfServiceCount ?? 0, indexCounts[.selfService] ?? 0)
        try forEach(.setting) { (key, row: SettingRow) throws(Failure) in
            let setting = SettingDefinition.named(Transaction.text(key))
            expect(setting?.admits(row.value) ?? true, "a setting out of bounds: \(key)")
        }
    }

    /// Checks that there are no orphaned rows and no unknown tables.
    private func auditTables() throws(Failure) {
        var counts: [ControlKeys.Table: Int] = [:]
        try rows.scan([]) { (key, _) throws(Failure) in
            guard let byte = key.first, let table = ControlKeys.Table(rawValue: byte) else {
                report("a row of no table: \(key)")
                return true
            }
            counts[table, default: 0] += 1
            return true
        }
        for table in Self.indexes {
            expect("rows in \(table)", indexCounts[table] ?? 0, counts[table] ?? 0)
        }
        expect("nodes", rows.cluster.nodeCount, counts[.node] ?? 0)
        expect("tokens", rows.cluster.tokenCount, counts[.token] ?? 0)
        expect("zones", rows.cluster.zoneCount, counts[.zone] ?? 0)
        expect("shards", rows.cluster.shardCount, counts[.shard] ?? 0)
        expect("accounts", rows.cluster.accountCount, counts[.account] ?? 0)
        expect("groups", rows.cluster.groupCount, counts[.group] ?? 0)
        expect("domains", rows.cluster.domainCount, counts[.domain] ?? 0)
        expect("requests", rows.cluster.requestCount ?? 0, counts[.request] ?? 0)
        let changes = rows.cluster.slotEpoch + 1 - rows.cluster.slotEpochFirst
        expect("changes of slots", changes, counts[.slotChange] ?? 0)
    }
}
