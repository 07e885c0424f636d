import Accounts
import NativeClient
import Replication
import Control
import Assembly
import Foundation  // Folders and files.
import Glibc
import Platform
import RealNodes
import Schema
import Node
import TestSupport
import Testing
import World

/// Tests of the nodes' automatic maintenance.
@Suite(.ownThread) struct MaintenanceSlowTests {
    /// Certificates last ten seconds, the minimum, and are renewed after seven.
    @Test func `a certificate is renewed before it expires, by its node or by another`() throws {
        try withFolder { folder in
            // The third node keeps a majority if the second one's certificate expires under load.
            let cluster = try RunningCluster(3, in: folder, flags: ["--certificate-life", "10s"])
            let second = cluster.servers[1]
            let certificate = second.folder + "/data/tls/node.crt"
            let first = try String(contentsOfFile: certificate, encoding: .utf8)
            #expect(second.line(with: "the certificate was renewed") != nil)
            // On a slow machine, the renewal may precede the first read. Then wait for the next
            // renewal.
            var triesLeft = 100
            while triesLeft > 0, try String(contentsOfFile: certificate, encoding: .utf8) == first {
                usleep(100_000)
                triesLeft -= 1
            }
            #expect(triesLeft > 0)

            // Without the CA key, the node has to request its certificate from a peer.
            cluster.kill(1)
            try FileManager.default.removeItem(
                atPath: second.folder + "/data/tls/authority.key")
            try cluster.restart(1)
            let asked = cluster.servers[1]
            #expect(asked.line(with: "the certificate was renewed") != nil)

            // New connections use the renewed certificate, long after the first one has expired.
            cluster.kill(0)
            try cluster.restart(0)
            #expect(try cluster.cairn("admin", "status", "--json").output.contains("\"ready\""))
            let isConnected = try eventually {
                try !cluster.servers[0].metricsAnswer(to: "GET /health/deep")
                    .contains("no connection")
            }
            try #require(isConnected)
            cluster.kill(2)
            #expect(try eventually { try cluster.cairn("kv", "put", "a", "1").code == 0 })
        }
    }

    /// One node was switched off for a year, and another's clock was a month ahead at its last
    /// renewal.
    @Test func `nodes with expired or not yet valid certificates start, and renew them`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(3, in: folder)
            for node in [2, 1, 0] { cluster.kill(node) }
            for (node, days) in ([-400, 30, -400] as [Int64]).enumerated() {
                try Self.replaceCertificate(
                    in: cluster.servers[node].folder + "/data", days: days)
            }
            // Without the CA key, the node has to request its certificate from a peer.
            try FileManager.default.removeItem(
                atPath: cluster.servers[2].folder + "/data/tls/authority.key")
            for node in 0..<3 {
                try cluster.restart(node, awaiting: #""message":"started""#)
            }
            for server in cluster.servers {
                #expect(server.line(with: "the certificate was renewed") != nil, "\(server.talk)")
            }
            #expect(try cluster.cairn("kv", "put", "a", "1").code == 0)
        }
    }

    /// Replaces the certificate with one for the same key, issued `days` days from now.
    private static func replaceCertificate(in data: String, days: Int64) throws {
        func read(_ name: String) throws -> String {
            try String(contentsOfFile: "\(data)/\(name)", encoding: .utf8)
        }
        let record = try #require(try NodeRecord(read("node.json")))
        let authority = try ClusterCertificateAuthority(
            certificate: read("tls/authority.crt"), key: read("tls/authority.key"),
            of: record.cluster)
        let then =
            SystemClock.shared.wallTime().nanosecondsSince1970 + days * 86_400_000_000_000
        let issued = try authority.issue(
            for: SigningRequest(key: read("tls/node.key")), to: record.node,
            at: WallTime(nanosecondsSince1970: then))
        try issued.pem.write(toFile: data + "/tls/node.crt", atomically: true, encoding: .utf8)
    }

    /// The peers can't know the new addresses, and keep dialling the old ones.
    @Test func `a node that is started at other addresses is found again`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(3, in: folder)
            for node in [2, 0] {
                cluster.kill(node)
                try cluster.move(node)
            }
            let status = try cluster.status()
            #expect(status.code == 0, "\(status.output)")
        }
    }

    /// Neither knows the other's new address, so only the third node can connect them.
    @Test func `a node and the leader find each other if both have new addresses`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(3, in: folder)
            try #require(try cluster.status().code == 0)
            for node in [0, 2] { cluster.kill(node) }
            try cluster.move(2)
            let isLeader = try eventually {
                try cluster.cairn("admin", "raft", "transfer-leader", "0", "--to", "3").code == 0
            }
            try #require(isLeader)
            try cluster.move(0)
            let status = try cluster.status()
            #expect(status.code == 0, "\(status.output)")
        }
    }

    @Test func `a node that was down catches up from a leader that joined meanwhile`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(3, in: folder)
            #expect(cluster.servers[1].stop() == 0)
            try cluster.join()
            var transfer = try cluster.cairn("admin", "raft", "transfer-leader", "0", "--to", "4")
            // The node may have to catch up first.
            for _ in 0..<100 where transfer.code != 0 {
                usleep(100_000)
                transfer = try cluster.cairn("admin", "raft", "transfer-leader", "0", "--to", "4")
            }
            #expect(transfer.code == 0, "\(transfer.talk)")
            try cluster.restart(1)
            for server in cluster.servers { #expect(server.stop() == 0) }
        }
    }

    @Test func `a disabled administrator loses its connections at once`() async throws {
        try await withFolder { folder in
            let server = try RunningServer(folder: folder)
            let address = Endpoint(host: "127.0.0.1", port: try server.port(of: "admin"))
            let loop = try EventLoop(name: "client", mayBlock: true)
            let token = try AccessToken(parsing: try server.made("token"))
            let admin = try ClusterClient([address], token: token, on: loop)
            let secret = try Secrets.draw(byteCount: AccessToken.secretByteCount)
            let create = CreateAccount(
                name: "second", displayName: "Second", isAdministrator: true)
            let account = try await control(.createAccount(create), by: admin)
            let number = try #require(account.number)
            _ = try await control(.administratorToken(secret, of: number, "test"), by: admin)
            let other = try ClusterClient(
                [address],
                token: AccessToken(
                    .admin, authority: token.authority, account: number, secret: secret), on: loop)
            #expect(try await other.ask(.status(ClientStatus())).isStatus)
            let recoverer = try ClusterClient(
                [address],
                token: AccessToken(
                    .admin, authority: token.authority, account: number, secret: secret),
                isRecovering: true, on: loop)
            _ = try await recoverer.ask(.recoveryReports(ClientRecoveryReports()))

            let disable = SetAccountStatus(account: number, status: .disabled)
            _ = try await control(.setAccountStatus(disable), by: admin)
            // The connection is open, so only an update from the control group can close it.
            await #expect(throws: ClientError.self) {
                for _ in 0..<10_000 { _ = try await other.ask(.status(ClientStatus())) }
            }
            await #expect(throws: ClientError.self) {
                _ = try await recoverer.ask(.recoveryReports(ClientRecoveryReports()))
            }
            await recoverer.close()
            #expect(try await admin.ask(.status(ClientStatus())).isStatus)
            await other.close()
            await admin.close()
            #expect(server.stop() == 0)
        }
    }

    @Test func `a removed node exits, says why, and does not serve again`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(2, in: folder)
            let removed = try cluster.cairn("admin", "node", "remove", "2", "--accept-less")
            try #require(removed.code == 0, "\(removed.talk)")
            let server = cluster.servers[1]
            try #require(server.line(with: "was removed from its cluster") != nil)
            #expect(server.exitCode() == 1)
            let again = try Run(["server", "--data", server.folder + "/data"])
            #expect(again.code == 64)
            #expect(again.talk.contains("was removed from its cluster; delete the folder"))
            #expect(try cluster.cairn("kv", "put", "a", "1").code == 0)
        }
    }

    @Test func `a node whose disk was emptied gets its groups back; one without a name can't`()
        throws
    {
        try withFolder { folder in
            let cluster = try RunningCluster(3, in: folder)
            for number in 0..<5 {
                #expect(try cluster.cairn("kv", "put", "key \(number)", "\(number)").code == 0)
            }
            cluster.kill(1)
            let data = cluster.servers[1].folder + "/data"
            // Empty the folder in place, since it may be a mount point.
            try FileManager.default.removeItem(atPath: data + "/replicas/journal")
            try cluster.restart(1)
            let names = try FileManager.default.contentsOfDirectory(atPath: data + "/replicas")
            #expect(names.contains { $0.hasPrefix("set-aside-") })
            #expect(cluster.servers[1].line(with: "the node's replica data is gone") != nil)
            #expect(cluster.servers[1].line(with: #""message":"ready""#) != nil)
            // The node votes again: without the first node, the other two are a majority.
            cluster.kill(0)
            #expect(try cluster.cairn("kv", "put", "key 5", "5").code == 0)
            #expect(
                try cluster.cairn("kv", "range").output
                    == (0...5).map { "key \($0)\t\($0)\n" }.joined())

            cluster.kill(2)
            try FileManager.default.removeItem(atPath: cluster.servers[2].folder + "/data")
            let lost = try Run([
                "server", "--no-auto-init", "--data", cluster.servers[2].folder + "/data",
            ])
            #expect(lost.code == 1)
            #expect(lost.talk.contains("belongs to no cluster yet"), "\(lost.talk)")
            #expect(lost.talk.contains("join it as a new node"), "\(lost.talk)")
        }
    }

    /// An attacker who once had the CA key can sign any name, but doesn't have the node's key.
    @Test func `a node with the right name and another key is rejected`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(2, in: folder)
            #expect(try cluster.cairn("kv", "put", "a", "1").code == 0)
            cluster.kill(1)
            let data = cluster.servers[1].folder + "/data"
            let certificates = try ["node.key", "node.crt"].map { name in
                (
                    data + "/tls/" + name,
                    try String(
                        contentsOfFile: data + "/tls/" + name, encoding: .utf8)
                )
            }
            let (_, key) = try SigningRequest.make()
            try key.write(toFile: certificates[0].0, atomically: true, encoding: .utf8)
            try Self.replaceCertificate(in: data, days: 0)
            try cluster.restart(1, awaiting: #""message":"started""#)
            #expect(
                cluster.servers[0].line(with: "connection rejected", "pinned for node 2") != nil)
            #expect(try cluster.cairn("kv", "put", "a", "2", "--timeout", "2s").code == 1)

            cluster.kill(1)
            for (path, text) in certificates {
                try text.write(toFile: path, atomically: true, encoding: .utf8)
            }
            try cluster.restart(1)
            #expect(try cluster.cairn("kv", "put", "a", "3").code == 0)
        }
    }

    /// No node has its disk mounted, as after a power cut.
    @Test func `disks that are mounted late are accepted with all their data`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(3, in: folder)
            #expect(try cluster.cairn("kv", "put", "a", "1").code == 0)
            let files = FileManager.default
            for node in 0..<3 {
                cluster.kill(node)
                let replicas = cluster.servers[node].folder + "/data/replicas"
                try files.moveItem(atPath: replicas, toPath: folder + "/disk \(node)")
                try files.createDirectory(
                    atPath: replicas + "/lost+found", withIntermediateDirectories: true)
            }
            for node in 0..<3 {
                try cluster.restart(node, awaiting: #""message":"started""#)
                #expect(cluster.servers[node].line(with: "replica data is gone") != nil)
            }
            // Without a peer that confirms a running cluster, the nodes wait and report why.
            let health = try cluster.servers[0].answer(to: "GET /health/ready")
            #expect(health.contains("if a disk belongs at \(folder)"), "\(health)")
            for node in 0..<3 {
                cluster.kill(node)
                let replicas = cluster.servers[node].folder + "/data/replicas"
                try files.removeItem(atPath: replicas)
                try files.moveItem(atPath: folder + "/disk \(node)", toPath: replicas)
            }
            for node in 0..<3 {
                try cluster.restart(node, awaiting: #""message":"started""#)
                #expect(cluster.servers[node].line(with: "the missing disk is back") != nil)
            }
            #expect(try cluster.cairn("kv", "get", "a").output == "1\n")
            #expect(try cluster.cairn("kv", "put", "a", "2").code == 0)
        }
    }

    /// The control group doesn't need this disk, but a shard does.
    @Test func `a disk that only a shard needs may be mounted later`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(3, in: folder)
            #expect(
                try cluster.cairn(
                    "admin", "settings", "set", "shard.replicas", "1", "--accept-less"
                ).code == 0)
            #expect(try cluster.cairn("admin", "shard", "place", "1", "--on", "3").code == 0)
            var shards = ""
            for _ in 0..<300 where !shards.contains(#""slots":4096,"members":[3]"#) {
                shards = try cluster.cairn("admin", "shard", "list", "--json").output
                usleep(100_000)
            }
            try #require(shards.contains(#""slots":4096,"members":[3]"#), "\(shards)")
            cluster.kill(2)
            let files = FileManager.default
            let replicas = cluster.servers[2].folder + "/data/replicas"
            try files.moveItem(atPath: replicas, toPath: folder + "/disk")
            try cluster.restart(2, awaiting: #""message":"started""#)
            #expect(cluster.servers[2].line(with: "answers for group 1") != nil)
            cluster.kill(2)
            try files.removeItem(atPath: replicas)
            try files.moveItem(atPath: folder + "/disk", toPath: replicas)
            try cluster.restart(2)
            #expect(cluster.servers[2].line(with: "the missing disk is back") != nil)
            #expect(try cluster.status().code == 0)
        }
    }

    @Test func `the only node does not start afresh without its disk`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(1, in: folder)
            #expect(try cluster.cairn("kv", "put", "a", "1").code == 0)
            cluster.kill(0)
            let replicas = cluster.servers[0].folder + "/data/replicas"
            try FileManager.default.moveItem(atPath: replicas, toPath: folder + "/disk")
            let alone = try Run(["server", "--data", cluster.servers[0].folder + "/data"])
            #expect(alone.code == 1)
            #expect(alone.talk.contains("mount it and start again"), "\(alone.talk)")
            try FileManager.default.moveItem(atPath: folder + "/disk", toPath: replicas)
            try cluster.restart(0)
            #expect(try cluster.cairn("kv", "get", "a").output == "1\n")
        }
    }

    @Test func `a new shard gets its replicas and serves, and slots move to it`() async throws {
        try await withFolder { folder in
            let cluster = try RunningCluster(2, in: folder)
            let loop = try EventLoop(name: "client", mayBlock: true)
            let addresses = try cluster.servers.map {
                Endpoint(host: "127.0.0.1", port: try $0.port(of: "admin"))
            }
            let admin = try ClusterClient(
                addresses, token: try AccessToken(parsing: cluster.servers[0].made("token")),
                on: loop)
            let made = try cluster.cairn("admin", "shard", "create", "--json")
            #expect(made.code == 0, "\(made.talk)")
            let shard: UInt64 = 2
            #expect(made.output.contains(#""shard":2,"#), "\(made.output)")
            #expect(try await row(of: shard, by: admin) { $0.state == .serving } != nil)
            let groups = try cluster.cairn("admin", "raft", "list", "--json").output
            #expect(groups.contains(#""group":\#(shard),"#), "\(groups)")

            let range = SlotRange(first: 0, slotCount: 2)
            _ = try await control(.planMoves(PlanMoves(slots: [range], to: shard)), by: admin)
            #expect(try await row(of: shard, by: admin) { $0.slotCount == 2 } != nil)

            #expect(
                try cluster.cairn(
                    "admin", "settings", "set", "shard.replicas", "1", "--accept-less"
                ).code == 0)
            for node in [2, 1] as [UInt64] {
                let placed = try cluster.cairn("admin", "shard", "place", "2", "--on", "\(node)")
                #expect(placed.code == 0, "\(placed.talk)")
                let isThere = try await row(of: shard, by: admin) {
                    $0.members.map(\.node) == [node]
                }
                #expect(isThere != nil, "the only replica moves to node \(node)")
            }
            await admin.close()
            let plan = try cluster.cairn(
                "admin", "node", "replace", "1", "--by", "2", "--dry-run")
            #expect(
                plan.output.contains("group 2 (shard): voters [1] become [2], of which 0 may fail"),
                "\(plan.output)\(plan.talk)")
            let full = try cluster.cairn("admin", "shard", "delete", "2")
            #expect(full.code == 1 && full.talk.contains("slots"), "\(full.talk)")

            // The backup includes all shards.
            let backups = folder + "/backups"
            #expect(
                try cluster.cairn("admin", "backup", "create", "--backups", backups, "--new").code
                    == 0)
            let restored = try Run([
                "admin", "backup", "restore", "--backups", backups, "--data", folder + "/restored",
            ])
            #expect(restored.code == 0, "\(restored.talk)")

            // Two thousand slots take a while, a few at a time.
            let split = try cluster.cairn(
                "admin", "shard", "split", "1", "--to", "2", "--timeout", "1m")
            #expect(split.code == 0, "\(split.talk)")
            let kept = try cluster.cairn(
                "admin", "shard", "cancel-move", "4000-4095", "--json", "--timeout", "1m")
            #expect(kept.code == 0 && kept.output.contains(#""cancelled":96"#), "\(kept.output)")
        }
    }

    /// Waits for the row to reach the expected state. Returns nil if it never does.
    private func row(
        of shard: UInt64, by client: ClusterClient, when isFit: (ShardRow) -> Bool
    ) async throws -> ShardRow? {
        // A node whose disk has stalled takes over no leadership for about a minute.
        for _ in 0..<2_400 {
            let query = ControlQuery(
                actor: 0, question: .shards(ShardsQuery(after: shard - 1, countMax: 1)))
            let bytes = try await client.read(0, encoded(query))
            if case .shards(let page) = try ControlQueryAnswer(decoding: bytes).answer,
                let row = page.shards.first?.row, isFit(row)
            {
                return row
            }
            try await Task.sleep(for: .milliseconds(50))
        }
        return nil
    }

    private func control(
        _ body: ControlCommandBody, by client: ClusterClient
    ) async throws -> ControlAnswer {
        let bytes = try await client.command(0, encoded(ControlCommand(actor: 0, body: body)))
        let answer = try ControlAnswer(decoding: bytes)
        if let refused = answer.refused { throw refused }
        return answer
    }
}

extension ClientAnswerBody {
    fileprivate var isStatus: Bool { if case .status = self { true } else { false } }
}
