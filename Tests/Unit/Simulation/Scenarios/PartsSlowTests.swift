import Scenarios
import Testing

@Suite struct PartsSlowTests {
    @Test func `multipart uploads and copies survive faults and garbage collection`() {
        var counts: [String: Int] = [:]
        for seed in [3, 7] as [UInt64] {
            let plan = Scenario.files.plan(seed: seed)
            let report = SimulationRun.report(of: plan)
            #expect(plan.hasParts && report.flaw == nil, "\(plan.text)")
            counts.merge(report.faults, uniquingKeysWith: +)
        }
        #expect(counts["multipart upload completed"] != nil && counts["content copied"] != nil)
    }
}
