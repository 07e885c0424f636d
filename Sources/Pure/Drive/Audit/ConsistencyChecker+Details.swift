internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks that each tag and star is stored in both directions (by item, and by tag or user),
    /// and that its item exists.
    func auditDetails() throws(Failure) {
        var tagCount = 0
        try forEach(.details) { (key, value, fullKey) throws(Failure) in
            let details = try rows.decode(DetailsRow.self, value, at: fullKey)
            guard let item = key.ordered(), let row = try rows.item(item) else {
                return report("details of nothing: \(fullKey)")
            }
            if try rows.entry(of: item, row).hasDetails != true {
                report("\(item) hides its details")
            }
            tagCount += details.tags.count
            for tag in details.tags where try rows.bytes(at: rows.keys.tagged(tag, item)) == nil {
                report("\(item) is not found by its tag '\(tag)'")
            }
        }
        try forEach(.tagged) { (_, _, _) throws(Failure) in tagCount -= 1 }
        if tagCount != 0 { report("\(-tagCount) tag rows too many") }

        try forEach(.starred) { (key, _, fullKey) throws(Failure) in
            guard let item = key.ordered(), let user = key.fixed(), let row = try rows.item(item),
                try rows.bytes(at: rows.keys.star(item, of: user)) != nil
            else { return report("a star without its other side: \(fullKey)") }
            if try rows.entry(of: item, row).hasStars != true { report("\(item) hides its stars") }
        }
        try forEach(.stars) { (key, _, fullKey) throws(Failure) in
            guard let user = key.fixed(), let item = key.ordered(),
                try rows.bytes(at: rows.keys.starred(item, by: user)) != nil
            else { return report("a star without its other side: \(fullKey)") }
        }
    }

    /// Checks that the search index has exactly one row for each word of an item's name, and that
    /// comments belong to existing items.
    func auditSearch() throws(Failure) {
        var wordCount = 0
        try forEach(.item) { (key, value, fullKey) throws(Failure) in
            let item = try rows.decode(ItemRow.self, value, at: fullKey)
            guard let number = key.ordered(), item.parent != 0, item.parent != WellKnownItem.doomed
            else { return }
            for word in SearchTokenizer.words(of: item.name) {
                wordCount += 1
                if try rows.bytes(at: rows.keys.word(word, number)) == nil {
                    report("\(number) is not found by '\(word)'")
                }
            }
        }
        try forEach(.word) { (_, _, _) throws(Failure) in wordCount -= 1 }
        if wordCount != 0 { report("\(-wordCount) word rows too many") }
        try auditTypes()
        try auditPhotos()
        try auditComments()
    }

    /// Checks that the media type index has exactly one row for each image, video and audio file.
    private func auditTypes() throws(Failure) {
        var typeCount = 0
        try forEach(.entry) { (_, value, fullKey) throws(Failure) in
            let entry = try rows.decode(EntryRow.self, value, at: fullKey)
            guard let start = entry.type.flatMap(Transaction.indexedStart) else { return }
            typeCount += 1
            if try rows.bytes(at: rows.keys.typed(start, entry.item)) == nil {
                report("\(entry.item) is not found by its type")
            }
        }
        try forEach(.typed) { (_, _, _) throws(Failure) in typeCount -= 1 }
        if typeCount != 0 { report("\(-typeCount) type rows too many") }
    }

    private func auditPhotos() throws(Failure) {
        var count = 0
        try forEach(.entry) { (_, value, fullKey) throws(Failure) in
            let entry = try rows.decode(EntryRow.self, value, at: fullKey)
            guard let position = entry.photoPosition else { return }
            count += 1
            if try rows.bytes(at: rows.keys.table(.photo) + position.bytes) == nil {
                report("\(entry.item) is not in the timeline")
            }
        }
        try forEach(.photo) { (_, _, _) throws(Failure) in count -= 1 }
        if count != 0 { report("\(-count) photo rows too many") }
    }

    func auditForwards() throws(Failure) {
        var count: UInt64 = 0
        try forEach(.forward) { (_, _, _) throws(Failure) in count += 1 }
        if count != rows.drive.forwardCount ?? 0 { report("forwards are miscounted") }
    }

    /// Checks each item's comment count. Deleted items are skipped, because the cleanup sweep
    /// removes their comments without updating the count.
    private func auditComments() throws(Failure) {
        var commentCount = 0
        try forEach(.comment) { (key, _, fullKey) throws(Failure) in
            guard let number = key.ordered(), let item = try rows.item(number) else {
                return report("a comment on nothing: \(fullKey)")
            }
            if try !rows.walk(from: number).isDoomed { commentCount += 1 }
            if try rows.entry(of: number, item).commentCount == nil {
                report("\(number) counts no comments")
            }
        }
        try forEach(.entry) { (_, value, fullKey) throws(Failure) in
            let entry = try rows.decode(EntryRow.self, value, at: fullKey)
            guard let count = entry.commentCount, try !rows.walk(from: entry.item).isDoomed else {
                return
            }
            commentCount -= Int(count)
        }
        if commentCount != 0 { report("\(commentCount) comments more than are counted") }
    }

    /// Checks that the change feed, the audit rows and the notifications are numbered without gaps.
    func auditFeed() throws(Failure) {
        let drive = rows.drive
        try auditSequence(.change, ChangeRow.self, drive.changeFirst, drive.changeNext)
        try auditSequence(.audit, DriveAuditRow.self, drive.auditFirst ?? 1, drive.auditNext ?? 1)
        try auditSequence(
            .download, DriveAuditRow.self, drive.downloadFirst ?? 1, drive.downloadNext ?? 1)
        try auditSequence(.notice, NoticeRow.self, drive.noticeFirst ?? 1, drive.noticeNext ?? 1)
        if drive.noticeSeen ?? 0 >= drive.noticeNext ?? 1 { report("saw notices of later") }
    }

    private func auditSequence<Row: Message>(
        _ table: DriveKeys.Table, _ type: Row.Type, _ first: UInt64, _ next: UInt64
    ) throws(Failure) {
        var expected = first
        try forEach(table) { (key, value, fullKey) throws(Failure) in
            _ = try rows.decode(Row.self, value, at: fullKey)
            let sequence = key.ordered() ?? 0
            if sequence != expected { report("\(table) \(sequence) after \(expected - 1)") }
            expected = sequence + 1
        }
        if expected != next { report("\(table) ends before \(expected), not \(next)") }
    }
}
