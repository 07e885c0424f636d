/// A command or a group of subcommands, with its arguments and flags. `Action` is the program's own
/// type for the work to do. This module never runs it.
package struct Command<Action: Sendable>: Sendable {
    package enum Body: Sendable {
        case action(Action)
        case group
    }

    package let name: String
    /// The command's one-line summary, shown in its parent's list of subcommands.
    package let summary: String
    /// The long description, shown below the summary in the command's own help.
    package let discussion: String
    package let examples: [Example]
    /// The positional arguments, in order. An argument of list type takes all words that the others
    /// don't need.
    package let arguments: [KeyDeclaration]
    package let sections: [HelpSection]
    package let rules: [KeyConstraint]
    /// The option in `sections` whose value is the path of a JSON configuration file for the other
    /// options.
    package let file: Key<String?>?
    package let body: Body
    /// The subcommands. If the command also has an action, that runs unless the first word names
    /// a subcommand.
    package let commands: [Command]
    /// What the command destroys, as in "permanently deletes the backup". In a terminal, such a
    /// command asks first, unless it gets `--yes` or `--dry-run`.
    let consequence: String?
    /// The heading under which the parent's help lists this command. Nil hides the command.
    package private(set) var heading: String? = "Commands"

    package init(
        _ name: String, summary: String, discussion: String = "", examples: [Example] = [],
        arguments: [any AnyKey] = [], sections: [HelpSection] = [], rules: [KeyConstraint] = [],
        file: Key<String?>? = nil, commands: [Command] = [],
        asksBecauseIt consequence: String? = nil,
        action: Action
    ) {
        self.name = name
        self.summary = summary
        self.discussion = discussion
        self.examples = examples
        self.arguments = arguments.map(\.declaration)
        self.consequence = consequence
        self.sections = consequence == nil ? sections : sections.adding(Terminal.yes)
        self.rules = rules
        self.file = file
        self.commands = commands
        body = .action(action)
        precondition(
            self.arguments.count(where: \.isList) <= 1, "only one argument takes several words")
        precondition(
            file.map { file in keys.contains { $0.name == file.declaration.name } } ?? true,
            "the key of the file is a key of the command")
        let letters = keys.map(\.short).joined()
        precondition(Set(letters).count == letters.count, "each short flag has one meaning")
    }

    package init(
        group name: String, summary: String, discussion: String = "", commands: [Command]
    ) {
        self.name = name
        self.summary = summary
        self.discussion = discussion
        examples = []
        arguments = []
        sections = []
        rules = []
        file = nil
        consequence = nil
        self.commands = commands
        body = .group
    }

    /// The same command with its actions converted to another type.
    package func map<Other: Sendable>(_ transform: (Action) -> Other) -> Command<Other> {
        let commands = commands.map { $0.map(transform) }
        var mapped =
            switch body {
            case .action(let action):
                Command<Other>(
                    name, summary: summary, discussion: discussion, examples: examples,
                    arguments: arguments, sections: sections, rules: rules, file: file,
                    commands: commands, asksBecauseIt: consequence, action: transform(action))
            case .group:
                Command<Other>(
                    group: name, summary: summary, discussion: discussion,
                    commands: commands)
            }
        mapped.heading = heading
        return mapped
    }

    /// The same command, listed under `heading` in its parent's help, or not at all.
    package func listed(under heading: String?) -> Command {
        var command = self
        command.heading = heading
        return command
    }

    package var keys: [KeyDeclaration] { sections.flatMap(\.keys) }
}

/// Options that belong together, under a title of their own in the help.
package struct HelpSection: Sendable {
    package let title: String
    package let keys: [KeyDeclaration]
    /// The keys that the help shows.
    let listedKeys: [KeyDeclaration]

    /// `unlisted` keys work too, but the help of a parent command describes them.
    package init(_ title: String, _ keys: [any AnyKey], unlisted: [KeyDeclaration] = []) {
        self.title = title
        listedKeys = keys.map(\.declaration)
        self.keys = listedKeys + unlisted
    }
}

extension [HelpSection] {
    /// Adds a key to the section "Options", unless some section has it.
    fileprivate func adding(_ key: some AnyKey) -> Self {
        guard !flatMap(\.keys).contains(where: { $0.name == key.declaration.name }) else {
            return self
        }
        let options: [any AnyKey] = first { $0.title == "Options" }?.keys ?? []
        return [HelpSection("Options", options + [key])] + filter { $0.title != "Options" }
    }
}

/// A command line for the help. One that explains itself is written as a string.
package struct Example: Sendable, ExpressibleByStringLiteral {
    package let line: String
    package let meaning: String

    package init(_ line: String, _ meaning: String) {
        self.line = line
        self.meaning = meaning
    }

    package init(stringLiteral line: String) { self.init(line, "") }
}
