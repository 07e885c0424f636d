internal import Drive
internal import Files
internal import HTTP
internal import JSON
internal import Schema

// Comments on files and folders.
extension API {
    func listComments(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        let query = CommentsQuery(item: id.number, after: try call.count("cursor"), countMax: 200)
        guard
            case .comments(let page) = try await files.ask(
                .comments(query), in: id.drive, call.person)
        else { throw DriveError(code: .malformed) }
        var items: [JSONValue] = []
        for comment in page.comments {
            let row = comment.comment
            items.append(
                object([
                    ("comment_id", .string("\(comment.number)")),
                    ("user_id", .string("\(row.user)")),
                    ("user_name", .string(await directory.name(of: row.user))),
                    ("text", .string(row.text)), ("created_at", .string(time(row.created))),
                    ("changed_at", row.changed.map { .string(time($0)) } ?? .null),
                    ("reply_to", row.replyTo.map { .string("\($0)") } ?? .null),
                ]))
        }
        let cursor = page.hasMore ? page.comments.last.map { "\($0.number)" } : nil
        return .page(items, cursor: cursor)
    }

    func putComment(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        let fields = try await call.body()
        let known = call.names.count > 3 ? try comment(call) : nil
        let put = PutComment(
            item: ItemReference(number: id.number), comment: known,
            replyTo: try fields.text("reply_to").flatMap { UInt64($0) },
            text: try fields.required("text"))
        let result = try await files.change(
            .putComment(put), in: id.drive, call.person, request: call.requestID)
        return .json(
            object([("comment_id", .string("\(result.comment ?? known ?? 0)"))]),
            status: known == nil ? 201 : 200)
    }

    func removeComment(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        let remove = RemoveComment(
            item: ItemReference(number: id.number), comment: try comment(call))
        _ = try await files.change(
            .removeComment(remove), in: id.drive, call.person, request: call.requestID)
        return .noContent
    }

    private func comment(_ call: APICall) throws -> UInt64 {
        guard let number = UInt64(call.names[3]) else { throw DriveError(code: .noComment) }
        return number
    }
}
