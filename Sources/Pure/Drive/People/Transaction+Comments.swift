internal import KeyValue
internal import Schema

// Comments. Adding one needs the right to comment. Only its author may edit it; the author and
// owners may remove it. Any commenter may resolve it.
extension Transaction {
    func putComment(_ put: PutComment) throws(Failure) -> DriveResult {
        let walk = try commentable(put.item)
        if let number = put.comment {
            var comment = try storedComment(number, on: walk.number)
            if let isResolved = put.isResolved {
                comment.resolvedBy = isResolved ? actor.user : nil
                try self.put(comment, at: keys.comment(walk.number, number))
                return try tell(walk, number)
            }
            guard comment.user == actor.user else {
                throw refusal(.noComment, item: walk.number, value: number)
            }
            if comment.text != put.text { try retain(comment, number, on: walk.number) }
            comment.text = put.text
            comment.changed = time
            replaceFee(comment.fee, with: MetadataFee.comment(put.text))
            comment.fee = MetadataFee.comment(put.text)
            try self.put(comment, at: keys.comment(walk.number, number))
            return try tell(walk, number)
        }
        if let reply = put.replyTo { _ = try storedComment(reply, on: walk.number) }
        try countComments(on: walk, 1)
        let number = takeNumber()
        let comment = CommentRow(
            user: actor.user, created: time, replyTo: put.replyTo, text: put.text,
            fee: MetadataFee.comment(put.text))
        replaceFee(nil, with: comment.fee)
        try self.put(comment, at: keys.comment(walk.number, number))
        try notify(put.recipients, ofComment: number, on: walk)
        return try tell(walk, number)
    }

    /// Notifies the item's owners, and those recipients who can see the item.
    private func notify(
        _ recipients: [CommentRecipient], ofComment number: UInt64, on walk: AncestorWalk
    ) throws(Failure) {
        var notice = NoticeRow(
            kind: .commented, time: time, user: actor.user, item: walk.number,
            name: walk.item.name, comment: number)
        let mentioned = recipients.filter(\.isMentioned).map(\.actor.user)
        if !isOwningAccount, try !isBlocked(actor.user) {
            notice.isMention = mentioned.contains(drive.owner) ? true : nil
            try notify(notice)
        }
        notice.drive = keys.id
        // Users can comment at will, so these notifications use only half of the outbox.
        for recipient in recipients
        where recipient.actor.user != actor.user
            && drive.deliveryCount ?? 0 < limits.deliveryCountMax / 2
        {
            let isReader = try asked(as: recipient.actor) { () throws(Failure) in
                try isOwner ? false : role(on: walk) != nil
            }
            guard isReader else { continue }
            notice.isMention = recipient.isMentioned ? true : nil
            let delivery = DeliveryRow(
                item: 0, principal: .user(recipient.actor.user), notice: notice)
            try send(delivery, to: recipient.drive)
        }
    }

    func remove(_ remove: RemoveComment) throws(Failure) -> DriveResult {
        let walk = try commentable(remove.item)
        let comment = try storedComment(remove.comment, on: walk.number)
        let role = try self.role(on: walk)
        guard comment.user == actor.user || role == .owner else {
            throw refusal(.noComment, item: walk.number, value: remove.comment)
        }
        try removeComment(remove.comment, on: walk.number)
        try countComments(on: walk, -1)
        return try tell(walk, remove.comment)
    }

    func removeComment(_ number: UInt64, on item: UInt64, withItemAt deleted: UInt64? = nil)
        throws(Failure)
    {
        let comment = try storedComment(number, on: item)
        try retain(comment, number, on: item, withItemAt: deleted)
        replaceFee(comment.fee, with: nil)
        try remove(keys.comment(item, number))
    }

    func comments(_ query: CommentsQuery) throws(Failure) -> CommentsAnswer {
        let walk = try visible(query.item)
        let countMax = min(max(1, Int(query.countMax)), limits.commentPageCountMax)
        let prefix = keys.comments(on: walk.number)
        var start: ArraySlice<UInt8>?
        if let after = query.after {
            var bytes: [UInt8] = []
            bytes.append(ordered: after)
            start = bytes[...]
        }
        var answer = CommentsAnswer(hasMore: false)
        try scan(prefix, after: start) { (rest, value) throws(Failure) in
            guard answer.comments.count < countMax else {
                answer.hasMore = true
                return false
            }
            var reader = KeyReader(rest)
            guard let number = reader.ordered() else { throw damaged("a comment", prefix + rest) }
            let row = try decode(CommentRow.self, value, at: prefix + rest)
            answer.comments.append(Comment(number: number, comment: row))
            return true
        }
        return answer
    }

    private func commentable(_ reference: ItemReference) throws(Failure) -> AncestorWalk {
        let walk = try visible(reference)
        try requireInTree(walk)
        try require(.commenter, on: walk)
        guard actor.user != 0 else { throw refusal(.forbidden, item: walk.number) }
        return walk
    }

    /// Updates the comment count in the item's entry. Sync devices aren't notified.
    func countComments(on walk: AncestorWalk, _ change: Int) throws(Failure) {
        var entry = try entry(of: walk)
        let count = Int(entry.commentCount ?? 0) + change
        guard count <= Int(limits.commentCountMax) else {
            throw refusal(
                .tooManyComments, item: walk.number, limit: UInt64(limits.commentCountMax))
        }
        entry.commentCount = count <= 0 ? nil : UInt32(count)
        try putEntry(entry, walk.item)
    }

    private func storedComment(_ number: UInt64, on item: UInt64) throws(Failure) -> CommentRow {
        guard let comment = try row(CommentRow.self, at: keys.comment(item, number)) else {
            throw refusal(.noComment, item: item, value: number)
        }
        return comment
    }

    private func tell(_ walk: AncestorWalk, _ number: UInt64) throws(Failure) -> DriveResult {
        _ = try record(.commented, walk.number, walk.item)
        return DriveResult(item: walk.number, comment: number)
    }
}
