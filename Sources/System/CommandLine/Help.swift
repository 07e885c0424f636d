/// The page that `--help` shows for a command.
struct Help<Action: Sendable> {
    let path: CommandPath<Action>
    private let variablePrefix: String?
    private let width: Int

    init(path: CommandPath<Action>, variablePrefix: String?, width: Int) {
        self.path = path
        self.variablePrefix = variablePrefix
        // Below 60 columns, descriptions don't fit beside the option names. Above 100, lines are
        // hard to read.
        self.width = min(max(width, 60), 100)
    }

    var command: Command<Action> { path.command }

    var text: String {
        var blocks = [wrapped(command.summary, indentation: 0)]
        if !command.discussion.isEmpty {
            blocks.append(wrapped(command.discussion, indentation: 0))
        }
        let hasBoth = !path.isGroup && !command.commands.isEmpty
        blocks.append("USAGE: " + usage + (hasBoth ? "\n       " + groupUsage : ""))
        for (heading, commands) in commandGroups {
            blocks.append(block(heading, commands.map { ($0.name, [$0.summary]) }))
        }
        if !command.arguments.isEmpty {
            blocks.append(
                block(
                    "Arguments", command.arguments.map { ($0.name.uppercased(), [describe($0)]) }))
        }
        for (title, rows) in optionGroups where !path.isGroup { blocks.append(block(title, rows)) }
        if !command.rules.isEmpty {
            let lines = command.rules.map { rule in
                wrapped(
                    "\(rule.names.joined(separator: ", ")): \(rule.sentence)", indentation: 2)
            }
            blocks.append(lines.reduce("CONSTRAINTS:") { "\($0)\n\($1)" })
        }
        if !sources.isEmpty { blocks.append(wrapped(sources, indentation: 0)) }
        if !command.examples.isEmpty {
            let lines = command.examples.map {
                "  \($0.line)"
                    + ($0.meaning.isEmpty ? "" : "\n" + wrapped($0.meaning, indentation: 6))
            }
            blocks.append(lines.reduce("EXAMPLES:") { "\($0)\n\($1)" })
        }
        if !command.commands.isEmpty {
            let version =
                path.words.count == 1 ? ", and `\(path.text) --version` for the version" : ""
            blocks.append("Run `\(path.text) help COMMAND` for details\(version).")
        }
        return blocks.map { $0 + "\n" }.joined(separator: "\n")
    }

    private var groupUsage: String { path.text + " COMMAND [OPTIONS]" }

    var usage: String {
        if path.isGroup { return groupUsage }
        let arguments = command.arguments.map { argument in
            let name = argument.name.uppercased() + (argument.isList ? "..." : "")
            if case .required = argument.fallback { return " " + name }
            return " [\(name)]"
        }
        return path.text + (command.sections.isEmpty ? "" : " [OPTIONS]") + arguments.joined()
    }

    /// The subcommands by heading, in the order in which the headings first occur.
    var commandGroups: [(heading: String, commands: [Command<Action>])] {
        var seen: Set<String> = []
        return command.commands.compactMap(\.heading).filter { seen.insert($0).inserted }.map {
            heading in
            (heading, command.commands.filter { $0.heading == heading })
        }
    }

    typealias Row = (name: String, paragraphs: [String])

    /// The command's options, by help section. The built-in flags are added to the section titled
    /// "Options".
    var optionGroups: [(title: String, rows: [Row])] {
        var groups: [(title: String, rows: [Row])] = command.sections.map { section in
            (
                section.title,
                section.listedKeys.map { key -> Row in (synopsis(key), [describe(key)]) }
            )
        }
        var builtIn: [Row] = [
            (path.isHelpFlag("-h") ? "-h, --help" : "--help", ["Show this help."])
        ]
        if path.words.count == 1 { builtIn.append(("--version", ["Show the version."])) }
        if let index = groups.firstIndex(where: { $0.title == "Options" }) {
            groups[index].rows += builtIn
        } else {
            groups.append(("Options", builtIn))
        }
        return groups
    }

    /// Explains the configuration file, if the command has one.
    var sources: String {
        guard let file = command.file else { return "" }
        return "A flag overrides an environment variable, which overrides the file that "
            + "\(file.declaration.flag) names. That file holds a JSON object such as "
            + "{\"option\": \"VALUE\"}, with arrays, numbers and booleans where they fit."
    }

    private func synopsis(_ key: KeyDeclaration) -> String {
        guard key.isSwitch else { return "\(key.flag) \(key.placeholder)" }
        let long = key.reach == .flag ? key.flag : "--[no-]\(key.name)"
        return (key.shortFlags + [long]).joined(separator: ", ")
    }

    func describe(_ key: KeyDeclaration) -> String {
        [key.help, notes(key)].filter { !$0.isEmpty }.joined(separator: " ")
    }

    /// Returns the help's notes on an option, such as `(1KiB to 1MiB; default: 64KiB; env:
    /// CAIRN_NAME)`.
    private func notes(_ key: KeyDeclaration) -> String {
        var notes = key.isSwitch || key.allowed.isEmpty ? [] : [key.allowed]
        switch key.fallback {
        case .required: if !isArgument(key) { notes.append("required") }
        case .absent: break
        case .value(let stored):
            let text = key.isSecret ? mask : stored.json.plainText
            if !text.isEmpty, key.reach != .flag || !key.isSwitch {
                notes.append("default: \(text)")
            }
        }
        if let variablePrefix, key.reach != .flag, !isArgument(key) {
            notes.append("env: " + key.variable(prefix: variablePrefix))
        }
        return notes.isEmpty ? "" : "(\(notes.joined(separator: "; ")))"
    }

    private func isArgument(_ key: KeyDeclaration) -> Bool {
        command.arguments.contains { $0.name == key.name }
    }

    /// Formats a title, followed by names with their descriptions beside them. A long name gets its
    /// own line.
    private func block(_ title: String, _ rows: [Row]) -> String {
        let nameWidth = min(rows.map { $0.name.count }.max() ?? 0, 24)
        var lines = [title.uppercased() + ":"]
        for (name, paragraphs) in rows {
            let column = nameWidth + 4
            let body = paragraphs.filter { !$0.isEmpty }
                .map { wrapped($0, indentation: column) }.joined(separator: "\n")
            if name.count > nameWidth {
                lines.append("  " + name)
                lines.append(body)
            } else {
                let start = "  " + name
                lines.append(
                    start + String(repeating: " ", count: column - start.count)
                        + body.dropFirst(column))
            }
        }
        return lines.joined(separator: "\n")
    }

    private func wrapped(_ text: String, indentation: Int) -> String {
        let margin = String(repeating: " ", count: indentation)
        var lines: [String] = []
        var line = margin
        for word in text.split(separator: " ") {
            if line.count > indentation, line.count + 1 + word.count > width {
                lines.append(line)
                line = margin
            }
            line += (line.count > indentation ? " " : "") + word
        }
        return (lines + [line]).joined(separator: "\n")
    }
}
