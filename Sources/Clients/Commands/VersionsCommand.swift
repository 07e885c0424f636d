internal import APIModel
internal import Client
internal import CommandLine
internal import JSON
internal import World

/// `cairn versions`: the command for a file's version history.
enum VersionsCommand {
    private static let restore = version("restore", "Restore this version as the current one.")
    private static let keep = version("keep", "Keep this version forever.")
    private static let unkeep = version("unkeep", "Let this version expire again.")
    private static let delete = version("delete", "Delete this version permanently.")

    private static func version(_ name: String, _ help: String) -> Key<Int?> {
        let number = Kind<Int>(
            "VERSION", noun: "a version's number",
            parse: { text throws(Refusal) in
                guard let number = Int(text), number > 0 else {
                    throw Refusal("must be a version's number")
                }
                return number
            }, write: { $0.json })
        return Key(optional: name, number, help: help, reach: .flag)
    }

    static let command = Command(
        "versions", summary: "List, restore, keep or delete the versions of a file.",
        discussion: "The column `quota` shows the bytes that earlier versions don't hold already. "
            + "Only an owner may delete a version, or let a kept one expire.",
        examples: [Example("cairn versions plan.txt --keep 3", "Version 3 never expires.")],
        arguments: [FileCommands.remoteOrLocal],
        sections: [
            HelpSection("Options", [restore, keep, unkeep, delete, Terminal.yes]),
            FileCommands.connection,
        ], action: CommandAction(withLocalPaths: { try run($0, $1) }))

    private static func run(_ settings: Settings, _ findLocal: LocalItemFinder) throws {
        guard [restore, keep, unkeep, delete].count(where: { settings[$0] != nil }) <= 1 else {
            throw FileCommandError("use only one of --restore, --keep, --unkeep and --delete")
        }
        let client = try FileCommands.client(settings)
        let path = settings[FileCommands.remoteOrLocal]
        try FileCommandError.cannot("access the versions of \"\(path)\"") {
            let file = try FileCommands.item(settings, client, findLocal).id
            if let number = settings[restore] {
                let request = API.RestoreVersion { ($0.file, $0.version) = (file, "\(number)") }
                return settings.say("", try client.call(request).json)
            }
            if let number = settings[keep] ?? settings[unkeep] {
                try client.call(
                    API.UpdateVersion {
                        ($0.file, $0.version) = (file, "\(number)")
                        $0.isKept = settings[keep] != nil
                    })
            } else if let number = settings[delete] {
                let versions = try client.versions(ofFile: file)
                guard !versions.contains(where: { $0.id == "\(number)" && $0.isKept }) else {
                    throw FileCommandError(
                        "version \(number) is kept forever; release it first with --unkeep \(number)"
                    )
                }
                try settings.confirmOnTerminal("permanently deletes version \(number)")
                try client.call(API.DeleteVersion { ($0.file, $0.version) = (file, "\(number)") })
            } else {
                return list(try client.versions(ofFile: file), settings)
            }
            settings.sayDone()
        }
    }

    private static func list(_ versions: [API.Version], _ settings: Settings) {
        let hasScans = versions.contains { $0.scan != nil }
        var table = Table(
            ["version", "size", "quota", "modified", "kept"] + (hasScans ? ["scan"] : []))
        for version in versions {
            table.add(
                [
                    version.id, shortByteCount(version.size), shortByteCount(version.quotaUsed),
                    secondsText(version.saved.preciseText), version.isKept ? "forever" : "",
                ] + (hasScans ? [version.scan?.text ?? ""] : []))
        }
        settings.say(table.text, object([("versions", array(versions.map(\.json)))]))
    }
}

extension API.ScanState {
    var text: String { self == .notScanned ? "not scanned" : rawValue }
}
