import Scenarios
import Testing

@Suite struct PlanTests {
    @Test(arguments: Scenario.allCases) func `a drawn plan reads back as it was written`(
        scenario: Scenario
    ) throws {
        for seed in 1...50 as ClosedRange<UInt64> {
            let plan = scenario.plan(seed: seed)
            let isEqual = try Plan(plan.text) == plan
            #expect(isEqual, "\(plan.text)")
        }
    }

    @Test func `every kind of fault and every die reads back as it was written`() throws {
        let text = """
            seed 3
            nodes 5
            groups 2
            keys 7
            value-bytes 200
            client 200
            die loss 0.05
            at 1ms blackout for 5ms
            at 1.25s crash n2 for 800ms
            at 2s cut-one-way n1 n3 for 4s
            at 3.000001s jump n1 by -500
            at 4s slow n5 for 17us by 9
            heal 10s
            stop 11s
            end 12.5s

            """
        #expect(try Plan(text).text == text)
    }

    @Test func `comments, empty lines and the order of faults don't matter`() throws {
        let plain = try Plan("client 1\nat 1s kill n1 for 1s\nat 2s kill n2 for 1s\n")
        let other = try Plan(
            "# lost a vote\n\nat 2s kill n2 for 1s # later\nclient  1\nat 1s kill n1 for 1s")
        #expect(plain == other)
    }

    @Test(arguments: [
        ("client 1\nnode 3", "line 2: nothing is called `node` in a plan"),
        ("client 1\nat 1s crsh n1", "line 2: no fault is called `crsh`; there are crash, "),
        ("client 1\nat 1s crash n1", "line 2: crash is written as in `at 1s crash n1 for 3s`"),
        ("client 1\nat 1s crash n1 n2 for 1s", "line 2: crash is written as in"),
        ("client 1\nat 1s cut n1 n1 for 1s", "line 2: a node is named twice"),
        ("client 1\nat 1s drift n1 by 1000000", "line 2: drift is written as in"),
        ("client 1\nat 1 crash n1 for 1s", "line 2: a fault is written as in"),
        ("client 1\nat 1s kill n4 for 1s", "line 2: there are 3 nodes, so there is no n4"),
        ("client 1\ndie luck 0.5", "line 2: a die has a name and a probability from 0 to 1; the"),
        ("client 1\ndie loss 2", "line 2: a die has a name and a probability"),
        ("client many", "line 1: `client many` is not understood"),
        ("client 1\nnodes 0", "line 2: nodes has to be in 1...9"),
        ("client 1\nheal 40s", "heal, stop and end have to follow each other"),
        ("nodes 5\ngroups 2", "line 2: nothing is called `groups` in a plan without clients"),
        ("crash leader", "line 1: a fault needs a time, as in `at 5s crash leader`"),
        ("at 1s partition n1 n2", "line 1: partition is written as in `at 1s partition n1 | n2 n3"),
        ("at 1s partition n1 | n4", "line 1: there are 3 nodes"),
        ("at 1s crash n1 for ever", "line 1: crash is written as in"),
        ("at 1s wipe n1", "line 1: no fault is called `wipe`; there are partition, "),
        ("# nothing", "the plan is empty"),
        ("nodes 3\nnodes 1", "line 2: `nodes` is given twice"),
        ("at 1s partition n1 n2 | n2", "line 1: a node is named twice"),
        ("at 1s crash n1 for 0s", "line 1: crash is written as in"),
        ("features stories teams", "line 1: `stories` can't be combined with `teams`"),
        ("features team", "line 1: no feature is called `team`"),
    ]) func `what is not a plan is refused with the line and what would be right`(
        text: String, start: String
    ) {
        let error = #expect(throws: PlanParseError.self) { try Plan(text) }
        #expect(error?.description.hasPrefix(start) == true, "\(error?.description ?? "")")
    }

    @Test func `a fault without a duration lasts until the next heal`() throws {
        let plan = try Plan(
            "at 2s partition n1 n2 | n3 n4 n5\nat 9s heal\nat 10s crash leader\nnodes 5")
        #expect(
            plan.faults.map(\.text) == [
                "at 2s partition n1 n2 | n3 n4 n5 for 7s", "at 9s heal",
                "at 10s crash leader for 6s",
            ])
        #expect(try Plan(plan.text) == plan)
    }
}
