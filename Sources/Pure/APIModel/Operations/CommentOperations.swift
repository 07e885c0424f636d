package import World

// Comments on files and folders.
extension API {
    package struct Comment: APIObject {
        package var id = ""
        package var user = ""
        package var userName = ""
        package var text = ""
        package var created = WallTime.zero
        package var edited: WallTime?
        package var replyTo: String?
        package var resolvedBy: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("comment_id", \.id), .required("user_id", \.user),
            .required("user_name", \.userName), .required("text", \.text),
            .required("created_at", \.created),
            .nullable("changed_at", \.edited, "The time of the last edit."),
            .nullable("reply_to", \.replyTo),
            .optional("resolved_by_name", \.resolvedBy, "Set while the comment is resolved."),
        ]
    }

    package struct CommentID: APIObject {
        package var id = ""

        package init() {}
        package static let fields: [Field<Self>] = [.required("comment_id", \.id)]
    }

    package struct ListComments: PagedOperation {
        package typealias Output = ResultPage<Comment>
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/comments",
            "List comments, oldest first, and at most 200 in a page. A link alone isn't enough.",
            access: .readOrLink)

        package var item = ""
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("file_id", \.item)] + Field.embedding(\.paging, Paging.fields)
    }

    package struct AddComment: APIOperation {
        package typealias Output = CommentID
        package static let definition = OperationDefinition(
            .post, "files/{file_id}/comments", "Add a comment. A link alone isn't enough.",
            access: .writeOrLink, status: 201)

        package var item = ""
        package var text = ""
        package var replyTo: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.item),
            .required("text", \.text, "Up to 8192 bytes. `@NAME` notifies a user who has access."),
            .optional("reply_to", \.replyTo, "The id of another comment on the item."),
        ]
    }

    package struct EditComment: APIOperation {
        package typealias Output = CommentID
        package static let definition = OperationDefinition(
            .patch, "files/{file_id}/comments/{comment_id}",
            "Edit your comment, or resolve any comment.", access: .writeOrLink)

        package var item = ""
        package var comment = ""
        package var text: String?
        package var isResolved: Bool?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.item), .path("comment_id", \.comment),
            .optional("text", \.text, "Up to 8192 bytes."),
            .optional("is_resolved", \.isResolved, "Send either this or `text`."),
        ]
    }

    package struct DeleteComment: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "files/{file_id}/comments/{comment_id}", "Delete a comment.",
            access: .writeOrLink)

        package var item = ""
        package var comment = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.item), .path("comment_id", \.comment),
        ]
    }
}
