/// A page for `man`.
package struct ManualPage: Sendable {
    /// The file name, such as `cairn-admin-node.1`.
    package let file: String
    package let text: String
}

extension Program {
    /// A man page for each command, from the same descriptions as `--help`.
    package var manual: [ManualPage] { pages(CommandPath(root)) }

    private func pages(_ path: CommandPath<Action>) -> [ManualPage] {
        let below = path.command.commands.flatMap { next in
            var path = path
            _ = path.enter(next.name)
            return pages(path)
        }
        let help = Help(path: path, variablePrefix: variablePrefix, width: 80)
        let title = path.words.joined(separator: "-")
        return [ManualPage(file: "\(title).1", text: help.manual(title, of: root.name))] + below
    }
}

extension Help {
    fileprivate func manual(_ title: String, of program: String) -> String {
        var lines = [
            // Leave out the date, so that the output is reproducible.
            ".TH \"\(roff(title.uppercased()))\" 1 \"\" \"\(program) \(version)\"",
            ".SH NAME", "\(roff(title)) \\- \(roff(command.summary))", ".SH SYNOPSIS",
            ".B \(roff(usage))",
        ]
        if !command.discussion.isEmpty { lines += [".SH DESCRIPTION", roff(command.discussion)] }
        func items(_ items: [(name: String, paragraphs: [String])]) {
            for (name, paragraphs) in items {
                lines += [".TP", ".B \(roff(name))"] + paragraphs.filter { !$0.isEmpty }.map(roff)
            }
        }
        for (heading, commands) in commandGroups {
            lines.append(".SH \(roff(heading.uppercased()))")
            items(commands.map { ($0.name, [$0.summary, "See \(title)-\($0.name)(1)."]) })
        }
        if !command.arguments.isEmpty {
            lines.append(".SH ARGUMENTS")
            items(command.arguments.map { ($0.name.uppercased(), [describe($0)]) })
        }
        lines.append(".SH OPTIONS")
        if !sources.isEmpty { lines.append(roff(sources)) }
        for (heading, rows) in optionGroups {
            lines.append(".SS \(roff(heading))")
            items(rows)
        }
        if !command.rules.isEmpty {
            lines.append(".SS Constraints")
            items(command.rules.map { ($0.names.joined(separator: ", "), [$0.sentence]) })
        }
        if !command.examples.isEmpty {
            lines.append(".SH EXAMPLES")
            items(command.examples.map { ($0.line, [$0.meaning]) })
        }
        return lines.joined(separator: "\n") + "\n"
    }
}

/// Escapes text for roff. Text between backticks becomes bold.
private func roff(_ text: String) -> String {
    var isBold = false
    var written = ""
    for letter in text {
        switch letter {
        case "\\": written += "\\e"
        case "-": written += "\\-"
        case "`":
            isBold.toggle()
            written += isBold ? "\\fB" : "\\fR"
        case "\n": written += " "
        default: written.append(letter)
        }
    }
    // At the start of a line, roff would treat these characters as requests.
    return written.hasPrefix(".") || written.hasPrefix("'") ? "\\&" + written : written
}
