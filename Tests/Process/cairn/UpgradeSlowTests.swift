import Foundation  // Folders and files.
import Glibc
import Schema
import TestSupport
import Testing

/// Processes of two releases in one cluster: `--format-version-max` pretends the next release.
@Suite(.ownThread) struct UpgradeSlowTests {
    @Test(arguments: [[0, 1, 2], [2, 1, 0]])
    func `a running cluster is upgraded node by node, and can't be downgraded`(
        order: [Int]
    ) throws {
        try withFolder { folder in
            let (old, new) = (FormatVersion.current, FormatVersion.current + 1)
            let next = ["--format-version-max", "\(new)"]
            let nodes = try RunningCluster(3, in: folder)
            func expectStatus(_ expected: String) throws {
                var status = ""
                for _ in 0..<100 where !status.contains(expected) {
                    status = try nodes.cairn("admin", "upgrade", "status", "--json").output
                }
                #expect(status.contains(expected), "\(status)")
            }
            func restart(_ node: Int, _ flags: [String] = []) throws {
                #expect(nodes.servers[node].stop() == 0)
                try nodes.restart(node, flags: flags)
            }

            // With a manual upgrade, any node may be downgraded until the version is raised.
            #expect(
                try nodes.cairn("admin", "settings", "set", "upgrade.manual", "true").code == 0)
            for (place, node) in order.enumerated() {
                try expectStatus(#""format_version":\#(old),"agreed":\#(old),"manual":true"#)
                #expect(try nodes.cairn("kv", "put", "key \(place)", "\(place)").code == 0)
                let early = try nodes.cairn("admin", "upgrade", "finish")
                #expect(early.code == 1)
                if place > 0 {
                    // The nodes that the upgrade waits for.
                    #expect(early.talk.contains("node \(node + 1) ("), "\(early.talk)")
                    #expect(!early.talk.contains("node \(order[0] + 1) ("), "\(early.talk)")
                }
                try restart(node, next)
            }
            try expectStatus(#""format_version":\#(old),"agreed":\#(new),"manual":true"#)
            try restart(order[0])
            try expectStatus(#""format_version":\#(old),"agreed":\#(old),"manual":true"#)
            try restart(order[0], next)
            try expectStatus(#""format_version":\#(old),"agreed":\#(new),"manual":true"#)

            // With scheduled backups, the version is raised automatically.
            let schedule = try nodes.cairn(
                "admin", "backup", "schedule", "set", "--backups", "\(folder)/backups", "--new",
                "--node", "1")
            #expect(schedule.code == 0, "\(schedule.talk)")
            #expect(
                try nodes.cairn("admin", "settings", "set", "upgrade.manual", "false").code == 0)
            for server in nodes.servers {
                #expect(
                    server.line(with: "the cluster is at format version \(new)") != nil,
                    "\(server.talk)")
            }
            try expectStatus(#""format_version":\#(new),"agreed":\#(new),"manual":false"#)
            #expect(
                try nodes.cairn("kv", "range").output
                    == (0..<3).map { "key \($0)\t\($0)\n" }.joined())
            let finish = try nodes.cairn("admin", "upgrade", "finish")
            #expect(finish.code == 1)
            #expect(finish.talk.contains("the latest that its nodes support"), "\(finish.talk)")

            // A downgrade is no longer possible.
            try restart(order[0])
            #expect(nodes.servers[order[0]].exitCode() == 64)
            #expect(
                nodes.servers[order[0]].talk.contains("supports only format version \(old)"),
                "\(nodes.servers[order[0]].talk)")
        }
    }

}
