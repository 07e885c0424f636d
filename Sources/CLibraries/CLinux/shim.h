// Linux APIs that the toolchain's Glibc module omits.
#pragma once
// This import comes first, so that system types always belong to the toolchain's Glibc module,
// regardless of the compilation order.
#pragma clang module import SwiftGlibc
#include <fcntl.h>
#include <linux/falloc.h>
#include <sys/eventfd.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/statvfs.h>
#include <sys/timerfd.h>
#include <sys/uio.h>

// `prctl` and `openat` are variadic, and so not visible to Swift. The kernel truncates a thread
// name to 15 bytes.
static inline void name_this_thread(const char *name) {
    prctl(PR_SET_NAME, name, 0, 0, 0);
}

static inline int make_alarm(void) {
    return timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);
}

// Makes the descriptor readable at a time of CLOCK_MONOTONIC, which must not be zero.
static inline int set_alarm(int alarm, uint64_t nanoseconds) {
    struct itimerspec time = {{0, 0}, {nanoseconds / 1000000000, nanoseconds % 1000000000}};
    return timerfd_settime(alarm, TFD_TIMER_ABSTIME, &time, 0);
}

static inline int open_at(int folder, const char *path, int flags, mode_t mode) {
    return openat(folder, path, flags, mode);
}

// The system declares these only under _GNU_SOURCE, which would make its types differ from those in
// the Glibc module.
enum { open_direct = __O_DIRECT };
extern int fallocate(int file, int mode, off_t offset, off_t length);
extern int accept4(int listener, struct sockaddr *address, socklen_t *length, int flags);
