import Telemetry
import Testing
import World

@Suite struct TraceIDGeneratorTests {
    private final class Zeros: RandomSource {
        func next() -> UInt64 { 0 }
    }

    @Test func `generated ids are distinct, and survive a traceparent header`() {
        let generator = TraceIDGenerator(seededBy: Zeros())
        let ids = (0..<1_000).map { _ in generator.next() }
        #expect(Set(ids.map(\.text)).count == ids.count)
        for id in ids { #expect(TraceID(traceparent: "00-\(id.text)-00f067aa0ba902b7-01") == id) }
    }
}
