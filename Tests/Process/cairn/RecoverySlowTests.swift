import Foundation  // Folders.
import TestSupport
import Testing

/// A cluster that permanently loses most of its nodes.
@Suite(.ownThread) struct RecoverySlowTests {
    @Test func `the survivor resumes after a forced recovery, and returning nodes are fenced`()
        throws
    {
        try withFolder { folder in
            let three = try RunningCluster(3, in: folder)
            #expect(try three.cairn(at: [0, 1, 2], "kv", "put", "a", "1").code == 0)
            let well = try three.cairn(at: [2], "admin", "quorum", "recover")
            #expect(well.code == 0 && well.output.contains("nothing to recover"), "\(well.talk)")
            three.kill(1)
            three.kill(2)

            let look = try three.cairn(at: [0], "admin", "quorum", "recover")
            #expect(look.code == 1)
            #expect(look.output.contains("quorum lost"), "\(look.output)\(look.talk)")
            #expect(look.output.contains("--accept-loss-of 2,3"))
            #expect(look.output.contains("cairn server --peers"), "they may only have moved")
            let wrong = try three.cairn(
                at: [0], "admin", "quorum", "recover", "--accept-loss-of", "3")
            #expect(wrong.code == 1 && wrong.talk.contains("list exactly the unreachable nodes"))
            #expect(try three.cairn(at: [0], "kv", "put", "a", "2", "--timeout", "1s").code == 1)

            let done = try three.cairn(
                at: [0], "admin", "quorum", "recover", "--accept-loss-of", "2,3", "--json")
            #expect(done.code == 0 && done.output.contains(#""done":true"#), "\(done.talk)")
            #expect(try three.cairn(at: [0], "kv", "get", "a").output == "1\n")
            #expect(try three.cairn(at: [0], "kv", "put", "a", "3").code == 0)
            let status = try three.cairn(at: [0], "admin", "status").output
            #expect(status.contains("metadata role: `cairn admin node add`"), "\(status)")

            // These two nodes form a quorum of the old membership until they learn of the new
            // epoch.
            try three.restart(1, awaiting: #""message":"started""#)
            try three.restart(2, awaiting: #""message":"started""#)
            var isSilent = false
            for _ in 0..<300 where !isSilent {
                isSilent =
                    try three.cairn(at: [1, 2], "kv", "get", "a", "--timeout", "1s").code == 1
            }
            #expect(isSilent)
            #expect(try three.cairn(at: [0], "kv", "put", "a", "4").code == 0)
            #expect(try three.cairn(at: [0], "kv", "get", "a").output == "4\n")
            #expect(
                try three.cairn(at: [1, 2], "kv", "get", "a", "--timeout", "1s").code == 1)

            // Once readmitted, the nodes start afresh from the survivor's data, and vote again.
            for node in ["2", "3"] {
                let undrained = try three.cairn(at: [0], "admin", "node", "undrain", node)
                try #require(undrained.code == 0, "\(undrained.talk)")
            }
            var groups = ""
            // Wait for the change to finish. Until then, a majority of the old members is needed
            // too.
            for _ in 0..<300
            where groups.components(separatedBy: "[1,2,3]").count < 4
                || groups.contains(#""is_settled":false"#)
            {
                groups = try three.cairn(at: [0], "admin", "raft", "list", "--json").output
                Thread.sleep(forTimeInterval: 0.1)
            }
            #expect(groups.components(separatedBy: "[1,2,3]").count == 4, "\(groups)")
            three.kill(0)
            #expect(try three.cairn(at: [1, 2], "kv", "get", "a").output == "4\n")
        }
    }

    /// The two lost nodes were a majority, so they could elect a leader among themselves.
    @Test func `lost nodes that were removed meanwhile exit when they come back`() throws {
        try withFolder { folder in
            let three = try RunningCluster(3, in: folder)
            three.kill(1)
            three.kill(2)
            #expect(
                try three.cairn(at: [0], "admin", "quorum", "recover", "--accept-loss-of", "2,3")
                    .code
                    == 0)
            for node in ["2", "3"] {
                let removed = try three.cairn(at: [0], "admin", "node", "remove", node, "--dead")
                #expect(removed.code == 0, "\(removed.talk)")
            }
            for number in [1, 2] { try three.restart(number, awaiting: #""message":"started""#) }
            for server in three.servers.dropFirst() {
                #expect(server.line(with: "was removed from its cluster") != nil)
                #expect(server.exitCode() == 1)
            }
            #expect(try three.cairn(at: [0], "kv", "put", "a", "1").code == 0)
        }
    }

    @Test func `the only node resumes with the readable part of a damaged log`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(1, in: folder)
            let (state, files) = (
                cluster.servers[0].folder + "/data/replicas/state", FileManager.default
            )
            cluster.kill(0)
            try files.copyItem(atPath: state, toPath: folder + "/state")
            try cluster.restart(0)
            for value in ["before", "needle", "after"] {
                #expect(try cluster.cairn("kv", "put", "a", value).code == 0)
            }
            cluster.kill(0)
            // The log is needed only if the node stops before it has flushed its state.
            try files.removeItem(atPath: state)
            try files.moveItem(atPath: folder + "/state", toPath: state)
            try Self.damage("needle", in: cluster.servers[0].folder + "/data/replicas/journal")
            try cluster.restart(0, awaiting: #""message":"started""#)

            let look = try cluster.cairn("admin", "quorum", "recover")
            #expect(look.code == 1 && look.output.contains("quorum lost"), "\(look.output)")
            #expect(look.output.contains("on a damaged disk"), "\(look.output)")
            #expect(look.output.contains("--accept-loss-of none"), "\(look.output)")
            let done = try cluster.cairn("admin", "quorum", "recover", "--accept-loss-of", "none")
            #expect(done.code == 0, "\(done.talk)")
            #expect(try cluster.cairn("kv", "put", "b", "1").code == 0)
            #expect(try cluster.cairn("kv", "get", "b").output == "1\n")

            // Data from a later epoch can be backed up as well.
            let made = try cluster.cairn(
                "admin", "backup", "create", "--backups", folder + "/kept", "--new")
            #expect(made.code == 0, "\(made.talk)")
            let restored = try Run([
                "admin", "backup", "restore", "--backups", folder + "/kept",
                "--data", folder + "/restored",
            ])
            #expect(restored.code == 0, "\(restored.talk)")
        }
    }

    /// Corrupts one byte wherever this text occurs in a file.
    private static func damage(_ text: String, in folder: String) throws {
        for name in try FileManager.default.contentsOfDirectory(atPath: folder) {
            let handle = try #require(FileHandle(forUpdatingAtPath: "\(folder)/\(name)"))
            defer { try? handle.close() }
            let data = try handle.readToEnd() ?? Data()
            guard let place = data.firstRange(of: Data(text.utf8))?.lowerBound else { continue }
            try handle.seek(toOffset: UInt64(place))
            try handle.write(contentsOf: Data("N".utf8))
            return
        }
        Issue.record("\(text) is in no file of \(folder)")
    }
}
