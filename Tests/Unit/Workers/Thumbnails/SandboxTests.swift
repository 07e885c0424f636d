import Glibc
import Testing

@testable import Thumbnails

/// Tests for what a compromised renderer can try. A sandbox that this machine forbids is left out.
@Suite(.serialized) struct SandboxTests {
    private final class Bench {
        let path = "/tmp/cairn-sandbox-\(UInt64.random(in: 0 ... .max))"
        let folder: WorkFolder
        let sandbox: Sandbox

        init?(_ sandbox: Sandbox, isInMemory: Bool = false) {
            self.sandbox = sandbox
            for name in ["", "/pictures"] { _ = unsafe mkdir(path + name, 0o700) }
            close(unsafe creat(path + "/key", 0o600))
            folder = WorkFolder(in: path, isInMemory: isInMemory)
            guard (try? perl("print OUT 1")) == "1" else { return nil }
        }

        deinit { WorkFolder.remove(path) }

        /// Returns what the script prints to `OUT`.
        func perl(_ script: String) throws -> String {
            let (input, output) = (try folder.makeFile(), try folder.makeFile())
            let tool = SandboxedTool(["/usr/bin/perl", "-e", "open OUT, '>output'; " + script])
            _ = try sandbox.run(tool, from: input, to: output, in: folder, isBackground: false)
            return String(decoding: try output.bytes(countMax: 1_000), as: UTF8.self)
        }
    }

    @Test(arguments: Sandbox.allCases, [false, true])
    func `a program reaches nothing but its two files`(sandbox: Sandbox, isInMemory: Bool) throws {
        guard let bench = Bench(sandbox, isInMemory: isInMemory) else { return }
        let (key, node) = (bench.path + "/key", getpid())
        #expect(try bench.perl("print OUT 1 if open F, '<input'") == "1")
        let attempts = [
            "open F, '<\(key)'", "open F, '>>\(key)'", "truncate '\(key)', 0", "unlink '\(key)'",
            "sysopen F, '\(key)', 01003", "opendir D, '\(bench.path)'", "open F, '>>input'",
            "open F, '>/tmp/new'", "open F, '>new'", "open F, '</proc/\(node)/environ'",
            "socket S, 2, 1, 0", "socket S, 2, 2, 0", "socket S, 1, 2, 0", "kill 0, \(node)",
            "kill 0, getppid", "fcntl STDIN, 8, \(node)", "setpriority 0, \(node), 19", "setpgrp",
            "!system '/usr/bin/unshare', '--user', 'true'",
            "!system '/usr/bin/prlimit', '--pid=\(node)', '--core=0'",
        ]
        for attempt in attempts {
            #expect(try bench.perl("print OUT +(\(attempt)) ? 1 : 0") == "0", "\(attempt)")
        }
        let connection = "socket S, 1, 1, 0; connect S, pack 'S Z108', 1, '\(key)'; print OUT $!+0"
        #expect(try bench.perl(connection) == "\(ENOSYS)")
        _ = try bench.perl("chmod 0777, '\(key)'")
        var status = stat()
        let mode = unsafe stat(key, &status) == 0 ? status.st_mode & 0o777 : 0
        #expect(mode == 0o600)
    }

    @Test(arguments: Sandbox.allCases)
    func `a program has a limit on processes`(sandbox: Sandbox) throws {
        guard let bench = Bench(sandbox) else { return }
        // The kernel exempts root from the limit, so this only reads it.
        let limit = try bench.perl(
            "print OUT `/usr/bin/prlimit --nproc --noheadings --raw -o HARD`")
        #expect(Int(limit.dropLast()) ?? .max < Sandbox.processLimit + Sandbox.processCountMax)
    }
}
