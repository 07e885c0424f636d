internal import Cluster
internal import Drive
internal import Identity
internal import Schema
internal import Synchronization
internal import World

/// Lets one task sleep until a drive changes. It counts against the caller's limit on watchers
/// (`Admission.watchers`).
final class DriveListener: Sendable {
    enum Interest {
        /// The listener is woken by every command at once, however many listeners the drive has.
        case commands
        /// The listener reads the changes in the feed.
        case changes
        /// The listener only needs to know that the feed has visible changes.
        case signal
    }

    /// What `FeedFanOut` needs to read a drive's feed for a listener.
    struct Wait {
        let listener: DriveListener
        let caller: WaitingCaller
        let position: FeedPosition
    }

    private struct State {
        var subscriptions: [DriveID: any Sendable] = [:]
        var changed: Set<DriveID> = []
        /// The drives that have applied a command since the last call of `takeNotification`.
        var notified: Set<DriveID> = []
        var caller: WaitingCaller?
        /// How far the feeds of other users' drives have been read for the caller.
        var positions: [DriveID: FeedPosition] = [:]
        var hasVisibleChange = false
        var isDue = false
        var isCancelled = false
        /// The times of the last two returns from `next()`, the earlier one first, for rate
        /// limiting.
        var returns: [Instant] = []
        var sleeper: CheckedContinuation<Void, Never>?
        /// The timer is accessed only from the serial executor `lane`.
        var timer: (any LaneTimer)?
    }

    private let fanOut: FeedFanOut
    private let notifier: DriveChangeNotifier
    private let interest: Interest
    private let lane: any Lane
    private let lease: FairShare.Lease
    private let state = Mutex(State())

    /// `next` returns at most twice in this time, which bounds the work that a busy drive causes.
    static let interval = Duration.milliseconds(200)

    init(_ files: Files, for caller: Caller, interest: Interest = .commands) async throws {
        fanOut = files.fanOut
        notifier = files.notifier
        self.interest = interest
        lane = files.admission.watchers.lane
        lease = try await files.admission.watchers.acquire(for: caller.client)
    }

    deinit {
        lease.release()
        // A timer must be released on the serial executor that it belongs to.
        let timer = Mutex(state.withLock { $0.timer.take() })
        lane.run { timer.withLock { $0 = nil } }
    }

    /// Replaces the set of watched drives. A newly watched drive may have just changed, so `next()`
    /// reports it at once. With `isBehind`, `next()` reports all drives at once.
    func listen(to drives: [DriveID], isBehind: Bool = false) {
        let old = state.withLock { $0.subscriptions }
        var new: [DriveID: any Sendable] = [:]
        for drive in drives {
            new[drive] = old[drive] ?? subscribe(to: drive)
        }
        state.withLock {
            $0.subscriptions = new
            $0.changed.formUnion(drives.filter { isBehind || old[$0] == nil })
        }
    }

    /// The subscription ends when the result is released.
    private func subscribe(to drive: DriveID) -> any Sendable {
        guard interest == .commands else { return fanOut.subscribe(self, to: drive) }
        return notifier.listen(to: drive.rawValue) { [weak self] in self?.notify(of: drive) }
    }

    /// Lets `FeedFanOut` read on from these positions. Every command in the caller's own drive must
    /// wake the listener, since it may have added a share or a notification.
    func setPositions(_ entries: [FeedCursor.Entry], for caller: Caller) {
        state.withLock { state in
            (state.caller, state.positions) = (WaitingCaller(caller), [:])
            for entry in entries where entry.drive != caller.drive {
                state.positions[entry.drive] = entry.position
            }
        }
    }

    var positions: [DriveID: FeedPosition] { state.withLock { $0.positions } }

    func wait(in drive: DriveID) -> Wait? {
        state.withLock { state in
            guard let caller = state.caller, let position = state.positions[drive] else {
                return nil
            }
            return Wait(listener: self, caller: caller, position: position)
        }
    }

    func notify(of drive: DriveID) {
        wake {
            $0.changed.insert(drive)
            $0.notified.insert(drive)
        }
    }

    /// Takes the result of a read by `FeedFanOut`.
    func notify(
        of drive: DriveID, _ visibility: ChangeVisibility, from start: FeedPosition,
        to end: FeedPosition
    ) {
        guard visibility == .hidden || visibility == .visible && interest == .signal else {
            return notify(of: drive)
        }
        wake {
            if $0.positions[drive] == start { $0.positions[drive] = end }
            if visibility == .visible { $0.hasVisibleChange = true }
        }
    }

    /// Whether `FeedFanOut` has found a change that the caller can see, since the last call.
    func takeVisibleChange() -> Bool {
        state.withLock { exchange(&$0.hasVisibleChange, with: false) }
    }

    /// Makes `next` return nil once, after `delay`.
    func setTimeout(_ delay: Duration) {
        lane.run { [self] in
            let timer = lane.makeTimer { [weak self] in self?.wake { $0.isDue = true } }
            timer.arm(after: delay)
            state.withLock { $0.timer = timer }
        }
    }

    /// Returns the drives that have changed since the last call, or nil after the timeout.
    func next(twiceIn interval: Duration = DriveListener.interval) async throws -> Set<DriveID>? {
        let returns = state.withLock { $0.returns }
        if returns.count == 2, case let pause = returns[0] + interval - lane.clock.now(),
            pause > .zero
        {
            await Task(executorPreference: lane) { [lane] in await lane.sleep(pause) }.value
        }
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in wake { $0.sleeper = continuation } }
        } onCancel: {
            wake { $0.isCancelled = true }
        }
        try Task.checkCancellation()
        return state.withLock { state in
            state.returns = returns.suffix(1) + [lane.clock.now()]
            // Changes that coincide with the timeout are left for the next call.
            if exchange(&state.isDue, with: false) { return nil }
            return exchange(&state.changed, with: [])
        }
    }

    /// Whether the drive has applied a command since the last call.
    func takeNotification(of drive: DriveID) -> Bool {
        state.withLock { state in
            defer { state.notified = [] }
            return state.notified.contains(drive)
        }
    }

    private func wake(after change: (inout State) -> Void) {
        let sleeper = state.withLock { state in
            change(&state)
            let isOver =
                state.isDue || state.isCancelled || !state.changed.isEmpty || state.hasVisibleChange
            return isOver ? state.sleeper.take() : nil
        }
        sleeper?.resume()
    }
}
