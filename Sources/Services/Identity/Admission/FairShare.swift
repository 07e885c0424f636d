internal import Synchronization
package import World

/// The identity that resource limits apply to: the caller's account, else its public link, else its
/// IP address.
package enum ClientID: Hashable, Sendable {
    case account(AccountID)
    /// The hash of the link's code, and the drive that the link leads into.
    case link([UInt8], drive: UInt64 = 0)
    /// An IPv4 address, or the /64 prefix of an IPv6 address.
    case address(String)
}

/// Divides a scarce resource among clients, like a semaphore with a limit for each client.
///
/// 1. All clients together hold at most `total`, and one client holds at most `perClient`.
/// 2. A request that doesn't fit waits. Each client's requests are served in order.
/// 3. The waiting client that holds least is served first, so a busy client can't starve another.
/// 4. Waiting is bounded, in time and in the number of requests.
/// 5. All links into one drive together hold at most one and a half shares, because links cost
///    nothing to create. The half is left for the others when one link is abused.
package final class FairShare: Sendable {
    package struct Limits: Sendable {
        package var total: Int
        package var perClient: Int
        /// The number of requests that one client may have waiting.
        package var waitingPerClient: Int
        package var waitingTotal = 4_096
        package var waitTime: Duration

        package init(total: Int, perClient: Int, waitingPerClient: Int, waitTime: Duration) {
            self.total = total
            self.perClient = perClient
            self.waitingPerClient = waitingPerClient
            self.waitTime = waitTime
        }
    }

    /// Holds an amount of the resource until the lease is released or deallocated. The compiler may
    /// deallocate it after its last use, so write `defer { lease.release() }`.
    package final class Lease: Sendable {
        private let share: FairShare
        private let client: ClientID
        private let amount: Atomic<Int>

        fileprivate init(_ amount: Int, of share: FairShare, for client: ClientID) {
            self.share = share
            self.client = client
            self.amount = Atomic(amount)
        }

        deinit { release() }

        package func release() { reduce(to: 0) }

        /// Releases all but `kept`.
        package func reduce(to kept: Int) {
            let surplus = amount.min(kept, ordering: .relaxed).oldValue - kept
            if surplus > 0 { share.update { $0.release(surplus, of: client) } }
        }
    }

    package struct Usage: Sendable {
        package let held: Int
        package let waitingCount: Int
        /// The number of refused requests since the process started.
        package let refusedCount: Int
    }

    /// The resource in the plural, for errors and metrics, such as "password checks".
    package let name: String
    package let limits: Limits
    /// The serial executor on which timeouts fire.
    package let lane: any Lane
    private let state: Mutex<FairQueue<CheckedContinuation<FairQueueOutcome, Never>>>
    private let isTicking = Atomic(false)

    /// Creates the limiter. Its timeouts fire on the serial executor `lane`.
    package init(_ name: String, _ limits: Limits, on lane: any Lane) {
        self.name = name
        self.limits = limits
        self.lane = lane
        state = Mutex(FairQueue(limits))
    }

    package var usage: Usage {
        state.withLock {
            Usage(held: $0.held, waitingCount: $0.waitingCount, refusedCount: $0.refusedCount)
        }
    }

    func held(by client: ClientID) -> Int { state.withLock { $0.held(by: client) } }

    func waitingCount(of client: ClientID) -> Int {
        state.withLock { $0.waitingCount(of: client) }
    }

    /// Acquires an amount of the resource, or returns nil if that would require waiting.
    package func tryAcquire(_ amount: Int = 1, for client: ClientID) -> Lease? {
        guard state.withLock({ $0.take(amount, for: client) }) else { return nil }
        return Lease(amount, of: self, for: client)
    }

    /// Waits for the client's turn. Throws a `ServiceError` if the wait would be too long. A
    /// cancelled task doesn't begin to wait.
    package func acquire(_ amount: Int = 1, for client: ClientID) async throws -> Lease {
        if let lease = tryAcquire(amount, for: client) { return lease }
        try Task.checkCancellation()
        AdmissionTicket.current?.endWork()
        let deadline = lane.clock.now() + limits.waitTime
        let outcome = await withCheckedContinuation { continuation in
            update { $0.enqueue(continuation, amount, for: client, until: deadline) }
            tickWhileWaiting()
        }
        switch outcome {
        case .granted: return Lease(amount, of: self, for: client)
        case .overShare:
            throw ServiceError(
                .tooManyRequests, "too_many_requests",
                "you have used up your share of this server's \(name); wait for your other "
                    + "requests to finish, and try again")
        case .overloaded:
            throw ServiceError(
                .unavailable, "overloaded",
                "this server has run out of \(name); try again soon, or use another server")
        }
    }

    /// Changes the queue, and resumes the requests whose wait is over.
    private func update(
        _ change: (inout FairQueue<CheckedContinuation<FairQueueOutcome, Never>>) -> Void
    ) {
        let finished = state.withLock { queue in
            change(&queue)
            return queue.takeFinished()
        }
        for (continuation, outcome) in finished { continuation.resume(returning: outcome) }
    }

    /// One task enforces the deadlines of all waiting requests.
    private func tickWhileWaiting() {
        guard usage.waitingCount > 0,
            !isTicking.exchange(true, ordering: .sequentiallyConsistent)
        else { return }
        Task(executorPreference: lane) { [self] in
            await lane.sleep(min(limits.waitTime / 4, .milliseconds(250)))
            update { $0.expire(at: lane.clock.now()) }
            isTicking.store(false, ordering: .sequentiallyConsistent)
            tickWhileWaiting()
        }
    }
}
