internal import APIModel
internal import Synchronization
internal import World

/// The requests, latency and disk space of this node in each minute of the last day. It is kept in
/// memory, for the charts of clusters that have no Prometheus.
final class ActivityHistory: Sendable {
    private struct MinuteStatistics {
        /// Minutes since 1970.
        let number: Int64
        var requestCount = 0
        var refusedCount = 0
        var failedCount = 0
        /// A latency histogram: the number of requests in each bucket of `latencyBounds`.
        var latencies = [UInt32](repeating: 0, count: ActivityHistory.latencyBounds.count)
        var space: (used: Int, free: Int)?
    }

    private static let minuteCountMax: Int64 = 24 * 60
    private static let nanosecondsPerMinute: Int64 = 60_000_000_000
    /// The upper bounds of the latency buckets in microseconds, from 0.1 ms to a minute. Each is
    /// 25% above the previous one.
    private static let latencyBounds = Array(sequence(first: 100) { $0 + $0 / 4 }.prefix(61))

    private let clock: any Clock
    private let minutes = Mutex<[MinuteStatistics]>([])

    init(clock: any Clock) { self.clock = clock }

    /// `latency` is nil for requests whose duration isn't up to the server.
    func add(status: Int, latency: Duration?) {
        let bucket = latency.map { latency in
            Self.latencyBounds.firstIndex { latency.nanoseconds / 1_000 <= $0 }
                ?? Self.latencyBounds.count - 1
        }
        updateCurrent { minute in
            minute.requestCount += 1
            if status == 429 { minute.refusedCount += 1 }
            if status >= 500 { minute.failedCount += 1 }
            if let bucket { minute.latencies[bucket] += 1 }
        }
    }

    func setSpace(used: Int, free: Int) { updateCurrent { $0.space = (used, free) } }

    /// The samples of the last `count` minutes, oldest first. The last sample covers the current,
    /// incomplete minute.
    func samples(ofLast count: Int) -> [API.HistorySample] {
        let first = currentNumber - Int64(count)
        return minutes.withLock { $0.filter { $0.number > first } }.map { minute in
            API.HistorySample {
                $0.time = WallTime(nanosecondsSince1970: minute.number * Self.nanosecondsPerMinute)
                $0.requestCount = minute.requestCount
                $0.refusedCount = minute.refusedCount
                $0.failedCount = minute.failedCount
                $0.medianLatency = Self.percentile(50, of: minute.latencies)
                $0.tailLatency = Self.percentile(99, of: minute.latencies)
                $0.byteCountUsed = minute.space?.used
                $0.byteCountFree = minute.space?.free
            }
        }
    }

    private var currentNumber: Int64 {
        clock.wallTime().nanosecondsSince1970 / Self.nanosecondsPerMinute
    }

    private func updateCurrent(_ update: (inout MinuteStatistics) -> Void) {
        minutes.withLock { minutes in
            let number = currentNumber
            if minutes.last?.number != number {
                // Drop old samples, and those that lie in the future because the clock was set
                // back.
                minutes.removeAll {
                    $0.number >= number || $0.number <= number - Self.minuteCountMax
                }
                minutes.append(MinuteStatistics(number: number))
            }
            update(&minutes[minutes.count - 1])
        }
    }

    private static func percentile(_ percent: Int, of counts: [UInt32]) -> Int? {
        var rank = (counts.reduce(0) { $0 + Int($1) } * percent + 99) / 100
        for (count, bound) in zip(counts, latencyBounds) where count > 0 {
            rank -= Int(count)
            if rank <= 0 { return bound }
        }
        return nil
    }
}
