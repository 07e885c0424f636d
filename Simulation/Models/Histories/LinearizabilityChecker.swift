package enum LinearizabilityResult: Equatable, Sendable {
    case linearizable
    /// No order explains all answers. The best order explained `explained` operations, and then
    /// failed at the operation with the index `stuckAt`.
    case notLinearizable(explained: Int, stuckAt: Int)
    /// The search was abandoned after this many steps.
    case undecided(stepCount: Int)
}

/// Decides whether some order of the operations explains all answers. An operation comes before
/// every other that was called after its answer.
///
/// A relaxed copy of the history, with fewer constraints, is checked first. It takes few steps,
/// however many callers there were, and finds most violations.
package struct LinearizabilityChecker {
    private let stepCountMax: Int

    package init(stepCountMax: Int = 20_000_000) {
        self.stepCountMax = stepCountMax
    }

    package func check(_ observations: [ObservedOperation<RegisterOperation>])
        -> LinearizabilityResult
    {
        check(History(observations))
    }

    package func check(_ observations: [ObservedOperation<StringRegisterOperation>])
        -> LinearizabilityResult
    {
        check(History(observations))
    }

    private func check(_ history: History) -> LinearizabilityResult {
        let verdict = LinearizationSearch(history.relaxed).verdict(stepCountMax: stepCountMax)
        guard verdict == .linearizable, !history.isRelaxed else { return verdict }
        return LinearizationSearch(history).verdict(stepCountMax: stepCountMax)
    }
}
