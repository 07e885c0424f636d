internal import Glibc
internal import World

/// A mutex with a condition variable.
///
/// `@unchecked Sendable`: the pointers never change, and any thread may use their targets.
@safe package final class Monitor: @unchecked Sendable {
    private let mutex = UnsafeMutablePointer<pthread_mutex_t>.allocate(capacity: 1)
    private let condition = UnsafeMutablePointer<pthread_cond_t>.allocate(capacity: 1)

    package init() {
        var attributes = pthread_condattr_t()
        unsafe pthread_condattr_init(&attributes)
        unsafe pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC)
        unsafe pthread_cond_init(condition, &attributes)
        unsafe pthread_mutex_init(mutex, nil)
    }

    deinit {
        unsafe mutex.deallocate()
        unsafe condition.deallocate()
    }

    package func locked<Result>(_ body: () throws -> Result) rethrows -> Result {
        unsafe pthread_mutex_lock(mutex)
        defer { unsafe pthread_mutex_unlock(mutex) }
        return try body()
    }

    /// Releases the lock while `body` runs. The caller must hold the lock.
    package func unlocked<Result>(_ body: () throws -> Result) rethrows -> Result {
        unsafe pthread_mutex_unlock(mutex)
        defer { unsafe pthread_mutex_lock(mutex) }
        return try body()
    }

    /// Releases the lock until `wakeAll` is called or the time is up. It may also return earlier.
    package func wait(atMost duration: Duration) {
        var time = timespec()
        unsafe clock_gettime(CLOCK_MONOTONIC, &time)
        let nanoseconds = time.tv_nsec + Int(duration.nanoseconds)
        time.tv_sec += nanoseconds / 1_000_000_000
        time.tv_nsec = nanoseconds % 1_000_000_000
        unsafe pthread_cond_timedwait(condition, mutex, &time)
    }

    package func wakeAll() { unsafe pthread_cond_broadcast(condition) }
}
