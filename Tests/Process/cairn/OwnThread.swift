import Platform
import Testing

/// Gives each test of a suite its own thread, since tests block while they wait for processes. The
/// shared pool has only one thread per processor.
struct OwnThread: SuiteTrait, TestTrait, TestScoping {
    var isRecursive: Bool { true }

    @concurrent func provideScope(
        for test: Test, testCase: Test.Case?,
        performing run: @concurrent @Sendable () async throws -> Void
    ) async throws {
        let thread = try EventLoop(name: "test", mayBlock: true, isPreferred: true)
        defer { thread.stop() }
        try await withTaskExecutorPreference(thread) { try await run() }
    }
}

extension Trait where Self == OwnThread {
    static var ownThread: Self { Self() }
}
