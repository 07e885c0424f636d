internal import Synchronization
package import World

/// Makes trace ids without a system call for each. They look random and don't repeat, but they are
/// predictable, so they must not protect anything.
package final class TraceIDGenerator: Sendable {
    private let seed: (high: UInt64, low: UInt64)
    private let count = Atomic<UInt64>(0)

    package init(seededBy random: some RandomSource) { seed = (random.next(), random.next()) }

    package func next() -> TraceID {
        let step = count.wrappingAdd(0x9E37_79B9_7F4A_7C15, ordering: .relaxed).newValue
        // An id of zero is invalid.
        return TraceID(high: Self.mix(seed.high &+ step) | 1, low: Self.mix(seed.low &+ step))
    }

    /// The output function of SplitMix64, which is a permutation.
    private static func mix(_ number: UInt64) -> UInt64 {
        var bits = (number ^ number >> 30) &* 0xBF58_476D_1CE4_E5B9
        bits = (bits ^ bits >> 27) &* 0x94D0_49BB_1331_11EB
        return bits ^ bits >> 31
    }
}
