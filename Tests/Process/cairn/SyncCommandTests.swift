import Foundation  // Files and folders.
import TestSupport
import Testing

/// The commands around `cairn sync`, against a real node.
@Suite(.ownThread) struct SyncCommandTests {
    @Test func `sync takes a folder or a subcommand, and refuses a mistyped subcommand`() throws {
        let help = try Run(["sync", "--help"]).output
        #expect(help.contains("USAGE: cairn sync [OPTIONS] FOLDER\n       cairn sync COMMAND"))
        #expect(try Run(["help", "sync", "service", "install"]).output.contains("--up-limit"))
        try withFolder { folder in
            let shell = try ShellFolder(in: folder + "/work", variables: ["HOME": folder + "/home"])
            let typo = try shell.run("cairn sync stauts")
            #expect(typo.code == 64 && typo.talk.contains("`cairn sync status`?"), "\(typo)")
            #expect(try shell.run("cairn sync status").code == 0)
            let named = try shell.run("cairn sync ./status --once")
            #expect(named.code == 1 && named.talk.contains("not logged in"), "\(named)")
            #expect(try shell.run("cairn sync d --up-limit fast").code == 64)
            #expect(try shell.output("ls") == "")
        }
    }

    @Test func `a folder is paired once, and is steered with or without a running client`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let checks = [pairingIsKept, lostStateKeepsTheRemote, watcherIsSteered, unitIsWritten]
            for (number, check) in checks.enumerated() {
                // The path of the control socket is longer than a socket address.
                let state = "\(folder)/state\(number)/\(String(repeating: "s", count: 100))"
                let variables = ["HOME": anna.home, "XDG_STATE_HOME": state]
                try check(ShellFolder(in: "\(folder)/check\(number)", variables: variables))
            }
            #expect(server.stop() == 0)
        }
    }

    private func expectRefusal(_ script: String, _ reason: String, in shell: ShellFolder) throws {
        let run = try shell.run(script)
        #expect(run.code == 1 && run.talk.contains(reason), "\(script): \(run)")
    }

    private func pairingIsKept(_ shell: ShellFolder) throws {
        let plan = try shell.output("mkdir a; echo 1 >a/f; cairn sync a --remote /one --dry-run")
        #expect(plan == "would upload f\n")
        #expect(try shell.output("ls -A a; cairn sync status; cairn ls") == "f\n")
        #expect(try shell.output("cairn sync a --remote /one --once") == "uploaded f\n")
        #expect(try shell.output("ln -s a link; cairn sync link --once") == "")
        try expectRefusal("cairn sync a --remote /two --once", "cairn sync forget", in: shell)
        try expectRefusal("cairn sync a/inner --once", "is inside", in: shell)
        try expectRefusal("cairn sync . --once", "contains", in: shell)
        try expectRefusal(
            "XDG_STATE_HOME=$PWD/b/s cairn sync b --once", "XDG_STATE_HOME", in: shell)
        try expectRefusal("rm -r a; cairn sync a --once", "cairn sync rejoin", in: shell)
        #expect(try shell.output("ls") == "link\n")
        #expect(
            try shell.output("{ cairn sync rejoin a; cairn sync forget a; } >&2; ls -A a") == "f\n")
    }

    private func lostStateKeepsTheRemote(_ shell: ShellFolder) throws {
        _ = try shell.output("cairn sync a --remote /lost --once; rm -r $XDG_STATE_HOME; cp -r a b")
        #expect(try shell.output("cairn sync a --once; ls a") == "")
        try expectRefusal("cairn sync b --once", "--remote", in: shell)
    }

    private func watcherIsSteered(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            cairn sync a --remote /watched --once
            # The test runner blocks signals, and `timeout` would inherit that.
            env --default-signal timeout 120 cairn sync a >log 2>&1 & watcher=$!
            trap 'kill $watcher; cat log >&2' EXIT
            for _ in $(seq 600); do grep -q Syncing log && break; sleep 0.1; done
            cairn sync a --once 2>&1 | grep -c 'already syncing'
            XDG_STATE_HOME=$PWD/other cairn sync a --once 2>&1 | grep -c 'already syncing'
            cairn sync pause a >&2
            echo one >a/f
            cairn sync status a --wait --json | grep -c '"paused"'
            cairn sync resume a >&2
            cairn sync status a --wait >&2
            cairn cat /watched/f
            mkdir a/d; cairn sync status a --wait >&2
            timeout 30 cairn sync exclude a/d >&2; test ! -e a/d
            timeout 30 cairn sync include a/d >&2; test -d a/d
            trap - EXIT
            kill $watcher; wait $watcher
            cairn sync pause a >&2
            cairn sync a --once 2>&1 | grep -c 'cairn sync resume'
            """)
        #expect(output == "1\n1\n1\none\n1\n")
    }

    private func unitIsWritten(_ shell: ShellFolder) throws {
        let unit = try shell.output(
            #"""
            folder='my "100%" $files'
            cairn sync service install "$folder" --remote /unit --up-limit 2MB/s >&2
            unit=$(echo ~/.config/systemd/user/cairn-sync-*.service)
            if command -v systemd-analyze >&2; then systemd-analyze verify "$unit"; fi
            cat "$unit"
            cairn sync service remove "$folder" >&2
            test -z "$(find ~/.config/systemd -name 'cairn-*')"
            """#)
        #expect(unit.contains(#"/my \"100%%\" $$files" "--up-limit=2000000/s""#), "\(unit)")
    }
}
