internal import RandomDraws

/// The random numbers of a simulated run, all determined by the run's seed.
package struct SeededGenerator: RandomNumberGenerator, Sendable {
    private var draws: SeededRandom

    package init(seed: UInt64) {
        draws = SeededRandom(seed: seed)
    }

    package mutating func next() -> UInt64 {
        draws.next()
    }

    /// A generator for one part of a run. Draws of other parts don't change its results.
    package init(seed: UInt64, for part: String) {
        // Hash the name with FNV-1a, and mix the result with one draw.
        let hash = part.utf8.reduce(0xcbf2_9ce4_8422_2325 as UInt64) {
            ($0 ^ UInt64($1)) &* 0x100_0000_01b3
        }
        var spread = SeededRandom(seed: seed ^ hash)
        draws = SeededRandom(seed: spread.next())
    }

    /// Returns true with the given probability.
    package mutating func chance(_ probability: Double) -> Bool {
        Double(next() >> 11) * 0x1p-53 < probability
    }

    package mutating func duration(in range: ClosedRange<Duration>) -> Duration {
        let nanoseconds = range.lowerBound.wholeNanoseconds...range.upperBound.wholeNanoseconds
        return Duration(wholeNanoseconds: Int64.random(in: nanoseconds, using: &self))
    }
}
