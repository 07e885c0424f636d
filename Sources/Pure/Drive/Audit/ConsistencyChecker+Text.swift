internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks that the log of text arrivals lists exactly the files whose entries say so.
    func auditTextArrivals() throws(Failure) {
        var count = 0
        try forEach(.entry) { (_, value, fullKey) throws(Failure) in
            let entry = try rows.decode(EntryRow.self, value, at: fullKey)
            guard let position = entry.textArrival else { return }
            count += 1
            if try rows.bytes(at: rows.keys.textArrival(position, entry.item)) == nil
                || position != entry.text?.extracted || position > rows.drive.textLast ?? 0
            {
                report("the arrival of the text of \(entry.item) is logged wrongly")
            }
        }
        try expect(count, rowsIn: .textArrival)
    }
}
