import Foundation  // Folders.
import TestSupport
import Testing

/// Runs bash scripts in one folder, with `cairn` on the path.
struct ShellFolder {
    let folder: String
    private let variables: [String: String]

    init(in folder: String, variables: [String: String]) throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        self.folder = folder
        let path = builtProgram("") + ":/usr/bin:/bin"
        self.variables = variables.merging(["PATH": path]) { own, _ in own }
    }

    /// The exit code is that of the script's last command.
    func run(_ script: String) throws -> Run {
        try Run("/bin/bash", ["-c", "cd \"$0\" || exit\n" + script, folder], variables: variables)
    }

    /// Returns the standard output of a script in which every command has to succeed.
    func output(
        _ script: String, sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> String {
        let result = try run("set -e\n" + script)
        #expect(result.code == 0, "\(script): \(result)", sourceLocation: sourceLocation)
        return result.output
    }
}
