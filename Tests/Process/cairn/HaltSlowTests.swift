import Foundation  // Searching in text.
import TestSupport
import Testing

/// Three nodes whose state machines trap on every operation that contains a certain word.
@Suite(.ownThread) struct HaltSlowTests {
    private static let poison = "poison-pill"
    private static let map = "4294967296"

    @Test func `a cluster survives entries that crash its state machines`() throws {
        try withFolder { folder in
            let three = try RunningCluster(
                3, in: folder,
                program: "cairn-with-trap")
            let anna = try TestUser("anna", of: three.servers[0])
            try #require(try three.status().code == 0)
            try skipInShardWhileNodeIsDown(three, anna)
            try skipInControlGroup(three)
            try retryWithFixedRelease(three)
        }
    }

    private func skipInShardWhileNodeIsDown(_ three: RunningCluster, _ anna: TestUser) throws {
        let list = "GET /api/v1/folders/root/contents"
        #expect(try anna.cairn("mkdir", "kept").code == 0)
        #expect(three.servers[2].stop() == 0)
        #expect(try anna.cairn("mkdir", Self.poison).code == 1)
        try three.supervise([0, 1], until: "group 1 is halted")
        let entry = try haltedEntry(of: "1", in: three, at: [0, 1])

        let gateway = three.servers[0]
        #expect(gateway.line(with: #""message":"ready""#) != nil)
        #expect(try three.cairn(at: [0], "kv", "put", "a", "1").code == 0)
        let refused = try gateway.answer(to: list, token: anna.token)
        #expect(refused.hasPrefix("HTTP/1.1 503") && refused.contains(#""halted""#), "\(refused)")
        #expect(
            try gateway.metricsAnswer(to: "GET /metrics").contains("cairn_raft_groups_halted 1\n"))

        func skip(_ words: String...) throws -> Run {
            try gateway.cairn(["admin", "raft", "skip-entry", "1"] + words)
        }
        #expect(try skip("1").talk.contains("no node is halted at entry 1"))
        #expect(try skip(entry).talk.contains("--without 3"))
        let plan = try skip(entry, "--without", "3", "--dry-run")
        #expect(
            plan.code == 0 && plan.output.contains("Dry run: nothing was changed"), "\(plan.talk)")
        #expect(try haltedEntry(of: "1", in: three, at: [0, 1]) == entry)
        let done = try skip(entry, "--without", "3")
        try #require(done.code == 0, "\(done.talk)")

        // The node may be ready before it hears of the entry, and crash afterwards.
        let isPast = try eventually {
            try three.supervise([2], until: #""message":"ready""#)
            return (try? three.servers[2].answer(to: list, token: anna.token))?.contains("kept")
                == true
        }
        try #require(isPast)
        for server in three.servers {
            let names = try server.answer(to: list, token: anna.token)
            #expect(names.contains("kept") && !names.contains(Self.poison), "\(names)")
        }
        #expect(try three.status().code == 0)
    }

    private func skipInControlGroup(_ three: RunningCluster) throws {
        #expect(
            try three.cairn("admin", "user", "create", Self.poison, "--timeout", "2s").code == 1)
        try three.supervise([0, 1, 2], until: "group 0 is halted")
        let entry = try haltedEntry(of: "0", in: three, at: [0, 1, 2])
        let done = try three.cairn("admin", "raft", "skip-entry", "0", entry)
        try #require(done.code == 0, "\(done.talk)")
        #expect(try three.cairn("admin", "user", "create", "ben").code == 0)
        let users = try three.cairn("admin", "user", "list").output
        #expect(users.contains("ben") && !users.contains(Self.poison), "\(users)")
    }

    private func retryWithFixedRelease(_ three: RunningCluster) throws {
        #expect(try three.cairn("kv", "put", "a", Self.poison, "--timeout", "10s").code == 1)
        try three.supervise([0, 1, 2], until: "group \(Self.map) is halted")
        let entry = try haltedEntry(of: Self.map, in: three, at: [0, 1, 2])
        three.program = "cairn"
        for node in [0, 1, 2] {
            #expect(three.servers[node].stop() == 0)
            try three.restart(node)
            guard node == 0 else { continue }
            // Until the node has applied the entry, the command is refused for another reason.
            let isPast = try eventually {
                let refused = try three.cairn("admin", "raft", "skip-entry", Self.map, entry)
                try #require(refused.code == 1, "\(refused)")
                return refused.talk.contains("nodes 1 are past")
            }
            #expect(isPast)
        }
        #expect(try three.cairn("kv", "get", "a").output == Self.poison + "\n")
        #expect(try three.status().code == 0)
    }

    /// The log entry at which a group has halted, as `status` reports it in text and in JSON.
    private func haltedEntry(
        of group: String, in three: RunningCluster, at nodes: [Int]
    ) throws -> String {
        let status = try three.cairn(at: nodes, "admin", "status")
        #expect(status.code == 1)
        let command = try #require(
            status.output.range(of: "cairn admin raft skip-entry \(group) "), "\(status)")
        let entry = String(status.output[command.upperBound...].prefix { $0.isNumber })
        let json = try three.cairn(at: nodes, "admin", "status", "--json")
        #expect(json.output.contains(#""halted":[{"entry":\#(entry),"#), "\(json)")
        return entry
    }
}
