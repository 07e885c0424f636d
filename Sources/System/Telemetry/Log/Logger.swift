package enum LogSeverity: UInt8, CaseIterable, Comparable, Sendable {
    case debug, info, warning, error

    package static func < (left: LogSeverity, right: LogSeverity) -> Bool {
        left.rawValue < right.rawValue
    }
}

/// Identifies one request across components and nodes.
package struct TraceID: Hashable, Sendable {
    package var high: UInt64
    package var low: UInt64

    package init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }
}

/// A component's handle to the log. Cheap to copy, even with a Raft group or trace ID attached to
/// its lines.
package struct Logger: Sendable {
    private let log: Log
    private let component: LogComponent
    private var group: UInt64?
    private var trace: TraceID?

    init(log: Log, component: LogComponent) {
        self.log = log
        self.component = component
    }

    package func with(group: UInt64) -> Logger {
        var copy = self
        copy.group = group
        return copy
    }

    package func with(trace: TraceID) -> Logger {
        var copy = self
        copy.trace = trace
        return copy
    }

    package func isOn(_ level: LogSeverity) -> Bool { component.isOn(level) }

    package func debug(_ message: StaticString, _ fields: @autoclosure () -> LogFields = [:]) {
        if isOn(.debug) { write(.debug, message, fields()) }
    }

    package func info(_ message: StaticString, _ fields: @autoclosure () -> LogFields = [:]) {
        if isOn(.info) { write(.info, message, fields()) }
    }

    package func warning(_ message: StaticString, _ fields: @autoclosure () -> LogFields = [:]) {
        if isOn(.warning) { write(.warning, message, fields()) }
    }

    package func error(_ message: StaticString, _ fields: @autoclosure () -> LogFields = [:]) {
        if isOn(.error) { write(.error, message, fields()) }
    }

    /// Writes a line whatever the level, and however often it repeats. This is for access logs.
    package func record(_ message: StaticString, _ fields: LogFields) {
        log.writeAlways(
            LogLine(
                component: component, level: .info, group: group, trace: trace, message: message,
                fields: fields))
    }

    private func write(_ level: LogSeverity, _ message: StaticString, _ fields: LogFields) {
        log.write(
            LogLine(
                component: component, level: level, group: group, trace: trace, message: message,
                fields: fields))
    }
}

/// A part of the program that has a log level.
final class LogComponent: Sendable {
    let name: String
    private let lowest: LogSeverity

    init(name: String, level: LogSeverity) {
        self.name = name
        lowest = level
    }

    func isOn(_ level: LogSeverity) -> Bool { level >= lowest }
}

/// The key-value pairs of a log line, such as `["path": "/a", "bytes": .number(count)]`. They are
/// written in order, and keys must be unique.
package struct LogFields: ExpressibleByDictionaryLiteral, Sendable {
    var items: [(key: String, value: LogValue)]

    package init(dictionaryLiteral items: (String, LogValue)...) {
        self.items = items
    }

    package mutating func append(_ key: String, _ value: LogValue) { items.append((key, value)) }
}

package enum LogValue: Sendable {
    case text(String)
    /// Bytes that are logged as text, with invalid UTF-8 replaced by U+FFFD.
    case bytes([UInt8])
    case signed(Int64)
    case unsigned(UInt64)
    case real(Double)
    case flag(Bool)

    package static func number(_ number: some FixedWidthInteger) -> LogValue {
        if let signed = Int64(exactly: number) { return .signed(signed) }
        return .unsigned(UInt64(clamping: number))
    }

    /// A duration, logged in seconds.
    package static func duration(_ duration: Duration) -> LogValue { .real(duration / .seconds(1)) }
}

extension LogValue: ExpressibleByStringInterpolation, ExpressibleByIntegerLiteral,
    ExpressibleByFloatLiteral, ExpressibleByBooleanLiteral
{
    package init(stringLiteral text: String) { self = .text(text) }
    package init(integerLiteral number: Int64) { self = .signed(number) }
    package init(floatLiteral number: Double) { self = .real(number) }
    package init(booleanLiteral flag: Bool) { self = .flag(flag) }
}
