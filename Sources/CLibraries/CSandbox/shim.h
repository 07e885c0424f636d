// libseccomp, Landlock, and the start of a confined process.
#pragma once
// This import comes first, so that system types always belong to the toolchain's Glibc module.
#pragma clang module import SwiftGlibc
#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/landlock.h>
#include <linux/memfd.h>
#include <linux/seccomp.h>
#include <seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

// `syscall` is variadic, and `SCMP_ACT_ERRNO` is a macro.
static inline int make_memory_file(void) { return syscall(SYS_memfd_create, "cairn", MFD_CLOEXEC); }

static inline uint32_t seccomp_returning(int code) { return SCMP_ACT_ERRNO(code); }

static inline int landlock_version(void) {
    return syscall(SYS_landlock_create_ruleset, 0, 0, LANDLOCK_CREATE_RULESET_VERSION);
}

static inline int landlock_make_ruleset(uint64_t rights) {
    struct landlock_ruleset_attr ruleset = {.handled_access_fs = rights};
    return syscall(SYS_landlock_create_ruleset, &ruleset, sizeof ruleset, 0);
}

static inline int landlock_allow(int ruleset, int file, uint64_t rights) {
    struct landlock_path_beneath_attr rule = {.allowed_access = rights, .parent_fd = file};
    return syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
}

// Starts a program in a new session, which is killed when the calling thread ends. `files` become
// its descriptors 0 to 4. Unless `ruleset` is -1, it has no capabilities, and is confined by that
// Landlock ruleset and by `filter`. Returns the process ID or -1. A failed start exits with 127.
//
// `posix_spawn` can't confine a process, and Swift code must not run after `vfork`.
static inline pid_t start_confined(char *const *words, char *const *variables, const char *folder,
                                   const int *files, int ruleset, const void *filter,
                                   size_t filter_length) {
    struct sock_fprog program = {filter_length / sizeof(struct sock_filter), (void *)filter};
    struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
    struct __user_cap_data_struct none[2] = {{0}};
    sigset_t signals, before;
    sigfillset(&signals);
    pthread_sigmask(SIG_SETMASK, &signals, &before);
    pid_t process = vfork();
    if (process != 0) {
        pthread_sigmask(SIG_SETMASK, &before, 0);
        return process;
    }
    // The child shares the parent's memory, so it must run none of the parent's signal handlers.
    for (int number = 1; number < NSIG; number++) {
        struct sigaction action;
        if (!sigaction(number, 0, &action) && action.sa_handler != SIG_IGN) signal(number, SIG_DFL);
    }
    sigemptyset(&signals);
    if (sigprocmask(SIG_SETMASK, &signals, 0) || setsid() < 0 || chdir(folder)
        || prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0))
        _exit(127);
    if (ruleset != -1
        && (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || syscall(SYS_capset, &header, none)
            || syscall(SYS_landlock_restrict_self, ruleset, 0)))
        _exit(127);
    // The copies keep one descriptor from replacing another that is still needed.
    int copies[5];
    for (int i = 0; i < 5; i++) copies[i] = fcntl(files[i], F_DUPFD_CLOEXEC, 5);
    for (int i = 0; i < 5; i++)
        if (dup2(copies[i], i) < 0) _exit(127);
    // A library may have opened a file or a socket without `O_CLOEXEC`.
    if (syscall(SYS_close_range, 5, ~0U, 0))
        for (long file = 5, end = sysconf(_SC_OPEN_MAX); file < end && file < 65536; file++)
            close(file);
    if (ruleset != -1 && prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program, 0, 0)) _exit(127);
    execve(words[0], words, variables);
    _exit(127);
}
