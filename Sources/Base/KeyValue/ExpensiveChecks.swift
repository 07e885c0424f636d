internal import Synchronization

/// The switch for checks that cost too much for production. Tests and the simulator share their
/// build with the program, so an `assert` would never run in them.
package enum ExpensiveChecks {
    private static let state = Atomic(true)

    package static var areOn: Bool { state.load(ordering: .relaxed) }

    /// `cairn` and the benchmarks call this when they start.
    package static func turnOff() { state.store(false, ordering: .relaxed) }
}
