internal import NativeClient
internal import Outbound
internal import Raft
package import Replication
internal import Schema
package import Supervisor
internal import Synchronization
package import Telemetry
package import World

/// Exports spans to a collector by OTLP over HTTP. It covers every n-th HTTP request and log entry,
/// and all that belong to a caller's trace.
///
/// Spans wait in a bounded queue. They are dropped and counted if the queue is full or the
/// collector refuses them. Nothing waits for the collector.
package final class SpanExporter: SpanSink {
    package struct Settings: Sendable {
        package var collector: Endpoint
        /// One in this many requests, and entries of each group, is traced.
        package var every: UInt64
        package var interval: Duration = .seconds(2)

        package init(collector: Endpoint, every: UInt64) {
            self.collector = collector
            self.every = every
        }
    }

    private static let spanCountMax = 4096
    private static let spanCountAtOnce = 1024

    private let settings: Settings
    private let node: UInt64
    private let clock: any Clock
    private let queue = Mutex<[Span]>([])
    private let task = Mutex<Task<Void, Never>?>(nil)
    private let requestCount = Atomic<UInt64>(0)
    private let sent: Counter
    private let dropped: Counter

    package init(
        _ settings: Settings, node: UInt64, clock: any Clock, registry: MetricsRegistry
    ) {
        self.settings = settings
        self.node = node
        self.clock = clock
        sent = registry.counter("cairn_spans_sent_total", "Spans that the collector has accepted.")
        dropped = registry.counter(
            "cairn_spans_dropped_total", "Spans dropped for a full queue or by the collector.")
    }

    package func begin(under supervisor: Supervisor) {
        let work = supervisor.start { [self] in
            await supervisor.run("exporting traces", every: settings.interval) {
                while try await sendSome() {}
            }
        }
        task.withLock { $0 = work }
    }

    package func end() {
        task.withLock { $0 }?.cancel()
    }

    // MARK: Recording

    /// Runs an HTTP request, and traces it if its turn has come or if its `traceparent` header asks
    /// for that. `body` returns the operation's name and the response's status.
    package func trace(
        _ id: TraceID, traceparent: String?, _ body: () async -> (name: String, status: Int)
    ) async {
        // A malformed header is ignored, as W3C's Trace Context demands.
        let parent = traceparent.flatMap { try? RequestTrace.parsing($0) }
        guard
            parent != nil || requestCount.add(1, ordering: .relaxed).newValue % settings.every == 0
        else { return _ = await body() }
        let (own, start) = (UInt64.random(in: 1 ... .max), now)
        let trace = ActiveTrace(RequestTrace(high: id.high, low: id.low, span: own)) {
            [self] name, node in
            let start = now
            return { [self] hasFailed in
                enqueue([
                    Span(
                        traceHigh: id.high, traceLow: id.low, name: name,
                        id: .random(in: 1 ... .max),
                        parent: own, start: start, end: now, hasFailed: hasFailed,
                        attributes: [.init(key: "cairn.node", value: node)])
                ])
            }
        }
        let (name, status) = await ActiveTrace.$current.withValue(trace) { await body() }
        enqueue([
            Span(
                traceHigh: id.high, traceLow: id.low, name: name, id: own,
                parent: parent?.span ?? 0,
                start: start, end: now, isRequest: true, hasFailed: status >= 500,
                attributes: [.init(key: "http.response.status_code", value: UInt64(status))])
        ])
    }

    private var now: UInt64 { clock.now() + offset }

    package func take(_ times: CommandStageTimes) {
        for (index, trace) in times.traced {
            enqueue(spans(of: times, at: index, request: trace))
        }
        guard let index = followed(times.index - (times.count - 1), through: times.index),
            !times.traced.contains(where: { $0.index == index })
        else { return }
        enqueue(spans(of: times, at: index, request: nil))
    }

    private func spans(
        of times: CommandStageTimes, at index: LogIndex, request: CommandTrace?
    ) -> [Span] {
        guard let answered = times.answered else { return [] }
        let entry = Span.Entry(
            group: times.group, term: times.term, index: index, request: request)
        let offset = offset
        var spans = [
            Span(
                "command", of: entry, id: entry.root, parent: request?.span ?? 0,
                start: times.received + offset,
                end: answered + offset, count: times.count)
        ]
        var before = times.received
        for (place, time) in times.stages.enumerated() {
            let after = before + time
            spans.append(
                Span(
                    CommandStageTimes.stageNames[place], of: entry,
                    id: entry.span(UInt64(place + 1), on: node), parent: entry.root,
                    start: before + offset, end: after + offset, count: times.count))
            before = after
        }
        return spans
    }

    package func applied(_ group: UInt64, _ entries: [AppliedEntry], in time: Duration) {
        guard let first = entries.first, let last = entries.last else { return }
        let index = followed(first.index, through: last.index)
        let now = now
        for found in entries where found.trace != nil || found.index == index {
            let entry = Span.Entry(
                group: group, term: found.term, index: found.index, request: found.trace)
            enqueue([
                Span(
                    "apply", of: entry, id: entry.span(16, on: node), parent: entry.root,
                    start: now - min(now, UInt64(max(0, time.nanoseconds))), end: now,
                    count: entries.count)
            ])
        }
    }

    /// The first log index in the range that is sampled for tracing. It is the same on all nodes.
    private func followed(_ first: LogIndex, through last: LogIndex) -> LogIndex? {
        let every = settings.every
        let next = (first.rawValue + every - 1) / every * every
        return next <= last.rawValue && next > 0 ? LogIndex(next) : nil
    }

    /// The offset from monotonic time to wall time.
    private var offset: UInt64 {
        UInt64(bitPattern: clock.wallTime().nanosecondsSince1970) &- clock.now().nanoseconds
    }

    private func enqueue(_ spans: [Span]) {
        let hasSpace = queue.withLock { queue in
            guard queue.count + spans.count <= Self.spanCountMax else { return false }
            queue += spans
            return true
        }
        if !hasSpace { dropped.add(UInt64(spans.count)) }
    }

    // MARK: Sending

    private struct Refusal: Error, CustomStringConvertible {
        let description: String
    }

    /// Returns false if no span was waiting.
    private func sendSome() async throws -> Bool {
        let spans = queue.withLock { queue in
            let some = Array(queue.prefix(Self.spanCountAtOnce))
            queue.removeFirst(some.count)
            return some
        }
        guard !spans.isEmpty else { return false }
        let body = Span.json(spans, node: node)
        let post = HTTPPost(
            "http://\(settings.collector)/v1/traces", headers: ["Content-Type: application/json"],
            body: Array(body.utf8), timeout: .seconds(5))
        do {
            let status = try await post.send().status
            guard status / 100 == 2 else {
                throw Refusal(description: "the collector answers \(status)")
            }
            sent.add(UInt64(spans.count))
        } catch {
            dropped.add(UInt64(spans.count))
            throw error
        }
        return true
    }
}

private func + (instant: Instant, offset: UInt64) -> UInt64 { instant.nanoseconds &+ offset }
