import Foundation  // Files and folders.
import TestSupport
import Testing

/// `put` and `get` against a real node. Starting a node takes longer than these checks do, so each
/// test runs several checks, in separate folders.
@Suite(.ownThread) struct TransferTests {
    private func withNode(_ checks: ((ShellFolder) throws -> Void)...) throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            for (number, check) in checks.enumerated() {
                try check(
                    ShellFolder(in: "\(folder)/check\(number)", variables: ["HOME": anna.home]))
            }
            #expect(server.stop() == 0)
        }
    }

    @Test func `put never skips, merges or tears a file without saying so`() throws {
        try withNode(
            invalidNamesFailAlone, collisionsAreReported, badEntriesFailAlone,
            changesWithinOneSecondAreUploaded, editsThatKeepTheTimeAreNoticed,
            changingFilesAreNotSaved,
            concurrentSavesAreNotOverwritten, newerFilesAreReplacedOnlyOnRequest)
    }

    @Test func `get never writes a wrong file or loses a local one`() throws {
        try withNode(
            treesComeBackWithTheirTimes, differingLocalFilesAreKept, partialFilesAreVerified,
            linksAreNotFollowed, modesAndLinksComeBack, downloadedLinksAreNotFollowed,
            resumedFoldersGetTheirAttributes)
    }

    // MARK: Uploads

    private func invalidNamesFailAlone(_ shell: ShellFolder) throws {
        let put = try shell.run(
            #"mkdir l l/$'d\xff'; echo x >l/ok; echo y >l/$'caf\xe9.txt'; cairn put l"#)
        #expect(put.code == 1 && put.output == "l/ok\n", "\(put)")
        #expect(put.talk.contains(#"l/caf\xe9.txt: the name is not valid UTF-8"#), "\(put)")
        #expect(put.talk.contains(#"l/d\xff: "#), "\(put)")
        #expect(put.talk.contains("1 file uploaded (2 bytes), 2 failed"), "\(put)")
    }

    private func collisionsAreReported(_ shell: ShellFolder) throws {
        let forms = try shell.run(
            #"""
            mkdir forms; echo 1 >forms/$'caf\xc3\xa9'; echo 2 >forms/$'cafe\xcc\x81'; echo 3 >forms/ok
            cairn put forms
            """#)
        #expect(forms.code == 1 && forms.talk.contains("2 failed"), "\(forms)")
        #expect(try shell.output("cairn ls /forms") == "ok\n")
        let same = try shell.run("mkdir a b; echo 1 >a/x; echo 2 >b/x; cairn put a/x b/x /forms")
        #expect(same.code == 1 && same.talk.contains("b/x: 2 sources would become /forms/x"))
        let back = try shell.run(
            "cairn put a b /two >/dev/null; mkdir out; cairn get /two/a/x /two/b/x out")
        #expect(back.code == 1 && back.talk.contains("2 sources would become out/x"), "\(back)")
        // A decomposed (NFD) local name matches the composed (NFC) name in the cluster.
        let again = try shell.output(
            #"rm forms/$'caf\xc3\xa9'; cairn put forms >/dev/null; cairn get /forms; ls forms | wc -l"#
        )
        #expect(again == "2\n")
    }

    private func badEntriesFailAlone(_ shell: ShellFolder) throws {
        // Root may read everything, unless it gives up these capabilities.
        let user = geteuid() == 0 ? "setpriv --bounding-set=-dac_override,-dac_read_search" : ""
        let put = try shell.run(
            """
            mkdir t; echo file >t/clash; cairn mkdir /t/folder; cairn put t >/dev/null 2>&1
            rm t/clash; mkdir t/clash t/closed t/z
            for name in a b c d folder z/e; do echo $name >t/$name; done
            mkfifo t/pipe; chmod 0 t/c t/closed
            \(user) cairn put t; code=$?; chmod 700 t/closed; exit $code
            """)
        #expect(put.code == 1, "\(put)")
        for part in [
            "t/c: cannot open: Permission denied; check the permissions",
            "t/closed: cannot open the folder", "t/clash: is a folder, but /t/clash is a file",
            "t/folder: is a file, but /t/folder is a folder", "t/pipe: is a pipe",
            "4 files uploaded (10 bytes), 5 failed",
        ] {
            #expect(put.talk.contains(part), "\(put)")
        }
        #expect(try shell.output("cairn ls /t") == "a\nb\nclash\nd\nfolder/\nz/\n")
    }

    private func changesWithinOneSecondAreUploaded(_ shell: ShellFolder) throws {
        // Two edits that keep the mtime: a small file with a precise mtime, and a large file with
        // an mtime in whole seconds.
        for (name, byteCount, time) in [
            ("small", 0, "@1700000000.5"), ("big", 50_000, "@1700000000"),
        ] {
            let last = try shell.output(
                """
                for amount in 100 999; do
                    (head -c \(byteCount) /dev/zero; echo pay $amount) >\(name)
                    touch -d \(time) \(name); cairn put \(name) >/dev/null
                done
                cairn cat /\(name) | tail -c 8
                """)
            #expect(last == "pay 999\n", "\(name)")
        }
        let touched = try shell.run("touch -d @1700000001.123456789 big; cairn put big")
        #expect(touched.code == 0 && touched.talk.contains("1 unchanged"), "\(touched)")
        let info = try shell.output("cairn file show /big --json")
        #expect(info.contains(#""version":2"#) && info.contains(":21.123456789Z"), "\(info)")
    }

    private func editsThatKeepTheTimeAreNoticed(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            for amount in 100 999; do
                (head -c 50000 /dev/zero; echo pay $amount) >vault; touch -d @1700000000.5 vault
                cairn put vault >/dev/null; cairn get /vault copy --overwrite >/dev/null
                cairn cat /vault | tail -c 8; tail -c 8 copy
            done
            """)
        #expect(output == "pay 100\npay 100\npay 999\npay 999\n")
    }

    private func changingFilesAreNotSaved(_ shell: ShellFolder) throws {
        let script = """
            now() { date +%s%3N >>times; }
            mkdir busy; echo calm >busy/calm; now; echo 0 >busy/small
            head -c 100000 /dev/zero >busy/medium; head -c 9000000 /dev/zero >busy/large
            while :; do now; for name in small medium large; do echo 1 1<>busy/$name; done; sleep 0.01; done &
            timeout 60 cairn put busy; code=$?; kill -KILL $!; now; exit $code
            """
        var put = try shell.run(script)
        // A busy machine may stall the writer. After 250 ms, `put` rightly takes a file as finished.
        let stalls = "awk 'NR > 2 && $1 - a >= 240 { print } { a = b; b = $1 }' times"
        for _ in 1...5 where try !shell.output(stalls).isEmpty {
            _ = try shell.output("rm -r busy times; cairn rm -r /busy")
            put = try shell.run(script)
        }
        #expect(put.code == 1, "\(put)")
        for name in ["small", "medium", "large"] {
            #expect(put.talk.contains("busy/\(name): the file changed while"), "\(put)")
        }
        #expect(try shell.output("cairn ls /busy") == "calm\n")
    }

    private func concurrentSavesAreNotOverwritten(_ shell: ShellFolder) throws {
        // `put` opens a pipe after it has made its plan, and sends nothing else until the pipe ends.
        let put = try shell.run(
            """
            mkdir race other; echo old >race/small; echo old >race/medium; echo old >race/large
            cairn put race >/dev/null 2>&1
            echo mine >race/small; echo mine >race/new; echo mine >race/fine; mkfifo race/pipe
            head -c 100000 /dev/zero >race/medium; head -c 9000000 /dev/zero >race/large
            for name in small medium large new; do echo theirs >other/$name; done
            timeout 60 bash -c 'exec 3>race/pipe; cairn put other/* /race' >/dev/null 2>&1 &
            timeout 60 cairn put race/* /race
            """)
        #expect(
            put.code == 1 && put.talk.contains("2 files uploaded (5 bytes), 4 failed"), "\(put)")
        for name in ["small", "medium", "large", "new"] {
            #expect(put.talk.contains("/race/\(name) changed in the cluster"), "\(put)")
            #expect(try shell.output("cairn cat /race/\(name)") == "theirs\n")
        }
    }

    private func newerFilesAreReplacedOnlyOnRequest(_ shell: ShellFolder) throws {
        let stale = try shell.run(
            "echo new >v; cairn put v; echo older >v; touch -d 2020-01-01 v; cairn put v")
        #expect(stale.code == 1 && stale.talk.contains("v: /v is newer in the cluster"), "\(stale)")
        #expect(try shell.output("cairn cat /v") == "new\n")
        let put = try shell.run("cairn put v --overwrite")
        #expect(put.code == 0 && put.talk.contains("v: replaced a newer file"), "\(put)")
        #expect(put.talk.contains("cairn versions '/v' --restore 1"), "\(put)")
    }

    // MARK: Downloads

    private func treesComeBackWithTheirTimes(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            mkdir -p tree/empty out; echo a >tree/a; : >tree/b; head -c 9000000 /dev/urandom >tree/large
            touch -d @1700000000.123456789 tree/{a,b,large}
            cairn put tree >/dev/null; cairn get /tree out >/dev/null; diff -r tree out/tree
            stat -c %.9Y out/tree/{a,b,large} | uniq
            cairn file show /tree/large | grep -c $(sha256sum <tree/large | cut -c-64)
            cairn get /tree out 2>&1
            """)
        #expect(output == "1700000000.123456789\n1\n0 files downloaded, 3 unchanged\n")
    }

    private func differingLocalFilesAreKept(_ shell: ShellFolder) throws {
        let get = try shell.run(
            """
            echo pay 100 >s; touch -d @1700000000 s; cairn put s
            echo pay 999 >s; touch -d @1700000000 s; chmod 600 s; cairn get /s
            """)
        #expect(get.code == 1 && get.talk.contains("--overwrite overwrites it"), "\(get)")
        let output = try shell.output("cat s; cairn get /s --overwrite; cat s; stat -c %a s")
        #expect(output == "pay 999\ns\npay 100\n600\n")
        let piped = try shell.run("cairn get /s -")
        #expect(piped.code == 64 && piped.talk.contains("cairn cat"), "\(piped)")
    }

    /// The shell's expression for the name of the partial download of `name`.
    private func partial(of name: String) -> String {
        ".cairn-partial-$(printf \(name) | sha256sum | cut -c-32)"
    }

    private func partialFilesAreVerified(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            head -c 100000 /dev/urandom >r; cairn put r >/dev/null; mkdir out
            for size in 50000 100000 200000; do
                head -c $size /dev/zero >out/\(partial(of: "r"))
                cairn get /r out >/dev/null; cmp r out/r; rm out/r; ls -A out
            done
            """)
        #expect(output == "")
    }

    private func linksAreNotFollowed(_ shell: ShellFolder) throws {
        let get = try shell.run(
            """
            mkdir -p in/sub out/in outside; for name in a b c sub/d; do echo new >in/$name; done
            cairn put in; echo secret >outside/file
            ln -s ../../outside/file out/in/\(partial(of: "a")); ln outside/file out/in/\(partial(of: "b"))
            ln -s ../../outside/file out/in/c; ln -s ../../outside out/in/sub
            cairn get /in out --overwrite
            """)
        #expect(
            get.code == 1 && get.talk.contains("2 files downloaded (8 bytes), 2 failed"), "\(get)")
        #expect(try shell.output("cat outside/* out/in/{a,b}") == "secret\nnew\nnew\n")
    }

    private func modesAndLinksComeBack(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            umask 022; mkdir -p m/private m/one; echo a >m/run; echo b >m/private/key
            head -c 9000000 /dev/zero >m/large; chmod 600 m/private/key m/large; chmod 700 m/private
            chmod 4755 m/run; ln -s ../nowhere m/link; ln -s private m/folder
            touch -d @1700000000.5 m/private
            cairn put -q m; cairn get -q /m out; diff -r --no-dereference m out/m
            (cd out/m; stat -c '%n %a' run large private private/key; stat -c %.1Y private)
            chmod 700 m/run; ln -sf run m/link; touch -d @1600000000 m/private; cairn put m 2>&1
            cairn get /m out --overwrite 2>&1; readlink out/m/link
            cairn cp /m /m2; cairn get -q /m2; stat -c '%n %a' m2/run; stat -c %Y m2/private
            readlink m2/folder
            """)
        #expect(
            output == """
                run 755
                large 600
                private 700
                private/key 600
                1700000000.5
                m/link
                1 file uploaded (3 bytes), 4 unchanged
                out/m/link
                1 file downloaded (3 bytes), 4 unchanged
                run
                m2/run 700
                1600000000
                private

                """)
    }

    /// The limit on file sizes kills the first `get` after it has created its folders.
    private func resumedFoldersGetTheirAttributes(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            umask 022; mkdir -p z/new z/own out/z/own; head -c 3000000 /dev/zero >z/new/large
            chmod 555 z/new z/own; touch -d @1700000000 z/new; cairn put -q z
            (ulimit -c 0 -f 100; env --default-signal cairn get -q /z out || true) 2>/dev/null
            stat -c %a out/z/new; cairn get -q /z out
            stat -c '%a %Y' out/z/new; stat -c %a out/z/own; ls -A out/z/new; chmod -R u+w z out
            """)
        #expect(output == "755\n555 1700000000\n755\nlarge\n")
    }

    private func downloadedLinksAreNotFollowed(_ shell: ShellFolder) throws {
        _ = try shell.output(
            """
            mkdir trap outside; ln -s $PWD/outside trap/x; cairn put -q trap; cairn get -q /trap out
            rm trap/x; mkdir trap/x; echo evil >trap/x/file; cairn rm /trap/x; cairn put -q trap
            """)
        for operands in ["/trap out", "/trap/x/. out/trap/x", "/trap/x/file out/trap/x"] {
            let get = try shell.run("cairn get --overwrite \(operands)")
            #expect(get.code == 1 && get.talk.contains("is a symbolic link"), "\(get)")
        }
        #expect(try shell.output("ls -A outside") == "")
    }

    // MARK: Arguments

    @Test func `put and get take sources and a destination`() throws {
        try withNode(
            destinationsAreFilesOrFolders, pipesAreUploaded, failuresLeaveNoFolders,
            dryRunsChangeNothing, patternsExclude)
    }

    private func destinationsAreFilesOrFolders(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            mkdir d; echo 1 >a; echo 2 >b; echo 3 >d/c; touch many{1..70}
            {
                cairn put a /p/renamed; cairn put a /p; cairn put a /p/slash/; cairn put a b /p/both
                cairn put d /p/into; cairn put d /p/into; cairn put d/. /p/content; cairn put a a
                cairn put many* /many; cairn put b /many
                cairn get /p/. out; cairn get /p/a new/name; cairn get /p/a new/slash/
                cairn get /p/into/d new; cairn get /many/b /many/many7 new/two
            } >/dev/null
            find out new -type f | sort
            """)
        let expected = [
            "new/d/c", "new/name", "new/slash/a", "new/two/b", "new/two/many7", "out/a",
            "out/both/a", "out/both/b", "out/content/c", "out/into/d/c", "out/renamed",
            "out/slash/a",
        ]
        #expect(output.split(separator: "\n").map(String.init) == expected)
        let forgotten = try shell.run("cairn put a b")
        #expect(
            forgotten.code == 64 && forgotten.talk.contains("b is a local file"), "\(forgotten)")
        let file = try shell.run("cairn put a b /p/renamed")
        #expect(file.code == 1 && file.talk.contains("/p/renamed is a file"), "\(file)")
    }

    private func pipesAreUploaded(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            echo one | cairn put - /pipes/a --json; cairn put <(echo two) /pipes/b >/dev/null
            cairn cat /pipes/a; cairn cat /pipes/b; echo one | cairn put - /pipes/a 2>&1
            """)
        #expect(
            output == """
                {"path":"-","remote_path":"/pipes/a","size":4}
                one
                two
                0 files uploaded, 1 unchanged

                """)
        let unnamed = try shell.run("echo one | cairn put - /pipes")
        #expect(unnamed.code == 1 && unnamed.talk.contains("a pipe has no name"), "\(unnamed)")
    }

    private func failuresLeaveNoFolders(_ shell: ShellFolder) throws {
        #expect(try shell.run("cairn put nosuch /left/behind/").code == 1)
        // Only the server refuses this long name, so the client has already created the folders.
        let refused = try shell.run("echo >a; cairn put a /left/behind/$(printf %0300d 0)")
        #expect(refused.code == 1, "\(refused)")
        #expect(try shell.run("cairn ls /left").code == 1)
        #expect(try shell.run("cairn get /nosuch left/").code == 1)
        #expect(try shell.output("ls") == "a\n")
    }

    private func dryRunsChangeNothing(_ shell: ShellFolder) throws {
        let put = try shell.output(#"mkdir dry; echo >dry/$'a\n\e'; cairn put dry --dry-run"#)
        let name = #"dry/a\n\u{1b}"#
        #expect(put == "would create the folder /dry\nwould upload \(name) to /\(name)\n")
        #expect(try shell.run("cairn ls /dry").code == 1)
        let get = try shell.output("cairn put dry >/dev/null; cairn get /dry out --dry-run; ls")
        #expect(get.hasSuffix("would download /\(name) to out/\(name)\ndry\n"), "\(get)")
    }

    private func patternsExclude(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            mkdir -p e/build e/src/deep; touch e/{a.tmp,top,build/x,src/{build,top,deep/{b.o,c.tmp,d}}}
            ln -s top e/link
            cairn put e --exclude '*.tmp' --exclude build/,/top,link --exclude 'src/**/*.o' >/dev/null
            cairn get /e out --exclude /src/top >/dev/null; find out -type f | sort
            """)
        #expect(output == "out/e/src/build\nout/e/src/deep/d\n")
    }
}
