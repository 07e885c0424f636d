internal import KeyValue
internal import Schema

// Queries read versions, manifests and the bytes of small files through `AncestorCache`. Commands
// don't, because they mostly read such rows to remove them.
extension Transaction {
    /// Like `row(_:at:)`, and counts the same against the read budget.
    func contentRow<Row: Message>(
        _ type: Row.Type = Row.self, at key: [UInt8]
    ) throws(Failure) -> Row? {
        guard let bytes = try contentBytes(at: key) else { return nil }
        return try decode(type, bytes, at: key)
    }

    /// Like `bytes(at:)`, and counts the same against the read budget.
    func contentBytes(at key: [UInt8]) throws(Failure) -> [UInt8]? {
        guard queryWorkMax != nil, changes.isEmpty, let ancestors else { return try bytes(at: key) }
        if let known = ancestors.content(at: key) {
            try countRead()
            return known
        }
        let bytes = try bytes(at: key)
        if let bytes { ancestors.put(content: bytes, at: key) }
        return bytes
    }
}
