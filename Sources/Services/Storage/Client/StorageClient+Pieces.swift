internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import World

// Calls about the replicas or fragments of one node, which may be this process's own.
extension StorageClient {
    private static let pieceAnswerTime = Duration.seconds(30)
    /// A busy node can read this many pieces of the largest size before the deadline.
    private static let confirmedCountMax = 16
    private static let removedCountMax = 1_024

    /// Returns when the piece is durable, and has no deletion mark.
    func storePiece(
        _ piece: ChunkBuffer, _ kind: PieceKind, at node: UInt64, _ epoch: UInt64
    ) async throws(StorageError) {
        try await store(piece, at: node, epoch, until: now + Self.pieceAnswerTime, kind: kind)
    }

    /// Reads a whole piece of this length. Its checksum is verified, but not the chunk's hash.
    func readPiece(
        _ id: Digest, _ kind: PieceKind, byteCount: Int, at node: UInt64, for purpose: ReadPurpose,
        until deadline: Instant
    ) async throws(StorageError) -> ChunkBuffer {
        guard 1...ChunkBuffer.byteCountMax ~= byteCount else { throw .malformed }
        let call = ReadChunk(
            chunk: id.fixed, offset: 0, byteCount: UInt32(byteCount),
            forMaintenance: purpose != .request, isLastCopy: purpose == .lastCopy ? true : nil)
        let isDownload = purpose == .request
        let bytes = try await read(call, at: node, forDownload: isDownload, deadline, kind: kind)
        let capacity = ChunkBuffer.capacity(for: byteCount)
        // Callers hold several pieces at once, which must not exhaust the pool that reads need.
        let piece = ChunkBuffer(id, in: downloadBuffer(capacity))
        _ = bytes.buffer.withBytes { piece.append($0.extracting(bytes.range)) }
        piece.lastUse = bytes.lastUse
        guard piece.byteCount == byteCount else { throw .malformed }
        return piece
    }

    /// Returns a page of the pieces in a range of hashes, in order.
    func listPieces(
        _ kind: PieceKind, after id: Digest?, through last: Digest?, at node: UInt64,
        _ epoch: UInt64
    ) async throws(StorageError) -> (pieces: [ListedPiece], hasMore: Bool) {
        if node == own, let local {
            return try await local.listPieces(kind, after: id, through: last, epoch)
        }
        let call = ListPieces(after: id?.fixed, through: last?.fixed, epoch: epoch)
        let reply = try await ask(
            node, .listPieces(call), kind: kind, until: now + Self.pieceAnswerTime)
        guard case .pieces(let list) = reply.body, let pieces = list.decoded(after: id) else {
            throw .malformed
        }
        return (pieces, list.hasMore)
    }

    /// Whether the node has just read each piece from its disk, and found no deletion mark.
    func confirmPieces(
        _ ids: [Digest], _ kind: PieceKind, at node: UInt64, _ epoch: UInt64
    ) async throws(StorageError) -> [Bool] {
        if node == own, let local { return try await local.confirm(ids, epoch, kind: kind) }
        var answers: [Bool] = []
        repeat {
            let part = Array(ids[answers.count...].prefix(Self.confirmedCountMax))
            let call = ConfirmPieces(chunks: part.joinedBytes, epoch: epoch)
            let reply = try await ask(
                node, .confirm(call), kind: kind, until: now + Self.pieceAnswerTime)
            guard case .lengths(let lengths) = reply.body,
                lengths.byteCounts.count == 4 * part.count
            else { throw .malformed }
            answers += lengths.decoded.map { $0 != nil }
        } while answers.count < ids.count
        return answers
    }

    /// Removes the pieces that still have these deletion marks. Their bytes are not retained.
    func removePieces(
        _ pieces: [(id: Digest, number: UInt64)], _ kind: PieceKind, at node: UInt64,
        _ epoch: UInt64
    ) async throws(StorageError) {
        if node == own, let local { return try await local.remove(pieces, epoch, kind: kind) }
        for part in pieces.batches(countMax: Self.removedCountMax) {
            let call = RemovePieces(
                chunks: part.map(\.id).joinedBytes,
                numbers: part.flatMap { StorageNode.littleEndian($0.number) }, epoch: epoch)
            _ = try await ask(node, .remove(call), kind: kind, until: now + Self.pieceAnswerTime)
        }
    }
}

extension PieceList {
    private static let itemByteCount = 41

    init(_ listed: [ListedPiece], hasMore: Bool) {
        var bytes: [UInt8] = []
        for piece in listed {
            piece.id.append(to: &bytes)
            bytes += StorageNode.littleEndian(UInt32(piece.byteCount))
            bytes += StorageNode.littleEndian(piece.lastUse)
            bytes.append(piece.isCondemned ? 1 : 0)
        }
        self.init(pieces: bytes, hasMore: hasMore)
    }

    /// Returns nil if the page is malformed, or would let its caller loop forever.
    fileprivate func decoded(after id: Digest?) -> [ListedPiece]? {
        guard pieces.count % Self.itemByteCount == 0, !(hasMore && pieces.isEmpty) else {
            return nil
        }
        func number(at start: Int) -> UInt32 {
            pieces[start..<start + 4].reversed().reduce(0) { $0 << 8 | UInt32($1) }
        }
        var listed: [ListedPiece] = []
        for start in stride(from: 0, to: pieces.count, by: Self.itemByteCount) {
            let piece = ListedPiece(
                id: Digest(bytes: .init { pieces[start + $0] }),
                byteCount: Int(number(at: start + 32)), lastUse: number(at: start + 36),
                isCondemned: pieces[start + 40] != 0)
            if let last = listed.last?.id ?? id, piece.id <= last { return nil }
            listed.append(piece)
        }
        return listed
    }
}
