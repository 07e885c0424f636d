internal import APIModel
internal import Files
internal import HTTP
internal import Identity

// Handlers for comments.
extension RESTService {
    static let commentRoutes = [
        Route(listComments), Route(addComment), Route(editComment), Route(deleteComment),
    ]

    private func listComments(_ input: API.ListComments, _ call: APICall) async throws
        -> API.ResultPage<API.Comment>
    {
        let page = try await files.comments(
            on: call.item(input.item), PageRequest(input.paging), for: call.caller)
        return await API.ResultPage(page) { comment in
            let name = await directory.name(of: comment.author)
            var resolver: String?
            if let user = comment.resolvedBy { resolver = await directory.name(of: user) }
            return API.Comment {
                $0.id = "\(comment.id)"
                $0.user = "\(comment.author)"
                $0.userName = name
                $0.text = comment.text
                $0.created = comment.created
                $0.edited = comment.edited
                $0.replyTo = comment.replyTo?.description
                $0.resolvedBy = resolver
            }
        }
    }

    private func addComment(_ input: API.AddComment, _ call: APICall) async throws -> API.CommentID
    {
        let id = try await files.addComment(
            input.text, on: call.item(input.item), replyingTo: input.replyTo.map(Self.comment),
            for: call.caller)
        return API.CommentID { $0.id = "\(id)" }
    }

    private func editComment(_ input: API.EditComment, _ call: APICall) async throws
        -> API.CommentID
    {
        let id = try Self.comment(input.comment)
        let item = try call.item(input.item)
        switch (input.text, input.isResolved) {
        case (let text?, nil):
            try await files.editComment(id, on: item, text: text, for: call.caller)
        case (nil, let isResolved?):
            try await files.resolveComment(id, on: item, isResolved: isResolved, for: call.caller)
        default: throw ServiceError(.invalid, "bad_field", "send either `text` or `is_resolved`")
        }
        return API.CommentID { $0.id = "\(id)" }
    }

    private func deleteComment(_ input: API.DeleteComment, _ call: APICall) async throws {
        try await files.deleteComment(
            Self.comment(input.comment), on: call.item(input.item), for: call.caller)
    }

    private static func comment(_ id: String) throws -> UInt64 {
        guard let number = UInt64(id) else {
            throw HTTPError(status: 404, code: "no_comment", message: "\(id) is not a comment id")
        }
        return number
    }
}
