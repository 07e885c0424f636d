import Supervisor
import Synchronization
import TestSupport
import Testing
import World

@Suite struct SupervisorTests {
    private struct Broken: Error {}

    /// Runs a loop whose steps fail as `failures` says, and pause for ten seconds.
    private final class Run: Sendable {
        let sleeps = Mutex<[Duration]>([])
        let logged = Mutex<[Supervisor.Record]>([])

        func last(after failures: [Bool]) async -> Supervisor.Record? {
            let clock = ManualClock()
            let supervisor = Supervisor(
                clock: clock, sleep: { time in self.sleeps.withLock { $0.append(time) } },
                log: { record in self.logged.withLock { $0.append(record) } })
            await Task {
                var rest = failures[...]
                await supervisor.run("quotas") {
                    if rest.removeFirst() { throw Broken() }
                } pause: {
                    clock.advance(by: .seconds(10))
                    if rest.isEmpty { unsafe withUnsafeCurrentTask { unsafe $0?.cancel() } }
                }
            }.value
            return supervisor.records.first
        }
    }

    @Test func `the backoff doubles up to its limit, and a success resets it`() async {
        let run = Run()
        let last = await run.last(after: [true, true, true, true, true, false, true])
        #expect(
            run.sleeps.withLock { $0 }
                == [100, 200, 400, 800, 1_000, 100].map(Duration.milliseconds))
        #expect(last?.failureCount == 1 && last?.lastSuccess != nil && last?.isStuck == false)
    }

    @Test func `a loop is stuck after a minute, and is logged once a minute`() async {
        let run = Run()
        let last = await run.last(after: Array(repeating: true, count: 8))
        #expect(run.logged.withLock { $0.map(\.isStuck) } == [false, true])
        #expect(last?.isStuck == true && last?.error == "Broken()" && last?.lastSuccess == nil)
    }

    @Test func `a success clears the error`() async {
        let last = await Run().last(after: Array(repeating: true, count: 8) + [false])
        #expect(last?.isStuck == false && last?.error == nil && last?.failureCount == 0)
    }
}
