import Synchronization
import Telemetry
import World

/// A sink that records its lines, and blocks writers while its gate is closed.
final class TestSink: LogSink {
    private let written = Mutex<[UInt8]>([])
    private let gate = Mutex(())
    private let isBroken: Bool

    init(isBroken: Bool = false) {
        self.isBroken = isBroken
    }

    var text: String { String(decoding: written.withLock { $0 }, as: UTF8.self) }
    var lines: [Substring] { text.split(separator: "\n") }

    func write(_ lines: RawSpan) -> Bool {
        gate.withLock { _ in
            written.withLock { written in
                unsafe lines.withUnsafeBytes { unsafe written.append(contentsOf: $0) }
            }
            return !isBroken
        }
    }

    func whileClosed<Result>(_ body: () throws -> Result) rethrows -> Result {
        try gate.withLock { _ in try body() }
    }
}
