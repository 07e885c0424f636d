import Platform
import Synchronization
import Testing
import World

@testable import HTTP

/// A read or a write may begin in one turn of the loop and suspend in a later one. Each test queues
/// an event just before the call, so that it happens in between.
@Suite struct SuspensionTests {
    private final class Flag: Sendable {
        let isSet = Atomic(false)
    }

    private func expectEnd(
        _ respond: @escaping @Sendable (Request, Flag) async throws -> Response
    ) async throws {
        let ended = Flag()
        try await withServer(respond: { try await respond($0, ended) }) { server, _ in
            let client = try Client(to: server.endpoint)
            try client.send("PUT / HTTP/1.1\r\nHost: a\r\nContent-Length: 1000000\r\n\r\n")
            for _ in 0..<500 where !ended.isSet.load(ordering: .relaxed) {
                try await Task.sleep(for: .milliseconds(10))
            }
            let hasEnded = ended.isSet.load(ordering: .relaxed)
            #expect(hasEnded)
            client.finishSending()
        }
    }

    @Test(arguments: [false, true])
    func `a read returns if the body ends just before it suspends`(_ isComplete: Bool) async throws
    {
        try await expectEnd { request, ended in
            request.loop.run {
                if isComplete {
                    request.bodyIsComplete()
                } else {
                    request.ended(.closed, isHeld: true)
                }
            }
            try? await request.read(into: AlignedBuffer(capacity: 4_096))
            ended.isSet.store(true, ordering: .relaxed)
            if isComplete { request.ended(.closed, isHeld: true) }
            return .text("unsent")
        }
    }

    @Test func `a write fails if the connection ends just before it suspends`() async throws {
        try await expectEnd { request, ended in
            let writer = request.stream(byteCount: nil)
            request.loop.run { request.ended(.closed, isHeld: true) }
            do { try await writer.write([1]) } catch { ended.isSet.store(true, ordering: .relaxed) }
            return .text("unsent")
        }
    }
}
