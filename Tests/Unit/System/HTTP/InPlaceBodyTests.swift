import HTTP
import Testing
import World

/// Bodies that a handler writes at once, which are sent straight from their buffer.
@Suite(.timeLimit(.minutes(5))) struct InPlaceBodyTests {
    @Test func `a range of a buffer arrives intact, and its write succeeds`() async throws {
        let bytes = pattern(300_000)
        let written = AsyncStream<Bool>.makeStream()
        try await withServer(respond: { _ in
            .stream(byteCount: bytes.count - 72) { writer in
                let buffer = AlignedBuffer(capacity: 1 << 20)
                _ = unsafe buffer.append(bytes.span.bytes)
                let result: Void? = try? await writer.write(buffer, 72..<bytes.count)
                buffer.removeAll()
                buffer.appendZeros()
                written.continuation.yield(result != nil)
            }
        }) { server, _ in
            let client = try Client(to: server.endpoint)
            for _ in 0..<3 {
                #expect(areEqual(try client.ask("GET", "/").body, Array(bytes[72...])))
                #expect(await written.stream.first { _ in true } == true)
            }
        }
    }

    @Test func `a client that stops reading is disconnected long before the body is due`()
        async throws
    {
        // At this rate the whole body may take longer than the suite's time limit.
        let settings = ServerSettings.changed {
            ($0.byteRateMin, $0.rateGrace) = (128 << 10, .milliseconds(100))
        }
        let failures = AsyncStream<ConnectionError?>.makeStream()
        try await withServer(
            settings,
            respond: { _ in
                .stream(byteCount: 64 << 20) { writer in
                    let buffer = AlignedBuffer(capacity: 64 << 20)
                    buffer.appendZeros()
                    do { try await writer.write(buffer) } catch {
                        failures.continuation.yield(error as? ConnectionError)
                    }
                }
            }
        ) { server, _ in
            let client = try Client(to: server.endpoint)
            try client.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n")
            #expect(await failures.stream.first { _ in true } == .tooSlow)
            withExtendedLifetime(client) {}
        }
    }
}
