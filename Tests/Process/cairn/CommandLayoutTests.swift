import CommandLine
import Foundation  // Regular expressions.
import Testing

@testable import Application

/// The rules that make the command line guessable. CONTRIBUTING.md explains the verbs.
@Suite struct CommandLayoutTests {
    /// The verbs that any noun may have.
    private static let verbs = words(
        "list show status create delete add remove set reset enable disable revoke cancel "
            + "export restore test verify run release")

    /// The verbs for what only one noun can do.
    private static let ownVerbs = [
        "account": "change-password",
        "admin": "watch doctor check",
        "admin backup": "unfence",
        "admin chunk": "locate",
        "admin clock": "confirm",
        "admin cold": "set-credentials",
        "admin job": "retry",
        "admin key": "renew",
        "admin node": "drain undrain replace forget",
        "admin placement": "simulate",
        "admin quarantine": "rescan",
        "admin quorum": "recover",
        "admin raft": "balance transfer-leader prefer-zone skip-entry",
        "admin search": "rebuild",
        "admin shard": "split move cancel-move place top",
        "admin sso": "link unlink adopt",
        "admin standby": "follow promote",
        "admin storage": "drain reweight repair scrub",
        "admin upgrade": "finish rollback",
        "admin usage": "forecast",
        "admin user": "reset-password contain erase purge recover",
        "completion": "bash fish zsh",
        "file": "star unstar tag comment size analyze unlock warm",
        "mount": "keep",
        "mount service": "install",
        "sync": "pause resume exclude include conflicts revert forget confirm rejoin",
        "sync service": "install",
        "team": "appoint shares policy empty-trash",
        "trash": "empty",
        "vault": "lock unlock forget change-passphrase",
    ].mapValues(words)

    private static func words(_ text: String) -> Set<String> {
        Set(text.split(separator: " ").map(String.init))
    }

    /// The commands that the help lists and that do something, each with the words before it.
    private static func commands(
        below parent: Command<Subcommand> = program.root, _ noun: String = ""
    )
        -> [(noun: String, command: Command<Subcommand>)]
    {
        parent.commands.filter { $0.heading != nil }.flatMap { command in
            let below = commands(
                below: command, noun.isEmpty ? command.name : "\(noun) \(command.name)")
            if case .group = command.body { return below }
            return [(noun, command)] + below
        }
    }

    private func interpret(_ arguments: [String]) -> Invocation<Subcommand> {
        program.interpret(
            Environment(arguments: arguments, variables: [:], width: 100) { _, _ in
                Array(#"{"data":"/var/lib/cairn/data"}"#.utf8)
            })
    }

    @Test func `the help fits on one screen`() {
        guard case .answer(let help) = interpret(["--help"]) else {
            Issue.record("there is no help")
            return
        }
        #expect(help.count(where: \.isNewline) <= 40, "\(help)")
    }

    @Test func `each verb is from the table, and each verb of the table is used`() {
        var unused = Self.ownVerbs
        for (noun, command) in Self.commands() where !noun.isEmpty {
            let isOwn = unused[noun]?.remove(command.name) != nil
            #expect(isOwn != Self.verbs.contains(command.name), "cairn \(noun) \(command.name)")
        }
        #expect(unused.filter { !$0.value.isEmpty } == [:])
    }

    @Test func `what destroys takes --yes, and what reports takes --json`() {
        let destroying = Self.words("delete empty empty-trash erase purge")
        for (noun, command) in Self.commands() {
            let (flags, name) = (command.keys.map(\.name), "cairn \(noun) \(command.name)")
            if destroying.contains(command.name) { #expect(flags.contains("yes"), "\(name)") }
            if ["list", "show", "status"].contains(command.name) {
                #expect(flags.contains("json"), "\(name)")
            }
        }
    }

    @Test func `each command has an example, and accepts its examples`() {
        for (noun, command) in Self.commands() {
            #expect(!command.examples.isEmpty, "cairn \(noun) \(command.name)")
            for line in command.examples.map(\.line) {
                let call = line.firstMatch(of: /cairn ((?:'[^']*'|"[^"]*"|[^|>)'"])*)/)?.1 ?? ""
                let words = call.matches(of: /'([^']*)'|"([^"]*)"|(\S+)/).map {
                    String($0.1 ?? $0.2 ?? $0.0)
                }
                if case .refusal(let error) = interpret(words) { Issue.record("\(line): \(error)") }
            }
        }
    }

    @Test(arguments: [
        ("whoami", "cairn account show"), ("admin member", "cairn admin node"),
        ("admin user add", "cairn admin user create"), ("admin drain", "cairn admin node drain"),
    ])
    func `a word from another program leads to the command`(typed: String, meant: String) {
        guard case .refusal(let error) = interpret(typed.split(separator: " ").map(String.init))
        else {
            Issue.record("\(typed) is a command")
            return
        }
        #expect(error.contains("did you mean `\(meant)`?"))
    }
}
