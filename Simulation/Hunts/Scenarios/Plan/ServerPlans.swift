internal import Servers
internal import VirtualWorld

/// Draws the plans of whole servers. What isn't given here, each seed draws.
package struct ServerPlans: Equatable, Sendable {
    package enum Faults: String, CaseIterable, Sendable {
        case none, partitions, messages, crashes, disks, clocks

        fileprivate var kinds: [Fault.Kind] {
            switch self {
            case .none, .messages: []
            case .partitions: [.partition, .partition, .isolate, .cut, .cutOneWay, .mute]
            case .crashes: [.crash, .crash, .relapse, .kill, .stop, .blackout]
            case .disks: [.stall, .fill, .slow]
            case .clocks: [.drift, .jump, .freeze]
            }
        }
    }

    package var faults: Faults?
    package var nodeCount: Int?

    package init() {}

    /// The flags that select these plans.
    var flags: String {
        (faults.map { " --faults \($0)" } ?? "") + (nodeCount.map { " --nodes \($0)" } ?? "")
    }

    func plan(seed: UInt64, of scenario: Scenario) -> Plan {
        var random = SeededGenerator(seed: seed, for: "plan")
        var plan = Plan(seed: seed)
        plan.hasServers = true
        plan.nodeCount = nodeCount ?? [1, 1, 1, 2, 3, 3, 3, 4, 5][Int(random.next() % 9)]
        // What users do costs little time, and has the most combinations.
        let common: Set<Feature> = [.sharing, .teams, .accounts, .holds, .rewinds]
        let costly: Set<Feature> = [.sync, .regions, .keys, .jobs, .editing]
        plan.features = Set(
            Feature.allCases.filter {
                ![.probes, .outsiders, .zones].contains($0) && !Feature.modelled.contains($0)
                    && random.chance(common.contains($0) ? 0.75 : costly.contains($0) ? 0.25 : 0.5)
            })
        plan.isEncrypted = Machine.encrypts(seed: seed)
        (plan.healAt, plan.stopAt) = (.seconds(25), .seconds(30))
        let pinned: [Scenario: [Feature]] = [
            .files: [.stories], .sync: [.commits, .sync], .sharing: [.collaboration],
        ]
        if let features = pinned[scenario] {
            plan.features = Set(
                features
                    + Feature.besideModelled.filter {
                        random.chance([.shards, .backups].contains($0) ? 0.35 : 0.12)
                    })
            (plan.healAt, plan.stopAt) = (.seconds(12), .seconds(20))
        }
        if seed % 3 == 1, plan.nodeCount > 1 { plan.features.insert(.outsiders) }
        // Without faults and moves, a late answer to a long poll is a flaw.
        if scenario == .sharing, faults == nil, seed % 3 == 0 {
            plan.features = [.collaboration]
            return plan
        }
        for family in faults.map({ [$0] }) ?? Faults.allCases.filter({ _ in random.chance(0.4) }) {
            let kinds = plan.nodeCount == 1 && family == .partitions ? [] : family.kinds
            plan.add(kinds, every: random.duration(in: .seconds(2) ... .seconds(8)), &random)
            if family == .crashes, random.chance(0.5) { plan.disk.crashProbability = 0.001 }
            if family == .disks, random.chance(0.5) { plan.disk.syncErrorProbability = 0.001 }
            guard family == .messages else { continue }
            plan.network.lossProbability = random.chance(0.5) ? 0.02 : 0
            plan.network.lateProbability = random.chance(0.5) ? 0.05 : 0
            plan.network.doubleProbability = random.chance(0.5) ? 0.05 : 0
            plan.network.breakProbability = 0.002
        }
        return plan
    }
}
