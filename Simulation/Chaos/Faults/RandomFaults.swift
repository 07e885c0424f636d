internal import RandomDraws

/// Injects random faults, several at once, for a given time. A majority of the nodes always works,
/// except in a blackout, when all lose power.
@MainActor package final class RandomFaults {
    private let trial: ChaosRun
    private let duration: Duration
    private var draws: SeededRandom
    private var isAskedToEnd = false

    package init(_ trial: ChaosRun, for duration: Duration) {
        self.trial = trial
        self.duration = duration
        draws = SeededRandom(seed: trial.order.seed)
    }

    /// A line that lists the possible faults, and the impossible faults with the reason.
    package nonisolated static func summary(at stage: ChaosEnvironment) -> String {
        func names(_ faults: [Fault]) -> String { faults.map(\.rawValue).joined(separator: ", ") }
        guard case .plain(let reason) = stage else { return "faults: \(names(Fault.allCases))\n" }
        return "faults: \(names(Fault.allCases.filter { !$0.needsLab })); "
            + "not \(names(Fault.allCases.filter(\.needsLab))) (\(reason))\n"
    }

    /// Ends the run early.
    package func end() { isAskedToEnd = true }

    /// Returns false if a violation was found.
    package func run() async throws -> Bool {
        try await trial.run(startingWith: trial.order.nodeCount) { try await self.injectFaults() }
    }

    private func injectFaults() async throws {
        let end = ContinuousClock.now + duration
        try await withThrowingTaskGroup(of: Void.self) { group in
            while ContinuousClock.now < end, !isAskedToEnd {
                try await Task.sleep(for: .milliseconds(300 + draws.below(3000)))
                let fault = Fault.draw(&draws, inLab: trial.order.lab != nil)
                if fault == .killAll {
                    // Wait for active faults to end, so that no fault outlasts the blackout.
                    try await group.waitForAll()
                    try await killAll()
                    continue
                }
                let down = Duration.milliseconds(draws.below(draws.chance(30) ? 12_000 : 2_500))
                guard let (node, other) = await victims(of: fault) else { continue }
                trial.count(fault.rawValue)
                group.addTask { try await self.strike(fault, node, other, for: down) }
            }
            try await group.waitForAll()
        }
        trial.note("no more faults")
    }

    /// Picks healthy nodes, leaders more often than others, and marks them as faulty. Returns nil
    /// if the majority would be lost. The second node is for faults that need two.
    private func victims(of fault: Fault) async -> (ServerNode, ServerNode)? {
        let minority = (trial.nodes.count - 1) / 2
        let leader = draws.chance(40) ? await trial.leader() : nil
        let well = trial.nodes.filter { $0.trouble == nil }
        let troubledCount = trial.nodes.count - well.count
        guard troubledCount < minority, well.count >= 2 else { return nil }
        let isWiped = trial.nodes.contains { $0.trouble == Fault.wipe.rawValue }
        guard fault != .wipe || !isWiped else { return nil }
        let place = draws.below(well.count)
        let node = leader.flatMap { $0.trouble == nil ? $0 : nil } ?? well[place]
        let others = well.filter { $0 !== node }
        let other = draws.pick(others)
        trial.set(node, fault.rawValue)
        let leads = node === leader ? ", which leads" : ""
        let partner = fault == .split ? " and \(other.number)" : ""
        trial.note("\(fault.rawValue) \(node.number)\(partner)\(leads)")
        return (node, other)
    }

    private func strike(
        _ fault: Fault, _ node: ServerNode, _ other: ServerNode, for time: Duration
    ) async throws {
        switch fault {
        case .kill:
            try await node.kill()
            try await Task.sleep(for: time)
            try await node.start(trial.cairn)
        case .stop:
            try await node.stop()
            try await Task.sleep(for: time)
            try await node.start(trial.cairn)
        case .wipe:
            await trial.checkFullReplication()
            try await node.kill()
            try await trial.empty(node)
            try await Task.sleep(for: time)
            try await node.start(trial.cairn)
        case .pause:
            node.pause()
            try await Task.sleep(for: time)
            node.resume()
        case .part, .deafen, .mute:
            for peer in trial.nodes where peer !== node {
                if fault != .mute { try await trial.lab("cut", "\(peer.number)", "\(node.number)") }
                if fault != .deafen {
                    try await trial.lab("cut", "\(node.number)", "\(peer.number)")
                }
            }
            try await Task.sleep(for: time)
            try await healAll(of: node)
        case .split:
            try await trial.lab("partition", "\(node.number)", "\(other.number)")
            try await Task.sleep(for: time)
            try await healAll(of: node)
        case .killAll: preconditionFailure("kill-all is not a fault of one node")
        }
        try await trial.waitUntilReady(node)
        trial.note("\(node.number) has recovered from: \(fault.rawValue)")
    }

    /// Removes all network faults that involve this node, on every node.
    private func healAll(of node: ServerNode) async throws {
        for peer in trial.nodes where peer !== node {
            try await trial.lab("restore", "\(peer.number)", "\(node.number)")
            try await trial.lab("restore", "\(node.number)", "\(peer.number)")
        }
    }

    private func killAll() async throws {
        trial.count(Fault.killAll.rawValue)
        trial.note("kill all")
        for node in trial.nodes {
            trial.set(node, Fault.killAll.rawValue)
            node.strike()
        }
        for node in trial.nodes { try await node.kill() }
        let times = trial.nodes.map { _ in Duration.milliseconds(draws.below(2000)) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (node, time) in zip(trial.nodes, times) {
                group.addTask { try await self.start(node, after: time) }
            }
            try await group.waitForAll()
        }
        trial.note("all nodes have recovered")
    }

    private func start(_ node: ServerNode, after time: Duration) async throws {
        try await Task.sleep(for: time)
        try await trial.start(node)
    }
}
