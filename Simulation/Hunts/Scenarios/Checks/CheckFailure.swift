/// A failed check of a run, and the checker that found it.
package struct CheckFailure: Equatable, Sendable, CustomStringConvertible {
    package enum Checker: String, CaseIterable, Sendable {
        /// A node found one of its own invariants broken.
        case invariant
        /// Work left the simulation for a real thread or timer.
        case escape
        /// Two nodes led one term, or a leader lacks what was applied elsewhere.
        case leaders
        /// Members applied different entries at an index, or the same entry with different
        /// outcomes.
        case agreement
        /// A request was executed twice.
        case onceOnly = "once-only"
        /// Leadership went to a node that had reported a bad disk, or changed too often.
        case balance
        /// An answer doesn't fit its request, or no fault explains an error.
        case answers
        case linearizability
        /// An acknowledged write is missing at the end.
        case durability
        /// A user has read or written without permission.
        case access
        /// A caller still waits, or waited too long, although the cluster is healthy.
        case progress
        /// Groups or members weren't changed as requested, or removed ones left data behind.
        case changes
        /// The drives' behaviour differs from their simple model, or their rows are inconsistent.
        case drives
        /// The control group's behaviour differs from its simple model, or its rows are
        /// inconsistent.
        case control
        /// Expired data that should have been cleaned up is still there.
        case sweeps
        /// A completed backup is damaged, or restores to a state that the groups never had.
        case backup
        /// Replicas differ at an index or at rest, or their state doesn't match their digest.
        case digest
        /// An encrypted disk shows a part of its content.
        case plaintext
    }

    package let checker: Checker
    package let reason: String

    package init(_ checker: Checker, _ reason: String) {
        self.checker = checker
        self.reason = reason
    }

    package var description: String { "\(checker.rawValue): \(reason)" }
}
