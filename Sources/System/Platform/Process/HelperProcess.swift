internal import Glibc
internal import World

/// Runs an external program to completion.
package enum HelperProcess {
    /// Returns the exit code, or nil if the program can't start or took too long. The
    /// program gets only the given `NAME=VALUE` variables and no input, and its output is discarded.
    /// This call blocks.
    package static func run(_ words: [String], variables: [String] = [], within time: Duration)
        -> Int32?
    {
        checkMayBlock()
        var actions = unsafe posix_spawn_file_actions_t()
        var attributes = posix_spawnattr_t()
        unsafe posix_spawn_file_actions_init(&actions)
        unsafe posix_spawnattr_init(&attributes)
        defer {
            unsafe posix_spawn_file_actions_destroy(&actions)
            unsafe posix_spawnattr_destroy(&attributes)
        }
        for descriptor in 0...2 as ClosedRange<Int32> {
            unsafe posix_spawn_file_actions_addopen(
                &actions, descriptor, "/dev/null", descriptor == 0 ? O_RDONLY : O_WRONLY, 0)
        }
        // Start a new process group, so that the program's children can be killed too. No signals
        // are blocked.
        var signals = sigset_t()
        unsafe sigemptyset(&signals)
        unsafe posix_spawnattr_setsigmask(&attributes, &signals)
        unsafe posix_spawnattr_setflags(
            &attributes, Int16(POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK))
        var arguments = unsafe words.map { unsafe strdup($0) } + [nil]
        defer { unsafe arguments.forEach { unsafe free($0) } }
        var environment = unsafe variables.map { unsafe strdup($0) } + [nil]
        defer { unsafe environment.forEach { unsafe free($0) } }
        var process: pid_t = 0
        guard
            unsafe posix_spawn(
                &process, words[0], &actions, &attributes, &arguments, &environment) == 0
        else { return nil }
        return wait(for: process, within: time)
    }

    /// Waits for a child that leads a process group. Returns its exit code, or 128 plus the number
    /// of its signal. Kills the group and returns nil after `time`, or if the current task is
    /// cancelled and `isCancellable`.
    package static func wait(for process: Int32, within time: Duration, isCancellable: Bool = false)
        -> Int32?
    {
        checkMayBlock()
        let end = SystemClock.shared.now() + time
        var status: Int32 = 0
        while unsafe waitpid(process, &status, WNOHANG) == 0 {
            guard SystemClock.shared.now() < end, !(isCancellable && Task.isCancelled) else {
                kill(-process, SIGKILL)
                _ = unsafe waitpid(process, &status, 0)
                return nil
            }
            usleep(2_000)
        }
        return status & 0x7f == 0 ? status >> 8 & 0xff : 128 + status & 0x7f
    }
}
