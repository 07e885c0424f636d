internal import Glibc

/// The signals that ask the process to stop or reload.
///
/// A handler forwards each signal through a pipe. Blocking signals in all threads and waiting in
/// one would be simpler, but the runtime parks the main thread with all signals unblocked.
package enum Signals {
    package enum Request: Sendable {
        /// SIGTERM or SIGINT: shut down.
        case stop
        /// SIGHUP: reload files that may have changed.
        case reload
    }

    /// Carries signals from the handler to `next`. `hold` creates it before installing the handler.
    private static let pipe: (reading: Int32, writing: Int32) = {
        var ends: [Int32] = [-1, -1]
        let code = unsafe Glibc.pipe(&ends)
        precondition(code == 0, "cannot create the signal pipe")
        // The handler must not block. If the pipe is full, a further signal can be dropped.
        _ = fcntl(ends[1], F_SETFL, O_NONBLOCK)
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        return (ends[0], ends[1])
    }()

    /// Keeps these signals from killing the process, and delivers them to `next` instead.
    package static func hold() {
        _ = pipe
        for signal in [SIGTERM, SIGINT, SIGHUP] {
            Glibc.signal(signal) { signal in
                var byte = UInt8(truncatingIfNeeded: signal)
                _ = unsafe write(Signals.pipe.writing, &byte, 1)
            }
        }
    }

    /// Makes a request to stop end the process at once and successfully, until `hold` is called.
    package static func exitOnStop() {
        for signal in [SIGTERM, SIGINT] { Glibc.signal(signal) { _ in _exit(0) } }
    }

    /// Waits for the next signal. Blocks the thread.
    package static func next() -> Request {
        var byte: UInt8 = 0
        while unsafe read(pipe.reading, &byte, 1) != 1 {}
        return Int32(byte) == SIGHUP ? .reload : .stop
    }
}
