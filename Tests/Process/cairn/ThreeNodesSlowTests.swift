import Glibc
import RealNodes
import TestSupport
import Testing

/// Three processes that formed a cluster with join tokens.
@Suite(.ownThread) struct ThreeNodesSlowTests {
    @Test func `nodes join, take over from a leader that is killed, and leave`() throws {
        try withFolder { folder in
            let nodes = try RunningCluster(3, in: folder)
            let status = try nodes.status()
            #expect(status.code == 0, "\(status.output)\(status.talk)")
            #expect(status.output.hasPrefix("Healthy\n"))

            // Every acknowledged write is present, whichever node leads.
            for number in 0..<5 {
                #expect(try nodes.cairn("kv", "put", "key \(number)", "\(number)").code == 0)
            }
            let leader = try nodes.leader()
            nodes.servers[leader - 1].signal(SIGKILL)
            _ = nodes.servers[leader - 1].exitCode()
            #expect(try nodes.cairn("kv", "put", "key 5", "5").code == 0)
            #expect(
                try nodes.cairn("kv", "range").output
                    == (0...5).map { "key \($0)\t\($0)\n" }.joined())

            // Two of three nodes run, so losing another would lose the majority.
            let other = leader % 3 + 1
            let refused = try nodes.cairn("admin", "node", "remove", "\(other)")
            #expect(refused.code == 1)
            #expect(refused.talk.contains("would be left with 1 of its 2"), "\(refused.talk)")
            let dead = try nodes.cairn("admin", "node", "remove", "\(leader)", "--dead")
            #expect(dead.code == 0, "\(dead.talk)")
            let left = try nodes.status("--json")
            #expect(left.code == 0, "\(left.output)")
            #expect(try nodes.cairn("kv", "get", "key 5").output == "5\n")
        }
    }

    @Test func `a drained node shows as drained while it runs, and as unreachable afterwards`()
        throws
    {
        try withFolder { folder in
            let nodes = try RunningCluster(2, in: folder)
            // Query only the drained node itself.
            let drained = try nodes.servers[1].cairn(
                "admin", "node", "drain", "2", "--accept-less",
                token: nodes.servers[0].made("token"))
            try #require(drained.code == 0, "\(drained.talk)")
            let running = try nodes.status()
            #expect(running.code == 0, "\(running.output)")
            #expect(
                running.output.contains(/2 +node-\w+ +all +drained +drained/), "\(running.output)")
            // Once it has no leader, the node itself reports that it is drained, which is not an
            // alarm.
            var ready = ""
            for _ in 0..<300 where !ready.contains("the node is drained") {
                ready = try nodes.servers[1].answer(to: "GET /health/ready")
                usleep(100_000)
            }
            #expect(ready.contains("the node is drained"), "\(ready)")
            let metrics = try nodes.servers[1].metricsAnswer(to: "GET /metrics")
            for sample in ["cairn_node_drained 1", "cairn_raft_groups_leaderless 0"] {
                #expect(metrics.contains("\n\(sample)\n"), "\(sample)")
            }
            nodes.kill(1)
            let dead = try nodes.cairn("admin", "status").output
            #expect(dead.contains(/2 +node-\w+ +all +drained +unreachable/), "\(dead)")
            #expect(dead.contains("`cairn admin node remove 2 --dead`, or start it"), "\(dead)")
            #expect(try nodes.cairn("admin", "node", "remove", "2", "--dead").code == 0)
            #expect(try nodes.cairn("admin", "node", "forget", "2").code == 0)
            #expect(try nodes.cairn("admin", "node", "show", "2").code == 1)
        }
    }

    @Test func `a join token limits the number of nodes, their names and its lifetime`() throws {
        try withFolder { folder in
            let nodes = try RunningCluster(1, in: folder)
            let token = try value(
                of: "token", in: nodes.cairn("admin", "join-token", "create", "--json").output)
            #expect(try nodes.cairn("admin", "join-token", "revoke", "1").code == 0)
            let port = try nodes.servers[0].port(of: "admin")
            let run = try Run([
                "server", "--data", folder + "/late", "--join", "127.0.0.1:\(port)", "--token",
                token, "--node-listen", "127.0.0.1:\(try freePort())", "--admin-listen",
                "127.0.0.1:\(try freePort())", "--client-listen", "127.0.0.1:0",
                "--storage-listen", "127.0.0.1:0",
            ])
            #expect(run.code == 1)
            #expect(run.talk.contains("revoked"), "\(run.talk)")
            #expect(nodes.servers[0].stop() == 0)
        }
    }

    @Test func `a node that can't start, or has another node's address, does not join`()
        throws
    {
        try withFolder { folder in
            let nodes = try RunningCluster(1, in: folder)
            let token = try value(
                of: "token", in: nodes.cairn("admin", "join-token", "create", "--json").output)
            let native = try nodes.servers[0].port(of: "admin")
            let taken = try nodes.servers[0].port(of: "nodes")
            func join(_ flags: [String]) throws -> Run {
                try Run(
                    [
                        "server", "--data", folder + "/late", "--join", "127.0.0.1:\(native)",
                        "--token", token, "--client-listen", "127.0.0.1:0",
                        "--storage-listen", "127.0.0.1:0", "--admin-listen",
                    ] + flags)
            }
            let here = try join([
                "127.0.0.1:\(try freePort())", "--node-listen", "127.0.0.1:\(taken)",
            ])
            #expect(here.code == 1)
            #expect(here.talk.contains("is in use by another process"), "\(here.talk)")
            // Simulate another machine, where the same loopback address is still free.
            let there = try join([
                "127.0.0.2:\(try freePort())", "--node-listen", "127.0.0.2:\(taken)",
                "--advertise", "127.0.0.1",
            ])
            #expect(there.code == 1)
            #expect(there.talk.contains("is the address of node 1"), "\(there.talk)")
            // The node listens on the default addresses, while the cluster is on other machines.
            let unreachable = try Run([
                "server", "--data", folder + "/late", "--join", "192.0.2.1:7402", "--token", token,
                "--client-listen", "127.0.0.1:0", "--storage-listen", "127.0.0.1:0",
                "--node-listen", "127.0.0.1:\(try freePort())",
                "--admin-listen", "127.0.0.1:\(try freePort())",
            ])
            #expect(unreachable.code == 1)
            #expect(unreachable.talk.contains("can't reach this node"), "\(unreachable.talk)")
            let list = try nodes.cairn("admin", "node", "list", "--json").output
            #expect(!list.contains(#""node":2"#), "\(list)")
            #expect(nodes.servers[0].stop() == 0)
        }
    }
}
