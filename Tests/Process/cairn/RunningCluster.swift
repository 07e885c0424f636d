import Foundation  // Folders.
import Glibc
import RealNodes
import Testing
import TestSupport

/// A cluster of real processes: a first node, and further nodes that join in sequence.
final class RunningCluster {
    let folder: String
    private(set) var servers: [RunningServer] = []

    private let flags: [String]
    /// The program of the nodes that start from now on.
    var program: String

    init(
        _ count: Int, in folder: String, flags: [String] = [], program: String = "cairn"
    ) throws {
        self.program = program
        self.folder = folder
        self.flags = flags
        let first = folder + "/1"
        try FileManager.default.createDirectory(
            atPath: first, withIntermediateDirectories: true)
        servers = [
            try RunningServer(
                try Self.freeAddresses() + flags, folder: first, program: program)
        ]
        while servers.count < count { try join() }
    }

    /// Returns flags with fixed free ports, so that peers find the node after a restart.
    static func freeAddresses() throws -> [String] {
        [
            "--node-listen", "127.0.0.1:\(try freePort())",
            "--admin-listen", "127.0.0.1:\(try freePort())",
        ]
    }

    func join(_ ownFlags: [String] = []) throws {
        let token = try value(
            of: "token", in: cairn("admin", "join-token", "create", "--json").output)
        let next = "\(folder)/\(servers.count + 1)"
        try FileManager.default.createDirectory(
            atPath: next, withIntermediateDirectories: true)
        let port = try servers[0].port(of: "admin")
        servers.append(
            try RunningServer(
                Self.freeAddresses() + flags + ownFlags
                    + ["--join", "127.0.0.1:\(port)", "--token", token],
                folder: next, program: program))
    }

    var addresses: String {
        get throws { try addresses(of: Array(servers.indices)) }
    }

    private func addresses(of nodes: [Int]) throws -> String {
        try nodes.map { "127.0.0.1:\(try servers[$0].port(of: "admin"))" }.joined(separator: ",")
    }

    /// Runs a command as the administrator, against all nodes or the zero-based `nodes`.
    func cairn(at nodes: [Int]? = nil, _ words: String...) throws -> Run {
        try cairn(at: nodes, words)
    }

    private func cairn(at nodes: [Int]? = nil, _ words: [String]) throws -> Run {
        try Run(words, variables: variables(at: nodes))
    }

    /// The administrator's environment.
    func variables(at nodes: [Int]? = nil) throws -> [String: String] {
        [
            "CAIRN_ADMIN_TOKEN": try servers[0].made("token"),
            "CAIRN_ADDRESS": try addresses(of: nodes ?? Array(servers.indices)),
        ]
    }

    /// Returns the status once the cluster is healthy, or after a few minutes. On a busy machine,
    /// leaders change and disks seem to stall.
    func status(_ flags: String...) throws -> Run {
        var status = try cairn(["admin", "status"] + flags)
        for _ in 0..<300 where status.code != 0 {
            usleep(500_000)
            status = try cairn(["admin", "status"] + flags)
        }
        return status
    }

    /// The one-based number of the node that leads the key-value map's Raft group.
    func leader() throws -> Int {
        let groups = try cairn("admin", "raft", "list", "--json").output
        let map = try #require(groups.range(of: #""group":4294967296,"leader":"#))
        return try #require(Int(groups[map.upperBound...].prefix { $0.isNumber }))
    }

    /// Restarts a stopped node at its old addresses. `node` is zero-based.
    func restart(
        _ node: Int, flags: [String] = [], awaiting part: String = #""message":"ready""#
    ) throws {
        servers[node] = try RunningServer(
            listenFlags(of: node) + flags, folder: servers[node].folder, program: program,
            awaiting: part)
    }

    private func listenFlags(of node: Int) throws -> [String] {
        [
            "--node-listen", "127.0.0.1:\(try servers[node].port(of: "nodes"))",
            "--admin-listen", "127.0.0.1:\(try servers[node].port(of: "admin"))",
        ]
    }

    /// Restarts these nodes whenever they end, as a supervisor does, until all have logged `part`.
    func supervise(_ nodes: [Int], until part: String) throws {
        let flags = try nodes.map(listenFlags)
        let deadline = ContinuousClock.now + .seconds(180)
        while !nodes.allSatisfy({ !servers[$0].hasEnded && servers[$0].talk.contains(part) }) {
            try #require(ContinuousClock.now < deadline, "\(nodes.map { servers[$0].talk })")
            for (node, flags) in zip(nodes, flags) where servers[node].hasEnded {
                _ = servers[node].exitCode()
                servers[node] = try RunningServer(
                    flags, folder: servers[node].folder, program: program,
                    awaiting: #""message":"started""#)
            }
            usleep(50_000)
        }
    }

    /// Restarts a stopped node at new addresses. `node` is zero-based.
    func move(_ node: Int) throws {
        servers[node] = try RunningServer(
            try Self.freeAddresses(), folder: servers[node].folder)
    }

    func kill(_ node: Int) {
        servers[node].signal(SIGKILL)
        _ = servers[node].exitCode()
    }
}

func value(of name: String, in json: String) throws -> String {
    let start = try #require(json.range(of: "\"\(name)\":\""))
    return String(json[start.upperBound...].prefix { $0 != "\"" })
}
