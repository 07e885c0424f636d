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
    package let resolvedBy: AccountID?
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
                edited: row.changed.map { WallTime(stored: $0) }, replyTo: row.replyTo,
                resolvedBy: row.resolvedBy.map { AccountID(rawValue: $0) })
        }
        return ResultPage(
            elements: comments,
            cursor: try await cursor(atNumber: answer.hasMore ? comments.last?.id : nil, in: scope),
            total: page.cursor == nil && !answer.hasMore ? comments.count : nil)
    }

    /// Notifies the item's owners, the other authors in the thread, and the users whom the text
    /// mentions as `@NAME`. Returns the new comment's id.
    package func addComment(
        _ text: String, on id: ItemID, replyingTo replyTo: UInt64? = nil, for caller: Caller
    ) async throws -> UInt64 {
        let comment = PutComment(item: id.reference, replyTo: replyTo, text: text)
        return try await put(comment, on: id, caller)
    }

    private func recipients(of comment: PutComment, on id: ItemID, _ caller: Caller) async throws
        -> [CommentRecipient]
    {
        var recipients: [CommentRecipient] = []
        var users = Self.mentions(in: comment.text).map { AccountQuery(name: $0) }
        if let replyTo = comment.replyTo {
            users += try await authors(inThreadOf: replyTo, on: id, caller)
                .map { AccountQuery(account: $0) }
        }
        for user in users.prefix(Self.recipientCountMax) {
            guard let found = try await authenticator.account(user),
                found.account.row.status == .active, found.account.row.team == nil,
                !recipients.contains(where: { $0.drive == found.drive })
            else { continue }
            let actor = Schema.Actor(
                user: found.account.account,
                groups: found.groups.map { ActorGroup(group: $0.group) }, domain: found.domain)
            recipients.append(
                CommentRecipient(actor: actor, drive: found.drive, isMentioned: user.name != nil))
        }
        return recipients
    }

    private static let recipientCountMax = 25

    /// The names after each `@` that begins a word. A full stop at the end isn't part of a name.
    private static func mentions(in text: String) -> [String] {
        let at = UInt8(ascii: "@")
        let words = text.utf8.split { byte in
            (byte | 0x20) &- 0x61 >= 26 && byte &- 0x30 >= 10 && !"@.-_".utf8.contains(byte)
        }
        var names: [String] = []
        for word in words where word.first == at && names.count < recipientCountMax {
            var name = String(decoding: word.dropFirst().prefix(64), as: UTF8.self).lowercased()
            while name.last == "." { name.removeLast() }
            if !name.isEmpty, !names.contains(name) { names.append(name) }
        }
        return names
    }

    /// The authors of the comment that a thread begins with, and of all replies, latest first.
    private func authors(inThreadOf comment: UInt64, on id: ItemID, _ caller: Caller) async throws
        -> [UInt64]
    {
        var threads: [UInt64: UInt64] = [:]
        var authors: [(thread: UInt64, user: UInt64)] = []
        var question = CommentsQuery(item: id.number, countMax: .max)
        repeat {
            let page = try await query(question, in: id.drive, caller)
            for found in page.comments {
                let thread = found.comment.replyTo.map { threads[$0] ?? $0 } ?? found.number
                threads[found.number] = thread
                authors.append((thread, found.comment.user))
            }
            question.after = page.hasMore ? page.comments.last?.number : nil
        } while question.after != nil
        var seen = Set([caller.account.rawValue])
        return authors.reversed().filter {
            $0.thread == threads[comment] && seen.insert($0.user).inserted
        }.map(\.user)
    }

    /// Any commenter may resolve a comment, or reopen it.
    package func resolveComment(
        _ comment: UInt64, on id: ItemID, isResolved: Bool, for caller: Caller
    ) async throws {
        let resolve = PutComment(
            item: id.reference, comment: comment, text: "", isResolved: isResolved)
        _ = try await put(resolve, on: id, caller)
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
        let answer = try await change(in: id.drive, caller, request: caller.request) {
            var put = put
            if put.comment == nil { put.recipients = try await recipients(of: put, on: id, caller) }
            return [DriveOperation(action: .putComment(put))]
        }
        guard let number = answer.results.first?.comment else {
            throw ServiceError.unexpectedAnswer
        }
        return number
    }
}
