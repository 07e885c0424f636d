internal import Glibc

extension ChaosScenario {
    /// Fills the disk of a follower, of the leader, and of all nodes. Each node has its own disk in
    /// memory.
    func fillDisks() async throws -> Bool {
        trial.prepare = { node in
            try await trial.command([
                "mount", "-t", "tmpfs", "-o", "size=2G", "cairn-\(node.number)", node.data,
            ])
        }
        return try await trial.run(startingWith: 3) {
            guard let leader = await trial.leader(),
                let follower = trial.nodes.first(where: { $0 !== leader })
            else { throw ChaosFailure("the leader is unknown") }
            for (node, role) in [(follower, "a follower"), (leader, "the leader")] {
                try await fill([node], "\(role), node \(node.number)")
                trial.count("full disk of \(role)")
                try await writeMuch()
                try await expectFull(node)
                try await free([node])
            }
            try await fill(trial.nodes, "all nodes")
            trial.count("full disks of all")
            trial.progress.count(false)
            try await writeMuch()
            // Reads still work, and refused writes give the reason.
            _ = try await trial.tool(["kv", "range", "--limit", "1"])
            try await free(trial.nodes)
            for node in trial.nodes { trial.set(node, nil) }
            try await Task.sleep(for: trial.order.gapMax)
        }
    }

    private func ballast(_ node: ServerNode) -> String { node.data + "/ballast" }

    private func fill(_ nodes: [ServerNode], _ whose: String) async throws {
        for node in nodes {
            // `dd` ends with an error when the disk is full.
            _ = try await ExternalCommand(
                ["dd", "if=/dev/zero", "of=\(ballast(node))", "bs=1M"], within: .seconds(600),
                outputFile: trial.order.folder + "/dd")
        }
        trial.note("filled the disk of \(whose)")
    }

    private func free(_ nodes: [ServerNode]) async throws {
        for node in nodes { _ = unsafe unlink(ballast(node)) }
        trial.note("freed the disk space")
        for node in nodes { try await trial.waitUntilReady(node) }
        for node in nodes {
            guard try await eventually({ try await !self.isFull(node) }) else {
                throw ChaosFailure("node \(node.number) still reports a full disk")
            }
        }
    }

    /// Writes more than a journal's files can hold, but not enough to fill the other nodes' disks.
    private func writeMuch() async throws {
        let bench = try? await trial.tool(
            [
                "bench", "put", "--clients", "8", "--size", "256KiB", "--keys", "100",
                "--seconds", "4", "--timeout", "5s",
            ], within: .seconds(60))
        trial.note("bulk write: " + (bench ?? "refused"))
    }

    private func isFull(_ node: ServerNode) async throws -> Bool {
        let look = try await trial.tool(
            ["admin", "node", "show", "\(node.number)", "--json"])
        return look.contains(#""disk":"full""#)
    }

    /// Checks the node's log, because a node that can't apply entries can't authenticate an
    /// administrator.
    private func expectFull(_ node: ServerNode) async throws {
        let says = try await eventually {
            try await ExternalCommand(
                ["grep", "-q", "this node's disk is full", node.log],
                outputFile: trial.order.folder + "/grep"
            ).code == 0
        }
        guard says else {
            throw ChaosFailure("node \(node.number) does not say that its disk is full")
        }
        if await trial.leader() === node {
            throw ChaosFailure("node \(node.number) still leads with a full disk")
        }
    }

    func eventually(_ holds: () async throws -> Bool) async throws -> Bool {
        let deadline = ContinuousClock.now + .seconds(20)
        while ContinuousClock.now < deadline {
            if try await holds() { return true }
            try await Task.sleep(for: .milliseconds(200))
        }
        return false
    }
}
