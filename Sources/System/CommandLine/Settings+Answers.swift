internal import Glibc
package import JSON

extension Terminal {
    /// The `--json` flag of every command whose output programs may read.
    package static let json = Key(
        "json", .boolean, default: false, help: "Print the result as JSON.",
        reach: .flag)
    package static let dryRun = Key(
        flag: "dry-run", short: "n", help: "Show what would be done, and change nothing.")
    /// The `--yes` flag of every command that calls `Settings.confirm`.
    package static let yes = Key(flag: "yes", short: "y", help: "Don't ask for confirmation.")
}

extension Settings {
    private struct Cancelled: Error, CustomStringConvertible {
        let description = "cancelled"
    }

    /// Throws unless the user agrees to `consequence`, on the terminal or with `--yes`.
    package func confirm(_ consequence: String) throws {
        if self[Terminal.yes] { return }
        guard isatty(STDIN_FILENO) == 1 else {
            throw UsageError(description: "this \(consequence); add --yes to confirm")
        }
        Terminal.say("This \(Terminal.escaped(consequence)). Continue? [y/N] ")
        guard ["y", "yes"].contains(readLine()?.lowercased() ?? "") else { throw Cancelled() }
    }

    /// Like `confirm`, but a command without a terminal proceeds.
    package func confirmOnTerminal(_ consequence: String) throws {
        if isatty(STDIN_FILENO) == 1 { try confirm(consequence) }
    }

    /// Whether the command has `--dry-run`, and it is given.
    package var isDryRun: Bool {
        entry(of: Terminal.dryRun.declaration.name) != nil && self[Terminal.dryRun]
    }

    /// Asks in a terminal, if the command destroys something.
    package func confirmConsequence() throws {
        if let consequence, !isDryRun { try confirmOnTerminal(consequence) }
    }

    /// Prints the steps of a dry run.
    package func plan(_ steps: [String]) {
        say(
            steps.joined(separator: "\n") + "\nDry run: nothing was changed.",
            object([
                ("steps", array(steps.map { JSONValue(.string($0)) })), ("done", .boolean(false)),
            ]))
    }

    /// Prints `text`, or `json` if `--json` is given.
    package func say(_ text: String, _ json: JSONValue) {
        let text = self[Terminal.json] ? json.text : text
        if !text.isEmpty { Terminal.put(text + "\n") }
    }
}
