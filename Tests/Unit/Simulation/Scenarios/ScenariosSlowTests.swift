import Scenarios
import TestSupport
import Testing

@Suite struct ScenariosSlowTests {
    // Unoptimised builds run scenarios sixty times slower, so this test runs few seeds. The part
    // `simulator` of `make test` runs hundreds.
    @Test(arguments: [Scenario.crashes, .network, .swarm])
    func `a brief run is clean, and the same again`(scenario: Scenario) {
        var plan = scenario.plan(seed: 2).brief
        plan.clients = [20, 20]
        let report = SimulationRun.report(of: plan)
        #expect(report.flaw == nil, "\(plan.text)")
        #expect(report.operationCount > 10)
        #expect(report.digest == SimulationRun.report(of: plan).digest)
        plan.seed += 1
        #expect(report.digest != SimulationRun.report(of: plan).digest)
    }

    @Test(arguments: [
        ("accounts", "passwords revoked"), ("jobs", "documents found"),
        ("editing", "concurrent edits"),
    ])
    func `a feature of whole servers does its work despite crashes`(feature: String, action: String)
        throws
    {
        var plan = try Plan("features \(feature)\nat 3s crash leader for 2s\nat 9s blackout for 1s")
        // The seed draws the actions, so a single run may not have this one.
        let hasAction = (0..<4 as Range<UInt64>).contains { seed in
            plan.seed = seed
            let report = SimulationRun.report(of: plan)
            #expect(report.flaw == nil)
            return report.actions[action] != nil
        }
        #expect(hasAction)
    }

    @Test(arguments: [
        (Scenario.files, [3], ["multipart upload completed", "content copied"]),
        (.sharing, [1, 15], ["hit in content checked", "folder tag checked"]),
        // Seed 2 rolls back a server whose clock is behind.
        (.sync, [2, 3], ["rollbacks", "cursors refused as rewound"]),
    ])
    func `the models agree with whole servers`(scenario: Scenario, seeds: [Int], actions: [String])
    {
        var plans = ServerPlans()
        plans.nodeCount = 1
        let reports = seeds.map { SimulationRun.report(of: scenario.plan(seed: UInt64($0), plans)) }
        #expect(reports.compactMap(\.flaw) == [])
        #expect(Set(actions).subtracting(reports.flatMap(\.actions.keys)) == [])
    }

    @Test func `only the majority of partitioned servers serves, in every run alike`() throws {
        // The end of the shorter fault must not end the longer one.
        let plan = try Plan("at 1s partition n1 | n2 n3 for 6s\nat 1.5s isolate n1 for 100ms")
        let report = SimulationRun.report(of: plan)
        #expect(report.flaw == nil)
        // The columns of the fifth second.
        #expect(
            report.availability.dropFirst(2).map { $0.dropFirst(20).prefix(2) } == [
                "..", "..", "##", "##", "##", "##",
            ])
        #expect(report.digest == SimulationRun.report(of: plan).digest)
    }

    @Test func `an entry that crashes all replicas is skipped, and all checks hold`() throws {
        let plan = try Plan(
            "client 60\nclient 60\nat 1s poison for 2s by 0\nheal 3s\nstop 8s\nend 20s\n")
        let report = SimulationRun.report(of: plan)
        #expect(report.flaw == nil)
        #expect(report.faults["entry skipped"] == 1)
    }

    @Test func `what once failed is kept with a word on what it was`() throws {
        let files = try ScenarioCatalog(
            folder: "\(checkout)/Simulation/Hunts/Scenarios/Regressions"
        )
        .files
        #expect(!files.isEmpty)
        #expect(files.allSatisfy { $0.summary.count > 10 })
    }

    @Test func `a seed does the same in two processes that hash differently`() throws {
        let digests = try (0..<2).map { _ in
            try Child("cairn-sim", ["run", "--seeds", "1..1", "--brief", "--digests"]).end()
                .first { $0.hasPrefix("1 ") }
        }
        #expect(digests[0] != nil && digests[0] == digests[1])
    }
}
