import Node
import Replication
import Supervisor
import TestSupport
import Testing
import World

@Suite struct HealthTests {
    @Test func `a node without problems is healthy`() {
        let health = Health(NodeMetricsSnapshot(node: 1))
        #expect(health.state == .well)
        #expect(health.problems.isEmpty)
    }

    @Test func `a node that is not ready is failing, and says why`() {
        let health = Health(NodeMetricsSnapshot(node: 1, obstacle: "group 0 has no leader"))
        #expect(health.state == .failing)
        #expect(health.problems.map(\.message) == ["group 0 has no leader"])
    }

    @Test(
        arguments: [
            (DiskState.full, Health.State.failing), (.slow, .degraded), (.damaged, .degraded),
        ] as [(DiskState, Health.State)])
    func `a bad disk is reported with what to do`(_ disk: DiskState, _ state: Health.State) {
        var look = NodeMetricsSnapshot(node: 1)
        look.host.disk = disk
        let health = Health(look)
        #expect(health.state == state)
        #expect(health.problems.map(\.part) == ["disk"])
        #expect(health.problems.first?.message.contains("this node's disk") == true)
    }

    @Test func `metadata without a usable second copy is more than a warning`() {
        var look = NodeMetricsSnapshot(node: 1)
        (look.host.beyondRepair, look.host.fenced, look.host.withoutSecondCopy) = ([1], [1], [2])
        let problems = Health(look).problems
        #expect(problems.map(\.part) == ["state", "state"])
        #expect(problems.allSatisfy { $0.severity == .high })
        look.host.withoutSecondCopy = [1]
        #expect(Health(look).problems.count == 1)
    }

    @Test func `fenced replicas, a wrong clock and an expiring certificate degrade health`() {
        var look = NodeMetricsSnapshot(node: 1)
        look.host.fenced = [7]
        look.host.isClockOff = true
        look.certificateTime = .seconds(2 * 86_400)
        let health = Health(look)
        #expect(health.state == .degraded)
        #expect(health.problems.map(\.part) == ["replicas", "clock", "certificate"])
        #expect(health.problems.last?.message.contains("expires in 2 days") == true)
    }

    @Test func `memory near its limit is reported before commands are refused`() {
        var look = NodeMetricsSnapshot(node: 1)
        look.host.entryByteCountMax = 1000
        look.host.entryByteCount = 901
        #expect(Health(look).problems.map(\.part) == ["memory"])
        look.host.entryByteCount = 900
        #expect(Health(look).problems.isEmpty)
    }

    @Test func `an informational problem leaves a node healthy`() {
        var look = NodeMetricsSnapshot(node: 1)
        look.host.installing = [3]
        let health = Health(look)
        #expect(health.state == .well)
        #expect(health.problems.map(\.severity) == [.info])
    }

    @Test func `a background task is reported once it has failed for a minute`() async {
        struct Broken: Error {}
        let clock = ManualClock()
        let supervisor = Supervisor(clock: clock, sleep: { _ in }, log: { _ in })
        var look = NodeMetricsSnapshot(node: 1)
        for isStuck in [false, true] {
            await supervisor.start {
                await supervisor.run("quotas") {
                    throw Broken()
                } pause: {
                    unsafe withUnsafeCurrentTask { unsafe $0?.cancel() }
                }
            }.value
            look.loops = supervisor.records
            #expect(Health(look).problems.map(\.part) == (isStuck ? ["background"] : []))
            clock.advance(by: .seconds(60))
        }
    }
}
