internal import CSandbox
internal import Glibc

/// The seccomp filter of the sandbox. A call that isn't listed fails as if the kernel lacked it.
///
/// Landlock only guards the opening of files, so the filter has to prevent everything else that
/// reaches beyond the program: connections, signals, tracing, and changes of a file's attributes.
enum SystemCallFilter {
    private static let allowed = """
        access arch_prctl brk capget chdir clock_getres clock_gettime clock_nanosleep close \
        close_range dup dup2 dup3 epoll_create1 epoll_ctl epoll_pwait epoll_wait eventfd2 execve \
        exit exit_group faccessat faccessat2 fadvise64 fchdir fdatasync fork fstat fstatfs fsync \
        ftruncate futex get_mempolicy getcwd getdents64 getegid geteuid getgid getgroups getpgrp \
        getpid getppid getpriority getrandom getresgid getresuid getrlimit getrusage gettid \
        gettimeofday getuid lseek lstat madvise mkdir mkdirat mmap mprotect mremap msync munmap \
        nanosleep newfstatat pipe pipe2 poll ppoll pread64 pselect6 pwrite64 read readlink \
        readlinkat readv rename renameat renameat2 restart_syscall rmdir rseq rt_sigaction \
        rt_sigprocmask rt_sigreturn rt_sigsuspend sched_getaffinity sched_getparam \
        sched_getscheduler sched_get_priority_max sched_get_priority_min sched_yield select \
        set_robust_list set_tid_address sigaltstack stat statfs statx sysinfo time times umask \
        uname unlink unlinkat vfork wait4 waitid write writev
        """
    /// These calls report success and do nothing. LibreOffice doesn't start if they fail.
    private static let ignored = "bind listen chmod fchmod fchmodat fchown utime utimes utimensat"

    /// The compiled filter. It is empty if libseccomp fails.
    static let program: [UInt8] = {
        guard let filter = unsafe seccomp_init(seccomp_returning(ENOSYS)) else { return [] }
        defer { unsafe seccomp_release(filter) }
        var isWhole = true
        /// Each condition is an argument's index, a mask, and the value of the masked argument.
        func add(_ name: String, _ action: UInt32, _ conditions: [(UInt32, Int32, Int32)]) {
            let number = unsafe seccomp_syscall_resolve_name(name)
            // This architecture doesn't have the call.
            guard number >= 0 else { return }
            let tests = conditions.map {
                scmp_arg_cmp(
                    arg: $0, op: SCMP_CMP_MASKED_EQ, datum_a: UInt64(UInt32(bitPattern: $1)),
                    datum_b: UInt64(UInt32(bitPattern: $2)))
            }
            if unsafe seccomp_rule_add_array(filter, action, number, UInt32(tests.count), tests) < 0
            {
                isWhole = false
            }
        }
        func allow(_ name: String, _ conditions: (UInt32, Int32, Int32)...) {
            add(name, SCMP_ACT_ALLOW, conditions)
        }
        for name in allowed.split(separator: " ") { allow(String(name)) }
        for name in ignored.split(separator: " ") { add(String(name), seccomp_returning(0), []) }
        // `abort` signals its own thread. If that failed, it would exit like a missing program.
        add("tgkill", SCMP_ACT_KILL_PROCESS, [])
        // The mask has `CLONE_PARENT` and the flags that create namespaces.
        allow("clone", (0, 0x7E02_8000, 0))
        // Before Linux 6.2, Landlock doesn't see that opening a file for reading may truncate it.
        for (name, flags) in [("open", 1), ("openat", 2)] as [(String, UInt32)] {
            allow(name, (flags, O_ACCMODE | O_TRUNC, O_RDONLY))
            for mode in [O_WRONLY, O_RDWR] { allow(name, (flags, O_ACCMODE, mode)) }
        }
        // Other commands could direct signals at another process.
        for command in [F_DUPFD, F_DUPFD_CLOEXEC, F_GETFD, F_SETFD, F_GETFL, F_SETFL, F_SETLK] {
            allow("fcntl", (1, ~0, command))
        }
        // The ID 0 stands for the calling process.
        allow("prlimit64", (0, ~0, 0))
        allow("setpriority", (0, ~0, 0), (1, ~0, 0))
        allow("prctl", (0, ~0, PR_SET_NAME))
        // LibreOffice creates a socket. It can neither bind nor connect it.
        allow("socket", (0, ~0, AF_UNIX), (1, 0xF, Int32(SOCK_STREAM.rawValue)))
        guard isWhole, let file = try? WorkFile.inMemory() else { return [] }
        let isExported = unsafe seccomp_export_bpf(filter, file.descriptor) == 0
        return isExported ? (try? file.bytes(countMax: .max)) ?? [] : []
    }()
}
