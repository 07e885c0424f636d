import Files
import Testing
import World

@Suite struct SearchTimeSharesTests {
    /// Account 1 asks for a second of the lane whenever it can, for 100 seconds.
    private func secondsTaken(whileAnotherSearches: Bool) -> Int {
        var shares = SearchTimeShares()
        return (0..<100).count { second in
            let now = Instant(nanoseconds: 0) + .seconds(second)
            if whileAnotherSearches, second % 20 == 0 {
                let isAdmitted = shares.admits(2, at: now)
                #expect(isAdmitted)
            }
            guard shares.admits(1, at: now) else { return false }
            shares.charge(1, from: now, to: now + .seconds(1))
            return true
        }
    }

    @Test func `an account gets all the time alone, and a quarter beside others`() {
        #expect(secondsTaken(whileAnotherSearches: false) == 100)
        #expect((25...28).contains(secondsTaken(whileAnotherSearches: true)))
    }
}
