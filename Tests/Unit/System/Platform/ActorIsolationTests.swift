import Testing

/// Checks the compiler, with the `rules` that `Package.swift` gives every module.
struct ActorIsolationTests {
    @Test func anActorIsStillIsolatedAfterItCatchesAnError() async {
        await #expect(processExitsWith: .success) { await Catcher().run() }
    }
}

private actor Catcher {
    func run() async {
        try? await passErrorOn()
        preconditionIsolated()
    }
}

private func passErrorOn() async throws { try await failElsewhere() }

@concurrent private func failElsewhere() async throws { throw CancellationError() }
