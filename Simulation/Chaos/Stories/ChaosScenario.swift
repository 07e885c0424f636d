/// A scripted operator task or incident, run on a cluster under load.
@MainActor package struct ChaosScenario {
    package enum Title: String, CaseIterable, Sendable {
        case replace
        case grow
        case fullDisk = "full-disk"
        case stalledDisk = "stalled-disk"
        case wrongClock = "wrong-clock"
        case strangers
    }

    let trial: ChaosRun

    package init(_ trial: ChaosRun) {
        self.trial = trial
    }

    /// Returns false if a violation was found.
    package func run(_ title: Title) async throws -> Bool {
        switch title {
        case .replace: try await replace()
        case .grow: try await grow()
        case .fullDisk: try await fillDisks()
        case .stalledDisk: try await stallDisk()
        case .wrongClock: try await setClocksWrong()
        case .strangers: try await floodPorts()
        }
    }

    /// Settings for a load in which every request has to be answered.
    var patient: RegisterWorkload.Settings {
        var settings = RegisterWorkload.Settings()
        settings.timeout = .seconds(60)
        return settings
    }

    func node(_ number: Int) -> ServerNode { trial.nodes[number - 1] }
}

extension ChaosScenario {
    /// Replaces each of three nodes in turn, until none of the original nodes is left.
    private func replace() async throws -> Bool {
        trial.requiresAnswers = true
        return try await trial.run(startingWith: 3, of: 6, patient) {
            for number in 1...3 {
                try await join(number + 3)
                try await remove(number)
            }
        }
    }

    /// Grows from one node to five, then shrinks to three that don't include the first.
    private func grow() async throws -> Bool {
        trial.requiresAnswers = true
        return try await trial.run(startingWith: 1, of: 5, patient) {
            for number in 2...5 { try await join(number) }
            for number in 1...2 { try await remove(number) }
        }
    }

    private func join(_ number: Int) async throws {
        try await trial.join(node(number))
        trial.count("joined")
        trial.note("node \(number) has joined")
    }

    private func remove(_ number: Int) async throws {
        // Raise the repair rate: the load never pauses, so chunks would move slowly.
        try await trial.tool(["admin", "settings", "set", "repair.bytes-per-second-busy", "64MiB"])
        node(number).isLeaving = true
        try await trial.tool(
            ["admin", "node", "remove", "\(number)", "--accept-less"], within: .seconds(600))
        trial.set(node(number), ChaosRun.notMember)
        try await node(number).stop()
        trial.count("removed")
        trial.note("node \(number) is removed")
        try await Task.sleep(for: .seconds(2))
    }
}
