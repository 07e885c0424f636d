// The system calls for files that Glibc lacks, or declares only under _GNU_SOURCE.
#pragma once
// This import comes first, so that system types always belong to the toolchain's Glibc module.
#pragma clang module import SwiftGlibc
#include <linux/openat2.h>
#include <linux/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <sys/utsname.h>
#include <sys/xattr.h>

enum { open_path_only = __O_PATH, rename_no_replace = 1, rename_exchange = 2 };

// Opens a path below `folder` that passes through no symbolic link and no mount point.
static inline int open_beneath(int folder, const char *path, int flags) {
    struct open_how how = {
        .flags = flags, .resolve = RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_XDEV};
    return syscall(SYS_openat2, folder, path, &how, sizeof how);
}

// The status of a name in `folder`, or of `folder` itself if the name is empty.
static inline int status_at(int folder, const char *name, struct statx *status) {
    int flags = AT_SYMLINK_NOFOLLOW | 0x800 /* AT_NO_AUTOMOUNT */ | 0x1000 /* AT_EMPTY_PATH */;
    if (syscall(SYS_statx, folder, name, flags, STATX_BASIC_STATS | STATX_BTIME, status) == 0)
        return 0;
    // Old kernels lack `statx`, and old sandboxes forbid it.
    struct stat old;
    if ((errno != ENOSYS && errno != EPERM) || fstatat(folder, name, &old, flags) != 0) return -1;
    *status = (struct statx){
        .stx_mask = STATX_BASIC_STATS, .stx_mode = old.st_mode, .stx_uid = old.st_uid,
        .stx_ino = old.st_ino, .stx_size = old.st_size,
        .stx_dev_major = old.st_dev >> 32, .stx_dev_minor = old.st_dev,
        .stx_mtime = {old.st_mtim.tv_sec, old.st_mtim.tv_nsec},
        .stx_ctime = {old.st_ctim.tv_sec, old.st_ctim.tv_nsec}};
    return 0;
}

static inline long read_entries(int folder, void *buffer, long count) {
    return syscall(SYS_getdents64, folder, buffer, count);
}

static inline int rename_at(int from, const char *name, int to, const char *new_name, int flags) {
    return syscall(SYS_renameat2, from, name, to, new_name, flags);
}

static inline int sync_file_system(int file) { return syscall(SYS_syncfs, file); }

// Starts to write a range of a file to the disk, without waiting for it.
static inline void start_writeback(int file, long offset, long count) {
    syscall(SYS_sync_file_range, file, offset, count, 2 /* SYNC_FILE_RANGE_WRITE */);
}

static inline int set_lease(int file, int type) { return fcntl(file, 1024 /* F_SETLEASE */, type); }

// Whether `syncfs` reports failed writes on a kernel of this release, which it does since Linux 5.8.
static inline int reports_sync_errors(const char *release) {
    char *rest;
    long major = strtol(release, &rest, 10);
    return major > 5 || (major == 5 && *rest == '.' && strtol(rest + 1, 0, 10) >= 8);
}

// Whether a successful sync of the file system proves that its files are durable. That is certain
// for ext4, XFS, Btrfs and F2FS, but not for FUSE or the network.
static inline int has_reliable_sync(int file) {
    struct utsname kernel;
    if (uname(&kernel) != 0 || !reports_sync_errors(kernel.release)) return 0;
    struct statfs system;
    if (fstatfs(file, &system) != 0) return 0;
    unsigned type = system.f_type;
    return type == 0xEF53 || type == 0x58465342 || type == 0x9123683E || type == 0xF2F52010;
}

// Whether the file is on NFS or SMB.
static inline int is_on_network(int file) {
    struct statfs system;
    if (fstatfs(file, &system) != 0) return 0;
    unsigned type = system.f_type;
    return type == 0x6969 || type == 0xFF534D42 || type == 0xFE534D42;
}
