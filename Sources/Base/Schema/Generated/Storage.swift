// Made from storage.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum StorageFailureCode: UInt32, CaseIterable, Sendable {
    /// The caller's placement is out of date.
    case stale = 1
    /// This node's placement is out of date.
    case behind = 2
    case missing = 3
    case damaged = 4
    case full = 5
    /// Too many chunks are in flight.
    case busy = 6
    case disk = 7
    case malformed = 8
}

package enum StorageCallCall: Equatable, Sendable {
    case store(StoreChunk)
    case read(ReadChunk)
    case stat(StatChunks)
    case list(ListChunks)
    case owe(OweChunk)
    case digest(DigestChunks)
    case condemn(CondemnChunks)
    case deleteChunks(DeleteChunks)
    case describe(DescribeChunk)
    case problems(ListProblems)
    case digestPieces(DigestPieces)
    case index(IndexMessage)
    case listPieces(ListPieces)
    case confirm(ConfirmPieces)
    case remove(RemovePieces)
}

/// A request to a storage node. Such requests use separate connections, so that chunks never delay a
/// heartbeat. A message starts with the length of its head in two bytes, little-endian. Then come
/// the head, which is a StorageCall or a StorageReply, and the raw bytes of a chunk.
package struct StorageCall: Message {
    /// The request ID, which the caller chooses and the reply repeats.
    package var ticket: UInt64
    /// The fragment that the call is about (`PieceKind.number`). Absent for replicas. This field and
    /// the calls about pieces are sent from format version 7 on.
    package var kind: UInt32?
    /// The call comes from maintenance or a backup, and so doesn't count as a use of its chunks.
    package var keepsLastUse: Bool?
    package var call: StorageCallCall

    package init(
        ticket: UInt64, kind: UInt32? = nil, keepsLastUse: Bool? = nil, call: StorageCallCall
    ) {
        self.ticket = ticket
        self.kind = kind
        self.keepsLastUse = keepsLastUse
        self.call = call
    }

    package static let layout = unsafe Layout(cairn__storage_call__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StorageCall.self)
        ticket = unsafe c.pointee.ticket
        kind = unsafe c.pointee.has_kind != 0 ? c.pointee.kind : nil
        keepsLastUse =
            unsafe c.pointee.has_keeps_last_use != 0 ? c.pointee.keeps_last_use != 0 : nil
        switch unsafe c.pointee.call_case.rawValue {
        case 2:
            call = unsafe try .store(StoreChunk(Native(c.pointee.store)))
        case 3:
            call = unsafe try .read(ReadChunk(Native(c.pointee.read)))
        case 4:
            call = unsafe try .stat(StatChunks(Native(c.pointee.stat)))
        case 5:
            call = unsafe try .list(ListChunks(Native(c.pointee.list)))
        case 6:
            call = unsafe try .owe(OweChunk(Native(c.pointee.owe)))
        case 7:
            call = unsafe try .digest(DigestChunks(Native(c.pointee.digest)))
        case 8:
            call = unsafe try .condemn(CondemnChunks(Native(c.pointee.condemn)))
        case 9:
            call = unsafe try .deleteChunks(DeleteChunks(Native(c.pointee.delete_chunks)))
        case 10:
            call = unsafe try .describe(DescribeChunk(Native(c.pointee.describe)))
        case 11:
            call = unsafe try .problems(ListProblems(Native(c.pointee.problems)))
        case 760:
            call = unsafe try .digestPieces(DigestPieces(Native(c.pointee.digest_pieces)))
        case 430:
            call = unsafe try .index(IndexMessage(Native(c.pointee.index)))
        case 12:
            call = unsafe try .listPieces(ListPieces(Native(c.pointee.list_pieces)))
        case 13:
            call = unsafe try .confirm(ConfirmPieces(Native(c.pointee.confirm)))
        case 14:
            call = unsafe try .remove(RemovePieces(Native(c.pointee.remove)))
        default: throw .missing(field: "StorageCall.call")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__storage_call__init, for: "StorageCall")
        unsafe c.pointee.ticket = ticket
        if let kind {
            unsafe c.pointee.has_kind = 1
            unsafe c.pointee.kind = kind
        }
        if let keepsLastUse {
            unsafe c.pointee.has_keeps_last_use = 1
            unsafe c.pointee.keeps_last_use = keepsLastUse ? 1 : 0
        }
        switch call {
        case .store(let value):
            unsafe c.pointee.call_case = .init(rawValue: 2)
            unsafe c.pointee.store = try value.fill(arena).bound(to: Cairn__StoreChunk.self)
        case .read(let value):
            unsafe c.pointee.call_case = .init(rawValue: 3)
            unsafe c.pointee.read = try value.fill(arena).bound(to: Cairn__ReadChunk.self)
        case .stat(let value):
            unsafe c.pointee.call_case = .init(rawValue: 4)
            unsafe c.pointee.stat = try value.fill(arena).bound(to: Cairn__StatChunks.self)
        case .list(let value):
            unsafe c.pointee.call_case = .init(rawValue: 5)
            unsafe c.pointee.list = try value.fill(arena).bound(to: Cairn__ListChunks.self)
        case .owe(let value):
            unsafe c.pointee.call_case = .init(rawValue: 6)
            unsafe c.pointee.owe = try value.fill(arena).bound(to: Cairn__OweChunk.self)
        case .digest(let value):
            unsafe c.pointee.call_case = .init(rawValue: 7)
            unsafe c.pointee.digest = try value.fill(arena).bound(to: Cairn__DigestChunks.self)
        case .condemn(let value):
            unsafe c.pointee.call_case = .init(rawValue: 8)
            unsafe c.pointee.condemn = try value.fill(arena).bound(to: Cairn__CondemnChunks.self)
        case .deleteChunks(let value):
            unsafe c.pointee.call_case = .init(rawValue: 9)
            unsafe c.pointee.delete_chunks = try value.fill(arena).bound(
                to: Cairn__DeleteChunks.self)
        case .describe(let value):
            unsafe c.pointee.call_case = .init(rawValue: 10)
            unsafe c.pointee.describe = try value.fill(arena).bound(to: Cairn__DescribeChunk.self)
        case .problems(let value):
            unsafe c.pointee.call_case = .init(rawValue: 11)
            unsafe c.pointee.problems = try value.fill(arena).bound(to: Cairn__ListProblems.self)
        case .digestPieces(let value):
            unsafe c.pointee.call_case = .init(rawValue: 760)
            unsafe c.pointee.digest_pieces = try value.fill(arena).bound(
                to: Cairn__DigestPieces.self)
        case .index(let value):
            unsafe c.pointee.call_case = .init(rawValue: 430)
            unsafe c.pointee.index = try value.fill(arena).bound(to: Cairn__IndexMessage.self)
        case .listPieces(let value):
            unsafe c.pointee.call_case = .init(rawValue: 12)
            unsafe c.pointee.list_pieces = try value.fill(arena).bound(to: Cairn__ListPieces.self)
        case .confirm(let value):
            unsafe c.pointee.call_case = .init(rawValue: 13)
            unsafe c.pointee.confirm = try value.fill(arena).bound(to: Cairn__ConfirmPieces.self)
        case .remove(let value):
            unsafe c.pointee.call_case = .init(rawValue: 14)
            unsafe c.pointee.remove = try value.fill(arena).bound(to: Cairn__RemovePieces.self)
        }
        return unsafe Native(c)
    }
}

/// A piece of a chunk, whose bytes follow. Pieces come in order, with the same request ID. The reply
/// comes when the whole chunk is on disk.
package struct StoreChunk: Message {
    /// SHA-256 of the chunk. Exactly 32 bytes.
    package var chunk: FixedBytes<32>
    package var byteCount: UInt32
    /// The offset of this piece in the chunk.
    package var offset: UInt32
    /// CRC-32C of the whole chunk.
    package var checksum: UInt32
    /// The epoch (version number) of the latest chunk placement that the caller knows.
    package var epoch: UInt64
    /// Whether this is a repair write instead of an upload.
    package var forMaintenance: Bool?
    /// The chunk's last use, in seconds since 1970. Absent means now.
    package var lastUse: UInt32?

    package init(
        chunk: FixedBytes<32>, byteCount: UInt32, offset: UInt32, checksum: UInt32, epoch: UInt64,
        forMaintenance: Bool? = nil, lastUse: UInt32? = nil
    ) {
        self.chunk = chunk
        self.byteCount = byteCount
        self.offset = offset
        self.checksum = checksum
        self.epoch = epoch
        self.forMaintenance = forMaintenance
        self.lastUse = lastUse
    }

    package static let layout = unsafe Layout(cairn__store_chunk__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StoreChunk.self)
        chunk = unsafe try readFixedBytes(c.pointee.chunk, "StoreChunk.chunk")
        byteCount = unsafe c.pointee.byte_count
        offset = unsafe c.pointee.offset
        checksum = unsafe c.pointee.checksum
        epoch = unsafe c.pointee.epoch
        forMaintenance =
            unsafe c.pointee.has_for_maintenance != 0 ? c.pointee.for_maintenance != 0 : nil
        lastUse = unsafe c.pointee.has_last_use != 0 ? c.pointee.last_use : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__store_chunk__init, for: "StoreChunk")
        unsafe c.pointee.chunk = try arena.bytes(chunk, "StoreChunk.chunk")
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.offset = offset
        unsafe c.pointee.checksum = checksum
        unsafe c.pointee.epoch = epoch
        if let forMaintenance {
            unsafe c.pointee.has_for_maintenance = 1
            unsafe c.pointee.for_maintenance = forMaintenance ? 1 : 0
        }
        if let lastUse {
            unsafe c.pointee.has_last_use = 1
            unsafe c.pointee.last_use = lastUse
        }
        return unsafe Native(c)
    }
}

/// Reads a range of a chunk.
package struct ReadChunk: Message {
    /// Exactly 32 bytes.
    package var chunk: FixedBytes<32>
    package var offset: UInt32
    package var byteCount: UInt32
    /// Whether this is a repair read, which yields to user requests.
    package var forMaintenance: Bool
    /// No other node has the chunk, so it is sent at full speed even if this node is busy.
    package var isLastCopy: Bool?

    package init(
        chunk: FixedBytes<32>, offset: UInt32, byteCount: UInt32, forMaintenance: Bool,
        isLastCopy: Bool? = nil
    ) {
        self.chunk = chunk
        self.offset = offset
        self.byteCount = byteCount
        self.forMaintenance = forMaintenance
        self.isLastCopy = isLastCopy
    }

    package static let layout = unsafe Layout(cairn__read_chunk__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReadChunk.self)
        chunk = unsafe try readFixedBytes(c.pointee.chunk, "ReadChunk.chunk")
        offset = unsafe c.pointee.offset
        byteCount = unsafe c.pointee.byte_count
        forMaintenance = unsafe c.pointee.for_maintenance != 0
        isLastCopy = unsafe c.pointee.has_is_last_copy != 0 ? c.pointee.is_last_copy != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__read_chunk__init, for: "ReadChunk")
        unsafe c.pointee.chunk = try arena.bytes(chunk, "ReadChunk.chunk")
        unsafe c.pointee.offset = offset
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.for_maintenance = forMaintenance ? 1 : 0
        if let isLastCopy {
            unsafe c.pointee.has_is_last_copy = 1
            unsafe c.pointee.is_last_copy = isLastCopy ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct StatChunks: Message {
    /// 32 bytes for each chunk. At most 32768 bytes.
    package var chunks: [UInt8]
    package var epoch: UInt64

    package init(chunks: [UInt8], epoch: UInt64) {
        self.chunks = chunks
        self.epoch = epoch
    }

    package static let layout = unsafe Layout(cairn__stat_chunks__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StatChunks.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 32768, "StatChunks.chunks")
        epoch = unsafe c.pointee.epoch
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__stat_chunks__init, for: "StatChunks")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 32768, "StatChunks.chunks")
        unsafe c.pointee.epoch = epoch
        return unsafe Native(c)
    }
}

/// Lists the chunks of a partition, in hash order.
package struct ListChunks: Message {
    package var partition: UInt32
    /// The last hash that the caller knows. Exactly 32 bytes.
    package var after: FixedBytes<32>?
    package var epoch: UInt64

    package init(partition: UInt32, after: FixedBytes<32>? = nil, epoch: UInt64) {
        self.partition = partition
        self.after = after
        self.epoch = epoch
    }

    package static let layout = unsafe Layout(cairn__list_chunks__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ListChunks.self)
        partition = unsafe c.pointee.partition
        after =
            unsafe try c.pointee.has_after != 0
            ? readFixedBytes(c.pointee.after, "ListChunks.after") : nil
        epoch = unsafe c.pointee.epoch
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__list_chunks__init, for: "ListChunks")
        unsafe c.pointee.partition = partition
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = try arena.bytes(after, "ListChunks.after")
        }
        unsafe c.pointee.epoch = epoch
        return unsafe Native(c)
    }
}

/// Hinted handoff: another node that should store the chunk missed the write, and this node must
/// send it the chunk later.
package struct OweChunk: Message {
    /// Exactly 32 bytes.
    package var chunk: FixedBytes<32>
    package var node: UInt64

    package init(chunk: FixedBytes<32>, node: UInt64) {
        self.chunk = chunk
        self.node = node
    }

    package static let layout = unsafe Layout(cairn__owe_chunk__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__OweChunk.self)
        chunk = unsafe try readFixedBytes(c.pointee.chunk, "OweChunk.chunk")
        node = unsafe c.pointee.node
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__owe_chunk__init, for: "OweChunk")
        unsafe c.pointee.chunk = try arena.bytes(chunk, "OweChunk.chunk")
        unsafe c.pointee.node = node
        return unsafe Native(c)
    }
}

/// Requests a digest of each partition, to compare replicas.
package struct DigestChunks: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__digest_chunks__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__digest_chunks__init, for: "DigestChunks")
        return unsafe Native(c)
    }
}

/// Marks chunks that seem unreferenced for deletion. They are then reported as missing, but can
/// still be read.
package struct CondemnChunks: Message {
    /// 32 bytes for each chunk. At most 32768 bytes.
    package var chunks: [UInt8]
    package var epoch: UInt64

    package init(chunks: [UInt8], epoch: UInt64) {
        self.chunks = chunks
        self.epoch = epoch
    }

    package static let layout = unsafe Layout(cairn__condemn_chunks__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CondemnChunks.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 32768, "CondemnChunks.chunks")
        epoch = unsafe c.pointee.epoch
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__condemn_chunks__init, for: "CondemnChunks")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 32768, "CondemnChunks.chunks")
        unsafe c.pointee.epoch = epoch
        return unsafe Native(c)
    }
}

/// Deletes unreferenced chunks, except those that were stored again since they were marked for
/// deletion.
package struct DeleteChunks: Message {
    /// 32 bytes for each chunk. At most 32768 bytes.
    package var chunks: [UInt8]
    /// The numbers of the deletion marks, as returned for CondemnChunks: 8 bytes for each chunk,
    /// little-endian. At most 8192 bytes.
    package var numbers: [UInt8]
    package var epoch: UInt64

    package init(chunks: [UInt8], numbers: [UInt8], epoch: UInt64) {
        self.chunks = chunks
        self.numbers = numbers
        self.epoch = epoch
    }

    package static let layout = unsafe Layout(cairn__delete_chunks__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeleteChunks.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 32768, "DeleteChunks.chunks")
        numbers = unsafe try readBytes(c.pointee.numbers, max: 8192, "DeleteChunks.numbers")
        epoch = unsafe c.pointee.epoch
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__delete_chunks__init, for: "DeleteChunks")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 32768, "DeleteChunks.chunks")
        unsafe c.pointee.numbers = try arena.bytes(numbers, max: 8192, "DeleteChunks.numbers")
        unsafe c.pointee.epoch = epoch
        return unsafe Native(c)
    }
}

/// Lists the pieces in a range of hashes, in order. The node must know the caller's epoch.
package struct ListPieces: Message {
    /// Exactly 32 bytes.
    package var after: FixedBytes<32>?
    /// Exactly 32 bytes.
    package var through: FixedBytes<32>?
    package var epoch: UInt64

    package init(after: FixedBytes<32>? = nil, through: FixedBytes<32>? = nil, epoch: UInt64) {
        self.after = after
        self.through = through
        self.epoch = epoch
    }

    package static let layout = unsafe Layout(cairn__list_pieces__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ListPieces.self)
        after =
            unsafe try c.pointee.has_after != 0
            ? readFixedBytes(c.pointee.after, "ListPieces.after") : nil
        through =
            unsafe try c.pointee.has_through != 0
            ? readFixedBytes(c.pointee.through, "ListPieces.through") : nil
        epoch = unsafe c.pointee.epoch
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__list_pieces__init, for: "ListPieces")
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = try arena.bytes(after, "ListPieces.after")
        }
        if let through {
            unsafe c.pointee.has_through = 1
            unsafe c.pointee.through = try arena.bytes(through, "ListPieces.through")
        }
        unsafe c.pointee.epoch = epoch
        return unsafe Native(c)
    }
}

/// Reads pieces from the disk. The reply is ChunkLengths, in which a piece that is damaged or marked
/// for deletion isn't stored.
package struct ConfirmPieces: Message {
    /// 32 bytes for each chunk. At most 32768 bytes.
    package var chunks: [UInt8]
    package var epoch: UInt64

    package init(chunks: [UInt8], epoch: UInt64) {
        self.chunks = chunks
        self.epoch = epoch
    }

    package static let layout = unsafe Layout(cairn__confirm_pieces__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ConfirmPieces.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 32768, "ConfirmPieces.chunks")
        epoch = unsafe c.pointee.epoch
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__confirm_pieces__init, for: "ConfirmPieces")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 32768, "ConfirmPieces.chunks")
        unsafe c.pointee.epoch = epoch
        return unsafe Native(c)
    }
}

/// Like DeleteChunks, but the bytes are not retained, because the chunks have moved to another tier.
package struct RemovePieces: Message {
    /// 32 bytes for each chunk. At most 32768 bytes.
    package var chunks: [UInt8]
    /// 8 bytes for each chunk, as in DeleteChunks. At most 8192 bytes.
    package var numbers: [UInt8]
    package var epoch: UInt64

    package init(chunks: [UInt8], numbers: [UInt8], epoch: UInt64) {
        self.chunks = chunks
        self.numbers = numbers
        self.epoch = epoch
    }

    package static let layout = unsafe Layout(cairn__remove_pieces__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemovePieces.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 32768, "RemovePieces.chunks")
        numbers = unsafe try readBytes(c.pointee.numbers, max: 8192, "RemovePieces.numbers")
        epoch = unsafe c.pointee.epoch
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_pieces__init, for: "RemovePieces")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 32768, "RemovePieces.chunks")
        unsafe c.pointee.numbers = try arena.bytes(numbers, max: 8192, "RemovePieces.numbers")
        unsafe c.pointee.epoch = epoch
        return unsafe Native(c)
    }
}

/// Requests the digests of all kinds of pieces, without those of empty partitions.
package struct DigestPieces: Message {
    /// Where the page begins: the kind's number times 4096, plus the partition.
    package var start: UInt32

    package init(start: UInt32) {
        self.start = start
    }

    package static let layout = unsafe Layout(cairn__digest_pieces__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DigestPieces.self)
        start = unsafe c.pointee.start
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__digest_pieces__init, for: "DigestPieces")
        unsafe c.pointee.start = start
        return unsafe Native(c)
    }
}

package struct PieceDigests: Message {
    /// 16 bytes for each digest, little-endian: its position, as in DigestPieces (4 bytes), and the
    /// digest, as in ChunkDigests. At most 49152 bytes.
    package var digests: [UInt8]
    package var epoch: UInt64
    /// Where the next page begins. Absent on the last page.
    package var next: UInt32?

    package init(digests: [UInt8], epoch: UInt64, next: UInt32? = nil) {
        self.digests = digests
        self.epoch = epoch
        self.next = next
    }

    package static let layout = unsafe Layout(cairn__piece_digests__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PieceDigests.self)
        digests = unsafe try readBytes(c.pointee.digests, max: 49152, "PieceDigests.digests")
        epoch = unsafe c.pointee.epoch
        next = unsafe c.pointee.has_next != 0 ? c.pointee.next : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__piece_digests__init, for: "PieceDigests")
        unsafe c.pointee.digests = try arena.bytes(digests, max: 49152, "PieceDigests.digests")
        unsafe c.pointee.epoch = epoch
        if let next {
            unsafe c.pointee.has_next = 1
            unsafe c.pointee.next = next
        }
        return unsafe Native(c)
    }
}

package struct PieceList: Message {
    /// 41 bytes for each piece: the chunk's hash, the piece's length and its last use (4 bytes each,
    /// little-endian), and 1 if it is marked for deletion. At most 41984 bytes.
    package var pieces: [UInt8]
    package var hasMore: Bool

    package init(pieces: [UInt8], hasMore: Bool) {
        self.pieces = pieces
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__piece_list__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PieceList.self)
        pieces = unsafe try readBytes(c.pointee.pieces, max: 41984, "PieceList.pieces")
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__piece_list__init, for: "PieceList")
        unsafe c.pointee.pieces = try arena.bytes(pieces, max: 41984, "PieceList.pieces")
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct DescribeChunk: Message {
    /// Exactly 32 bytes.
    package var chunk: FixedBytes<32>

    package init(chunk: FixedBytes<32>) {
        self.chunk = chunk
    }

    package static let layout = unsafe Layout(cairn__describe_chunk__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DescribeChunk.self)
        chunk = unsafe try readFixedBytes(c.pointee.chunk, "DescribeChunk.chunk")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__describe_chunk__init, for: "DescribeChunk")
        unsafe c.pointee.chunk = try arena.bytes(chunk, "DescribeChunk.chunk")
        return unsafe Native(c)
    }
}

package enum StorageReplyReply: Equatable, Sendable {
    case done(ChunkDone)
    case piece(ChunkPiece)
    case lengths(ChunkLengths)
    case names(ChunkNames)
    case failed(StorageFailure)
    case digests(ChunkDigests)
    case numbers(ChunkNumbers)
    case state(ChunkState)
    case pieceDigests(PieceDigests)
    case problems(NodeProblems)
    case pieces(PieceList)
    case index(IndexMessage)
}

package struct StorageReply: Message {
    package var ticket: UInt64
    /// Whether the node is under user load, so that repair must slow down.
    package var isBusy: Bool?
    package var reply: StorageReplyReply

    package init(ticket: UInt64, isBusy: Bool? = nil, reply: StorageReplyReply) {
        self.ticket = ticket
        self.isBusy = isBusy
        self.reply = reply
    }

    package static let layout = unsafe Layout(cairn__storage_reply__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StorageReply.self)
        ticket = unsafe c.pointee.ticket
        isBusy = unsafe c.pointee.has_is_busy != 0 ? c.pointee.is_busy != 0 : nil
        switch unsafe c.pointee.reply_case.rawValue {
        case 2:
            reply = unsafe try .done(ChunkDone(Native(c.pointee.done)))
        case 3:
            reply = unsafe try .piece(ChunkPiece(Native(c.pointee.piece)))
        case 4:
            reply = unsafe try .lengths(ChunkLengths(Native(c.pointee.lengths)))
        case 5:
            reply = unsafe try .names(ChunkNames(Native(c.pointee.names)))
        case 6:
            reply = unsafe try .failed(StorageFailure(Native(c.pointee.failed)))
        case 7:
            reply = unsafe try .digests(ChunkDigests(Native(c.pointee.digests)))
        case 8:
            reply = unsafe try .numbers(ChunkNumbers(Native(c.pointee.numbers)))
        case 9:
            reply = unsafe try .state(ChunkState(Native(c.pointee.state)))
        case 760:
            reply = unsafe try .pieceDigests(PieceDigests(Native(c.pointee.piece_digests)))
        case 11:
            reply = unsafe try .problems(NodeProblems(Native(c.pointee.problems)))
        case 12:
            reply = unsafe try .pieces(PieceList(Native(c.pointee.pieces)))
        case 430:
            reply = unsafe try .index(IndexMessage(Native(c.pointee.index)))
        default: throw .missing(field: "StorageReply.reply")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__storage_reply__init, for: "StorageReply")
        unsafe c.pointee.ticket = ticket
        if let isBusy {
            unsafe c.pointee.has_is_busy = 1
            unsafe c.pointee.is_busy = isBusy ? 1 : 0
        }
        switch reply {
        case .done(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 2)
            unsafe c.pointee.done = try value.fill(arena).bound(to: Cairn__ChunkDone.self)
        case .piece(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 3)
            unsafe c.pointee.piece = try value.fill(arena).bound(to: Cairn__ChunkPiece.self)
        case .lengths(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 4)
            unsafe c.pointee.lengths = try value.fill(arena).bound(to: Cairn__ChunkLengths.self)
        case .names(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 5)
            unsafe c.pointee.names = try value.fill(arena).bound(to: Cairn__ChunkNames.self)
        case .failed(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 6)
            unsafe c.pointee.failed = try value.fill(arena).bound(to: Cairn__StorageFailure.self)
        case .digests(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 7)
            unsafe c.pointee.digests = try value.fill(arena).bound(to: Cairn__ChunkDigests.self)
        case .numbers(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 8)
            unsafe c.pointee.numbers = try value.fill(arena).bound(to: Cairn__ChunkNumbers.self)
        case .state(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 9)
            unsafe c.pointee.state = try value.fill(arena).bound(to: Cairn__ChunkState.self)
        case .pieceDigests(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 760)
            unsafe c.pointee.piece_digests = try value.fill(arena).bound(
                to: Cairn__PieceDigests.self)
        case .problems(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 11)
            unsafe c.pointee.problems = try value.fill(arena).bound(to: Cairn__NodeProblems.self)
        case .pieces(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 12)
            unsafe c.pointee.pieces = try value.fill(arena).bound(to: Cairn__PieceList.self)
        case .index(let value):
            unsafe c.pointee.reply_case = .init(rawValue: 430)
            unsafe c.pointee.index = try value.fill(arena).bound(to: Cairn__IndexMessage.self)
        }
        return unsafe Native(c)
    }
}

package struct ChunkDone: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__chunk_done__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_done__init, for: "ChunkDone")
        return unsafe Native(c)
    }
}

/// A piece of the requested range, whose bytes follow. The last piece ends the reply.
package struct ChunkPiece: Message {
    /// The offset of this piece in the requested range.
    package var offset: UInt32
    /// CRC-32C of the whole chunk, if all of it was asked for.
    package var checksum: UInt32?
    /// The chunk's last use, in seconds since 1970. Only in replies to maintenance.
    package var lastUse: UInt32?

    package init(offset: UInt32, checksum: UInt32? = nil, lastUse: UInt32? = nil) {
        self.offset = offset
        self.checksum = checksum
        self.lastUse = lastUse
    }

    package static let layout = unsafe Layout(cairn__chunk_piece__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChunkPiece.self)
        offset = unsafe c.pointee.offset
        checksum = unsafe c.pointee.has_checksum != 0 ? c.pointee.checksum : nil
        lastUse = unsafe c.pointee.has_last_use != 0 ? c.pointee.last_use : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_piece__init, for: "ChunkPiece")
        unsafe c.pointee.offset = offset
        if let checksum {
            unsafe c.pointee.has_checksum = 1
            unsafe c.pointee.checksum = checksum
        }
        if let lastUse {
            unsafe c.pointee.has_last_use = 1
            unsafe c.pointee.last_use = lastUse
        }
        return unsafe Native(c)
    }
}

package struct ChunkLengths: Message {
    /// Four bytes for each chunk, little-endian: its length, or the highest number if it isn't stored. At
    /// most 4096 bytes.
    package var byteCounts: [UInt8]

    package init(byteCounts: [UInt8]) {
        self.byteCounts = byteCounts
    }

    package static let layout = unsafe Layout(cairn__chunk_lengths__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChunkLengths.self)
        byteCounts = unsafe try readBytes(
            c.pointee.byte_counts, max: 4096, "ChunkLengths.byte_counts")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_lengths__init, for: "ChunkLengths")
        unsafe c.pointee.byte_counts = try arena.bytes(
            byteCounts, max: 4096, "ChunkLengths.byte_counts")
        return unsafe Native(c)
    }
}

package struct ChunkNames: Message {
    /// 36 bytes for each chunk: its hash and, little-endian, its length. At most 36864 bytes.
    package var chunks: [UInt8]
    package var hasMore: Bool

    package init(chunks: [UInt8], hasMore: Bool) {
        self.chunks = chunks
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__chunk_names__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChunkNames.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 36864, "ChunkNames.chunks")
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_names__init, for: "ChunkNames")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 36864, "ChunkNames.chunks")
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct ChunkDigests: Message {
    /// 12 bytes for each partition, little-endian: how many chunks there are, and the XOR of 8 bytes
    /// of their hashes. At most 49152 bytes.
    package var digests: [UInt8]
    package var epoch: UInt64

    package init(digests: [UInt8], epoch: UInt64) {
        self.digests = digests
        self.epoch = epoch
    }

    package static let layout = unsafe Layout(cairn__chunk_digests__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChunkDigests.self)
        digests = unsafe try readBytes(c.pointee.digests, max: 49152, "ChunkDigests.digests")
        epoch = unsafe c.pointee.epoch
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_digests__init, for: "ChunkDigests")
        unsafe c.pointee.digests = try arena.bytes(digests, max: 49152, "ChunkDigests.digests")
        unsafe c.pointee.epoch = epoch
        return unsafe Native(c)
    }
}

package struct ChunkNumbers: Message {
    /// The number of each chunk's deletion mark: 8 bytes, little-endian; 0 if the chunk isn't stored.
    /// At most 8192 bytes.
    package var numbers: [UInt8]

    package init(numbers: [UInt8]) {
        self.numbers = numbers
    }

    package static let layout = unsafe Layout(cairn__chunk_numbers__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChunkNumbers.self)
        numbers = unsafe try readBytes(c.pointee.numbers, max: 8192, "ChunkNumbers.numbers")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_numbers__init, for: "ChunkNumbers")
        unsafe c.pointee.numbers = try arena.bytes(numbers, max: 8192, "ChunkNumbers.numbers")
        return unsafe Native(c)
    }
}

/// The state of a chunk on one node. Times are nanoseconds since 1970.
package struct ChunkState: Message {
    /// The chunk's size. Absent if the chunk isn't stored.
    package var byteCount: UInt32?
    package var condemnedUntil: UInt64?
    /// When the chunk was deleted. Its bytes are retained for some days.
    package var deleted: UInt64?
    /// The size of the deleted chunk.
    package var byteCountDeleted: UInt32?

    package init(
        byteCount: UInt32? = nil, condemnedUntil: UInt64? = nil, deleted: UInt64? = nil,
        byteCountDeleted: UInt32? = nil
    ) {
        self.byteCount = byteCount
        self.condemnedUntil = condemnedUntil
        self.deleted = deleted
        self.byteCountDeleted = byteCountDeleted
    }

    package static let layout = unsafe Layout(cairn__chunk_state__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChunkState.self)
        byteCount = unsafe c.pointee.has_byte_count != 0 ? c.pointee.byte_count : nil
        condemnedUntil = unsafe c.pointee.has_condemned_until != 0 ? c.pointee.condemned_until : nil
        deleted = unsafe c.pointee.has_deleted != 0 ? c.pointee.deleted : nil
        byteCountDeleted =
            unsafe c.pointee.has_byte_count_deleted != 0 ? c.pointee.byte_count_deleted : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_state__init, for: "ChunkState")
        if let byteCount {
            unsafe c.pointee.has_byte_count = 1
            unsafe c.pointee.byte_count = byteCount
        }
        if let condemnedUntil {
            unsafe c.pointee.has_condemned_until = 1
            unsafe c.pointee.condemned_until = condemnedUntil
        }
        if let deleted {
            unsafe c.pointee.has_deleted = 1
            unsafe c.pointee.deleted = deleted
        }
        if let byteCountDeleted {
            unsafe c.pointee.has_byte_count_deleted = 1
            unsafe c.pointee.byte_count_deleted = byteCountDeleted
        }
        return unsafe Native(c)
    }
}

/// The fragments of one erasure code on one node.
package struct FragmentTotals: Message {
    package var dataCount: UInt32
    package var count: UInt64
    package var byteCount: UInt64

    package init(dataCount: UInt32, count: UInt64, byteCount: UInt64) {
        self.dataCount = dataCount
        self.count = count
        self.byteCount = byteCount
    }

    package static let layout = unsafe Layout(cairn__fragment_totals__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FragmentTotals.self)
        dataCount = unsafe c.pointee.data_count
        count = unsafe c.pointee.count
        byteCount = unsafe c.pointee.byte_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__fragment_totals__init, for: "FragmentTotals")
        unsafe c.pointee.data_count = dataCount
        unsafe c.pointee.count = count
        unsafe c.pointee.byte_count = byteCount
        return unsafe Native(c)
    }
}

/// A node's storage statistics. Each partition's chunk replicas are counted by the first of the
/// nodes that store the partition.
package struct StorageReport: Message {
    package var chunkCount: UInt64
    package var byteCount: UInt64
    package var byteCountFree: UInt64
    /// The part of `chunk_count` and `byte_count` that is fragments, by code. At most 3 items.
    package var fragments: [FragmentTotals]
    /// The part of `byte_count` that takes no disk space, because of compression.
    package var byteCountSaved: UInt64?
    /// The objects in the cold store, in the partitions that this node collects.
    package var coldCount: UInt64?
    package var coldByteCount: UInt64?
    package var cold: ColdReport?
    /// Whether a requested round of moves between tiers has yet to end.
    package var isTierRoundPending: Bool?
    /// Why the last round left chunks in another tier than their own. At most 1 KiB.
    package var tierObstacle: String?
    /// The chunks that this node has moved between tiers since it started.
    package var convertedCount: UInt64?
    package var convertedByteCount: UInt64?
    /// Empty if the node has only one disk. At most 32 items.
    package var disks: [DiskReport]
    /// The number of partitions whose chunk replicas this node counts, and the time of the oldest
    /// check among them. The time is 0 until all are checked under the current placement.
    package var partitionCount: UInt32
    package var checked: UInt64
    /// The number of under-replicated chunks in the counted partitions: a node that should store them
    /// lacks them, or has not confirmed them.
    package var belowTargetCount: UInt64
    /// Chunks without a good replica, which only a backup can bring back.
    /// At most 100 items of at most 64 bytes.
    package var lost: [String]
    /// The number and total size of the replicas that this node has repaired since it started.
    package var repairedCount: UInt64
    package var repairedByteCount: UInt64
    /// When the last complete scrub began; 0 if none has finished.
    package var verified: UInt64
    /// The chunks that were scrubbed, and found damaged, since the node started.
    package var verifiedCount: UInt64
    package var damagedCount: UInt64
    /// Garbage: chunks that are marked for deletion, and chunks that are deleted but still retained.
    package var condemnedCount: UInt64
    package var deletedCount: UInt64
    package var deletedByteCount: UInt64
    /// The number of partitions whose chunks this node has yet to take over from their former nodes.
    package var awaitedCount: UInt32
    /// Estimates of the chunks that this node must still fetch, and of the time that this will take.
    package var missingCount: UInt64?
    package var secondsLeft: UInt64?
    /// When this report's repair and scrub counters started from zero.
    package var started: UInt64?
    /// The epoch of the placement under which chunk replicas were counted, and how many replicas its
    /// latest table requires. Absent if there was no count.
    package var epoch: UInt64?
    package var isPlacementChanging: Bool?
    package var replicaCount: UInt32?
    /// When the last search for lost chunks began. Absent until one has covered this node's partitions.
    package var searched: UInt64?
    /// Why the disk is out of service. At most 1 KiB.
    package var diskFailure: String?

    package init(
        chunkCount: UInt64, byteCount: UInt64, byteCountFree: UInt64,
        fragments: [FragmentTotals] = [], byteCountSaved: UInt64? = nil, coldCount: UInt64? = nil,
        coldByteCount: UInt64? = nil, cold: ColdReport? = nil, isTierRoundPending: Bool? = nil,
        tierObstacle: String? = nil, convertedCount: UInt64? = nil,
        convertedByteCount: UInt64? = nil, disks: [DiskReport] = [], partitionCount: UInt32,
        checked: UInt64, belowTargetCount: UInt64, lost: [String] = [], repairedCount: UInt64,
        repairedByteCount: UInt64, verified: UInt64, verifiedCount: UInt64, damagedCount: UInt64,
        condemnedCount: UInt64, deletedCount: UInt64, deletedByteCount: UInt64,
        awaitedCount: UInt32, missingCount: UInt64? = nil, secondsLeft: UInt64? = nil,
        started: UInt64? = nil, epoch: UInt64? = nil, isPlacementChanging: Bool? = nil,
        replicaCount: UInt32? = nil, searched: UInt64? = nil, diskFailure: String? = nil
    ) {
        self.chunkCount = chunkCount
        self.byteCount = byteCount
        self.byteCountFree = byteCountFree
        self.fragments = fragments
        self.byteCountSaved = byteCountSaved
        self.coldCount = coldCount
        self.coldByteCount = coldByteCount
        self.cold = cold
        self.isTierRoundPending = isTierRoundPending
        self.tierObstacle = tierObstacle
        self.convertedCount = convertedCount
        self.convertedByteCount = convertedByteCount
        self.disks = disks
        self.partitionCount = partitionCount
        self.checked = checked
        self.belowTargetCount = belowTargetCount
        self.lost = lost
        self.repairedCount = repairedCount
        self.repairedByteCount = repairedByteCount
        self.verified = verified
        self.verifiedCount = verifiedCount
        self.damagedCount = damagedCount
        self.condemnedCount = condemnedCount
        self.deletedCount = deletedCount
        self.deletedByteCount = deletedByteCount
        self.awaitedCount = awaitedCount
        self.missingCount = missingCount
        self.secondsLeft = secondsLeft
        self.started = started
        self.epoch = epoch
        self.isPlacementChanging = isPlacementChanging
        self.replicaCount = replicaCount
        self.searched = searched
        self.diskFailure = diskFailure
    }

    package static let layout = unsafe Layout(cairn__storage_report__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StorageReport.self)
        chunkCount = unsafe c.pointee.chunk_count
        byteCount = unsafe c.pointee.byte_count
        byteCountFree = unsafe c.pointee.byte_count_free
        fragments = unsafe try readList(
            c.pointee.fragments, count: c.pointee.n_fragments, max: 3, "StorageReport.fragments"
        ) { item throws(SchemaError) in unsafe try FragmentTotals(Native(item)) }
        byteCountSaved =
            unsafe c.pointee.has_byte_count_saved != 0 ? c.pointee.byte_count_saved : nil
        coldCount = unsafe c.pointee.has_cold_count != 0 ? c.pointee.cold_count : nil
        coldByteCount = unsafe c.pointee.has_cold_byte_count != 0 ? c.pointee.cold_byte_count : nil
        cold = unsafe try c.pointee.cold != nil ? ColdReport(Native(c.pointee.cold)) : nil
        isTierRoundPending =
            unsafe c.pointee.has_is_tier_round_pending != 0
            ? c.pointee.is_tier_round_pending != 0 : nil
        tierObstacle =
            unsafe try c.pointee.tier_obstacle != nil
            ? readText(c.pointee.tier_obstacle, max: 1024, "StorageReport.tier_obstacle") : nil
        convertedCount = unsafe c.pointee.has_converted_count != 0 ? c.pointee.converted_count : nil
        convertedByteCount =
            unsafe c.pointee.has_converted_byte_count != 0 ? c.pointee.converted_byte_count : nil
        disks = unsafe try readList(
            c.pointee.disks, count: c.pointee.n_disks, max: 32, "StorageReport.disks"
        ) { item throws(SchemaError) in unsafe try DiskReport(Native(item)) }
        partitionCount = unsafe c.pointee.partition_count
        checked = unsafe c.pointee.checked
        belowTargetCount = unsafe c.pointee.below_target_count
        lost = unsafe try readList(
            c.pointee.lost, count: c.pointee.n_lost, max: 100, "StorageReport.lost"
        ) { item throws(SchemaError) in unsafe try readText(item, max: 64, "StorageReport.lost") }
        repairedCount = unsafe c.pointee.repaired_count
        repairedByteCount = unsafe c.pointee.repaired_byte_count
        verified = unsafe c.pointee.verified
        verifiedCount = unsafe c.pointee.verified_count
        damagedCount = unsafe c.pointee.damaged_count
        condemnedCount = unsafe c.pointee.condemned_count
        deletedCount = unsafe c.pointee.deleted_count
        deletedByteCount = unsafe c.pointee.deleted_byte_count
        awaitedCount = unsafe c.pointee.awaited_count
        missingCount = unsafe c.pointee.has_missing_count != 0 ? c.pointee.missing_count : nil
        secondsLeft = unsafe c.pointee.has_seconds_left != 0 ? c.pointee.seconds_left : nil
        started = unsafe c.pointee.has_started != 0 ? c.pointee.started : nil
        epoch = unsafe c.pointee.has_epoch != 0 ? c.pointee.epoch : nil
        isPlacementChanging =
            unsafe c.pointee.has_is_placement_changing != 0
            ? c.pointee.is_placement_changing != 0 : nil
        replicaCount = unsafe c.pointee.has_replica_count != 0 ? c.pointee.replica_count : nil
        searched = unsafe c.pointee.has_searched != 0 ? c.pointee.searched : nil
        diskFailure =
            unsafe try c.pointee.disk_failure != nil
            ? readText(c.pointee.disk_failure, max: 1024, "StorageReport.disk_failure") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__storage_report__init, for: "StorageReport")
        unsafe c.pointee.chunk_count = chunkCount
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.byte_count_free = byteCountFree
        unsafe (c.pointee.fragments, c.pointee.n_fragments) = try arena.list(
            fragments, max: 3, "StorageReport.fragments"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__FragmentTotals.self)
        }
        if let byteCountSaved {
            unsafe c.pointee.has_byte_count_saved = 1
            unsafe c.pointee.byte_count_saved = byteCountSaved
        }
        if let coldCount {
            unsafe c.pointee.has_cold_count = 1
            unsafe c.pointee.cold_count = coldCount
        }
        if let coldByteCount {
            unsafe c.pointee.has_cold_byte_count = 1
            unsafe c.pointee.cold_byte_count = coldByteCount
        }
        if let cold {
            unsafe c.pointee.cold = try cold.fill(arena).bound(to: Cairn__ColdReport.self)
        }
        if let isTierRoundPending {
            unsafe c.pointee.has_is_tier_round_pending = 1
            unsafe c.pointee.is_tier_round_pending = isTierRoundPending ? 1 : 0
        }
        if let tierObstacle {
            unsafe c.pointee.tier_obstacle = try arena.text(
                tierObstacle, max: 1024, "StorageReport.tier_obstacle")
        }
        if let convertedCount {
            unsafe c.pointee.has_converted_count = 1
            unsafe c.pointee.converted_count = convertedCount
        }
        if let convertedByteCount {
            unsafe c.pointee.has_converted_byte_count = 1
            unsafe c.pointee.converted_byte_count = convertedByteCount
        }
        unsafe (c.pointee.disks, c.pointee.n_disks) = try arena.list(
            disks, max: 32, "StorageReport.disks"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__DiskReport.self)
        }
        unsafe c.pointee.partition_count = partitionCount
        unsafe c.pointee.checked = checked
        unsafe c.pointee.below_target_count = belowTargetCount
        unsafe (c.pointee.lost, c.pointee.n_lost) = try arena.list(
            lost, max: 100, "StorageReport.lost"
        ) { item throws(SchemaError) in unsafe try arena.text(item, max: 64, "StorageReport.lost") }
        unsafe c.pointee.repaired_count = repairedCount
        unsafe c.pointee.repaired_byte_count = repairedByteCount
        unsafe c.pointee.verified = verified
        unsafe c.pointee.verified_count = verifiedCount
        unsafe c.pointee.damaged_count = damagedCount
        unsafe c.pointee.condemned_count = condemnedCount
        unsafe c.pointee.deleted_count = deletedCount
        unsafe c.pointee.deleted_byte_count = deletedByteCount
        unsafe c.pointee.awaited_count = awaitedCount
        if let missingCount {
            unsafe c.pointee.has_missing_count = 1
            unsafe c.pointee.missing_count = missingCount
        }
        if let secondsLeft {
            unsafe c.pointee.has_seconds_left = 1
            unsafe c.pointee.seconds_left = secondsLeft
        }
        if let started {
            unsafe c.pointee.has_started = 1
            unsafe c.pointee.started = started
        }
        if let epoch {
            unsafe c.pointee.has_epoch = 1
            unsafe c.pointee.epoch = epoch
        }
        if let isPlacementChanging {
            unsafe c.pointee.has_is_placement_changing = 1
            unsafe c.pointee.is_placement_changing = isPlacementChanging ? 1 : 0
        }
        if let replicaCount {
            unsafe c.pointee.has_replica_count = 1
            unsafe c.pointee.replica_count = replicaCount
        }
        if let searched {
            unsafe c.pointee.has_searched = 1
            unsafe c.pointee.searched = searched
        }
        if let diskFailure {
            unsafe c.pointee.disk_failure = try arena.text(
                diskFailure, max: 1024, "StorageReport.disk_failure")
        }
        return unsafe Native(c)
    }
}

/// The raw bytes that follow are an `IndexRequest` or an `IndexResponse`. From format version 5 on.
package struct IndexMessage: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__index_message__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_message__init, for: "IndexMessage")
        return unsafe Native(c)
    }
}

/// One of a node's several disks.
package struct DiskReport: Message {
    /// At most 256 bytes.
    package var path: String
    /// The replicas and fragments on the disk.
    package var pieceCount: UInt64
    package var byteCount: UInt64
    package var byteCountFree: UInt64
    /// Why the disk is out of service. At most 256 bytes.
    package var failure: String?

    package init(
        path: String, pieceCount: UInt64, byteCount: UInt64, byteCountFree: UInt64,
        failure: String? = nil
    ) {
        self.path = path
        self.pieceCount = pieceCount
        self.byteCount = byteCount
        self.byteCountFree = byteCountFree
        self.failure = failure
    }

    package static let layout = unsafe Layout(cairn__disk_report__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DiskReport.self)
        path = unsafe try readText(c.pointee.path, max: 256, "DiskReport.path")
        pieceCount = unsafe c.pointee.piece_count
        byteCount = unsafe c.pointee.byte_count
        byteCountFree = unsafe c.pointee.byte_count_free
        failure =
            unsafe try c.pointee.failure != nil
            ? readText(c.pointee.failure, max: 256, "DiskReport.failure") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__disk_report__init, for: "DiskReport")
        unsafe c.pointee.path = try arena.text(path, max: 256, "DiskReport.path")
        unsafe c.pointee.piece_count = pieceCount
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.byte_count_free = byteCountFree
        if let failure {
            unsafe c.pointee.failure = try arena.text(failure, max: 256, "DiskReport.failure")
        }
        return unsafe Native(c)
    }
}

package struct ListProblems: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__list_problems__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__list_problems__init, for: "ListProblems")
        return unsafe Native(c)
    }
}

/// A node's problems and statistics, for the administration page.
package struct NodeProblems: Message {
    /// At most 12 items of at most 4096 bytes.
    package var sentences: [String]
    /// Older releases send none of the following fields.
    package var storage: StorageReport?
    /// The Raft groups that the node leads; the list may be truncated. At most 64 items.
    package var ledGroups: [LedGroup]
    package var ledGroupCount: UInt32?
    /// At most 32 items.
    package var jobs: [JobWorkerReport]
    /// Absent unless the node is a gateway.
    package var searchLag: SearchLag?

    package init(
        sentences: [String] = [], storage: StorageReport? = nil, ledGroups: [LedGroup] = [],
        ledGroupCount: UInt32? = nil, jobs: [JobWorkerReport] = [], searchLag: SearchLag? = nil
    ) {
        self.sentences = sentences
        self.storage = storage
        self.ledGroups = ledGroups
        self.ledGroupCount = ledGroupCount
        self.jobs = jobs
        self.searchLag = searchLag
    }

    package static let layout = unsafe Layout(cairn__node_problems__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodeProblems.self)
        sentences = unsafe try readList(
            c.pointee.sentences, count: c.pointee.n_sentences, max: 12, "NodeProblems.sentences"
        ) { item throws(SchemaError) in
            unsafe try readText(item, max: 4096, "NodeProblems.sentences")
        }
        storage =
            unsafe try c.pointee.storage != nil ? StorageReport(Native(c.pointee.storage)) : nil
        ledGroups = unsafe try readList(
            c.pointee.led_groups, count: c.pointee.n_led_groups, max: 64, "NodeProblems.led_groups"
        ) { item throws(SchemaError) in unsafe try LedGroup(Native(item)) }
        ledGroupCount = unsafe c.pointee.has_led_group_count != 0 ? c.pointee.led_group_count : nil
        jobs = unsafe try readList(
            c.pointee.jobs, count: c.pointee.n_jobs, max: 32, "NodeProblems.jobs"
        ) { item throws(SchemaError) in unsafe try JobWorkerReport(Native(item)) }
        searchLag =
            unsafe try c.pointee.search_lag != nil ? SearchLag(Native(c.pointee.search_lag)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__node_problems__init, for: "NodeProblems")
        unsafe (c.pointee.sentences, c.pointee.n_sentences) = try arena.list(
            sentences, max: 12, "NodeProblems.sentences"
        ) { item throws(SchemaError) in
            unsafe try arena.text(item, max: 4096, "NodeProblems.sentences")
        }
        if let storage {
            unsafe c.pointee.storage = try storage.fill(arena).bound(to: Cairn__StorageReport.self)
        }
        unsafe (c.pointee.led_groups, c.pointee.n_led_groups) = try arena.list(
            ledGroups, max: 64, "NodeProblems.led_groups"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__LedGroup.self)
        }
        if let ledGroupCount {
            unsafe c.pointee.has_led_group_count = 1
            unsafe c.pointee.led_group_count = ledGroupCount
        }
        unsafe (c.pointee.jobs, c.pointee.n_jobs) = try arena.list(
            jobs, max: 32, "NodeProblems.jobs"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__JobWorkerReport.self)
        }
        if let searchLag {
            unsafe c.pointee.search_lag = try searchLag.fill(arena).bound(to: Cairn__SearchLag.self)
        }
        return unsafe Native(c)
    }
}

/// The number of drives with changes that a node hasn't indexed yet, and the longest wait among them.
package struct SearchLag: Message {
    package var driveCount: UInt64
    package var milliseconds: UInt64

    package init(driveCount: UInt64, milliseconds: UInt64) {
        self.driveCount = driveCount
        self.milliseconds = milliseconds
    }

    package static let layout = unsafe Layout(cairn__search_lag__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SearchLag.self)
        driveCount = unsafe c.pointee.drive_count
        milliseconds = unsafe c.pointee.milliseconds
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__search_lag__init, for: "SearchLag")
        unsafe c.pointee.drive_count = driveCount
        unsafe c.pointee.milliseconds = milliseconds
        return unsafe Native(c)
    }
}

/// What one node does with one kind of job.
package struct JobWorkerReport: Message {
    package var kind: JobKind
    package var runningCount: UInt32
    /// Why the node runs no jobs of this kind, or only some. At most 512 bytes.
    package var obstacle: String?

    package init(kind: JobKind, runningCount: UInt32, obstacle: String? = nil) {
        self.kind = kind
        self.runningCount = runningCount
        self.obstacle = obstacle
    }

    package static let layout = unsafe Layout(cairn__job_worker_report__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobWorkerReport.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "JobWorkerReport.kind")
        runningCount = unsafe c.pointee.running_count
        obstacle =
            unsafe try c.pointee.obstacle != nil
            ? readText(c.pointee.obstacle, max: 512, "JobWorkerReport.obstacle") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__job_worker_report__init, for: "JobWorkerReport")
        unsafe c.pointee.kind = Cairn__JobKind(rawValue: kind.rawValue)
        unsafe c.pointee.running_count = runningCount
        if let obstacle {
            unsafe c.pointee.obstacle = try arena.text(
                obstacle, max: 512, "JobWorkerReport.obstacle")
        }
        return unsafe Native(c)
    }
}

package struct LedGroup: Message {
    package var group: UInt64

    package init(group: UInt64) {
        self.group = group
    }

    package static let layout = unsafe Layout(cairn__led_group__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LedGroup.self)
        group = unsafe c.pointee.group
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__led_group__init, for: "LedGroup")
        unsafe c.pointee.group = group
        return unsafe Native(c)
    }
}

package struct StorageFailure: Message {
    package var code: StorageFailureCode
    /// At most 1 KiB.
    package var message: String

    package init(code: StorageFailureCode, message: String) {
        self.code = code
        self.message = message
    }

    package static let layout = unsafe Layout(cairn__storage_failure__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StorageFailure.self)
        code = unsafe try readValue(c.pointee.code.rawValue, "StorageFailure.code")
        message = unsafe try readText(c.pointee.message, max: 1024, "StorageFailure.message")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__storage_failure__init, for: "StorageFailure")
        unsafe c.pointee.code = Cairn__StorageFailureCode(rawValue: code.rawValue)
        unsafe c.pointee.message = try arena.text(message, max: 1024, "StorageFailure.message")
        return unsafe Native(c)
    }
}
