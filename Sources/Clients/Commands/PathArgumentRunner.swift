internal import Client
internal import CommandLine

/// An error whose text is ready for the terminal.
struct FileCommandError: Error, CustomStringConvertible {
    let description: String

    init(_ text: String) { description = Terminal.escaped(text) }

    /// Runs `body`, and puts "cannot ACTION: " before its error.
    static func cannot<Result>(_ action: String, _ body: () throws -> Result) throws -> Result {
        do { return try body() } catch { throw Self("cannot \(action): \(error)") }
    }
}

/// Runs a command's work for each of its paths. As in coreutils, a failure is reported at once,
/// the other paths are still processed, and the exit code is 1.
struct PathArgumentRunner {
    private let command: String
    private var hasFailed = false

    init(_ settings: Settings) { command = settings.command }

    /// `action` completes the message "cannot ACTION: ".
    mutating func attempt(_ action: String, _ body: () throws -> Void) throws {
        do { try body() } catch {
            // Stop if the error affects all requests: the remaining paths would fail the same way,
            // after the same wait.
            guard !APIClient.affectsAllRequests(error) else { throw FileCommandError("\(error)") }
            hasFailed = true
            Terminal.say(Terminal.escaped("\(command): cannot \(action): \(error)") + "\n")
        }
    }

    /// Ends the process if any path has failed.
    func finish() {
        if hasFailed { Terminal.exit(.failed) }
    }
}
