internal import Chunks
internal import Synchronization
internal import World

/// A blocking lane of a disk, whose callers don't wait forever if the disk hangs.
///
/// 1. The lane *hangs* once it has had work during several checks in a row, and has finished none.
///    Counting checks instead of time keeps a suspended process from blaming its disks.
/// 2. All calls then fail, and queued work never runs. A system call can't be
///    interrupted, so work that has begun may still take effect, and still uses its buffers.
/// 3. The lane accepts calls again when that work has ended.
final class DiskLane: Sendable {
    typealias Completion<Answer> = @Sendable (Result<Answer, any Error>) -> Void

    private struct State {
        /// The calls that wait, oldest first.
        var callers: [(number: UInt64, fail: @Sendable () -> Void)] = []
        var lastNumber: UInt64 = 0
        var workCount = 0
        var silentCheckCount = 0
        var isHanging = false
    }

    static let timeout = ChunkError.disk(
        FileError(
            kind: .inputOutput, operation: "use", path: "the disk", reason: "it doesn't respond"))

    let base: any Lane
    private let state = Mutex(State())

    init(_ base: any Lane) { self.base = base }

    /// Runs `body` on the lane. It may throw only a `ChunkError`.
    func call<Answer: Sendable>(
        _ body: @escaping @Sendable () throws -> Answer
    ) async throws(ChunkError) -> Answer {
        try await wait { finish in finish(Result(catching: body)) }
    }

    /// Like `call`, for work that pauses between its steps.
    func callInSteps<Answer: Sendable>(
        _ body: @escaping @Sendable () async throws -> Answer
    ) async throws(ChunkError) -> Answer {
        try await wait { [base] finish in
            Task(executorPreference: base) {
                do { finish(.success(try await body())) } catch { finish(.failure(error)) }
            }
        }
    }

    /// Brackets work on `base` whose caller has a deadline of its own.
    func beginWork() { state.withLock { $0.workCount += 1 } }

    func endWork() {
        state.withLock {
            $0.workCount -= 1
            $0.silentCheckCount = 0
        }
    }

    /// Returns whether the lane hangs.
    func check(silentCountMax: Int) -> Bool {
        let (isHanging, failed) = state.withLock { state in
            state.silentCheckCount = state.workCount > 0 ? state.silentCheckCount + 1 : 0
            state.isHanging =
                state.isHanging ? state.workCount > 0 : state.silentCheckCount > silentCountMax
            return (state.isHanging, state.isHanging ? exchange(&state.callers, with: []) : [])
        }
        for caller in failed { caller.fail() }
        return isHanging
    }

    private func wait<Answer: Sendable>(
        for work: @escaping @Sendable (@escaping Completion<Answer>) -> Void
    ) async throws(ChunkError) -> Answer {
        let result: Result<Answer, any Error> = await withCheckedContinuation { submit(work, $0) }
        switch result {
        case .success(let answer): return answer
        case .failure(let error):
            guard let known = error as? ChunkError else { preconditionFailure("\(error)") }
            throw known
        }
    }

    private func submit<Answer: Sendable>(
        _ work: @escaping @Sendable (@escaping Completion<Answer>) -> Void,
        _ caller: CheckedContinuation<Result<Answer, any Error>, Never>
    ) {
        let fail: @Sendable () -> Void = { caller.resume(returning: .failure(Self.timeout)) }
        guard let number = addCaller(fail) else { return fail() }
        base.run { [self] in
            guard !state.withLock({ $0.isHanging }) else { return endWork() }
            work { [self] result in
                endWork()
                if removeCaller(number) { caller.resume(returning: result) }
            }
        }
    }

    private func addCaller(_ fail: @escaping @Sendable () -> Void) -> UInt64? {
        state.withLock { state in
            guard !state.isHanging else { return nil }
            state.lastNumber += 1
            state.workCount += 1
            state.callers.append((state.lastNumber, fail))
            return state.lastNumber
        }
    }

    /// Returns false if the call has failed meanwhile.
    private func removeCaller(_ number: UInt64) -> Bool {
        state.withLock { state in
            guard let place = state.callers.firstIndex(where: { $0.number == number }) else {
                return false
            }
            state.callers.remove(at: place)
            return true
        }
    }
}
