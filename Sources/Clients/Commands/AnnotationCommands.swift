internal import APIModel
internal import Client
internal import CommandLine
internal import World

/// Commands for stars, tags and comments.
struct AnnotationCommands {
    private static let addedTags = Key(
        optional: "add", .list(of: .string), help: "The tags to add.", reach: .flag)
    private static let removedTags = Key(
        optional: "remove", .list(of: .string), help: "The tags to remove.", reach: .flag)
    private static let suggests = Key(
        flag: "suggest", help: "Show the tags of similar files that this file lacks.")
    private static let message = Key(
        optional: "message", .string, help: "Add a comment with this text.", reach: .flag)
    private static let replyTo = Key(
        optional: "reply-to", .string, help: "The ID of the comment that --message answers.",
        reach: .flag)
    private static let deletedComment = Key(
        optional: "delete", .string, help: "Delete the comment with this ID.", reach: .flag)

    static let commands: [Command<CommandAction>] = [
        Command(
            "star", summary: "Add files and folders to your starred items.",
            examples: ["cairn file star plan.txt"],
            arguments: [FileCommands.paths], sections: [FileCommands.connection],
            action: CommandAction { try AnnotationCommands($0).setStars(true) }),
        Command(
            "unstar", summary: "Remove files and folders from your starred items.",
            examples: ["cairn file unstar plan.txt"],
            arguments: [FileCommands.paths], sections: [FileCommands.connection],
            action: CommandAction { try AnnotationCommands($0).setStars(false) }),
        Command(
            "tag", summary: "Show or change the tags of a file or folder.",
            examples: [
                Example(
                    "cairn file tag plan.txt --add final,2027 --remove draft",
                    "Prints the new tags."),
                Example("cairn file tag plan.txt --suggest", "Prints the tags of similar files."),
            ], arguments: [FileCommands.one],
            sections: [
                HelpSection("Options", [addedTags, removedTags, suggests]), FileCommands.connection,
            ],
            action: CommandAction { try AnnotationCommands($0).tag() }),
        Command(
            "comment", summary: "List, add or delete the comments on a file or folder.",
            examples: [
                Example("cairn file comment plan.txt", "Lists the comments, oldest first."),
                Example("cairn file comment plan.txt --message 'Looks good.'", "Adds a comment."),
            ], arguments: [FileCommands.one],
            sections: [
                HelpSection("Options", [message, replyTo, deletedComment]), FileCommands.connection,
            ],
            action: CommandAction { try AnnotationCommands($0).comment() }),
    ]

    private let settings: Settings
    private let client: APIClient

    private init(_ settings: Settings) throws {
        self.settings = settings
        client = try FileCommands.client(settings)
    }

    private func setStars(_ isStarred: Bool) throws {
        var operands = PathArgumentRunner(settings)
        for path in settings[FileCommands.paths] {
            try operands.attempt("\(isStarred ? "star" : "unstar") \"\(path)\"") {
                let id = try client.item(at: path).id
                let update = API.UpdateItem { ($0.id, $0.isStarred) = (id, isStarred) }
                settings.say("", try client.call(update).json)
            }
        }
        operands.finish()
    }

    private func tag() throws {
        let path = settings[FileCommands.one]
        let (added, removed) = (settings[Self.addedTags] ?? [], settings[Self.removedTags] ?? [])
        let item = try FileCommandError.cannot("tag \"\(path)\"") {
            let item = try client.item(at: path).metadata
            guard !added.isEmpty || !removed.isEmpty else { return item }
            // Tags that differ only in case are the same tag.
            let replaced = Set((added + removed).map { $0.lowercased() })
            let kept = (item.tags ?? []).filter { !replaced.contains($0.lowercased()) }
            return try client.call(API.UpdateItem { ($0.id, $0.tags) = (item.id, kept + added) })
        }
        var tags = item.tags ?? []
        if settings[Self.suggests] {
            let suggested = try client.call(API.SuggestTags { $0.id = item.id })
            tags = suggested.tags
            if let reason = suggested.reason { Terminal.say(Terminal.escaped(reason) + "\n") }
        }
        settings.say(tags.map { Terminal.escaped($0) }.joined(separator: "\n"), tags.json)
    }

    private func comment() throws {
        let path = settings[FileCommands.one]
        let (text, deleted) = (settings[Self.message], settings[Self.deletedComment])
        guard text == nil || deleted == nil, text != nil || settings[Self.replyTo] == nil else {
            throw UsageError(
                description: "use either --message, with or without --reply-to, or --delete")
        }
        try FileCommandError.cannot("access the comments on \"\(path)\"") {
            let id = try client.item(at: path).id
            if let text {
                let add = API.AddComment {
                    ($0.item, $0.text, $0.replyTo) = (id, text, settings[Self.replyTo])
                }
                settings.say("", try client.call(add).json)
            } else if let deleted {
                try client.call(API.DeleteComment { ($0.item, $0.comment) = (id, deleted) })
                settings.sayDone()
            } else {
                show(try client.list(API.ListComments { $0.item = id }))
            }
        }
    }

    private func show(_ comments: [API.Comment]) {
        var table = Table(["id", "time", "author", "text"])
        for comment in comments {
            table.add([
                comment.id, secondsText(comment.created.preciseText), comment.userName,
                (comment.replyTo.map { "(reply to \($0)) " } ?? "") + comment.text,
            ])
        }
        settings.say(comments.isEmpty ? "" : table.text, comments.json)
    }
}
