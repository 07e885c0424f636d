internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks that the log of text arrivals and the vectors match the entries.
    func auditTextArrivals() throws(Failure) {
        var (count, vectorsCount) = (0, 0)
        try forEach(.entry) { (_, value, fullKey) throws(Failure) in
            let entry = try rows.decode(EntryRow.self, value, at: fullKey)
            if let origin = entry.vectors {
                vectorsCount += 1
                if try rows.row(VectorsRow.self, at: rows.keys.vectors(entry.item))?.origin
                    != origin
                {
                    report("\(entry.item) has other vectors than its entry says")
                }
            }
            guard let position = entry.textArrival else { return }
            count += 1
            if try rows.bytes(at: rows.keys.textArrival(position, entry.item)) == nil
                || entry.vectors == nil && position != entry.text?.extracted
                || position > rows.drive.textLast ?? 0
            {
                report("the arrival of the text of \(entry.item) is logged wrongly")
            }
        }
        try expect(count, rowsIn: .textArrival)
        try expect(vectorsCount, rowsIn: .vectors)
    }
}
