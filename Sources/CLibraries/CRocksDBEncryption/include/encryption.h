#pragma once
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

enum { cairn_rocksdb_header_size = 4096, cairn_rocksdb_key_size = 32 };

typedef enum {
    cairn_rocksdb_header_valid,
    cairn_rocksdb_header_damaged,
    /// The file is intact, but not encrypted under a key that the caller has.
    cairn_rocksdb_header_foreign,
} cairn_rocksdb_header_state;

/// The caller knows the format of headers and derives the keys of files. Any thread may call it.
typedef struct {
    void *context;
    /// Fills in the header and the key of a new file.
    void (*make_header)(void *context, uint8_t *header, uint8_t *key);
    /// Fills in the key of an existing file.
    cairn_rocksdb_header_state (*read_header)(void *context, const uint8_t *header, uint8_t *key);
} cairn_rocksdb_keys;

/// A RocksDB `Env` that stores each file as a header and the content under AES-256-CTR.
typedef struct cairn_rocksdb_env cairn_rocksdb_env;

cairn_rocksdb_env *cairn_rocksdb_env_create(cairn_rocksdb_keys keys);
/// Every database and table writer that uses the `Env` must be closed first.
void cairn_rocksdb_env_destroy(cairn_rocksdb_env *env);

struct rocksdb_options_t;
void cairn_rocksdb_options_set_env(struct rocksdb_options_t *options, cairn_rocksdb_env *env);

#ifdef __cplusplus
}
#endif
