internal import Dispatch
internal import Synchronization
package import World

/// The process's log, with one JSON line per event. Lines from concurrent writers never mix.
///
/// 1. A caller never waits for the sink. Lines go to a bounded queue. If it is full, the line is
///    dropped and counted, and the log reports the drops once there is space.
/// 2. A message that repeats (same component, group, level and text) is written `repeatsMax` times
///    in a window; the rest are counted, and one line at the window's end says how many. That is
///    why messages are constant strings: variable data belongs in the fields.
/// 3. A level that is off costs one comparison: fields are not even evaluated.
/// 4. Every timestamp comes from the clock that was passed in, so under a simulator's clock, with
///    `DeliveryMode.immediate`, the same run writes the same bytes.
///
/// Call `flush` before the process exits. A crash loses the queued lines: a few milliseconds'
/// worth, unless the sink was slow.
package final class Log: Sendable {
    package struct Options: Sendable {
        package var node: UInt64?
        package var level = LogSeverity.info
        /// The log levels of individual components, by name. The components need not exist yet.
        package var levels: [String: LogSeverity] = [:]
        /// The limit on queued bytes. The same amount again may be in the process of being written.
        package var queueByteCountMax = 1 << 20
        package var repeatsMax = 10
        package var repeatsWindow = Duration.seconds(10)

        package init() {}
    }

    package enum DeliveryMode: Sendable {
        /// The caller writes to the sink. This is for the simulator and for tests.
        case immediate
        /// The log's own thread writes to the sink.
        case queued
    }

    private struct Queue {
        var lines: [UInt8] = []
        var lineCount = 0
        /// The lines dropped since the log last reported drops.
        var droppedCount = 0
        var repeats: LogRateLimiter
        /// Whether the writer thread has already been woken to write the queued lines.
        var isWriterAwake = false
    }

    private struct ComponentLevels {
        var level: LogSeverity
        var levels: [String: LogSeverity]
        var byName: [String: LogComponent] = [:]
    }

    private let node: UInt64?
    private let queueByteCountMax: Int
    private let clock: any Clock
    private let sink: any LogSink
    private let writer: DispatchQueue?
    private let queue: Mutex<Queue>
    private let components: Mutex<ComponentLevels>
    /// The lines being written to the sink, locked during the write. This buffer is swapped with
    /// the queue's.
    private let writing = Mutex<[UInt8]>([])
    private let writtenTotal: Counter
    private let suppressedTotal: Counter
    private let droppedTotal: Counter
    private let own: LogComponent

    package init(
        _ options: Options = Options(), clock: any Clock, metrics: MetricsRegistry,
        to sink: any LogSink,
        delivery: DeliveryMode
    ) {
        node = options.node
        queueByteCountMax = options.queueByteCountMax
        self.clock = clock
        self.sink = sink
        writer = delivery == .queued ? DispatchQueue(label: "log") : nil
        queue = Mutex(
            Queue(
                repeats: LogRateLimiter(
                    admittedMax: options.repeatsMax, window: options.repeatsWindow)))
        components = Mutex(ComponentLevels(level: options.level, levels: options.levels))
        writtenTotal = metrics.counter("cairn_log_lines_total", "Log lines queued for writing.")
        suppressedTotal = metrics.counter(
            "cairn_log_lines_suppressed_total", "Log lines suppressed as repeats.")
        droppedTotal = metrics.counter(
            "cairn_log_lines_dropped_total",
            "Log lines lost because the sink was slow or failed.")
        own = LogComponent(name: "log", level: .debug)
    }

    // MARK: - Levels

    package func logger(for name: String) -> Logger {
        let component = components.withLock { components in
            if let known = components.byName[name] { return known }
            precondition(components.byName.count < 256, "components are named in the code")
            let level = components.levels[name] ?? components.level
            let component = LogComponent(name: name, level: level)
            components.byName[name] = component
            return component
        }
        return Logger(log: self, component: component)
    }

    // MARK: - Writing

    /// Writes the summaries of suppressed repeats that are due, as writing any line does too. Call
    /// this periodically, so that a message that no longer repeats gets its summary too.
    package func sweep() {
        deliver { queue in
            finishRepeats(&queue) { $0.nextFinished(at: clock.now()) }
        }
    }

    /// Waits until all earlier lines are in the sink. Returns false on timeout. Blocks the calling
    /// thread.
    @discardableResult
    package func flush(within timeout: Duration) -> Bool {
        deliver { queue in finishRepeats(&queue) { $0.nextUnfinished() } }
        guard let writer else { return true }
        let done = DispatchSemaphore(value: 0)
        writer.async {
            self.drain()
            done.signal()
        }
        let nanoseconds = Int(clamping: timeout.nanoseconds)
        return done.wait(timeout: .now() + .nanoseconds(nanoseconds)) == .success
    }

    func write(_ line: LogLine) {
        deliver { queue in
            let now = clock.now()
            finishRepeats(&queue) { $0.nextFinished(at: now) }
            let (isAdmitted, evicted) = queue.repeats.admit(line, at: now)
            if let evicted { append(evicted, to: &queue) }
            if isAdmitted { append(line, to: &queue) } else { suppressedTotal.add() }
        }
    }

    func writeAlways(_ line: LogLine) { deliver { append(line, to: &$0) } }

    private func finishRepeats(_ queue: inout Queue, _ next: (inout LogRateLimiter) -> LogLine?) {
        while let summary = next(&queue.repeats) { append(summary, to: &queue) }
    }

    private func append(_ line: LogLine, to queue: inout Queue) {
        let before = queue.lines.count
        line.write(to: &queue.lines, at: clock.wallTime(), node: node)
        if queue.lines.count > queueByteCountMax {
            queue.lines.removeSubrange(before...)
            queue.droppedCount += 1
            droppedTotal.add()
        } else {
            queue.lineCount += 1
            writtenTotal.add()
        }
    }

    /// Changes the queue, and makes sure that its lines reach the sink.
    private func deliver(_ change: (inout Queue) -> Void) {
        let mustWake = queue.withLock { queue in
            change(&queue)
            guard !queue.lines.isEmpty, !queue.isWriterAwake else { return false }
            queue.isWriterAwake = true
            return true
        }
        guard mustWake else { return }
        if let writer { writer.async { self.drain() } } else { drain() }
    }

    private func drain() {
        writing.withLock { buffer in
            while true {
                let lineCount = take(into: &buffer)
                if buffer.isEmpty { return }
                if !sink.write(unsafe buffer.span.bytes) { droppedTotal.add(UInt64(lineCount)) }
                buffer.removeAll(keepingCapacity: true)
            }
        }
    }

    private func take(into buffer: inout [UInt8]) -> Int {
        queue.withLock { queue in
            swap(&queue.lines, &buffer)
            if queue.droppedCount > 0 {
                let count = LogValue.number(queue.droppedCount)
                let line = LogLine(
                    component: own, level: .warning,
                    message: "lines dropped: the log sink is too slow",
                    fields: ["lines": count])
                line.write(to: &buffer, at: clock.wallTime(), node: node)
                queue.droppedCount = 0
            }
            queue.isWriterAwake = !buffer.isEmpty
            defer { queue.lineCount = 0 }
            return queue.lineCount
        }
    }
}

/// The destination of log lines.
package protocol LogSink: Sendable {
    /// Writes whole lines, and may block. Called by one thread at a time. Returns false if the
    /// lines are lost. Must not log.
    func write(_ lines: RawSpan) -> Bool
}
