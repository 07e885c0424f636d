internal import Synchronization
package import World

/// Runs a node's background loops, and records how each of them fares.
///
/// 1. A loop repeats a step until its task is cancelled. A step throws if it has left work undone.
/// 2. After a failure the loop waits longer, and that time doubles with each failure in a row.
/// 3. Most failures pass, such as those during an election. A loop counts as stuck after a minute.
package final class Supervisor: Sendable {
    package struct Record: Sendable {
        package let name: String
        package var lastSuccess: WallTime?
        /// The error of the last step. Nil if that has succeeded.
        package var error: String?
        /// The number of failures since the last success.
        package var failureCount = 0
        package var isStuck = false
        fileprivate var failingSince: Instant?
        fileprivate var logged: Instant?

        package init(name: String, lastSuccess: WallTime? = nil, failureCount: Int = 0) {
            (self.name, self.lastSuccess, self.failureCount) = (name, lastSuccess, failureCount)
        }
    }

    private static let backoffMin = Duration.milliseconds(100)
    private static let stuckTime = Duration.seconds(60)

    private let clock: any Clock
    private let executor: (any TaskExecutor)?
    private let wait: @Sendable (Duration) async -> Void
    private let log: @Sendable (Record) -> Void
    private let attemptsLogged = Mutex<[String: Instant]>([:])
    private let recordsByName = Mutex<[String: Record]>([:])

    /// Tasks run on `executor`, or else on the shared thread pool. `sleep` ends early if its task is
    /// cancelled. `log` gets each loop's failures, at most once a minute.
    package init(
        clock: any Clock, executor: (any TaskExecutor)? = nil,
        sleep: @escaping @Sendable (Duration) async -> Void,
        log: @escaping @Sendable (Record) -> Void
    ) {
        self.clock = clock
        self.executor = executor
        wait = sleep
        self.log = log
    }

    package var records: [Record] {
        recordsByName.withLock { $0.values.sorted { $0.name < $1.name } }
    }

    /// Starts a task. Code that the simulator runs must start its tasks here, or on a lane.
    @discardableResult
    package func start(_ body: @escaping @Sendable () async -> Void) -> Task<Void, Never> {
        Task.detached(executorPreference: executor) { await body() }
    }

    /// Returns false if the task is cancelled.
    @discardableResult
    package func sleep(_ duration: Duration) async -> Bool {
        await wait(duration)
        return !Task.isCancelled
    }

    /// Runs `step` every `interval`, until the task is cancelled.
    package func run(_ name: String, every interval: Duration, step: () async throws -> Void) async
    {
        await run(name, step: step) { await sleep(interval) }
    }

    /// Runs `step` and `pause` in turns, until the task is cancelled.
    package func run(
        _ name: String, backoffMax: Duration = .seconds(1), step: () async throws -> Void,
        pause: () async -> Void
    ) async {
        var backoff = Self.backoffMin
        while !Task.isCancelled {
            do {
                try await step()
                let time = clock.wallTime()
                recordsByName.withLock {
                    var record = Record(name: name, lastSuccess: time)
                    record.logged = $0[name]?.logged
                    $0[name] = record
                }
                backoff = Self.backoffMin
            } catch {
                guard !Task.isCancelled else { return }
                record(error, of: name)
                await sleep(backoff)
                backoff = min(backoff * 2, backoffMax)
            }
            await pause()
        }
    }

    /// Like `try?`, for work that its caller repeats or can do without. A failure is logged, at most
    /// once a minute.
    @discardableResult
    package func attempt<Value>(_ name: String, _ body: () async throws -> Value) async -> Value? {
        do { return try await body() } catch {
            let now = clock.now()
            let isDue = attemptsLogged.withLock { logged in
                if let last = logged[name], now - last < Self.stuckTime { return false }
                logged[name] = now
                return true
            }
            var record = Record(name: name, failureCount: 1)
            record.error = "\(error)"
            if isDue, !Task.isCancelled { log(record) }
            return nil
        }
    }

    /// Drops the record of a loop that won't run again.
    package func forget(_ name: String) { recordsByName.withLock { $0[name] = nil } }

    private func record(_ error: any Error, of name: String) {
        let (now, text) = (clock.now(), "\(error)")
        let due = recordsByName.withLock { records -> Record? in
            var record = records[name] ?? Record(name: name)
            defer { records[name] = record }
            let since = record.failingSince ?? now
            (record.error, record.failingSince) = (text, since)
            record.failureCount += 1
            record.isStuck = now - since >= Self.stuckTime
            if let logged = record.logged, now - logged < Self.stuckTime { return nil }
            record.logged = now
            return record
        }
        if let due { log(due) }
    }
}
