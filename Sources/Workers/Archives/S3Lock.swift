internal import Backup
internal import Crypto
internal import Synchronization
internal import World

/// Keeps other writers out of an archive in a bucket, as restic's locks do. It needs no conditional
/// requests, which some stores ignore.
///
/// 1. A writer puts `locks/SECONDS-RANDOM`, and then lists the locks. The writer has the lock if
///    the only live lock is its own. Of two writers, at least one sees the other.
/// 2. A lock is live for SECONDS after its last write, by the store's clock. Its holder writes it
///    again eight times in that period.
/// 3. The holder stops changing the archive when half of the period has passed since its last
///    successful write began. The other half is for requests that are under way. The dates in the
///    store's answers count too, because a paused virtual machine's own clocks stand still. Such
///    a machine notices the loss only with the first answer, so one request of each thread is late.
/// 4. After a request without an answer, the lock is left to expire, because the store may still
///    perform that request.
final class S3Lock: S3Client.Fence {
    private struct State {
        var validUntil: ContinuousClock.Instant
        /// The store's date at the last write; 0 if it hasn't told any.
        var written: UInt64 = 0
        var isReleased = false
        var hasUnanswered = false
    }

    private let client: S3Client
    private let name: String
    private let lease: Duration
    private let state: Mutex<State>
    private let renewer = Mutex<BlockingThread?>(nil)

    private static let folder = "locks"

    /// Returns nil if another writer has the lock.
    static func take(_ client: S3Client) throws(FileError) -> S3Lock? {
        let lock = try S3Lock(client)
        try lock.write()
        var isHeld = false
        defer { if !isHeld { lock.release() } }
        guard try lock.isAlone() else { return nil }
        lock.renewer.withLock { $0 = BlockingThread { lock.keepRenewing() } }
        isHeld = true
        return lock
    }

    private init(_ client: S3Client) throws(FileError) {
        guard let random = try? Random.bytes(count: Digest.byteCount) else {
            throw client.failure("write", Self.folder, "the system has no random bytes")
        }
        let seconds = max(1, (client.bucket.timeout * 4).components.seconds)
        self.client = client
        lease = .seconds(seconds)
        name = "\(Self.folder)/\(seconds)-\(Digest(array: random).hex.prefix(32))"
        state = Mutex(State(validUntil: .now))
    }

    private func write() throws(FileError) {
        let start = ContinuousClock.now
        // The store's clock may have been set back since the last lock.
        client.storeDate.store(0, ordering: .relaxed)
        try client.put(name, Array(name.utf8))
        state.withLock { ($0.validUntil, $0.written) = (start + lease / 2, storeDate) }
    }

    private func isAlone() throws(FileError) -> Bool {
        var times: [String: String] = [:]
        try client.list(Self.folder) { times[$0] = $1 }
        guard let now = times.removeValue(forKey: name).flatMap(BackupTime.parse) else {
            throw client.failure(
                "list", Self.folder,
                "the store doesn't list an object that it has just accepted; backups need a store "
                    + "whose listings don't lag")
        }
        for (other, text) in times.sorted(by: <) {
            let head = other.dropFirst(Self.folder.count + 1).prefix { $0 != "-" }
            guard let seconds = UInt32(head) else { continue }
            // The extra second allows for stores that round times.
            guard let time = BackupTime.parse(text), time < now,
                (now - time) / 1_000_000_000 > seconds
            else { return false }
            try client.delete(other)
        }
        return true
    }

    private func keepRenewing() {
        while true {
            BlockingThread.sleep(for: lease / 8) { !isValid }
            let start = ContinuousClock.now
            guard isValid else { return }
            guard (try? client.put(name, Array(name.utf8))) != nil else { continue }
            // An expired lock stays lost, because another writer may have come and gone.
            let date = storeDate
            state.withLock {
                if isValid($0, at: date) { ($0.validUntil, $0.written) = (start + lease / 2, date) }
            }
        }
    }

    private var storeDate: UInt64 { client.storeDate.load(ordering: .relaxed) }
    private var isValid: Bool { state.withLock { isValid($0, at: storeDate) } }

    /// The extra second allows for dates being rounded.
    private func isValid(_ state: State, at date: UInt64) -> Bool {
        let age = state.written == 0 ? 0 : date - min(date, state.written)
        return !state.isReleased && state.validUntil > .now
            && .nanoseconds(age) <= lease / 2 + .seconds(1)
    }

    func check() throws(FileError) {
        guard !isValid else { return }
        throw client.failure(
            "keep", name,
            "the store was too slow or this machine was paused, so another writer may have the lock; "
                + "try again")
    }

    func noteUnanswered() { state.withLock { $0.hasUnanswered = true } }

    /// A lock that can't be removed expires.
    func release() {
        guard !state.withLock({ exchange(&$0.isReleased, with: true) }) else { return }
        renewer.withLock { $0?.join() }
        if !state.withLock({ $0.hasUnanswered }) { try? client.delete(name) }
    }
}
