internal import APIModel
internal import Client
internal import CommandLine
internal import JSON
internal import World

/// `cairn uploads`: lists and cancels unfinished uploads.
enum UploadsCommand {
    private static let cancel = Key(
        optional: "cancel", .string, help: "Cancel the upload with this ID, or `all` of them.",
        reach: .flag)

    static let command = Command(
        "uploads", summary: "List or cancel the unfinished uploads to your drive.",
        discussion: "An interrupted `cairn put` resumes its upload. Until then, the upload holds "
            + "quota for the bytes that have arrived. It expires after a day without progress.",
        examples: [Example("cairn uploads --cancel all", "Frees all reserved space.")],
        sections: [HelpSection("Options", [cancel]), FileCommands.connection],
        action: CommandAction { try run($0) })

    private static func run(_ settings: Settings) throws {
        let client = try FileCommands.client(settings)
        guard let id = settings[cancel] else {
            return list(try client.list(API.ListUploads()), settings)
        }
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
