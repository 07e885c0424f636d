internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    func auditFees() throws(Failure) {
        var sum: UInt64 = 0
        func add<Row: Message>(_ table: DriveKeys.Table, _ fee: (Row) -> UInt64?) throws(Failure) {
            try forEach(table) { (_, value, key) throws(Failure) in
                sum += fee(try rows.decode(Row.self, value, at: key)) ?? 0
            }
        }
        try add(.version) { (row: VersionRow) in row.fee }
        try add(.comment) { (row: CommentRow) in row.fee }
        try add(.details) { (row: DetailsRow) in row.fee }
        try add(.editing) { (row: EditingRow) in row.fee }
        try add(.link) { (row: LinkRow) in row.fee }
        try add(.manifest) { (row: ManifestRow) in row.upload?.multipart?.fee }
        try forEach(.expiring) { (_, _, key) throws(Failure) in
            sum += rows.chunkFee(count: try rows.declaredCount(at: key))
        }
        if sum != rows.drive.fees ?? 0 {
            report("rows have fees of \(sum) bytes, counted \(rows.drive.fees ?? 0)")
        }
    }

    /// Checks that each version's quota discount equals the bytes that it shares with earlier
    /// versions.
    func auditSharedBytes() throws(Failure) {
        try forEach(.entry) { (_, value, key) throws(Failure) in
            let entry = try rows.decode(EntryRow.self, value, at: key)
            guard entry.version != nil, try !isDoomed(entry.item) else { return }
            let prefix = rows.keys.versions(of: entry.item)
            var versions: [VersionRow] = []
            try rows.scan(prefix) { (rest, value) throws(Failure) in
                versions.append(try rows.decode(VersionRow.self, value, at: prefix + rest))
                return true
            }
            for (version, shared) in zip(versions, try rows.sharedByteCounts(of: versions)) {
                let stated = version.byteCountShared ?? 0
                if stated != shared {
                    report("a version of \(entry.item) shares \(shared) bytes, not \(stated)")
                }
            }
        }
    }
}
