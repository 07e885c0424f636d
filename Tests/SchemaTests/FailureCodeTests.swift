import Schema
import Testing

@Suite struct FailureCodeTests {
    /// Programs of other releases decide by them.
    @Test func `names stay as they are`() {
        let names = [
            "address_taken", "answer_forgotten", "cancelled", "disk_full", "drained", "halted",
            "malformed", "moving",
            "no_access", "no_copy", "no_group", "no_leader", "no_signer", "not_now",
            "not_recovered", "not_transferred", "overloaded", "rebuilding", "refused",
            "session_expired", "skipped", "stopping", "timed_out", "too_large", "too_many_sessions",
            "unauthorized", "unknown", "unreachable", "version", "witness",
        ]
        #expect(FailureCode.allCases.map(\.rawValue).sorted() == names)
    }

    @Test func `a later release's code is worth another try if it says when`() {
        let failure = Failure(code: "new", message: "", outcome: .notDone, retryAfter: 5)
        #expect(failure.reason == nil && failure.remedy == .wait)
        #expect(Failure(code: "new", message: "", outcome: .notDone).remedy == .none)
    }
}
