/// Transforms the elements with up to 16 calls in flight, and returns the results in their order.
/// The calls are child tasks, which run on their parent's serial executor.
func concurrently<Element: Sendable, Result: Sendable>(
    _ elements: [Element], _ transform: @escaping @Sendable (Element) async throws -> Result
) async throws -> [Result] {
    guard elements.count > 1 else {
        guard let only = elements.first else { return [] }
        return [try await transform(only)]
    }
    return try await withThrowingTaskGroup(of: (Int, Result).self) { group in
        var results: [(place: Int, result: Result)] = []
        for (place, element) in elements.enumerated() {
            if place >= 16, let finished = try await group.next() { results.append(finished) }
            group.addTask { (place, try await transform(element)) }
        }
        for try await finished in group { results.append(finished) }
        return results.sorted { $0.place < $1.place }.map(\.result)
    }
}
