import RandomDraws
import Reconcile
import Testing

@Suite struct RandomTests {
    private static let seedCount: UInt64 = 300

    /// A step means something in any state, so a failing list of steps can be shrunk.
    private struct Step {
        let device: Int
        let seed: UInt64
    }

    /// Makes a random change among few names, so that changes collide.
    private static func change(_ home: inout Household, _ step: Step) -> String {
        var random = SeededRandom(seed: step.seed)
        let items = home.devices[step.device].disk.byPath.sorted { $0.key < $1.key }
        let paths = items.map { $0.key.replacing(" ", with: "_") }
        let folders =
            [""] + zip(paths, items).filter { $1.value.kind == .folder }.map { "\($0.0)/" }
        let old = random.pick(paths.isEmpty ? ["a"] : paths)
        let new = random.pick(folders) + random.pick(["a", "b", "c"])
        let other = random.pick(paths.isEmpty ? ["a"] : paths)
        let number = 1 + step.seed % 1_000_000_000
        let script = random.pick([
            "mkdir \(new)", "mkdir \(new)", "write \(new) \(number)", "write \(old) \(number)",
            "link \(new) \(number)", "mv \(old) \(new)", "mv \(old) \(new)", "mv \(old) \(new)",
            "mv \(old) t; mv \(other) \(old); mv t \(other)", "rm \(old)", "chmod \(old)",
            "touch \(old) \(number)",
        ])
        for command in script.split(separator: ";") { home.perform(step.device, String(command)) }
        return "\(step.device): \(script)"
    }

    /// Runs `story` with random steps on a random tree, and reports the shrunk failure.
    private func explore(
        deviceCount: Int, actorCount: Int, stepCountMax: Int,
        story: (inout Household, [Step], inout [String]) throws -> Void
    ) throws {
        for seed in 0..<Self.seedCount {
            var random = SeededRandom(seed: seed)
            var start = try Household("", deviceCount: deviceCount)
            for _ in 0..<14 { _ = Self.change(&start, Step(device: 0, seed: random.next())) }
            try start.converge()
            start.random = random
            func failure(_ steps: [Step]) -> String? {
                var (home, log) = (start, [start.server.listing])
                do { try story(&home, steps, &log) } catch { return "\(log): \(error)" }
                return nil
            }
            var steps = (0...random.below(stepCountMax)).map { _ in
                Step(device: random.below(actorCount), seed: random.next())
            }
            guard failure(steps) != nil else { continue }
            while let shorter = steps.indices.lazy.map({ [steps] in
                Array(steps[..<$0] + steps[($0 + 1)...])
            }).first(where: { failure($0) != nil }) {
                steps = shorter
            }
            throw Violation(description: "seed \(seed): \(failure(steps) ?? "")")
        }
    }

    @Test func `the changes of one device arrive exactly`() throws {
        try explore(deviceCount: 2, actorCount: 1, stepCountMax: 16) { home, steps, log in
            for step in steps { log.append(Self.change(&home, step)) }
            let expected = home.devices[0].disk
            try home.converge()
            guard home.server.byPath == expected.byPath else {
                throw Violation(description: "\(home.server.listing) isn't \(expected.listing)")
            }
        }
    }

    @Test func `a tree that is changed twice converges, and nothing is lost or returns`() throws {
        try explore(deviceCount: 2, actorCount: 2, stepCountMax: 24) { home, steps, log in
            for step in steps { log.append(Self.change(&home, step)) }
            try home.converge()
            try home.checkNothingIsLost()
            try home.checkNothingReturned()
        }
    }

    @Test func `nothing is lost while users and three devices act between operations`() throws {
        try explore(deviceCount: 3, actorCount: 3, stepCountMax: 120) { home, steps, log in
            for step in steps {
                let (index, count) = (step.device, home.devices[step.device].running.count)
                switch step.seed >> 60 {
                case 0..<5: log.append(Self.change(&home, step))
                case 5..<9:
                    home.devices[index].scan()
                    home.devices[index].readFeed(of: home.server)
                    home.devices[index].plan()
                    log.append("\(index): plan")
                case 9: home.devices[index].restart()
                default:
                    guard count > 0 else { continue }
                    let next = Int(step.seed % UInt64(count))
                    let operation = home.devices[index].running[next]
                    let succeeded = home.devices[index].run(at: next, on: &home.server)
                    log.append(
                        "\(index): \(operation.action) \(operation.target.place.name) \(succeeded)")
                }
            }
            // An operation that is still running may be the last change, so it ends first.
            for index in home.devices.indices { try home.sync(index) }
            try home.converge()
            try home.checkNothingIsLost()
        }
    }

    @Test func `all pairs of operations on a small tree converge`() throws {
        let start = try Household("mkdir a; write a/f 1; mkdir a/s; mkdir b; write g 2")
        let (old, new) = (["a", "a/f", "a/s", "b", "g"], ["n", "a/n", "a/s/n", "b/n"])
        func commands(writing number: Int) -> [String] {
            var commands = new.flatMap { ["mkdir \($0)", "link \($0) \(number)"] }
            commands += (old + new).flatMap {
                ["write \($0) \(number)", "rm \($0)", "chmod \($0)"]
            }
            commands += old.flatMap { source in new.map { "mv \(source) \($0)" } }
            return commands.filter {
                var home = start
                return home.perform(0, $0)
            }
        }
        let seconds = commands(writing: 6)
        for first in commands(writing: 5) {
            for second in seconds {
                var home = start
                #expect(throws: Never.self, "\(first) | \(second)") {
                    try home.edit(0, first)
                    try home.edit(1, second)
                    try home.converge()
                    try home.checkNothingIsLost()
                    try home.checkNothingReturned()
                }
            }
        }
    }
}
