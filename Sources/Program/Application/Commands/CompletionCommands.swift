internal import CommandLine

/// The commands that print shell completion scripts.
enum CompletionCommands {
    static let command = Command<Subcommand>(
        group: "completion", summary: "Generate shell completion scripts.",
        discussion: "For bash: source <(cairn completion bash). For zsh: source <(cairn completion "
            + "zsh). For fish: cairn completion fish | source.",
        commands: [
            Command(
                "bash", summary: "Print the script for bash.",
                examples: ["cairn completion bash"], action: .completion(.bash)),
            Command(
                "zsh", summary: "Print the script for zsh.",
                examples: ["cairn completion zsh"], action: .completion(.zsh)),
            Command(
                "fish", summary: "Print the script for fish.",
                examples: ["cairn completion fish"], action: .completion(.fish)),
        ])
}
