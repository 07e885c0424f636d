internal import Names
package import Reconcile

extension SyncStateStore {
    /// The saved record of the local item at `path`. This only reads, so an engine may be running.
    package func record(at path: String, below root: SyncID) throws -> SyncRecord? {
        var trees = SyncTrees(root: root)
        try forEach(in: .items) { key, value in
            guard let record = try? SyncRecord(decoding: [UInt8](row: value)) else { return }
            trees.load(record, as: SyncID(key: [UInt8](row: key)))
        }
        let id = path.utf8.split(separator: UInt8(ascii: "/")).reduce(root as SyncID?) {
            parent, name in
            let name = Names.normalized(String(decoding: name, as: UTF8.self))
            return parent.flatMap { trees.child(named: name, in: $0, on: .local) }
        }
        return id.map { trees[$0] }
    }
}
