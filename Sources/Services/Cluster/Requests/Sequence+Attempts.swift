extension Sequence {
    /// Calls `body` for each element, even after a failure, and then throws the first error.
    package func attemptEach(_ body: (Element) async throws -> Void) async throws {
        var failure: (any Error)?
        for element in self {
            do { try await body(element) } catch { failure = failure ?? error }
        }
        if let failure { throw failure }
    }
}
