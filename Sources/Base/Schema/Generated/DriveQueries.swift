// Made from drive_queries.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum ListOrder: UInt32, CaseIterable, Sendable {
    /// Sorts by name, using case only to break ties.
    case name = 1
    case size = 2
    case time = 3
    /// Sorts by media type. Folders have none, and come first.
    case type = 4
}

package enum ShardQueryQuestion: Equatable, Sendable {
    case drive(DriveQuery)
    case references(ReferencesQuery)
    case due(DueQuery)
    case footprint(FootprintQuery)
    case jobs(JobsQuery)
    case deliveries(DeliveriesQuery)
    case referencedChunks(ReferencedChunksQuery)
    case export(ExportQuery)
}

/// A query to a shard.
package struct ShardQuery: Message {
    package var question: ShardQueryQuestion

    package init(question: ShardQueryQuestion) {
        self.question = question
    }

    package static let layout = unsafe Layout(cairn__shard_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShardQuery.self)
        switch unsafe c.pointee.question_case.rawValue {
        case 1:
            question = unsafe try .drive(DriveQuery(Native(c.pointee.drive)))
        case 2:
            question = unsafe try .references(ReferencesQuery(Native(c.pointee.references)))
        case 3:
            question = unsafe try .due(DueQuery(Native(c.pointee.due)))
        case 620:
            question = unsafe try .footprint(FootprintQuery(Native(c.pointee.footprint)))
        case 400:
            question = unsafe try .jobs(JobsQuery(Native(c.pointee.jobs)))
        case 4:
            question = unsafe try .deliveries(DeliveriesQuery(Native(c.pointee.deliveries)))
        case 5:
            question = unsafe try .referencedChunks(
                ReferencedChunksQuery(Native(c.pointee.referenced_chunks)))
        case 20:
            question = unsafe try .export(ExportQuery(Native(c.pointee.export)))
        default: throw .missing(field: "ShardQuery.question")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shard_query__init, for: "ShardQuery")
        switch question {
        case .drive(let value):
            unsafe c.pointee.question_case = .init(rawValue: 1)
            unsafe c.pointee.drive = try value.fill(arena).bound(to: Cairn__DriveQuery.self)
        case .references(let value):
            unsafe c.pointee.question_case = .init(rawValue: 2)
            unsafe c.pointee.references = try value.fill(arena).bound(
                to: Cairn__ReferencesQuery.self)
        case .due(let value):
            unsafe c.pointee.question_case = .init(rawValue: 3)
            unsafe c.pointee.due = try value.fill(arena).bound(to: Cairn__DueQuery.self)
        case .footprint(let value):
            unsafe c.pointee.question_case = .init(rawValue: 620)
            unsafe c.pointee.footprint = try value.fill(arena).bound(to: Cairn__FootprintQuery.self)
        case .jobs(let value):
            unsafe c.pointee.question_case = .init(rawValue: 400)
            unsafe c.pointee.jobs = try value.fill(arena).bound(to: Cairn__JobsQuery.self)
        case .deliveries(let value):
            unsafe c.pointee.question_case = .init(rawValue: 4)
            unsafe c.pointee.deliveries = try value.fill(arena).bound(
                to: Cairn__DeliveriesQuery.self)
        case .referencedChunks(let value):
            unsafe c.pointee.question_case = .init(rawValue: 5)
            unsafe c.pointee.referenced_chunks = try value.fill(arena).bound(
                to: Cairn__ReferencedChunksQuery.self)
        case .export(let value):
            unsafe c.pointee.question_case = .init(rawValue: 20)
            unsafe c.pointee.export = try value.fill(arena).bound(to: Cairn__ExportQuery.self)
        }
        return unsafe Native(c)
    }
}

package enum ShardQueryAnswerAnswer: Equatable, Sendable {
    case refused(DriveError)
    case drive(DriveQueryAnswer)
    case references(ReferencesAnswer)
    case due(DueAnswer)
    case footprint(FootprintAnswer)
    case jobs(JobsAnswer)
    case deliveries(DeliveriesAnswer)
    case referencedChunks(ReferencedChunksAnswer)
    case export(ExportAnswer)
}

package struct ShardQueryAnswer: Message {
    package var answer: ShardQueryAnswerAnswer

    package init(answer: ShardQueryAnswerAnswer) {
        self.answer = answer
    }

    package static let layout = unsafe Layout(cairn__shard_query_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShardQueryAnswer.self)
        switch unsafe c.pointee.answer_case.rawValue {
        case 1:
            answer = unsafe try .refused(DriveError(Native(c.pointee.refused)))
        case 2:
            answer = unsafe try .drive(DriveQueryAnswer(Native(c.pointee.drive)))
        case 3:
            answer = unsafe try .references(ReferencesAnswer(Native(c.pointee.references)))
        case 4:
            answer = unsafe try .due(DueAnswer(Native(c.pointee.due)))
        case 620:
            answer = unsafe try .footprint(FootprintAnswer(Native(c.pointee.footprint)))
        case 400:
            answer = unsafe try .jobs(JobsAnswer(Native(c.pointee.jobs)))
        case 5:
            answer = unsafe try .deliveries(DeliveriesAnswer(Native(c.pointee.deliveries)))
        case 6:
            answer = unsafe try .referencedChunks(
                ReferencedChunksAnswer(Native(c.pointee.referenced_chunks)))
        case 20:
            answer = unsafe try .export(ExportAnswer(Native(c.pointee.export)))
        default: throw .missing(field: "ShardQueryAnswer.answer")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shard_query_answer__init, for: "ShardQueryAnswer")
        switch answer {
        case .refused(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 1)
            unsafe c.pointee.refused = try value.fill(arena).bound(to: Cairn__DriveError.self)
        case .drive(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 2)
            unsafe c.pointee.drive = try value.fill(arena).bound(to: Cairn__DriveQueryAnswer.self)
        case .references(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 3)
            unsafe c.pointee.references = try value.fill(arena).bound(
                to: Cairn__ReferencesAnswer.self)
        case .due(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 4)
            unsafe c.pointee.due = try value.fill(arena).bound(to: Cairn__DueAnswer.self)
        case .footprint(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 620)
            unsafe c.pointee.footprint = try value.fill(arena).bound(
                to: Cairn__FootprintAnswer.self)
        case .jobs(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 400)
            unsafe c.pointee.jobs = try value.fill(arena).bound(to: Cairn__JobsAnswer.self)
        case .deliveries(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 5)
            unsafe c.pointee.deliveries = try value.fill(arena).bound(
                to: Cairn__DeliveriesAnswer.self)
        case .referencedChunks(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 6)
            unsafe c.pointee.referenced_chunks = try value.fill(arena).bound(
                to: Cairn__ReferencedChunksAnswer.self)
        case .export(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 20)
            unsafe c.pointee.export = try value.fill(arena).bound(to: Cairn__ExportAnswer.self)
        }
        return unsafe Native(c)
    }
}

/// Asks which chunks a version or an upload refers to. Those chunks must not be garbage collected.
package struct ReferencesQuery: Message {
    /// 32 bytes for each id. At most 131072 bytes.
    package var chunks: [UInt8]
    /// Ignores references from uploads in progress.
    package var isOfFiles: Bool?

    package init(chunks: [UInt8], isOfFiles: Bool? = nil) {
        self.chunks = chunks
        self.isOfFiles = isOfFiles
    }

    package static let layout = unsafe Layout(cairn__references_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReferencesQuery.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 131072, "ReferencesQuery.chunks")
        isOfFiles = unsafe c.pointee.has_is_of_files != 0 ? c.pointee.is_of_files != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__references_query__init, for: "ReferencesQuery")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 131072, "ReferencesQuery.chunks")
        if let isOfFiles {
            unsafe c.pointee.has_is_of_files = 1
            unsafe c.pointee.is_of_files = isOfFiles ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct ReferencesAnswer: Message {
    /// A byte for each chunk, 1 if it is referenced. At most 4096 bytes.
    package var areReferenced: [UInt8]

    package init(areReferenced: [UInt8]) {
        self.areReferenced = areReferenced
    }

    package static let layout = unsafe Layout(cairn__references_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReferencesAnswer.self)
        areReferenced = unsafe try readBytes(
            c.pointee.are_referenced, max: 4096, "ReferencesAnswer.are_referenced")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__references_answer__init, for: "ReferencesAnswer")
        unsafe c.pointee.are_referenced = try arena.bytes(
            areReferenced, max: 4096, "ReferencesAnswer.are_referenced")
        return unsafe Native(c)
    }
}

/// Lists the hashes of the chunks that versions or uploads refer to, in ascending order.
package struct ReferencedChunksQuery: Message {
    /// The last hash of the previous page. Exactly 32 bytes.
    package var after: FixedBytes<32>?

    package init(after: FixedBytes<32>? = nil) {
        self.after = after
    }

    package static let layout = unsafe Layout(cairn__referenced_chunks_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReferencedChunksQuery.self)
        after =
            unsafe try c.pointee.has_after != 0
            ? readFixedBytes(c.pointee.after, "ReferencedChunksQuery.after") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__referenced_chunks_query__init, for: "ReferencedChunksQuery")
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = try arena.bytes(after, "ReferencedChunksQuery.after")
        }
        return unsafe Native(c)
    }
}

package struct ReferencedChunksAnswer: Message {
    /// 32 bytes per chunk; empty at the end of the list. At most 65536 bytes.
    package var chunks: [UInt8]

    package init(chunks: [UInt8]) {
        self.chunks = chunks
    }

    package static let layout = unsafe Layout(cairn__referenced_chunks_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReferencedChunksAnswer.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 65536, "ReferencedChunksAnswer.chunks")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__referenced_chunks_answer__init, for: "ReferencedChunksAnswer")
        unsafe c.pointee.chunks = try arena.bytes(
            chunks, max: 65536, "ReferencedChunksAnswer.chunks")
        return unsafe Native(c)
    }
}

/// Asks whether background cleanup is due, so that the leader has to propose `SweepDrives`.
package struct DueQuery: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__due_query__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__due_query__init, for: "DueQuery")
        return unsafe Native(c)
    }
}

package struct DueAnswer: Message {
    /// The earliest time at which a drive's background cleanup is due; absent if none is scheduled.
    package var due: UInt64?
    /// The drive whose background cleanup is due first.
    package var drive: UInt64?

    package init(due: UInt64? = nil, drive: UInt64? = nil) {
        self.due = due
        self.drive = drive
    }

    package static let layout = unsafe Layout(cairn__due_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DueAnswer.self)
        due = unsafe c.pointee.has_due != 0 ? c.pointee.due : nil
        drive = unsafe c.pointee.has_drive != 0 ? c.pointee.drive : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__due_answer__init, for: "DueAnswer")
        if let due {
            unsafe c.pointee.has_due = 1
            unsafe c.pointee.due = due
        }
        if let drive {
            unsafe c.pointee.has_drive = 1
            unsafe c.pointee.drive = drive
        }
        return unsafe Native(c)
    }
}

/// Lists the undelivered messages from the shard's drives to other drives. Those between the same
/// two drives are listed in delivery order.
package struct DeliveriesQuery: Message {
    package var countMax: UInt32
    /// The cursor from the previous page. At most 32 bytes.
    package var cursor: [UInt8]?

    package init(countMax: UInt32, cursor: [UInt8]? = nil) {
        self.countMax = countMax
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__deliveries_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeliveriesQuery.self)
        countMax = unsafe c.pointee.count_max
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 32, "DeliveriesQuery.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__deliveries_query__init, for: "DeliveriesQuery")
        unsafe c.pointee.count_max = countMax
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 32, "DeliveriesQuery.cursor")
        }
        return unsafe Native(c)
    }
}

package struct DeliveriesAnswer: Message {
    /// At most 1000 items.
    package var deliveries: [Delivery]
    /// Set if more pages follow. At most 32 bytes.
    package var cursor: [UInt8]?

    package init(deliveries: [Delivery] = [], cursor: [UInt8]? = nil) {
        self.deliveries = deliveries
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__deliveries_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeliveriesAnswer.self)
        deliveries = unsafe try readList(
            c.pointee.deliveries, count: c.pointee.n_deliveries, max: 1000,
            "DeliveriesAnswer.deliveries"
        ) { item throws(SchemaError) in unsafe try Delivery(Native(item)) }
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 32, "DeliveriesAnswer.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__deliveries_answer__init, for: "DeliveriesAnswer")
        unsafe (c.pointee.deliveries, c.pointee.n_deliveries) = try arena.list(
            deliveries, max: 1000, "DeliveriesAnswer.deliveries"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Delivery.self)
        }
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 32, "DeliveriesAnswer.cursor")
        }
        return unsafe Native(c)
    }
}

package struct Delivery: Message {
    package var source: UInt64
    package var target: UInt64
    package var sequence: UInt64
    package var row: DeliveryRow

    package init(source: UInt64, target: UInt64, sequence: UInt64, row: DeliveryRow) {
        self.source = source
        self.target = target
        self.sequence = sequence
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__delivery__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Delivery.self)
        source = unsafe c.pointee.source
        target = unsafe c.pointee.target
        sequence = unsafe c.pointee.sequence
        row = unsafe try DeliveryRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__delivery__init, for: "Delivery")
        unsafe c.pointee.source = source
        unsafe c.pointee.target = target
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__DeliveryRow.self)
        return unsafe Native(c)
    }
}

/// Reads the next batch of rows of a hash slot that is moving away, for the destination shard.
package struct ExportQuery: Message {
    package var slot: UInt32
    package var move: UInt64
    /// How far the destination shard has imported the slot's rows.
    package var from: SlotPosition
    /// The size limit for keys and values. At least one row is returned regardless.
    package var byteCountMax: UInt32

    package init(slot: UInt32, move: UInt64, from: SlotPosition, byteCountMax: UInt32) {
        self.slot = slot
        self.move = move
        self.from = from
        self.byteCountMax = byteCountMax
    }

    package static let layout = unsafe Layout(cairn__export_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ExportQuery.self)
        slot = unsafe c.pointee.slot
        move = unsafe c.pointee.move
        from = unsafe try SlotPosition(Native(c.pointee.from))
        byteCountMax = unsafe c.pointee.byte_count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__export_query__init, for: "ExportQuery")
        unsafe c.pointee.slot = slot
        unsafe c.pointee.move = move
        unsafe c.pointee.from = try from.fill(arena).bound(to: Cairn__SlotPosition.self)
        unsafe c.pointee.byte_count_max = byteCountMax
        return unsafe Native(c)
    }
}

package struct ExportAnswer: Message {
    /// The hash slot's state in this shard. The other fields are empty unless the slot is in the state
    /// `leaving` or `frozen` for the requested move.
    package var slot: SlotRow
    package var to: SlotPosition
    /// At most 4096 items.
    package var rows: [SlotPair]
    /// The number of change notes left to copy after position `to`. A note records a row that changed
    /// during the slot's move.
    package var noteCountLeft: UInt64

    package init(slot: SlotRow, to: SlotPosition, rows: [SlotPair] = [], noteCountLeft: UInt64) {
        self.slot = slot
        self.to = to
        self.rows = rows
        self.noteCountLeft = noteCountLeft
    }

    package static let layout = unsafe Layout(cairn__export_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ExportAnswer.self)
        slot = unsafe try SlotRow(Native(c.pointee.slot))
        to = unsafe try SlotPosition(Native(c.pointee.to))
        rows = unsafe try readList(
            c.pointee.rows, count: c.pointee.n_rows, max: 4096, "ExportAnswer.rows"
        ) { item throws(SchemaError) in unsafe try SlotPair(Native(item)) }
        noteCountLeft = unsafe c.pointee.note_count_left
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__export_answer__init, for: "ExportAnswer")
        unsafe c.pointee.slot = try slot.fill(arena).bound(to: Cairn__SlotRow.self)
        unsafe c.pointee.to = try to.fill(arena).bound(to: Cairn__SlotPosition.self)
        unsafe (c.pointee.rows, c.pointee.n_rows) = try arena.list(
            rows, max: 4096, "ExportAnswer.rows"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__SlotPair.self)
        }
        unsafe c.pointee.note_count_left = noteCountLeft
        return unsafe Native(c)
    }
}

package enum DriveQueryQuestion: Equatable, Sendable {
    case stat(StatQuery)
    case trashed(TrashedQuery)
    case list(ListQuery)
    case browse(BrowseQuery)
    case lookUp(LookUpQuery)
    case object(ObjectQuery)
    case objects(ObjectsQuery)
    case changes(ChangesQuery)
    case audience(AudienceQuery)
    case driveStat(DriveStatQuery)
    case versions(VersionsQuery)
    case rewinds(RewindsQuery)
    case vectors(VectorsQuery)
    case edits(EditsQuery)
    case manifest(ManifestQuery)
    case upload(UploadQuery)
    case multiparts(MultipartsQuery)
    case parts(PartsQuery)
    /// Asks whether the upload could begin. The answer is an empty list of uploads, or a refusal.
    case mayUpload(BeginUpload)
    case access(AccessQuery)
    case link(LinkQuery)
    case locks(LocksQuery)
    case comments(CommentsQuery)
    case records(RecordsQuery)
    case devices(DevicesQuery)
    case search(SearchQuery)
    case indexChanges(IndexChangesQuery)
    case indexItems(IndexItemsQuery)
    case searchScope(SearchScopeQuery)
    case checkHits(CheckHitsQuery)
    case fileUsage(FileUsageQuery)
    case stars(StarsQuery)
    case shared(SharedQuery)
    case shares(SharesQuery)
    case activity(ActivityQuery)
    case audit(DriveAuditQuery)
    case policy(PolicyQuery)
    case notices(NoticesQuery)
    case uploads(UploadsQuery)
    case knownChunks(KnownChunksQuery)
    case request(RequestQuery)
    case subtree(SubtreeQuery)
    case folderChanges(FolderChangesQuery)
    case fetch(FetchQuery)
}

/// A query to one drive, on behalf of one actor.
package struct DriveQuery: Message {
    package var drive: UInt64
    package var actor: Actor
    /// The cluster time, as the querying server has agreed it with its peers. Grants and links expire
    /// by this time.
    package var time: UInt64
    package var question: DriveQueryQuestion

    package init(drive: UInt64, actor: Actor, time: UInt64, question: DriveQueryQuestion) {
        self.drive = drive
        self.actor = actor
        self.time = time
        self.question = question
    }

    package static let layout = unsafe Layout(cairn__drive_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveQuery.self)
        drive = unsafe c.pointee.drive
        actor = unsafe try Actor(Native(c.pointee.actor))
        time = unsafe c.pointee.time
        switch unsafe c.pointee.question_case.rawValue {
        case 4:
            question = unsafe try .stat(StatQuery(Native(c.pointee.stat)))
        case 110:
            question = unsafe try .trashed(TrashedQuery(Native(c.pointee.trashed)))
        case 5:
            question = unsafe try .list(ListQuery(Native(c.pointee.list)))
        case 300:
            question = unsafe try .browse(BrowseQuery(Native(c.pointee.browse)))
        case 301:
            question = unsafe try .lookUp(LookUpQuery(Native(c.pointee.look_up)))
        case 330:
            question = unsafe try .object(ObjectQuery(Native(c.pointee.object)))
        case 331:
            question = unsafe try .objects(ObjectsQuery(Native(c.pointee.objects)))
        case 6:
            question = unsafe try .changes(ChangesQuery(Native(c.pointee.changes)))
        case 640:
            question = unsafe try .audience(AudienceQuery(Native(c.pointee.audience)))
        case 7:
            question = unsafe try .driveStat(DriveStatQuery(Native(c.pointee.drive_stat)))
        case 8:
            question = unsafe try .versions(VersionsQuery(Native(c.pointee.versions)))
        case 540:
            question = unsafe try .rewinds(RewindsQuery(Native(c.pointee.rewinds)))
        case 75:
            question = unsafe try .vectors(VectorsQuery(Native(c.pointee.vectors)))
        case 580:
            question = unsafe try .edits(EditsQuery(Native(c.pointee.edits)))
        case 9:
            question = unsafe try .manifest(ManifestQuery(Native(c.pointee.manifest)))
        case 10:
            question = unsafe try .upload(UploadQuery(Native(c.pointee.upload)))
        case 320:
            question = unsafe try .multiparts(MultipartsQuery(Native(c.pointee.multiparts)))
        case 321:
            question = unsafe try .parts(PartsQuery(Native(c.pointee.parts)))
        case 130:
            question = unsafe try .mayUpload(BeginUpload(Native(c.pointee.may_upload)))
        case 11:
            question = unsafe try .access(AccessQuery(Native(c.pointee.access)))
        case 12:
            question = unsafe try .link(LinkQuery(Native(c.pointee.link)))
        case 310:
            question = unsafe try .locks(LocksQuery(Native(c.pointee.locks)))
        case 13:
            question = unsafe try .comments(CommentsQuery(Native(c.pointee.comments)))
        case 560:
            question = unsafe try .records(RecordsQuery(Native(c.pointee.records)))
        case 14:
            question = unsafe try .devices(DevicesQuery(Native(c.pointee.devices)))
        case 15:
            question = unsafe try .search(SearchQuery(Native(c.pointee.search)))
        case 430:
            question = unsafe try .indexChanges(IndexChangesQuery(Native(c.pointee.index_changes)))
        case 431:
            question = unsafe try .indexItems(IndexItemsQuery(Native(c.pointee.index_items)))
        case 432:
            question = unsafe try .searchScope(SearchScopeQuery(Native(c.pointee.search_scope)))
        case 433:
            question = unsafe try .checkHits(CheckHitsQuery(Native(c.pointee.check_hits)))
        case 80:
            question = unsafe try .fileUsage(FileUsageQuery(Native(c.pointee.file_usage)))
        case 16:
            question = unsafe try .stars(StarsQuery(Native(c.pointee.stars)))
        case 17:
            question = unsafe try .shared(SharedQuery(Native(c.pointee.shared)))
        case 18:
            question = unsafe try .shares(SharesQuery(Native(c.pointee.shares)))
        case 20:
            question = unsafe try .activity(ActivityQuery(Native(c.pointee.activity)))
        case 21:
            question = unsafe try .audit(DriveAuditQuery(Native(c.pointee.audit)))
        case 520:
            question = unsafe try .policy(PolicyQuery(Native(c.pointee.policy)))
        case 22:
            question = unsafe try .notices(NoticesQuery(Native(c.pointee.notices)))
        case 23:
            question = unsafe try .uploads(UploadsQuery(Native(c.pointee.uploads)))
        case 24:
            question = unsafe try .knownChunks(KnownChunksQuery(Native(c.pointee.known_chunks)))
        case 30:
            question = unsafe try .request(RequestQuery(Native(c.pointee.request)))
        case 200:
            question = unsafe try .subtree(SubtreeQuery(Native(c.pointee.subtree)))
        case 201:
            question = unsafe try .folderChanges(
                FolderChangesQuery(Native(c.pointee.folder_changes)))
        case 202:
            question = unsafe try .fetch(FetchQuery(Native(c.pointee.fetch)))
        default: throw .missing(field: "DriveQuery.question")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_query__init, for: "DriveQuery")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.actor = try actor.fill(arena).bound(to: Cairn__Actor.self)
        unsafe c.pointee.time = time
        switch question {
        case .stat(let value):
            unsafe c.pointee.question_case = .init(rawValue: 4)
            unsafe c.pointee.stat = try value.fill(arena).bound(to: Cairn__StatQuery.self)
        case .trashed(let value):
            unsafe c.pointee.question_case = .init(rawValue: 110)
            unsafe c.pointee.trashed = try value.fill(arena).bound(to: Cairn__TrashedQuery.self)
        case .list(let value):
            unsafe c.pointee.question_case = .init(rawValue: 5)
            unsafe c.pointee.list = try value.fill(arena).bound(to: Cairn__ListQuery.self)
        case .browse(let value):
            unsafe c.pointee.question_case = .init(rawValue: 300)
            unsafe c.pointee.browse = try value.fill(arena).bound(to: Cairn__BrowseQuery.self)
        case .lookUp(let value):
            unsafe c.pointee.question_case = .init(rawValue: 301)
            unsafe c.pointee.look_up = try value.fill(arena).bound(to: Cairn__LookUpQuery.self)
        case .object(let value):
            unsafe c.pointee.question_case = .init(rawValue: 330)
            unsafe c.pointee.object = try value.fill(arena).bound(to: Cairn__ObjectQuery.self)
        case .objects(let value):
            unsafe c.pointee.question_case = .init(rawValue: 331)
            unsafe c.pointee.objects = try value.fill(arena).bound(to: Cairn__ObjectsQuery.self)
        case .changes(let value):
            unsafe c.pointee.question_case = .init(rawValue: 6)
            unsafe c.pointee.changes = try value.fill(arena).bound(to: Cairn__ChangesQuery.self)
        case .audience(let value):
            unsafe c.pointee.question_case = .init(rawValue: 640)
            unsafe c.pointee.audience = try value.fill(arena).bound(to: Cairn__AudienceQuery.self)
        case .driveStat(let value):
            unsafe c.pointee.question_case = .init(rawValue: 7)
            unsafe c.pointee.drive_stat = try value.fill(arena).bound(
                to: Cairn__DriveStatQuery.self)
        case .versions(let value):
            unsafe c.pointee.question_case = .init(rawValue: 8)
            unsafe c.pointee.versions = try value.fill(arena).bound(to: Cairn__VersionsQuery.self)
        case .rewinds(let value):
            unsafe c.pointee.question_case = .init(rawValue: 540)
            unsafe c.pointee.rewinds = try value.fill(arena).bound(to: Cairn__RewindsQuery.self)
        case .vectors(let value):
            unsafe c.pointee.question_case = .init(rawValue: 75)
            unsafe c.pointee.vectors = try value.fill(arena).bound(to: Cairn__VectorsQuery.self)
        case .edits(let value):
            unsafe c.pointee.question_case = .init(rawValue: 580)
            unsafe c.pointee.edits = try value.fill(arena).bound(to: Cairn__EditsQuery.self)
        case .manifest(let value):
            unsafe c.pointee.question_case = .init(rawValue: 9)
            unsafe c.pointee.manifest = try value.fill(arena).bound(to: Cairn__ManifestQuery.self)
        case .upload(let value):
            unsafe c.pointee.question_case = .init(rawValue: 10)
            unsafe c.pointee.upload = try value.fill(arena).bound(to: Cairn__UploadQuery.self)
        case .multiparts(let value):
            unsafe c.pointee.question_case = .init(rawValue: 320)
            unsafe c.pointee.multiparts = try value.fill(arena).bound(
                to: Cairn__MultipartsQuery.self)
        case .parts(let value):
            unsafe c.pointee.question_case = .init(rawValue: 321)
            unsafe c.pointee.parts = try value.fill(arena).bound(to: Cairn__PartsQuery.self)
        case .mayUpload(let value):
            unsafe c.pointee.question_case = .init(rawValue: 130)
            unsafe c.pointee.may_upload = try value.fill(arena).bound(to: Cairn__BeginUpload.self)
        case .access(let value):
            unsafe c.pointee.question_case = .init(rawValue: 11)
            unsafe c.pointee.access = try value.fill(arena).bound(to: Cairn__AccessQuery.self)
        case .link(let value):
            unsafe c.pointee.question_case = .init(rawValue: 12)
            unsafe c.pointee.link = try value.fill(arena).bound(to: Cairn__LinkQuery.self)
        case .locks(let value):
            unsafe c.pointee.question_case = .init(rawValue: 310)
            unsafe c.pointee.locks = try value.fill(arena).bound(to: Cairn__LocksQuery.self)
        case .comments(let value):
            unsafe c.pointee.question_case = .init(rawValue: 13)
            unsafe c.pointee.comments = try value.fill(arena).bound(to: Cairn__CommentsQuery.self)
        case .records(let value):
            unsafe c.pointee.question_case = .init(rawValue: 560)
            unsafe c.pointee.records = try value.fill(arena).bound(to: Cairn__RecordsQuery.self)
        case .devices(let value):
            unsafe c.pointee.question_case = .init(rawValue: 14)
            unsafe c.pointee.devices = try value.fill(arena).bound(to: Cairn__DevicesQuery.self)
        case .search(let value):
            unsafe c.pointee.question_case = .init(rawValue: 15)
            unsafe c.pointee.search = try value.fill(arena).bound(to: Cairn__SearchQuery.self)
        case .indexChanges(let value):
            unsafe c.pointee.question_case = .init(rawValue: 430)
            unsafe c.pointee.index_changes = try value.fill(arena).bound(
                to: Cairn__IndexChangesQuery.self)
        case .indexItems(let value):
            unsafe c.pointee.question_case = .init(rawValue: 431)
            unsafe c.pointee.index_items = try value.fill(arena).bound(
                to: Cairn__IndexItemsQuery.self)
        case .searchScope(let value):
            unsafe c.pointee.question_case = .init(rawValue: 432)
            unsafe c.pointee.search_scope = try value.fill(arena).bound(
                to: Cairn__SearchScopeQuery.self)
        case .checkHits(let value):
            unsafe c.pointee.question_case = .init(rawValue: 433)
            unsafe c.pointee.check_hits = try value.fill(arena).bound(
                to: Cairn__CheckHitsQuery.self)
        case .fileUsage(let value):
            unsafe c.pointee.question_case = .init(rawValue: 80)
            unsafe c.pointee.file_usage = try value.fill(arena).bound(
                to: Cairn__FileUsageQuery.self)
        case .stars(let value):
            unsafe c.pointee.question_case = .init(rawValue: 16)
            unsafe c.pointee.stars = try value.fill(arena).bound(to: Cairn__StarsQuery.self)
        case .shared(let value):
            unsafe c.pointee.question_case = .init(rawValue: 17)
            unsafe c.pointee.shared = try value.fill(arena).bound(to: Cairn__SharedQuery.self)
        case .shares(let value):
            unsafe c.pointee.question_case = .init(rawValue: 18)
            unsafe c.pointee.shares = try value.fill(arena).bound(to: Cairn__SharesQuery.self)
        case .activity(let value):
            unsafe c.pointee.question_case = .init(rawValue: 20)
            unsafe c.pointee.activity = try value.fill(arena).bound(to: Cairn__ActivityQuery.self)
        case .audit(let value):
            unsafe c.pointee.question_case = .init(rawValue: 21)
            unsafe c.pointee.audit = try value.fill(arena).bound(to: Cairn__DriveAuditQuery.self)
        case .policy(let value):
            unsafe c.pointee.question_case = .init(rawValue: 520)
            unsafe c.pointee.policy = try value.fill(arena).bound(to: Cairn__PolicyQuery.self)
        case .notices(let value):
            unsafe c.pointee.question_case = .init(rawValue: 22)
            unsafe c.pointee.notices = try value.fill(arena).bound(to: Cairn__NoticesQuery.self)
        case .uploads(let value):
            unsafe c.pointee.question_case = .init(rawValue: 23)
            unsafe c.pointee.uploads = try value.fill(arena).bound(to: Cairn__UploadsQuery.self)
        case .knownChunks(let value):
            unsafe c.pointee.question_case = .init(rawValue: 24)
            unsafe c.pointee.known_chunks = try value.fill(arena).bound(
                to: Cairn__KnownChunksQuery.self)
        case .request(let value):
            unsafe c.pointee.question_case = .init(rawValue: 30)
            unsafe c.pointee.request = try value.fill(arena).bound(to: Cairn__RequestQuery.self)
        case .subtree(let value):
            unsafe c.pointee.question_case = .init(rawValue: 200)
            unsafe c.pointee.subtree = try value.fill(arena).bound(to: Cairn__SubtreeQuery.self)
        case .folderChanges(let value):
            unsafe c.pointee.question_case = .init(rawValue: 201)
            unsafe c.pointee.folder_changes = try value.fill(arena).bound(
                to: Cairn__FolderChangesQuery.self)
        case .fetch(let value):
            unsafe c.pointee.question_case = .init(rawValue: 202)
            unsafe c.pointee.fetch = try value.fill(arena).bound(to: Cairn__FetchQuery.self)
        }
        return unsafe Native(c)
    }
}

package enum DriveQueryAnswerAnswer: Equatable, Sendable {
    case refused(DriveError)
    case stat(StatAnswer)
    case list(ListAnswer)
    case browse(BrowseAnswer)
    case lookUp(LookUpAnswer)
    case objects(ObjectsAnswer)
    case changes(ChangesAnswer)
    case audience(AudienceAnswer)
    case driveStat(DriveStatAnswer)
    case versions(VersionsAnswer)
    case rewinds(RewindsAnswer)
    case vectors(VectorsAnswer)
    case edits(EditsAnswer)
    case manifest(ManifestAnswer)
    case upload(UploadAnswer)
    case multiparts(MultipartsAnswer)
    case parts(PartsAnswer)
    case access(AccessAnswer)
    case link(LinkAnswer)
    case locks(LocksAnswer)
    case comments(CommentsAnswer)
    case records(RecordsAnswer)
    case devices(DevicesAnswer)
    case found(SearchAnswer)
    case indexChanges(IndexChangesAnswer)
    case indexItems(IndexItemsAnswer)
    case searchScope(SearchScopeAnswer)
    case checkHits(CheckHitsAnswer)
    case fileUsage(FileUsageAnswer)
    case shared(SharedAnswer)
    case shares(SharesAnswer)
    case activity(ActivityAnswer)
    case audit(DriveAuditAnswer)
    case policy(PolicyAnswer)
    case notices(NoticesAnswer)
    case uploads(UploadsAnswer)
    case knownChunks(KnownChunksAnswer)
    case request(RequestAnswer)
    case subtree(SubtreeAnswer)
    case folderChanges(FolderChangesAnswer)
    case fetch(FetchAnswer)
}

package struct DriveQueryAnswer: Message {
    package var answer: DriveQueryAnswerAnswer

    package init(answer: DriveQueryAnswerAnswer) {
        self.answer = answer
    }

    package static let layout = unsafe Layout(cairn__drive_query_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveQueryAnswer.self)
        switch unsafe c.pointee.answer_case.rawValue {
        case 1:
            answer = unsafe try .refused(DriveError(Native(c.pointee.refused)))
        case 2:
            answer = unsafe try .stat(StatAnswer(Native(c.pointee.stat)))
        case 3:
            answer = unsafe try .list(ListAnswer(Native(c.pointee.list)))
        case 300:
            answer = unsafe try .browse(BrowseAnswer(Native(c.pointee.browse)))
        case 301:
            answer = unsafe try .lookUp(LookUpAnswer(Native(c.pointee.look_up)))
        case 331:
            answer = unsafe try .objects(ObjectsAnswer(Native(c.pointee.objects)))
        case 4:
            answer = unsafe try .changes(ChangesAnswer(Native(c.pointee.changes)))
        case 640:
            answer = unsafe try .audience(AudienceAnswer(Native(c.pointee.audience)))
        case 5:
            answer = unsafe try .driveStat(DriveStatAnswer(Native(c.pointee.drive_stat)))
        case 6:
            answer = unsafe try .versions(VersionsAnswer(Native(c.pointee.versions)))
        case 540:
            answer = unsafe try .rewinds(RewindsAnswer(Native(c.pointee.rewinds)))
        case 75:
            answer = unsafe try .vectors(VectorsAnswer(Native(c.pointee.vectors)))
        case 580:
            answer = unsafe try .edits(EditsAnswer(Native(c.pointee.edits)))
        case 7:
            answer = unsafe try .manifest(ManifestAnswer(Native(c.pointee.manifest)))
        case 8:
            answer = unsafe try .upload(UploadAnswer(Native(c.pointee.upload)))
        case 320:
            answer = unsafe try .multiparts(MultipartsAnswer(Native(c.pointee.multiparts)))
        case 321:
            answer = unsafe try .parts(PartsAnswer(Native(c.pointee.parts)))
        case 9:
            answer = unsafe try .access(AccessAnswer(Native(c.pointee.access)))
        case 10:
            answer = unsafe try .link(LinkAnswer(Native(c.pointee.link)))
        case 310:
            answer = unsafe try .locks(LocksAnswer(Native(c.pointee.locks)))
        case 11:
            answer = unsafe try .comments(CommentsAnswer(Native(c.pointee.comments)))
        case 560:
            answer = unsafe try .records(RecordsAnswer(Native(c.pointee.records)))
        case 12:
            answer = unsafe try .devices(DevicesAnswer(Native(c.pointee.devices)))
        case 13:
            answer = unsafe try .found(SearchAnswer(Native(c.pointee.found)))
        case 430:
            answer = unsafe try .indexChanges(IndexChangesAnswer(Native(c.pointee.index_changes)))
        case 431:
            answer = unsafe try .indexItems(IndexItemsAnswer(Native(c.pointee.index_items)))
        case 432:
            answer = unsafe try .searchScope(SearchScopeAnswer(Native(c.pointee.search_scope)))
        case 433:
            answer = unsafe try .checkHits(CheckHitsAnswer(Native(c.pointee.check_hits)))
        case 80:
            answer = unsafe try .fileUsage(FileUsageAnswer(Native(c.pointee.file_usage)))
        case 14:
            answer = unsafe try .shared(SharedAnswer(Native(c.pointee.shared)))
        case 15:
            answer = unsafe try .shares(SharesAnswer(Native(c.pointee.shares)))
        case 20:
            answer = unsafe try .activity(ActivityAnswer(Native(c.pointee.activity)))
        case 21:
            answer = unsafe try .audit(DriveAuditAnswer(Native(c.pointee.audit)))
        case 520:
            answer = unsafe try .policy(PolicyAnswer(Native(c.pointee.policy)))
        case 22:
            answer = unsafe try .notices(NoticesAnswer(Native(c.pointee.notices)))
        case 23:
            answer = unsafe try .uploads(UploadsAnswer(Native(c.pointee.uploads)))
        case 24:
            answer = unsafe try .knownChunks(KnownChunksAnswer(Native(c.pointee.known_chunks)))
        case 30:
            answer = unsafe try .request(RequestAnswer(Native(c.pointee.request)))
        case 200:
            answer = unsafe try .subtree(SubtreeAnswer(Native(c.pointee.subtree)))
        case 201:
            answer = unsafe try .folderChanges(
                FolderChangesAnswer(Native(c.pointee.folder_changes)))
        case 202:
            answer = unsafe try .fetch(FetchAnswer(Native(c.pointee.fetch)))
        default: throw .missing(field: "DriveQueryAnswer.answer")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_query_answer__init, for: "DriveQueryAnswer")
        switch answer {
        case .refused(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 1)
            unsafe c.pointee.refused = try value.fill(arena).bound(to: Cairn__DriveError.self)
        case .stat(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 2)
            unsafe c.pointee.stat = try value.fill(arena).bound(to: Cairn__StatAnswer.self)
        case .list(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 3)
            unsafe c.pointee.list = try value.fill(arena).bound(to: Cairn__ListAnswer.self)
        case .browse(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 300)
            unsafe c.pointee.browse = try value.fill(arena).bound(to: Cairn__BrowseAnswer.self)
        case .lookUp(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 301)
            unsafe c.pointee.look_up = try value.fill(arena).bound(to: Cairn__LookUpAnswer.self)
        case .objects(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 331)
            unsafe c.pointee.objects = try value.fill(arena).bound(to: Cairn__ObjectsAnswer.self)
        case .changes(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 4)
            unsafe c.pointee.changes = try value.fill(arena).bound(to: Cairn__ChangesAnswer.self)
        case .audience(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 640)
            unsafe c.pointee.audience = try value.fill(arena).bound(to: Cairn__AudienceAnswer.self)
        case .driveStat(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 5)
            unsafe c.pointee.drive_stat = try value.fill(arena).bound(
                to: Cairn__DriveStatAnswer.self)
        case .versions(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 6)
            unsafe c.pointee.versions = try value.fill(arena).bound(to: Cairn__VersionsAnswer.self)
        case .rewinds(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 540)
            unsafe c.pointee.rewinds = try value.fill(arena).bound(to: Cairn__RewindsAnswer.self)
        case .vectors(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 75)
            unsafe c.pointee.vectors = try value.fill(arena).bound(to: Cairn__VectorsAnswer.self)
        case .edits(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 580)
            unsafe c.pointee.edits = try value.fill(arena).bound(to: Cairn__EditsAnswer.self)
        case .manifest(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 7)
            unsafe c.pointee.manifest = try value.fill(arena).bound(to: Cairn__ManifestAnswer.self)
        case .upload(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 8)
            unsafe c.pointee.upload = try value.fill(arena).bound(to: Cairn__UploadAnswer.self)
        case .multiparts(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 320)
            unsafe c.pointee.multiparts = try value.fill(arena).bound(
                to: Cairn__MultipartsAnswer.self)
        case .parts(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 321)
            unsafe c.pointee.parts = try value.fill(arena).bound(to: Cairn__PartsAnswer.self)
        case .access(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 9)
            unsafe c.pointee.access = try value.fill(arena).bound(to: Cairn__AccessAnswer.self)
        case .link(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 10)
            unsafe c.pointee.link = try value.fill(arena).bound(to: Cairn__LinkAnswer.self)
        case .locks(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 310)
            unsafe c.pointee.locks = try value.fill(arena).bound(to: Cairn__LocksAnswer.self)
        case .comments(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 11)
            unsafe c.pointee.comments = try value.fill(arena).bound(to: Cairn__CommentsAnswer.self)
        case .records(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 560)
            unsafe c.pointee.records = try value.fill(arena).bound(to: Cairn__RecordsAnswer.self)
        case .devices(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 12)
            unsafe c.pointee.devices = try value.fill(arena).bound(to: Cairn__DevicesAnswer.self)
        case .found(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 13)
            unsafe c.pointee.found = try value.fill(arena).bound(to: Cairn__SearchAnswer.self)
        case .indexChanges(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 430)
            unsafe c.pointee.index_changes = try value.fill(arena).bound(
                to: Cairn__IndexChangesAnswer.self)
        case .indexItems(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 431)
            unsafe c.pointee.index_items = try value.fill(arena).bound(
                to: Cairn__IndexItemsAnswer.self)
        case .searchScope(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 432)
            unsafe c.pointee.search_scope = try value.fill(arena).bound(
                to: Cairn__SearchScopeAnswer.self)
        case .checkHits(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 433)
            unsafe c.pointee.check_hits = try value.fill(arena).bound(
                to: Cairn__CheckHitsAnswer.self)
        case .fileUsage(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 80)
            unsafe c.pointee.file_usage = try value.fill(arena).bound(
                to: Cairn__FileUsageAnswer.self)
        case .shared(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 14)
            unsafe c.pointee.shared = try value.fill(arena).bound(to: Cairn__SharedAnswer.self)
        case .shares(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 15)
            unsafe c.pointee.shares = try value.fill(arena).bound(to: Cairn__SharesAnswer.self)
        case .activity(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 20)
            unsafe c.pointee.activity = try value.fill(arena).bound(to: Cairn__ActivityAnswer.self)
        case .audit(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 21)
            unsafe c.pointee.audit = try value.fill(arena).bound(to: Cairn__DriveAuditAnswer.self)
        case .policy(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 520)
            unsafe c.pointee.policy = try value.fill(arena).bound(to: Cairn__PolicyAnswer.self)
        case .notices(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 22)
            unsafe c.pointee.notices = try value.fill(arena).bound(to: Cairn__NoticesAnswer.self)
        case .uploads(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 23)
            unsafe c.pointee.uploads = try value.fill(arena).bound(to: Cairn__UploadsAnswer.self)
        case .knownChunks(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 24)
            unsafe c.pointee.known_chunks = try value.fill(arena).bound(
                to: Cairn__KnownChunksAnswer.self)
        case .request(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 30)
            unsafe c.pointee.request = try value.fill(arena).bound(to: Cairn__RequestAnswer.self)
        case .subtree(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 200)
            unsafe c.pointee.subtree = try value.fill(arena).bound(to: Cairn__SubtreeAnswer.self)
        case .folderChanges(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 201)
            unsafe c.pointee.folder_changes = try value.fill(arena).bound(
                to: Cairn__FolderChangesAnswer.self)
        case .fetch(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 202)
            unsafe c.pointee.fetch = try value.fill(arena).bound(to: Cairn__FetchAnswer.self)
        }
        return unsafe Native(c)
    }
}

/// Looks up the stored answer to an earlier transaction of the same user, by its idempotency key.
package struct RequestQuery: Message {
    /// Exactly 16 bytes.
    package var request: FixedBytes<16>
    /// Exactly 32 bytes.
    package var digest: FixedBytes<32>?

    package init(request: FixedBytes<16>, digest: FixedBytes<32>? = nil) {
        self.request = request
        self.digest = digest
    }

    package static let layout = unsafe Layout(cairn__request_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RequestQuery.self)
        request = unsafe try readFixedBytes(c.pointee.request, "RequestQuery.request")
        digest =
            unsafe try c.pointee.has_digest != 0
            ? readFixedBytes(c.pointee.digest, "RequestQuery.digest") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__request_query__init, for: "RequestQuery")
        unsafe c.pointee.request = try arena.bytes(request, "RequestQuery.request")
        if let digest {
            unsafe c.pointee.has_digest = 1
            unsafe c.pointee.digest = try arena.bytes(digest, "RequestQuery.digest")
        }
        return unsafe Native(c)
    }
}

package struct RequestAnswer: Message {
    /// The stored answer. Absent if the drive doesn't know the request.
    package var answer: DriveAnswer?

    package init(answer: DriveAnswer? = nil) {
        self.answer = answer
    }

    package static let layout = unsafe Layout(cairn__request_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RequestAnswer.self)
        answer = unsafe try c.pointee.answer != nil ? DriveAnswer(Native(c.pointee.answer)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__request_answer__init, for: "RequestAnswer")
        if let answer {
            unsafe c.pointee.answer = try answer.fill(arena).bound(to: Cairn__DriveAnswer.self)
        }
        return unsafe Native(c)
    }
}

package struct StatQuery: Message {
    /// The item to look up, or to resolve `path` from. If absent, the drive's root folder is used.
    package var item: UInt64?
    /// A slash-separated path, relative to `item`. At most 32 KiB.
    package var path: String?
    /// Requests that each folder in the answer has an up-to-date `change_last`, the latest change
    /// inside it.
    package var wantsChanges: Bool?
    package var wantsAncestors: Bool?
    package var wantsCollaborators: Bool?

    package init(
        item: UInt64? = nil, path: String? = nil, wantsChanges: Bool? = nil,
        wantsAncestors: Bool? = nil, wantsCollaborators: Bool? = nil
    ) {
        self.item = item
        self.path = path
        self.wantsChanges = wantsChanges
        self.wantsAncestors = wantsAncestors
        self.wantsCollaborators = wantsCollaborators
    }

    package static let layout = unsafe Layout(cairn__stat_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StatQuery.self)
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
        path =
            unsafe try c.pointee.path != nil
            ? readText(c.pointee.path, max: 32768, "StatQuery.path") : nil
        wantsChanges = unsafe c.pointee.has_wants_changes != 0 ? c.pointee.wants_changes != 0 : nil
        wantsAncestors =
            unsafe c.pointee.has_wants_ancestors != 0 ? c.pointee.wants_ancestors != 0 : nil
        wantsCollaborators =
            unsafe c.pointee.has_wants_collaborators != 0 ? c.pointee.wants_collaborators != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__stat_query__init, for: "StatQuery")
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        if let path {
            unsafe c.pointee.path = try arena.text(path, max: 32768, "StatQuery.path")
        }
        if let wantsChanges {
            unsafe c.pointee.has_wants_changes = 1
            unsafe c.pointee.wants_changes = wantsChanges ? 1 : 0
        }
        if let wantsAncestors {
            unsafe c.pointee.has_wants_ancestors = 1
            unsafe c.pointee.wants_ancestors = wantsAncestors ? 1 : 0
        }
        if let wantsCollaborators {
            unsafe c.pointee.has_wants_collaborators = 1
            unsafe c.pointee.wants_collaborators = wantsCollaborators ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct StatAnswer: Message {
    package var info: ItemInfo
    package var details: DetailsRow
    package var isStarred: Bool
    /// The actor's role on the item.
    package var role: AccessRole
    /// Set if the drive has any lock. Otherwise a `LocksQuery` would find nothing.
    package var mayBeLocked: Bool?
    /// The item's ancestor folders, outermost first. They include only those below the nearest
    /// ancestor that the requester may not see. At most 128 items.
    package var ancestors: [AncestorInfo]
    package var collaborators: CollaboratorList?

    package init(
        info: ItemInfo, details: DetailsRow, isStarred: Bool, role: AccessRole,
        mayBeLocked: Bool? = nil, ancestors: [AncestorInfo] = [],
        collaborators: CollaboratorList? = nil
    ) {
        self.info = info
        self.details = details
        self.isStarred = isStarred
        self.role = role
        self.mayBeLocked = mayBeLocked
        self.ancestors = ancestors
        self.collaborators = collaborators
    }

    package static let layout = unsafe Layout(cairn__stat_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StatAnswer.self)
        info = unsafe try ItemInfo(Native(c.pointee.info))
        details = unsafe try DetailsRow(Native(c.pointee.details))
        isStarred = unsafe c.pointee.is_starred != 0
        role = unsafe try readValue(c.pointee.role.rawValue, "StatAnswer.role")
        mayBeLocked = unsafe c.pointee.has_may_be_locked != 0 ? c.pointee.may_be_locked != 0 : nil
        ancestors = unsafe try readList(
            c.pointee.ancestors, count: c.pointee.n_ancestors, max: 128, "StatAnswer.ancestors"
        ) { item throws(SchemaError) in unsafe try AncestorInfo(Native(item)) }
        collaborators =
            unsafe try c.pointee.collaborators != nil
            ? CollaboratorList(Native(c.pointee.collaborators)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__stat_answer__init, for: "StatAnswer")
        unsafe c.pointee.info = try info.fill(arena).bound(to: Cairn__ItemInfo.self)
        unsafe c.pointee.details = try details.fill(arena).bound(to: Cairn__DetailsRow.self)
        unsafe c.pointee.is_starred = isStarred ? 1 : 0
        unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        if let mayBeLocked {
            unsafe c.pointee.has_may_be_locked = 1
            unsafe c.pointee.may_be_locked = mayBeLocked ? 1 : 0
        }
        unsafe (c.pointee.ancestors, c.pointee.n_ancestors) = try arena.list(
            ancestors, max: 128, "StatAnswer.ancestors"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AncestorInfo.self)
        }
        if let collaborators {
            unsafe c.pointee.collaborators = try collaborators.fill(arena).bound(
                to: Cairn__CollaboratorList.self)
        }
        return unsafe Native(c)
    }
}

/// Lists the unexpired locks that cover an item.
package struct LocksQuery: Message {
    package var item: UInt64
    /// Also lists the locks on the folder's children themselves.
    package var wantsChildren: Bool?

    package init(item: UInt64, wantsChildren: Bool? = nil) {
        self.item = item
        self.wantsChildren = wantsChildren
    }

    package static let layout = unsafe Layout(cairn__locks_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LocksQuery.self)
        item = unsafe c.pointee.item
        wantsChildren =
            unsafe c.pointee.has_wants_children != 0 ? c.pointee.wants_children != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__locks_query__init, for: "LocksQuery")
        unsafe c.pointee.item = item
        if let wantsChildren {
            unsafe c.pointee.has_wants_children = 1
            unsafe c.pointee.wants_children = wantsChildren ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct LocksAnswer: Message {
    /// At most 1000 items.
    package var locks: [LockInfo]

    package init(locks: [LockInfo] = []) {
        self.locks = locks
    }

    package static let layout = unsafe Layout(cairn__locks_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LocksAnswer.self)
        locks = unsafe try readList(
            c.pointee.locks, count: c.pointee.n_locks, max: 1000, "LocksAnswer.locks"
        ) { item throws(SchemaError) in unsafe try LockInfo(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__locks_answer__init, for: "LocksAnswer")
        unsafe (c.pointee.locks, c.pointee.n_locks) = try arena.list(
            locks, max: 1000, "LocksAnswer.locks"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__LockInfo.self)
        }
        return unsafe Native(c)
    }
}

package struct AncestorInfo: Message {
    package var item: UInt64
    /// At most 255 bytes.
    package var name: String

    package init(item: UInt64, name: String) {
        self.item = item
        self.name = name
    }

    package static let layout = unsafe Layout(cairn__ancestor_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AncestorInfo.self)
        item = unsafe c.pointee.item
        name = unsafe try readText(c.pointee.name, max: 255, "AncestorInfo.name")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__ancestor_info__init, for: "AncestorInfo")
        unsafe c.pointee.item = item
        unsafe c.pointee.name = try arena.text(name, max: 255, "AncestorInfo.name")
        return unsafe Native(c)
    }
}

/// The users, groups and domains that have been granted access to an item. An actor who may not
/// share the item learns only about their own access.
package struct CollaboratorList: Message {
    /// At most 100 items.
    package var items: [CollaboratorInfo]
    /// True if the list of collaborators may be incomplete.
    package var isCut: Bool

    package init(items: [CollaboratorInfo] = [], isCut: Bool) {
        self.items = items
        self.isCut = isCut
    }

    package static let layout = unsafe Layout(cairn__collaborator_list__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CollaboratorList.self)
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 100, "CollaboratorList.items"
        ) { item throws(SchemaError) in unsafe try CollaboratorInfo(Native(item)) }
        isCut = unsafe c.pointee.is_cut != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__collaborator_list__init, for: "CollaboratorList")
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 100, "CollaboratorList.items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__CollaboratorInfo.self)
        }
        unsafe c.pointee.is_cut = isCut ? 1 : 0
        return unsafe Native(c)
    }
}

package struct CollaboratorInfo: Message {
    package var principal: Principal
    package var role: AccessRole

    package init(principal: Principal, role: AccessRole) {
        self.principal = principal
        self.role = role
    }

    package static let layout = unsafe Layout(cairn__collaborator_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CollaboratorInfo.self)
        principal = unsafe try Principal(Native(c.pointee.principal))
        role = unsafe try readValue(c.pointee.role.rawValue, "CollaboratorInfo.role")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__collaborator_info__init, for: "CollaboratorInfo")
        unsafe c.pointee.principal = try principal.fill(arena).bound(to: Cairn__Principal.self)
        unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        return unsafe Native(c)
    }
}

/// An item as it appears in a folder listing.
package struct ItemInfo: Message {
    package var parent: UInt64
    /// At most 255 bytes.
    package var name: String
    package var entry: EntryRow
    /// Set if the item itself was trashed, and not only one of its ancestors.
    package var trashed: TrashMark?
    /// In search results: the slash-separated path of the ancestors that the actor may see.
    /// At most 32 KiB.
    package var path: String?
    /// In lists: set if the actor has starred the item.
    package var isStarred: Bool?

    package init(
        parent: UInt64, name: String, entry: EntryRow, trashed: TrashMark? = nil,
        path: String? = nil, isStarred: Bool? = nil
    ) {
        self.parent = parent
        self.name = name
        self.entry = entry
        self.trashed = trashed
        self.path = path
        self.isStarred = isStarred
    }

    package static let layout = unsafe Layout(cairn__item_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ItemInfo.self)
        parent = unsafe c.pointee.parent
        name = unsafe try readText(c.pointee.name, max: 255, "ItemInfo.name")
        entry = unsafe try EntryRow(Native(c.pointee.entry))
        trashed = unsafe try c.pointee.trashed != nil ? TrashMark(Native(c.pointee.trashed)) : nil
        path =
            unsafe try c.pointee.path != nil
            ? readText(c.pointee.path, max: 32768, "ItemInfo.path") : nil
        isStarred = unsafe c.pointee.has_is_starred != 0 ? c.pointee.is_starred != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__item_info__init, for: "ItemInfo")
        unsafe c.pointee.parent = parent
        unsafe c.pointee.name = try arena.text(name, max: 255, "ItemInfo.name")
        unsafe c.pointee.entry = try entry.fill(arena).bound(to: Cairn__EntryRow.self)
        if let trashed {
            unsafe c.pointee.trashed = try trashed.fill(arena).bound(to: Cairn__TrashMark.self)
        }
        if let path {
            unsafe c.pointee.path = try arena.text(path, max: 32768, "ItemInfo.path")
        }
        if let isStarred {
            unsafe c.pointee.has_is_starred = 1
            unsafe c.pointee.is_starred = isStarred ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct ListQuery: Message {
    package var folder: UInt64
    package var order: ListOrder
    package var isDescending: Bool
    /// The page size, in items.
    package var countMax: UInt32
    /// The cursor from the previous page. At most 1 KiB.
    package var cursor: [UInt8]?
    /// Requests that each folder in the answer has an up-to-date `change_last`, the latest change
    /// inside it.
    package var wantsChanges: Bool?
    /// An offset: the number of entries to skip after the cursor, including those that the actor may
    /// not see. Counts above `Limits.skippedCountMax` are lowered to it.
    package var skippedCount: UInt32?
    /// Requests the page's fingerprint. These are the fingerprints of the pages that the gateway has
    /// cached, 32 bytes each. From format version 6 on. At most 256 bytes.
    package var knownFingerprints: [UInt8]?

    package init(
        folder: UInt64, order: ListOrder, isDescending: Bool, countMax: UInt32,
        cursor: [UInt8]? = nil, wantsChanges: Bool? = nil, skippedCount: UInt32? = nil,
        knownFingerprints: [UInt8]? = nil
    ) {
        self.folder = folder
        self.order = order
        self.isDescending = isDescending
        self.countMax = countMax
        self.cursor = cursor
        self.wantsChanges = wantsChanges
        self.skippedCount = skippedCount
        self.knownFingerprints = knownFingerprints
    }

    package static let layout = unsafe Layout(cairn__list_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ListQuery.self)
        folder = unsafe c.pointee.folder
        order = unsafe try readValue(c.pointee.order.rawValue, "ListQuery.order")
        isDescending = unsafe c.pointee.is_descending != 0
        countMax = unsafe c.pointee.count_max
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 1024, "ListQuery.cursor") : nil
        wantsChanges = unsafe c.pointee.has_wants_changes != 0 ? c.pointee.wants_changes != 0 : nil
        skippedCount = unsafe c.pointee.has_skipped_count != 0 ? c.pointee.skipped_count : nil
        knownFingerprints =
            unsafe try c.pointee.has_known_fingerprints != 0
            ? readBytes(c.pointee.known_fingerprints, max: 256, "ListQuery.known_fingerprints")
            : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__list_query__init, for: "ListQuery")
        unsafe c.pointee.folder = folder
        unsafe c.pointee.order = Cairn__ListOrder(rawValue: order.rawValue)
        unsafe c.pointee.is_descending = isDescending ? 1 : 0
        unsafe c.pointee.count_max = countMax
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 1024, "ListQuery.cursor")
        }
        if let wantsChanges {
            unsafe c.pointee.has_wants_changes = 1
            unsafe c.pointee.wants_changes = wantsChanges ? 1 : 0
        }
        if let skippedCount {
            unsafe c.pointee.has_skipped_count = 1
            unsafe c.pointee.skipped_count = skippedCount
        }
        if let knownFingerprints {
            unsafe c.pointee.has_known_fingerprints = 1
            unsafe c.pointee.known_fingerprints = try arena.bytes(
                knownFingerprints, max: 256, "ListQuery.known_fingerprints")
        }
        return unsafe Native(c)
    }
}

package struct ListAnswer: Message {
    /// At most 1000 items.
    package var items: [ItemInfo]
    /// Set if more pages follow. At most 1 KiB.
    package var cursor: [UInt8]?
    /// The total number of children in the folder.
    package var childCount: UInt32
    /// The number of children that the actor may see, if it is known.
    package var visibleCount: UInt32?
    /// Identifies `items`, which are left out if the gateway knows them. Absent if the page can't be
    /// cached. Exactly 32 bytes.
    package var fingerprint: FixedBytes<32>?

    package init(
        items: [ItemInfo] = [], cursor: [UInt8]? = nil, childCount: UInt32,
        visibleCount: UInt32? = nil, fingerprint: FixedBytes<32>? = nil
    ) {
        self.items = items
        self.cursor = cursor
        self.childCount = childCount
        self.visibleCount = visibleCount
        self.fingerprint = fingerprint
    }

    package static let layout = unsafe Layout(cairn__list_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ListAnswer.self)
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 1000, "ListAnswer.items"
        ) { item throws(SchemaError) in unsafe try ItemInfo(Native(item)) }
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 1024, "ListAnswer.cursor") : nil
        childCount = unsafe c.pointee.child_count
        visibleCount = unsafe c.pointee.has_visible_count != 0 ? c.pointee.visible_count : nil
        fingerprint =
            unsafe try c.pointee.has_fingerprint != 0
            ? readFixedBytes(c.pointee.fingerprint, "ListAnswer.fingerprint") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__list_answer__init, for: "ListAnswer")
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 1000, "ListAnswer.items"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__ItemInfo.self)
        }
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 1024, "ListAnswer.cursor")
        }
        unsafe c.pointee.child_count = childCount
        if let visibleCount {
            unsafe c.pointee.has_visible_count = 1
            unsafe c.pointee.visible_count = visibleCount
        }
        if let fingerprint {
            unsafe c.pointee.has_fingerprint = 1
            unsafe c.pointee.fingerprint = try arena.bytes(fingerprint, "ListAnswer.fingerprint")
        }
        return unsafe Native(c)
    }
}

/// Reads an item that isn't in the trash, and a page of its children in the order of their names.
package struct BrowseQuery: Message {
    package var item: ItemReference
    /// The cluster's epoch, which is part of a folder's tag.
    package var epoch: UInt64
    /// The page size, in items; 0 for no children.
    package var countMax: UInt32
    package var wantsProperties: Bool
    /// The position from the previous page.
    package var position: BrowsePosition?
    /// Asks for this name, or a numbered form of it, that no child has in any case. At most 64 bytes.
    package var wantedName: String?

    package init(
        item: ItemReference, epoch: UInt64, countMax: UInt32, wantsProperties: Bool,
        position: BrowsePosition? = nil, wantedName: String? = nil
    ) {
        self.item = item
        self.epoch = epoch
        self.countMax = countMax
        self.wantsProperties = wantsProperties
        self.position = position
        self.wantedName = wantedName
    }

    package static let layout = unsafe Layout(cairn__browse_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BrowseQuery.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        epoch = unsafe c.pointee.epoch
        countMax = unsafe c.pointee.count_max
        wantsProperties = unsafe c.pointee.wants_properties != 0
        position =
            unsafe try c.pointee.position != nil ? BrowsePosition(Native(c.pointee.position)) : nil
        wantedName =
            unsafe try c.pointee.wanted_name != nil
            ? readText(c.pointee.wanted_name, max: 64, "BrowseQuery.wanted_name") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__browse_query__init, for: "BrowseQuery")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.epoch = epoch
        unsafe c.pointee.count_max = countMax
        unsafe c.pointee.wants_properties = wantsProperties ? 1 : 0
        if let position {
            unsafe c.pointee.position = try position.fill(arena).bound(
                to: Cairn__BrowsePosition.self)
        }
        if let wantedName {
            unsafe c.pointee.wanted_name = try arena.text(
                wantedName, max: 64, "BrowseQuery.wanted_name")
        }
        return unsafe Native(c)
    }
}

package struct BrowsePosition: Message {
    /// The key of the last child that was listed. At most 1 KiB.
    package var after: [UInt8]
    /// The sequence number of the drive's last change when the page was read.
    package var sequence: UInt64

    package init(after: [UInt8], sequence: UInt64) {
        self.after = after
        self.sequence = sequence
    }

    package static let layout = unsafe Layout(cairn__browse_position__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BrowsePosition.self)
        after = unsafe try readBytes(c.pointee.after, max: 1024, "BrowsePosition.after")
        sequence = unsafe c.pointee.sequence
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__browse_position__init, for: "BrowsePosition")
        unsafe c.pointee.after = try arena.bytes(after, max: 1024, "BrowsePosition.after")
        unsafe c.pointee.sequence = sequence
        return unsafe Native(c)
    }
}

package struct BrowseAnswer: Message {
    package var item: BrowsedItem
    /// At most 1000 items.
    package var children: [BrowsedItem]
    /// The children that have been moved or renamed to a place before this page, since the previous
    /// page was read. At most 1000 items.
    package var moved: [BrowsedItem]
    /// Set if more pages follow.
    package var position: BrowsePosition?
    /// The answer to `wanted_name`; absent if too many of its forms are taken. At most 255 bytes.
    package var freeName: String?
    /// For the owner: set if other drives share items with their account.
    package var hasShares: Bool?
    /// Set if the drive has locks.
    package var mayBeLocked: Bool?

    package init(
        item: BrowsedItem, children: [BrowsedItem] = [], moved: [BrowsedItem] = [],
        position: BrowsePosition? = nil, freeName: String? = nil, hasShares: Bool? = nil,
        mayBeLocked: Bool? = nil
    ) {
        self.item = item
        self.children = children
        self.moved = moved
        self.position = position
        self.freeName = freeName
        self.hasShares = hasShares
        self.mayBeLocked = mayBeLocked
    }

    package static let layout = unsafe Layout(cairn__browse_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BrowseAnswer.self)
        item = unsafe try BrowsedItem(Native(c.pointee.item))
        children = unsafe try readList(
            c.pointee.children, count: c.pointee.n_children, max: 1000, "BrowseAnswer.children"
        ) { item throws(SchemaError) in unsafe try BrowsedItem(Native(item)) }
        moved = unsafe try readList(
            c.pointee.moved, count: c.pointee.n_moved, max: 1000, "BrowseAnswer.moved"
        ) { item throws(SchemaError) in unsafe try BrowsedItem(Native(item)) }
        position =
            unsafe try c.pointee.position != nil ? BrowsePosition(Native(c.pointee.position)) : nil
        freeName =
            unsafe try c.pointee.free_name != nil
            ? readText(c.pointee.free_name, max: 255, "BrowseAnswer.free_name") : nil
        hasShares = unsafe c.pointee.has_has_shares != 0 ? c.pointee.has_shares != 0 : nil
        mayBeLocked = unsafe c.pointee.has_may_be_locked != 0 ? c.pointee.may_be_locked != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__browse_answer__init, for: "BrowseAnswer")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__BrowsedItem.self)
        unsafe (c.pointee.children, c.pointee.n_children) = try arena.list(
            children, max: 1000, "BrowseAnswer.children"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__BrowsedItem.self)
        }
        unsafe (c.pointee.moved, c.pointee.n_moved) = try arena.list(
            moved, max: 1000, "BrowseAnswer.moved"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__BrowsedItem.self)
        }
        if let position {
            unsafe c.pointee.position = try position.fill(arena).bound(
                to: Cairn__BrowsePosition.self)
        }
        if let freeName {
            unsafe c.pointee.free_name = try arena.text(
                freeName, max: 255, "BrowseAnswer.free_name")
        }
        if let hasShares {
            unsafe c.pointee.has_has_shares = 1
            unsafe c.pointee.has_shares = hasShares ? 1 : 0
        }
        if let mayBeLocked {
            unsafe c.pointee.has_may_be_locked = 1
            unsafe c.pointee.may_be_locked = mayBeLocked ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct BrowsedItem: Message {
    /// A folder's `change_last` is up to date.
    package var info: ItemInfo
    package var role: AccessRole
    /// For a folder: the part of its tag that depends on the epoch and on the actor's rights.
    package var stamp: UInt64?
    /// At most 64 items.
    package var properties: [Property]
    /// The ancestors that the actor may see, as in `StatAnswer`. At most 128 items.
    package var ancestors: [AncestorInfo]

    package init(
        info: ItemInfo, role: AccessRole, stamp: UInt64? = nil, properties: [Property] = [],
        ancestors: [AncestorInfo] = []
    ) {
        self.info = info
        self.role = role
        self.stamp = stamp
        self.properties = properties
        self.ancestors = ancestors
    }

    package static let layout = unsafe Layout(cairn__browsed_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BrowsedItem.self)
        info = unsafe try ItemInfo(Native(c.pointee.info))
        role = unsafe try readValue(c.pointee.role.rawValue, "BrowsedItem.role")
        stamp = unsafe c.pointee.has_stamp != 0 ? c.pointee.stamp : nil
        properties = unsafe try readList(
            c.pointee.properties, count: c.pointee.n_properties, max: 64, "BrowsedItem.properties"
        ) { item throws(SchemaError) in unsafe try Property(Native(item)) }
        ancestors = unsafe try readList(
            c.pointee.ancestors, count: c.pointee.n_ancestors, max: 128, "BrowsedItem.ancestors"
        ) { item throws(SchemaError) in unsafe try AncestorInfo(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__browsed_item__init, for: "BrowsedItem")
        unsafe c.pointee.info = try info.fill(arena).bound(to: Cairn__ItemInfo.self)
        unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        if let stamp {
            unsafe c.pointee.has_stamp = 1
            unsafe c.pointee.stamp = stamp
        }
        unsafe (c.pointee.properties, c.pointee.n_properties) = try arena.list(
            properties, max: 64, "BrowsedItem.properties"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Property.self)
        }
        unsafe (c.pointee.ancestors, c.pointee.n_ancestors) = try arena.list(
            ancestors, max: 128, "BrowsedItem.ancestors"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AncestorInfo.self)
        }
        return unsafe Native(c)
    }
}

/// Reads several items. Items that are in the trash, gone or hidden are left out.
package struct LookUpQuery: Message {
    /// At most 1000 items.
    package var items: [ItemNumber]
    /// The cluster's epoch, which is part of a folder's tag.
    package var epoch: UInt64
    package var wantsProperties: Bool
    package var wantsAncestors: Bool

    package init(
        items: [ItemNumber] = [], epoch: UInt64, wantsProperties: Bool, wantsAncestors: Bool
    ) {
        self.items = items
        self.epoch = epoch
        self.wantsProperties = wantsProperties
        self.wantsAncestors = wantsAncestors
    }

    package static let layout = unsafe Layout(cairn__look_up_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LookUpQuery.self)
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 1000, "LookUpQuery.items"
        ) { item throws(SchemaError) in unsafe try ItemNumber(Native(item)) }
        epoch = unsafe c.pointee.epoch
        wantsProperties = unsafe c.pointee.wants_properties != 0
        wantsAncestors = unsafe c.pointee.wants_ancestors != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__look_up_query__init, for: "LookUpQuery")
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 1000, "LookUpQuery.items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ItemNumber.self)
        }
        unsafe c.pointee.epoch = epoch
        unsafe c.pointee.wants_properties = wantsProperties ? 1 : 0
        unsafe c.pointee.wants_ancestors = wantsAncestors ? 1 : 0
        return unsafe Native(c)
    }
}

package struct LookUpAnswer: Message {
    /// At most 1000 items.
    package var items: [BrowsedItem]
    /// How many of the requested items the answer covers: as many as fit, and at least one.
    package var examinedCount: UInt32

    package init(items: [BrowsedItem] = [], examinedCount: UInt32) {
        self.items = items
        self.examinedCount = examinedCount
    }

    package static let layout = unsafe Layout(cairn__look_up_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LookUpAnswer.self)
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 1000, "LookUpAnswer.items"
        ) { item throws(SchemaError) in unsafe try BrowsedItem(Native(item)) }
        examinedCount = unsafe c.pointee.examined_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__look_up_answer__init, for: "LookUpAnswer")
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 1000, "LookUpAnswer.items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__BrowsedItem.self)
        }
        unsafe c.pointee.examined_count = examinedCount
        return unsafe Native(c)
    }
}

/// Looks up an S3 object, or a bucket if the key is empty. The answer is a `ManifestAnswer`, which
/// has only `info` for a folder.
package struct ObjectQuery: Message {
    /// The bucket and the key, joined by a slash. At most 32 KiB.
    package var path: String

    package init(path: String) {
        self.path = path
    }

    package static let layout = unsafe Layout(cairn__object_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ObjectQuery.self)
        path = unsafe try readText(c.pointee.path, max: 32768, "ObjectQuery.path")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__object_query__init, for: "ObjectQuery")
        unsafe c.pointee.path = try arena.text(path, max: 32768, "ObjectQuery.path")
        return unsafe Native(c)
    }
}

/// Lists the S3 objects below a folder, in the order of their keys' bytes. All keys in the query and
/// in its answer are relative to that folder.
package struct ObjectsQuery: Message {
    /// The folder's path, which begins with a bucket and ends in a slash. It is empty for the drive's
    /// root. At most 32 KiB.
    package var folder: String
    /// The beginning that the names of the folder's listed children have. At most 1 KiB.
    package var prefix: [UInt8]
    /// Keys that have these bytes after the prefix are listed as common prefixes. At most 1 KiB.
    package var delimiter: [UInt8]?
    /// The lowest key to list. At most 32 KiB.
    package var start: [UInt8]
    package var countMax: UInt32

    package init(
        folder: String, prefix: [UInt8], delimiter: [UInt8]? = nil, start: [UInt8], countMax: UInt32
    ) {
        self.folder = folder
        self.prefix = prefix
        self.delimiter = delimiter
        self.start = start
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__objects_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ObjectsQuery.self)
        folder = unsafe try readText(c.pointee.folder, max: 32768, "ObjectsQuery.folder")
        prefix = unsafe try readBytes(c.pointee.prefix, max: 1024, "ObjectsQuery.prefix")
        delimiter =
            unsafe try c.pointee.has_delimiter != 0
            ? readBytes(c.pointee.delimiter, max: 1024, "ObjectsQuery.delimiter") : nil
        start = unsafe try readBytes(c.pointee.start, max: 32768, "ObjectsQuery.start")
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__objects_query__init, for: "ObjectsQuery")
        unsafe c.pointee.folder = try arena.text(folder, max: 32768, "ObjectsQuery.folder")
        unsafe c.pointee.prefix = try arena.bytes(prefix, max: 1024, "ObjectsQuery.prefix")
        if let delimiter {
            unsafe c.pointee.has_delimiter = 1
            unsafe c.pointee.delimiter = try arena.bytes(
                delimiter, max: 1024, "ObjectsQuery.delimiter")
        }
        unsafe c.pointee.start = try arena.bytes(start, max: 32768, "ObjectsQuery.start")
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct ObjectsAnswer: Message {
    /// A page can be short, or empty. At most 1000 items.
    package var objects: [ListedObject]
    /// The `start` of the next page, if there is one. At most 32 KiB.
    package var next: [UInt8]?
    /// The folder that needs `BuildKeyIndex` before the listing can continue.
    package var unindexedFolder: UInt64?

    package init(objects: [ListedObject] = [], next: [UInt8]? = nil, unindexedFolder: UInt64? = nil)
    {
        self.objects = objects
        self.next = next
        self.unindexedFolder = unindexedFolder
    }

    package static let layout = unsafe Layout(cairn__objects_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ObjectsAnswer.self)
        objects = unsafe try readList(
            c.pointee.objects, count: c.pointee.n_objects, max: 1000, "ObjectsAnswer.objects"
        ) { item throws(SchemaError) in unsafe try ListedObject(Native(item)) }
        next =
            unsafe try c.pointee.has_next != 0
            ? readBytes(c.pointee.next, max: 32768, "ObjectsAnswer.next") : nil
        unindexedFolder =
            unsafe c.pointee.has_unindexed_folder != 0 ? c.pointee.unindexed_folder : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__objects_answer__init, for: "ObjectsAnswer")
        unsafe (c.pointee.objects, c.pointee.n_objects) = try arena.list(
            objects, max: 1000, "ObjectsAnswer.objects"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ListedObject.self)
        }
        if let next {
            unsafe c.pointee.has_next = 1
            unsafe c.pointee.next = try arena.bytes(next, max: 32768, "ObjectsAnswer.next")
        }
        if let unindexedFolder {
            unsafe c.pointee.has_unindexed_folder = 1
            unsafe c.pointee.unindexed_folder = unindexedFolder
        }
        return unsafe Native(c)
    }
}

package struct ListedObject: Message {
    /// At most 32 KiB.
    package var key: String
    /// Absent for a common prefix.
    package var entry: EntryRow?
    /// For a common prefix: when the first item with that prefix was created.
    package var created: UInt64?

    package init(key: String, entry: EntryRow? = nil, created: UInt64? = nil) {
        self.key = key
        self.entry = entry
        self.created = created
    }

    package static let layout = unsafe Layout(cairn__listed_object__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ListedObject.self)
        key = unsafe try readText(c.pointee.key, max: 32768, "ListedObject.key")
        entry = unsafe try c.pointee.entry != nil ? EntryRow(Native(c.pointee.entry)) : nil
        created = unsafe c.pointee.has_created != 0 ? c.pointee.created : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__listed_object__init, for: "ListedObject")
        unsafe c.pointee.key = try arena.text(key, max: 32768, "ListedObject.key")
        if let entry {
            unsafe c.pointee.entry = try entry.fill(arena).bound(to: Cairn__EntryRow.self)
        }
        if let created {
            unsafe c.pointee.has_created = 1
            unsafe c.pointee.created = created
        }
        return unsafe Native(c)
    }
}

/// Lists the items that the actor has moved to another user's trash and may restore, latest first.
/// The answer is a `ListAnswer` without counts. A page can be short, or empty.
package struct TrashedQuery: Message {
    /// Also lists the items that others have trashed, if the actor may restore them.
    package var includesOthers: Bool?
    package var countMax: UInt32
    /// The cursor from the previous page. At most 1 KiB.
    package var cursor: [UInt8]?

    package init(includesOthers: Bool? = nil, countMax: UInt32, cursor: [UInt8]? = nil) {
        self.includesOthers = includesOthers
        self.countMax = countMax
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__trashed_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TrashedQuery.self)
        includesOthers =
            unsafe c.pointee.has_includes_others != 0 ? c.pointee.includes_others != 0 : nil
        countMax = unsafe c.pointee.count_max
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 1024, "TrashedQuery.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__trashed_query__init, for: "TrashedQuery")
        if let includesOthers {
            unsafe c.pointee.has_includes_others = 1
            unsafe c.pointee.includes_others = includesOthers ? 1 : 0
        }
        unsafe c.pointee.count_max = countMax
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 1024, "TrashedQuery.cursor")
        }
        return unsafe Native(c)
    }
}

package struct ChangesQuery: Message {
    /// The sequence number of the last change that the caller knows.
    package var after: UInt64
    package var countMax: UInt32
    /// The `time_seen` that an earlier answer gave for the change at `after`. If the stored time
    /// differs, the drive was rolled back, and the error is `rewound`.
    package var timeSeen: UInt64?
    /// A hint: an item of this drive that is shared with the requester. It saves searching for a grant
    /// that lets the requester read the change feed.
    package var sharedItem: UInt64?
    /// If set, the answer has no changes, only the feed position before the first change at or after
    /// this time.
    package var since: UInt64?
    package var wantsPaths: Bool?

    package init(
        after: UInt64, countMax: UInt32, timeSeen: UInt64? = nil, sharedItem: UInt64? = nil,
        since: UInt64? = nil, wantsPaths: Bool? = nil
    ) {
        self.after = after
        self.countMax = countMax
        self.timeSeen = timeSeen
        self.sharedItem = sharedItem
        self.since = since
        self.wantsPaths = wantsPaths
    }

    package static let layout = unsafe Layout(cairn__changes_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangesQuery.self)
        after = unsafe c.pointee.after
        countMax = unsafe c.pointee.count_max
        timeSeen = unsafe c.pointee.has_time_seen != 0 ? c.pointee.time_seen : nil
        sharedItem = unsafe c.pointee.has_shared_item != 0 ? c.pointee.shared_item : nil
        since = unsafe c.pointee.has_since != 0 ? c.pointee.since : nil
        wantsPaths = unsafe c.pointee.has_wants_paths != 0 ? c.pointee.wants_paths != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__changes_query__init, for: "ChangesQuery")
        unsafe c.pointee.after = after
        unsafe c.pointee.count_max = countMax
        if let timeSeen {
            unsafe c.pointee.has_time_seen = 1
            unsafe c.pointee.time_seen = timeSeen
        }
        if let sharedItem {
            unsafe c.pointee.has_shared_item = 1
            unsafe c.pointee.shared_item = sharedItem
        }
        if let since {
            unsafe c.pointee.has_since = 1
            unsafe c.pointee.since = since
        }
        if let wantsPaths {
            unsafe c.pointee.has_wants_paths = 1
            unsafe c.pointee.wants_paths = wantsPaths ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// Asks which of a gateway's listeners can see the changes after a position. The query's own actor is
/// ignored. From format version 6 on.
package struct AudienceQuery: Message {
    /// If absent, the answer has only the end of the feed.
    package var after: FeedPosition?
    /// At most 250 items.
    package var actors: [Actor]

    package init(after: FeedPosition? = nil, actors: [Actor] = []) {
        self.after = after
        self.actors = actors
    }

    package static let layout = unsafe Layout(cairn__audience_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AudienceQuery.self)
        after = unsafe try c.pointee.after != nil ? FeedPosition(Native(c.pointee.after)) : nil
        actors = unsafe try readList(
            c.pointee.actors, count: c.pointee.n_actors, max: 250, "AudienceQuery.actors"
        ) { item throws(SchemaError) in unsafe try Actor(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__audience_query__init, for: "AudienceQuery")
        if let after {
            unsafe c.pointee.after = try after.fill(arena).bound(to: Cairn__FeedPosition.self)
        }
        unsafe (c.pointee.actors, c.pointee.n_actors) = try arena.list(
            actors, max: 250, "AudienceQuery.actors"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Actor.self) }
        return unsafe Native(c)
    }
}

package struct AudienceAnswer: Message {
    /// The end of the feed.
    package var head: FeedPosition
    /// A `ChangeVisibility` for each actor. At most 250 bytes.
    package var visibilities: [UInt8]

    package init(head: FeedPosition, visibilities: [UInt8]) {
        self.head = head
        self.visibilities = visibilities
    }

    package static let layout = unsafe Layout(cairn__audience_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AudienceAnswer.self)
        head = unsafe try FeedPosition(Native(c.pointee.head))
        visibilities = unsafe try readBytes(
            c.pointee.visibilities, max: 250, "AudienceAnswer.visibilities")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__audience_answer__init, for: "AudienceAnswer")
        unsafe c.pointee.head = try head.fill(arena).bound(to: Cairn__FeedPosition.self)
        unsafe c.pointee.visibilities = try arena.bytes(
            visibilities, max: 250, "AudienceAnswer.visibilities")
        return unsafe Native(c)
    }
}

package struct ChangesAnswer: Message {
    /// At most 1000 items.
    package var changes: [Change]
    /// The sequence number of the last change that this page covers, which is the next cursor.
    package var sequenceSeen: UInt64
    /// The sequence number of the drive's latest change. More changes follow if it exceeds
    /// `sequence_seen`.
    package var sequenceLast: UInt64
    /// The time of the change at `sequence_seen`; before the first change, the drive's creation time.
    package var timeSeen: UInt64?

    package init(
        changes: [Change] = [], sequenceSeen: UInt64, sequenceLast: UInt64, timeSeen: UInt64? = nil
    ) {
        self.changes = changes
        self.sequenceSeen = sequenceSeen
        self.sequenceLast = sequenceLast
        self.timeSeen = timeSeen
    }

    package static let layout = unsafe Layout(cairn__changes_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangesAnswer.self)
        changes = unsafe try readList(
            c.pointee.changes, count: c.pointee.n_changes, max: 1000, "ChangesAnswer.changes"
        ) { item throws(SchemaError) in unsafe try Change(Native(item)) }
        sequenceSeen = unsafe c.pointee.sequence_seen
        sequenceLast = unsafe c.pointee.sequence_last
        timeSeen = unsafe c.pointee.has_time_seen != 0 ? c.pointee.time_seen : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__changes_answer__init, for: "ChangesAnswer")
        unsafe (c.pointee.changes, c.pointee.n_changes) = try arena.list(
            changes, max: 1000, "ChangesAnswer.changes"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Change.self) }
        unsafe c.pointee.sequence_seen = sequenceSeen
        unsafe c.pointee.sequence_last = sequenceLast
        if let timeSeen {
            unsafe c.pointee.has_time_seen = 1
            unsafe c.pointee.time_seen = timeSeen
        }
        return unsafe Native(c)
    }
}

/// A change in the feed. The owner gets the row as it was written. Other actors get the item's
/// current name and folder, so a folder may appear before the change that created it. They don't
/// learn whose access was changed.
package struct Change: Message {
    package var sequence: UInt64
    package var change: ChangeRow
    /// The item's slash-separated path, as far as the actor may see it; for a trashed item, its former
    /// path. Absent if the folder is no longer in the tree. At most 32 KiB.
    package var path: String?
    /// The changed file's current metadata. Set if the query has `ActivityQuery.wants_saved_files`.
    package var info: ItemInfo?

    package init(sequence: UInt64, change: ChangeRow, path: String? = nil, info: ItemInfo? = nil) {
        self.sequence = sequence
        self.change = change
        self.path = path
        self.info = info
    }

    package static let layout = unsafe Layout(cairn__change__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Change.self)
        sequence = unsafe c.pointee.sequence
        change = unsafe try ChangeRow(Native(c.pointee.change))
        path =
            unsafe try c.pointee.path != nil
            ? readText(c.pointee.path, max: 32768, "Change.path") : nil
        info = unsafe try c.pointee.info != nil ? ItemInfo(Native(c.pointee.info)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__change__init, for: "Change")
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.change = try change.fill(arena).bound(to: Cairn__ChangeRow.self)
        if let path {
            unsafe c.pointee.path = try arena.text(path, max: 32768, "Change.path")
        }
        if let info {
            unsafe c.pointee.info = try info.fill(arena).bound(to: Cairn__ItemInfo.self)
        }
        return unsafe Native(c)
    }
}

/// What a client knows about the changes below a folder.
package struct FolderCursor: Message {
    /// The sequence number of the last change that the client has read.
    package var sequence: UInt64
    /// The end of the feed when the client last read it. The client has seen items as of then.
    package var head: FeedPosition
    /// A hash of the causes of the actor's rights that can change without an entry in the feed.
    package var rights: UInt64

    package init(sequence: UInt64, head: FeedPosition, rights: UInt64) {
        self.sequence = sequence
        self.head = head
        self.rights = rights
    }

    package static let layout = unsafe Layout(cairn__folder_cursor__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FolderCursor.self)
        sequence = unsafe c.pointee.sequence
        head = unsafe try FeedPosition(Native(c.pointee.head))
        rights = unsafe c.pointee.rights
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__folder_cursor__init, for: "FolderCursor")
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.head = try head.fill(arena).bound(to: Cairn__FeedPosition.self)
        unsafe c.pointee.rights = rights
        return unsafe Native(c)
    }
}

/// Lists everything below a folder, depth first.
package struct SubtreeQuery: Message {
    package var folder: UInt64
    package var countMax: UInt32
    /// The position from the previous page.
    package var position: SubtreePosition?

    package init(folder: UInt64, countMax: UInt32, position: SubtreePosition? = nil) {
        self.folder = folder
        self.countMax = countMax
        self.position = position
    }

    package static let layout = unsafe Layout(cairn__subtree_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SubtreeQuery.self)
        folder = unsafe c.pointee.folder
        countMax = unsafe c.pointee.count_max
        position =
            unsafe try c.pointee.position != nil ? SubtreePosition(Native(c.pointee.position)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__subtree_query__init, for: "SubtreeQuery")
        unsafe c.pointee.folder = folder
        unsafe c.pointee.count_max = countMax
        if let position {
            unsafe c.pointee.position = try position.fill(arena).bound(
                to: Cairn__SubtreePosition.self)
        }
        return unsafe Native(c)
    }
}

package struct SubtreePosition: Message {
    package var cursor: FolderCursor
    /// The folders that are being listed, outermost first, 8 bytes each. At most 1 KiB.
    package var folders: [UInt8]
    /// The key of the last listed child of the innermost folder. At most 1 KiB.
    package var after: [UInt8]?
    /// The sequence number of the last change that was examined for moved folders.
    package var examined: UInt64

    package init(cursor: FolderCursor, folders: [UInt8], after: [UInt8]? = nil, examined: UInt64) {
        self.cursor = cursor
        self.folders = folders
        self.after = after
        self.examined = examined
    }

    package static let layout = unsafe Layout(cairn__subtree_position__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SubtreePosition.self)
        cursor = unsafe try FolderCursor(Native(c.pointee.cursor))
        folders = unsafe try readBytes(c.pointee.folders, max: 1024, "SubtreePosition.folders")
        after =
            unsafe try c.pointee.has_after != 0
            ? readBytes(c.pointee.after, max: 1024, "SubtreePosition.after") : nil
        examined = unsafe c.pointee.examined
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__subtree_position__init, for: "SubtreePosition")
        unsafe c.pointee.cursor = try cursor.fill(arena).bound(to: Cairn__FolderCursor.self)
        unsafe c.pointee.folders = try arena.bytes(folders, max: 1024, "SubtreePosition.folders")
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = try arena.bytes(after, max: 1024, "SubtreePosition.after")
        }
        unsafe c.pointee.examined = examined
        return unsafe Native(c)
    }
}

package struct SubtreeAnswer: Message {
    /// At most 4000 items.
    package var items: [SyncedItemInfo]
    /// The cursor for the changes since the first page.
    package var cursor: FolderCursor
    /// Set if more pages follow.
    package var position: SubtreePosition?

    package init(
        items: [SyncedItemInfo] = [], cursor: FolderCursor, position: SubtreePosition? = nil
    ) {
        self.items = items
        self.cursor = cursor
        self.position = position
    }

    package static let layout = unsafe Layout(cairn__subtree_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SubtreeAnswer.self)
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 4000, "SubtreeAnswer.items"
        ) { item throws(SchemaError) in unsafe try SyncedItemInfo(Native(item)) }
        cursor = unsafe try FolderCursor(Native(c.pointee.cursor))
        position =
            unsafe try c.pointee.position != nil ? SubtreePosition(Native(c.pointee.position)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__subtree_answer__init, for: "SubtreeAnswer")
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 4000, "SubtreeAnswer.items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__SyncedItemInfo.self)
        }
        unsafe c.pointee.cursor = try cursor.fill(arena).bound(to: Cairn__FolderCursor.self)
        if let position {
            unsafe c.pointee.position = try position.fill(arena).bound(
                to: Cairn__SubtreePosition.self)
        }
        return unsafe Native(c)
    }
}

/// Lists the current states of the items below a folder that have changed since a cursor.
package struct FolderChangesQuery: Message {
    package var folder: UInt64
    package var cursor: FolderCursor
    package var countMax: UInt32

    package init(folder: UInt64, cursor: FolderCursor, countMax: UInt32) {
        self.folder = folder
        self.cursor = cursor
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__folder_changes_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FolderChangesQuery.self)
        folder = unsafe c.pointee.folder
        cursor = unsafe try FolderCursor(Native(c.pointee.cursor))
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__folder_changes_query__init, for: "FolderChangesQuery")
        unsafe c.pointee.folder = folder
        unsafe c.pointee.cursor = try cursor.fill(arena).bound(to: Cairn__FolderCursor.self)
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct FolderChangesAnswer: Message {
    /// At most 1000 items.
    package var items: [SyncedItemInfo]
    /// The items that are no longer below the folder. At most 1000 items.
    package var gone: [ItemNumber]
    /// The folders whose subtrees the client must list again. At most 1001 items.
    package var relist: [ItemNumber]
    package var cursor: FolderCursor

    package init(
        items: [SyncedItemInfo] = [], gone: [ItemNumber] = [], relist: [ItemNumber] = [],
        cursor: FolderCursor
    ) {
        self.items = items
        self.gone = gone
        self.relist = relist
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__folder_changes_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FolderChangesAnswer.self)
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 1000, "FolderChangesAnswer.items"
        ) { item throws(SchemaError) in unsafe try SyncedItemInfo(Native(item)) }
        gone = unsafe try readList(
            c.pointee.gone, count: c.pointee.n_gone, max: 1000, "FolderChangesAnswer.gone"
        ) { item throws(SchemaError) in unsafe try ItemNumber(Native(item)) }
        relist = unsafe try readList(
            c.pointee.relist, count: c.pointee.n_relist, max: 1001, "FolderChangesAnswer.relist"
        ) { item throws(SchemaError) in unsafe try ItemNumber(Native(item)) }
        cursor = unsafe try FolderCursor(Native(c.pointee.cursor))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__folder_changes_answer__init, for: "FolderChangesAnswer")
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 1000, "FolderChangesAnswer.items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__SyncedItemInfo.self)
        }
        unsafe (c.pointee.gone, c.pointee.n_gone) = try arena.list(
            gone, max: 1000, "FolderChangesAnswer.gone"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ItemNumber.self)
        }
        unsafe (c.pointee.relist, c.pointee.n_relist) = try arena.list(
            relist, max: 1001, "FolderChangesAnswer.relist"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ItemNumber.self)
        }
        unsafe c.pointee.cursor = try cursor.fill(arena).bound(to: Cairn__FolderCursor.self)
        return unsafe Native(c)
    }
}

package struct ItemNumber: Message {
    package var item: UInt64

    package init(item: UInt64) {
        self.item = item
    }

    package static let layout = unsafe Layout(cairn__item_number__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ItemNumber.self)
        item = unsafe c.pointee.item
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__item_number__init, for: "ItemNumber")
        unsafe c.pointee.item = item
        return unsafe Native(c)
    }
}

/// Looks up ranges of file versions.
package struct FetchQuery: Message {
    /// At most 1000 items.
    package var ranges: [FetchRange]

    package init(ranges: [FetchRange] = []) {
        self.ranges = ranges
    }

    package static let layout = unsafe Layout(cairn__fetch_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FetchQuery.self)
        ranges = unsafe try readList(
            c.pointee.ranges, count: c.pointee.n_ranges, max: 1000, "FetchQuery.ranges"
        ) { item throws(SchemaError) in unsafe try FetchRange(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__fetch_query__init, for: "FetchQuery")
        unsafe (c.pointee.ranges, c.pointee.n_ranges) = try arena.list(
            ranges, max: 1000, "FetchQuery.ranges"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__FetchRange.self)
        }
        return unsafe Native(c)
    }
}

package struct FetchRange: Message {
    package var item: UInt64
    package var version: UInt64
    package var offset: UInt64
    package var byteCount: UInt64

    package init(item: UInt64, version: UInt64, offset: UInt64, byteCount: UInt64) {
        self.item = item
        self.version = version
        self.offset = offset
        self.byteCount = byteCount
    }

    package static let layout = unsafe Layout(cairn__fetch_range__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FetchRange.self)
        item = unsafe c.pointee.item
        version = unsafe c.pointee.version
        offset = unsafe c.pointee.offset
        byteCount = unsafe c.pointee.byte_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__fetch_range__init, for: "FetchRange")
        unsafe c.pointee.item = item
        unsafe c.pointee.version = version
        unsafe c.pointee.offset = offset
        unsafe c.pointee.byte_count = byteCount
        return unsafe Native(c)
    }
}

package struct FetchAnswer: Message {
    /// A part for each of the first ranges, as many as fit, and at least one. At most 1000 items.
    package var parts: [FetchPart]

    package init(parts: [FetchPart] = []) {
        self.parts = parts
    }

    package static let layout = unsafe Layout(cairn__fetch_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FetchAnswer.self)
        parts = unsafe try readList(
            c.pointee.parts, count: c.pointee.n_parts, max: 1000, "FetchAnswer.parts"
        ) { item throws(SchemaError) in unsafe try FetchPart(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__fetch_answer__init, for: "FetchAnswer")
        unsafe (c.pointee.parts, c.pointee.n_parts) = try arena.list(
            parts, max: 1000, "FetchAnswer.parts"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__FetchPart.self)
        }
        return unsafe Native(c)
    }
}

package struct FetchPart: Message {
    package var refused: DriveError?
    /// The range's bytes, if the file is small. At most 65536 bytes.
    package var data: [UInt8]?
    /// The range's first chunks, 36 bytes each as in a manifest. At most 36864 bytes.
    package var chunks: [UInt8]?
    /// Where the first of these chunks begins in the file.
    package var start: UInt64?
    /// The size of the whole version.
    package var byteCount: UInt64?

    package init(
        refused: DriveError? = nil, data: [UInt8]? = nil, chunks: [UInt8]? = nil,
        start: UInt64? = nil, byteCount: UInt64? = nil
    ) {
        self.refused = refused
        self.data = data
        self.chunks = chunks
        self.start = start
        self.byteCount = byteCount
    }

    package static let layout = unsafe Layout(cairn__fetch_part__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FetchPart.self)
        refused = unsafe try c.pointee.refused != nil ? DriveError(Native(c.pointee.refused)) : nil
        data =
            unsafe try c.pointee.has_data != 0
            ? readBytes(c.pointee.data, max: 65536, "FetchPart.data") : nil
        chunks =
            unsafe try c.pointee.has_chunks != 0
            ? readBytes(c.pointee.chunks, max: 36864, "FetchPart.chunks") : nil
        start = unsafe c.pointee.has_start != 0 ? c.pointee.start : nil
        byteCount = unsafe c.pointee.has_byte_count != 0 ? c.pointee.byte_count : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__fetch_part__init, for: "FetchPart")
        if let refused {
            unsafe c.pointee.refused = try refused.fill(arena).bound(to: Cairn__DriveError.self)
        }
        if let data {
            unsafe c.pointee.has_data = 1
            unsafe c.pointee.data = try arena.bytes(data, max: 65536, "FetchPart.data")
        }
        if let chunks {
            unsafe c.pointee.has_chunks = 1
            unsafe c.pointee.chunks = try arena.bytes(chunks, max: 36864, "FetchPart.chunks")
        }
        if let start {
            unsafe c.pointee.has_start = 1
            unsafe c.pointee.start = start
        }
        if let byteCount {
            unsafe c.pointee.has_byte_count = 1
            unsafe c.pointee.byte_count = byteCount
        }
        return unsafe Native(c)
    }
}

package struct DriveStatQuery: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__drive_stat_query__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_stat_query__init, for: "DriveStatQuery")
        return unsafe Native(c)
    }
}

package struct DriveStatAnswer: Message {
    package var drive: DriveRow

    package init(drive: DriveRow) {
        self.drive = drive
    }

    package static let layout = unsafe Layout(cairn__drive_stat_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveStatAnswer.self)
        drive = unsafe try DriveRow(Native(c.pointee.drive))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_stat_answer__init, for: "DriveStatAnswer")
        unsafe c.pointee.drive = try drive.fill(arena).bound(to: Cairn__DriveRow.self)
        return unsafe Native(c)
    }
}

/// Lists the quota that a drive's files take, folder by folder. Owner only.
package struct FileUsageQuery: Message {
    /// The cursor from the previous page. At most 2 KiB.
    package var cursor: [UInt8]?
    /// Files whose versions are charged less than this are left out, unless they have old versions.
    package var byteCountMin: UInt64

    package init(cursor: [UInt8]? = nil, byteCountMin: UInt64) {
        self.cursor = cursor
        self.byteCountMin = byteCountMin
    }

    package static let layout = unsafe Layout(cairn__file_usage_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FileUsageQuery.self)
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 2048, "FileUsageQuery.cursor") : nil
        byteCountMin = unsafe c.pointee.byte_count_min
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__file_usage_query__init, for: "FileUsageQuery")
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 2048, "FileUsageQuery.cursor")
        }
        unsafe c.pointee.byte_count_min = byteCountMin
        return unsafe Native(c)
    }
}

/// A page can be empty. The last page has no cursor.
package struct FileUsageAnswer: Message {
    /// The files that aren't in the trash. At most 5000 items.
    package var files: [FileUsage]
    /// The number of the page's files that are in the trash, and the bytes that they are charged for.
    package var trashedCount: UInt64
    package var trashedByteCount: UInt64
    /// Set if a file had too many versions to read them all.
    package var isCut: Bool
    /// At most 2 KiB.
    package var cursor: [UInt8]?

    package init(
        files: [FileUsage] = [], trashedCount: UInt64, trashedByteCount: UInt64, isCut: Bool,
        cursor: [UInt8]? = nil
    ) {
        self.files = files
        self.trashedCount = trashedCount
        self.trashedByteCount = trashedByteCount
        self.isCut = isCut
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__file_usage_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FileUsageAnswer.self)
        files = unsafe try readList(
            c.pointee.files, count: c.pointee.n_files, max: 5000, "FileUsageAnswer.files"
        ) { item throws(SchemaError) in unsafe try FileUsage(Native(item)) }
        trashedCount = unsafe c.pointee.trashed_count
        trashedByteCount = unsafe c.pointee.trashed_byte_count
        isCut = unsafe c.pointee.is_cut != 0
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 2048, "FileUsageAnswer.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__file_usage_answer__init, for: "FileUsageAnswer")
        unsafe (c.pointee.files, c.pointee.n_files) = try arena.list(
            files, max: 5000, "FileUsageAnswer.files"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__FileUsage.self)
        }
        unsafe c.pointee.trashed_count = trashedCount
        unsafe c.pointee.trashed_byte_count = trashedByteCount
        unsafe c.pointee.is_cut = isCut ? 1 : 0
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 2048, "FileUsageAnswer.cursor")
        }
        return unsafe Native(c)
    }
}

package struct FileUsage: Message {
    package var item: UInt64
    /// The number and the size of the current version.
    package var version: UInt64
    package var byteCount: UInt64
    /// The bytes that all versions together are charged for.
    package var byteCountCharged: UInt64
    /// The earlier versions that aren't kept forever, and the bytes that deleting all of them frees.
    package var oldVersionCount: UInt64
    package var oldByteCount: UInt64
    /// Exactly 32 bytes.
    package var digest: FixedBytes<32>?
    /// Exactly 32 bytes.
    package var checksum: FixedBytes<32>?

    package init(
        item: UInt64, version: UInt64, byteCount: UInt64, byteCountCharged: UInt64,
        oldVersionCount: UInt64, oldByteCount: UInt64, digest: FixedBytes<32>? = nil,
        checksum: FixedBytes<32>? = nil
    ) {
        self.item = item
        self.version = version
        self.byteCount = byteCount
        self.byteCountCharged = byteCountCharged
        self.oldVersionCount = oldVersionCount
        self.oldByteCount = oldByteCount
        self.digest = digest
        self.checksum = checksum
    }

    package static let layout = unsafe Layout(cairn__file_usage__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FileUsage.self)
        item = unsafe c.pointee.item
        version = unsafe c.pointee.version
        byteCount = unsafe c.pointee.byte_count
        byteCountCharged = unsafe c.pointee.byte_count_charged
        oldVersionCount = unsafe c.pointee.old_version_count
        oldByteCount = unsafe c.pointee.old_byte_count
        digest =
            unsafe try c.pointee.has_digest != 0
            ? readFixedBytes(c.pointee.digest, "FileUsage.digest") : nil
        checksum =
            unsafe try c.pointee.has_checksum != 0
            ? readFixedBytes(c.pointee.checksum, "FileUsage.checksum") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__file_usage__init, for: "FileUsage")
        unsafe c.pointee.item = item
        unsafe c.pointee.version = version
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.byte_count_charged = byteCountCharged
        unsafe c.pointee.old_version_count = oldVersionCount
        unsafe c.pointee.old_byte_count = oldByteCount
        if let digest {
            unsafe c.pointee.has_digest = 1
            unsafe c.pointee.digest = try arena.bytes(digest, "FileUsage.digest")
        }
        if let checksum {
            unsafe c.pointee.has_checksum = 1
            unsafe c.pointee.checksum = try arena.bytes(checksum, "FileUsage.checksum")
        }
        return unsafe Native(c)
    }
}

/// Lists a file's versions, newest first. Requires the editor role.
package struct VersionsQuery: Message {
    package var item: UInt64
    /// Lists only versions before this number. If absent, the list starts with the current version.
    package var before: UInt64?
    package var countMax: UInt32

    package init(item: UInt64, before: UInt64? = nil, countMax: UInt32) {
        self.item = item
        self.before = before
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__versions_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VersionsQuery.self)
        item = unsafe c.pointee.item
        before = unsafe c.pointee.has_before != 0 ? c.pointee.before : nil
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__versions_query__init, for: "VersionsQuery")
        unsafe c.pointee.item = item
        if let before {
            unsafe c.pointee.has_before = 1
            unsafe c.pointee.before = before
        }
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct VersionsAnswer: Message {
    /// At most 1000 items.
    package var versions: [Version]
    package var hasMore: Bool

    package init(versions: [Version] = [], hasMore: Bool) {
        self.versions = versions
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__versions_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VersionsAnswer.self)
        versions = unsafe try readList(
            c.pointee.versions, count: c.pointee.n_versions, max: 1000, "VersionsAnswer.versions"
        ) { item throws(SchemaError) in unsafe try Version(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__versions_answer__init, for: "VersionsAnswer")
        unsafe (c.pointee.versions, c.pointee.n_versions) = try arena.list(
            versions, max: 1000, "VersionsAnswer.versions"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Version.self) }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct Version: Message {
    package var number: UInt64
    package var version: VersionRow
    /// The retention policy never removes this version.
    package var isKept: Bool

    package init(number: UInt64, version: VersionRow, isKept: Bool) {
        self.number = number
        self.version = version
        self.isKept = isKept
    }

    package static let layout = unsafe Layout(cairn__version__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Version.self)
        number = unsafe c.pointee.number
        version = unsafe try VersionRow(Native(c.pointee.version))
        isKept = unsafe c.pointee.is_kept != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__version__init, for: "Version")
        unsafe c.pointee.number = number
        unsafe c.pointee.version = try version.fill(arena).bound(to: Cairn__VersionRow.self)
        unsafe c.pointee.is_kept = isKept ? 1 : 0
        return unsafe Native(c)
    }
}

/// Reads one page of a version's chunk list. Viewers can read only the current version, so their
/// download restarts if the file is saved meanwhile.
package struct ManifestQuery: Message {
    package var item: UInt64
    /// The file version to read. If absent, the current version is used.
    package var version: UInt64?
    /// The page's index, counted from 0.
    package var page: UInt32
    /// Selects the page that contains this byte offset, instead of `page`.
    package var offset: UInt64?
    /// A slash-separated path that leads from `item` to the file. At most 32 KiB.
    package var path: String?
    /// If the version has a `VersionText`, the answer has the text's bytes or chunks instead.
    package var prefersText: Bool?

    package init(
        item: UInt64, version: UInt64? = nil, page: UInt32, offset: UInt64? = nil,
        path: String? = nil, prefersText: Bool? = nil
    ) {
        self.item = item
        self.version = version
        self.page = page
        self.offset = offset
        self.path = path
        self.prefersText = prefersText
    }

    package static let layout = unsafe Layout(cairn__manifest_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ManifestQuery.self)
        item = unsafe c.pointee.item
        version = unsafe c.pointee.has_version != 0 ? c.pointee.version : nil
        page = unsafe c.pointee.page
        offset = unsafe c.pointee.has_offset != 0 ? c.pointee.offset : nil
        path =
            unsafe try c.pointee.path != nil
            ? readText(c.pointee.path, max: 32768, "ManifestQuery.path") : nil
        prefersText = unsafe c.pointee.has_prefers_text != 0 ? c.pointee.prefers_text != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__manifest_query__init, for: "ManifestQuery")
        unsafe c.pointee.item = item
        if let version {
            unsafe c.pointee.has_version = 1
            unsafe c.pointee.version = version
        }
        unsafe c.pointee.page = page
        if let offset {
            unsafe c.pointee.has_offset = 1
            unsafe c.pointee.offset = offset
        }
        if let path {
            unsafe c.pointee.path = try arena.text(path, max: 32768, "ManifestQuery.path")
        }
        if let prefersText {
            unsafe c.pointee.has_prefers_text = 1
            unsafe c.pointee.prefers_text = prefersText ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// Reads the embeddings of a file's current text.
package struct VectorsQuery: Message {
    package var item: UInt64

    package init(item: UInt64) {
        self.item = item
    }

    package static let layout = unsafe Layout(cairn__vectors_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VectorsQuery.self)
        item = unsafe c.pointee.item
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__vectors_query__init, for: "VectorsQuery")
        unsafe c.pointee.item = item
        return unsafe Native(c)
    }
}

package struct VectorsAnswer: Message {
    /// The `IndexEntry.stamp` of the current text; absent if the file has no text.
    package var stamp: UInt64?
    /// Absent until the current text has been embedded.
    package var vectors: VectorsRow?

    package init(stamp: UInt64? = nil, vectors: VectorsRow? = nil) {
        self.stamp = stamp
        self.vectors = vectors
    }

    package static let layout = unsafe Layout(cairn__vectors_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VectorsAnswer.self)
        stamp = unsafe c.pointee.has_stamp != 0 ? c.pointee.stamp : nil
        vectors = unsafe try c.pointee.vectors != nil ? VectorsRow(Native(c.pointee.vectors)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__vectors_answer__init, for: "VectorsAnswer")
        if let stamp {
            unsafe c.pointee.has_stamp = 1
            unsafe c.pointee.stamp = stamp
        }
        if let vectors {
            unsafe c.pointee.vectors = try vectors.fill(arena).bound(to: Cairn__VectorsRow.self)
        }
        return unsafe Native(c)
    }
}

package struct ManifestAnswer: Message {
    package var version: UInt64
    package var byteCount: UInt64
    /// 36 bytes for each chunk: its id and, little-endian, its length. At most 36864 bytes.
    package var chunks: [UInt8]
    package var pageCount: UInt32
    /// The page's index, and the offset of its first chunk in the file.
    package var page: UInt32
    package var start: UInt64
    /// The bytes of a small file, which has no chunks. At most 65536 bytes.
    package var data: [UInt8]?
    /// The file's metadata, which is returned with page 0.
    package var info: ItemInfo?
    /// The version's checksum, if it is known. Exactly 32 bytes.
    package var checksum: FixedBytes<32>?
    /// When the version was saved.
    package var saved: UInt64?
    package var hashes: VersionHashes?
    /// The version's headers, which are returned with `info`. At most 64 items.
    package var headers: [VersionHeader]
    /// Set if the answer describes the version's text instead of its content.
    package var text: VersionText?

    package init(
        version: UInt64, byteCount: UInt64, chunks: [UInt8], pageCount: UInt32, page: UInt32,
        start: UInt64, data: [UInt8]? = nil, info: ItemInfo? = nil, checksum: FixedBytes<32>? = nil,
        saved: UInt64? = nil, hashes: VersionHashes? = nil, headers: [VersionHeader] = [],
        text: VersionText? = nil
    ) {
        self.version = version
        self.byteCount = byteCount
        self.chunks = chunks
        self.pageCount = pageCount
        self.page = page
        self.start = start
        self.data = data
        self.info = info
        self.checksum = checksum
        self.saved = saved
        self.hashes = hashes
        self.headers = headers
        self.text = text
    }

    package static let layout = unsafe Layout(cairn__manifest_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ManifestAnswer.self)
        version = unsafe c.pointee.version
        byteCount = unsafe c.pointee.byte_count
        chunks = unsafe try readBytes(c.pointee.chunks, max: 36864, "ManifestAnswer.chunks")
        pageCount = unsafe c.pointee.page_count
        page = unsafe c.pointee.page
        start = unsafe c.pointee.start
        data =
            unsafe try c.pointee.has_data != 0
            ? readBytes(c.pointee.data, max: 65536, "ManifestAnswer.data") : nil
        info = unsafe try c.pointee.info != nil ? ItemInfo(Native(c.pointee.info)) : nil
        checksum =
            unsafe try c.pointee.has_checksum != 0
            ? readFixedBytes(c.pointee.checksum, "ManifestAnswer.checksum") : nil
        saved = unsafe c.pointee.has_saved != 0 ? c.pointee.saved : nil
        hashes = unsafe try c.pointee.hashes != nil ? VersionHashes(Native(c.pointee.hashes)) : nil
        headers = unsafe try readList(
            c.pointee.headers, count: c.pointee.n_headers, max: 64, "ManifestAnswer.headers"
        ) { item throws(SchemaError) in unsafe try VersionHeader(Native(item)) }
        text = unsafe try c.pointee.text != nil ? VersionText(Native(c.pointee.text)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__manifest_answer__init, for: "ManifestAnswer")
        unsafe c.pointee.version = version
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 36864, "ManifestAnswer.chunks")
        unsafe c.pointee.page_count = pageCount
        unsafe c.pointee.page = page
        unsafe c.pointee.start = start
        if let data {
            unsafe c.pointee.has_data = 1
            unsafe c.pointee.data = try arena.bytes(data, max: 65536, "ManifestAnswer.data")
        }
        if let info {
            unsafe c.pointee.info = try info.fill(arena).bound(to: Cairn__ItemInfo.self)
        }
        if let checksum {
            unsafe c.pointee.has_checksum = 1
            unsafe c.pointee.checksum = try arena.bytes(checksum, "ManifestAnswer.checksum")
        }
        if let saved {
            unsafe c.pointee.has_saved = 1
            unsafe c.pointee.saved = saved
        }
        if let hashes {
            unsafe c.pointee.hashes = try hashes.fill(arena).bound(to: Cairn__VersionHashes.self)
        }
        unsafe (c.pointee.headers, c.pointee.n_headers) = try arena.list(
            headers, max: 64, "ManifestAnswer.headers"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__VersionHeader.self)
        }
        if let text {
            unsafe c.pointee.text = try text.fill(arena).bound(to: Cairn__VersionText.self)
        }
        return unsafe Native(c)
    }
}

package struct UploadQuery: Message {
    package var upload: UInt64
    /// The page of chunks to return, counted from 0.
    package var page: UInt32?
    /// A chunk to look for. Exactly 32 bytes.
    package var chunk: FixedBytes<32>?

    package init(upload: UInt64, page: UInt32? = nil, chunk: FixedBytes<32>? = nil) {
        self.upload = upload
        self.page = page
        self.chunk = chunk
    }

    package static let layout = unsafe Layout(cairn__upload_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UploadQuery.self)
        upload = unsafe c.pointee.upload
        page = unsafe c.pointee.has_page != 0 ? c.pointee.page : nil
        chunk =
            unsafe try c.pointee.has_chunk != 0
            ? readFixedBytes(c.pointee.chunk, "UploadQuery.chunk") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__upload_query__init, for: "UploadQuery")
        unsafe c.pointee.upload = upload
        if let page {
            unsafe c.pointee.has_page = 1
            unsafe c.pointee.page = page
        }
        if let chunk {
            unsafe c.pointee.has_chunk = 1
            unsafe c.pointee.chunk = try arena.bytes(chunk, "UploadQuery.chunk")
        }
        return unsafe Native(c)
    }
}

package struct UploadAnswer: Message {
    package var upload: ManifestRow
    /// At most 36864 bytes.
    package var chunks: [UInt8]?
    /// A byte for each chunk, 1 if its bytes are still to come; absent if none is. At most 1024 bytes.
    package var missing: [UInt8]?
    /// Where the requested page begins in the file.
    package var start: UInt64?
    /// Where the requested chunk first occurs in the upload's chunk list; absent if it doesn't occur.
    package var found: ChunkPlace?

    package init(
        upload: ManifestRow, chunks: [UInt8]? = nil, missing: [UInt8]? = nil, start: UInt64? = nil,
        found: ChunkPlace? = nil
    ) {
        self.upload = upload
        self.chunks = chunks
        self.missing = missing
        self.start = start
        self.found = found
    }

    package static let layout = unsafe Layout(cairn__upload_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UploadAnswer.self)
        upload = unsafe try ManifestRow(Native(c.pointee.upload))
        chunks =
            unsafe try c.pointee.has_chunks != 0
            ? readBytes(c.pointee.chunks, max: 36864, "UploadAnswer.chunks") : nil
        missing =
            unsafe try c.pointee.has_missing != 0
            ? readBytes(c.pointee.missing, max: 1024, "UploadAnswer.missing") : nil
        start = unsafe c.pointee.has_start != 0 ? c.pointee.start : nil
        found = unsafe try c.pointee.found != nil ? ChunkPlace(Native(c.pointee.found)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__upload_answer__init, for: "UploadAnswer")
        unsafe c.pointee.upload = try upload.fill(arena).bound(to: Cairn__ManifestRow.self)
        if let chunks {
            unsafe c.pointee.has_chunks = 1
            unsafe c.pointee.chunks = try arena.bytes(chunks, max: 36864, "UploadAnswer.chunks")
        }
        if let missing {
            unsafe c.pointee.has_missing = 1
            unsafe c.pointee.missing = try arena.bytes(missing, max: 1024, "UploadAnswer.missing")
        }
        if let start {
            unsafe c.pointee.has_start = 1
            unsafe c.pointee.start = start
        }
        if let found {
            unsafe c.pointee.found = try found.fill(arena).bound(to: Cairn__ChunkPlace.self)
        }
        return unsafe Native(c)
    }
}

/// Lists the owner's multipart uploads in the byte order of their names, and then oldest first.
package struct MultipartsQuery: Message {
    /// Lists only names that begin with these bytes. At most 2 KiB.
    package var prefix: [UInt8]
    /// Lists only later names. At most 2 KiB.
    package var afterName: [UInt8]?
    /// Also lists the later uploads that have the name `after_name`.
    package var afterUpload: UInt64?
    package var countMax: UInt32

    package init(
        prefix: [UInt8], afterName: [UInt8]? = nil, afterUpload: UInt64? = nil, countMax: UInt32
    ) {
        self.prefix = prefix
        self.afterName = afterName
        self.afterUpload = afterUpload
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__multiparts_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MultipartsQuery.self)
        prefix = unsafe try readBytes(c.pointee.prefix, max: 2048, "MultipartsQuery.prefix")
        afterName =
            unsafe try c.pointee.has_after_name != 0
            ? readBytes(c.pointee.after_name, max: 2048, "MultipartsQuery.after_name") : nil
        afterUpload = unsafe c.pointee.has_after_upload != 0 ? c.pointee.after_upload : nil
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__multiparts_query__init, for: "MultipartsQuery")
        unsafe c.pointee.prefix = try arena.bytes(prefix, max: 2048, "MultipartsQuery.prefix")
        if let afterName {
            unsafe c.pointee.has_after_name = 1
            unsafe c.pointee.after_name = try arena.bytes(
                afterName, max: 2048, "MultipartsQuery.after_name")
        }
        if let afterUpload {
            unsafe c.pointee.has_after_upload = 1
            unsafe c.pointee.after_upload = afterUpload
        }
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

/// The uploads come without their headers. A page can be shorter than requested.
package struct MultipartsAnswer: Message {
    /// At most 1000 items.
    package var uploads: [UploadInfo]
    package var hasMore: Bool

    package init(uploads: [UploadInfo] = [], hasMore: Bool) {
        self.uploads = uploads
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__multiparts_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MultipartsAnswer.self)
        uploads = unsafe try readList(
            c.pointee.uploads, count: c.pointee.n_uploads, max: 1000, "MultipartsAnswer.uploads"
        ) { item throws(SchemaError) in unsafe try UploadInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__multiparts_answer__init, for: "MultipartsAnswer")
        unsafe (c.pointee.uploads, c.pointee.n_uploads) = try arena.list(
            uploads, max: 1000, "MultipartsAnswer.uploads"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__UploadInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

/// Looks up a multipart upload, and lists its parts by number.
package struct PartsQuery: Message {
    /// The upload's number. If it is absent, the oldest upload with the name `name` is used.
    package var upload: UInt64?
    /// At most 2 KiB.
    package var name: String?
    /// The lowest part number to list.
    package var first: UInt64
    /// With zero, no parts are listed.
    package var countMax: UInt32
    /// Requests this page of each part's chunk list, counted from 0.
    package var page: UInt32?

    package init(
        upload: UInt64? = nil, name: String? = nil, first: UInt64, countMax: UInt32,
        page: UInt32? = nil
    ) {
        self.upload = upload
        self.name = name
        self.first = first
        self.countMax = countMax
        self.page = page
    }

    package static let layout = unsafe Layout(cairn__parts_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PartsQuery.self)
        upload = unsafe c.pointee.has_upload != 0 ? c.pointee.upload : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 2048, "PartsQuery.name") : nil
        first = unsafe c.pointee.first
        countMax = unsafe c.pointee.count_max
        page = unsafe c.pointee.has_page != 0 ? c.pointee.page : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__parts_query__init, for: "PartsQuery")
        if let upload {
            unsafe c.pointee.has_upload = 1
            unsafe c.pointee.upload = upload
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 2048, "PartsQuery.name")
        }
        unsafe c.pointee.first = first
        unsafe c.pointee.count_max = countMax
        if let page {
            unsafe c.pointee.has_page = 1
            unsafe c.pointee.page = page
        }
        return unsafe Native(c)
    }
}

/// A page can be shorter than requested.
package struct PartsAnswer: Message {
    package var upload: UploadInfo
    /// At most 1000 items.
    package var parts: [PartInfo]
    package var hasMore: Bool

    package init(upload: UploadInfo, parts: [PartInfo] = [], hasMore: Bool) {
        self.upload = upload
        self.parts = parts
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__parts_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PartsAnswer.self)
        upload = unsafe try UploadInfo(Native(c.pointee.upload))
        parts = unsafe try readList(
            c.pointee.parts, count: c.pointee.n_parts, max: 1000, "PartsAnswer.parts"
        ) { item throws(SchemaError) in unsafe try PartInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__parts_answer__init, for: "PartsAnswer")
        unsafe c.pointee.upload = try upload.fill(arena).bound(to: Cairn__UploadInfo.self)
        unsafe (c.pointee.parts, c.pointee.n_parts) = try arena.list(
            parts, max: 1000, "PartsAnswer.parts"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__PartInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct PartInfo: Message {
    package var number: UInt64
    package var row: PartRow
    /// The requested page of the part's chunk list, and the number of pages. At most 36864 bytes.
    package var chunks: [UInt8]?
    package var pageCount: UInt32?

    package init(number: UInt64, row: PartRow, chunks: [UInt8]? = nil, pageCount: UInt32? = nil) {
        self.number = number
        self.row = row
        self.chunks = chunks
        self.pageCount = pageCount
    }

    package static let layout = unsafe Layout(cairn__part_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PartInfo.self)
        number = unsafe c.pointee.number
        row = unsafe try PartRow(Native(c.pointee.row))
        chunks =
            unsafe try c.pointee.has_chunks != 0
            ? readBytes(c.pointee.chunks, max: 36864, "PartInfo.chunks") : nil
        pageCount = unsafe c.pointee.has_page_count != 0 ? c.pointee.page_count : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__part_info__init, for: "PartInfo")
        unsafe c.pointee.number = number
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__PartRow.self)
        if let chunks {
            unsafe c.pointee.has_chunks = 1
            unsafe c.pointee.chunks = try arena.bytes(chunks, max: 36864, "PartInfo.chunks")
        }
        if let pageCount {
            unsafe c.pointee.has_page_count = 1
            unsafe c.pointee.page_count = pageCount
        }
        return unsafe Native(c)
    }
}

package struct ChunkPlace: Message {
    package var page: UInt32
    package var place: UInt32
    package var byteCount: UInt32
    package var isMissing: Bool

    package init(page: UInt32, place: UInt32, byteCount: UInt32, isMissing: Bool) {
        self.page = page
        self.place = place
        self.byteCount = byteCount
        self.isMissing = isMissing
    }

    package static let layout = unsafe Layout(cairn__chunk_place__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChunkPlace.self)
        page = unsafe c.pointee.page
        place = unsafe c.pointee.place
        byteCount = unsafe c.pointee.byte_count
        isMissing = unsafe c.pointee.is_missing != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_place__init, for: "ChunkPlace")
        unsafe c.pointee.page = page
        unsafe c.pointee.place = place
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.is_missing = isMissing ? 1 : 0
        return unsafe Native(c)
    }
}

/// Asks which chunks the drive's saved files already contain, so that the owner needn't upload them
/// again. Other actors may not read all files, so they learn only about the file that their upload
/// replaces.
package struct KnownChunksQuery: Message {
    /// 32 bytes for each id. At most 32768 bytes.
    package var chunks: [UInt8]
    /// One of the requester's uploads. Chunks that it already lists are reported with the value 2,
    /// even if the requester isn't the drive's owner.
    package var upload: UInt64?
    /// If true, a hash also counts as known if it is the checksum of a whole file in the drive.
    package var includesFiles: Bool?

    package init(chunks: [UInt8], upload: UInt64? = nil, includesFiles: Bool? = nil) {
        self.chunks = chunks
        self.upload = upload
        self.includesFiles = includesFiles
    }

    package static let layout = unsafe Layout(cairn__known_chunks_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__KnownChunksQuery.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 32768, "KnownChunksQuery.chunks")
        upload = unsafe c.pointee.has_upload != 0 ? c.pointee.upload : nil
        includesFiles =
            unsafe c.pointee.has_includes_files != 0 ? c.pointee.includes_files != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__known_chunks_query__init, for: "KnownChunksQuery")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 32768, "KnownChunksQuery.chunks")
        if let upload {
            unsafe c.pointee.has_upload = 1
            unsafe c.pointee.upload = upload
        }
        if let includesFiles {
            unsafe c.pointee.has_includes_files = 1
            unsafe c.pointee.includes_files = includesFiles ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct KnownChunksAnswer: Message {
    /// A byte for each requested chunk, 1 if the drive already has it. At most 1024 bytes.
    package var areKnown: [UInt8]

    package init(areKnown: [UInt8]) {
        self.areKnown = areKnown
    }

    package static let layout = unsafe Layout(cairn__known_chunks_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__KnownChunksAnswer.self)
        areKnown = unsafe try readBytes(
            c.pointee.are_known, max: 1024, "KnownChunksAnswer.are_known")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__known_chunks_answer__init, for: "KnownChunksAnswer")
        unsafe c.pointee.are_known = try arena.bytes(
            areKnown, max: 1024, "KnownChunksAnswer.are_known")
        return unsafe Native(c)
    }
}

/// Lists the actor's uploads in progress, by earliest expiry. The owner sees all uploads.
package struct UploadsQuery: Message {
    package var countMax: UInt32
    /// The cursor from the previous page. At most 32 bytes.
    package var cursor: [UInt8]?
    /// Lists only the actor's own uploads with this label. At most 255 bytes.
    package var label: String?

    package init(countMax: UInt32, cursor: [UInt8]? = nil, label: String? = nil) {
        self.countMax = countMax
        self.cursor = cursor
        self.label = label
    }

    package static let layout = unsafe Layout(cairn__uploads_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UploadsQuery.self)
        countMax = unsafe c.pointee.count_max
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 32, "UploadsQuery.cursor") : nil
        label =
            unsafe try c.pointee.label != nil
            ? readText(c.pointee.label, max: 255, "UploadsQuery.label") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__uploads_query__init, for: "UploadsQuery")
        unsafe c.pointee.count_max = countMax
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 32, "UploadsQuery.cursor")
        }
        if let label {
            unsafe c.pointee.label = try arena.text(label, max: 255, "UploadsQuery.label")
        }
        return unsafe Native(c)
    }
}

package struct UploadsAnswer: Message {
    /// At most 1000 items.
    package var uploads: [UploadInfo]
    /// Set if more pages may follow. At most 32 bytes.
    package var cursor: [UInt8]?

    package init(uploads: [UploadInfo] = [], cursor: [UInt8]? = nil) {
        self.uploads = uploads
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__uploads_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UploadsAnswer.self)
        uploads = unsafe try readList(
            c.pointee.uploads, count: c.pointee.n_uploads, max: 1000, "UploadsAnswer.uploads"
        ) { item throws(SchemaError) in unsafe try UploadInfo(Native(item)) }
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 32, "UploadsAnswer.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__uploads_answer__init, for: "UploadsAnswer")
        unsafe (c.pointee.uploads, c.pointee.n_uploads) = try arena.list(
            uploads, max: 1000, "UploadsAnswer.uploads"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__UploadInfo.self)
        }
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 32, "UploadsAnswer.cursor")
        }
        return unsafe Native(c)
    }
}

package struct UploadInfo: Message {
    package var number: UInt64
    package var upload: ManifestRow
    /// The name of the file that gets a new version, if the actor can see it. At most 255 bytes.
    package var name: String?

    package init(number: UInt64, upload: ManifestRow, name: String? = nil) {
        self.number = number
        self.upload = upload
        self.name = name
    }

    package static let layout = unsafe Layout(cairn__upload_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UploadInfo.self)
        number = unsafe c.pointee.number
        upload = unsafe try ManifestRow(Native(c.pointee.upload))
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 255, "UploadInfo.name") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__upload_info__init, for: "UploadInfo")
        unsafe c.pointee.number = number
        unsafe c.pointee.upload = try upload.fill(arena).bound(to: Cairn__ManifestRow.self)
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 255, "UploadInfo.name")
        }
        return unsafe Native(c)
    }
}

/// Asks who has access to an item, and through which grants and links.
package struct AccessQuery: Message {
    package var item: UInt64

    package init(item: UInt64) {
        self.item = item
    }

    package static let layout = unsafe Layout(cairn__access_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccessQuery.self)
        item = unsafe c.pointee.item
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__access_query__init, for: "AccessQuery")
        unsafe c.pointee.item = item
        return unsafe Native(c)
    }
}

package struct AccessAnswer: Message {
    /// The drive's owner, who has full access.
    package var owner: UInt64
    /// The grants on the item and its ancestors, nearest first. At most 1000 items.
    package var grants: [GrantInfo]
    /// The public share links on the item and its ancestors. At most 1000 items.
    package var links: [ShareLinkInfo]
    /// True if the lists of grants and share links were truncated.
    package var isCut: Bool

    package init(owner: UInt64, grants: [GrantInfo] = [], links: [ShareLinkInfo] = [], isCut: Bool)
    {
        self.owner = owner
        self.grants = grants
        self.links = links
        self.isCut = isCut
    }

    package static let layout = unsafe Layout(cairn__access_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccessAnswer.self)
        owner = unsafe c.pointee.owner
        grants = unsafe try readList(
            c.pointee.grants, count: c.pointee.n_grants, max: 1000, "AccessAnswer.grants"
        ) { item throws(SchemaError) in unsafe try GrantInfo(Native(item)) }
        links = unsafe try readList(
            c.pointee.links, count: c.pointee.n_links, max: 1000, "AccessAnswer.links"
        ) { item throws(SchemaError) in unsafe try ShareLinkInfo(Native(item)) }
        isCut = unsafe c.pointee.is_cut != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__access_answer__init, for: "AccessAnswer")
        unsafe c.pointee.owner = owner
        unsafe (c.pointee.grants, c.pointee.n_grants) = try arena.list(
            grants, max: 1000, "AccessAnswer.grants"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__GrantInfo.self)
        }
        unsafe (c.pointee.links, c.pointee.n_links) = try arena.list(
            links, max: 1000, "AccessAnswer.links"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ShareLinkInfo.self)
        }
        unsafe c.pointee.is_cut = isCut ? 1 : 0
        return unsafe Native(c)
    }
}

package struct GrantInfo: Message {
    /// The item that has the grant.
    package var item: UInt64
    package var grant: GrantRow
    /// The principal's role on the requested item, from all of its grants; absent if it has no access.
    /// An account may have a higher role through its groups and its domain.
    package var role: AccessRole?

    package init(item: UInt64, grant: GrantRow, role: AccessRole? = nil) {
        self.item = item
        self.grant = grant
        self.role = role
    }

    package static let layout = unsafe Layout(cairn__grant_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GrantInfo.self)
        item = unsafe c.pointee.item
        grant = unsafe try GrantRow(Native(c.pointee.grant))
        role =
            unsafe try c.pointee.has_role != 0
            ? readValue(c.pointee.role.rawValue, "GrantInfo.role") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__grant_info__init, for: "GrantInfo")
        unsafe c.pointee.item = item
        unsafe c.pointee.grant = try grant.fill(arena).bound(to: Cairn__GrantRow.self)
        if let role {
            unsafe c.pointee.has_role = 1
            unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        }
        return unsafe Native(c)
    }
}

package struct ShareLinkInfo: Message {
    /// Exactly 32 bytes.
    package var token: FixedBytes<32>
    package var link: LinkRow
    /// The role that the share link gives on the requested item, to a guest who knows its password.
    /// Absent if it gives none.
    package var role: AccessRole?
    /// The rule because of which the link doesn't work.
    package var blockedBy: PolicyKind?

    package init(
        token: FixedBytes<32>, link: LinkRow, role: AccessRole? = nil, blockedBy: PolicyKind? = nil
    ) {
        self.token = token
        self.link = link
        self.role = role
        self.blockedBy = blockedBy
    }

    package static let layout = unsafe Layout(cairn__share_link_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShareLinkInfo.self)
        token = unsafe try readFixedBytes(c.pointee.token, "ShareLinkInfo.token")
        link = unsafe try LinkRow(Native(c.pointee.link))
        role =
            unsafe try c.pointee.has_role != 0
            ? readValue(c.pointee.role.rawValue, "ShareLinkInfo.role") : nil
        blockedBy =
            unsafe try c.pointee.has_blocked_by != 0
            ? readValue(c.pointee.blocked_by.rawValue, "ShareLinkInfo.blocked_by") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__share_link_info__init, for: "ShareLinkInfo")
        unsafe c.pointee.token = try arena.bytes(token, "ShareLinkInfo.token")
        unsafe c.pointee.link = try link.fill(arena).bound(to: Cairn__LinkRow.self)
        if let role {
            unsafe c.pointee.has_role = 1
            unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        }
        if let blockedBy {
            unsafe c.pointee.has_blocked_by = 1
            unsafe c.pointee.blocked_by = Cairn__PolicyKind(rawValue: blockedBy.rawValue)
        }
        return unsafe Native(c)
    }
}

/// Looks up a public share link by its token. The answer has the link's item only if the link is
/// usable. Otherwise it has the password hash to check, or a refusal.
package struct LinkQuery: Message {
    /// Exactly 32 bytes.
    package var token: FixedBytes<32>

    package init(token: FixedBytes<32>) {
        self.token = token
    }

    package static let layout = unsafe Layout(cairn__link_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LinkQuery.self)
        token = unsafe try readFixedBytes(c.pointee.token, "LinkQuery.token")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__link_query__init, for: "LinkQuery")
        unsafe c.pointee.token = try arena.bytes(token, "LinkQuery.token")
        return unsafe Native(c)
    }
}

package struct LinkAnswer: Message {
    package var link: LinkRow

    package init(link: LinkRow) {
        self.link = link
    }

    package static let layout = unsafe Layout(cairn__link_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LinkAnswer.self)
        link = unsafe try LinkRow(Native(c.pointee.link))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__link_answer__init, for: "LinkAnswer")
        unsafe c.pointee.link = try link.fill(arena).bound(to: Cairn__LinkRow.self)
        return unsafe Native(c)
    }
}

/// Lists an item's comments, oldest first.
package struct CommentsQuery: Message {
    package var item: UInt64
    /// The last comment of the previous page.
    package var after: UInt64?
    package var countMax: UInt32

    package init(item: UInt64, after: UInt64? = nil, countMax: UInt32) {
        self.item = item
        self.after = after
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__comments_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CommentsQuery.self)
        item = unsafe c.pointee.item
        after = unsafe c.pointee.has_after != 0 ? c.pointee.after : nil
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__comments_query__init, for: "CommentsQuery")
        unsafe c.pointee.item = item
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = after
        }
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct CommentsAnswer: Message {
    /// At most 200 items.
    package var comments: [Comment]
    package var hasMore: Bool

    package init(comments: [Comment] = [], hasMore: Bool) {
        self.comments = comments
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__comments_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CommentsAnswer.self)
        comments = unsafe try readList(
            c.pointee.comments, count: c.pointee.n_comments, max: 200, "CommentsAnswer.comments"
        ) { item throws(SchemaError) in unsafe try Comment(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__comments_answer__init, for: "CommentsAnswer")
        unsafe (c.pointee.comments, c.pointee.n_comments) = try arena.list(
            comments, max: 200, "CommentsAnswer.comments"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Comment.self) }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct Comment: Message {
    package var number: UInt64
    package var comment: CommentRow

    package init(number: UInt64, comment: CommentRow) {
        self.number = number
        self.comment = comment
    }

    package static let layout = unsafe Layout(cairn__comment__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Comment.self)
        number = unsafe c.pointee.number
        comment = unsafe try CommentRow(Native(c.pointee.comment))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__comment__init, for: "Comment")
        unsafe c.pointee.number = number
        unsafe c.pointee.comment = try comment.fill(arena).bound(to: Cairn__CommentRow.self)
        return unsafe Native(c)
    }
}

package struct DevicesQuery: Message {
    /// Lists only this device.
    package var device: UInt64?

    package init(device: UInt64? = nil) {
        self.device = device
    }

    package static let layout = unsafe Layout(cairn__devices_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DevicesQuery.self)
        device = unsafe c.pointee.has_device != 0 ? c.pointee.device : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__devices_query__init, for: "DevicesQuery")
        if let device {
            unsafe c.pointee.has_device = 1
            unsafe c.pointee.device = device
        }
        return unsafe Native(c)
    }
}

package struct DevicesAnswer: Message {
    /// At most 1000 items.
    package var devices: [Device]

    package init(devices: [Device] = []) {
        self.devices = devices
    }

    package static let layout = unsafe Layout(cairn__devices_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DevicesAnswer.self)
        devices = unsafe try readList(
            c.pointee.devices, count: c.pointee.n_devices, max: 1000, "DevicesAnswer.devices"
        ) { item throws(SchemaError) in unsafe try Device(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__devices_answer__init, for: "DevicesAnswer")
        unsafe (c.pointee.devices, c.pointee.n_devices) = try arena.list(
            devices, max: 1000, "DevicesAnswer.devices"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Device.self) }
        return unsafe Native(c)
    }
}

package struct Device: Message {
    package var device: UInt64
    package var row: DeviceRow

    package init(device: UInt64, row: DeviceRow) {
        self.device = device
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__device__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Device.self)
        device = unsafe c.pointee.device
        row = unsafe try DeviceRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__device__init, for: "Device")
        unsafe c.pointee.device = device
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__DeviceRow.self)
        return unsafe Native(c)
    }
}

/// Finds items that match all filters and whose names have a word starting with each search term.
/// Without terms and tags, the newest items come first.
package struct SearchQuery: Message {
    /// At most 1 KiB.
    package var text: String?
    /// At most 64 bytes.
    package var tag: String?
    package var kind: ItemKind?
    /// A prefix of the media type. At most 127 bytes.
    package var type: String?
    /// The user who last changed the item.
    package var user: UInt64?
    package var modifiedMin: UInt64?
    package var modifiedMax: UInt64?
    package var byteCountMin: UInt64?
    package var byteCountMax: UInt64?
    package var countMax: UInt32
    /// The cursor from the previous page. At most 1 KiB.
    package var cursor: [UInt8]?
    /// Searches only below this folder.
    package var folder: UInt64?
    /// If absent, results come in the search index's order: by matched word, or newest first.
    package var order: ListOrder?
    /// Reverses `order`.
    package var isDescending: Bool?
    /// Matches only names with this extension. Case is ignored. At most 127 bytes.
    package var nameExtension: String?

    package init(
        text: String? = nil, tag: String? = nil, kind: ItemKind? = nil, type: String? = nil,
        user: UInt64? = nil, modifiedMin: UInt64? = nil, modifiedMax: UInt64? = nil,
        byteCountMin: UInt64? = nil, byteCountMax: UInt64? = nil, countMax: UInt32,
        cursor: [UInt8]? = nil, folder: UInt64? = nil, order: ListOrder? = nil,
        isDescending: Bool? = nil, nameExtension: String? = nil
    ) {
        self.text = text
        self.tag = tag
        self.kind = kind
        self.type = type
        self.user = user
        self.modifiedMin = modifiedMin
        self.modifiedMax = modifiedMax
        self.byteCountMin = byteCountMin
        self.byteCountMax = byteCountMax
        self.countMax = countMax
        self.cursor = cursor
        self.folder = folder
        self.order = order
        self.isDescending = isDescending
        self.nameExtension = nameExtension
    }

    package static let layout = unsafe Layout(cairn__search_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SearchQuery.self)
        text =
            unsafe try c.pointee.text != nil
            ? readText(c.pointee.text, max: 1024, "SearchQuery.text") : nil
        tag =
            unsafe try c.pointee.tag != nil
            ? readText(c.pointee.tag, max: 64, "SearchQuery.tag") : nil
        kind =
            unsafe try c.pointee.has_kind != 0
            ? readValue(c.pointee.kind.rawValue, "SearchQuery.kind") : nil
        type =
            unsafe try c.pointee.type != nil
            ? readText(c.pointee.type, max: 127, "SearchQuery.type") : nil
        user = unsafe c.pointee.has_user != 0 ? c.pointee.user : nil
        modifiedMin = unsafe c.pointee.has_modified_min != 0 ? c.pointee.modified_min : nil
        modifiedMax = unsafe c.pointee.has_modified_max != 0 ? c.pointee.modified_max : nil
        byteCountMin = unsafe c.pointee.has_byte_count_min != 0 ? c.pointee.byte_count_min : nil
        byteCountMax = unsafe c.pointee.has_byte_count_max != 0 ? c.pointee.byte_count_max : nil
        countMax = unsafe c.pointee.count_max
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 1024, "SearchQuery.cursor") : nil
        folder = unsafe c.pointee.has_folder != 0 ? c.pointee.folder : nil
        order =
            unsafe try c.pointee.has_order != 0
            ? readValue(c.pointee.order.rawValue, "SearchQuery.order") : nil
        isDescending = unsafe c.pointee.has_is_descending != 0 ? c.pointee.is_descending != 0 : nil
        nameExtension =
            unsafe try c.pointee.name_extension != nil
            ? readText(c.pointee.name_extension, max: 127, "SearchQuery.name_extension") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__search_query__init, for: "SearchQuery")
        if let text {
            unsafe c.pointee.text = try arena.text(text, max: 1024, "SearchQuery.text")
        }
        if let tag {
            unsafe c.pointee.tag = try arena.text(tag, max: 64, "SearchQuery.tag")
        }
        if let kind {
            unsafe c.pointee.has_kind = 1
            unsafe c.pointee.kind = Cairn__ItemKind(rawValue: kind.rawValue)
        }
        if let type {
            unsafe c.pointee.type = try arena.text(type, max: 127, "SearchQuery.type")
        }
        if let user {
            unsafe c.pointee.has_user = 1
            unsafe c.pointee.user = user
        }
        if let modifiedMin {
            unsafe c.pointee.has_modified_min = 1
            unsafe c.pointee.modified_min = modifiedMin
        }
        if let modifiedMax {
            unsafe c.pointee.has_modified_max = 1
            unsafe c.pointee.modified_max = modifiedMax
        }
        if let byteCountMin {
            unsafe c.pointee.has_byte_count_min = 1
            unsafe c.pointee.byte_count_min = byteCountMin
        }
        if let byteCountMax {
            unsafe c.pointee.has_byte_count_max = 1
            unsafe c.pointee.byte_count_max = byteCountMax
        }
        unsafe c.pointee.count_max = countMax
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 1024, "SearchQuery.cursor")
        }
        if let folder {
            unsafe c.pointee.has_folder = 1
            unsafe c.pointee.folder = folder
        }
        if let order {
            unsafe c.pointee.has_order = 1
            unsafe c.pointee.order = Cairn__ListOrder(rawValue: order.rawValue)
        }
        if let isDescending {
            unsafe c.pointee.has_is_descending = 1
            unsafe c.pointee.is_descending = isDescending ? 1 : 0
        }
        if let nameExtension {
            unsafe c.pointee.name_extension = try arena.text(
                nameExtension, max: 127, "SearchQuery.name_extension")
        }
        return unsafe Native(c)
    }
}

/// Lists the actor's starred items.
package struct StarsQuery: Message {
    package var countMax: UInt32
    /// At most 1 KiB.
    package var cursor: [UInt8]?

    package init(countMax: UInt32, cursor: [UInt8]? = nil) {
        self.countMax = countMax
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__stars_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StarsQuery.self)
        countMax = unsafe c.pointee.count_max
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 1024, "StarsQuery.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__stars_query__init, for: "StarsQuery")
        unsafe c.pointee.count_max = countMax
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 1024, "StarsQuery.cursor")
        }
        return unsafe Native(c)
    }
}

/// A page can be shorter than requested, or empty. The last page has no cursor.
package struct SearchAnswer: Message {
    /// At most 1000 items.
    package var items: [ItemInfo]
    /// At most 1 KiB.
    package var cursor: [UInt8]?
    /// There were too many results to sort, and some were left out. The caller should narrow the
    /// search.
    package var isCut: Bool?

    package init(items: [ItemInfo] = [], cursor: [UInt8]? = nil, isCut: Bool? = nil) {
        self.items = items
        self.cursor = cursor
        self.isCut = isCut
    }

    package static let layout = unsafe Layout(cairn__search_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SearchAnswer.self)
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 1000, "SearchAnswer.items"
        ) { item throws(SchemaError) in unsafe try ItemInfo(Native(item)) }
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 1024, "SearchAnswer.cursor") : nil
        isCut = unsafe c.pointee.has_is_cut != 0 ? c.pointee.is_cut != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__search_answer__init, for: "SearchAnswer")
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 1000, "SearchAnswer.items"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__ItemInfo.self)
        }
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 1024, "SearchAnswer.cursor")
        }
        if let isCut {
            unsafe c.pointee.has_is_cut = 1
            unsafe c.pointee.is_cut = isCut ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// Lists the items that other drives share with this drive's owner. For the virtual drive of a group
/// or domain, lists those shared with the requester and the requester's groups. Being listed gives
/// no access.
package struct SharedQuery: Message {
    package var countMax: UInt32
    /// The cursor from the previous page. At most 32 bytes.
    package var cursor: [UInt8]?

    package init(countMax: UInt32, cursor: [UInt8]? = nil) {
        self.countMax = countMax
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__shared_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SharedQuery.self)
        countMax = unsafe c.pointee.count_max
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 32, "SharedQuery.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shared_query__init, for: "SharedQuery")
        unsafe c.pointee.count_max = countMax
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 32, "SharedQuery.cursor")
        }
        return unsafe Native(c)
    }
}

/// A page can be shorter than requested, or empty. The last page has no cursor.
package struct SharedAnswer: Message {
    /// At most 1000 items.
    package var items: [SharedItem]
    /// At most 32 bytes.
    package var cursor: [UInt8]?

    package init(items: [SharedItem] = [], cursor: [UInt8]? = nil) {
        self.items = items
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__shared_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SharedAnswer.self)
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 1000, "SharedAnswer.items"
        ) { item throws(SchemaError) in unsafe try SharedItem(Native(item)) }
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 32, "SharedAnswer.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shared_answer__init, for: "SharedAnswer")
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 1000, "SharedAnswer.items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__SharedItem.self)
        }
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 32, "SharedAnswer.cursor")
        }
        return unsafe Native(c)
    }
}

package struct SharedItem: Message {
    package var drive: UInt64
    package var item: UInt64
    package var shared: SharedRow

    package init(drive: UInt64, item: UInt64, shared: SharedRow) {
        self.drive = drive
        self.item = item
        self.shared = shared
    }

    package static let layout = unsafe Layout(cairn__shared_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SharedItem.self)
        drive = unsafe c.pointee.drive
        item = unsafe c.pointee.item
        shared = unsafe try SharedRow(Native(c.pointee.shared))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shared_item__init, for: "SharedItem")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.item = item
        unsafe c.pointee.shared = try shared.fill(arena).bound(to: Cairn__SharedRow.self)
        return unsafe Native(c)
    }
}

/// Lists the drive's shared items for its owner, most recently created first.
package struct SharesQuery: Message {
    /// The cursor from the previous page. Only items with lower numbers are listed.
    package var before: UInt64?
    /// The page size, counted in grants and share links. The page's last item always comes with all of
    /// its grants and links.
    package var countMax: UInt32

    package init(before: UInt64? = nil, countMax: UInt32) {
        self.before = before
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__shares_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SharesQuery.self)
        before = unsafe c.pointee.has_before != 0 ? c.pointee.before : nil
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shares_query__init, for: "SharesQuery")
        if let before {
            unsafe c.pointee.has_before = 1
            unsafe c.pointee.before = before
        }
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

/// A page can be shorter than requested, or empty. The last page has no `before`.
package struct SharesAnswer: Message {
    /// At most 1000 items.
    package var items: [ItemShares]
    package var before: UInt64?

    package init(items: [ItemShares] = [], before: UInt64? = nil) {
        self.items = items
        self.before = before
    }

    package static let layout = unsafe Layout(cairn__shares_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SharesAnswer.self)
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 1000, "SharesAnswer.items"
        ) { item throws(SchemaError) in unsafe try ItemShares(Native(item)) }
        before = unsafe c.pointee.has_before != 0 ? c.pointee.before : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shares_answer__init, for: "SharesAnswer")
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 1000, "SharesAnswer.items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ItemShares.self)
        }
        if let before {
            unsafe c.pointee.has_before = 1
            unsafe c.pointee.before = before
        }
        return unsafe Native(c)
    }
}

package struct ItemShares: Message {
    package var info: ItemInfo
    /// The item's grants, excluding denials. At most 1000 items.
    package var grants: [GrantInfo]
    /// At most 1000 items.
    package var links: [ShareLinkInfo]

    package init(info: ItemInfo, grants: [GrantInfo] = [], links: [ShareLinkInfo] = []) {
        self.info = info
        self.grants = grants
        self.links = links
    }

    package static let layout = unsafe Layout(cairn__item_shares__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ItemShares.self)
        info = unsafe try ItemInfo(Native(c.pointee.info))
        grants = unsafe try readList(
            c.pointee.grants, count: c.pointee.n_grants, max: 1000, "ItemShares.grants"
        ) { item throws(SchemaError) in unsafe try GrantInfo(Native(item)) }
        links = unsafe try readList(
            c.pointee.links, count: c.pointee.n_links, max: 1000, "ItemShares.links"
        ) { item throws(SchemaError) in unsafe try ShareLinkInfo(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__item_shares__init, for: "ItemShares")
        unsafe c.pointee.info = try info.fill(arena).bound(to: Cairn__ItemInfo.self)
        unsafe (c.pointee.grants, c.pointee.n_grants) = try arena.list(
            grants, max: 1000, "ItemShares.grants"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__GrantInfo.self)
        }
        unsafe (c.pointee.links, c.pointee.n_links) = try arena.list(
            links, max: 1000, "ItemShares.links"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ShareLinkInfo.self)
        }
        return unsafe Native(c)
    }
}

/// Lists recent activity, newest first, as far back as the change feed reaches.
package struct ActivityQuery: Message {
    /// Lists only changes to this item, or in this folder.
    package var item: UInt64?
    /// Lists only changes by this account.
    package var user: UInt64?
    /// The cursor from the previous page. Only earlier changes are listed.
    package var before: UInt64?
    package var countMax: UInt32
    /// A hint: an item of this drive that is shared with the requester. It saves searching for a grant
    /// that lets the requester read the activity.
    package var sharedItem: UInt64?
    /// Lists only the latest save of each file in the page, and only files that aren't trashed or
    /// deleted.
    package var wantsSavedFiles: Bool?

    package init(
        item: UInt64? = nil, user: UInt64? = nil, before: UInt64? = nil, countMax: UInt32,
        sharedItem: UInt64? = nil, wantsSavedFiles: Bool? = nil
    ) {
        self.item = item
        self.user = user
        self.before = before
        self.countMax = countMax
        self.sharedItem = sharedItem
        self.wantsSavedFiles = wantsSavedFiles
    }

    package static let layout = unsafe Layout(cairn__activity_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ActivityQuery.self)
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
        user = unsafe c.pointee.has_user != 0 ? c.pointee.user : nil
        before = unsafe c.pointee.has_before != 0 ? c.pointee.before : nil
        countMax = unsafe c.pointee.count_max
        sharedItem = unsafe c.pointee.has_shared_item != 0 ? c.pointee.shared_item : nil
        wantsSavedFiles =
            unsafe c.pointee.has_wants_saved_files != 0 ? c.pointee.wants_saved_files != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__activity_query__init, for: "ActivityQuery")
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        if let user {
            unsafe c.pointee.has_user = 1
            unsafe c.pointee.user = user
        }
        if let before {
            unsafe c.pointee.has_before = 1
            unsafe c.pointee.before = before
        }
        unsafe c.pointee.count_max = countMax
        if let sharedItem {
            unsafe c.pointee.has_shared_item = 1
            unsafe c.pointee.shared_item = sharedItem
        }
        if let wantsSavedFiles {
            unsafe c.pointee.has_wants_saved_files = 1
            unsafe c.pointee.wants_saved_files = wantsSavedFiles ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// A page can be shorter than requested, or empty. The last page has no `before`.
package struct ActivityAnswer: Message {
    /// At most 1000 items.
    package var changes: [Change]
    package var before: UInt64?

    package init(changes: [Change] = [], before: UInt64? = nil) {
        self.changes = changes
        self.before = before
    }

    package static let layout = unsafe Layout(cairn__activity_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ActivityAnswer.self)
        changes = unsafe try readList(
            c.pointee.changes, count: c.pointee.n_changes, max: 1000, "ActivityAnswer.changes"
        ) { item throws(SchemaError) in unsafe try Change(Native(item)) }
        before = unsafe c.pointee.has_before != 0 ? c.pointee.before : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__activity_answer__init, for: "ActivityAnswer")
        unsafe (c.pointee.changes, c.pointee.n_changes) = try arena.list(
            changes, max: 1000, "ActivityAnswer.changes"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Change.self) }
        if let before {
            unsafe c.pointee.has_before = 1
            unsafe c.pointee.before = before
        }
        return unsafe Native(c)
    }
}

/// Lists the drive's audit trail for its owner, newest first.
package struct DriveAuditQuery: Message {
    package var before: UInt64?
    package var countMax: UInt32
    /// If true, lists the downloads through share links. If absent, all other events are listed.
    package var isAboutDownloads: Bool?
    /// Older releases ignore the filter.
    package var filter: AuditFilter?

    package init(
        before: UInt64? = nil, countMax: UInt32, isAboutDownloads: Bool? = nil,
        filter: AuditFilter? = nil
    ) {
        self.before = before
        self.countMax = countMax
        self.isAboutDownloads = isAboutDownloads
        self.filter = filter
    }

    package static let layout = unsafe Layout(cairn__drive_audit_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveAuditQuery.self)
        before = unsafe c.pointee.has_before != 0 ? c.pointee.before : nil
        countMax = unsafe c.pointee.count_max
        isAboutDownloads =
            unsafe c.pointee.has_is_about_downloads != 0 ? c.pointee.is_about_downloads != 0 : nil
        filter = unsafe try c.pointee.filter != nil ? AuditFilter(Native(c.pointee.filter)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_audit_query__init, for: "DriveAuditQuery")
        if let before {
            unsafe c.pointee.has_before = 1
            unsafe c.pointee.before = before
        }
        unsafe c.pointee.count_max = countMax
        if let isAboutDownloads {
            unsafe c.pointee.has_is_about_downloads = 1
            unsafe c.pointee.is_about_downloads = isAboutDownloads ? 1 : 0
        }
        if let filter {
            unsafe c.pointee.filter = try filter.fill(arena).bound(to: Cairn__AuditFilter.self)
        }
        return unsafe Native(c)
    }
}

package struct AuditFilter: Message {
    /// The earliest and the latest time.
    package var since: UInt64
    package var until: UInt64
    package var user: UInt64?
    package var item: UInt64?

    package init(since: UInt64, until: UInt64, user: UInt64? = nil, item: UInt64? = nil) {
        self.since = since
        self.until = until
        self.user = user
        self.item = item
    }

    package static let layout = unsafe Layout(cairn__audit_filter__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AuditFilter.self)
        since = unsafe c.pointee.since
        until = unsafe c.pointee.until
        user = unsafe c.pointee.has_user != 0 ? c.pointee.user : nil
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__audit_filter__init, for: "AuditFilter")
        unsafe c.pointee.since = since
        unsafe c.pointee.until = until
        if let user {
            unsafe c.pointee.has_user = 1
            unsafe c.pointee.user = user
        }
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        return unsafe Native(c)
    }
}

package struct DriveAuditAnswer: Message {
    /// At most 1000 items.
    package var items: [DriveAuditRowInfo]
    package var hasMore: Bool
    /// With a filter, a page can be empty. This is the `before` of the next page.
    package var next: UInt64?

    package init(items: [DriveAuditRowInfo] = [], hasMore: Bool, next: UInt64? = nil) {
        self.items = items
        self.hasMore = hasMore
        self.next = next
    }

    package static let layout = unsafe Layout(cairn__drive_audit_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveAuditAnswer.self)
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 1000, "DriveAuditAnswer.items"
        ) { item throws(SchemaError) in unsafe try DriveAuditRowInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
        next = unsafe c.pointee.has_next != 0 ? c.pointee.next : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_audit_answer__init, for: "DriveAuditAnswer")
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 1000, "DriveAuditAnswer.items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__DriveAuditRowInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        if let next {
            unsafe c.pointee.has_next = 1
            unsafe c.pointee.next = next
        }
        return unsafe Native(c)
    }
}

package struct DriveAuditRowInfo: Message {
    package var sequence: UInt64
    package var row: DriveAuditRow

    package init(sequence: UInt64, row: DriveAuditRow) {
        self.sequence = sequence
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__drive_audit_row_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveAuditRowInfo.self)
        sequence = unsafe c.pointee.sequence
        row = unsafe try DriveAuditRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_audit_row_info__init, for: "DriveAuditRowInfo")
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__DriveAuditRow.self)
        return unsafe Native(c)
    }
}

/// Lists the owner's notifications, oldest first.
package struct NoticesQuery: Message {
    /// The last notification that the caller knows.
    package var after: UInt64
    package var countMax: UInt32

    package init(after: UInt64, countMax: UInt32) {
        self.after = after
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__notices_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NoticesQuery.self)
        after = unsafe c.pointee.after
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__notices_query__init, for: "NoticesQuery")
        unsafe c.pointee.after = after
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct NoticesAnswer: Message {
    /// At most 1000 items.
    package var notices: [Notice]
    /// The last notification that the owner has seen, and the latest notification.
    package var seen: UInt64
    package var last: UInt64
    /// These fields are those of `DriveRow`.
    package var muted: MutedNotices?
    package var mailed: UInt64?
    package var digestTime: UInt64?

    package init(
        notices: [Notice] = [], seen: UInt64, last: UInt64, muted: MutedNotices? = nil,
        mailed: UInt64? = nil, digestTime: UInt64? = nil
    ) {
        self.notices = notices
        self.seen = seen
        self.last = last
        self.muted = muted
        self.mailed = mailed
        self.digestTime = digestTime
    }

    package static let layout = unsafe Layout(cairn__notices_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NoticesAnswer.self)
        notices = unsafe try readList(
            c.pointee.notices, count: c.pointee.n_notices, max: 1000, "NoticesAnswer.notices"
        ) { item throws(SchemaError) in unsafe try Notice(Native(item)) }
        seen = unsafe c.pointee.seen
        last = unsafe c.pointee.last
        muted = unsafe try c.pointee.muted != nil ? MutedNotices(Native(c.pointee.muted)) : nil
        mailed = unsafe c.pointee.has_mailed != 0 ? c.pointee.mailed : nil
        digestTime = unsafe c.pointee.has_digest_time != 0 ? c.pointee.digest_time : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__notices_answer__init, for: "NoticesAnswer")
        unsafe (c.pointee.notices, c.pointee.n_notices) = try arena.list(
            notices, max: 1000, "NoticesAnswer.notices"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Notice.self) }
        unsafe c.pointee.seen = seen
        unsafe c.pointee.last = last
        if let muted {
            unsafe c.pointee.muted = try muted.fill(arena).bound(to: Cairn__MutedNotices.self)
        }
        if let mailed {
            unsafe c.pointee.has_mailed = 1
            unsafe c.pointee.mailed = mailed
        }
        if let digestTime {
            unsafe c.pointee.has_digest_time = 1
            unsafe c.pointee.digest_time = digestTime
        }
        return unsafe Native(c)
    }
}

package struct Notice: Message {
    package var sequence: UInt64
    package var row: NoticeRow

    package init(sequence: UInt64, row: NoticeRow) {
        self.sequence = sequence
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__notice__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Notice.self)
        sequence = unsafe c.pointee.sequence
        row = unsafe try NoticeRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__notice__init, for: "Notice")
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__NoticeRow.self)
        return unsafe Native(c)
    }
}

/// Lists the current states of the items that have changed, for a search index. Owner only.
package struct IndexChangesQuery: Message {
    /// If absent, the answer has no items, and its position is the latest one.
    package var position: IndexPosition?

    package init(position: IndexPosition? = nil) {
        self.position = position
    }

    package static let layout = unsafe Layout(cairn__index_changes_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexChangesQuery.self)
        position =
            unsafe try c.pointee.position != nil ? IndexPosition(Native(c.pointee.position)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_changes_query__init, for: "IndexChangesQuery")
        if let position {
            unsafe c.pointee.position = try position.fill(arena).bound(
                to: Cairn__IndexPosition.self)
        }
        return unsafe Native(c)
    }
}

/// How much of a drive's history a search index has.
package struct IndexPosition: Message {
    /// The index has every change and every text arrival up to these positions.
    package var feed: FeedPosition
    package var text: UInt64
    /// The end of the feed when items were last read. The index may have their states as of then.
    package var head: FeedPosition

    package init(feed: FeedPosition, text: UInt64, head: FeedPosition) {
        self.feed = feed
        self.text = text
        self.head = head
    }

    package static let layout = unsafe Layout(cairn__index_position__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexPosition.self)
        feed = unsafe try FeedPosition(Native(c.pointee.feed))
        text = unsafe c.pointee.text
        head = unsafe try FeedPosition(Native(c.pointee.head))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_position__init, for: "IndexPosition")
        unsafe c.pointee.feed = try feed.fill(arena).bound(to: Cairn__FeedPosition.self)
        unsafe c.pointee.text = text
        unsafe c.pointee.head = try head.fill(arena).bound(to: Cairn__FeedPosition.self)
        return unsafe Native(c)
    }
}

package struct IndexChangesAnswer: Message {
    /// At most 2000 items.
    package var entries: [IndexEntry]
    package var position: IndexPosition
    package var hasMore: Bool

    package init(entries: [IndexEntry] = [], position: IndexPosition, hasMore: Bool) {
        self.entries = entries
        self.position = position
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__index_changes_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexChangesAnswer.self)
        entries = unsafe try readList(
            c.pointee.entries, count: c.pointee.n_entries, max: 2000, "IndexChangesAnswer.entries"
        ) { item throws(SchemaError) in unsafe try IndexEntry(Native(item)) }
        position = unsafe try IndexPosition(Native(c.pointee.position))
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_changes_answer__init, for: "IndexChangesAnswer")
        unsafe (c.pointee.entries, c.pointee.n_entries) = try arena.list(
            entries, max: 2000, "IndexChangesAnswer.entries"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__IndexEntry.self)
        }
        unsafe c.pointee.position = try position.fill(arena).bound(to: Cairn__IndexPosition.self)
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

/// Lists the items that belong in a search index, by number. Owner only.
package struct IndexItemsQuery: Message {
    package var after: UInt64
    package var position: IndexPosition

    package init(after: UInt64, position: IndexPosition) {
        self.after = after
        self.position = position
    }

    package static let layout = unsafe Layout(cairn__index_items_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexItemsQuery.self)
        after = unsafe c.pointee.after
        position = unsafe try IndexPosition(Native(c.pointee.position))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_items_query__init, for: "IndexItemsQuery")
        unsafe c.pointee.after = after
        unsafe c.pointee.position = try position.fill(arena).bound(to: Cairn__IndexPosition.self)
        return unsafe Native(c)
    }
}

package struct IndexItemsAnswer: Message {
    /// A page can be short, or empty. At most 1000 items.
    package var entries: [IndexEntry]
    /// The last item that was examined; absent on the last page.
    package var last: UInt64?
    /// The index's new `IndexPosition.head`.
    package var head: FeedPosition

    package init(entries: [IndexEntry] = [], last: UInt64? = nil, head: FeedPosition) {
        self.entries = entries
        self.last = last
        self.head = head
    }

    package static let layout = unsafe Layout(cairn__index_items_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexItemsAnswer.self)
        entries = unsafe try readList(
            c.pointee.entries, count: c.pointee.n_entries, max: 1000, "IndexItemsAnswer.entries"
        ) { item throws(SchemaError) in unsafe try IndexEntry(Native(item)) }
        last = unsafe c.pointee.has_last != 0 ? c.pointee.last : nil
        head = unsafe try FeedPosition(Native(c.pointee.head))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_items_answer__init, for: "IndexItemsAnswer")
        unsafe (c.pointee.entries, c.pointee.n_entries) = try arena.list(
            entries, max: 1000, "IndexItemsAnswer.entries"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__IndexEntry.self)
        }
        if let last {
            unsafe c.pointee.has_last = 1
            unsafe c.pointee.last = last
        }
        unsafe c.pointee.head = try head.fill(arena).bound(to: Cairn__FeedPosition.self)
        return unsafe Native(c)
    }
}

package struct IndexEntry: Message {
    package var item: UInt64
    /// Absent if the item doesn't belong in an index: it is deleted, or it is a file without text.
    package var parent: UInt64?
    /// Identifies a file's text. Absent for a folder.
    package var stamp: UInt64?
    /// The file's current version.
    package var version: UInt64?
    /// The model that has embedded the text, if any has.
    package var model: UInt64?

    package init(
        item: UInt64, parent: UInt64? = nil, stamp: UInt64? = nil, version: UInt64? = nil,
        model: UInt64? = nil
    ) {
        self.item = item
        self.parent = parent
        self.stamp = stamp
        self.version = version
        self.model = model
    }

    package static let layout = unsafe Layout(cairn__index_entry__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexEntry.self)
        item = unsafe c.pointee.item
        parent = unsafe c.pointee.has_parent != 0 ? c.pointee.parent : nil
        stamp = unsafe c.pointee.has_stamp != 0 ? c.pointee.stamp : nil
        version = unsafe c.pointee.has_version != 0 ? c.pointee.version : nil
        model = unsafe c.pointee.has_model != 0 ? c.pointee.model : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_entry__init, for: "IndexEntry")
        unsafe c.pointee.item = item
        if let parent {
            unsafe c.pointee.has_parent = 1
            unsafe c.pointee.parent = parent
        }
        if let stamp {
            unsafe c.pointee.has_stamp = 1
            unsafe c.pointee.stamp = stamp
        }
        if let version {
            unsafe c.pointee.has_version = 1
            unsafe c.pointee.version = version
        }
        if let model {
            unsafe c.pointee.has_model = 1
            unsafe c.pointee.model = model
        }
        return unsafe Native(c)
    }
}

/// Asks which part of a search index the actor may search.
package struct SearchScopeQuery: Message {
    /// Absent if the index doesn't exist yet.
    package var position: IndexPosition?
    /// Narrows the scope to this folder.
    package var folder: UInt64?
    /// Items that may be shared with the actor, for drives with too many grants to examine.
    /// At most 256 items.
    package var sharedItems: [ItemNumber]

    package init(
        position: IndexPosition? = nil, folder: UInt64? = nil, sharedItems: [ItemNumber] = []
    ) {
        self.position = position
        self.folder = folder
        self.sharedItems = sharedItems
    }

    package static let layout = unsafe Layout(cairn__search_scope_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SearchScopeQuery.self)
        position =
            unsafe try c.pointee.position != nil ? IndexPosition(Native(c.pointee.position)) : nil
        folder = unsafe c.pointee.has_folder != 0 ? c.pointee.folder : nil
        sharedItems = unsafe try readList(
            c.pointee.shared_items, count: c.pointee.n_shared_items, max: 256,
            "SearchScopeQuery.shared_items"
        ) { item throws(SchemaError) in unsafe try ItemNumber(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__search_scope_query__init, for: "SearchScopeQuery")
        if let position {
            unsafe c.pointee.position = try position.fill(arena).bound(
                to: Cairn__IndexPosition.self)
        }
        if let folder {
            unsafe c.pointee.has_folder = 1
            unsafe c.pointee.folder = folder
        }
        unsafe (c.pointee.shared_items, c.pointee.n_shared_items) = try arena.list(
            sharedItems, max: 256, "SearchScopeQuery.shared_items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ItemNumber.self)
        }
        return unsafe Native(c)
    }
}

/// An item is in the scope if the nearest listed item on its way up is one of `roots`.
package struct SearchScopeAnswer: Message {
    /// At most 4000 items.
    package var roots: [ItemNumber]
    /// At most 4000 items.
    package var excluded: [ItemNumber]
    /// If false, the scope may have files that the actor can't read.
    package var isExact: Bool
    /// The changes and texts that the index lacks. Other actors than the owner get 0 or 1.
    package var pendingCount: UInt64
    /// The sequence number of the drive's latest change.
    package var sequenceLast: UInt64

    package init(
        roots: [ItemNumber] = [], excluded: [ItemNumber] = [], isExact: Bool, pendingCount: UInt64,
        sequenceLast: UInt64
    ) {
        self.roots = roots
        self.excluded = excluded
        self.isExact = isExact
        self.pendingCount = pendingCount
        self.sequenceLast = sequenceLast
    }

    package static let layout = unsafe Layout(cairn__search_scope_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SearchScopeAnswer.self)
        roots = unsafe try readList(
            c.pointee.roots, count: c.pointee.n_roots, max: 4000, "SearchScopeAnswer.roots"
        ) { item throws(SchemaError) in unsafe try ItemNumber(Native(item)) }
        excluded = unsafe try readList(
            c.pointee.excluded, count: c.pointee.n_excluded, max: 4000, "SearchScopeAnswer.excluded"
        ) { item throws(SchemaError) in unsafe try ItemNumber(Native(item)) }
        isExact = unsafe c.pointee.is_exact != 0
        pendingCount = unsafe c.pointee.pending_count
        sequenceLast = unsafe c.pointee.sequence_last
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__search_scope_answer__init, for: "SearchScopeAnswer")
        unsafe (c.pointee.roots, c.pointee.n_roots) = try arena.list(
            roots, max: 4000, "SearchScopeAnswer.roots"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ItemNumber.self)
        }
        unsafe (c.pointee.excluded, c.pointee.n_excluded) = try arena.list(
            excluded, max: 4000, "SearchScopeAnswer.excluded"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ItemNumber.self)
        }
        unsafe c.pointee.is_exact = isExact ? 1 : 0
        unsafe c.pointee.pending_count = pendingCount
        unsafe c.pointee.sequence_last = sequenceLast
        return unsafe Native(c)
    }
}

/// Checks the hits of a search index: the actor sees the file, it is in the tree, it still has that
/// text, and it meets the filters.
package struct CheckHitsQuery: Message {
    /// At most 1000 items.
    package var files: [StampedItem]
    /// The filters. Its `text` only decides `CheckedHit.is_name_match`.
    package var filters: SearchQuery
    package var wantsPaths: Bool
    package var wantsTags: Bool?

    package init(
        files: [StampedItem] = [], filters: SearchQuery, wantsPaths: Bool, wantsTags: Bool? = nil
    ) {
        self.files = files
        self.filters = filters
        self.wantsPaths = wantsPaths
        self.wantsTags = wantsTags
    }

    package static let layout = unsafe Layout(cairn__check_hits_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CheckHitsQuery.self)
        files = unsafe try readList(
            c.pointee.files, count: c.pointee.n_files, max: 1000, "CheckHitsQuery.files"
        ) { item throws(SchemaError) in unsafe try StampedItem(Native(item)) }
        filters = unsafe try SearchQuery(Native(c.pointee.filters))
        wantsPaths = unsafe c.pointee.wants_paths != 0
        wantsTags = unsafe c.pointee.has_wants_tags != 0 ? c.pointee.wants_tags != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__check_hits_query__init, for: "CheckHitsQuery")
        unsafe (c.pointee.files, c.pointee.n_files) = try arena.list(
            files, max: 1000, "CheckHitsQuery.files"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__StampedItem.self)
        }
        unsafe c.pointee.filters = try filters.fill(arena).bound(to: Cairn__SearchQuery.self)
        unsafe c.pointee.wants_paths = wantsPaths ? 1 : 0
        if let wantsTags {
            unsafe c.pointee.has_wants_tags = 1
            unsafe c.pointee.wants_tags = wantsTags ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct StampedItem: Message {
    package var item: UInt64
    /// The `IndexEntry.stamp` of the text that was indexed.
    package var stamp: UInt64

    package init(item: UInt64, stamp: UInt64) {
        self.item = item
        self.stamp = stamp
    }

    package static let layout = unsafe Layout(cairn__stamped_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StampedItem.self)
        item = unsafe c.pointee.item
        stamp = unsafe c.pointee.stamp
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__stamped_item__init, for: "StampedItem")
        unsafe c.pointee.item = item
        unsafe c.pointee.stamp = stamp
        return unsafe Native(c)
    }
}

package struct CheckHitsAnswer: Message {
    /// The files that have passed. At most 1000 items.
    package var hits: [CheckedHit]
    /// How many of the requested files the answer covers: as many as fit, and at least one.
    package var examinedCount: UInt32

    package init(hits: [CheckedHit] = [], examinedCount: UInt32) {
        self.hits = hits
        self.examinedCount = examinedCount
    }

    package static let layout = unsafe Layout(cairn__check_hits_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CheckHitsAnswer.self)
        hits = unsafe try readList(
            c.pointee.hits, count: c.pointee.n_hits, max: 1000, "CheckHitsAnswer.hits"
        ) { item throws(SchemaError) in unsafe try CheckedHit(Native(item)) }
        examinedCount = unsafe c.pointee.examined_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__check_hits_answer__init, for: "CheckHitsAnswer")
        unsafe (c.pointee.hits, c.pointee.n_hits) = try arena.list(
            hits, max: 1000, "CheckHitsAnswer.hits"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__CheckedHit.self)
        }
        unsafe c.pointee.examined_count = examinedCount
        return unsafe Native(c)
    }
}

package struct CheckedHit: Message {
    package var info: ItemInfo
    /// The search by names finds the file too.
    package var isNameMatch: Bool
    /// The file's tags, if they were asked for. At most 32 items of at most 64 bytes.
    package var tags: [String]

    package init(info: ItemInfo, isNameMatch: Bool, tags: [String] = []) {
        self.info = info
        self.isNameMatch = isNameMatch
        self.tags = tags
    }

    package static let layout = unsafe Layout(cairn__checked_hit__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CheckedHit.self)
        info = unsafe try ItemInfo(Native(c.pointee.info))
        isNameMatch = unsafe c.pointee.is_name_match != 0
        tags = unsafe try readList(
            c.pointee.tags, count: c.pointee.n_tags, max: 32, "CheckedHit.tags"
        ) { item throws(SchemaError) in unsafe try readText(item, max: 64, "CheckedHit.tags") }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__checked_hit__init, for: "CheckedHit")
        unsafe c.pointee.info = try info.fill(arena).bound(to: Cairn__ItemInfo.self)
        unsafe c.pointee.is_name_match = isNameMatch ? 1 : 0
        unsafe (c.pointee.tags, c.pointee.n_tags) = try arena.list(tags, max: 32, "CheckedHit.tags")
        { item throws(SchemaError) in unsafe try arena.text(item, max: 64, "CheckedHit.tags") }
        return unsafe Native(c)
    }
}
