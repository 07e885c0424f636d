import Scenarios
import Testing

@Suite struct TreesSlowTests {
    @Test(arguments: 1...6 as ClosedRange<UInt64>)
    func `trees by path are whole, and folder tags follow their contents`(seed: UInt64) {
        var plan = NamedSimulationPlan(.sharing, seed: seed).plan
        plan.hasTrees = true
        let report = SimulationRun.report(of: plan)
        #expect(report.flaw == nil)
        #expect(report.faults["folder tag checked", default: 0] > 0)
    }
}
