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
        return TraceID(high: scrambled(seed.high &+ step) | 1, low: scrambled(seed.low &+ step))
    }
}
