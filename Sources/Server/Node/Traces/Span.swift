package import Raft
package import Replication
internal import Schema
internal import World

/// An OpenTelemetry span: an HTTP request, a chunk's way to a node, or a stage of a log entry.
package struct Span: Equatable, Sendable {
    /// A traced entry. It belongs to the trace of its request, whose id is stored in the log. Without
    /// such an id, the trace id is derived from group, term and index. So all nodes compute the same
    /// trace and span ids for an entry.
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

    let traceHigh: UInt64
    let traceLow: UInt64
    package let name: String
    package let id: UInt64
    /// The parent span's ID, or zero if the span has no parent.
    let parent: UInt64
    /// The span's start and end, in nanoseconds since 1970.
    package let start: UInt64
    package let end: UInt64
    /// Whether the span covers a whole request, which OpenTelemetry calls a server span.
    var isRequest = false
    var hasFailed = false
    var attributes: [Attribute] = []

    struct Attribute: Equatable, Sendable {
        let key: String
        let value: UInt64
    }
}

extension Span {
    /// `count` is the number of commands that went through this stage together.
    package init(
        _ name: String, of entry: Entry, id: UInt64, parent: UInt64, start: UInt64, end: UInt64,
        count: Int
    ) {
        let values = [
            ("group", entry.group), ("term", entry.term.rawValue), ("index", entry.index.rawValue),
            ("count", UInt64(count)),
        ]
        self.init(
            traceHigh: entry.trace.high, traceLow: entry.trace.low, name: name, id: id,
            parent: parent, start: start, end: max(start, end), isRequest: id == entry.root,
            attributes: values.map { Attribute(key: "cairn.\($0)", value: $1) })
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
            let parent = span.parent == 0 ? "" : "\"parentSpanId\":\"\(hex(span.parent))\","
            let attributes = span.attributes.map { attribute($0.key, $0.value) }
            return "{\"traceId\":\"\(hex(span.traceHigh))\(hex(span.traceLow))\","
                + "\"spanId\":\"\(hex(span.id))\",\(parent)\"name\":\"\(span.name)\","
                + "\"kind\":\(span.isRequest ? 2 : 1),\"startTimeUnixNano\":\"\(span.start)\","
                + "\"endTimeUnixNano\":\"\(span.end)\","
                + (span.hasFailed ? "\"status\":{\"code\":2}," : "")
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
