package import HuntRunner
internal import VirtualWorld

extension Hunt {
    /// Four chunk stores, each with faults and settings of its own, and then one storage node.
    package static var stores: Hunt { Hunt("stores", runStores) }

    package static var chunks: Hunt {
        Hunt("chunks") { run in
            let simulation = ChunkStorageSimulation(
                seed: run.seed, keepsTimeline: run.keepsTimeline)
            simulation.run(seconds: run.steps(of: 40))
            return Outcome(
                flaw: simulation.flaw.map { "chunks: \($0)" },
                counts: simulation.counts.merging(
                    counts { simulation.coverage[$0] }, uniquingKeysWith: +),
                timeline: simulation.lines)
        }
    }

    package static var tiers: Hunt {
        Hunt("tiers") { run in
            let simulation = TierSimulation(seed: run.seed, keepsTimeline: run.keepsTimeline)
            simulation.run(run)
            return Outcome(
                flaw: simulation.machines.flaw.map { "tiers: \($0)" },
                counts: simulation.machines.counts, timeline: simulation.simulator.trace.lines)
        }
    }

    private static func runStores(_ run: Run) -> Outcome {
        var counts: [String: Int] = [:]
        for round in 0..<4 {
            let store = ChunkStoreSimulation(
                seed: run.seed, round: round, keepsTimeline: run.keepsTimeline)
            store.run(run)
            counts.merge(store.counts, uniquingKeysWith: +)
            guard let flaw = store.flaw else { continue }
            return Outcome(
                flaw: "stores: chunk store: \(flaw)", counts: counts,
                timeline: store.simulator.trace.lines)
        }
        let node = StorageNodeSimulation(seed: run.seed, keepsTimeline: run.keepsTimeline)
        node.run(stepCount: run.steps(of: 250))
        return Outcome(
            flaw: node.flaw.map { "stores: storage node: \($0)" },
            counts: counts.merging(node.counts, uniquingKeysWith: +),
            timeline: node.simulator.trace.lines)
    }
}
