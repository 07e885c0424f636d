import Foundation  // Folders and files.
import Glibc
import TestSupport
import Testing

/// Tests clusters of real processes through the command line.
@Suite(.ownThread) struct ClusterTests {
    // MARK: One node

    @Test func `writes survive a stop and a kill`() throws {
        try withFolder { folder in
            let first = try RunningServer(folder: folder)
            #expect(try first.cairn("kv", "put", "a", "1").code == 0)
            #expect(first.stop() == 0)
            let second = try RunningServer(folder: folder)
            #expect(try second.cairn("kv", "get", "a").output == "1\n")
            #expect(try second.cairn("kv", "put", "a", "2").code == 0)
            second.signal(SIGKILL)
            _ = second.exitCode()
            let third = try RunningServer(folder: folder)
            #expect(try third.cairn("kv", "get", "a").output == "2\n")
            #expect(third.stop() == 0)
        }
    }

    @Test func `the map puts, compares, lists and removes`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            #expect(try server.cairn("kv", "cas", "a", "1", "--expect-absent").code == 0)
            let taken = try server.cairn("kv", "cas", "a", "2", "--expect-absent")
            #expect(taken.code == 1)
            #expect(taken.talk.contains("does not have the expected value"), "\(taken.talk)")
            #expect(try server.cairn("kv", "cas", "a", "3", "--expect", "1").code == 0)
            #expect(try server.cairn("kv", "put", "b", "4").code == 0)
            #expect(try server.cairn("kv", "range").output == "a\t3\nb\t4\n")
            let cut = try server.cairn("kv", "range", "--limit", "1", "--json")
            #expect(
                cut.output == #"{"pairs":[{"key":"a","value":"3"}],"truncated":true}"# + "\n")
            #expect(try server.cairn("kv", "del", "a").code == 0)
            let gone = try server.cairn("kv", "get", "a")
            #expect(gone == Run(code: 1, output: "", talk: "cairn kv get: there is no key a\n"))
            #expect(server.stop() == 0)
        }
    }

    @Test func `init needs an empty folder, and makes it private to its owner`() throws {
        try withFolder { folder in
            let data = folder + "/data"
            let made = try Run(["init", "--data", data])
            #expect(made.code == 0, "\(made.talk)")
            #expect(made.output.contains("cairn-admin-"))
            for name in ["node.json", "tls/node.key", "tls/authority.key"] {
                let file = try FileManager.default.attributesOfItem(atPath: "\(data)/\(name)")
                #expect(file[.posixPermissions] as? Int == 0o600)
            }
            let again = try Run(["init", "--data", data])
            #expect(again.code == 1)
            #expect(again.talk.contains("already belongs to a node"), "\(again.talk)")
            let other = try Run(["init", "--data", folder])
            #expect(other.code == 1)
            #expect(other.talk.contains("is not empty (data)"), "\(other.talk)")
        }
    }

    @Test func `init on a full disk creates no cluster, and says what to do`() throws {
        try withFolder { folder in
            // The file size limit is below the journal's size, so the disk seems full to the
            // program.
            let run = try Run(["init", "--data", folder + "/data"], limit: "-f 10000")
            #expect(run.code == 1)
            #expect(run.talk.contains("free space on this disk"), "\(run.talk)")
        }
    }

    @Test func `a malformed, mistyped, foreign or misused token is reported`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let token = try server.made("token")
            #expect(
                try server.cairn("kv", "get", "a", token: "secret").talk.contains("not a token"))
            #expect(
                try server.cairn("kv", "get", "a", token: token.dropLast() + "x").talk
                    .contains("was mistyped"))
            let foreign = try Run(["init", "--data", folder + "/other", "--json"]).output
            let start = try #require(foreign.range(of: "cairn-admin-"))
            let other = String(foreign[start.lowerBound...].prefix { $0 != "\"" })
            let run = try server.cairn("kv", "get", "a", token: other)
            #expect(run.code == 1)
            #expect(run.talk.contains("not signed by this cluster's authority"), "\(run.talk)")
            let join = try server.cairn("admin", "join-token", "create", "--json").output
            let begin = try #require(join.range(of: "cairn-join-"))
            let joining = String(join[begin.lowerBound...].prefix { $0 != "\"" })
            let wrong = try server.cairn("kv", "get", "a", token: joining)
            #expect(wrong.code == 64)
            #expect(wrong.talk.contains("this is a join token"), "\(wrong.talk)")
            #expect(server.stop() == 0)
        }
    }

    @Test func `an unreachable node is reported at once`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let token = try server.made("token")
            let port = try server.port(of: "admin")
            #expect(server.stop() == 0)
            let run = try Run(
                ["admin", "status", "--address", "127.0.0.1:\(port)"],
                variables: ["CAIRN_ADMIN_TOKEN": token])
            #expect(run.code == 1)
            #expect(run.talk.contains("connection refused by 127.0.0.1:\(port)"), "\(run.talk)")
        }
    }

    @Test func `the last node is not removed`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let run = try server.cairn("admin", "node", "remove", "1")
            #expect(run.code == 1)
            #expect(run.talk.contains("node 1 is the last active node"), "\(run.talk)")
            let unknown = try server.cairn("admin", "node", "remove", "7")
            #expect(unknown.code == 1)
            #expect(unknown.talk.contains("list the nodes"), "\(unknown.talk)")
            #expect(server.stop() == 0)
        }
    }

    @Test func `a load test ends with one line of statistics`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let run = try server.cairn(
                "bench", "mixed", "--clients", "8", "--seconds", "1", "--json")
            #expect(run.code == 0, "\(run.talk)")
            #expect(run.output.hasPrefix(#"{"operations_per_second":"#), "\(run.output)")
            #expect(run.output.contains(#""errors":0"#), "\(run.output)")
            #expect(server.stop() == 0)
        }
    }
}
