package import Crypto
package import Identity
internal import Schema
package import World

/// An item, a version, a comment, a share or an audit event, as an export lists it.
package struct ExportRecord: Sendable {
    package enum Kind: Sendable { case items, versions, comments, shares, links, audit, downloads }

    package struct Version: Sendable {
        package let number: UInt64
        package let byteCount: UInt64
        package let checksum: Digest?
        package let modified: WallTime
        package let hasText: Bool
        package let isTextPartial: Bool
        package let isInfected: Bool
    }

    package enum Content: Sendable {
        /// A trashed or deleted item has its former folder as its parent.
        case item(Item, description: String?, tags: [String])
        case version(Version)
        case comment(ItemComment)
        case share(recipient: String, ShareAccess, expires: WallTime?)
        case event(AuditEvent)
    }

    package let item: ItemID?
    package let isTrashed: Bool
    package let deleted: WallTime?
    package let user: AccountID
    package let time: WallTime
    package let content: Content
}

extension Files {
    /// Lists all of a drive's records of one kind, for its owner. A caller from
    /// `Authenticator.auditor` gets the deleted ones too.
    package func records(
        _ kind: ExportRecord.Kind, in drive: DriveID, _ page: PageRequest, for caller: Caller
    ) async throws -> ResultPage<ExportRecord> {
        let scope = CursorScope(
            "records", [drive.rawValue, kind.stored.rawValue, caller.actor.isAuditor == true],
            for: caller)
        let question = RecordsQuery(
            kind: kind.stored, countMax: UInt32(clamping: page.limit),
            cursor: try await position(of: page.cursor, in: scope))
        let answer = try await query(question, in: drive, caller)
        if kind == .items, question.cursor == nil, caller.actor.isAuditor != true {
            try await recordTakeout(for: caller)
        }
        var records: [ExportRecord] = []
        for info in answer.records { records.append(try await record(info, in: drive)) }
        return ResultPage(elements: records, cursor: try await cursor(at: answer.cursor, in: scope))
    }

    private func record(_ info: RecordInfo, in drive: DriveID) async throws -> ExportRecord {
        func record(_ content: ExportRecord.Content, by user: UInt64, at time: UInt64)
            -> ExportRecord
        {
            ExportRecord(
                item: info.item.map { ItemID(drive: drive, number: $0) },
                isTrashed: info.isTrashed == true, deleted: date(info.deleted),
                user: AccountID(rawValue: user), time: WallTime(stored: time), content: content)
        }
        func date(_ time: UInt64?) -> WallTime? { time.map { WallTime(stored: $0) } }
        switch info.record.row {
        case .item(let row):
            let parent = (row.item.deleted ?? row.item.trashed)?.parent ?? row.item.parent
            let item = Item(
                ItemInfo(parent: parent, name: row.item.name, entry: row.entry), in: drive)
            return record(
                .item(item, description: row.details?.description, tags: row.details?.tags ?? []),
                by: row.entry.user, at: row.entry.created)
        case .version(let row):
            let text = row.text?.summary
            let version = ExportRecord.Version(
                number: info.number ?? 0, byteCount: row.byteCount,
                checksum: row.checksum.map { Digest(bytes: $0.bytes) },
                modified: WallTime(stored: row.modified), hasText: row.text?.manifest != nil,
                isTextPartial: text?.isCut == true || text?.awaitsRecognition == true
                    || text?.problem != nil, isInfected: row.scan?.state == .infected)
            return record(.version(version), by: row.user, at: row.created)
        case .comment(let row):
            let comment = ItemComment(
                id: info.number ?? 0, author: AccountID(rawValue: row.user), text: row.text,
                created: WallTime(stored: row.created), edited: date(row.changed),
                replyTo: row.replyTo, resolvedBy: row.resolvedBy.map { AccountID(rawValue: $0) })
            return record(.comment(comment), by: row.user, at: row.created)
        case .grant(let row):
            let name = await directory.name(of: row.principal)
            return record(
                .share(recipient: name, .role(Role(row.role)), expires: date(row.expires)),
                by: row.grantedBy, at: row.granted)
        case .link(let row):
            let name = await directory.name(of: Principal(kind: .link))
            return record(
                .share(recipient: name, ShareAccess(row), expires: date(row.expires)),
                by: row.grantedBy, at: row.granted)
        case .audit(let row):
            let event = try await events([row], in: drive)[0]
            return record(.event(event), by: event.user.rawValue, at: row.time)
        }
    }
}

extension ExportRecord.Kind {
    fileprivate var stored: RecordKind {
        switch self {
        case .items: .item
        case .versions: .version
        case .comments: .comment
        case .shares: .grant
        case .links: .link
        case .audit: .audit
        case .downloads: .download
        }
    }
}
