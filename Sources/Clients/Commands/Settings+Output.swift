internal import APIModel
internal import CommandLine
internal import JSON

// The output that several commands share.
extension Settings {
    /// Reports the success of a command that has no result.
    func sayDone(_ text: String = "") { say(text, object([("done", .boolean(true))])) }

    /// Prints up to `limit` elements of a list. The caller fetches one element beyond the limit,
    /// which tells whether there are more.
    func sayList<Element: APIValue>(
        _ elements: [Element], limit: Int, text: ([Element]) -> String
    ) {
        let (shown, hasMore) = (Array(elements.prefix(limit)), elements.count > limit)
        say(text(shown), object([("items", shown.json.content), ("has_more", .boolean(hasMore))]))
        if hasMore, !self[Terminal.json] {
            Terminal.say("There are more than \(limit) results; raise --limit.\n")
        }
    }
}
