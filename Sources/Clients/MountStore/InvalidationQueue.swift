/// Something that the kernel may have cached, and that the engine has changed.
package enum Invalidation: Hashable, Sendable {
    case entry(folder: UInt64, name: [UInt8])
    case attributes(UInt64)
    /// The attributes and the listing of a folder.
    case listing(UInt64)
}

/// Passes invalidations to a thread of their own. The kernel applies one only after the requests in
/// that folder are answered. So sending it from a request, or under the store's lock, can deadlock.
///
/// `@unchecked Sendable`: the monitor protects the queue.
package final class InvalidationQueue: @unchecked Sendable {
    private let monitor = Monitor()
    private var pending: [Invalidation] = []

    func add(_ invalidation: Invalidation) {
        monitor.locked {
            pending.append(invalidation)
            monitor.wakeAll()
        }
    }

    /// Returns the pending invalidations without duplicates. If there are none, it waits first.
    package func take(waitingAtMost duration: Duration) -> [Invalidation] {
        let taken = monitor.locked {
            if pending.isEmpty { monitor.wait(atMost: duration) }
            defer { pending = [] }
            return pending
        }
        var seen: Set<Invalidation> = []
        return taken.filter { seen.insert($0).inserted }
    }

    /// Makes a waiting call of `take` return.
    package func interrupt() { monitor.locked(monitor.wakeAll) }
}
