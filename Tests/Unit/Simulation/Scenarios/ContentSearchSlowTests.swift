import Scenarios
import Testing

@Suite struct ContentSearchSlowTests {
    @Test(arguments: 1...12 as ClosedRange<UInt64>)
    func `no hit is forbidden or outdated, and all text is found after a rest`(seed: UInt64) {
        var plan = NamedSimulationPlan(.sharing, seed: seed).plan
        (plan.hasSearch, plan.clients) = (true, [200])
        let report = SimulationRun.report(of: plan)
        #expect(report.flaw == nil)
        #expect(report.faults["search in content", default: 0] > 0)
    }
}
