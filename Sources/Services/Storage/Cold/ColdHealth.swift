package import Schema
internal import World

/// How a node's recent requests to the cold store have ended.
struct ColdHealth {
    enum Operation: CaseIterable {
        case probe, list, get, put, delete
    }

    /// A failure is reported for this long, unless the same operation succeeds earlier.
    private static let reportTime = Duration.seconds(300)

    /// The duration of the last probe, unless it has failed.
    var latency: Duration?
    private var failures: [Operation: (error: StorageError, time: Instant)] = [:]

    mutating func record(_ error: StorageError, of operation: Operation, at now: Instant) {
        failures[operation] = (error, now)
        if operation == .probe { latency = nil }
    }

    mutating func recordSuccess(of operation: Operation) {
        // The end of an outage explains the other failures too.
        if failures.removeValue(forKey: operation) != nil, operation == .probe { failures = [:] }
    }

    func failure(at now: Instant) -> StorageError? {
        Operation.allCases.compactMap { failures[$0] }.first { now - $0.time < Self.reportTime }?
            .error
    }
}

extension ColdReport {
    private static let slowMilliseconds: UInt64 = 2_000

    /// Says so if the store answers, but slowly.
    package var slowness: String? {
        guard failure == nil, let milliseconds, milliseconds > Self.slowMilliseconds else {
            return nil
        }
        return "the cold store is slow: a listing took \(milliseconds / 1_000) s"
    }
}
