// Made from retention.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum RecordKind: UInt32, CaseIterable, Sendable {
    case item = 1
    case version = 2
    case comment = 3
    case grant = 4
    case link = 5
    case audit = 6
    case download = 7
}

/// A row that was deleted, and is kept for rewinds and legal holds.
package struct RetainedRow: Message {
    package var deleted: UInt64
    package var sequence: UInt64
    /// The bytes that count towards the drive's limit on retained data.
    package var byteCount: UInt64
    /// The row was deleted together with its item, and returns with it.
    package var isWithItem: Bool
    /// The version was kept forever.
    package var isKept: Bool?
    package var record: DriveRecord
    /// An editing session has replaced this version with its next save. From format version 7 on.
    package var isReplacedSave: Bool?

    package init(
        deleted: UInt64, sequence: UInt64, byteCount: UInt64, isWithItem: Bool, isKept: Bool? = nil,
        record: DriveRecord, isReplacedSave: Bool? = nil
    ) {
        self.deleted = deleted
        self.sequence = sequence
        self.byteCount = byteCount
        self.isWithItem = isWithItem
        self.isKept = isKept
        self.record = record
        self.isReplacedSave = isReplacedSave
    }

    package static let layout = unsafe Layout(cairn__retained_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RetainedRow.self)
        deleted = unsafe c.pointee.deleted
        sequence = unsafe c.pointee.sequence
        byteCount = unsafe c.pointee.byte_count
        isWithItem = unsafe c.pointee.is_with_item != 0
        isKept = unsafe c.pointee.has_is_kept != 0 ? c.pointee.is_kept != 0 : nil
        record = unsafe try DriveRecord(Native(c.pointee.record))
        isReplacedSave =
            unsafe c.pointee.has_is_replaced_save != 0 ? c.pointee.is_replaced_save != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__retained_row__init, for: "RetainedRow")
        unsafe c.pointee.deleted = deleted
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.is_with_item = isWithItem ? 1 : 0
        if let isKept {
            unsafe c.pointee.has_is_kept = 1
            unsafe c.pointee.is_kept = isKept ? 1 : 0
        }
        unsafe c.pointee.record = try record.fill(arena).bound(to: Cairn__DriveRecord.self)
        if let isReplacedSave {
            unsafe c.pointee.has_is_replaced_save = 1
            unsafe c.pointee.is_replaced_save = isReplacedSave ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package enum DriveRecordRow: Equatable, Sendable {
    case item(ItemRecord)
    case version(VersionRow)
    case comment(CommentRow)
    case grant(GrantRow)
    case link(LinkRow)
    case audit(DriveAuditRow)
}

/// A row of one of the kinds that are retained, or that auditors read.
package struct DriveRecord: Message {
    package var row: DriveRecordRow

    package init(row: DriveRecordRow) {
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__drive_record__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveRecord.self)
        switch unsafe c.pointee.row_case.rawValue {
        case 1:
            row = unsafe try .item(ItemRecord(Native(c.pointee.item)))
        case 2:
            row = unsafe try .version(VersionRow(Native(c.pointee.version)))
        case 3:
            row = unsafe try .comment(CommentRow(Native(c.pointee.comment)))
        case 4:
            row = unsafe try .grant(GrantRow(Native(c.pointee.grant)))
        case 5:
            row = unsafe try .link(LinkRow(Native(c.pointee.link)))
        case 6:
            row = unsafe try .audit(DriveAuditRow(Native(c.pointee.audit)))
        default: throw .missing(field: "DriveRecord.row")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_record__init, for: "DriveRecord")
        switch row {
        case .item(let value):
            unsafe c.pointee.row_case = .init(rawValue: 1)
            unsafe c.pointee.item = try value.fill(arena).bound(to: Cairn__ItemRecord.self)
        case .version(let value):
            unsafe c.pointee.row_case = .init(rawValue: 2)
            unsafe c.pointee.version = try value.fill(arena).bound(to: Cairn__VersionRow.self)
        case .comment(let value):
            unsafe c.pointee.row_case = .init(rawValue: 3)
            unsafe c.pointee.comment = try value.fill(arena).bound(to: Cairn__CommentRow.self)
        case .grant(let value):
            unsafe c.pointee.row_case = .init(rawValue: 4)
            unsafe c.pointee.grant = try value.fill(arena).bound(to: Cairn__GrantRow.self)
        case .link(let value):
            unsafe c.pointee.row_case = .init(rawValue: 5)
            unsafe c.pointee.link = try value.fill(arena).bound(to: Cairn__LinkRow.self)
        case .audit(let value):
            unsafe c.pointee.row_case = .init(rawValue: 6)
            unsafe c.pointee.audit = try value.fill(arena).bound(to: Cairn__DriveAuditRow.self)
        }
        return unsafe Native(c)
    }
}

package struct ItemRecord: Message {
    package var item: ItemRow
    package var entry: EntryRow
    package var details: DetailsRow?

    package init(item: ItemRow, entry: EntryRow, details: DetailsRow? = nil) {
        self.item = item
        self.entry = entry
        self.details = details
    }

    package static let layout = unsafe Layout(cairn__item_record__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ItemRecord.self)
        item = unsafe try ItemRow(Native(c.pointee.item))
        entry = unsafe try EntryRow(Native(c.pointee.entry))
        details = unsafe try c.pointee.details != nil ? DetailsRow(Native(c.pointee.details)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__item_record__init, for: "ItemRecord")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemRow.self)
        unsafe c.pointee.entry = try entry.fill(arena).bound(to: Cairn__EntryRow.self)
        if let details {
            unsafe c.pointee.details = try details.fill(arena).bound(to: Cairn__DetailsRow.self)
        }
        return unsafe Native(c)
    }
}

/// Tells a drive what the cluster has decided. Absent fields are left unchanged, and a repeated or
/// outdated decision has no effect.
package struct SetRetention: Message {
    package var drive: UInt64
    /// The nanoseconds for which deleted data is retained.
    package var time: UInt64?
    package var hold: DriveHold?
    /// Drops the data that was deleted up to these times: for an administrator, and for a full disk.
    package var purged: UInt64?
    package var evicted: UInt64?
    /// An erased account, whose addresses are to be removed from the drive's audit rows.
    package var erased: UInt64?

    package init(
        drive: UInt64, time: UInt64? = nil, hold: DriveHold? = nil, purged: UInt64? = nil,
        evicted: UInt64? = nil, erased: UInt64? = nil
    ) {
        self.drive = drive
        self.time = time
        self.hold = hold
        self.purged = purged
        self.evicted = evicted
        self.erased = erased
    }

    package static let layout = unsafe Layout(cairn__set_retention__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetRetention.self)
        drive = unsafe c.pointee.drive
        time = unsafe c.pointee.has_time != 0 ? c.pointee.time : nil
        hold = unsafe try c.pointee.hold != nil ? DriveHold(Native(c.pointee.hold)) : nil
        purged = unsafe c.pointee.has_purged != 0 ? c.pointee.purged : nil
        evicted = unsafe c.pointee.has_evicted != 0 ? c.pointee.evicted : nil
        erased = unsafe c.pointee.has_erased != 0 ? c.pointee.erased : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_retention__init, for: "SetRetention")
        unsafe c.pointee.drive = drive
        if let time {
            unsafe c.pointee.has_time = 1
            unsafe c.pointee.time = time
        }
        if let hold {
            unsafe c.pointee.hold = try hold.fill(arena).bound(to: Cairn__DriveHold.self)
        }
        if let purged {
            unsafe c.pointee.has_purged = 1
            unsafe c.pointee.purged = purged
        }
        if let evicted {
            unsafe c.pointee.has_evicted = 1
            unsafe c.pointee.evicted = evicted
        }
        if let erased {
            unsafe c.pointee.has_erased = 1
            unsafe c.pointee.erased = erased
        }
        return unsafe Native(c)
    }
}

package struct DriveHold: Message {
    package var isOnHold: Bool
    package var changed: UInt64

    package init(isOnHold: Bool, changed: UInt64) {
        self.isOnHold = isOnHold
        self.changed = changed
    }

    package static let layout = unsafe Layout(cairn__drive_hold__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveHold.self)
        isOnHold = unsafe c.pointee.is_on_hold != 0
        changed = unsafe c.pointee.changed
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_hold__init, for: "DriveHold")
        unsafe c.pointee.is_on_hold = isOnHold ? 1 : 0
        unsafe c.pointee.changed = changed
        return unsafe Native(c)
    }
}

/// Lists all of a drive's rows of one kind. The auditor of a held drive also gets the retained ones.
package struct RecordsQuery: Message {
    package var kind: RecordKind
    package var countMax: UInt32
    /// The cursor from the previous page. At most 1 KiB.
    package var cursor: [UInt8]?

    package init(kind: RecordKind, countMax: UInt32, cursor: [UInt8]? = nil) {
        self.kind = kind
        self.countMax = countMax
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__records_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecordsQuery.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "RecordsQuery.kind")
        countMax = unsafe c.pointee.count_max
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 1024, "RecordsQuery.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__records_query__init, for: "RecordsQuery")
        unsafe c.pointee.kind = Cairn__RecordKind(rawValue: kind.rawValue)
        unsafe c.pointee.count_max = countMax
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 1024, "RecordsQuery.cursor")
        }
        return unsafe Native(c)
    }
}

package struct RecordsAnswer: Message {
    /// At most 1000 items.
    package var records: [RecordInfo]
    /// Set if more pages may follow. At most 1 KiB.
    package var cursor: [UInt8]?

    package init(records: [RecordInfo] = [], cursor: [UInt8]? = nil) {
        self.records = records
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__records_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecordsAnswer.self)
        records = unsafe try readList(
            c.pointee.records, count: c.pointee.n_records, max: 1000, "RecordsAnswer.records"
        ) { item throws(SchemaError) in unsafe try RecordInfo(Native(item)) }
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 1024, "RecordsAnswer.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__records_answer__init, for: "RecordsAnswer")
        unsafe (c.pointee.records, c.pointee.n_records) = try arena.list(
            records, max: 1000, "RecordsAnswer.records"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__RecordInfo.self)
        }
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 1024, "RecordsAnswer.cursor")
        }
        return unsafe Native(c)
    }
}

package struct RecordInfo: Message {
    package var item: UInt64?
    /// The number of a version, a comment or an audit row.
    package var number: UInt64?
    package var deleted: UInt64?
    package var isTrashed: Bool?
    package var record: DriveRecord

    package init(
        item: UInt64? = nil, number: UInt64? = nil, deleted: UInt64? = nil, isTrashed: Bool? = nil,
        record: DriveRecord
    ) {
        self.item = item
        self.number = number
        self.deleted = deleted
        self.isTrashed = isTrashed
        self.record = record
    }

    package static let layout = unsafe Layout(cairn__record_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecordInfo.self)
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
        number = unsafe c.pointee.has_number != 0 ? c.pointee.number : nil
        deleted = unsafe c.pointee.has_deleted != 0 ? c.pointee.deleted : nil
        isTrashed = unsafe c.pointee.has_is_trashed != 0 ? c.pointee.is_trashed != 0 : nil
        record = unsafe try DriveRecord(Native(c.pointee.record))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__record_info__init, for: "RecordInfo")
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        if let number {
            unsafe c.pointee.has_number = 1
            unsafe c.pointee.number = number
        }
        if let deleted {
            unsafe c.pointee.has_deleted = 1
            unsafe c.pointee.deleted = deleted
        }
        if let isTrashed {
            unsafe c.pointee.has_is_trashed = 1
            unsafe c.pointee.is_trashed = isTrashed ? 1 : 0
        }
        unsafe c.pointee.record = try record.fill(arena).bound(to: Cairn__DriveRecord.self)
        return unsafe Native(c)
    }
}
