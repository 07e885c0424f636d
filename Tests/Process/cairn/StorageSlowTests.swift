import Client
import Foundation  // Folders and files.
import TestSupport
import Testing

/// Tests of failing chunk disks, with three real nodes.
@Suite(.ownThread) struct StorageSlowTests {
    private func waitUntilSafe(_ cluster: RunningCluster) throws {
        var run = try cluster.cairn("admin", "storage", "status")
        // A count of replicas may wait twice for 30 seconds for a node that has just restarted.
        for _ in 0..<300 where run.code != 0 {
            usleep(500_000)
            run = try cluster.cairn("admin", "storage", "status")
        }
        #expect(run.code == 0, "\(run.output)\(run.talk)")
    }

    /// Waits until all three nodes have all three chunks.
    private func waitForCopies(_ cluster: RunningCluster) throws {
        var counts = try figures("chunks", cluster)
        for _ in 0..<120 where counts != ["3", "3", "3"] {
            usleep(500_000)
            counts = try figures("chunks", cluster)
        }
        #expect(counts == ["3", "3", "3"])
    }

    /// Uploads a file of random bytes, and waits until all nodes have its chunks.
    private func putFilm(
        from folder: String, as person: TestUser, _ cluster: RunningCluster
    ) throws -> Data {
        let source = try #require(FileHandle(forReadingAtPath: "/dev/urandom"))
        let content = try source.read(upToCount: 9_000_000) ?? Data()
        // The gateway cuts three chunks. With `put`, their number would depend on the content.
        _ = try person.client().send("PUT", "folders/root/files/film", .bytes(Array(content)))
        try content.write(to: URL(filePath: folder + "/film"))
        try waitForCopies(cluster)
        return content
    }

    /// Returns the named statistic of each node.
    private func figures(_ name: String, _ cluster: RunningCluster) throws -> [Substring] {
        let output = try cluster.cairn("admin", "storage", "list", "--json").output
        return output.split(separator: "\"\(name)\":").dropFirst().map { part in
            part.prefix { $0 != "," && $0 != "}" }
        }
    }

    @Test func `chunks lost from all disks come back when the files are saved again`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(3, in: folder)
            let anna = try TestUser("anna", of: cluster.servers[0])
            let content = try putFilm(from: folder, as: anna, cluster)
            for node in 0..<3 { cluster.kill(node) }
            for node in 1...3 {
                try replaceChunkDisk(in: folder + "/\(node)/data")
            }
            for node in 0..<3 { try cluster.restart(node, awaiting: #""message":"started""#) }
            var status = ""
            for _ in 0..<120 where !status.contains("3 chunks of files have no readable replica") {
                usleep(500_000)
                let run = try cluster.cairn("admin", "storage", "status")
                #expect(run.code != 0, "\(run.output)")
                status = run.output
            }
            #expect(status.contains("3 chunks of files have no readable replica"), "\(status)")
            let back = folder + "/back"
            try FileManager.default.createDirectory(
                atPath: back, withIntermediateDirectories: false)
            let port = try cluster.servers[0].port(of: "clients")
            func cairn(_ words: String...) throws -> Run {
                try Run(
                    words,
                    variables: [
                        "HOME": folder, "CAIRN_URL": "http://127.0.0.1:\(port)",
                        "CAIRN_TOKEN": anna.token,
                    ])
            }
            #expect(try cairn("get", "/film", back).code == 1)
            var put = try cairn("put", "--force", folder + "/film")
            // Test nodes get new ports when they restart, and need time to announce them.
            for _ in 0..<60 where put.code != 0 {
                usleep(500_000)
                put = try cairn("put", "--force", folder + "/film")
            }
            #expect(put.code == 0, "\(put.output)\(put.talk)")
            #expect(try cairn("get", "/film", back).code == 0)
            #expect(try Data(contentsOf: URL(filePath: back + "/film")) == content)
        }
    }

    @Test func `an emptied disk is refilled, and a damaged replica is replaced`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(3, in: folder)
            let anna = try TestUser("anna", of: cluster.servers[0])
            let content = try putFilm(from: folder, as: anna, cluster)
            try waitUntilSafe(cluster)

            // Replace the third node's disk with an empty one.
            cluster.servers[2].signal(SIGKILL)
            _ = cluster.servers[2].exitCode()
            try replaceChunkDisk(in: folder + "/3/data")
            try cluster.restart(2)
            try waitForCopies(cluster)

            // An upload waits for two nodes, so the first may have repaired a chunk already.
            let before = try figures("repaired", cluster)[0]

            // Flip a bit in the first node's replica.
            let volumes = folder + "/1/data/chunks/volumes"
            let names = try FileManager.default.contentsOfDirectory(atPath: volumes).sorted()
            let volume = try #require(names.first)
            let file = try #require(FileHandle(forUpdatingAtPath: "\(volumes)/\(volume)"))
            try file.seek(toOffset: 100_000)
            let byte = try #require(try file.read(upToCount: 1)?.first)
            try file.seek(toOffset: 100_000)
            try file.write(contentsOf: Data([byte ^ 16]))
            try file.synchronize()
            let back = folder + "/back"
            try FileManager.default.createDirectory(
                atPath: back, withIntermediateDirectories: false)
            #expect(try anna.cairn("get", "/film", back).code == 0)
            #expect(try Data(contentsOf: URL(filePath: back + "/film")) == content)
            // Either the download above has found the corrupt replica, or this scrub finds it.
            _ = try cluster.cairn("admin", "storage", "scrub", "1")
            let verified = try cluster.cairn("admin", "storage", "scrub")
            #expect(verified.code == 0, "\(verified.output)\(verified.talk)")
            #expect(verified.output.contains("Node 3 scrubbed 3 chunks, 9.0 MB: no damage found."))
            for _ in 0..<60 where try figures("repaired", cluster)[0] == before { usleep(500_000) }
            let repaired = try figures("repaired", cluster)
            #expect(Int(repaired[0]) == (Int(before) ?? 0) + 1, "\(before), then \(repaired)")
            try waitUntilSafe(cluster)
        }
    }

    @Test func `verify fails if its node restarts meanwhile`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(3, in: folder)
            let anna = try TestUser("anna", of: cluster.servers[0])
            _ = try putFilm(from: folder, as: anna, cluster)
            // A busy node then needs some seconds for each chunk.
            let rate = ["admin", "settings", "set", "repair.bytes-per-second-busy", "1MiB"]
            try #require(try Run(rate, variables: cluster.variables()).code == 0)
            let client = try anna.client()
            for _ in 0..<200 { _ = try client.status("GET", "folders/root/children") }
            let verify = try Child(
                "cairn", ["admin", "storage", "scrub", "1"], variables: cluster.variables(),
                reading: .errors)
            #expect(verify.readLine() == "node 1 is scrubbing 9.0 MB")
            cluster.kill(0)
            try cluster.restart(0)
            #expect(verify.readLine()?.contains("restarted during the scrub") == true)
            #expect(verify.exitCode() == 1)
        }
    }

    @Test func `a drained node has handed over all of its chunks`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(4, in: folder)
            let anna = try TestUser("anna", of: cluster.servers[0])
            let source = try #require(FileHandle(forReadingAtPath: "/dev/urandom"))
            for name in 1...8 {
                let bytes = try source.read(upToCount: 100_000) ?? Data()
                try bytes.write(to: URL(filePath: "\(folder)/file\(name)"))
                #expect(try anna.cairn("put", "\(folder)/file\(name)").code == 0)
            }
            func counts() throws -> [Int] { try figures("chunks", cluster).compactMap { Int($0) } }
            for _ in 0..<120 where try counts().reduce(0, +) != 24 { usleep(500_000) }
            try waitUntilSafe(cluster)
            let plan = try cluster.cairn("admin", "node", "drain", "4", "--dry-run")
            #expect(plan.output.contains("of it to node"), "\(plan.output)\(plan.talk)")
            let drained = try cluster.cairn("admin", "node", "drain", "4")
            #expect(drained.code == 0, "\(drained.output)\(drained.talk)")
            #expect(try counts() == [8, 8, 8, 0])

            #expect(try cluster.cairn("admin", "storage", "drain", "1").talk.contains("too few"))
            #expect(try cluster.cairn("admin", "node", "undrain", "4").code == 0)
            #expect(try cluster.cairn("admin", "storage", "drain", "1").code == 0)
            let repaired = try cluster.cairn("admin", "storage", "repair")
            #expect(repaired.code == 0, "\(repaired.output)\(repaired.talk)")
            #expect(try counts().suffix(3) == [8, 8, 8])
        }
    }
}
