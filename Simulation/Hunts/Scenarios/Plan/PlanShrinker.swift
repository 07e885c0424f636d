internal import Servers
internal import VirtualWorld
internal import World

/// Makes a plan smaller for as long as it still fails in the same way. This is delta debugging
/// (Zeller and Hildebrandt, 2002), applied to each part of the plan until no part shrinks any more.
package struct PlanShrinker {
    /// The smallest failing plan so far.
    package private(set) var plan: Plan
    package private(set) var runCount = 0

    /// Runs a plan. Returns the report if it still fails in the same way.
    private let failure: (Plan) -> SimulationRun.Report?
    private let mayGoOn: () -> Bool
    /// The report of the current plan's run.
    private var report: SimulationRun.Report

    /// Each shrunk plan keeps this much time without faults. With less, it would fail just because
    /// the cluster had no time to recover.
    private static let rest: Duration = .seconds(12)
    /// How many seeds to try for each smaller plan. Shrinking shifts all later random draws, so the
    /// failure may need another seed.
    private static let seedCount: UInt64 = 3

    /// Nil if the plan doesn't fail.
    package init?(
        _ plan: Plan, failure: @escaping (Plan) -> SimulationRun.Report?,
        mayGoOn: @escaping () -> Bool = { true }
    ) {
        guard let report = failure(plan) else { return nil }
        self.plan = plan
        self.failure = failure
        self.mayGoOn = mayGoOn
        self.report = report
    }

    package mutating func shrink() {
        var before: Plan
        repeat {
            before = plan
            fixCrashes()
            leaveOutFaults()
            clearDice()
            leaveOutClients()
            lessen()
            shortenTimes()
            round()
        } while plan != before && mayGoOn()
    }

    /// Takes a smaller plan if it fails too, with this seed or another.
    @discardableResult
    private mutating func attempt(_ change: (inout Plan) -> Void) -> Bool {
        var smaller = plan
        change(&smaller)
        guard smaller != plan else { return false }
        for offset in 0..<Self.seedCount {
            guard mayGoOn() else { return false }
            var candidate = smaller
            candidate.seed &+= offset
            runCount += 1
            if let report = failure(candidate) {
                plan = candidate
                self.report = report
                return true
            }
        }
        return false
    }

    /// Turns the disks' random crashes into planned faults, so that each can be removed separately.
    private mutating func fixCrashes() {
        guard plan.disk.crashProbability > 0 else { return }
        let crashes = report.crashes
        attempt {
            $0.disk.crashProbability = 0
            $0.faults += crashes
            $0.sortFaults()
        }
    }

    private mutating func leaveOutFaults() {
        var size = plan.faults.count
        while size >= 1 {
            var start = 0
            while start < plan.faults.count {
                let range = start..<min(start + size, plan.faults.count)
                if !attempt({ $0.faults.removeSubrange(range) }) { start += size }
            }
            size /= 2
        }
    }

    private mutating func clearDice() {
        for die in Plan.dice { attempt { $0[keyPath: die.path] = 0 } }
    }

    private mutating func leaveOutClients() {
        for place in plan.clients.indices.reversed() where plan.clients.count > 1 {
            attempt { $0.clients.remove(at: place) }
        }
        for place in plan.clients.indices {
            least(\.clients[place], from: 0)
        }
    }

    private mutating func lessen() {
        least(\.groupCount, from: 1)
        least(\.keyCount, from: 1)
        attempt { $0.valueByteCount = 0 }
        least(\.spareCount, from: 0)
        for feature in Feature.allCases { attempt { $0.features.remove(feature) } }
        if plan.hasServers { attempt { $0.nodeCount = 1 } }
        attempt { $0.usesLeases = false }
        attempt { $0.isEncrypted = false }
        if plan.nodeCount > 3 { attempt { $0.nodeCount = 3 } }
    }

    /// Finds the smallest value that still fails, assuming that all larger values fail too.
    private mutating func least(_ path: WritableKeyPath<Plan, Int>, from bound: Int) {
        var lower = bound
        while lower < plan[keyPath: path] {
            let middle = lower + (plan[keyPath: path] - lower) / 2
            if !attempt({ $0[keyPath: path] = middle }) { lower = middle + 1 }
        }
    }

    private mutating func shortenTimes() {
        let last = plan.faults.map { $0.at + $0.duration }.max() ?? .zero
        attempt {
            $0.healAt = min($0.healAt, last.roundedUpToSeconds)
            $0.stopAt = $0.healAt
            $0.endAt = $0.stopAt + Self.rest
        }
        attempt {
            $0.stopAt = max($0.healAt, $0.stopAt / 2).roundedUpToSeconds
            $0.endAt = $0.stopAt + Self.rest
        }
    }

    /// Rounds numbers, to show that their exact values don't matter.
    private mutating func round() {
        for place in plan.faults.indices {
            for unit in [1_000_000_000, 100_000_000, 10_000_000, 1_000_000] {
                let didRound = attempt { plan in
                    let fault = plan.faults[place]
                    plan.faults[place].at = fault.at.rounded(to: unit)
                    if fault.duration > .zero {
                        plan.faults[place].duration = max(
                            .nanoseconds(unit), fault.duration.rounded(to: unit))
                    }
                    plan.sortFaults()
                }
                if didRound { break }
            }
        }
    }
}

extension Duration {
    fileprivate func rounded(to unit: Int) -> Duration {
        .nanoseconds((Int(nanoseconds) + unit / 2) / unit * unit)
    }

    fileprivate var roundedUpToSeconds: Duration {
        .seconds((nanoseconds + 999_999_999) / 1_000_000_000)
    }
}
