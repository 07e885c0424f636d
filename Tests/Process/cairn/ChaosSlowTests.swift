import Foundation  // Paths.
import TestSupport
import Testing

/// Short versions of the chaos runs. The chaos program does the checking, and prints its findings
/// last.
@Suite(.ownThread, .serialized) struct ChaosSlowTests {
    private static let root = URL(filePath: checkout)

    /// The run shares the machine, so there are no time limits that load could break.
    private func run(_ words: String..., check: (Int32, String) -> Void) throws {
        try withFolder { folder in
            let program = builtProgram("cairn-chaos")
            let run = try Run(
                "/usr/bin/env",
                ["-C", Self.root.path, program] + words + ["--folder", folder, "--gap-max", "30s"],
                variables: ["PATH": "/usr/sbin:/usr/bin:/sbin:/bin"])
            check(run.code, run.output + run.talk)
        }
    }

    @Test func `three nodes survive a minute of faults, and lose nothing`() throws {
        try run("run", "--for", "60s", "--seed", "7") { code, output in
            #expect(code == 0, "\(output)")
            #expect(output.contains("are linearizable"), "\(output)")
        }
    }

    @Test func `all three nodes are replaced, and every request is answered`() throws {
        try run("replace") { code, output in
            #expect(code == 0, "\(output)")
            #expect(output.contains("3 joined, 3 removed"), "\(output)")
        }
    }

    @Test func `unauthenticated connections to every port have no effect`() throws {
        try run("strangers") { code, output in #expect(code == 0, "\(output)") }
    }
}
