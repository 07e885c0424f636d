package import World

/// The failures of a storage node's background tasks. Each task retries by itself, so only a step
/// that keeps failing needs an operator.
package struct MaintenanceFailures: Sendable {
    package enum Step: String, CaseIterable, Sendable {
        case checkpoint
        case duplicates = "removing chunks that are on two disks"
        case scrubResuming = "reading the scrub's progress"
        case scrubListing = "listing chunks for the scrub"
        case scrubProgress = "saving the scrub's progress"
        case garbageListing = "listing chunks for garbage collection"
        case condemning = "marking garbage"
        case deleting = "deleting garbage"
        case purgeListing = "listing deleted chunks"
        case purging = "purging deleted chunks"
        case owedListing = "listing owed replicas"
        case owedClearing = "clearing an owed replica"
        case dropping = "dropping replicas that have moved"
        case converting = "moving a chunk between tiers"
        case repair = "repairing a replica"
        case coldStore = "using the cold store"
        case retirement = "encrypting older volumes"

        /// Whether the step fails when another node is down, which has a report of its own.
        fileprivate var needsPeers: Bool {
            [.coldStore, .condemning, .deleting, .converting, .repair].contains(self)
        }
    }

    private struct Streak {
        var count = 0
        var last: Instant
        var reason: String
        var logged: Instant?
    }

    /// The number of failures in a row that are reported, and for how long after the last one.
    private static let reportedCountMin = 3
    private static let reportTime = Duration.seconds(600)
    private static let logInterval = Duration.seconds(60)

    private var streaks: [Step: Streak] = [:]
    private var successes: [Step: WallTime] = [:]
    package private(set) var count: UInt64 = 0

    package init() {}

    /// Returns whether to log the failure, which is once a minute for each step.
    package mutating func record(_ reason: String, of step: Step, at now: Instant) -> Bool {
        var streak = streaks[step] ?? Streak(last: now, reason: reason)
        (streak.count, streak.last, streak.reason) = (streak.count + 1, now, reason)
        let isLogged = streak.logged.map { now - $0 >= Self.logInterval } ?? true
        if isLogged { streak.logged = now }
        streaks[step] = streak
        count += 1
        return isLogged
    }

    package mutating func recordSuccess(of step: Step, at date: WallTime) {
        streaks[step]?.count = 0
        successes[step] = date
    }

    /// Each step that has run, with its failures since its last success.
    package var steps: [(name: String, failureCount: Int, lastSuccess: WallTime?)] {
        Step.allCases.filter { streaks[$0] != nil || successes[$0] != nil }.map {
            ($0.rawValue, streaks[$0]?.count ?? 0, successes[$0])
        }
    }

    /// The reason of the step's latest failure, if that is no older than `time`.
    func reason(of step: Step, since time: Instant) -> String? {
        streaks[step].flatMap { $0.last >= time ? $0.reason : nil }
    }

    /// A sentence for each step that keeps failing on this node's own disk.
    package func problems(at now: Instant) -> [String] {
        Step.allCases.filter { !$0.needsPeers }.compactMap { step in
            guard let streak = streaks[step], streak.count >= Self.reportedCountMin,
                now - streak.last < Self.reportTime
            else { return nil }
            return "\(step.rawValue) has failed \(streak.count) times in a row (\(streak.reason)); "
                + "check the disk with the chunks"
        }
    }
}

extension StorageMaintenance {
    /// `observer` gets the failures that are worth a line in the log.
    package func observeFailures(
        _ observer: @escaping @Sendable (MaintenanceFailures.Step, _ reason: String) -> Void
    ) {
        failureObserver = observer
    }

    /// Like `try?`, but records the failure.
    @discardableResult
    func attempt<Value>(
        _ step: MaintenanceFailures.Step, _ body: () async throws -> Value
    ) async -> Value? {
        do {
            let value = try await body()
            failures.recordSuccess(of: step, at: node.clock.wallTime())
            return value
        } catch {
            record(error, of: step)
            return nil
        }
    }

    func record(_ error: any Error, of step: MaintenanceFailures.Step) {
        guard !isStopped, failures.record("\(error)", of: step, at: client.lane.clock.now()) else {
            return
        }
        failureObserver?(step, "\(error)")
    }
}
