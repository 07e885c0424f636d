internal import CSQLite

/// Adds the SQL function `occurrences(TABLE)`, which counts the query's first phrase in the current
/// row of an FTS5 table, up to 255. Returns SQLite's result code.
func registerOccurrences(with connection: OpaquePointer) -> Int32 {
    guard let api = unsafe fts5API(of: connection) else { return SQLITE_ERROR }
    return unsafe api.pointee.xCreateFunction(
        api, "occurrences", nil,
        { api, row, result, _, _ in
            guard let api = unsafe api else { return }
            var iterator = unsafe Fts5PhraseIter()
            var (column, offset, count): (Int32, Int32, Int32) = (0, 0, 0)
            let code = unsafe api.pointee.xPhraseFirst(row, 0, &iterator, &column, &offset)
            guard code == SQLITE_OK else { return unsafe sqlite3_result_error_code(result, code) }
            while column >= 0, count < UInt8.max {
                count += 1
                unsafe api.pointee.xPhraseNext(row, &iterator, &column, &offset)
            }
            unsafe sqlite3_result_int(result, count)
        }, nil)
}

/// FTS5 hands out its interface by writing to a pointer that is bound to a statement.
private func fts5API(of connection: OpaquePointer) -> UnsafeMutablePointer<fts5_api>? {
    var statement: OpaquePointer?
    guard unsafe sqlite3_prepare_v2(connection, "SELECT fts5(?)", -1, &statement, nil) == SQLITE_OK
    else { return nil }
    var api: UnsafeMutablePointer<fts5_api>?
    unsafe withUnsafeMutablePointer(to: &api) { target in
        unsafe "fts5_api_ptr".withCString { type in
            unsafe sqlite3_bind_pointer(statement, 1, target, type, nil)
            unsafe sqlite3_step(statement)
            unsafe sqlite3_finalize(statement)
        }
    }
    return unsafe api
}
