internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks the retained rows against their indexes and counters, and adds their content to the
    /// expected manifests and references.
    func auditRetained(_ manifests: inout UnorderedChecksum) throws(Failure) {
        let retention = rows.drive.retention
        var (count, byteCount, replaced) = (0, 0 as UInt64, 0 as UInt64)
        var retainedCounts = UnorderedChecksum()
        try forEach(.retained) { (key, value, fullKey) throws(Failure) in
            let row = try rows.decode(RetainedRow.self, value, at: fullKey)
            count += 1
            byteCount &+= row.byteCount
            if row.isReplacedSave == true { replaced &+= row.byteCount }
            if try rows.bytes(at: rows.keys.retainedOrder(row)) != Array(key.remainder())
                || row.deleted < retention?.oldest ?? .max
            {
                report("a retained row that no sweep will find in time: \(fullKey)")
            }
            if let number = row.item?.entry.item, try rows.item(number) != nil {
                report("\(number) is both live and retained")
            }
            if let chunks = row.chunks { expectReferences(to: chunks, from: fullKey) }
            for manifest in row.manifests {
                manifests.add(manifest)
                retainedCounts.add(manifest)
            }
        }
        try expect(count, rowsIn: .retainedOrder)
        if byteCount != retention?.byteCount ?? 0 { report("retained bytes are miscounted") }
        if replaced != rows.replacedSaveByteCount { report("replaced saves are miscounted") }
        guard retention != nil else { return }
        if count > 0, !rows.isOnHold, rows.drive.sweepDue == nil {
            report("retained rows never expire")
        }
        try forEach(.manifest) { (key, value, fullKey) throws(Failure) in
            let count = try rows.decode(ManifestRow.self, value, at: fullKey).retainedCount
            retainedCounts.add(key.ordered() ?? 0, times: 0 &- (count ?? 0))
        }
        if retainedCounts != UnorderedChecksum() { report("manifests miscount retained versions") }
        try forEach(.retainedChild) { (key, _, fullKey) throws(Failure) in
            guard let parent = key.ordered(), let child = key.ordered(),
                try rows.item(child) == nil, try rows.itemOrRetained(child)?.item.parent == parent
            else { return report("a retained child that doesn't exist: \(fullKey)") }
        }
    }
}
