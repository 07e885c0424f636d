internal import Reconcile
internal import World

/// The last applied change of a commit that the saved cursor doesn't cover yet.
///
/// A server that is rolled back refuses only the cursors that have seen what it lost. So the next
/// read of the feed must show the change, or else the server must still know the commit's key.
struct CommitReceipt: Equatable {
    var key: String
    var id: SyncID
    /// Zero for an item that went to the trash.
    var revision: UInt64
    var saved: WallTime

    init(key: String, id: SyncID, _ item: ServerItem?) {
        self.key = key
        self.id = item?.id ?? id
        (revision, saved) = (item?.revision ?? 0, item?.saved ?? .zero)
    }

    func isShown(by page: ChangePage) -> Bool {
        revision == 0
            ? page.gone.contains(id)
            : page.items.contains { $0.id == id && $0.revision == revision && $0.saved == saved }
    }
}

extension CommitReceipt: StateValue {
    init(from reader: inout StateReader) throws {
        key = try reader.take()
        id = try reader.take()
        revision = try reader.takeNumber()
        saved = try reader.take()
    }

    func write(to writer: inout StateWriter) {
        writer.put(key)
        writer.put(id)
        writer.put(number: revision)
        writer.put(saved)
    }
}

extension SyncEngine {
    /// Throws `rewound` if the server has lost a commit that the feed hasn't shown. A key that has
    /// expired looks the same, and the rejoin that follows deletes nothing.
    func confirm(_ unshown: [CommitReceipt], at cursor: String) async throws {
        for receipt in unshown where !isReadOnly {
            guard try await server.outcomes(ofCommit: receipt.key, cursor: cursor) == nil else {
                continue
            }
            throw ServerError(.rewound, "the server has lost a commit that it had answered")
        }
    }
}
