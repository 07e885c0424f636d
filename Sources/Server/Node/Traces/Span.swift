package import Raft
package import Replication
internal import Schema
internal import World

/// One stage of the work on a log entry, as an OpenTelemetry span.
///
/// An entry belongs to the trace of its request, whose id is stored in the log. Without such an id,
/// the trace id is derived from group, term and index. So all nodes compute the same trace and span
/// ids for an entry.
package struct Span: Equatable, Sendable {
    /// A traced entry, and the trace that it belongs to.
    package struct Entry: Equatable, Sendable {
        package let group: UInt64
        package let term: Term
        package let index: LogIndex
        package let request: CommandTrace?

        package init(group: UInt64, term: Term, index: LogIndex, request: CommandTrace? = nil) {
            self.group = group
            self.term = term
            self.index = index
            self.request = request
        }

        package var trace: (high: UInt64, low: UInt64) {
            request.map { ($0.high, $0.low) } ?? place
        }

        private var place: (high: UInt64, low: UInt64) {
            let high = mixed(mixed(group) ^ term.rawValue)
            return (high, mixed(high ^ index.rawValue))
        }

        /// Derives a span id from the entry, the node and the span's position there, since a trace
        /// may contain many entries. The command's own span id doesn't depend on a node, because
        /// every node that applies the entry needs it.
        package func span(_ order: UInt64, on node: UInt64) -> UInt64 {
            // Zero isn't a valid span id.
            max(1, mixed(place.low ^ mixed(node << 8 | order)))
        }

        package var root: UInt64 { span(0, on: 0) }
    }

    package let entry: Entry
    package let name: String
    package let id: UInt64
    /// The parent span's ID, or zero if the span has no parent.
    let parent: UInt64
    /// The span's start and end, in nanoseconds since 1970.
    package let start: UInt64
    package let end: UInt64
    /// The number of commands that went through this stage together.
    let count: Int

    package init(
        _ name: String, of entry: Entry, id: UInt64, parent: UInt64, start: UInt64, end: UInt64,
        count: Int
    ) {
        self.name = name
        self.entry = entry
        self.id = id
        self.parent = parent
        self.start = start
        self.end = max(start, end)
        self.count = count
    }
}

/// A round of SplitMix64: each output bit depends on all input bits.
private func mixed(_ number: UInt64) -> UInt64 {
    scrambled(number &+ 0x9E37_79B9_7F4A_7C15)
}

extension Span {
    /// The body for /v1/traces: an `ExportTraceServiceRequest` in OTLP's JSON.
    package static func json(_ spans: [Span], node: UInt64) -> String {
        func attribute(_ key: String, _ value: String) -> String {
            "{\"key\":\"\(key)\",\"value\":{\"stringValue\":\"\(value)\"}}"
        }
        func attribute(_ key: String, _ value: some BinaryInteger) -> String {
            "{\"key\":\"\(key)\",\"value\":{\"intValue\":\"\(value)\"}}"
        }
        let items = spans.map { span in
            let trace = span.entry.trace
            let parent = span.parent == 0 ? "" : "\"parentSpanId\":\"\(hex(span.parent))\","
            let attributes = [
                attribute("cairn.group", span.entry.group),
                attribute("cairn.term", span.entry.term.rawValue),
                attribute("cairn.index", span.entry.index.rawValue),
                attribute("cairn.count", span.count),
            ]
            return "{\"traceId\":\"\(hex(trace.high))\(hex(trace.low))\","
                + "\"spanId\":\"\(hex(span.id))\",\(parent)\"name\":\"\(span.name)\","
                + "\"kind\":\(span.id == span.entry.root ? 2 : 1),\"startTimeUnixNano\":\"\(span.start)\","
                + "\"endTimeUnixNano\":\"\(span.end)\","
                + "\"attributes\":[\(attributes.joined(separator: ","))]}"
        }
        let resource = [
            attribute("service.name", "cairn"), attribute("service.instance.id", "\(node)"),
        ]
        return "{\"resourceSpans\":[{\"resource\":{\"attributes\":["
            + resource.joined(separator: ",")
            + "]},\"scopeSpans\":[{\"scope\":{\"name\":\"cairn\"},\"spans\":["
            + items.joined(separator: ",") + "]}]}]}"
    }

    private static func hex(_ number: UInt64) -> String {
        let digits = String(number, radix: 16)
        return String(repeating: "0", count: 16 - digits.utf8.count) + digits
    }
}
