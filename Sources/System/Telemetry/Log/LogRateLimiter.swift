internal import World

/// Counts how often each message was written recently, and decides which lines to suppress. The
/// caller passes in the time.
///
/// 1. A message's window opens with its first line and stays open for `window`.
/// 2. Windows are ordered by opening time. There are at most `countMax`, and opening another closes
///    the oldest.
/// 3. A window that has suppressed lines produces one summary when it closes.
struct LogRateLimiter {
    private struct Window {
        var line: LogLine
        var opened: Instant
        var admittedCount: Int
        var suppressedCount = 0

        var summary: LogLine? {
            guard suppressedCount > 0 else { return nil }
            var summary = line
            summary.fields = ["suppressed": .number(suppressedCount)]
            return summary
        }
    }

    static let countMax = 128

    private let admittedMax: Int
    private let window: Duration
    private var windows: [Window] = []

    init(admittedMax: Int, window: Duration) {
        precondition(admittedMax > 0, "a message is written at least once")
        self.admittedMax = admittedMax
        self.window = window
    }

    /// Decides whether a line is written. `evicted` reports the suppressed repeats of another
    /// message, if its rate limit window was closed to make space for this one.
    mutating func admit(_ line: LogLine, at now: Instant) -> (isAdmitted: Bool, evicted: LogLine?) {
        for index in windows.indices where windows[index].line.isRepeat(of: line) {
            if windows[index].admittedCount == admittedMax {
                windows[index].suppressedCount += 1
                return (false, nil)
            }
            windows[index].admittedCount += 1
            return (true, nil)
        }
        let evicted = windows.count == Self.countMax ? windows.removeFirst().summary : nil
        var line = line
        line.trace = nil
        line.fields = [:]
        windows.append(Window(line: line, opened: now, admittedCount: 1))
        return (true, evicted)
    }

    /// Closes expired rate limit windows until one has suppressed lines, and returns the line that
    /// summarises those.
    mutating func nextFinished(at now: Instant) -> LogLine? {
        while let first = windows.first, now - first.opened >= window {
            windows.removeFirst()
            if let summary = first.summary { return summary }
        }
        return nil
    }

    /// Closes unexpired rate limit windows until one has suppressed lines, and returns the line
    /// that summarises those.
    mutating func nextUnfinished() -> LogLine? {
        while !windows.isEmpty {
            if let summary = windows.removeFirst().summary { return summary }
        }
        return nil
    }
}

extension LogLine {
    /// Compares the message by address, so that only the same log statement counts as a repeat.
    fileprivate func isRepeat(of other: LogLine) -> Bool {
        unsafe message.utf8Start == other.message.utf8Start && component === other.component
            && level == other.level && group == other.group
    }
}
