/// A data-driven test: a text of commands, each with its expected output.
///
///     # A comment.
///     command key=value list=(1,2) flag
///     lines of input
///     ----
///     expected output, to the next blank line
///
/// Output that contains blank lines is enclosed by two lines of `----` above and two below. A
/// command that ends in `\` continues on the next line. The format is the Go library
/// `datadriven`'s, so scripts from other projects run here.
package struct Script: Sendable {
    package let name: String
    package private(set) var commands: [Command] = []

    private let lines: [Substring]
    /// For each command, the lines from its first `----` to the end of its expected output.
    private var expectations: [Range<Int>] = []

    package init(name: String, text: String) throws(ScriptError) {
        self.name = name
        lines = text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
        var reader = LineReader(lines: lines)
        while let start = reader.nextCommandLine() {
            do throws(SyntaxError) {
                var command = try Command(line: start.number, text: start.text)
                command.input = try reader.input()
                let first = reader.position - 1
                command.expected = try reader.expectation()
                commands.append(command)
                expectations.append(first..<reader.position)
            } catch {
                throw ScriptError(script: name, line: start.number, reason: error.reason)
            }
        }
    }

    /// Runs every command in order and returns those whose output differs.
    package func run(_ answer: (Command) -> String) -> [OutputMismatch] {
        commands.compactMap { command in
            let output = Self.terminated(answer(command))
            guard output != command.expected else { return nil }
            return OutputMismatch(
                script: name, line: command.line, expected: command.expected, got: output)
        }
    }

    /// The same script, with the results of `answer` as its expected outputs. Comments and layout
    /// are kept.
    package func rewritten(_ answer: (Command) -> String) -> String {
        var result: [Substring] = []
        var copied = 0
        for (command, old) in zip(commands, expectations) {
            result += lines[copied..<old.lowerBound]
            var block = Self.terminated(answer(command)).split(
                separator: "\n", omittingEmptySubsequences: false
            ).dropLast()
            let hasBlankLine = block.contains { $0.allSatisfy(\.isWhitespace) }
            block = hasBlankLine ? ["----", "----"] + block + ["----", "----"] : ["----"] + block
            result += block
            copied = old.upperBound
        }
        result += lines[copied...]
        return result.joined(separator: "\n")
    }

    private static func terminated(_ output: String) -> String {
        output.isEmpty || output.hasSuffix("\n") ? output : output + "\n"
    }
}

/// A command whose output is not the expected one.
package struct OutputMismatch: Equatable, Sendable, CustomStringConvertible {
    package let script: String
    package let line: Int
    package let expected: String
    package let got: String

    /// The difference in one line, even if the outputs contain newlines.
    package var description: String {
        "\(script):\(line): expected \(expected.debugDescription), got \(got.debugDescription)"
    }
}

/// A syntax error in a script, with its location.
package struct ScriptError: Error, Equatable, CustomStringConvertible {
    package let script: String
    package let line: Int
    package let reason: String

    package var description: String { "\(script):\(line): \(reason)" }
}

/// A syntax error in a command, before its location is known.
struct SyntaxError: Error {
    let reason: String
}
