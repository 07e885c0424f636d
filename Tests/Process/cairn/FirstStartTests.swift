import Foundation  // Files.
import Glibc
import RealNodes
import TestSupport
import Testing

/// Tests the steps from an empty folder to a logged-in user, with real processes.
@Suite(.ownThread) struct FirstStartTests {
    /// `cairn server` with HTTPS, and without `cairn init` before it.
    private final class Server {
        private let child: Child
        private let files: String

        init(_ data: String, port: Substring = "0", _ flags: [String] = []) throws {
            files = data + "-\(UInt32.random(in: 0 ... .max))"
            let listeners = ["node", "admin", "storage"].flatMap {
                ["--\($0)-listen", "127.0.0.1:0"]
            }
            child = try Child(
                "cairn",
                ["server", "--data", data, "--loops", "1", "--client-listen", "127.0.0.1:\(port)"]
                    + listeners + flags,
                variables: [:], output: files + ".out", errors: files + ".log")
        }

        deinit { child.kill() }

        var output: String { (try? String(contentsOfFile: files + ".out", encoding: .utf8)) ?? "" }
        var log: String { (try? String(contentsOfFile: files + ".log", encoding: .utf8)) ?? "" }

        func kill() { child.kill() }

        func wait(until isDone: () -> Bool) throws {
            let deadline = ContinuousClock.now + .seconds(60)
            while !isDone(), ContinuousClock.now < deadline { usleep(5_000) }
            try #require(isDone(), "\(output)\(log)")
        }

        /// Waits for the setup instructions that the server prints.
        func setup() throws -> (link: String, url: String, fingerprint: String) {
            try wait { output.contains("cairn admin status") }
            let words = output.split(whereSeparator: \.isWhitespace).map { String($0) }
            let link = try #require(words.first { $0.contains("/welcome#") })
            let flag = try #require(words.firstIndex(of: "--fingerprint"))
            return (link, String(link.split(separator: "/welcome")[0]), words[flag + 1])
        }
    }

    private func exists(_ path: String) -> Bool { FileManager.default.fileExists(atPath: path) }

    @Test func `settings from the configuration apply at each start, and doctor tries the address`()
        throws
    {
        try withFolder { folder in
            let data = folder + "/data"
            let shell = try ShellFolder(in: folder, variables: ["HOME": folder + "/home"])
            for wrong in ["cluster.uri=https://a.test", "cluster.url=a.test", "shard.replicas=1"] {
                #expect(try shell.run("cairn server --data data --set \(wrong)").code == 64)
            }
            #expect(!exists(data))
            let first = try Server(data, ["--set", "cluster.url=https://127.0.0.1:1"])
            #expect(try first.setup().url == "https://127.0.0.1:1")
            let unreachable = try shell.output("cairn admin doctor --data data | grep ^address")
            #expect(unreachable.contains("PROBLEM") && unreachable.contains("DNS"))
            first.kill()

            let port = "\(try freePort())"
            let url = "https://127.0.0.1:\(port)"
            let second = try Server(data, port: port[...], ["--set", "cluster.url=\(url)"])
            #expect(try second.setup().url == url)
            let checks = "cairn admin doctor --data data | awk '{ print $1, $2 }' | sed -n 2,4p"
            #expect(try shell.output(checks).contains("certificate PROBLEM"))
            let trusted = try shell.output("SSL_CERT_FILE=data/tls/authority.crt " + checks)
            #expect(trusted == "address ok\ncertificate ok\nproxy ok\n")

            let plain =
                "curl -so /dev/null -w '%{http_code} %{redirect_url}' http://127.0.0.1:\(port)/a?b"
            #expect(try shell.output(plain) == "307 \(url)/a?b")
            #expect(try shell.output(plain + " -d secret") == "400 ")
        }
    }

    @Test func `an empty folder becomes a drive, with a link that is renewed until it is used`()
        throws
    {
        try withFolder { folder in
            let data = folder + "/data"
            let shell = try ShellFolder(in: folder, variables: ["HOME": folder + "/home"])
            _ = try shell.output("mkdir -p data/lost+found")
            let first = try Server(data)
            let old = try first.setup()
            first.kill()

            let second = try Server(data)
            let (link, url, fingerprint) = try second.setup()
            #expect(fingerprint == old.fingerprint)
            #expect(!second.log.contains(link.split(separator: "#")[1]))
            let flags = "--fingerprint \(fingerprint) --new-password 'correct horse'"
            let oldLink = old.link.replacing(old.url, with: url)
            #expect(try shell.run("cairn login '\(oldLink)' \(flags)").code == 1)
            let incomplete = try shell.run("cairn login '\(link)' --fingerprint \(fingerprint)")
            #expect(incomplete.talk.contains("--new-password"), "\(incomplete)")
            let session = try shell.output(
                """
                cairn login '\(link)' \(flags)
                echo hello | cairn put - /a.txt > /dev/null
                cairn cat /a.txt
                stat -c %a data/admin-token
                """)
            #expect(session == "Logged in as admin.\nhello\n600\n")

            // Even a temporary password doesn't bring the link back.
            let reset = try shell.output("cairn admin user reset-password admin --data data --json")
            second.kill()
            let third = try Server(data, port: url.split(separator: ":")[2])
            try third.wait { !exists(data + "/setup-pending") }
            #expect(third.output.isEmpty)

            // The restarted server has a new certificate from the same CA.
            let password = try value(of: "password", in: reset)
            let login = "cairn login \(url) --user admin --password \(password)"
            let temporary = try shell.run(login)
            #expect(temporary.talk.contains("is temporary; choose your own with --new-password"))
            _ = try shell.output(login + " --new-password 'another horse'")
        }
    }

    @Test func `a crash during the first start is harmless`() throws {
        try withFolder { folder in
            let data = folder + "/data"
            let first = try Server(data)
            try first.wait { exists(data + "/replicas/journal") }
            first.kill()
            _ = try Server(data).setup()
            #expect(!exists(data + "/initializing"))
        }
    }

    @Test(arguments: [["--no-auto-init"], ["--peers", "2=127.0.0.1:1"], ["--roles", "storage"]])
    func `a member with an empty folder creates no cluster`(flags: [String]) throws {
        try withFolder { folder in
            let run = try Run(["server", "--data", folder] + flags)
            #expect(run.code == 1)
            #expect(run.talk.contains("belongs to no cluster yet; if a disk"), "\(run.talk)")
            #expect(try FileManager.default.contentsOfDirectory(atPath: folder) == ["LOCK"])
        }
    }

    @Test func `a node that fails to join creates no cluster`() throws {
        try withFolder { folder in
            let run = try Run(["server", "--data", folder, "--join", "127.0.0.1:1", "--token", "x"])
            #expect(run.code == 1)
            #expect(try FileManager.default.contentsOfDirectory(atPath: folder) == ["LOCK"])
        }
    }

    @Test(arguments: [["photos/cat"], ["replicas/journal"], ["initializing", "chunks/1"]])
    func `a folder with other contents is refused and kept`(paths: [String]) throws {
        try withFolder { folder in
            let shell = try ShellFolder(in: folder, variables: [:])
            for path in paths { _ = try shell.output("install -D /dev/null \(path)") }
            let run = try Run(["server", "--data", folder])
            #expect(run.code == 1)
            #expect(run.talk.contains("is not empty"), "\(run.talk)")
            #expect(paths.allSatisfy { exists(folder + "/" + $0) })
        }
    }

    @Test func `login asks about an unknown CA, remembers it, and refuses a changed one`() throws {
        try withFolder { folder in
            let server = try Server(folder + "/data")
            let (link, url, fingerprint) = try server.setup()
            let shell = try ShellFolder(
                in: folder,
                variables: [
                    "HOME": folder + "/home", "CAIRN_USER": "admin",
                    "CAIRN_PASSWORD": "correct horse",
                ])
            let login = "cairn login '\(link)' --new-password 'correct horse'"
            let script = try shell.run(login)
            #expect(script.code == 64)
            #expect(script.talk.contains(fingerprint) && script.talk.contains("--fingerprint"))
            let wrong = try shell.run("\(login) --fingerprint \(String(fingerprint.reversed()))")
            #expect(wrong.talk.contains("does not match --fingerprint"), "\(wrong)")
            // The `script` utility provides a pseudo-terminal.
            let declined = try shell.run("echo no | script -qec \"\(login)\" /dev/null")
            #expect(declined.code == 1 && declined.output.contains(fingerprint), "\(declined)")
            // The link still works, so none of the attempts above has used it.
            let accepted = try shell.output("echo yes | script -qec \"\(login)\" /dev/null")
            #expect(accepted.contains("Logged in as admin."))
            let plain = try shell.run("cairn login http\(url.dropFirst("https".count))")
            #expect(plain.talk.contains("begin the address with https://"), "\(plain)")
            _ = try shell.output("cairn login \(url)")

            // A different address is trusted only if it is in the cluster's list of nodes.
            let other = url.replacing("127.0.0.1", with: "localhost")
            #expect(try shell.run("cairn login \(other)").code == 64)
            _ = try shell.output(
                """
                echo '["\(other)"]' > home/.config/cairn/gateways-*.json
                cairn login \(other)
                """)

            server.kill()
            let impostor = try Server(folder + "/other", port: url.split(separator: ":")[2])
            let new = try impostor.setup()
            let changed = try shell.run("echo yes | script -qec 'cairn login \(url)' /dev/null")
            #expect(changed.code == 1 && changed.output.contains("HAS CHANGED"), "\(changed)")
            let list = try shell.run("cairn ls")
            #expect(list.talk.contains("not trusted, or has changed"), "\(list)")
            _ = try shell.output(
                "cairn login '\(new.link)' --new-password 'correct horse' "
                    + "--fingerprint \(new.fingerprint.uppercased())")
        }
    }

    @Test func `the steps that init prints lead to an account`() throws {
        try withFolder { folder in
            let shell = try ShellFolder(in: folder, variables: ["HOME": folder + "/home"])
            let steps = try shell.output("cairn init --data data").split(separator: "\n")
            let server = try Server(folder + "/data")
            try server.wait { server.log.contains(#""message":"ready""#) }
            let add = try #require(steps.first { $0.contains("cairn admin user create") })
            let added = try shell.output(String(add).replacing("NAME", with: "anna") + " --json")
            let login = try #require(steps.first { $0.contains("cairn login") })
            let link = try value(of: "login_link", in: added)
            _ = try shell.output(
                String(login).replacing("https://127.0.0.1:7400", with: "'\(link)'")
                    + " --new-password 'correct horse'")
            #expect(server.output.isEmpty)
        }
    }
}
