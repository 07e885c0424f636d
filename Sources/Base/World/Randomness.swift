/// A source of random bits: the system's generator, or the simulator's seeded generator.
package protocol RandomSource: AnyObject, Sendable {
    func next() -> UInt64
}

/// The output function of SplitMix64: a permutation in which each output bit depends on all input
/// bits. It must never change, because nodes rely on computing the same values.
package func scrambled(_ number: UInt64) -> UInt64 {
    var bits = (number ^ number >> 30) &* 0xBF58_476D_1CE4_E5B9
    bits = (bits ^ bits >> 27) &* 0x94D0_49BB_1331_11EB
    return bits ^ bits >> 31
}
