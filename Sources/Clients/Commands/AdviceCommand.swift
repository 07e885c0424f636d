internal import APIModel
internal import Client
internal import CommandLine

/// `cairn file analyze`: shows what could be deleted to free quota.
enum AdviceCommand {
    private static let limit = Key(
        "limit", .integer(1...100), default: 10, help: "The maximum length of each list.",
        reach: .flag)

    static let command = Command(
        "analyze", summary: "Show duplicates, large files, old versions and trash.",
        discussion: "Each comes with the quota that deleting it would free. This command deletes "
            + "nothing. A deleted file frees its quota when it leaves the trash.",
        examples: [Example("cairn file analyze --limit 50", "Lists more files.")],
        sections: [HelpSection("Options", [limit]), FileCommands.connection],
        action: CommandAction { try run($0) })

    private static func run(_ settings: Settings) throws {
        let request = API.GetStorageAdvice { $0.limit = settings[limit] }
        let advice = try FileCommands.client(settings).call(request)
        settings.say(text(of: advice), advice.json)
        guard !advice.omissions.isEmpty, !settings[Terminal.json] else { return }
        Terminal.say("The drive is too large to examine completely, so more could be freed.\n")
    }

    private static func text(of advice: API.StorageAdvice) -> String {
        var duplicates = Table(["frees", "duplicate", "same as"])
        for set in advice.duplicates {
            let original = set.files.first?.item.path ?? ""
            for file in set.files.dropFirst() {
                duplicates.add([shortByteCount(file.freed), file.item.path ?? "", original])
            }
            guard set.count > set.files.count else { continue }
            let rest = set.files.dropFirst().reduce(set.freed) { $0 - min($0, max(0, $1.freed)) }
            duplicates.add([shortByteCount(rest), "\(set.count - set.files.count) more", original])
        }
        var versions = Table(["frees", "versions", "path"])
        for old in advice.oldVersions {
            versions.add([shortByteCount(old.freed), "\(old.count)", old.item.path ?? ""])
        }
        var large = Table(["frees", "size", "path"])
        for file in advice.largeFiles {
            large.add([
                shortByteCount(file.freed), shortByteCount(file.item.size ?? 0),
                file.item.path ?? "",
            ])
        }
        func section(_ title: String, _ total: API.AdviceTotal, _ noun: String, _ body: String)
            -> String
        {
            guard total.count > 0 else { return "\(title): none" }
            let count = "\(total.count) \(noun)\(total.count == 1 ? "" : "s")"
            return "\(title): \(shortByteCount(total.freed)) in \(count)" + body
        }
        let totals = advice.totals
        return [
            section("Trash", totals.trash, "file", "; `cairn trash empty` deletes it"),
            section("Duplicates", totals.duplicates, "file", "\n" + duplicates.text),
            section("Old versions", totals.oldVersions, "version", "\n" + versions.text),
            "Largest files:" + (advice.largeFiles.isEmpty ? " none" : "\n" + large.text),
        ].joined(separator: "\n\n")
    }
}
