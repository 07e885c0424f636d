internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks that the quarantine lists exactly the infected versions, and that entries repeat the
    /// verdicts on their current versions.
    func auditScan() throws(Failure) {
        var count = 0
        try forEach(.version) { (key, value, fullKey) throws(Failure) in
            let version = try rows.decode(VersionRow.self, value, at: fullKey)
            guard let file = key.ordered(), let number = key.ordered(),
                let item = try rows.item(file)
            else { return }
            let entry = try rows.entry(of: file, item)
            if number == entry.version, entry.scan != version.scan?.state {
                report("the entry of \(file) has another verdict than its version")
            }
            guard version.isInfected else { return }
            count += 1
            if try rows.bytes(at: rows.keys.quarantined(file, number)) == nil {
                report("version \(number) of \(file) is infected, and not in the quarantine")
            }
        }
        try expect(count, rowsIn: .quarantined)
        if rows.drive.infectedCount ?? 0 != count { report("infected versions are miscounted") }
    }
}
