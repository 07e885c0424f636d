internal import Synchronization

/// The metrics of one process (or of one simulated node), and their text for Prometheus. `main`
/// creates the registry and passes it down; there is no global registry.
///
/// 1. Registering a family again with the same description returns the existing family. Names and
///    labels are constants in the code, so an invalid name is a bug, and traps.
/// 2. A family has at most `childCountMax` sets of label values. Further ones are counted together
///    under the value "other" for every label, and the family's name appears in
///    `cairn_metrics_overflow_total`: use a label with fewer values.
/// 3. Counting takes no lock, but `family.child(…)` does. So keep the child instead of looking it
///    up again.
package final class MetricsRegistry: Sendable {
    private let childCountMax: Int
    private let families = Mutex<[String: any AnyMetricFamily]>([:])

    package init(childCountMax: Int = 64) {
        self.childCountMax = childCountMax
    }

    // MARK: - Registering

    package func counter(_ name: String, _ help: String) -> Counter {
        counter(name, help, labels: []).child()
    }

    package func counter(
        _ name: String, _ help: String, labels: [String], childCountMax: Int? = nil
    ) -> MetricFamily<Counter> {
        precondition(name.hasSuffix("_total"), "\(name): the name must end in _total")
        return family(name, help, labels, childCountMax) { Counter() }
    }

    package func gauge(_ name: String, _ help: String) -> Gauge {
        gauge(name, help, labels: []).child()
    }

    package func gauge(_ name: String, _ help: String, labels: [String]) -> MetricFamily<Gauge> {
        family(name, help, labels) { Gauge() }
    }

    package func seconds(_ name: String, _ help: String) -> SecondsGauge {
        seconds(name, help, labels: []).child()
    }

    package func seconds(
        _ name: String, _ help: String, labels: [String]
    ) -> MetricFamily<SecondsGauge> {
        precondition(name.hasSuffix("_seconds"), "\(name): the name must end in the unit")
        return family(name, help, labels) { SecondsGauge() }
    }

    package func secondsCounter(_ name: String, _ help: String) -> SecondsCounter {
        precondition(name.hasSuffix("_seconds_total"), "\(name): the name must end in the unit")
        return family(name, help, []) { SecondsCounter() }.child()
    }

    package func histogram(_ name: String, _ help: String, _ buckets: HistogramBuckets) -> Histogram
    {
        histogram(name, help, buckets, labels: []).child()
    }

    package func histogram(
        _ name: String, _ help: String, _ buckets: HistogramBuckets, labels: [String],
        childCountMax: Int? = nil
    ) -> MetricFamily<Histogram> {
        precondition(
            name.hasSuffix(buckets.unit.suffix), "\(name): the name must end in the unit")
        return family(name, help, labels, childCountMax) { Histogram(buckets) }
    }

    private func family<M: Metric>(
        _ name: String, _ help: String, _ labels: [String], _ childCountMax: Int? = nil,
        _ make: @escaping @Sendable () -> M
    ) -> MetricFamily<M> {
        precondition(isName(name, mayHaveColons: true), "\(name): not a metric's name")
        for label in labels {
            precondition(
                isName(label, mayHaveColons: false) && !label.hasPrefix("__") && label != "le",
                "\(label): not a label's name")
        }
        return families.withLock { families in
            if let known = families[name] {
                guard let same = known as? MetricFamily<M>, same.help == help, same.labels == labels
                else { preconditionFailure("\(name) is registered as something else") }
                return same
            }
            let new = MetricFamily(
                name: name, help: help, labels: labels,
                childCountMax: childCountMax ?? self.childCountMax, make: make)
            families[name] = new
            return new
        }
    }

    // MARK: - Text

    package static let contentType = "text/plain; version=0.0.4; charset=utf-8"

    /// Appends all metrics in Prometheus's text format, sorted by name and then by label values.
    /// Counters keep changing meanwhile: each value was current at some moment of the call, and a
    /// histogram's count is the sum of its buckets.
    package func write(to output: inout [UInt8]) {
        let families = families.withLock { families in
            families.values.sorted { $0.name < $1.name }
        }
        for family in families { family.write(to: &output) }
        let overflown = families.filter { $0.overflowCount > 0 }
        guard !overflown.isEmpty else { return }
        let name = "cairn_metrics_overflow_total"
        output.appendHead(
            name, "Lookups of label values beyond a metric's limit, counted as other.", "counter")
        for family in overflown {
            output.appendSample(
                name, labels: [("metric", family.name)], value: String(family.overflowCount))
        }
    }
}

private func isName(_ name: String, mayHaveColons: Bool) -> Bool {
    guard let first = name.utf8.first, !(48...57).contains(first) else { return false }
    return name.utf8.allSatisfy { byte in
        switch byte {
        // These are the ASCII digits, letters and the underscore.
        case 48...57, 65...90, 95, 97...122: true
        case 58: mayHaveColons
        default: false
        }
    }
}

/// One metric with all its label values.
package final class MetricFamily<M: Metric>: AnyMetricFamily {
    private struct Children {
        var byValues: [[String]: M] = [:]
        var overflowCount: UInt64 = 0
    }

    let name: String
    let help: String
    let labels: [String]
    private let childCountMax: Int
    private let make: @Sendable () -> M
    private let children = Mutex(Children())

    init(
        name: String, help: String, labels: [String], childCountMax: Int,
        make: @escaping @Sendable () -> M
    ) {
        self.name = name
        self.help = help
        self.labels = labels
        self.childCountMax = childCountMax
        self.make = make
    }

    /// Returns the time series for these label values, which are given in the order of the labels.
    /// Values longer than 128 bytes are truncated.
    package func child(_ values: String...) -> M {
        precondition(values.count == labels.count, "\(name) has \(labels.count) labels")
        // A Unicode scalar has up to four bytes, so 32 scalars fit into 128.
        var values = values
        for index in values.indices where values[index].utf8.count > 128 {
            values[index] = String(values[index].unicodeScalars.prefix(32))
        }
        return children.withLock { children in
            if let known = children.byValues[values] { return known }
            var key = values
            if children.byValues.count >= childCountMax {
                children.overflowCount += 1
                key = labels.map { _ in "other" }
                if let other = children.byValues[key] { return other }
            }
            let child = make()
            children.byValues[key] = child
            return child
        }
    }

    /// Replaces all time series of this metric, so that a series that has gone stops reporting its
    /// last value. Series beyond the limit are dropped from the end, and count as overflow.
    package func show(_ shown: [(values: [String], set: (M) -> Void)]) {
        children.withLock { children in
            var kept: [[String]: M] = [:]
            for (values, set) in shown.prefix(childCountMax) {
                precondition(values.count == labels.count, "\(name) has \(labels.count) labels")
                let child = children.byValues[values] ?? make()
                set(child)
                kept[values] = child
            }
            children.overflowCount += UInt64(max(0, shown.count - childCountMax))
            children.byValues = kept
        }
    }

    var overflowCount: UInt64 { children.withLock { $0.overflowCount } }

    func write(to output: inout [UInt8]) {
        output.appendHead(name, help, M.typeName)
        let children = children.withLock { children in
            children.byValues.sorted { $0.key.lexicographicallyPrecedes($1.key) }
        }
        for (values, child) in children {
            child.write(to: &output, name: name, labels: Array(zip(labels, values)))
        }
    }
}

private protocol AnyMetricFamily: Sendable {
    var name: String { get }
    var overflowCount: UInt64 { get }
    func write(to output: inout [UInt8])
}
