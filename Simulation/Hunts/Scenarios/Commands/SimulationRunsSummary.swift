internal import JSON
internal import Servers
internal import VirtualWorld

/// The combined results of many runs.
package struct SimulationRunsSummary: Sendable {
    package struct Failure: Sendable {
        package let run: NamedSimulationPlan
        package let flaw: CheckFailure

        /// The failed check, and the `cairn-sim` command to run next.
        package var text: String {
            """
            seed \(run.plan.seed) of \(run.scenario): \(flaw)
              replay: cairn-sim replay \(run.reference) [--html]
              shrink: cairn-sim shrink \(run.reference)

            """
        }
    }

    package private(set) var seedCount = 0
    package private(set) var fileCount = 0
    package private(set) var seedCounts: [String: Int] = [:]
    package private(set) var failures: [Failure] = []
    package private(set) var eventCount = 0
    /// The total virtual time.
    package private(set) var nanoseconds: UInt64 = 0
    package private(set) var operationCount = 0
    package private(set) var faults: [String: Int] = [:]
    package private(set) var actions: [String: Int] = [:]
    /// For each kind of command, the number of runs of whole servers that had it.
    private var commandKinds: [String: Int] = [:]
    package private(set) var coverage = CoverageCounters()
    /// The longest wait of a caller after the cluster was healed.
    package private(set) var longestWait: Duration = .zero
    /// The total real time.
    package var duration: Duration = .zero

    package init() {}

    mutating func add(_ report: SimulationRun.Report, of run: NamedSimulationPlan) -> Failure? {
        if run.path == nil { seedCount += 1 } else { fileCount += 1 }
        seedCounts[run.scenario, default: 0] += 1
        eventCount += report.eventCount
        nanoseconds += report.nanoseconds
        operationCount += report.operationCount
        faults.merge(report.faults, uniquingKeysWith: +)
        actions.merge(report.actions, uniquingKeysWith: +)
        for kind in report.commandKinds { commandKinds[kind, default: 0] += 1 }
        coverage.add(report.coverage)
        longestWait = max(longestWait, report.longestWait)
        guard let flaw = report.flaw else { return nil }
        let failure = Failure(run: run, flaw: flaw)
        failures.append(failure)
        return failure
    }

    private var simulatedHours: Double { Double(nanoseconds) / 3.6e12 }
    private var seconds: Double { max(duration / .seconds(1), 1e-6) }

    package var text: String {
        let files = fileCount == 0 ? "" : ", \(fileCount) files"
        let faults = faults.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }
        if seedCounts.keys.allSatisfy({ Scenario(rawValue: $0)?.hasServers == true }) {
            return textOfServers(faults)
        }
        let reached = CoveragePoint.allCases.filter { coverage[$0] > 0 }
            .map { "\($0) \(coverage[$0])" }
        let missing = coverage.missing.map { "\($0)" }
        return """
            \(seedCount) seeds\(files), \(failures.count) failed
            \(simulatedHours.text(places: 2)) h simulated in \(seconds.text(places: 1)) s: \
            \((simulatedHours / seconds).text(places: 3)) h/s, \
            \((Double(eventCount) / seconds).text(places: 0)) events/s
            \(operationCount) operations checked; the longest wait while all was well: \
            \((longestWait / .seconds(1)).text(places: 1)) s
            faults: \(faults.isEmpty ? "none" : faults.joined(separator: ", "))
            reached: \(reached.isEmpty ? "nothing" : reached.joined(separator: ", "))
            never reached: \(missing.isEmpty ? "none" : missing.joined(separator: ", "))

            """
    }

    private func textOfServers(_ faults: [String]) -> String {
        let actions = actions.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }
        let promises = Promise.allCases.map { promise in
            let count = failures.count { $0.flaw.checker == CheckFailure.Checker(promise) }
            return "\(promise.rawValue): \(count == 0 ? "held" : "broken in \(count)")\n"
        }
        return """
            \(seedCount) seeds, \(failures.count) failed
            \((simulatedHours * 60).text(places: 0)) minutes simulated in \(seconds.text(places: 1)) s
            Injected: \(faults.isEmpty ? "no faults" : faults.joined(separator: ", "))
            Users and operator: \(actions.joined(separator: ", "))
            \(promises.joined())
            """
    }

    package var json: String {
        func number(_ value: Int) -> JSONValue { JSONValue(.number(JSONNumber(value))) }
        func counts(_ counts: [String: Int]) -> JSONValue {
            JSONValue(
                .object(
                    counts.sorted { $0.key < $1.key }.map { JSONMember($0.key, number($0.value)) }))
        }
        let failures = failures.map { failure in
            JSONValue(
                .object([
                    // The seed is a string, because it may have more bits than a JSON reader's
                    // numbers.
                    JSONMember("seed", JSONValue(.string("\(failure.run.plan.seed)"))),
                    JSONMember("scenario", JSONValue(.string(failure.run.scenario))),
                    JSONMember("checker", JSONValue(.string(failure.flaw.checker.rawValue))),
                    JSONMember("reason", JSONValue(.string(failure.flaw.reason))),
                    JSONMember(
                        "replay", JSONValue(.string("cairn-sim replay \(failure.run.reference)"))),
                ]))
        }
        return JSONValue(
            .object([
                JSONMember("seeds", number(seedCount)),
                JSONMember("files", number(fileCount)),
                JSONMember("scenarios", counts(seedCounts)),
                JSONMember("failed", JSONValue(.array(failures))),
                JSONMember("simulated-milliseconds", number(Int(nanoseconds / 1_000_000))),
                JSONMember("milliseconds", number(Int(seconds * 1000))),
                JSONMember("events", number(eventCount)),
                JSONMember("events-per-second", number(Int(Double(eventCount) / seconds))),
                JSONMember("operations", number(operationCount)),
                JSONMember(
                    "longest-wait-milliseconds",
                    number(Int(longestWait / .milliseconds(1)))),
                JSONMember("faults", counts(faults)),
                JSONMember("commands", counts(commandKinds)),
                JSONMember(
                    "coverage",
                    JSONValue(
                        .object(
                            CoveragePoint.allCases.map {
                                JSONMember("\($0)", number(coverage[$0]))
                            }))),
            ])
        ).text + "\n"
    }
}

extension Double {
    /// Formats the number with `places` decimal places.
    fileprivate func text(places: Int) -> String {
        let scale = (0..<places).reduce(1) { scale, _ in scale * 10 }
        let (whole, rest) = Int((self * Double(scale)).rounded())
            .quotientAndRemainder(dividingBy: scale)
        guard places > 0 else { return "\(whole)" }
        return "\(whole).\(String(scale + rest).dropFirst())"
    }
}
