import Client
import JSON
import TestSupport
import Testing

/// The commands for files and shares, as two users and a guest type them. All checks share a node.
@Suite(.ownThread) struct FileCommandTests {
    @Test func `file commands follow the habits of coreutils and rclone`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let (anna, bob) = (
                try TestUser("anna", of: server, displayName: "Anna Lee"),
                try TestUser("bob", of: server)
            )
            func shell(_ home: String) throws -> ShellFolder {
                try ShellFolder(in: folder + "/work", variables: ["HOME": home])
            }
            let owner = try shell(anna.home)
            try severalOperands(owner)
            try trashByOriginalPath(owner)
            try errorsNamePaths(owner)
            try namesAreEscaped(owner)
            try starsTagsAndComments(owner)
            try sharesOpenByPath(owner, try shell(bob.home))
            try linksOpenByAddress(owner, try shell(folder + "/guest"))
            try nothingChangesUnasked(owner)
            try listsTakeCommonParameters(owner, anna)
            #expect(server.stop() == 0)
        }
    }

    private func expectFailure(
        _ shell: ShellFolder, _ script: String, _ message: String,
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        let run = try shell.run(script)
        #expect(
            run.code != 0 && run.talk.contains(message), "\(run)", sourceLocation: sourceLocation)
    }

    private func severalOperands(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            umask 022; echo 1 >a; echo 2 >b; cairn mkdir -p t/x t/y; cairn put -q a b ./t/x/..
            cairn mv t/a new/; cairn cp -r new/a t/b t/x; cairn ls -R t; cairn ls new t/y
            cairn ls -l new | cut -c-10; cairn file show new/a | grep Type
            cairn search a --limit 1 2>&1 >/dev/null; cairn rm -rf t/y nosuch
            """)
        #expect(
            output == """
                b
                x/
                x/a
                x/b
                y/
                new:
                a

                t/y:
                MODE     \u{20}
                -rw-r--r--
                Type:         file
                There are more than 1 results; add words, or raise --limit.

                """)
    }

    private func trashByOriginalPath(_ shell: ShellFolder) throws {
        let listed = try shell.output("cairn rm t/x/a new/a t/x; cairn ls -l --trash /t/x")
        #expect(listed.contains("  /t/x/a\n") && !listed.contains("/new/a"), "\(listed)")
        try expectFailure(shell, "cairn trash restore a", "use one of")
        try expectFailure(shell, "cairn trash restore t/x/b", "the folder /t/x is in the trash")
        #expect(try shell.output("cairn trash restore t/x t/x/a; cairn ls t/x") == "a\nb\n")
        let clash = "cairn mkdir k; cairn rm -r k; cairn mkdir k; cairn trash restore k 2>&1"
        #expect(try shell.output(clash).contains("Restored as \"k (1)\""))
    }

    private func errorsNamePaths(_ shell: ShellFolder) throws {
        try expectFailure(
            shell, "cairn mv t t/x", #"cannot move "t" to "t/x": a folder cannot be moved"#)
        try expectFailure(shell, "cairn rm t/x/..", "the path ends in . or ..")
        try expectFailure(
            shell, "cairn ls --token wrong --url $(cairn link t | sed 's,/s/.*,,')",
            "run `cairn login`")
        let partly = try shell.run("CAIRN_TYPO=1 cairn cat nosuch t/b")
        #expect(partly.code == 1 && partly.output == "2\n", "\(partly)")
        #expect(partly.talk.contains("warning: unknown variable CAIRN_TYPO"), "\(partly)")
    }

    private func namesAreEscaped(_ shell: ShellFolder) throws {
        let run = try shell.run(
            #"""
            name=$'evil \e[2J\nline'; cairn mkdir "/e/$name"
            cairn ls e; cairn ls -l e; cairn file size e; cairn file show "e/$name"; cairn search evil
            cairn cat "e/$name"; cairn rm "e/$name"; cairn ls --trash; cairn ls -l --trash
            """#)
        let text = run.output + run.talk
        #expect(text.contains(#"evil \u{1b}[2J\nline"#), "\(run)")
        #expect(!text.utf8.contains(0x1b) && !text.contains("\nline"), "\(run)")
    }

    private func starsTagsAndComments(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            cairn file star t/b; cairn file show t/b | grep -c Starred; cairn file unstar t/b
            cairn file tag t/b --add draft,red >/dev/null; cairn file tag t/b --add final --remove Draft
            cairn file comment t/b --message 'Looks good.'; cairn file comment t/b | grep -o 'Anna Lee.*'
            cairn file comment t/b --delete $(cairn file comment t/b | tail -1 | cut -d' ' -f1)
            cairn file comment t/b; cairn file show t/b | grep 'Starred\\|Modified by'
            """)
        #expect(output == "1\nfinal\nred\nAnna Lee  Looks good.\nModified by:  Anna Lee\n")
    }

    private func nothingChangesUnasked(_ shell: ShellFolder) throws {
        let output = try shell.output(
            """
            cairn share t --with bob --permission write >/dev/null
            cairn share t --with bob --expires 7d | grep -c 'write (editor)'
            cairn share t --with bob --permission comment --json | grep -c 'expires_at": *"'
            cairn rm -n t/b; cairn ls t | grep -x b; cairn account audit list | grep -c 'inbox  *upload'
            """)
        #expect(output == "1\n1\nwould move to the trash: t/b\nb\n1\n")
        try expectFailure(shell, "cairn link inbox --max-uploads 3", "can't upload")
        try expectFailure(shell, "cairn link inbox --permission owner", "a link can't have")
        try expectFailure(shell, "cairn cp t/b t/x/", "exists there")
    }

    private func listsTakeCommonParameters(_ shell: ShellFolder, _ user: TestUser) throws {
        _ = try shell.output(
            "echo 1 >list-b; echo 22 >list-c; echo 333 >list-a; cairn put -q list-? /")
        let client = try user.client()
        func get(_ path: String) throws -> JSONValue { try client.ask("GET", path) }
        func names(_ query: String) throws -> [String] {
            try get("search?q=list&" + query)["results"]?.items.compactMap { $0["name"]?.string }
                ?? []
        }
        #expect(try names("sort=size&order=desc") == ["list-a", "list-c", "list-b"])
        #expect(try names("sort=name&limit=2&page=2") == ["list-c"])
        let cursor = try #require(try get("search?q=list&sort=name&limit=1")["cursor"]?.string)
        #expect(try names("sort=name&limit=1&cursor=\(cursor)") == ["list-b"])
        #expect(try (1...4).flatMap { try names("limit=1&page=\($0)") } == names(""))
        let file = try client.item(at: "list-a").id
        for list in [
            "starred", "recent", "shared-with-me", "shared-by-me", "audit", "uploads", "devices",
            "files/\(file)/versions", "files/\(file)/comments",
        ] {
            #expect(try get("\(list)?limit=1&page=2")["page"]?.integer == 2, "\(list)")
        }
        #expect(try get("recent?limit=1&page=2")["items"]?.items.count == 1)
        #expect(try client.status("GET", "audit?sort=time&order=desc") == 200)
        #expect(try client.status("GET", "audit?order=asc") == 400)
    }

    private func sharesOpenByPath(_ anna: ShellFolder, _ bob: ShellFolder) throws {
        _ = try anna.output("cairn share t --with bob --permission write --expires 7d")
        let output = try bob.output(
            """
            for try in $(seq 100); do cairn share list | grep -q anna: && break; sleep 0.1; done
            cairn share list | grep -o '^anna:[^ ]*'; cairn put -q a anna:t/sub/; cairn mkdir anna:t/z
            cairn get -q anna:t shared; cat shared/t/sub/a
            cairn ls $(cairn share list | grep -o 'id:.*')/sub; cairn ls
            """)
        #expect(output == "anna:t/\n1\na\n")
        let trashed = try bob.output("cairn rm anna:t/sub/a; cairn ls -l --trash")
        #expect(trashed.contains("  anna:t/sub/a\n"), "\(trashed)")
        #expect(try bob.output("cairn trash restore anna:t/sub/a; cairn ls anna:t/sub") == "a\n")
        #expect(try anna.output("cairn file show t/sub").contains("bob (editor)"))
        try expectFailure(bob, "cairn put a anna:nosuch", "anna shares nothing named")
        try expectFailure(anna, "cairn share t/sub --revoke bob", #"is on the folder "t""#)
        #expect(try !anna.output("cairn share t --revoke bob").contains("bob"))
        #expect(try bob.run("cairn ls anna:t/sub").code == 1)
    }

    private func linksOpenByAddress(_ anna: ShellFolder, _ guest: ShellFolder) throws {
        _ = try anna.output(
            """
            cairn link t/x --password 'open sesame' --expires 2099-01-31 >folder.url
            cairn link t/b >file.url; cairn mkdir inbox; cairn link inbox --permission upload >inbox.url
            """)
        try expectFailure(guest, "cairn ls $(<folder.url)", "CAIRN_LINK_PASSWORD")
        let output = try guest.output(
            """
            export CAIRN_LINK_PASSWORD='open sesame'; head -c 9000000 /dev/zero >large
            cairn ls $(<folder.url); cairn cat $(<folder.url)/a
            cairn get $(<folder.url) got 2>/dev/null | sort; cairn get $(<file.url) got/
            cairn put -q a b large $(<inbox.url); cairn put -q a $(<inbox.url)
            """)
        #expect(output == "a\nb\n1\ngot/x/a\ngot/x/b\ngot/b\n")
        #expect(try anna.output("cairn ls inbox | wc -l") == "4\n")
        _ = try anna.output("cairn link t/x --permission write >edit.url")
        _ = try guest.output("cairn mkdir $(<edit.url)/made/below")
        #expect(try anna.output("cairn ls t/x/made") == "below/\n")
        try expectFailure(guest, "cairn ls $(<inbox.url)", "only accepts files")
        _ = try anna.output("cairn share t/b --revoke link")
        try expectFailure(guest, "cairn get $(<file.url) got/", "this link")
    }
}
