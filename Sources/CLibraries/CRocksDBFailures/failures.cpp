#include "failures.h"

#include <rocksdb/status.h>

#include <cstring>

static thread_local uint64_t failure_count = 0;

uint64_t cairn_rocksdb_failure_count(void) { return failure_count; }

// RocksDB calls this function to copy the message of a failed status. The iterator of a table file
// keeps such a copy when a read fails, before the merging iterator can lose the status. The dynamic
// linker prefers the program's definition to the library's, which only lacks the counting.
std::unique_ptr<const char[]> rocksdb::Status::CopyState(const char *message) {
    failure_count += 1;
    const size_t size = std::strlen(message) + 1;
    char *copy = new char[size];
    std::memcpy(copy, message, size);
    return std::unique_ptr<const char[]>(copy);
}
