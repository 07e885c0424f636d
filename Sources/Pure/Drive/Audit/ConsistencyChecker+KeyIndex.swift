internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks that each row of the key index has its child, and that each child up to its folder's
    /// cursor has a row.
    func auditKeyIndex() throws(Failure) {
        try forEach(.keyIndex) { (key, _, fullKey) throws(Failure) in
            guard let parent = key.ordered(), let item = try rows.item(parent),
                try rows.entry(of: parent, item).folder?.hasKeyIndex == true
            else { return report("a key index row of no indexed folder: \(fullKey)") }
            let name = Transaction.name(inKeyIndexRow: key.remainder())
            let child = try rows.child(of: parent, named: name).map { KeyedChild(name, $0) }
            if child.map({ rows.keyIndexRow(of: $0, in: parent) }) != fullKey {
                report("a key index row without its entry: \(fullKey)")
            }
        }
        try forEach(.entry) { (_, value, fullKey) throws(Failure) in
            let entry = try rows.decode(EntryRow.self, value, at: fullKey)
            guard let shape = entry.folder, shape.hasKeyIndex == true else { return }
            try auditKeyIndex(of: entry.item, upTo: shape.keyIndexCursor)
        }
    }

    private func auditKeyIndex(of folder: UInt64, upTo cursor: [UInt8]?) throws(Failure) {
        let prefix = rows.keys.entries(of: folder)
        try rows.scan(prefix) { (rest, value) throws(Failure) in
            guard cursor?.lexicographicallyPrecedes(rest) != true else { return false }
            let entry = try rows.decode(EntryRow.self, value, at: prefix + rest)
            let child = try rows.keyed(NameKey(stored: rest), entry, in: folder)
            if try rows.bytes(at: rows.keyIndexRow(of: child, in: folder)) == nil {
                report("\(entry.item) is missing from the key index of \(folder)")
            }
            return true
        }
    }
}
