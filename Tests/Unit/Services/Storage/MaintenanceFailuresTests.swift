import Storage
import Testing
import World

@Suite struct MaintenanceFailuresTests {
    private let start = Instant(nanoseconds: 0)

    @Test func `a step that keeps failing is reported until it succeeds, and logged once a minute`()
    {
        var failures = MaintenanceFailures()
        let logged = [0, 30, 60].map {
            failures.record("disk error", of: .purging, at: start + .seconds($0))
        }
        #expect(logged == [true, false, true])
        #expect(failures.problems(at: start + .seconds(60)).first?.contains("disk error") == true)
        #expect(failures.problems(at: start + .seconds(3_600)) == [])
        #expect(failures.steps.map(\.failureCount) == [3])
        failures.recordSuccess(of: .purging, at: WallTime(nanosecondsSince1970: 7))
        #expect(failures.steps.map(\.lastSuccess) == [WallTime(nanosecondsSince1970: 7)])
        #expect(failures.problems(at: start + .seconds(60)) == [])
    }

    @Test func `an unreachable peer is no problem of this node`() {
        var failures = MaintenanceFailures()
        for _ in 0..<5 { _ = failures.record("no answer", of: .repair, at: start) }
        #expect(failures.count == 5 && failures.problems(at: start) == [])
    }
}
