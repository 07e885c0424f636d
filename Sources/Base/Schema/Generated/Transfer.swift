// Made from transfer.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// The state of a copy or move that takes several requests. Gateways store nothing: the client holds
/// the state, sealed in a continuation token.
package struct TransferState: Message {
    package var isMove: Bool
    package var sourceDrive: UInt64
    package var source: UInt64
    package var targetDrive: UInt64
    /// The destination folder of the copy or move.
    package var parent: UInt64
    /// If absent, the copy gets the source's name. At most 1 KiB.
    package var name: String?
    /// The idempotency key from which the keys of all commands are derived. Exactly 16 bytes.
    package var request: FixedBytes<16>
    /// Exactly 32 bytes.
    package var digest: FixedBytes<32>
    package var survey: TransferSurvey
    /// The new copy of the source item; absent until the initial scan of the source tree is complete.
    package var copy: UInt64?
    package var copied: TransferCounts
    /// The items that couldn't be copied, because the source or the copy was changed meanwhile.
    package var skippedCount: UInt64
    /// A stack of the folders whose children are still to be visited. At most 16384 items.
    package var pending: [TransferFolder]

    package init(
        isMove: Bool, sourceDrive: UInt64, source: UInt64, targetDrive: UInt64, parent: UInt64,
        name: String? = nil, request: FixedBytes<16>, digest: FixedBytes<32>,
        survey: TransferSurvey, copy: UInt64? = nil, copied: TransferCounts, skippedCount: UInt64,
        pending: [TransferFolder] = []
    ) {
        self.isMove = isMove
        self.sourceDrive = sourceDrive
        self.source = source
        self.targetDrive = targetDrive
        self.parent = parent
        self.name = name
        self.request = request
        self.digest = digest
        self.survey = survey
        self.copy = copy
        self.copied = copied
        self.skippedCount = skippedCount
        self.pending = pending
    }

    package static let layout = unsafe Layout(cairn__transfer_state__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TransferState.self)
        isMove = unsafe c.pointee.is_move != 0
        sourceDrive = unsafe c.pointee.source_drive
        source = unsafe c.pointee.source
        targetDrive = unsafe c.pointee.target_drive
        parent = unsafe c.pointee.parent
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 1024, "TransferState.name") : nil
        request = unsafe try readFixedBytes(c.pointee.request, "TransferState.request")
        digest = unsafe try readFixedBytes(c.pointee.digest, "TransferState.digest")
        survey = unsafe try TransferSurvey(Native(c.pointee.survey))
        copy = unsafe c.pointee.has_copy != 0 ? c.pointee.copy : nil
        copied = unsafe try TransferCounts(Native(c.pointee.copied))
        skippedCount = unsafe c.pointee.skipped_count
        pending = unsafe try readList(
            c.pointee.pending, count: c.pointee.n_pending, max: 16384, "TransferState.pending"
        ) { item throws(SchemaError) in unsafe try TransferFolder(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__transfer_state__init, for: "TransferState")
        unsafe c.pointee.is_move = isMove ? 1 : 0
        unsafe c.pointee.source_drive = sourceDrive
        unsafe c.pointee.source = source
        unsafe c.pointee.target_drive = targetDrive
        unsafe c.pointee.parent = parent
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 1024, "TransferState.name")
        }
        unsafe c.pointee.request = try arena.bytes(request, "TransferState.request")
        unsafe c.pointee.digest = try arena.bytes(digest, "TransferState.digest")
        unsafe c.pointee.survey = try survey.fill(arena).bound(to: Cairn__TransferSurvey.self)
        if let copy {
            unsafe c.pointee.has_copy = 1
            unsafe c.pointee.copy = copy
        }
        unsafe c.pointee.copied = try copied.fill(arena).bound(to: Cairn__TransferCounts.self)
        unsafe c.pointee.skipped_count = skippedCount
        unsafe (c.pointee.pending, c.pointee.n_pending) = try arena.list(
            pending, max: 16384, "TransferState.pending"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__TransferFolder.self)
        }
        return unsafe Native(c)
    }
}

/// The state of the source item when the copy or move began.
package struct TransferSurvey: Message {
    package var revision: UInt64
    /// The sequence number of the latest change inside a source folder, at any depth; 0 for none.
    package var changeLast: UInt64
    package var total: TransferCounts

    package init(revision: UInt64, changeLast: UInt64, total: TransferCounts) {
        self.revision = revision
        self.changeLast = changeLast
        self.total = total
    }

    package static let layout = unsafe Layout(cairn__transfer_survey__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TransferSurvey.self)
        revision = unsafe c.pointee.revision
        changeLast = unsafe c.pointee.change_last
        total = unsafe try TransferCounts(Native(c.pointee.total))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__transfer_survey__init, for: "TransferSurvey")
        unsafe c.pointee.revision = revision
        unsafe c.pointee.change_last = changeLast
        unsafe c.pointee.total = try total.fill(arena).bound(to: Cairn__TransferCounts.self)
        return unsafe Native(c)
    }
}

package struct TransferCounts: Message {
    package var itemCount: UInt64
    package var byteCount: UInt64

    package init(itemCount: UInt64, byteCount: UInt64) {
        self.itemCount = itemCount
        self.byteCount = byteCount
    }

    package static let layout = unsafe Layout(cairn__transfer_counts__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TransferCounts.self)
        itemCount = unsafe c.pointee.item_count
        byteCount = unsafe c.pointee.byte_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__transfer_counts__init, for: "TransferCounts")
        unsafe c.pointee.item_count = itemCount
        unsafe c.pointee.byte_count = byteCount
        return unsafe Native(c)
    }
}

package struct TransferFolder: Message {
    package var source: UInt64
    /// The new copy of this source folder; 0 during the initial scan of the source tree.
    package var target: UInt64
    /// The pagination cursor in the source folder's listing. At most 1 KiB.
    package var cursor: [UInt8]?
    /// The number of the source folder's children before `cursor`.
    package var seenCount: UInt64

    package init(source: UInt64, target: UInt64, cursor: [UInt8]? = nil, seenCount: UInt64) {
        self.source = source
        self.target = target
        self.cursor = cursor
        self.seenCount = seenCount
    }

    package static let layout = unsafe Layout(cairn__transfer_folder__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TransferFolder.self)
        source = unsafe c.pointee.source
        target = unsafe c.pointee.target
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 1024, "TransferFolder.cursor") : nil
        seenCount = unsafe c.pointee.seen_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__transfer_folder__init, for: "TransferFolder")
        unsafe c.pointee.source = source
        unsafe c.pointee.target = target
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 1024, "TransferFolder.cursor")
        }
        unsafe c.pointee.seen_count = seenCount
        return unsafe Native(c)
    }
}
