internal import KeyValue
internal import Schema

// What auditors read in a drive that is on hold.
//
// 1. A list merges the live and the retained rows of one kind by their keys. So it misses no row
//    that is deleted or revived between two pages.
// 2. The drive's owner may list the records too, but gets no deleted data.
extension Transaction {
    var isAuditor: Bool { actor.isAuditor == true && isOnHold }

    func records(_ query: RecordsQuery) throws(Failure) -> RecordsAnswer {
        guard actor.isAuditor == true ? isOnHold : isOwner else { throw refusal(.noDrive) }
        let countMax = min(max(1, Int(query.countMax)), limits.commentPageCountMax)
        var found = try rows(
            behind: keys.table(query.kind.table), after: query.cursor, countMax: countMax
        ).map { (pair: $0, isRetained: false) }
        if isAuditor {
            found += try rows(
                behind: keys.retained(query.kind), after: query.cursor, countMax: countMax
            ).map { ($0, true) }
            found.sort { $0.pair.key.lexicographicallyPrecedes($1.pair.key) }
        }
        var answer = RecordsAnswer()
        var byteCount = 0
        for (pair, isRetained) in found.prefix(countMax) {
            answer.cursor = pair.key
            if let info = try info(query.kind, pair, isRetained: isRetained),
                isAuditor || info.deleted == nil
            {
                answer.records.append(info)
                byteCount += try encode(info).count
            }
            guard byteCount < limits.pathsByteCountMax, hasPageBudget else { return answer }
        }
        if found.count < countMax { answer.cursor = nil }
        return answer
    }

    private func info(_ kind: RecordKind, _ pair: Pair, isRetained: Bool) throws(Failure)
        -> RecordInfo?
    {
        let key = (isRetained ? keys.retained(kind) : keys.table(kind.table)) + pair.key
        func stored<Row: Message>() throws(Failure) -> Row {
            try decode(Row.self, pair.value, at: key)
        }
        var reader = KeyReader(pair.key[...])
        var subject = reader.ordered()
        let number = kind == .version || kind == .comment ? reader.ordered() : nil
        if isRetained {
            let row: RetainedRow = try stored()
            return RecordInfo(
                item: subject, number: number, deleted: row.deleted, record: row.record)
        }
        let row: DriveRecordRow
        switch kind {
        case .item:
            guard let subject, subject >= WellKnownItem.firstNumber else { return nil }
            let item: ItemRow = try stored()
            let entry = try entry(of: subject, item)
            row = .item(ItemRecord(item: item, entry: entry, details: try details(of: entry)))
        case .version: row = .version(try stored())
        case .comment: row = .comment(try stored())
        case .grant: row = .grant(try stored())
        case .link:
            var link: LinkRow = try stored()
            (link.password, link.sealedCode) = (link.password.map { _ in [] }, nil)
            (subject, row) = (link.item, .link(link))
        case .audit, .download:
            let audit: DriveAuditRow = try stored()
            // Only administrators and auditors learn which users have read a file.
            guard isAuditor || audit.kind != .downloaded else { return nil }
            return RecordInfo(
                item: audit.item, number: subject, record: DriveRecord(row: .audit(audit)))
        }
        // The grants of a deleted file may have stayed for its conflicted copies.
        guard let subject, try item(subject) != nil else { return nil }
        let walk = try walk(from: subject)
        return RecordInfo(
            item: subject, number: number,
            deleted: walk.isDoomed ? walk.steps.dropLast().last?.item.deleted?.time ?? time : nil,
            isTrashed: walk.trashed == nil ? nil : true, record: DriveRecord(row: row))
    }

    /// Describes any version for an auditor, even a deleted or infected one.
    func heldManifest(_ query: ManifestQuery) throws(Failure) -> ManifestAnswer {
        guard isAuditor, query.path == nil, let (item, entry) = try itemOrRetained(query.item)
        else {
            throw refusal(.noItem, item: query.item)
        }
        guard let number = query.version ?? entry.version,
            let version = try retainedVersion(number, of: query.item)
        else { throw refusal(.noVersion, item: query.item, value: query.version) }
        return try manifest(
            query, of: version, number, saved: version.created,
            info: query.page == 0 && query.offset == nil ? info(item.parent, item.name, entry) : nil
        )
    }
}

extension RecordKind {
    fileprivate var table: DriveKeys.Table {
        switch self {
        case .item: .item
        case .version: .version
        case .comment: .comment
        case .grant: .grant
        case .link: .link
        case .audit: .audit
        case .download: .download
        }
    }
}
