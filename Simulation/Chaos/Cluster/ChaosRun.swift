internal import NativeClient
internal import Glibc
internal import Platform
internal import World

/// A cluster of real processes under load and faults.
///
/// 1. The callers' histories are linearizable: no acknowledged write is lost, none is done twice,
///    and no read is stale.
/// 2. While a majority of the nodes works, a write is acknowledged at least every `gapMax`.
/// 3. A node is ready again within `recoveryTimeout` after its fault has ended.
/// 4. No process ends by itself, and all replicas agree.
@MainActor package final class ChaosRun {
    package struct Options: Sendable {
        package var nodeCount = 3
        package var seed: UInt64 = 1
        /// The folder for all files of the run.
        package var folder = ""
        /// The path of `cairn`. If nil, it is found beside this program.
        package var cairn: String?
        /// The network of the namespaces that `cluster/lab within` has created. If nil, nodes use
        /// loopback.
        package var lab: String?
        package var gapMax: Duration = .seconds(5)
        package var recoveryTimeout: Duration = .seconds(60)

        package init() {}
    }

    let order: Options
    let cairn: String
    /// Called for each node before it founds or joins the cluster.
    var prepare: @MainActor (ServerNode) async throws -> Void = { _ in }
    let progress = WriteOutageTracker()
    private(set) var nodes: [ServerNode] = []
    private(set) var token = ""
    private(set) var counts: [String: Int] = [:]
    private let begun = SystemClock.shared.now()
    private let network: String
    private let say: (String) -> Void
    private var load: RegisterWorkload?
    private var loadTask: Task<Void, Never>?
    private var files: FileWorkload?
    private var filesTask: Task<Void, any Error>?
    private var timeline = ""
    private var toolCount = 0
    private var isChunkDiskSpare = false
    private var chunksEmptied: Instant?

    /// Empties the run's folder.
    package init(_ order: Options, say: @escaping (String) -> Void) async throws {
        var order = order
        order.folder = ExternalCommand.absolute(order.folder)
        self.order = order
        let program = ExternalCommand.ownProgram ?? ""
        let folder = program.lastIndex(of: "/").map { program[..<$0] } ?? "."
        cairn = order.cairn ?? "\(folder)/cairn"
        self.say = say
        // All of 127/8 is this machine. Each run has eight addresses of its own, with ports outside
        // the range of outgoing connections.
        let (place, own) = UInt64(getpid()).quotientAndRemainder(dividingBy: 31)
        network = order.lab ?? "127.\(64 + place / 256 % 128).\(place % 256)"
        base = order.lab == nil ? Int(own) * 8 : 0
        let notes = "/tmp/cairn-chaos-\(getpid())"
        _ = try await ExternalCommand.run(["rm", "-rf", order.folder], outputFile: notes)
        _ = try await ExternalCommand.run(["mkdir", "-p", order.folder], outputFile: notes)
        say("seed \(order.seed), in \(order.folder)\n")
    }

    /// The offset added to the last octet of the nodes' IP addresses.
    private let base: Int

    // MARK: Creating the cluster

    /// Starts a cluster of `count` nodes, and waits until they are ready.
    private func begin(
        _ count: Int, of countMax: Int? = nil, _ settings: RegisterWorkload.Settings = .init()
    )
        async throws
    {
        for number in 1...(countMax ?? count) {
            let place = order.lab == nil ? [] : ["cluster/lab", "exec", "\(number)"]
            let node = ServerNode(
                number, host: "\(network).\(base + number)", in: order.folder, place: place)
            node.trouble = ChaosRun.notMember
            for folder in [node.folder, node.data] { try SmallFile.makeFolder(folder) }
            try await prepare(node)
            nodes.append(node)
        }
        let made = try await tool(["init", "--data", nodes[0].data, "--json"])
        guard let start = made.firstRange(of: "cairn-admin-") else {
            throw ChaosFailure("init: \(made)")
        }
        token = String(made[start.lowerBound...].prefix { $0 != "\"" })
        try await self.start(nodes[0])
        // Faults hit any minority of the nodes, and each shard has to survive that.
        let voterCount = min(7, max(3, (nodes.count - 1) / 2 * 2 + 1))
        _ = try await tool(["admin", "settings", "set", "shard.replicas", "\(voterCount)"])
        for number in 1..<count { try await join(nodes[number]) }
        let callers = try RegisterWorkload(
            nodes.map { Endpoint(host: $0.host, port: 7402) }, token: AccessToken(parsing: token),
            settings, seed: order.seed, progress: progress)
        load = callers
        loadTask = Task { await callers.run() }
        let gateway = "http://\(nodes[0].host):7400"
        let people = try await FileWorkload.createUsers(through: gateway, by: self)
        let files = try FileWorkload(people, through: gateway, seed: order.seed)
        self.files = files
        filesTask = Task { try await files.run() }
        set(nodes[0], nil)
        note("\(count) nodes at \(nodes[0].host) and after, under load")
    }

    func start(_ node: ServerNode, flags: [String] = []) async throws {
        try await node.start(cairn, flags: flags)
        try await waitUntilReady(node)
    }

    func join(_ node: ServerNode) async throws {
        let made = try await tool(["admin", "join-token", "create", "--ttl", "10m", "--json"])
        guard let start = made.firstRange(of: "cairn-join-") else {
            throw ChaosFailure("token: \(made)")
        }
        let text = String(made[start.lowerBound...].prefix { $0 != "\"" })
        let seeds = nodes.filter { $0.trouble == nil }.map(\.nativeAddress)
        try await self.start(
            node,
            flags: [
                "--join", seeds.joined(separator: ","), "--token", text, "--name",
                "node-\(node.number)",
            ])
    }

    func waitUntilReady(_ node: ServerNode) async throws {
        let deadline = ContinuousClock.now + order.recoveryTimeout
        while !node.isReady {
            guard !node.hasFailed else { throw await failed(node) }
            guard ContinuousClock.now < deadline else {
                throw ChaosFailure(
                    "node \(node.number) is not ready after \(order.recoveryTimeout): "
                        + node.answer(to: "GET /health/ready").suffix(200))
            }
            try await Task.sleep(for: .milliseconds(50))
        }
        set(node, nil)
    }

    private func failed(_ node: ServerNode) async -> ChaosFailure {
        let last = try? await ExternalCommand.run(
            ["tail", "-n", "3", node.log], outputFile: order.folder + "/last")
        return ChaosFailure(
            "node \(node.number) ended by itself, with code \(node.child?.exitCode ?? 0): "
                + (last ?? "its log can't be read"))
    }

    // MARK: Actions

    /// Runs a `cairn` command as the administrator.
    @discardableResult
    func tool(_ words: [String], within time: Duration = .seconds(90)) async throws -> String {
        toolCount += 1
        let addresses = nodes.filter { $0.trouble == nil }.map(\.nativeAddress)
        return try await ExternalCommand.run(
            [cairn] + words,
            variables: token.isEmpty
                ? []
                : [
                    "CAIRN_ADMIN_TOKEN=\(token)",
                    "CAIRN_ADDRESS=\(addresses.joined(separator: ","))",
                ], within: time, outputFile: "\(order.folder)/tool-\(toolCount)")
    }

    /// Runs a system command.
    func command(_ words: [String]) async throws {
        toolCount += 1
        _ = try await ExternalCommand.run(words, outputFile: "\(order.folder)/tool-\(toolCount)")
    }

    /// Runs the script `cluster/lab`, which manages the nodes' network namespaces.
    func lab(_ words: String...) async throws { try await command(["cluster/lab"] + words) }

    /// The node that leads the Raft group of the key-value store, if it is known.
    func leader() async -> ServerNode? {
        guard let groups = try? await tool(["admin", "raft", "list", "--json"]),
            let map = groups.firstRange(of: #""group":4294967296,"leader":"#),
            let number = Int(groups[map.upperBound...].prefix { $0.isNumber })
        else { return nil }
        return nodes.first { $0.number == number }
    }

    /// Records the node's current fault, or nil for none.
    func set(_ node: ServerNode, _ trouble: String?) {
        node.trouble = trouble
        let members = nodes.filter { $0.trouble != ChaosRun.notMember }
        let wellCount = members.count { $0.trouble == nil }
        progress.count(load != nil && 2 * wellCount > members.count)
    }

    static let notMember = "not there"

    func note(_ text: String) {
        let time = time(of: SystemClock.shared.now())
        let line = String(repeating: " ", count: max(0, 9 - time.count)) + "\(time)  \(text)\n"
        timeline += line
        say(line)
    }

    /// Formats a time for the timeline.
    private func time(of instant: Instant) -> String {
        let tenths = (instant - begun).nanoseconds / 100_000_000
        return "\(tenths / 10).\(tenths % 10) s"
    }

    func count(_ kind: String) { counts[kind, default: 0] += 1 }

    /// Throws as soon as writes stall for too long, or a node's process exits by itself. Returns
    /// when it is cancelled.
    private func watch() async throws {
        while !Task.isCancelled {
            for node in nodes where node.hasFailed { throw await failed(node) }
            if progress.longestGap > order.gapMax {
                throw ChaosFailure(
                    "no write succeeded for \(order.gapMax) while a majority was healthy")
            }
            try? await Task.sleep(for: .milliseconds(200))
        }
    }

    /// Deletes the node's replicas. The node has to be down.
    func empty(_ node: ServerNode) async throws {
        try await command(["find", node.data + "/replicas", "-mindepth", "1", "-delete"])
        guard isChunkDiskSpare else { return }
        chunksEmptied = SystemClock.shared.now()
        try await command(["find", node.data + "/chunks", "-mindepth", "1", "-delete"])
        try await tool([
            "admin", "disk", "remove", node.data + "/chunks", "--dead", "--yes", "--data",
            node.data,
        ])
        count("disk with chunks emptied")
    }

    /// Checks whether all chunks have three replicas, before a disk is emptied. The nodes' reports
    /// may be some seconds old.
    func checkFullReplication() async {
        let isLongAgo = chunksEmptied.map { SystemClock.shared.now() - $0 > .seconds(30) } ?? true
        let status = try? await tool(["admin", "storage", "status"])
        isChunkDiskSpare = isLongAgo && status != nil
    }

    // MARK: Running and checking

    /// Runs an action on a cluster under load, while `watch` checks it. Returns false if a
    /// violation was found.
    func run(
        startingWith count: Int, of countMax: Int? = nil,
        _ settings: RegisterWorkload.Settings = .init(),
        _ body: @escaping @MainActor () async throws -> Void
    ) async throws -> Bool {
        var found: (any Error)?
        do {
            try await begin(count, of: countMax, settings)
            try await withThrowingTaskGroup(of: Bool.self) { group in
                group.addTask {
                    try await self.watch()
                    return false
                }
                group.addTask {
                    try await body()
                    return true
                }
                while try await group.next() == false {}
                group.cancelAll()
            }
        } catch {
            found = error
        }
        return try await verdict(found)
    }

    /// Ends the load, reads everything once more, and reports any violations.
    private func verdict(_ found: (any Error)?) async throws -> Bool {
        guard let load, let loadTask else {
            note("FAILED: \(found.map { "\($0)" } ?? "there was no load")")
            try await end()
            return false
        }
        // The load stops now, so pauses between writes no longer count as outages.
        progress.count(false)
        await load.end()
        files?.end()
        try await filesTask?.value
        await loadTask.value
        let outcome = await load.audit()
        var flaws = found.map { ["\($0)"] } ?? []
        flaws += outcome.flaws + (files?.flaws ?? [])
        let differing = try await ExternalCommand(
            ["grep", "-h", "differs from most replicas"] + nodes.map(\.log),
            outputFile: order.folder + "/differing")
        if !differing.output.isEmpty && differing.code == 0 { flaws.append(differing.output) }
        if files != nil, found == nil { flaws += await missingReplicas() }
        try await end()
        let keys = await load.keys.filter(\.isMade)
        let histories = order.folder + "/histories"
        try SmallFile.makeFolder(histories)
        for key in keys { try SmallFile.write(key.text, to: "\(histories)/\(key.name).ok.log") }
        note(
            "\(outcome.operationCount) operations on \(keys.count) keys, \(progress.writeCount) "
                + "writes acknowledged, \(outcome.refusedCount) refused, "
                + "\(outcome.unknownCount) without an answer, "
                + "\(outcome.retryCount) retries")
        if let files { note(files.summary) }
        for (kind, count) in outcome.failures.sorted(by: { $0.key < $1.key }) {
            note("  \(count) times \(kind)")
        }
        let done = counts.sorted { $0.key < $1.key }.map { "\($0.value) \($0.key)" }
        note("faults injected: " + (done.isEmpty ? "none" : done.joined(separator: ", ")))
        let gaps = progress.gaps.map { "\($0.time.text) until \(time(of: $0.end))" }
        note("longest write gaps while a majority was healthy: " + gaps.joined(separator: ", "))
        if requiresAnswers, outcome.unknownCount + outcome.refusedCount > 0 {
            flaws.append(
                "\(outcome.unknownCount + outcome.refusedCount) requests failed despite retries"
            )
        }
        if flaws.isEmpty {
            for node in nodes {
                try await command(["find", node.data, "-mindepth", "1", "-delete"])
            }
        }
        note(
            flaws.isEmpty
                ? "passed: the histories in \(histories) are linearizable"
                : "FAILED: " + flaws.joined(separator: "\n"))
        try SmallFile.write(timeline, to: order.folder + "/timeline")
        return flaws.isEmpty
    }

    /// Waits for repair to restore all replicas of each chunk, now that all nodes are back. Returns
    /// a violation on a timeout.
    private func missingReplicas() async -> [String] {
        let begun = SystemClock.shared.now()
        while true {
            do {
                _ = try await tool(["admin", "storage", "status"])
                note("all chunks are fully replicated")
                return []
            } catch {
                guard SystemClock.shared.now() - begun < .seconds(180) else {
                    return ["some chunks lack replicas after three minutes: \(error)"]
                }
            }
            try? await Task.sleep(for: .seconds(2))
        }
    }

    /// Whether each request has to be answered, after retries if necessary.
    var requiresAnswers = false

    private func end() async throws {
        for node in nodes { try await node.kill() }
    }
}

extension Duration {
    /// The duration as text, in seconds.
    var text: String {
        let milliseconds = nanoseconds / 1_000_000
        let rest = "\(milliseconds % 1000)"
        return "\(milliseconds / 1000)." + String(repeating: "0", count: 3 - rest.count) + rest
            + " s"
    }
}
