internal import Synchronization

/// A read of a chunk that has begun. Its first result counts. One task at a time may wait for it.
package final class PendingChunkRead: Sendable {
    private struct State {
        var result: Result<ChunkBytes, StorageError>?
        var waiter: CheckedContinuation<Result<ChunkBytes, StorageError>, Never>?
    }

    private let state = Mutex(State())

    /// Waits until the read has ended, even if the task is cancelled.
    nonisolated(nonsending) package func bytes() async throws -> ChunkBytes {
        if let result = state.withLock({ $0.result }) { return try result.get() }
        let result = await withCheckedContinuation { continuation in
            let result = state.withLock { state in
                precondition(state.waiter == nil, "a read has one waiter at a time")
                if state.result == nil { state.waiter = continuation }
                return state.result
            }
            if let result { continuation.resume(returning: result) }
        }
        return try result.get()
    }

    func end(_ result: Result<ChunkBytes, StorageError>) {
        let waiter = state.withLock { state in
            if state.result == nil { state.result = result }
            return state.waiter.take()
        }
        waiter?.resume(returning: result)
    }
}
