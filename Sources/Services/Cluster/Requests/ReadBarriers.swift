internal import Replication
internal import Schema
internal import Synchronization
internal import World

/// Lets tasks of any lane wait until local replicas have all that was acknowledged before the call.
/// A query of such a replica is then linearizable, and needs nothing more from the host's lane.
///
/// 1. A task waits only for barriers that began after its call.
/// 2. Tasks that arrive together share one crossing to the host's lane, and one barrier per group.
/// 3. Nothing is retried here. A barrier that is refused, or takes longer than `patience`, yields
///    no read point, and the task sends an ordinary request instead.
/// 4. Raft confirms one round of reads at a time. While a barrier of the control group runs, new
///    tasks that need one queue up. They then share the next barrier of each group.
///
/// `@unchecked Sendable`: all variables outside `shared` belong to the host's lane.
final class ReadBarriers: ResponseReceiver, @unchecked Sendable {
    private struct Waiter {
        let includesControl: Bool
        let drive: UInt64?
        let client: LocalClient
        let continuation: CheckedContinuation<ReadPoints, Never>
    }

    /// Tasks that arrived together and wait for the same groups.
    private struct Batch {
        let includesControl: Bool
        let shard: UInt64?
        let deadline: Instant
        var continuations: [CheckedContinuation<ReadPoints, Never>] = []
        var points = ReadPoints()
        var openCount: Int
    }

    private struct Shared {
        var arrivals: [Waiter] = []
        var isBeginScheduled = false
        var isControlBarrierRunning = false
        /// Whether this node served each slot's shard when it last looked.
        var isServedHere = [Bool](repeating: true, count: Int(HashSlots.count))
        var lastTime: (agreed: UInt64, at: Instant)?
    }

    private static let patience = Duration.milliseconds(200)
    /// How long a reading of the cluster's date is reused.
    private static let timeAgeMax = Duration.milliseconds(100)

    private let host: ReplicaHost
    private let changes: ControlChanges?
    private let lane: any Lane
    private let shared = Mutex(Shared())
    /// The batches by number. A ticket is twice that number, plus one for the batch's shard.
    private var batches: [UInt64: Batch] = [:]
    private var batchLast: UInt64 = 0
    private var timer: (any LaneTimer)?
    private var isTimerArmed = false

    init(on host: isolated ReplicaHost, _ changes: ControlChanges?) {
        (self.host, self.changes) = (host, changes)
        lane = host.lane
    }

    deinit {
        lane.run { [timer] in withExtendedLifetime(timer) {} }
    }

    // MARK: On any lane

    /// Waits for the control group, a drive's shard, or both. `client` knows the drives' shards.
    func pass(includingControl: Bool, drive: UInt64?, for client: LocalClient) async -> ReadPoints {
        await withCheckedContinuation { continuation in
            let waiter = Waiter(
                includesControl: includingControl, drive: drive, client: client,
                continuation: continuation)
            scheduleBegin { shared in
                shared.arrivals.append(waiter)
                return !(includingControl && shared.isControlBarrierRunning)
            }
        }
    }

    private func scheduleBegin(if update: (inout Shared) -> Bool) {
        let isDue = shared.withLock { shared in
            guard update(&shared), !shared.isBeginScheduled else { return false }
            shared.isBeginScheduled = true
            return true
        }
        if isDue { host.enter { [self] in begin(on: $0) } }
    }

    /// Whether a barrier for the drive is worth a try.
    func mayServe(_ drive: UInt64) -> Bool {
        shared.withLock { $0.isServedHere[Int(HashSlots.slot(of: drive))] }
    }

    /// Whether a point may still be used. A slow client must not keep an old one for later, when
    /// its grant has expired.
    func isRecent(_ point: ReadPoint) -> Bool {
        lane.clock.now() - point.passedAt < Self.patience
    }

    /// The cluster's date at the last barrier, if that was a moment ago.
    var recentTime: UInt64? {
        guard let last = shared.withLock({ $0.lastTime }),
            lane.clock.now() - last.at < Self.timeAgeMax
        else { return nil }
        return last.agreed
    }

    // MARK: On the host's lane

    /// Returns the drive's shard if this node serves it, and records that for `mayServe`.
    @discardableResult
    func localShard(
        of drive: UInt64, on host: isolated ReplicaHost, _ client: LocalClient
    ) -> UInt64? {
        let shard = client.shard(of: drive)
        let isServed = host.serves(shard)
        shared.withLock { $0.isServedHere[Int(HashSlots.slot(of: drive))] = isServed }
        return isServed ? shard : nil
    }

    private func begin(on host: isolated ReplicaHost) {
        let waiters = shared.withLock { shared in
            defer { (shared.arrivals, shared.isBeginScheduled) = ([], false) }
            if shared.arrivals.contains(where: \.includesControl) {
                shared.isControlBarrierRunning = true
            }
            return shared.arrivals
        }
        let deadline = lane.clock.now() + Self.patience
        var new: [Batch] = []
        for waiter in waiters {
            let shard = waiter.drive.flatMap { localShard(of: $0, on: host, waiter.client) }
            let place =
                new.firstIndex { $0.includesControl == waiter.includesControl && $0.shard == shard }
                ?? new.count
            if place == new.count {
                new.append(
                    Batch(
                        includesControl: waiter.includesControl, shard: shard, deadline: deadline,
                        openCount: (waiter.includesControl ? 1 : 0) + (shard == nil ? 0 : 1)))
            }
            new[place].continuations.append(waiter.continuation)
        }
        for batch in new { start(batch, on: host) }
        armTimer(for: deadline)
    }

    private func start(_ batch: Batch, on host: isolated ReplicaHost) {
        guard batch.openCount > 0 else { return finish(batch) }
        batchLast += 1
        let ticket = 2 * batchLast
        batches[batchLast] = batch
        if batch.includesControl {
            host.readBarrier(StateMachineFactory.control, ticket: ticket, client: self)
        }
        if let shard = batch.shard { host.readBarrier(shard, ticket: ticket + 1, client: self) }
    }

    func answered(_ ticket: UInt64, _ answer: Answer) {
        guard var batch = batches.removeValue(forKey: ticket / 2) else { return }
        if ticket % 2 == 0 { controlBarrierEnded() }
        if case .done = answer {
            if ticket % 2 == 0 {
                batch.points.control = point(of: StateMachineFactory.control)
            } else {
                batch.points.shard = batch.shard.flatMap(point(of:))
            }
        }
        batch.openCount -= 1
        if batch.openCount > 0 { batches[ticket / 2] = batch } else { finish(batch) }
    }

    private func controlBarrierEnded() {
        scheduleBegin { shared in
            shared.isControlBarrierRunning = false
            return !shared.arrivals.isEmpty
        }
    }

    private func point(of group: UInt64) -> ReadPoint? {
        let (version, time) = host.assumeIsolated { ($0.stateVersion(of: group), $0.timeAgreed) }
        let now = lane.clock.now()
        shared.withLock { $0.lastTime = (time, now) }
        guard let version else { return nil }
        var point = ReadPoint(group: group, version: version, time: time, passedAt: now)
        if group == StateMachineFactory.control {
            point.rightsSince = changes?.rightsSince(at: version.index)
        }
        return point
    }

    private func finish(_ batch: Batch) {
        for continuation in batch.continuations { continuation.resume(returning: batch.points) }
    }

    /// The timer is left to run out, because re-arming it for each batch would cost more.
    private func armTimer(for deadline: Instant) {
        guard !isTimerArmed else { return }
        isTimerArmed = true
        if timer == nil { timer = lane.makeTimer { [weak self] in self?.expire() } }
        timer?.arm(after: deadline - lane.clock.now())
    }

    private func expire() {
        isTimerArmed = false
        let now = lane.clock.now()
        for number in batches.keys.sorted() {
            guard let batch = batches[number] else { continue }
            guard batch.deadline <= now else { return armTimer(for: batch.deadline) }
            batches[number] = nil
            if batch.includesControl { controlBarrierEnded() }
            finish(batch)
        }
    }
}
