#pragma once
#include <sqlite3.h>

// `SQLITE_TRANSIENT`, which makes SQLite copy the bytes, is a macro that Swift can't see. An empty
// value may have no address, which SQLite would take for NULL.
static inline int bind_blob_copy(sqlite3_stmt *statement, int index, const void *bytes, long count) {
    return sqlite3_bind_blob64(statement, index, count ? bytes : "", count, SQLITE_TRANSIENT);
}

static inline int bind_text_copy(sqlite3_stmt *statement, int index, const char *text, long count) {
    return sqlite3_bind_text64(statement, index, text, count, SQLITE_TRANSIENT, SQLITE_UTF8);
}
