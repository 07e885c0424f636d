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
    }

    private static let backoffMin = Duration.milliseconds(100)
    private static let stuckTime = Duration.seconds(60)

    private let clock: any Clock
    private let sleep: @Sendable (Duration) async -> Void
    private let log: @Sendable (Record) -> Void
    private let recordsByName = Mutex<[String: Record]>([:])

    /// `log` gets each loop's failures, at most once a minute.
    package init(
        clock: any Clock, sleep: @escaping @Sendable (Duration) async -> Void,
        log: @escaping @Sendable (Record) -> Void
    ) {
        self.clock = clock
        self.sleep = sleep
        self.log = log
    }

    package var records: [Record] {
        recordsByName.withLock { $0.values.sorted { $0.name < $1.name } }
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
                    $0[name] = Record(name: name, lastSuccess: time, logged: $0[name]?.logged)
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
