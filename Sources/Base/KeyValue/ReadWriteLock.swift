internal import Glibc

/// A lock for many readers or one writer. A waiting writer keeps new readers out, so it never
/// starves. The lock isn't recursive, and the thread that takes it must release it.
///
/// `@unchecked Sendable` because `handle` never changes, and the lock is made for threads to share.
@safe package final class ReadWriteLock: @unchecked Sendable {
    private let handle: UnsafeMutablePointer<pthread_rwlock_t>

    package init() {
        unsafe handle = .allocate(capacity: 1)
        var attributes = pthread_rwlockattr_t()
        unsafe pthread_rwlockattr_init(&attributes)
        defer { unsafe pthread_rwlockattr_destroy(&attributes) }
        unsafe pthread_rwlockattr_setkind_np(
            &attributes, Int32(PTHREAD_RWLOCK_PREFER_WRITER_NONRECURSIVE_NP))
        Self.check(unsafe pthread_rwlock_init(handle, &attributes))
    }

    deinit {
        unsafe pthread_rwlock_destroy(handle)
        unsafe handle.deallocate()
    }

    package func lockForWriting() { Self.check(unsafe pthread_rwlock_wrlock(handle)) }

    package func lockForReading() { Self.check(unsafe pthread_rwlock_rdlock(handle)) }

    /// Returns false at once if a writer holds the lock or waits for it.
    package func tryLockForReading() -> Bool { unsafe pthread_rwlock_tryrdlock(handle) == 0 }

    package func unlock() { Self.check(unsafe pthread_rwlock_unlock(handle)) }

    private static func check(_ status: Int32) {
        precondition(status == 0, "a lock was misused: error \(status)")
    }
}
