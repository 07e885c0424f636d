internal import Synchronization
internal import World

/// One time series. A family has one for each set of label values.
package protocol Metric: AnyObject, Sendable {
    static var typeName: String { get }
    func write(to output: inout [UInt8], name: String, labels: [(String, String)])
}

/// A monotonic counter. An increment is one relaxed atomic add.
package final class Counter: Metric {
    package static let typeName = "counter"

    private let count = Atomic<UInt64>(0)

    init() {}

    package func add(_ amount: UInt64 = 1) { count.wrappingAdd(amount, ordering: .relaxed) }

    package var value: UInt64 { count.load(ordering: .relaxed) }

    /// Mirrors a total that is counted elsewhere. A lower total is stale, and is ignored.
    package func advance(to total: UInt64) { count.max(total, ordering: .relaxed) }

    package func write(to output: inout [UInt8], name: String, labels: [(String, String)]) {
        output.appendSample(name, labels: labels, value: String(value))
    }
}

/// An integer that goes up and down, such as a queue depth, a size or a Raft term.
package final class Gauge: Metric {
    package static let typeName = "gauge"

    private let level = Atomic<Int>(0)

    init() {}

    package func set(_ value: Int) { level.store(value, ordering: .relaxed) }
    package func add(_ amount: Int) { level.wrappingAdd(amount, ordering: .relaxed) }

    package var value: Int { level.load(ordering: .relaxed) }

    package func write(to output: inout [UInt8], name: String, labels: [(String, String)]) {
        output.appendSample(name, labels: labels, value: String(value))
    }
}

/// A gauge for a duration, exported in seconds.
package final class SecondsGauge: Metric {
    package static let typeName = "gauge"

    private let nanoseconds = Atomic<UInt64>(0)

    init() {}

    /// A negative duration counts as zero.
    package func set(_ time: Duration) {
        nanoseconds.store(UInt64(max(0, time.nanoseconds)), ordering: .relaxed)
    }

    package func write(to output: inout [UInt8], name: String, labels: [(String, String)]) {
        let value = HistogramBuckets.Unit.seconds.text(nanoseconds.load(ordering: .relaxed))
        output.appendSample(name, labels: labels, value: value)
    }
}

/// A monotonic counter for a duration, exported in seconds.
package final class SecondsCounter: Metric {
    package static let typeName = "counter"

    private let nanoseconds = Atomic<UInt64>(0)

    init() {}

    package func advance(to total: Duration) {
        nanoseconds.max(UInt64(max(0, total.nanoseconds)), ordering: .relaxed)
    }

    package func write(to output: inout [UInt8], name: String, labels: [(String, String)]) {
        let value = HistogramBuckets.Unit.seconds.text(nanoseconds.load(ordering: .relaxed))
        output.appendSample(name, labels: labels, value: value)
    }
}

/// The upper bounds of a histogram's buckets.
package struct HistogramBuckets: Sendable {
    package enum Unit: Sendable {
        /// Durations, observed in nanoseconds and exported in seconds.
        case seconds
        case bytes
        /// Plain counts, such as the size of a batch.
        case items

        var suffix: String {
            switch self {
            case .seconds: "_seconds"
            case .bytes: "_bytes"
            case .items: ""
            }
        }
    }

    static let countMax = 31

    let unit: Unit
    let bounds: [UInt64]

    /// The bounds must be in ascending order, and there may be at most 31.
    package init(_ unit: Unit, _ bounds: [UInt64]) {
        precondition(
            !bounds.isEmpty && bounds.count <= Self.countMax
                && zip(bounds, bounds.dropFirst()).allSatisfy(<),
            "a histogram needs 1 to \(Self.countMax) ascending bounds")
        self.unit = unit
        self.bounds = bounds
    }

    /// Latency buckets from 10 µs (a cached read) to 50 s (a stalled disk), in steps of 1, 2 and 5.
    package static let latency = HistogramBuckets(
        .seconds,
        (4...10).flatMap { exponent in
            let decade = (0..<exponent).reduce(1 as UInt64) { product, _ in product * 10 }
            return [decade, 2 * decade, 5 * decade]
        })

    /// Size buckets from 64 bytes to 4 GiB, growing by a factor of 4.
    package static let size = HistogramBuckets(.bytes, (3...16).map { 1 << (2 * $0) })

    /// Batch size buckets from 1 to 4096, growing by a factor of 2.
    package static let batch = HistogramBuckets(.items, (0...12).map { 1 << $0 })
}

/// A lock-free histogram. An observation costs a search of at most five steps and two relaxed
/// atomic adds. The sum wraps after 2^64, which for nanoseconds is five hundred years.
package final class Histogram: Metric {
    package static let typeName = "histogram"

    private let buckets: HistogramBuckets
    /// One count for each bound, then one for larger values.
    private let counts: [32 of Atomic<UInt64>] = .init { _ in Atomic(0) }
    private let sum = Atomic<UInt64>(0)

    init(_ buckets: HistogramBuckets) {
        self.buckets = buckets
    }

    package func observe(_ value: UInt64) {
        counts[bucket(of: value)].wrappingAdd(1, ordering: .relaxed)
        sum.wrappingAdd(value, ordering: .relaxed)
    }

    /// Records a duration; the buckets must be in seconds. A negative duration, from a clock that
    /// jumped, counts as zero.
    package func observe(_ duration: Duration) {
        observe(UInt64(max(0, duration.nanoseconds)))
    }

    /// Returns the index of the first bucket whose upper bound is at least `value`.
    private func bucket(of value: UInt64) -> Int {
        var low = 0
        var high = buckets.bounds.count
        while low < high {
            let middle = (low + high) / 2
            if buckets.bounds[middle] < value { low = middle + 1 } else { high = middle }
        }
        return low
    }

    package func write(to output: inout [UInt8], name: String, labels: [(String, String)]) {
        var total: UInt64 = 0
        for index in 0...buckets.bounds.count {
            total += counts[index].load(ordering: .relaxed)
            let bound =
                index < buckets.bounds.count ? buckets.unit.text(buckets.bounds[index]) : "+Inf"
            output.appendSample(
                name + "_bucket", labels: labels + [("le", bound)], value: String(total))
        }
        output.appendSample(
            name + "_sum", labels: labels,
            value: buckets.unit.text(sum.load(ordering: .relaxed)))
        output.appendSample(name + "_count", labels: labels, value: String(total))
    }
}

extension HistogramBuckets.Unit {
    /// Formats a value in this unit. Nanoseconds become decimal seconds, without rounding.
    fileprivate func text(_ value: UInt64) -> String {
        guard case .seconds = self else { return String(value) }
        let (seconds, nanoseconds) = value.quotientAndRemainder(dividingBy: 1_000_000_000)
        if nanoseconds == 0 { return String(seconds) }
        var digits = String(nanoseconds)
        digits = String(repeating: "0", count: 9 - digits.utf8.count) + digits
        while digits.hasSuffix("0") { digits.removeLast() }
        return "\(seconds).\(digits)"
    }
}
