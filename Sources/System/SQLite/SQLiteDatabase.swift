internal import CSQLite

/// A connection to a SQLite database with a write-ahead log (WAL). It has one user at a time.
///
/// 1. Every commit survives a kill.
/// 2. A power cut may undo the commits since the last durable one, from the newest backwards.
@safe package final class SQLiteDatabase {
    private let handle: OpaquePointer
    /// Prepared statements by their SQL. A statement is taken out while it runs, so that a query
    /// may run inside itself.
    private var statements: [String: Statement] = [:]
    private var isDurable = false
    /// The connection uses it until it is closed.
    private let vfs: (any SQLiteVFS)?

    /// Opens the database, and creates it if it is missing.
    package init(path: String, vfs: (any SQLiteVFS)? = nil) throws(SQLiteError) {
        var opened: OpaquePointer?
        let flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX
        let code = unsafe sqlite3_open_v2(path, &opened, flags, vfs?.name)
        guard code == SQLITE_OK, let handle = unsafe opened else {
            defer { unsafe sqlite3_close_v2(opened) }
            throw unsafe SQLiteError(code, of: opened)
        }
        unsafe self.handle = handle
        self.vfs = vfs
        if let vfs { try check(unsafe vfs.configure(handle)) }
        // Another process may hold a lock briefly, while it recovers or closes the log.
        unsafe sqlite3_busy_timeout(handle, 10_000)
        // The size limit shrinks the log again after a large transaction.
        try execute(
            "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; "
                + "PRAGMA journal_size_limit = \(16 << 20)")
    }

    deinit {
        statements = [:]
        unsafe sqlite3_close_v2(handle)
    }

    /// Runs one or more statements without parameters, such as a schema.
    package func execute(_ sql: String) throws(SQLiteError) {
        try check(unsafe sqlite3_exec(handle, sql, nil, nil, nil))
    }

    /// Runs one statement with a value for each `?`, and passes each row of its result to `body`.
    /// The statement is prepared once and kept, so `sql` must not contain data.
    package func run(
        _ sql: String, _ values: [SQLiteValue] = [],
        row body: (borrowing SQLiteRow) -> Void = { _ in }
    ) throws(SQLiteError) {
        let statement: Statement
        if let kept = statements.removeValue(forKey: sql) {
            statement = kept
        } else {
            statement = try prepare(sql)
        }
        let native = unsafe statement.native
        defer {
            unsafe sqlite3_reset(native)
            unsafe sqlite3_clear_bindings(native)
            statements[sql] = statement
        }
        for (index, value) in values.enumerated() {
            try check(statement.bind(value, at: Int32(index + 1)))
        }
        while true {
            let code = unsafe sqlite3_step(native)
            guard code == SQLITE_ROW else {
                return try check(code == SQLITE_DONE ? SQLITE_OK : code)
            }
            body(unsafe SQLiteRow(native))
        }
    }

    /// Applies all changes of `body` or none. Transactions don't nest.
    package func transaction(
        isDurable: Bool, _ body: () throws(SQLiteError) -> Void
    ) throws(SQLiteError) {
        if isDurable != self.isDurable {
            try execute("PRAGMA synchronous = \(isDurable ? "FULL" : "NORMAL")")
            self.isDurable = isDurable
        }
        try run("BEGIN IMMEDIATE")
        do {
            try body()
            if isDurable { try touchHeader() }
            try run("COMMIT")
        } catch {
            // After some errors, such as a full disk, SQLite has already rolled back.
            if unsafe sqlite3_get_autocommit(handle) == 0 { try? run("ROLLBACK") }
            throw error
        }
    }

    /// Rewrites the first page. SQLite doesn't sync a commit that changes no page, which would
    /// leave the commits before it at risk (2).
    private func touchHeader() throws(SQLiteError) {
        var version: Int64 = 0
        try run("PRAGMA user_version") { version = $0.integer(0) }
        try execute("PRAGMA user_version = \(version)")
    }

    private func prepare(_ sql: String) throws(SQLiteError) -> Statement {
        var native: OpaquePointer?
        let flags = UInt32(SQLITE_PREPARE_PERSISTENT)
        try check(unsafe sqlite3_prepare_v3(handle, sql, -1, flags, &native, nil))
        guard let native = unsafe native else { preconditionFailure("the SQL is empty") }
        return unsafe Statement(native)
    }

    private func check(_ code: Int32) throws(SQLiteError) {
        guard code == SQLITE_OK else { throw unsafe SQLiteError(code, of: handle) }
    }
}

/// A virtual file system (VFS) that is registered with SQLite, and replaces its file operations.
package protocol SQLiteVFS: AnyObject {
    var name: String { get }
    /// Prepares a new connection before it reads anything, and returns SQLite's result code.
    func configure(_ connection: OpaquePointer) -> Int32
}

@safe private final class Statement {
    let native: OpaquePointer

    init(_ native: OpaquePointer) { unsafe self.native = native }

    deinit { unsafe sqlite3_finalize(native) }

    func bind(_ value: SQLiteValue, at index: Int32) -> Int32 {
        switch value {
        case .null: unsafe sqlite3_bind_null(native, index)
        case .integer(let number): unsafe sqlite3_bind_int64(native, index, number)
        case .text(let text): unsafe bind_text_copy(native, index, text, text.utf8.count)
        case .blob(let bytes): unsafe bind_blob_copy(native, index, bytes, bytes.count)
        }
    }
}

package enum SQLiteValue: Hashable, Sendable {
    case null
    case integer(Int64)
    case text(String)
    case blob([UInt8])
}

/// The current row of a result. Columns count from 0. NULL reads as zero or as empty.
@safe package struct SQLiteRow: ~Copyable {
    private let native: OpaquePointer

    fileprivate init(_ native: OpaquePointer) { unsafe self.native = native }

    package func isNull(_ column: Int32) -> Bool {
        unsafe sqlite3_column_type(native, column) == SQLITE_NULL
    }

    package func integer(_ column: Int32) -> Int64 { unsafe sqlite3_column_int64(native, column) }

    package func text(_ column: Int32) -> String { String(decoding: blob(column), as: UTF8.self) }

    package func blob(_ column: Int32) -> [UInt8] { unsafe Array(buffer(column)) }

    /// Passes a column's bytes to `body` without copying them.
    package func withBytes<Result>(_ column: Int32, _ body: (RawSpan) -> Result) -> Result {
        let bytes = unsafe buffer(column)
        return body(unsafe bytes.bytes)
    }

    private func buffer(_ column: Int32) -> UnsafeRawBufferPointer {
        let start = unsafe sqlite3_column_blob(native, column)
        let count = unsafe start == nil ? 0 : sqlite3_column_bytes(native, column)
        return unsafe UnsafeRawBufferPointer(start: start, count: Int(count))
    }
}

package struct SQLiteError: Error, Sendable, CustomStringConvertible {
    package enum Kind: Sendable {
        /// The file is corrupt, or isn't a database.
        case damaged
        case noSpace, other
    }

    package let kind: Kind
    package let description: String

    fileprivate init(_ code: Int32, of handle: OpaquePointer?) {
        kind =
            switch code & 0xff {
            case SQLITE_CORRUPT, SQLITE_NOTADB: .damaged
            case SQLITE_FULL: .noSpace
            default: .other
            }
        unsafe description = String(cString: sqlite3_errmsg(handle))
    }
}
