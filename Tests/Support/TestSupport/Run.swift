internal import Foundation  // For reading files.

/// The result of running a program to completion.
package struct Run: Equatable {
    /// The exit code. A code of 128 or more means that a signal ended the program.
    package let code: Int32
    package let output: String
    /// The program's standard error.
    package let talk: String

    package init(code: Int32, output: String, talk: String) {
        self.code = code
        self.output = output
        self.talk = talk
    }

    /// - Parameters:
    ///   - program: the name of a program in this package, or the path of any other program.
    ///   - variables: the program's whole environment.
    ///   - file: a file that receives the output, which is then not read back.
    package init(
        _ program: String, _ arguments: [String], variables: [String: String] = [:],
        output file: String? = nil
    ) throws {
        // Use files, because servers that the program leaves behind would keep pipes open.
        let folder = try ScratchFolder()
        let child = try Child(
            program, arguments, variables: variables, output: file ?? folder("output"),
            errors: folder("talk"))
        let code = child.exitCode()
        func text(_ name: String) throws -> String {
            String(decoding: try Data(contentsOf: URL(filePath: folder(name))), as: UTF8.self)
        }
        self.init(code: code, output: file == nil ? try text("output") : "", talk: try text("talk"))
    }
}
