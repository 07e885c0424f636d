internal import APIModel
internal import Client
internal import CommandLine
internal import JSON
internal import World

/// `cairn account upload list`: lists and cancels unfinished uploads.
enum UploadsCommand {
    private static let id = Key(required: "id", .string, help: "An upload's ID, or `all`.")

    static let command = Command<CommandAction>(
        group: "upload", summary: "List or cancel the unfinished uploads to your drive.",
        discussion: "An interrupted `cairn put` resumes its upload. Until then, the upload holds "
            + "quota for the bytes that have arrived. It expires after a day without progress.",
        commands: [
            Command(
                "list", summary: "List the unfinished uploads.",
                examples: ["cairn account upload list"], sections: [FileCommands.connection],
                action: CommandAction {
                    list(try FileCommands.client($0).list(API.ListUploads()), $0)
                }),
            Command(
                "cancel", summary: "Cancel an upload, and free its quota.",
                examples: ["cairn account upload cancel all"], arguments: [id],
                sections: [FileCommands.connection], action: CommandAction { try cancel($0) }),
        ])

    private static func cancel(_ settings: Settings) throws {
        let (client, id) = (try FileCommands.client(settings), settings[id])
        var count = 0
        for upload in id == "all" ? try client.list(API.ListUploads()).map(\.id) : [id] {
            do {
                try client.call(API.CancelUpload { $0.upload = upload })
                count += 1
            } catch let refusal as APIClient.Refused where id == "all" && refusal.status == 404 {
                // The upload has ended since it was listed.
            }
        }
        settings.say(
            "Cancelled \(count) \(count == 1 ? "upload" : "uploads").",
            object([("cancelled", number(count))]))
    }

    private static func list(_ uploads: [API.Upload], _ settings: Settings) {
        var table = Table(["id", "name", "by", "size", "received", "reserved", "expires"])
        for upload in uploads {
            table.add([
                upload.id, upload.name ?? "", upload.userName ?? "",
                upload.size.map { shortByteCount($0) } ?? "", shortByteCount(upload.received),
                shortByteCount(upload.reserved), upload.expires.text,
            ])
        }
        settings.say(
            uploads.isEmpty ? "No unfinished uploads." : table.text,
            object([("items", uploads.json.content)]))
    }
}
