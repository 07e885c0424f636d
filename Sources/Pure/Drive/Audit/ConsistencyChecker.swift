package import KeyValue
internal import Schema

/// Walks all rows of a shard and reports every inconsistency. Needs a few reads per row, and little
/// memory besides the problems that it finds.
package final class ConsistencyChecker {
    package private(set) var problems: [String] = []
    /// The report is truncated after this many problems.
    private static let problemCountMax = 100

    /// A checksum of the chunk reference rows that should exist.
    var references = UnorderedChecksum()
    let rows: Transaction
    let drive: UInt64

    /// The problems in all drives of the shard.
    package static func problems(
        in state: some StoreReader, limits: Limits = Limits()
    ) throws(StoreError) -> [String] {
        var references = try references(in: state)
        var (slots, problems) = try slots(in: state)
        problems += try sweepProblems(in: state)
        problems += try jobIndexProblems(in: state)
        for drive in try drives(in: state) {
            do throws(Failure) {
                let slot = slots[HashSlots.slot(of: drive)]
                if slot == nil || slot?.state == .moved {
                    problems.append("drive \(drive) has rows here, and its slot is elsewhere")
                }
                // While a slot moves between shards, this shard may have only some of a drive's
                // rows.
                if slot?.state == .importing || slot?.state == .clearing {
                    references[drive] = nil
                    continue
                }
                let rows = try Transaction(
                    drive: drive, actor: Actor(user: 0), time: 0, limits, on: state, nil,
                    even: [.notServed, .unmade, .deleted])
                let auditor = ConsistencyChecker(rows, drive: drive)
                try auditor.audit()
                problems += auditor.problems
                if references.removeValue(forKey: drive) ?? UnorderedChecksum()
                    != auditor.references
                {
                    problems.append("drive \(drive): references to chunks are wrong")
                }
            } catch {
                problems.append("drive \(drive): \(try error.finding())")
            }
        }
        for drive in references.keys.sorted() {
            problems.append("drive \(drive) refers to chunks, but is not there")
        }
        return problems
    }

    /// Ids of all drives that have any row.
    package static func drives(in state: some StoreReader) throws(StoreError) -> [UInt64] {
        var drives: [UInt64] = []
        var lower: [UInt8]? = [DriveKeys.space]
        while let start = lower {
            lower = nil
            try state.scan(KeyRange(from: start, to: [DriveKeys.space + 1])) { key, _ in
                var reader = KeyReader([UInt8](copying: key)[1...])
                if let drive = reader.fixed() {
                    drives.append(drive)
                    lower = DriveKeys(drive: drive).all.upper
                }
                return false
            }
        }
        return drives
    }

    func report(_ problem: String) {
        guard problems.count < Self.problemCountMax else { return }
        problems.append("drive \(drive): \(problem)")
    }

    private init(_ rows: Transaction, drive: UInt64) {
        rows.hasBudget = false
        self.rows = rows
        self.drive = drive
    }

    private func audit() throws(Failure) {
        guard rows.drive.isCreated else { return try auditUncreated() }
        // The last sweeps of a deleted drive remove its rows in key order, beginning with the root.
        // The caller still checks that no chunk is referenced.
        if rows.drive.deleted != nil, try rows.item(WellKnownItem.root) == nil { return }
        try auditTree()
        try auditDetails()
        try auditFeed()
        try auditRewinds()
        try auditContent()
        try auditAccess()
        try auditLocks()
        try auditEditing()
        try auditScan()
        try auditJobs()
        try auditSearch()
        try auditForwards()
        try auditOutbox()
    }

    /// Calls `body` for each row of a table, with the key's parts after the table, and the value.
    func forEach(
        _ table: DriveKeys.Table,
        _ body: (inout KeyReader, _ value: [UInt8], _ key: [UInt8]) throws(Failure) -> Void
    ) throws(Failure) {
        let prefix = rows.keys.table(table)
        try rows.scan(prefix) { (rest, value) throws(Failure) in
            var reader = KeyReader(rest)
            try body(&reader, value, prefix + rest)
            return true
        }
    }
}
