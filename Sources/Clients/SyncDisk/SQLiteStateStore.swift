internal import Glibc
internal import SQLite
package import Sync
internal import Synchronization

/// The sync engine's state in a SQLite file.
///
/// The file is opened on first use, so that the engine learns of damage and can call `reset`.
package final class SQLiteStateStore: SyncStateStore {
    private let path: String
    /// Idle connections. A call takes one, so the visitor of `forEach` may call the store too.
    private let connections = Mutex<[Connection]>([])

    /// `@unchecked Sendable`: a connection is either idle or used by one call.
    private struct Connection: @unchecked Sendable {
        let database: SQLiteDatabase
    }

    package init(path: String) { self.path = path }

    package func value(for key: [UInt8], in table: StateTable) throws(StateError) -> [UInt8]? {
        var value: [UInt8]?
        try use { database throws(SQLiteError) in
            try database.run("SELECT value FROM \(table.rawValue) WHERE key = ?", [.blob(key)]) {
                value = $0.blob(0)
            }
        }
        return value
    }

    package func forEach(
        in table: StateTable, _ body: (_ key: RawSpan, _ value: RawSpan) -> Void
    ) throws(StateError) {
        try use { database throws(SQLiteError) in
            try database.run("SELECT key, value FROM \(table.rawValue) ORDER BY key") { row in
                let key = row.blob(0)
                row.withBytes(1) { value in body(unsafe key.span.bytes, value) }
            }
        }
    }

    package func commit(_ writes: [StateWrite], isDurable: Bool) throws(StateError) {
        try use { database throws(SQLiteError) in
            try database.transaction(isDurable: isDurable) { () throws(SQLiteError) in
                for write in writes {
                    let sql = Self.statements[write.table]!
                    if let value = write.value {
                        try database.run(sql.replace, [.blob(write.key), .blob(value)])
                    } else {
                        try database.run(sql.delete, [.blob(write.key)])
                    }
                }
            }
        }
    }

    private static let statements = Dictionary(
        uniqueKeysWithValues: StateTable.allCases.map { table in
            let replace = "REPLACE INTO \(table.rawValue) VALUES (?, ?)"
            return (
                table, (replace: replace, delete: "DELETE FROM \(table.rawValue) WHERE key = ?")
            )
        })

    package func reset() throws(StateError) {
        connections.withLock { $0 = [] }
        // The database goes first. Without its log it would be an older state that looks valid,
        // whereas SQLite discards a log that has no database.
        for suffix in ["", "-wal", "-shm"] {
            guard unsafe unlink(path + suffix) == 0 || errno == ENOENT else {
                let reason = unsafe String(cString: strerror(errno))
                throw StateError(isDamaged: false, "cannot remove \(path + suffix): \(reason)")
            }
        }
        // SQLite also syncs the folder when it first syncs a new log.
        try commit([], isDurable: true)
    }

    private func use(_ body: (SQLiteDatabase) throws(SQLiteError) -> Void) throws(StateError) {
        do throws(SQLiteError) {
            var connection = connections.withLock { $0.popLast() }
            if connection == nil { connection = try open() }
            guard let connection else { return }
            defer { connections.withLock { $0.append(connection) } }
            try body(connection.database)
        } catch {
            throw StateError(isDamaged: error.kind == .damaged, "\(path): \(error)")
        }
    }

    private func open() throws(SQLiteError) -> Connection {
        let database = try SQLiteDatabase(path: path)
        for table in StateTable.allCases {
            try database.execute(
                "CREATE TABLE IF NOT EXISTS \(table.rawValue) "
                    + "(key BLOB PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID")
        }
        return Connection(database: database)
    }
}
