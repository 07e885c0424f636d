internal import Backup
internal import Glibc

/// A thread for calls that block on the network, which would starve Swift's few threads.
final class BlockingThread {
    private var thread = pthread_t()

    private final class Work {
        let body: @Sendable () -> Void
        init(_ body: @escaping @Sendable () -> Void) { self.body = body }
    }

    /// Returns nil if the system has no more threads.
    init?(_ body: @escaping @Sendable () -> Void) {
        let work = unsafe Unmanaged.passRetained(Work(body))
        let code = unsafe pthread_create(
            &thread, nil,
            { context in
                if let context = unsafe context {
                    unsafe Unmanaged<Work>.fromOpaque(context).takeRetainedValue().body()
                }
                return nil
            }, work.toOpaque())
        guard code == 0 else {
            unsafe work.release()
            return nil
        }
    }

    /// Waits for the thread's end. Either this or `detach` must be called, exactly once.
    func join() { pthread_join(thread, nil) }

    func detach() { pthread_detach(thread) }

    /// Blocks for the duration, or until `isStopped` returns true.
    static func sleep(for duration: Duration, until isStopped: () -> Bool) {
        let end = ContinuousClock.now + duration
        while ContinuousClock.now < end, !isStopped() { usleep(20_000) }
    }
}

struct RequestThreads: BackupThreads {
    let countMax = 16

    func run(count: Int, _ body: @escaping @Sendable () -> Void) {
        let others = (1..<max(1, count)).compactMap { _ in BlockingThread(body) }
        body()
        for thread in others { thread.join() }
    }
}
