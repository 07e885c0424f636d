internal import Synchronization

/// Limits the bytes that all transfers of a command hold in memory. Waiting tasks take turns.
final class TransferBudget: Sendable {
    private struct State {
        var free = TransferBudget.byteCountMax
        var waiting: [(byteCount: Int, task: CheckedContinuation<Void, Never>)] = []
    }

    /// This is enough for ten of the largest chunks that `put` cuts. It is less than a node's
    /// smallest `--client-memory-max`, because the node holds the same bytes.
    static let byteCountMax = 40 << 20

    private let state = Mutex(State())

    /// Waits until the bytes are free. The caller must release them.
    func acquire(_ byteCount: Int) async {
        await withCheckedContinuation { task in
            state.withLock { $0.waiting.append((min(byteCount, Self.byteCountMax), task)) }
            release(0)
        }
    }

    func release(_ byteCount: Int) {
        let admitted = state.withLock { state in
            state.free += min(byteCount, Self.byteCountMax)
            var admitted: [CheckedContinuation<Void, Never>] = []
            while let next = state.waiting.first, next.byteCount <= state.free {
                state.free -= next.byteCount
                admitted.append(state.waiting.removeFirst().task)
            }
            return admitted
        }
        for task in admitted { task.resume() }
    }

    func holding<Result>(_ byteCount: Int, _ body: () async throws -> Result) async rethrows
        -> Result
    {
        await acquire(byteCount)
        defer { release(byteCount) }
        return try await body()
    }
}
