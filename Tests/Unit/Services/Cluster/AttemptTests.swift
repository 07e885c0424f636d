import Cluster
import Testing

@Suite struct AttemptTests {
    @Test func `all elements are tried, and the first error is thrown`() async {
        struct Failure: Error, Equatable { let number: Int }
        var tried: [Int] = []
        await #expect(throws: Failure(number: 2)) {
            try await (1...4).attemptEach { number in
                tried.append(number)
                if number % 2 == 0 { throw Failure(number: number) }
            }
        }
        #expect(tried == [1, 2, 3, 4])
    }
}
