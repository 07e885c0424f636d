internal import KeyValue
internal import Schema
internal import Synchronization

/// Notifies listeners that a drive has changed. The state machines of this node's shards report
/// each change, so idle listeners cause no requests. Changes in other shards come from their
/// leaders (`ClusterBackgroundTasks+News`).
package final class DriveChangeNotifier: Sendable {
    private struct State {
        var listeners: [UInt64: [UInt64: @Sendable () -> Void]] = [:]
        /// The listeners to all drives, in the order of their subscription.
        var generalListeners: [(id: UInt64, tell: @Sendable (UInt64?) -> Void)] = []
        var idLast: UInt64 = 0
        /// By shard: the drives that have changed since `takeNotification`.
        var changed: [UInt64: Set<UInt64>] = [:]
    }

    /// The limit for the drives in one notification. At the limit, the notification says that any
    /// drive may have changed.
    private static let changedCountMax = 4_096

    private let state = Mutex(State())

    package init() {}

    /// Records that a drive has changed. Called on the lane that applies commands.
    func changed(_ drive: UInt64, in shard: UInt64) {
        state.withLock { state in
            guard state.changed[shard]?.count ?? 0 < Self.changedCountMax else { return }
            state.changed[shard, default: []].insert(drive)
        }
        notifyListeners(of: drive)
    }

    private func notifyListeners(of drive: UInt64) {
        notifyOwnListeners(of: drive)
        for listener in state.withLock({ $0.generalListeners }) { listener.tell(drive) }
    }

    private func notifyOwnListeners(of drive: UInt64) {
        // Listeners are woken in the order of their subscription, so that a run can be repeated.
        let listeners = state.withLock { $0.listeners[drive] } ?? [:]
        for (_, tell) in listeners.sorted(by: { $0.key < $1.key }) { tell() }
    }

    /// Takes the shard's pending change notification. Returns nil if no drive of the shard has
    /// changed since the last call.
    func takeNotification(of shard: UInt64) -> ChangeNotification? {
        guard let drives = state.withLock({ $0.changed.removeValue(forKey: shard) }) else {
            return nil
        }
        guard drives.count < Self.changedCountMax else { return ChangeNotification() }
        return ChangeNotification(
            changed: drives.sorted().reduce(into: []) { $0.append(fixed: $1) })
    }

    func hear(_ news: ChangeNotification) {
        guard let changed = news.changed else { return notifyAllListeners() }
        var reader = KeyReader(changed[...])
        while let drive = reader.fixed() { notifyListeners(of: drive) }
    }

    /// Called when any drive may have changed unnoticed.
    package func notifyAllListeners() {
        for drive in state.withLock({ $0.listeners.keys.sorted() }) {
            notifyOwnListeners(of: drive)
        }
        for listener in state.withLock({ $0.generalListeners }) { listener.tell(nil) }
    }

    /// Calls `tell` on any thread, after changes that this node has seen. The closure must return
    /// quickly.
    package func listen(to drive: UInt64, _ tell: @escaping @Sendable () -> Void) -> Subscription {
        state.withLock { state in
            state.idLast += 1
            state.listeners[drive, default: [:]][state.idLast] = tell
            return Subscription(watch: self, drive: drive, id: state.idLast)
        }
    }

    /// Like `listen`, for every drive. The closure gets nil if any drive may have changed.
    package func listenToAll(_ tell: @escaping @Sendable (_ drive: UInt64?) -> Void) -> Subscription
    {
        state.withLock { state in
            state.idLast += 1
            state.generalListeners.append((state.idLast, tell))
            return Subscription(watch: self, drive: nil, id: state.idLast)
        }
    }

    /// A subscription that ends when it is released.
    package final class Subscription: Sendable {
        private let watch: DriveChangeNotifier
        private let drive: UInt64?
        private let id: UInt64

        fileprivate init(watch: DriveChangeNotifier, drive: UInt64?, id: UInt64) {
            self.watch = watch
            self.drive = drive
            self.id = id
        }

        deinit {
            watch.state.withLock { state in
                guard let drive else { return state.generalListeners.removeAll { $0.id == id } }
                state.listeners[drive]?[id] = nil
                if state.listeners[drive]?.isEmpty == true { state.listeners[drive] = nil }
            }
        }
    }
}
