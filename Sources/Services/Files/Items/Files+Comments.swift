package import Identity
internal import Schema
package import World

/// A comment on a file or folder.
package struct ItemComment: Sendable {
    package let id: UInt64
    package let author: AccountID
    package let text: String
    package let created: WallTime
    /// The time of the last edit, if any.
    package let edited: WallTime?
    package let replyTo: UInt64?
}

// Comments show the names of their authors, so guests can neither read nor write comments.
extension Files {
    /// Lists an item's comments, oldest first.
    package func comments(
        on id: ItemID, _ page: PageRequest = PageRequest(), for caller: Caller
    ) async throws -> ResultPage<ItemComment> {
        guard caller.account != .guest else {
            throw ServiceError(.forbidden, "forbidden", "log in to read the comments")
        }
        let scope = CursorScope("comments", [id], for: caller)
        let question = CommentsQuery(
            item: id.number, after: try await number(of: page.cursor, in: scope),
            countMax: UInt32(clamping: page.limit))
        let answer = try await query(question, in: id.drive, caller)
        let comments = answer.comments.map { found in
            let row = found.comment
            return ItemComment(
                id: found.number, author: AccountID(rawValue: row.user), text: row.text,
                created: WallTime(stored: row.created),
                edited: row.changed.map { WallTime(stored: $0) }, replyTo: row.replyTo)
        }
        return ResultPage(
            elements: comments,
            cursor: try await cursor(atNumber: answer.hasMore ? comments.last?.id : nil, in: scope),
            total: page.cursor == nil && !answer.hasMore ? comments.count : nil)
    }

    /// Returns the new comment's id.
    package func addComment(
        _ text: String, on id: ItemID, replyingTo replyTo: UInt64? = nil, for caller: Caller
    ) async throws -> UInt64 {
        try await put(PutComment(item: id.reference, replyTo: replyTo, text: text), on: id, caller)
    }

    /// Only the author may edit a comment.
    package func editComment(
        _ comment: UInt64, on id: ItemID, text: String, for caller: Caller
    ) async throws {
        _ = try await put(
            PutComment(item: id.reference, comment: comment, text: text), on: id, caller)
    }

    /// The author and the item's owners may delete a comment.
    package func deleteComment(_ comment: UInt64, on id: ItemID, for caller: Caller) async throws {
        _ = try await change(
            .removeComment(RemoveComment(item: id.reference, comment: comment)), in: id.drive,
            caller, request: caller.request)
    }

    private func put(_ put: PutComment, on id: ItemID, _ caller: Caller) async throws -> UInt64 {
        guard put.text.utf8.count <= 8 << 10 else {
            throw ServiceError(
                .invalid, "comment_too_long", "a comment has at most 8192 bytes; shorten it")
        }
        let result = try await change(
            .putComment(put), in: id.drive, caller, request: caller.request)
        guard let number = result.comment else { throw ServiceError.unexpectedAnswer }
        return number
    }
}
