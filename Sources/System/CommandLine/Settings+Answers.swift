package import JSON

extension Terminal {
    /// The `--json` flag of every command whose output programs may read.
    package static let json = Key(
        "json", .boolean, default: false, help: "For programs: JSON on standard output.",
        reach: .flag)
}

extension Settings {
    /// Answers with `text`, or with `json` if `--json` is given.
    package func say(_ text: String, _ json: JSONValue) {
        let text = self[Terminal.json] ? json.text : text
        if !text.isEmpty { Terminal.put(text + "\n") }
    }
}
