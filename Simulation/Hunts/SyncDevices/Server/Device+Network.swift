internal import Sync
internal import VirtualWorld

/// The network between a device and the server.
package struct NetworkFaults {
    package var latency = Duration.milliseconds(1)...Duration.milliseconds(5)
    package var isOffline = false
    package var lostRequestRate = 0.0
    package var lostAnswerRate = 0.0
    /// The probability that a request arrives only after its caller has given up.
    package var lateRequestRate = 0.0

    package init() {}
}

extension Device {
    /// Sends a request through the device's network. `serve` runs when the request arrives, even if
    /// the process has ended by then, and passes on its result. Only the first result counts.
    package func send<Answer: Sendable>(
        _ serve: @escaping (@escaping (Result<Answer, any Error>) -> Void) -> Void
    ) async throws -> Answer {
        let (faults, simulator) = (network, world.simulator)
        let isLost = faults.isOffline || random.chance(faults.lostRequestRate)
        let isLate = !isLost && random.chance(faults.lateRequestRate)
        let isAnswered = !isLost && !isLate && !random.chance(faults.lostAnswerRate)
        let there = random.duration(in: isLate ? .seconds(1) ... .seconds(8) : faults.latency)
        let back = random.duration(in: faults.latency)
        return try await withCheckedThrowingContinuation { continuation in
            var waiting = isAnswered ? continuation : nil
            if !isAnswered {
                simulator.schedule(after: faults.latency.upperBound * 2) { [self] in
                    if !faults.isOffline { note("gets no answer") }
                    continuation.resume(throwing: ServerError(.unavailable, "no answer"))
                }
            }
            guard !isLost else { return }
            simulator.schedule(after: there) {
                serve { result in
                    guard let continuation = waiting.take() else { return }
                    simulator.schedule(after: back) { continuation.resume(with: result) }
                }
            }
        }
    }
}
