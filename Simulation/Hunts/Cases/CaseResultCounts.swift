/// The numbers of passed and failed cases. The description is the last line that a command prints.
package struct CaseResultCounts: Sendable, CustomStringConvertible {
    package var passedCount = 0
    package var failedCount = 0

    package var description: String { "\(passedCount) passed, \(failedCount) failed" }
}
