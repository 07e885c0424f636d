internal import Glibc

/// Starts the program again in the same process, so that a server without a supervisor recovers too.
struct SelfRestart {
    private static let variable = "RESTARTED_BY_CAIRN"
    private let began = ContinuousClock.now

    /// Returns if that fails, or if the last restart was within an hour: it hasn't helped.
    func replaceProcess() {
        guard unsafe getenv(Self.variable) == nil || .now - began > .seconds(3_600) else { return }
        unsafe setenv(Self.variable, "1", 1)
        // Libraries open files without this flag, and their locks and ports would stay taken.
        for descriptor in 3..<min(getdtablesize(), 1 << 20) {
            _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
        }
        unsafe execvp(Swift.CommandLine.arguments[0], Swift.CommandLine.unsafeArgv)
    }
}
