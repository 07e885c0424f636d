internal import Schema
internal import World

/// The results of alternative attempts, by their positions.
struct HedgedResults<Value: Sendable>: Sendable {
    var values: [Int: Value] = [:]
    var errors: [Int: StorageError] = [:]

    var orderedErrors: [StorageError] { errors.sorted { $0.key < $1.key }.map(\.value) }
    var lossCount: Int { errors.values.count(where: \.isLoss) }

    /// Returns the result of the earliest attempt that succeeded, or throws their common error.
    func first() throws(StorageError) -> Value {
        if let found = values.min(by: { $0.key < $1.key }) { return found.value }
        throw StorageError(combining: orderedErrors)
    }
}

extension StorageClient {
    typealias Attempt<Value> =
        @Sendable (isolated StorageClient, Int) async throws(StorageError) -> Value

    /// Runs attempts in order until `needed` have succeeded. A further attempt starts when one
    /// fails, or takes longer than `delay`. Gives up after more than `lossCountMax` losses.
    func hedged<Value: Sendable>(
        _ needed: Int = 1, of count: Int, lossCountMax: Int = .max,
        after delay: Duration = StorageClient.hedgeDelay, _ attempt: @escaping Attempt<Value>
    ) async -> HedgedResults<Value> {
        guard count > 0 else { return HedgedResults() }
        return await withCheckedContinuation { continuation in
            let state = HedgedAttempts(needed, count, lossCountMax, attempt, continuation)
            startMissing(state, every: delay)
        }
    }

    private func startMissing<Value>(_ state: HedgedAttempts<Value>, every delay: Duration) {
        for _ in state.results.values.count..<state.needed { startNext(state) }
        guard state.canStart else { return }
        ring(at: now + delay) { [self, weak state] in
            if let state { startMissing(state, every: delay) }
        }
    }

    private func startNext<Value>(_ state: HedgedAttempts<Value>) {
        guard state.canStart else { return }
        let position = state.startedCount
        state.startedCount += 1
        // An alarm runs outside of the caller's task.
        LastUse.$isRecorded.withValue(state.isUse) {
            _ = Task(executorPreference: lane) { await self.run(position, of: state) }
        }
    }

    private func run<Value>(_ position: Int, of state: HedgedAttempts<Value>) async {
        do throws(StorageError) {
            state.end(position, .success(try await state.attempt(self, position)))
        } catch {
            state.end(position, .failure(error))
            startNext(state)
        }
    }

    /// Runs work for the processor, such as decoding, away from the client's event loop.
    func computing<Value: Sendable>(_ work: @escaping @Sendable () -> Value) async -> Value {
        guard let workers = limits.workers else { return work() }
        return await Task.detached(executorPreference: workers) { work() }.value
    }
}

/// `@unchecked Sendable`: used in the client's isolation only.
private final class HedgedAttempts<Value: Sendable>: @unchecked Sendable {
    let needed: Int
    let attempt: StorageClient.Attempt<Value>
    let isUse = LastUse.isRecorded
    var startedCount = 0
    private(set) var results = HedgedResults<Value>()
    private let count: Int
    private let lossCountMax: Int
    private var waiter: CheckedContinuation<HedgedResults<Value>, Never>?

    init(
        _ needed: Int, _ count: Int, _ lossCountMax: Int,
        _ attempt: @escaping StorageClient.Attempt<Value>,
        _ waiter: CheckedContinuation<HedgedResults<Value>, Never>
    ) {
        self.needed = needed
        self.count = count
        self.lossCountMax = lossCountMax
        self.attempt = attempt
        self.waiter = waiter
    }

    var canStart: Bool { waiter != nil && startedCount < count }

    func end(_ position: Int, _ result: Result<Value, StorageError>) {
        guard waiter != nil else { return }
        switch result {
        case .success(let value): results.values[position] = value
        case .failure(let error): results.errors[position] = error
        }
        guard
            results.values.count == needed || results.lossCount > lossCountMax
                || results.values.count + results.errors.count == count
        else { return }
        // An attempt that still waits for a silent node must not keep the buffers.
        waiter.take()?.resume(returning: exchange(&results, with: HedgedResults()))
    }
}

extension StorageError {
    /// The error of a read whose sources have all failed. It is a loss only if each of them is.
    init(combining errors: [StorageError]) {
        self =
            errors.last { !$0.isLoss } ?? errors.first { $0.kind == .refused(.damaged) }
            ?? errors.first ?? StorageError(.refused(.missing), "no node holds the piece")
    }
}
