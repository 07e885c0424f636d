// Made from backup.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// A snapshot of a group's state that a node keeps while a client copies it.
package struct ExportedState: Message {
    package var export: UInt64
    /// The state's applied index and its digest.
    package var state: AppliedState

    package init(export: UInt64, state: AppliedState) {
        self.export = export
        self.state = state
    }

    package static let layout = unsafe Layout(cairn__exported_state__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ExportedState.self)
        export = unsafe c.pointee.export
        state = unsafe try AppliedState(Native(c.pointee.state))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__exported_state__init, for: "ExportedState")
        unsafe c.pointee.export = export
        unsafe c.pointee.state = try state.fill(arena).bound(to: Cairn__AppliedState.self)
        return unsafe Native(c)
    }
}

/// Requests the next page of key-value pairs from an exported snapshot of a group's state.
package struct ExportPage: Message {
    package var export: UInt64
    /// The last key of the previous page. Empty for the first page. At most 64 KiB.
    package var after: [UInt8]
    /// The checksums of the blocks that the client already has and the node need not send, 32 bytes
    /// each. At most 64 KiB.
    package var known: [UInt8]

    package init(export: UInt64, after: [UInt8], known: [UInt8]) {
        self.export = export
        self.after = after
        self.known = known
    }

    package static let layout = unsafe Layout(cairn__export_page__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ExportPage.self)
        export = unsafe c.pointee.export
        after = unsafe try readBytes(c.pointee.after, max: 65536, "ExportPage.after")
        known = unsafe try readBytes(c.pointee.known, max: 65536, "ExportPage.known")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__export_page__init, for: "ExportPage")
        unsafe c.pointee.export = export
        unsafe c.pointee.after = try arena.bytes(after, max: 65536, "ExportPage.after")
        unsafe c.pointee.known = try arena.bytes(known, max: 65536, "ExportPage.known")
        return unsafe Native(c)
    }
}

package struct ExportedPage: Message {
    /// The blocks, in key order. At most 256 items.
    package var blocks: [ExportedBlock]
    package var isAtEnd: Bool
    /// The digest of this page's pairs. The digests of all pages add up to the state's digest.
    /// Exactly 32 bytes.
    package var digest: FixedBytes<32>

    package init(blocks: [ExportedBlock] = [], isAtEnd: Bool, digest: FixedBytes<32>) {
        self.blocks = blocks
        self.isAtEnd = isAtEnd
        self.digest = digest
    }

    package static let layout = unsafe Layout(cairn__exported_page__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ExportedPage.self)
        blocks = unsafe try readList(
            c.pointee.blocks, count: c.pointee.n_blocks, max: 256, "ExportedPage.blocks"
        ) { item throws(SchemaError) in unsafe try ExportedBlock(Native(item)) }
        isAtEnd = unsafe c.pointee.is_at_end != 0
        digest = unsafe try readFixedBytes(c.pointee.digest, "ExportedPage.digest")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__exported_page__init, for: "ExportedPage")
        unsafe (c.pointee.blocks, c.pointee.n_blocks) = try arena.list(
            blocks, max: 256, "ExportedPage.blocks"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ExportedBlock.self)
        }
        unsafe c.pointee.is_at_end = isAtEnd ? 1 : 0
        unsafe c.pointee.digest = try arena.bytes(digest, "ExportedPage.digest")
        return unsafe Native(c)
    }
}

package struct ExportedBlock: Message {
    /// SHA-256 of the body. Exactly 32 bytes.
    package var sum: FixedBytes<32>
    package var byteCount: UInt32
    /// The block's last key. The next page or block starts after it. At most 64 KiB.
    package var keyLast: [UInt8]
    /// The key-value pairs, encoded as in a snapshot's block. Absent if the request listed the
    /// checksum as known. At most 6 MiB.
    package var body: [UInt8]?

    package init(sum: FixedBytes<32>, byteCount: UInt32, keyLast: [UInt8], body: [UInt8]? = nil) {
        self.sum = sum
        self.byteCount = byteCount
        self.keyLast = keyLast
        self.body = body
    }

    package static let layout = unsafe Layout(cairn__exported_block__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ExportedBlock.self)
        sum = unsafe try readFixedBytes(c.pointee.sum, "ExportedBlock.sum")
        byteCount = unsafe c.pointee.byte_count
        keyLast = unsafe try readBytes(c.pointee.key_last, max: 65536, "ExportedBlock.key_last")
        body =
            unsafe try c.pointee.has_body != 0
            ? readBytes(c.pointee.body, max: 6291456, "ExportedBlock.body") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__exported_block__init, for: "ExportedBlock")
        unsafe c.pointee.sum = try arena.bytes(sum, "ExportedBlock.sum")
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.key_last = try arena.bytes(keyLast, max: 65536, "ExportedBlock.key_last")
        if let body {
            unsafe c.pointee.has_body = 1
            unsafe c.pointee.body = try arena.bytes(body, max: 6291456, "ExportedBlock.body")
        }
        return unsafe Native(c)
    }
}

package struct ExportedLog: Message {
    /// Consecutive entries, starting with the first one requested. At most 65536 items.
    package var entries: [LogEntry]
    /// True if the first requested entry was already compacted away.
    package var isReleased: Bool

    package init(entries: [LogEntry] = [], isReleased: Bool) {
        self.entries = entries
        self.isReleased = isReleased
    }

    package static let layout = unsafe Layout(cairn__exported_log__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ExportedLog.self)
        entries = unsafe try readList(
            c.pointee.entries, count: c.pointee.n_entries, max: 65536, "ExportedLog.entries"
        ) { item throws(SchemaError) in unsafe try LogEntry(Native(item)) }
        isReleased = unsafe c.pointee.is_released != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__exported_log__init, for: "ExportedLog")
        unsafe (c.pointee.entries, c.pointee.n_entries) = try arena.list(
            entries, max: 65536, "ExportedLog.entries"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__LogEntry.self)
        }
        unsafe c.pointee.is_released = isReleased ? 1 : 0
        return unsafe Native(c)
    }
}

/// One backup: a snapshot of each Raft group's state, and the group's log from that snapshot to
/// beyond the backup's point in time.
package struct BackupManifest: Message {
    package var version: UInt32
    /// Exactly 16 bytes.
    package var cluster: FixedBytes<16>
    /// The backup's point in time (the cut). The backup holds each group's log entries up to this
    /// time, by that group's clock.
    package var time: UInt64
    /// When the backup was created, by the clock of the machine that created it.
    package var made: UInt64
    /// At most 16384 items.
    package var groups: [BackupGroup]
    /// The IDs of the chunks that no node had, 32 bytes each. They belong to unfinished uploads or
    /// deleted files.
    package var absent: BackupBlob?
    /// The region whose drives the backup has. Absent for the default region.
    package var region: UInt32?

    package init(
        version: UInt32, cluster: FixedBytes<16>, time: UInt64, made: UInt64,
        groups: [BackupGroup] = [], absent: BackupBlob? = nil, region: UInt32? = nil
    ) {
        self.version = version
        self.cluster = cluster
        self.time = time
        self.made = made
        self.groups = groups
        self.absent = absent
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__backup_manifest__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupManifest.self)
        version = unsafe c.pointee.version
        cluster = unsafe try readFixedBytes(c.pointee.cluster, "BackupManifest.cluster")
        time = unsafe c.pointee.time
        made = unsafe c.pointee.made
        groups = unsafe try readList(
            c.pointee.groups, count: c.pointee.n_groups, max: 16384, "BackupManifest.groups"
        ) { item throws(SchemaError) in unsafe try BackupGroup(Native(item)) }
        absent = unsafe try c.pointee.absent != nil ? BackupBlob(Native(c.pointee.absent)) : nil
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_manifest__init, for: "BackupManifest")
        unsafe c.pointee.version = version
        unsafe c.pointee.cluster = try arena.bytes(cluster, "BackupManifest.cluster")
        unsafe c.pointee.time = time
        unsafe c.pointee.made = made
        unsafe (c.pointee.groups, c.pointee.n_groups) = try arena.list(
            groups, max: 16384, "BackupManifest.groups"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__BackupGroup.self)
        }
        if let absent {
            unsafe c.pointee.absent = try absent.fill(arena).bound(to: Cairn__BackupBlob.self)
        }
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

package struct BackupGroup: Message {
    package var group: UInt64
    /// The snapshot of the group's state on which a restore replays the log.
    package var state: AppliedState
    package var stateByteCount: UInt64
    /// The blobs that list the snapshot's blocks, in order. Each is a BackupBlocks.
    /// At most 65536 items.
    package var lists: [BackupBlob]
    /// The blobs with the log entries after the snapshot, in order. Each is a BackupLog.
    /// At most 65536 items.
    package var logs: [BackupBlob]
    /// The index and term of the last entry in `logs`.
    package var through: UInt64
    package var throughTerm: UInt64
    /// The checksum of the payload of the entry at index `through`, if that entry is in `logs`.
    /// Exactly 32 bytes.
    package var throughSum: FixedBytes<32>?
    /// The IDs of the chunks that the logs refer to, 32 bytes each. At most 65536 items.
    package var chunks: [BackupBlob]

    package init(
        group: UInt64, state: AppliedState, stateByteCount: UInt64, lists: [BackupBlob] = [],
        logs: [BackupBlob] = [], through: UInt64, throughTerm: UInt64,
        throughSum: FixedBytes<32>? = nil, chunks: [BackupBlob] = []
    ) {
        self.group = group
        self.state = state
        self.stateByteCount = stateByteCount
        self.lists = lists
        self.logs = logs
        self.through = through
        self.throughTerm = throughTerm
        self.throughSum = throughSum
        self.chunks = chunks
    }

    package static let layout = unsafe Layout(cairn__backup_group__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupGroup.self)
        group = unsafe c.pointee.group
        state = unsafe try AppliedState(Native(c.pointee.state))
        stateByteCount = unsafe c.pointee.state_byte_count
        lists = unsafe try readList(
            c.pointee.lists, count: c.pointee.n_lists, max: 65536, "BackupGroup.lists"
        ) { item throws(SchemaError) in unsafe try BackupBlob(Native(item)) }
        logs = unsafe try readList(
            c.pointee.logs, count: c.pointee.n_logs, max: 65536, "BackupGroup.logs"
        ) { item throws(SchemaError) in unsafe try BackupBlob(Native(item)) }
        through = unsafe c.pointee.through
        throughTerm = unsafe c.pointee.through_term
        throughSum =
            unsafe try c.pointee.has_through_sum != 0
            ? readFixedBytes(c.pointee.through_sum, "BackupGroup.through_sum") : nil
        chunks = unsafe try readList(
            c.pointee.chunks, count: c.pointee.n_chunks, max: 65536, "BackupGroup.chunks"
        ) { item throws(SchemaError) in unsafe try BackupBlob(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_group__init, for: "BackupGroup")
        unsafe c.pointee.group = group
        unsafe c.pointee.state = try state.fill(arena).bound(to: Cairn__AppliedState.self)
        unsafe c.pointee.state_byte_count = stateByteCount
        unsafe (c.pointee.lists, c.pointee.n_lists) = try arena.list(
            lists, max: 65536, "BackupGroup.lists"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__BackupBlob.self)
        }
        unsafe (c.pointee.logs, c.pointee.n_logs) = try arena.list(
            logs, max: 65536, "BackupGroup.logs"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__BackupBlob.self)
        }
        unsafe c.pointee.through = through
        unsafe c.pointee.through_term = throughTerm
        if let throughSum {
            unsafe c.pointee.has_through_sum = 1
            unsafe c.pointee.through_sum = try arena.bytes(throughSum, "BackupGroup.through_sum")
        }
        unsafe (c.pointee.chunks, c.pointee.n_chunks) = try arena.list(
            chunks, max: 65536, "BackupGroup.chunks"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__BackupBlob.self)
        }
        return unsafe Native(c)
    }
}

package struct BackupBlob: Message {
    /// Exactly 32 bytes.
    package var sum: FixedBytes<32>
    package var byteCount: UInt64

    package init(sum: FixedBytes<32>, byteCount: UInt64) {
        self.sum = sum
        self.byteCount = byteCount
    }

    package static let layout = unsafe Layout(cairn__backup_blob__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupBlob.self)
        sum = unsafe try readFixedBytes(c.pointee.sum, "BackupBlob.sum")
        byteCount = unsafe c.pointee.byte_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_blob__init, for: "BackupBlob")
        unsafe c.pointee.sum = try arena.bytes(sum, "BackupBlob.sum")
        unsafe c.pointee.byte_count = byteCount
        return unsafe Native(c)
    }
}

package struct BackupBlocks: Message {
    /// At most 4096 items.
    package var blocks: [BackupBlock]

    package init(blocks: [BackupBlock] = []) {
        self.blocks = blocks
    }

    package static let layout = unsafe Layout(cairn__backup_blocks__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupBlocks.self)
        blocks = unsafe try readList(
            c.pointee.blocks, count: c.pointee.n_blocks, max: 4096, "BackupBlocks.blocks"
        ) { item throws(SchemaError) in unsafe try BackupBlock(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_blocks__init, for: "BackupBlocks")
        unsafe (c.pointee.blocks, c.pointee.n_blocks) = try arena.list(
            blocks, max: 4096, "BackupBlocks.blocks"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__BackupBlock.self)
        }
        return unsafe Native(c)
    }
}

package struct BackupBlock: Message {
    /// Exactly 32 bytes.
    package var sum: FixedBytes<32>
    package var byteCount: UInt32
    /// At most 64 KiB.
    package var keyLast: [UInt8]

    package init(sum: FixedBytes<32>, byteCount: UInt32, keyLast: [UInt8]) {
        self.sum = sum
        self.byteCount = byteCount
        self.keyLast = keyLast
    }

    package static let layout = unsafe Layout(cairn__backup_block__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupBlock.self)
        sum = unsafe try readFixedBytes(c.pointee.sum, "BackupBlock.sum")
        byteCount = unsafe c.pointee.byte_count
        keyLast = unsafe try readBytes(c.pointee.key_last, max: 65536, "BackupBlock.key_last")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_block__init, for: "BackupBlock")
        unsafe c.pointee.sum = try arena.bytes(sum, "BackupBlock.sum")
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.key_last = try arena.bytes(keyLast, max: 65536, "BackupBlock.key_last")
        return unsafe Native(c)
    }
}

package struct BackupLog: Message {
    package var group: UInt64
    package var first: UInt64
    /// At most 65536 items.
    package var entries: [LogEntry]

    package init(group: UInt64, first: UInt64, entries: [LogEntry] = []) {
        self.group = group
        self.first = first
        self.entries = entries
    }

    package static let layout = unsafe Layout(cairn__backup_log__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupLog.self)
        group = unsafe c.pointee.group
        first = unsafe c.pointee.first
        entries = unsafe try readList(
            c.pointee.entries, count: c.pointee.n_entries, max: 65536, "BackupLog.entries"
        ) { item throws(SchemaError) in unsafe try LogEntry(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_log__init, for: "BackupLog")
        unsafe c.pointee.group = group
        unsafe c.pointee.first = first
        unsafe (c.pointee.entries, c.pointee.n_entries) = try arena.list(
            entries, max: 65536, "BackupLog.entries"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__LogEntry.self)
        }
        return unsafe Native(c)
    }
}
