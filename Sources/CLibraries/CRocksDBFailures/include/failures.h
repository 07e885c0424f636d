#pragma once
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/// A number that grows whenever RocksDB handles a failure on this thread, even one that it then
/// forgets or recovers from. It stays 0 if RocksDB was linked so that its calls can't be replaced.
uint64_t cairn_rocksdb_failure_count(void);

#ifdef __cplusplus
}
#endif
