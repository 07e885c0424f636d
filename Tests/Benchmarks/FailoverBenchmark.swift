internal import NativeClient
internal import Cluster
internal import Glibc
internal import Platform
internal import RealNodes
internal import Schema
internal import Node
internal import TestSupport
internal import World

/// Measures the time from `kill -9` of the map group's leader to the acknowledgement of a write
/// that was sent at that moment. The client knows all three nodes, and may be connected to any of
/// them. The nodes are `cairn` processes with default settings.
let failoverBenchmark = Benchmark(name: "failover") {
    let nodes = try await ServerProcesses(count: 3)
    defer { nodes.stop() }
    var times: [Double] = []
    for kill in 0..<30 {
        times.append(try await nodes.failOver(clientFrom: kill % 3) / 1e6)
    }
    times.sort()
    return [
        BenchmarkResult(
            name: "leader killed → next write, median of 30", value: times[15], unit: "ms",
            limit: 350),
        BenchmarkResult(name: "the longest", value: times[29], unit: "ms", limit: 1000),
    ]
}

/// A cluster of `cairn server` processes on loopback.
private final class ServerProcesses {
    private let folder: ScratchFolder
    private let loop: EventLoop
    private let token: AccessToken
    private let addresses: [Endpoint]
    private let nodePorts: [UInt16]
    private var processes: [Child?]

    struct NotReady: Error {}

    init(count: Int) async throws {
        folder = try ScratchFolder()
        loop = try EventLoop(name: "failover", mayBlock: true)
        let ports = try (0..<2 * count).map { _ in try freePort() }
        addresses = ports[..<count].map { Endpoint(host: "127.0.0.1", port: $0) }
        nodePorts = Array(ports[count...])
        processes = Array(repeating: nil, count: count)
        let data = folder.path + "/0"
        let made = try Run("cairn", ["init", "--data", data, "--json"])
        token = try AccessToken(parsing: Self.word("cairn-admin-", in: made))
        try start(0)
        try await waitUntilReady(0)
        for node in 1..<count {
            let words = ["admin", "join-token", "create", "--json", "--admin-token", token.text]
            let made = try Run("cairn", words + ["--address", addresses[0].description])
            let joins = try Self.word("cairn-join-", in: made)
            try self.start(node, ["--join", addresses[0].description, "--token", joins])
            try await waitUntilReady(node)
        }
    }

    /// Extracts the word in the output that begins with `start` and ends before a quotation mark.
    private static func word(_ start: String, in run: Run) throws -> String {
        guard let place = run.output.firstRange(of: start) else { throw NotReady() }
        return String(run.output[place.lowerBound...].prefix { $0 != "\"" })
    }

    private func start(_ node: Int, _ flags: [String] = []) throws {
        processes[node] = try Child(
            "cairn",
            [
                "server", "--data", "\(folder.path)/\(node)", "--client-listen",
                "127.0.0.1:0", "--node-listen", "127.0.0.1:\(nodePorts[node])",
                "--admin-listen", addresses[node].description, "--storage-listen",
                "127.0.0.1:0",
            ] + flags, output: "\(folder.path)/\(node).log")
    }

    func stop() {
        for node in processes.indices { kill(node) }
    }

    private func kill(_ node: Int) {
        processes[node]?.kill()
        processes[node] = nil
    }

    private func status(of node: Int) async throws -> NodeStatus? {
        let client = try ClusterClient([addresses[node]], token: token, on: loop)
        let answer = try? await client.ask(.status(ClientStatus()))
        await client.close()
        if case .status(let status) = answer { return status }
        return nil
    }

    private func waitUntilReady(_ node: Int) async throws {
        for _ in 0..<600 {
            if try await status(of: node)?.isReady == true { return }
            try await Task.sleep(for: .milliseconds(50))
        }
        throw NotReady()
    }

    private func leader() async throws -> Int {
        for _ in 0..<600 {
            for node in addresses.indices {
                let groups = try await status(of: node)?.groups ?? []
                if groups.contains(where: {
                    $0.group == StateMachineFactory.map && $0.role == .leader
                }) {
                    return node
                }
            }
            try await Task.sleep(for: .milliseconds(50))
        }
        throw NotReady()
    }

    /// Measures one failover, in nanoseconds. All nodes are healthy before and after.
    func failOver(clientFrom first: Int) async throws -> Double {
        let client = try ClusterClient(
            Array(addresses[first...] + addresses[..<first]), token: token, on: loop)
        let put = MapPut(key: Array("failover".utf8), value: [1])
        let write = encoded(MapTransaction(steps: [MapStep(action: .put(put))]))
        _ = try await client.command(StateMachineFactory.map, write)
        let leader = try await leader()
        guard let process = processes[leader]?.number else { throw NotReady() }
        let killed = loop.clock.now()
        Glibc.kill(process, SIGKILL)
        _ = try await client.command(StateMachineFactory.map, write)
        let time = loop.clock.now() - killed
        await client.close()
        kill(leader)
        try start(leader)
        for node in addresses.indices { try await waitUntilReady(node) }
        return Double(time.nanoseconds)
    }
}
