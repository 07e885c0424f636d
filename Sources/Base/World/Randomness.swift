/// A source of random bits: the system's generator, or the simulator's seeded generator.
package protocol RandomSource: AnyObject, Sendable {
    func next() -> UInt64
}

/// Adapts a `RandomSource` to the standard library's `RandomNumberGenerator`.
package struct RandomSourceGenerator: RandomNumberGenerator {
    private let source: any RandomSource

    package init(_ source: any RandomSource) {
        self.source = source
    }

    package mutating func next() -> UInt64 {
        source.next()
    }
}
