#pragma once
// This import comes first, so that system types always belong to the toolchain's Glibc module,
// regardless of the compilation order.
#pragma clang module import SwiftGlibc
#define FUSE_USE_VERSION 312
#include <fuse3/fuse_lowlevel.h>
#include <sys/ioctl.h>
#include <sys/mount.h>

// These calls are macros in some versions of libfuse, and so not visible to Swift.
static inline struct fuse_session *cairn_fuse_session(
    const char *options, const struct fuse_lowlevel_ops *operations, void *context) {
    char *words[] = {"cairn", "-o", (char *)options};
    struct fuse_args arguments = FUSE_ARGS_INIT(3, words);
    struct fuse_session *session =
        fuse_session_new(&arguments, operations, sizeof *operations, context);
    fuse_opt_free_args(&arguments);
    return session;
}

static inline int cairn_fuse_serve(struct fuse_session *session, unsigned thread_count_max) {
    struct fuse_loop_config *config = fuse_loop_cfg_create();
    if (!config) return -ENOMEM;
    fuse_loop_cfg_set_max_threads(config, thread_count_max);
    fuse_loop_cfg_set_idle_threads(config, 32);
    int result = fuse_session_loop_mt(session, config);
    fuse_loop_cfg_destroy(config);
    return result;
}

// The request that `cairn mount keep` sends to a mount. Mode 0 changes nothing. The answer is in the
// other fields.
struct cairn_keep {
    int32_t mode;
    int32_t is_disk_full;
    int64_t missing_count;
    int64_t missing_byte_count;
    int64_t failed_count;
    int64_t unsynced_count;
};
static const unsigned cairn_keep_command = _IOWR(0xCA, 0x35, struct cairn_keep);

static inline int cairn_send_keep(int file, struct cairn_keep *request) {
    return ioctl(file, cairn_keep_command, request);
}
