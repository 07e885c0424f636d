package import Identity
internal import Schema
internal import Synchronization
internal import World

/// The downloads that a gateway has yet to add to the audit trails of their drives.
///
/// 1. A drive with pending reads has one task, which sends them each second and retries until they
///    are stored. So a shard that is down delays no other, and an idle gateway does nothing.
/// 2. Repeated reads of a version by one client count once a minute, whichever bytes they ask for.
/// 3. While too many reads are pending, further ones are refused. None goes unrecorded.
final class PendingReads: Sendable {
    private struct Key: Hashable {
        let file: ItemID
        let version: UInt64
        let user: UInt64
        let address: String?
    }

    private struct State {
        var reads: [DriveID: [RecordedRead]] = [:]
        var recent: Set<Key> = []
        var recentSince: Instant?
        var failures: [DriveID: any Error] = [:]
    }

    /// The maximum number of pending reads in one drive.
    static let countMax = 50_000
    private static let batchCountMax = 1_000

    private let state = Mutex(State())

    var isEmpty: Bool { state.withLock { $0.reads.isEmpty } }

    var failure: (any Error)? { state.withLock { $0.failures.values.first } }

    func note(_ failure: (any Error)?, in drive: DriveID) {
        state.withLock { $0.failures[drive] = failure }
    }

    /// Returns true if the drive needs a task that sends its reads.
    func add(_ read: RecordedRead, in drive: DriveID, at now: Instant) throws -> Bool {
        let key = Key(
            file: ItemID(drive: drive, number: read.item), version: read.version, user: read.user,
            address: read.address)
        return try state.withLock { state in
            if state.recentSince.map({ now - $0 >= .seconds(60) }) ?? true
                || state.recent.count >= Self.countMax
            {
                (state.recent, state.recentSince) = ([], now)
            }
            guard !state.recent.contains(key) else { return false }
            let count = state.reads[drive]?.count ?? 0
            guard count < Self.countMax else {
                throw ServiceError(
                    .unavailable, "audit_backlog",
                    "the audit log can't record downloads at the moment; try again later")
            }
            state.recent.insert(key)
            state.reads[drive, default: []].append(read)
            return count == 0
        }
    }

    /// Removes the reads that were stored, and returns the next batch. If that is empty, the drive's
    /// task must end.
    func nextBatch(in drive: DriveID, afterStoring count: Int) -> [RecordedRead] {
        state.withLock { state in
            state.reads[drive]?.removeFirst(count)
            if state.reads[drive]?.isEmpty == true { state.reads[drive] = nil }
            return Array(state.reads[drive]?.prefix(Self.batchCountMax) ?? [])
        }
    }
}

extension Files {
    /// Records a read, if `audit.reads` is on. The functions that return content call this, so
    /// that the handlers of protocols don't have to.
    package func recordRead(of content: FileContent, as purpose: ReadPurpose, by caller: Caller)
        throws
    {
        try recordRead(of: content.id, version: content.version, as: purpose, by: caller)
    }

    func recordRead(of file: ItemID, version: UInt64, as purpose: ReadPurpose, by caller: Caller)
        throws
    {
        guard caller.auditsReads, !caller.isBackground, purpose.isRecorded(in: file.drive) else {
            return
        }
        let read = RecordedRead(
            user: caller.actor.user, device: caller.device, address: caller.actor.address,
            item: file.number, version: version)
        if try pendingReads.add(read, in: file.drive, at: clock.now()) {
            Task { await storeReads(in: file.drive) }
        }
    }

    /// Throws why the reads of some drive can't be stored at present.
    package func checkAuditedReads() throws {
        if let failure = pendingReads.failure { throw failure }
    }

    /// Waits until the pending reads are stored, for three seconds at most.
    package func flushAuditedReads() async {
        for _ in 0..<30 where !pendingReads.isEmpty {
            try? await Task.sleep(for: .milliseconds(100))
        }
    }

    private func storeReads(in drive: DriveID) async {
        var reads: [RecordedRead] = []
        repeat {
            // A large batch has no reason to wait for further reads.
            try? await Task.sleep(for: reads.count < 500 ? .seconds(1) : .milliseconds(10))
            reads = pendingReads.nextBatch(in: drive, afterStoring: 0)
            let transaction = DriveTransaction(
                drive: drive.rawValue, actor: Actor(user: drive.owner.rawValue),
                operations: [DriveOperation(action: .recordReads(RecordReads(reads: reads)))])
            while await !isSettled(transaction) { try? await Task.sleep(for: .seconds(1)) }
            reads = pendingReads.nextBatch(in: drive, afterStoring: reads.count)
        } while !reads.isEmpty
    }

    /// Sends a batch. Returns true if it is stored, or its drive has been deleted.
    private func isSettled(_ transaction: DriveTransaction) async -> Bool {
        var failure: (any Error)?
        do { _ = try await changeOnce(transaction) } catch {
            if (error as? DriveError)?.code != .noDrive { failure = error }
        }
        pendingReads.note(failure, in: DriveID(rawValue: transaction.drive))
        return failure == nil
    }
}
