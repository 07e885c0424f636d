import Schema
import Testing

@Suite struct FailureCodeTests {
    /// Clients of other releases depend on these names.
    @Test func `the names of the codes never change`() {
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

    @Test func `a later release's code is retried if it has a retry delay`() {
        let failure = Failure(code: "new", message: "", outcome: .notDone, retryAfter: 5)
        #expect(failure.reason == nil && failure.remedy == .wait)
        #expect(Failure(code: "new", message: "", outcome: .notDone).remedy == .none)
    }
}
