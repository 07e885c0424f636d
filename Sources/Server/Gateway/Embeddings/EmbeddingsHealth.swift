internal import Embeddings
internal import Identity
internal import Synchronization

/// Whether the embeddings server works, as this node sees it. The server is probed only after a
/// request has failed, because each request may cost money.
final class EmbeddingsHealth: Sendable {
    private struct State {
        var isSuspect = false
        var isProbing = false
        var problem: String?
    }

    private let authenticator: Authenticator
    private let state = Mutex(State())

    init(_ authenticator: Authenticator) { self.authenticator = authenticator }

    func suspect() { state.withLock { $0.isSuspect = true } }

    /// Returns the result of the latest probe. It waits only briefly for a new one, because all kinds
    /// of jobs wait meanwhile.
    func problem() async -> String? {
        let startsProbe = state.withLock { state in
            guard state.isSuspect, !state.isProbing else { return false }
            state.isProbing = true
            return true
        }
        if startsProbe {
            Task { await probe() }
            for _ in 0..<25 where state.withLock({ $0.isProbing }) {
                try? await Task.sleep(for: .milliseconds(20))
            }
        }
        return state.withLock { $0.problem }
    }

    private func probe() async {
        guard let settings = try? await authenticator.settings() else {
            return state.withLock { $0.isProbing = false }
        }
        var problem: String?
        do { try await EmbeddingsServer(settings)?.probe() } catch { problem = error.description }
        state.withLock { [problem] in $0 = State(isSuspect: problem != nil, problem: problem) }
    }
}
