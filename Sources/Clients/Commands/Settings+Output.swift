internal import APIModel
internal import CommandLine
internal import JSON

// The output that several commands share.
extension Settings {
    /// Reports the success of a command that has no result.
    func sayDone(_ text: String = "") { say(text, object([("done", .boolean(true))])) }

    /// Prints up to `limit` elements of a list. The caller fetches one element beyond the limit,
    /// which tells whether there are more. `name` is the list's name in the JSON output.
    func sayList<Element: APIValue>(
        _ elements: [Element], limit: Int, as name: String = "items",
        advice: String = "raise --limit", text: ([Element]) throws -> String
    ) rethrows {
        let (shown, hasMore) = (Array(elements.prefix(limit)), elements.count > limit)
        say(try text(shown), object([(name, shown.json.content), ("has_more", .boolean(hasMore))]))
        if hasMore, !self[Terminal.json] {
            Terminal.say("There are more than \(limit) results; \(advice).\n")
        }
    }
}
