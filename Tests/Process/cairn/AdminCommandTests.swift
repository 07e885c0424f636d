import Foundation  // Files.
import Glibc
import TestSupport
import Testing

/// Tests of the `cairn admin` commands.
@Suite(.ownThread) struct AdminCommandTests {
    @Test func `settings can be shown, set, previewed and reset`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let all = try server.cairn("admin", "settings", "list")
            #expect(all.output.contains("account.quota"), "\(all.output)\(all.talk)")
            let plan = try server.cairn(
                "admin", "settings", "set", "account.quota", "20GiB", "--dry-run")
            #expect(plan.output.contains("15GB becomes 20GiB"), "\(plan.output)\(plan.talk)")
            #expect(
                try server.cairn("admin", "settings", "show", "account.quota").output == "15GB\n")
            #expect(
                try server.cairn("admin", "settings", "set", "account.quota", "20GiB").code == 0)
            #expect(
                try server.cairn("admin", "settings", "show", "account.quota").output == "20GiB\n")
            #expect(try server.cairn("admin", "settings", "reset", "account.quota").code == 0)
            #expect(
                try server.cairn("admin", "settings", "show", "account.quota").output == "15GB\n")

            let bad = try server.cairn("admin", "settings", "set", "account.quota", "much")
            #expect(bad.code == 64)
            #expect(bad.talk.contains("account.quota much: must be a size"), "\(bad.talk)")
            let unknown = try server.cairn("admin", "settings", "show", "acount.quota")
            #expect(unknown.code == 1)
            #expect(unknown.talk.contains("did you mean account.quota?"), "\(unknown.talk)")
            #expect(server.stop() == 0)
        }
    }

    @Test func `the second of two concurrent administrators gets a conflict`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let set = { (value: String) in
                try server.cairn(
                    "admin", "settings", "set", "cluster.title", value, "--if-revision", "0")
            }
            #expect(try set("Ours").code == 0)
            let second = try set("Mine")
            #expect(second.code == 1)
            #expect(second.talk.contains("no longer at 0; read it again"), "\(second.talk)")
            #expect(
                try server.cairn("admin", "settings", "show", "cluster.title").output == "Ours\n")
            #expect(server.stop() == 0)
        }
    }

    @Test func `accounts can be created, updated, authenticated by token and deleted`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let added = try server.cairn(
                "admin", "user", "create", "ada", "--display-name", "Ada", "--quota", "1GiB")
            #expect(added.code == 0, "\(added.talk)")
            let long = try server.cairn(
                "admin", "user", "create", String(repeating: "a", count: 9_999))
            #expect(long.code == 1)
            #expect(long.talk.contains("9999 bytes, at most"), "\(long.talk)")
            let none = try server.cairn("admin", "user", "token", "create", "ada")
            #expect(none.code == 1)
            #expect(none.talk.contains("user set ada --administrator"), "\(none.talk)")
            #expect(try server.cairn("admin", "user", "set", "ada", "--administrator").code == 0)
            let made = try server.cairn("admin", "user", "token", "create", "ada", "--json").output
            let start = try #require(made.range(of: "cairn-admin-"))
            let token = String(made[start.lowerBound...].prefix { $0 != "\"" })
            #expect(try server.cairn("kv", "put", "a", "1", token: token).code == 0)
            #expect(try server.cairn("admin", "user", "disable", "ada").code == 0)
            let refused = try server.cairn("kv", "get", "a", token: token)
            #expect(refused.code == 1)
            #expect(refused.talk.contains("an active administrator"), "\(refused.talk)")
            let last = try server.cairn("admin", "user", "disable", "admin")
            #expect(last.code == 1)
            #expect(last.talk.contains("administrator"), "\(last.talk)")
            let list = try server.cairn("admin", "user", "list").output
            #expect(list.contains("ada") && list.contains("disabled"), "\(list)")
            let audit = try server.cairn("admin", "audit", "list").output
            #expect(audit.contains("ada"), "\(audit)")
            #expect(server.stop() == 0)
        }
    }

    @Test func `the owner of a node's data folder can create a token when all are lost`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let old = try server.made("token")
            let address = "127.0.0.1:\(try server.port(of: "admin"))"
            let recover = { (user: String, data: String) in
                try Run([
                    "admin", "user", "recover", user, "--data", data, "--address", address,
                    "--json",
                ])
            }
            let data = server.folder + "/data"
            let made = try recover("admin", data)
            #expect(made.code == 0, "\(made.talk)")
            let token = try value(of: "token", in: made.output)
            #expect(try server.cairn("kv", "put", "a", "1", token: token).code == 0)
            // The old token may be in use by other clients, or may have leaked.
            #expect(try server.cairn("kv", "get", "a", token: old).output == "1\n")
            let tokens = try server.cairn("admin", "user", "token", "list", "admin", token: token)
                .output
            let first = try #require(tokens.split(separator: "\n").dropFirst().first)
            let revoked = try server.cairn(
                "admin", "user", "token", "revoke", "admin", "--token-number",
                String(first.prefix { $0 != " " }), token: token)
            #expect(revoked.code == 0, "\(revoked.talk)")
            let refused = try server.cairn("kv", "get", "a", token: old)
            #expect(refused.talk.contains("user recover NAME"), "\(refused.talk)")
            let audit = try server.cairn("admin", "audit", "list", token: token).output
            #expect(audit.contains("cluster"), "\(audit)")

            let nobody = try recover("eve", data)
            #expect(
                nobody.code == 1 && nobody.talk.contains("choose one of: admin"), "\(nobody.talk)")
            let other = folder + "/other"
            #expect(try Run(["init", "--data", other]).code == 0)
            let elsewhere = try recover("admin", other)
            #expect(elsewhere.code == 1, "\(elsewhere.output)")
            #expect(server.stop() == 0)
        }
    }

    @Test func `groups and shards are listed, and impossible changes are refused`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let group = try server.cairn("admin", "raft", "show", "0")
            #expect(group.output.contains("led by node 1"), "\(group.output)\(group.talk)")
            let balance = try server.cairn("admin", "raft", "balance", "--dry-run")
            #expect(balance.output.contains("leaders are balanced"), "\(balance.output)")
            let unknown = try server.cairn("admin", "raft", "show", "77")
            #expect(unknown.code == 1)
            #expect(unknown.talk.contains("raft list"), "\(unknown.talk)")

            let shards = try server.cairn("admin", "shard", "list", "--json").output
            #expect(shards.contains(#""slots":4096"#), "\(shards)")
            let nowhere = try server.cairn("admin", "shard", "move", "0-9", "--to", "9")
            #expect(nowhere.code == 1, "\(nowhere.output)")
            #expect(nowhere.talk.contains("shard 9"), "\(nowhere.talk)")
            let bad = try server.cairn("admin", "shard", "move", "9-4096", "--to", "1")
            #expect(bad.code == 64)
            #expect(bad.talk.contains("must be a slot, 0 to 4095"), "\(bad.talk)")
            #expect(server.stop() == 0)
        }
    }

    @Test func `a node's record may change while a command checks the cluster`() throws {
        try withFolder { folder in
            let two = try RunningCluster(1, in: folder)
            try two.join(["--roles", "storage,gateway"])
            // Each command reads node 1's record, and then waits seconds for node 2's report.
            two.servers[1].signal(SIGSTOP)
            defer { two.kill(1) }
            let commands = [
                ["node", "set", "1", "--name", "mill"], ["node", "set", "1", "--weight", "7"],
                ["node", "undrain", "1"],
            ]
            let logs = commands.indices.map { "\(folder)/\($0).log" }
            let children = try zip(commands, logs).map {
                try Child("cairn", ["admin"] + $0, variables: two.variables(at: [0]), output: $1)
            }
            let codes = children.map { $0.exitCode() }
            let talk = try logs.map { try String(contentsOfFile: $0, encoding: .utf8) }
            #expect(codes == [0, 0, 0], "\(talk)")
            let node = try two.cairn(at: [0], "admin", "node", "show", "mill").output
            #expect(node.contains(#""weight": 7"#), "\(node)")
        }
    }

    @Test func `a node gets a name, a zone and a weight, and roles by its token`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let set = { (flags: [String]) in
                try server.cairn(["admin", "node", "set", "1"] + flags)
            }
            #expect(try set(["--name", "mill", "--zone", "attic", "--weight", "7"]).code == 0)
            let node = try server.cairn("admin", "node", "show", "mill").output
            #expect(node.contains(#""zone": "attic""#) && node.contains(#""weight": 7"#), "\(node)")
            #expect(try set(["--zone", "cellar", "--dry-run"]).output.contains("the zone cellar"))
            #expect(try set(["--zone", "cellar"]).code == 0)
            #expect(try set(["--zone", "none"]).code == 0)
            let alone = try server.cairn("admin", "node", "show", "mill").output
            #expect(alone.contains(#""zone": null"#), "\(alone)")
            #expect(try set([]).code == 64)
            #expect(try set(["--zone", "attic", "--name", "-"]).code == 1)

            let made = try server.cairn(
                "admin", "join-token", "create", "--roles", "storage,gateway")
            #expect(made.output.contains("--roles storage,gateway"), "\(made.output)")
            let token = try #require(made.output.range(of: "cairn-join-"))
            let word = made.output[token.lowerBound...].prefix { !$0.isWhitespace }
            let other = folder + "/other"
            try FileManager.default.createDirectory(
                atPath: other, withIntermediateDirectories: true)
            let join = { (flags: [String]) in
                try RunningServer(
                    RunningCluster.freeAddresses() + [
                        "--join", "127.0.0.1:\(try server.port(of: "admin"))",
                        "--token", String(word),
                    ] + flags, folder: other)
            }
            let refused = try join([])
            #expect(refused.exitCode() == 1)
            #expect(refused.talk.contains("request fewer with --roles"), "\(refused.talk)")
            let storage = try join(["--roles", "storage,gateway"])
            let keys = try FileManager.default.contentsOfDirectory(atPath: other + "/data/tls")
            #expect(!keys.contains("authority.key"), "\(keys)")
            let replaced = try server.cairn("admin", "node", "replace", "1", "--by", "2")
            #expect(replaced.code == 1, "\(replaced.output)")
            #expect(replaced.talk.contains("no metadata role"), "\(replaced.talk)")
            let status = try server.cairn("admin", "status")
            #expect(status.output.contains("storage,gateway"), "\(status.output)")
            let shards = try server.cairn("admin", "shard", "list", "--json").output
            #expect(shards.contains(#""members":[1]"#), "\(shards)")
            #expect(storage.stop() == 0)
            #expect(server.stop() == 0)
        }
    }

    @Test func `the last node can't be drained, or replaced without a successor`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let drain = try server.cairn("admin", "node", "drain", "1")
            #expect(drain.code == 1)
            #expect(drain.talk.contains("node 1 is the last active node"), "\(drain.talk)")
            let plan = try server.cairn("admin", "node", "replace", "1", "--dry-run")
            #expect(
                plan.output.contains("Dry run: nothing was changed"), "\(plan.output)\(plan.talk)")
            let own = try server.cairn("admin", "node", "replace", "1", "--by", "1")
            #expect(own.code == 1)
            #expect(own.talk.contains("can't replace itself"), "\(own.talk)")
            let add = try server.cairn("admin", "node", "add")
            #expect(add.output.contains("--join 127.0.0.1:"), "\(add.output)\(add.talk)")
            let undrain = try server.cairn("admin", "node", "undrain", "nowhere")
            #expect(undrain.code == 1)
            #expect(undrain.talk.contains("list the nodes"), "\(undrain.talk)")
            #expect(server.stop() == 0)
        }
    }

    @Test func `a new machine gets the address at which other machines reach the cluster`() throws {
        try withFolder { folder in
            let server = try RunningServer(["--advertise", "mill.example"], folder: folder)
            // The node reports its addresses soon after it starts.
            var add = ""
            for _ in 0..<300 where !add.contains("--join mill.example:") {
                add = try server.cairn("admin", "node", "add").output
            }
            #expect(add.contains("--node-listen ADDRESS:7401"), "\(add)")
            #expect(server.stop() == 0)
        }
    }

    @Test func `a dry run changes nothing, and is refused where the command would be`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let revision = { try server.cairn("admin", "audit", "list", "--json").output }
            let before = try revision()
            let words = [
                "admin join-token create", "admin node add", "admin node undrain 1",
                "admin shard create",
                "admin shard place 1 --on 1", "admin user create ada",
                "admin user set admin --quota 1GB",
                "admin user token revoke admin", "admin user token create admin",
                "admin raft transfer-leader 0", "admin node set 1 --name home --zone attic",
            ]
            for word in words {
                let run = try server.cairn(
                    word.split(separator: " ").map(String.init) + ["--dry-run"])
                #expect(run.code == 0, "\(word): \(run.talk)")
                #expect(
                    run.output.contains("Dry run: nothing was changed"), "\(word): \(run.output)")
            }
            let refusals = [
                "admin user delete admin": "last active administrator",
                "admin shard delete 1": "has 4096 slots",
                "admin join-token revoke 9": "no such token",
                "admin shard place 1 --on 7": "no such node",
                "admin node set 1 --name a/b": "a/b", "admin node set 1 --zone a/b": "a/b",
                "admin node forget 1": "was not removed",
            ]
            for (word, reason) in refusals {
                let run = try server.cairn(
                    word.split(separator: " ").map(String.init) + ["--dry-run"])
                #expect(run.code == 1 && run.talk.contains(reason), "\(word): \(run.talk)")
            }
            #expect(try revision() == before)
            #expect(server.stop() == 0)
        }
    }

    @Test func `the doctor report covers the whole cluster and contains no secrets`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let path = folder + "/report.json"
            let run = try server.cairn("admin", "doctor", "--to", path)
            #expect(run.code == 0, "\(run.talk)")
            #expect(run.output.contains("three"), "advice: \(run.output)")
            let report = try String(contentsOfFile: path, encoding: .utf8)
            for part in ["\"status\"", "\"shards\"", "\"changes\"", "cairn_raft_term"] {
                #expect(report.contains(part), "\(part)")
            }
            for secret in ["cairn-admin-", "cairn-join-", "PRIVATE KEY", "verifier"] {
                #expect(!report.contains(secret), "\(secret)")
            }
            let file = try FileManager.default.attributesOfItem(atPath: path)
            #expect(file[.posixPermissions] as? Int == 0o600)
            #expect(server.stop() == 0)
        }
    }

    @Test func `watch refreshes the status, without escape codes if there is no terminal`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let run = try server.cairn("admin", "watch", "--count", "2", "--interval", "200ms")
            #expect(run.code == 0)
            #expect(run.output.matches(of: /Healthy/).count == 2, "\(run.output)")
            #expect(run.output.contains("Commits per second"), "\(run.output)")
            #expect(!run.output.contains("\u{1b}"))
            let lines = try server.cairn(
                "admin", "watch", "--count", "2", "--interval", "200ms", "--json"
            ).output.split(separator: "\n")
            #expect(lines.count == 2)
            #expect(server.stop() == 0)
        }
    }

    @Test func `a cluster without a majority says what it needs`() throws {
        try withFolder { folder in
            let one = folder + "/1"
            let two = folder + "/2"
            for path in [one, two] {
                try FileManager.default.createDirectory(
                    atPath: path, withIntermediateDirectories: true)
            }
            let first = try RunningServer(RunningCluster.freeAddresses(), folder: one)
            let made = try first.cairn("admin", "node", "add", "--json").output
            let start = try #require(made.range(of: "cairn-join-"))
            let token = String(made[start.lowerBound...].prefix { $0 != "\"" })
            let port = try first.port(of: "admin")
            let second = try RunningServer(
                RunningCluster.freeAddresses() + ["--join", "127.0.0.1:\(port)", "--token", token],
                folder: two)
            #expect(second.line(with: #""message":"ready""#) != nil, "\(second.talk)")
            // Each node holds half of the votes.
            second.signal(SIGKILL)
            _ = second.exitCode()
            let run = try first.cairn("admin", "status", "--timeout", "4s")
            #expect(run.code == 1)
            #expect(run.output.contains("The control group has no leader"), "\(run.output)")
            #expect(
                run.output.contains(
                    "it needs 2 of its nodes [1, 2], but [2] are unreachable"),
                "\(run.output)")
            let doctor = try first.cairn("admin", "doctor", "--timeout", "4s")
            #expect(doctor.output.contains("node 2 (node-"), "\(doctor.output) \(doctor.talk)")
            let change = try first.cairn(
                "admin", "settings", "set", "audit.max-entries", "200", "--timeout", "4s")
            #expect(change.code == 1)
            #expect(
                change.talk.contains("a majority of the nodes must be running"), "\(change.talk)")
            let deep = try first.metricsAnswer(to: "GET /health/deep")
            #expect(deep.contains("no connection to node 2;"), "\(deep)")
        }
    }

    // MARK: Shells

    @Test func `bash completes commands, flags and values`() throws {
        let script = try Run(["completion", "bash"])
        #expect(script.code == 0)
        func completed(_ words: String...) throws -> [String] {
            let list = words.map { "'\($0)'" }.joined(separator: " ")
            let text =
                script.output
                + "COMP_WORDS=(\(list)); COMP_CWORD=\(words.count - 1); _cairn; "
                + "echo \"${COMPREPLY[@]}\"\n"
            let run = try Run("/bin/bash", ["--norc", "-c", text])
            return run.output.split(whereSeparator: \.isWhitespace).map(String.init)
        }
        #expect(try completed("cairn", "adm") == ["admin"])
        #expect(try completed("cairn", "admin", "no") == ["node"])
        #expect(try completed("cairn", "admin", "node", "dr") == ["drain"])
        #expect(try completed("cairn", "server", "--log-level", "w") == ["warning"])
        #expect(try completed("cairn", "admin", "node", "drain", "x", "--dry") == ["--dry-run"])
        #expect(try completed("cairn", "kv", "put", "zz") == [])
    }

    @Test func `the scripts for other shells know every command`() throws {
        for shell in ["zsh", "fish"] {
            let script = try Run(["completion", shell]).output
            for word in ["transfer-leader", "--log-level", "undrain", "completion"] {
                let shown = shell == "fish" && word.hasPrefix("--") ? "-l log-level" : word
                #expect(script.contains(shown), "\(shell): \(word)")
            }
        }
    }
}
