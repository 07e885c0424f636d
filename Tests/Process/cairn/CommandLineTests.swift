import Foundation  // Files.
import CommandLine
import TestSupport
import Testing

/// Black-box tests of the built program's command line.
@Suite(.ownThread) struct CommandLineTests {
    @Test func `help goes to standard output`() throws {
        for line in [["--help"], ["-h"], ["help"]] {
            let run = try Run(line)
            #expect(run.code == 0)
            #expect(run.output.contains("USAGE: cairn COMMAND"))
            #expect(run.output.contains("  server"))
            #expect(run.talk.isEmpty)
        }
        let server = try Run(["server", "--help"])
        #expect(server.output.contains("--client-listen"))
        #expect(server.output.contains("CAIRN_CLIENT_LISTEN"))
        #expect(server.output.split(separator: "\n").allSatisfy { $0.count <= 80 })
    }

    @Test func `the version is one line`() throws {
        let run = try Run(["--version"])
        #expect(run == Run(code: 0, output: "cairn \(version)\n", talk: ""))
    }

    @Test func `an unknown word exits with 64 and suggests the nearest known word`() throws {
        let flag = try Run(["server", "--client-lisen", "127.0.0.1:1", "--data", "d"])
        #expect(flag.code == 64)
        #expect(flag.output.isEmpty)
        #expect(flag.talk.hasPrefix("cairn server: unknown flag --client-lisen; "))
        #expect(flag.talk.contains("did you mean --client-listen?"))
        let command = try Run(["sever"])
        #expect(command.code == 64)
        #expect(command.talk.contains("unknown command sever; did you mean server?"))
        let nothing = try Run([])
        #expect(nothing.code == 64)
        #expect(nothing.output.isEmpty)
        #expect(nothing.talk.contains("USAGE: cairn COMMAND"))
    }

    @Test func `a configuration is checked and shown with its sources`() throws {
        try withFile(#"{"loops": 2, "log-level": "error"}"#) { path in
            let run = try Run(
                ["server", "--check", "--data", "/srv/cairn", "--config", path],
                variables: ["CAIRN_LOOPS": "3", "CAIRN_LOG_LEVELS": "raft=debug"])
            #expect(run.code == 0)
            #expect(run.talk.isEmpty)
            for line in [
                #""data": {"value": "/srv/cairn", "from": "flag --data"}"#,
                #""loops": {"value": 3, "from": "environment CAIRN_LOOPS"}"#,
                #""log-level": {"value": "error", "from": "\#(path):1:27"}"#,
                #""log-levels": {"value": {"raft": "debug"}, "from": "environment CAIRN_LOG_LEVELS"}"#,
                #""idle-timeout": {"value": "75s", "from": "default"}"#,
                #""cache-share": {"value": "25%", "from": "default"}"#,
            ] {
                #expect(run.output.contains(line), "\(run.output)")
            }
        }
    }

    @Test func `all errors in a configuration are reported at once`() throws {
        try withFile("{\n  \"idle-timout\": \"5s\"\n}") { path in
            let run = try Run(
                ["server", "--check", "--data=d", "--config", path, "--transfer-memory", "64M"],
                variables: ["CAIRN_LOG_LEVLE": "debug"])
            #expect(run.code == 64)
            #expect(run.output.isEmpty)
            #expect(
                run.talk == """
                    cairn server: --transfer-memory 64M: must be a size, 48MiB to 1TiB, \
                    such as 512, 64KiB, 16MiB or 2GB
                    cairn server: unknown variable CAIRN_LOG_LEVLE; did you mean CAIRN_LOG_LEVEL?
                    cairn server: \(path):2:3: unknown key "idle-timout"; \
                    did you mean "idle-timeout"?
                    Run `cairn server --help` for usage.

                    """)
        }
    }

    @Test(
        arguments: [
            (["--client-tls-key", "k"], "set both or none of them"),
            (["--join", "127.0.0.1:7402"], "a node that joins needs a token"),
            (["--node-listen", "0.0.0.0:7401"], "listens on all addresses needs --advertise"),
            (["--admin-listen=127.0.0.1:7401"], "an address can be listed in only one of them"),
            (["--client-listen=127.0.0.1:7401"], "an address can be listed in only one of them"),
        ] as [([String], String)])
    func `keys that contradict each other stop the start`(_ flags: [String], _ reason: String)
        throws
    {
        let run = try Run(["server", "--check", "--data", "d"] + flags)
        #expect(run.code == 64)
        #expect(run.talk.contains(reason), "\(run.talk)")
    }

    @Test func `a file that is missing or a folder is named with the reason`() throws {
        let missing = try Run(["server", "--data=d", "--config", "/nonexistent/cairn.json"])
        #expect(missing.code == 64)
        #expect(
            missing.talk.hasPrefix(
                "cairn server: flag --config: cannot read /nonexistent/cairn.json: "
                    + "No such file or directory\n"))
        let folder = try Run(["server", "--data=d"], variables: ["CAIRN_CONFIG": "/"])
        #expect(folder.code == 64)
        #expect(
            folder.talk.hasPrefix(
                "cairn server: environment CAIRN_CONFIG: cannot read /: Is a directory\n"))
    }

    @Test func `a cache that leaves no memory for the rest is refused`() throws {
        let run = try Run(["server", "--check", "--data=d", "--cache-share", "80%"])
        #expect(run.code == 64)
        #expect(
            run.talk.hasPrefix(
                "cairn server: --cache-share 80%: must be a percentage, 0.01% to 75%\n"),
            "\(run.talk)")
    }

    @Test func `an endless file is not read to its end`() throws {
        let run = try Run(["server", "--data=d", "--config", "/dev/zero"])
        #expect(run.code == 64)
        #expect(run.talk.contains("/dev/zero:1:1: larger than the 1048576 bytes allowed"))
    }

    @Test func `an answer that cannot be written is a failure`() throws {
        let run = try Run(["--version"], output: "/dev/full")
        #expect(run.code == 1)
        #expect(run.talk == "cannot write to standard output: No space left on device\n")
    }
}

extension Run {
    /// A run of `cairn`.
    ///
    /// - Parameters:
    ///   - variables: the whole environment.
    ///   - limit: the arguments for `ulimit`.
    ///   - file: receives the output, which isn't read then.
    init(
        _ arguments: [String], variables: [String: String] = [:], limit: String? = nil,
        output file: String? = nil
    ) throws {
        guard let limit else {
            try self.init("cairn", arguments, variables: variables, output: file)
            return
        }
        let script = "ulimit \(limit) && exec \"$0\" \"$@\""
        try self.init(
            "/bin/sh", ["-c", script, builtProgram("cairn")] + arguments, variables: variables,
            output: file)
    }
}

private func withFile(_ text: String, _ body: (_ path: String) throws -> Void) throws {
    try withFolder { folder in
        let path = folder + "/settings.json"
        try text.write(toFile: path, atomically: true, encoding: .utf8)
        try body(path)
    }
}
