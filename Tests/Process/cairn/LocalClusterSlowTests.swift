import Foundation  // Folders and files.
import RealNodes
import TestSupport
import Testing

/// Runs `cluster/local` as a new user would.
@Suite(.ownThread) struct LocalClusterSlowTests {
    /// Runs the script with a folder whose path has spaces, on free ports.
    private struct Local {
        let folder: String
        var port: UInt16

        init(in folder: String) throws {
            self.folder = folder + "/my own cluster"
            port = try freePort(count: 50)
        }

        func callAsFunction(_ words: String..., folder other: String? = nil) throws -> Run {
            try Run(
                checkout + "/cluster/local", words,
                variables: [
                    "PATH": "/usr/bin:/bin", "LOCAL_FOLDER": other ?? folder,
                    "LOCAL_PORT": "\(port)",
                    "CAIRN": builtProgram("cairn"),
                ])
        }
    }

    /// Follows the instructions that `up` prints, even after the gateway that they name has died.
    private func useFiles(_ local: Local, in folder: String) throws {
        let env = try local("env")
        var variables = ["HOME": folder]
        for line in env.output.split(separator: "\n") {
            let pair = line.dropFirst("export ".count).split(separator: "=", maxSplits: 1)
            try #require(pair.count == 2, "\(env)")
            variables[String(pair[0])] = String(pair[1].filter { $0 != "'" })
        }
        try "hello".write(toFile: folder + "/a.txt", atomically: true, encoding: .utf8)
        func done(_ words: String...) throws -> String {
            let run = try Run(words, variables: variables)
            #expect(run.code == 0, "\(words): \(run.talk)")
            return run.output
        }
        _ = try done("put", folder + "/a.txt")
        #expect(try local("kill", "1").code == 0)
        #expect(try done("cat", "/a.txt") == "hello")
        _ = try done("put", folder + "/a.txt", "/more/")
        #expect(try done("ls") == "a.txt\nmore/\n")
        #expect(try local("restart", "1").code == 0)
        let bert = try local("user", "bert")
        #expect(bert.output.contains("export CAIRN_USER=bert\n"), "\(bert)")
    }

    @Test func `the local cluster starts, stops, survives node faults and keeps its data`() throws {
        try withFolder { folder in
            var local = try Local(in: folder)
            defer { _ = try? local("destroy") }
            let up = try local("up", "3")
            try #require(up.code == 0, "\(up.talk)")
            #expect(up.output.hasPrefix("3 nodes are ready. "))
            #expect(try local("cairn", "kv", "put", "a", "1").code == 0)
            try useFiles(local, in: folder)

            let second = try local("up", "1", folder: folder + "/other")
            #expect(second.code == 1)
            #expect(second.talk.contains("another process listens on port"), "\(second.talk)")
            #expect(second.talk.contains("LOCAL_PORT="))

            #expect(try local("kill", "2").code == 0)
            let dead = try local("pause", "2")
            #expect(
                dead.talk.contains("node 2 is not running; start it with restart"), "\(dead.talk)")
            #expect(try local("restart", "2").code == 0)
            #expect(try local("pause", "1").code == 0)
            #expect(try local("cairn", "kv", "put", "a", "2").code == 0)
            #expect(try local("kill", "4").talk.contains("there is no node 4"))

            // A paused node is resumed so that it can be stopped.
            let down = try local("down")
            #expect(down.code == 0, "\(down.talk)")
            // Every node moves to a new port, so no node knows its peers' addresses.
            local.port = try freePort(count: 50)
            let moved = try local("up")
            #expect(moved.code == 0, "\(moved.talk)")
            #expect(try local("cairn", "kv", "get", "a").output == "2\n")
            #expect(try local("status").output.hasPrefix("Healthy\n"))
            #expect(try local("destroy").code == 0)
            #expect(!FileManager.default.fileExists(atPath: local.folder))
        }
    }
}
