/// Describes an executable's whole command line. The parser, the help and shell completions are
/// derived from it.
package struct Program<Action: Sendable>: Sendable {
    package let root: Command<Action>
    /// The prefix of the program's environment variables, such as `CAIRN_`. An unknown variable
    /// with this prefix stops a command that has a configuration file, and is a warning for the
    /// others. If nil, no variables are read.
    package let variablePrefix: String?
    /// Words that other programs use, with the command that is suggested for each.
    private let synonyms: [String: String]

    package init(
        _ name: String, summary: String, discussion: String = "", variablePrefix: String?,
        synonyms: [String: String] = [:], commands: [Command<Action>]
    ) {
        self.synonyms = synonyms
        root = Command(group: name, summary: summary, discussion: discussion, commands: commands)
        self.variablePrefix = variablePrefix
    }

    /// Parses the command line. Does no I/O except through `environment.readFile`.
    package func interpret(_ environment: Environment) -> Invocation<Action> {
        let words = environment.arguments
        if words.first == "--version" { return .answer("\(root.name) \(version)\n") }

        var path = CommandPath(root)
        var rest = words[...]
        while let word = rest.first, !word.hasPrefix("-"), !path.command.commands.isEmpty {
            if word == "help" { return help(rest.dropFirst(), below: path, environment) }
            guard path.enter(word) else {
                if path.isGroup { return .refusal(path.unknownCommand(word, synonyms: synonyms)) }
                break
            }
            rest = rest.dropFirst()
        }
        let flags = rest.prefix { $0 != "--" }
        if flags.contains(where: path.isHelpFlag) {
            return .answer(help(path, environment))
        }
        guard case .action(let action) = path.command.body else {
            if let flag = rest.first { return .refusal(path.flagBeforeCommand(flag)) }
            return .refusal(help(path, environment))
        }
        var resolver = SettingsResolver(
            path, variablePrefix: variablePrefix,
            variablesKnown: Set(variables(below: root)))
        var settings = resolver.resolve(rest, environment)
        settings.consequence = path.command.consequence
        guard resolver.problems.isEmpty else {
            return .refusal(path.report(resolver.problems))
        }
        return .action(action, settings)
    }

    private func help(
        _ words: ArraySlice<String>, below group: CommandPath<Action>,
        _ environment: Environment
    ) -> Invocation<Action> {
        var path = group
        for word in words where word != "--help" && word != "-h" {
            guard path.enter(word) else {
                return .refusal(path.unknownCommand(word, synonyms: synonyms))
            }
        }
        return .answer(help(path, environment))
    }

    private func help(_ path: CommandPath<Action>, _ environment: Environment) -> String {
        Help(path: path, variablePrefix: variablePrefix, width: environment.width).text
    }

    /// The environment variables of all commands, since one may be set for a command other than the
    /// one being run.
    private func variables(below command: Command<Action>) -> [String] {
        guard let variablePrefix else { return [] }
        return command.keys.filter { $0.reach != .flag }.map { $0.variable(prefix: variablePrefix) }
            + command.commands.flatMap { variables(below: $0) }
    }
}

/// Arguments, variables and files: everything outside of the program that affects its settings.
package struct Environment: Sendable {
    /// The arguments, without the program's name.
    package let arguments: [String]
    package let variables: [String: String]
    /// The number of columns available for help text.
    package let width: Int
    /// Returns a file's bytes, or throws with a reason that continues "cannot read PATH: ". Reads
    /// at most one byte more than the limit.
    package let readFile: @Sendable (_ path: String, _ byteCountMax: Int) throws(Refusal) -> [UInt8]

    package init(
        arguments: [String], variables: [String: String], width: Int,
        readFile:
            @escaping @Sendable (_ path: String, _ byteCountMax: Int) throws(Refusal)
            -> [UInt8]
    ) {
        self.arguments = arguments
        self.variables = variables
        self.width = width
        self.readFile = readFile
    }
}

package enum Invocation<Action: Sendable>: Sendable {
    case action(Action, Settings)
    /// Text for standard output, with exit code 0.
    case answer(String)
    /// An error for standard error, with exit code 64.
    case refusal(String)
}

/// The path from the root command to a subcommand.
struct CommandPath<Action: Sendable>: Sendable {
    private(set) var words: [String]
    private(set) var command: Command<Action>

    init(_ root: Command<Action>) {
        words = [root.name]
        command = root
    }

    var text: String { words.joined(separator: " ") }

    var isGroup: Bool {
        if case .group = command.body { true } else { false }
    }

    /// Whether the word is `--help`, or a group of this command's short flags with `h` among them. A
    /// command may give `h` a meaning of its own.
    func isHelpFlag(_ word: String) -> Bool {
        let letters = command.keys.map(\.short).joined()
        return word == "--help"
            || word.hasPrefix("-") && word.contains("h") && !letters.contains("h")
                && word.dropFirst().allSatisfy { $0 == "h" || letters.contains($0) }
    }

    mutating func enter(_ word: String) -> Bool {
        guard let next = command.commands.first(where: { $0.name == word }) else { return false }
        command = next
        words.append(word)
        return true
    }

    func unknownCommand(_ word: String, synonyms: [String: String]) -> String {
        guard !command.commands.isEmpty else {
            return report(["\(shown(word)): \(text) has no subcommands"])
        }
        let names = command.commands.map(\.name) + ["help"]
        let known = synonyms[word].map { [$0] } ?? []
        let meant = known.filter(names.contains) + paths(to: word, below: command)
        let guess = meant.first ?? (words.count == 1 ? known.first : nil)
        let hint = guess.map { "; did you mean `\(text) \($0)`?" } ?? didYouMean(word, among: names)
        return report(["unknown command \(shown(word))" + hint])
    }

    /// The words that lead to the nearest commands with this name.
    private func paths(to name: String, below command: Command<Action>) -> [String] {
        command.commands.flatMap { next in
            next.name == name ? [name] : paths(to: name, below: next).map { "\(next.name) \($0)" }
        }.sorted { $0.count(where: \.isWhitespace) < $1.count(where: \.isWhitespace) }
    }

    func flagBeforeCommand(_ flag: String) -> String {
        let name = String(flag.prefix { $0 != "=" })
        if let owner = owner(of: name, below: command, words: words) {
            return report(["\(name) must follow its command: \(owner) \(name)"])
        }
        let names = ["--help"] + (words.count == 1 ? ["--version"] : [])
        return report(["unknown flag \(shown(name))" + didYouMean(name, among: names)])
    }

    private func owner(of flag: String, below command: Command<Action>, words: [String]) -> String?
    {
        if command.keys.contains(where: { $0.flag == flag }) {
            return words.joined(separator: " ")
        }
        for next in command.commands {
            if let found = owner(of: flag, below: next, words: words + [next.name]) {
                return found
            }
        }
        return nil
    }

    /// The maximum number of usage errors to print. Further errors are only counted, because users
    /// fix the first few and try again.
    private var problemsShownMax: Int { 20 }

    /// Lists the problems one per line, followed by the command that shows help.
    func report(_ problems: [String]) -> String {
        var lines = problems.prefix(problemsShownMax).map { "\(text): \(printable($0))" }
        if problems.count > problemsShownMax {
            lines.append("\(text): and \(problems.count - problemsShownMax) more problems")
        }
        lines.append("Run `\(text) --help` for usage.")
        return lines.map { $0 + "\n" }.joined()
    }
}
