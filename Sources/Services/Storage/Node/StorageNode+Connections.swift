internal import Chunks
internal import Crypto
internal import KeyValue
internal import Placement
internal import Schema
package import World

/// An incoming connection from a gateway or another storage node.
///
/// `@unchecked Sendable`: used in the node's isolation only.
final class InboundStorageConnection: @unchecked Sendable {
    let link: any MessageConnection
    /// Counts the node's connections in the order of their arrival.
    let number: Int
    /// The chunks that are being received, by request number.
    var arriving: [UInt64: ChunkBuffer] = [:]
    /// The chunks that are being sent, interleaved piece by piece.
    var leaving: [OutgoingChunk] = []
    var isPaused = false
    /// The timer that sends the next piece of a throttled chunk.
    var timer: (any LaneTimer)?

    struct OutgoingChunk {
        let ticket: UInt64
        let bytes: ChunkBytes
        let checksum: UInt32?
        /// Whether the chunk is sent in small pieces with pauses, because user requests share the
        /// executor.
        let isThrottled: Bool
        var offset = 0
    }

    init(_ link: any MessageConnection, number: Int) {
        self.link = link
        self.number = number
    }
}

/// Forwards a connection's events to the node actor.
private final class InboundConnectionHandler: ConnectionHandler {
    private let node: StorageNode

    init(_ node: StorageNode) { self.node = node }

    func connectionOpened(_ link: any MessageConnection) {}

    func link(_ link: any MessageConnection, received message: RawSpan) {
        node.assumeIsolated { $0.received(message, on: link) }
    }

    func connectionDrained(_ link: any MessageConnection) {
        node.assumeIsolated { node in
            guard let caller = node.callers[ObjectIdentifier(link)] else { return }
            caller.isPaused = false
            node.sendPieces(to: caller)
        }
    }

    func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {
        node.assumeIsolated { $0.callers[ObjectIdentifier(link)] = nil }
    }
}

extension StorageNode {
    /// Starts accepting connections. `isMember` checks that the peer still belongs to the cluster.
    package func listen(
        at endpoint: Endpoint, over network: any MessageNetwork,
        isMember: @escaping @Sendable (any MessageConnection) -> Bool,
        refused: @escaping @Sendable (Endpoint, NetworkError) -> Void
    ) throws(NetworkError) -> Endpoint {
        let listener = try network.listen(
            at: endpoint, settings: StorageFrame.linkSettings, on: lane,
            accept: { [weak self] link in
                guard let self, isMember(link) else { return nil }
                assumeIsolated {
                    $0.acceptedCount += 1
                    $0.callers[ObjectIdentifier(link)] = InboundStorageConnection(
                        link, number: $0.acceptedCount)
                }
                return InboundConnectionHandler(self)
            }, refused: refused)
        self.listener = listener
        return listener.endpoint
    }

    package func stopListening() {
        listener?.close()
        listener = nil
        closeCallers { _ in true }
    }

    /// The dictionary's order depends on addresses, which would make simulations differ.
    func closeCallers(where isClosed: (any MessageConnection) -> Bool) {
        for caller in callers.values.sorted(by: { $0.number < $1.number })
        where isClosed(caller.link) {
            caller.link.close()
        }
    }

    fileprivate func received(_ message: RawSpan, on link: any MessageConnection) {
        guard let caller = callers[ObjectIdentifier(link)] else { return }
        guard let (call, start) = frame.split(message, StorageCall.self) else {
            return link.abort()
        }
        guard let kind = PieceKind(number: call.kind ?? 0) else {
            return send(.failed(StorageError.malformed.failure), call.ticket, caller)
        }
        let bytes = message.extracting(start...)
        guard call.keepsLastUse == true else { return carryOut(call, kind, bytes, caller) }
        LastUse.$isRecorded.withValue(false) { carryOut(call, kind, bytes, caller) }
    }

    private func carryOut(
        _ call: StorageCall, _ kind: PieceKind, _ bytes: RawSpan, _ caller: InboundStorageConnection
    ) {
        let ticket = call.ticket
        switch call.call {
        case .store(let piece): take(piece, kind, bytes, ticket, caller)
        case .read(let read): answer(read, kind, ticket, caller)
        case .stat(let stat): answer(stat, kind, ticket, caller)
        case .listPieces(let list):
            answer(ticket, caller) { (node) throws(StorageError) in
                let found = try await node.listPieces(
                    kind, after: list.after.map { Digest($0) },
                    through: list.through.map { Digest($0) }, list.epoch)
                return .pieces(PieceList(found.pieces, hasMore: found.hasMore))
            }
        case .confirm(let confirm):
            guard let ids = [Digest](splitting: confirm.chunks) else { return caller.link.abort() }
            answer(ticket, caller) { (node) throws(StorageError) in
                let counts = try await node.confirmedByteCounts(of: ids, confirm.epoch, kind: kind)
                return .lengths(ChunkLengths(counts))
            }
        case .digestPieces(let page):
            answer(ticket, caller) { (node) throws(StorageError) in
                .pieceDigests(try await node.pieceDigests(from: page.start))
            }
        case .list(let list):
            answer(ticket, caller) { (node) throws(StorageError) in
                let found = try await node.list(
                    Int(list.partition), after: list.after.map { Digest($0) }, list.epoch,
                    kind: kind)
                return .names(
                    ChunkNames(chunks: ChunkList.encoded(found.chunks), hasMore: found.hasMore))
            }
        case .owe(let owe):
            answer(ticket, caller) { (node) throws(StorageError) in
                try await node.owe(Digest(owe.chunk), to: owe.node)
                return .done(ChunkDone())
            }
        case .digest(let asked):
            let selected = asked.selected
            guard selected?.allSatisfy({ $0 < PlacementTable.partitionCount }) ?? true else {
                return caller.link.abort()
            }
            answer(ticket, caller) { (node) throws(StorageError) in
                // Read the placement epoch before the digests. Writes under older epochs are
                // already refused, so the digests include every chunk written under them.
                let epoch = node.epoch
                let digests = try await node.confirmedDigests(kind: kind)
                return .digests(ChunkDigests(digests: digests.encoded(selected), epoch: epoch))
            }
        case .condemn(let condemn):
            guard let ids = [Digest](splitting: condemn.chunks) else { return caller.link.abort() }
            answer(ticket, caller) { (node) throws(StorageError) in
                let numbers = try await node.condemn(ids, condemn.epoch, kind: kind)
                return .numbers(ChunkNumbers(numbers: numbers.flatMap(Self.littleEndian)))
            }
        case .deleteChunks(let call):
            guard let marks = Self.marks(call.chunks, call.numbers) else {
                return caller.link.abort()
            }
            answer(ticket, caller) { (node) throws(StorageError) in
                try await node.delete(marks, call.epoch, kind: kind)
                return .done(ChunkDone())
            }
        case .remove(let call):
            guard let marks = Self.marks(call.chunks, call.numbers) else {
                return caller.link.abort()
            }
            answer(ticket, caller) { (node) throws(StorageError) in
                try await node.remove(marks, call.epoch, kind: kind)
                return .done(ChunkDone())
            }
        case .problems:
            answer(ticket, caller) { (node) throws(StorageError) in
                .problems(await node.problems())
            }
        case .index: answer(bytes, with: indexService, as: .index(IndexMessage()), ticket, caller)
        case .relay: answer(bytes, with: relayService, as: .relay(RelayMessage()), ticket, caller)
        case .describe(let describe):
            answer(ticket, caller) { (node) throws(StorageError) in
                .state(ChunkState(try await node.state(of: Digest(describe.chunk), kind: kind)))
            }
        }
    }

    private static func marks(_ ids: [UInt8], _ numbers: [UInt8]) -> [(id: Digest, number: UInt64)]?
    {
        guard let ids = [Digest](splitting: ids), numbers.count == 8 * ids.count else { return nil }
        return zip(ids, Self.numbers(numbers)).map { ($0, $1) }
    }

    private func answer(
        _ read: ReadChunk, _ kind: PieceKind, _ ticket: UInt64, _ caller: InboundStorageConnection
    ) {
        answer(ticket, caller) { (node) throws(StorageError) in
            let (bytes, checksum) = try await node.read(
                read.range, of: Digest(read.chunk), for: read.purpose, kind: kind)
            let isThrottled = node.demand.throttles(read.purpose)
            caller.leaving.append(
                .init(ticket: ticket, bytes: bytes, checksum: checksum, isThrottled: isThrottled))
            node.sendPieces(to: caller)
            return nil
        }
    }

    private func answer(
        _ stat: StatChunks, _ kind: PieceKind, _ ticket: UInt64, _ caller: InboundStorageConnection
    ) {
        guard let ids = [Digest](splitting: stat.chunks) else { return caller.link.abort() }
        guard kind == .replica else {
            return answer(ticket, caller) { (node) throws(StorageError) in
                let counts = try await node.byteCounts(of: ids, stat.epoch, kind: kind)
                node.recordUse(of: ids, stored: counts, kind)
                return .lengths(ChunkLengths(counts))
            }
        }
        // The inventory of replicas is in memory, so this needs no task.
        do throws(StorageError) {
            let counts = try byteCounts(of: ids, stat.epoch)
            send(.lengths(ChunkLengths(counts)), ticket, caller)
            recordUse(of: ids, stored: counts, kind)
        } catch { send(.failed(error.failure), ticket, caller) }
    }

    /// Passes a request's bytes to another part of this process.
    private func answer(
        _ bytes: RawSpan, with service: @escaping @Sendable ([UInt8]) async -> [UInt8]?,
        as reply: StorageReplyReply, _ ticket: UInt64, _ caller: InboundStorageConnection
    ) {
        let request = [UInt8](copying: bytes)
        answer(ticket, caller) { (node) throws(StorageError) in
            guard let response = await service(request),
                response.count <= StorageFrame.pieceByteCountMax
            else { throw StorageError(.refused(.busy), "the node can't answer this request now") }
            let head = StorageReply(ticket: ticket, reply: reply)
            if unsafe node.frame.send(head, response.span.bytes, on: caller.link) == .refused {
                caller.link.abort()
            }
            return nil
        }
    }

    /// Replies with the result or error of `body`. If `body` returns nil, it sends the reply
    /// itself.
    private func answer(
        _ ticket: UInt64, _ caller: InboundStorageConnection,
        _ body:
            @escaping @Sendable (isolated StorageNode) async throws(StorageError) ->
            StorageReplyReply?
    ) {
        Task(executorPreference: lane) { await self.reply(to: ticket, caller, body) }
    }

    private func reply(
        to ticket: UInt64, _ caller: InboundStorageConnection,
        _ body: @Sendable (isolated StorageNode) async throws(StorageError) -> StorageReplyReply?
    ) async {
        do throws(StorageError) {
            if let reply = try await body(self) { send(reply, ticket, caller) }
        } catch {
            send(.failed(error.failure), ticket, caller)
        }
    }

    private func send(
        _ reply: StorageReplyReply, _ ticket: UInt64, _ caller: InboundStorageConnection
    ) {
        // Sending fails only if the connection is closed, or the peer never reads its replies.
        let outcome = frame.send(
            StorageReply(ticket: ticket, isBusy: demand.isBusy, reply: reply), on: caller.link)
        if outcome == .refused { caller.link.abort() }
    }

    // MARK: Chunks in pieces

    private func take(
        _ piece: StoreChunk, _ kind: PieceKind, _ bytes: RawSpan, _ ticket: UInt64,
        _ caller: InboundStorageConnection
    ) {
        if piece.offset == 0 {
            if piece.forMaintenance != true { demand.countRequest() }
            guard 1...ChunkBuffer.byteCountMax ~= Int(piece.byteCount) else {
                return send(.failed(StorageError.malformed.failure), ticket, caller)
            }
            let capacity = ChunkBuffer.capacity(for: Int(piece.byteCount))
            guard let buffer = pool.buffer(capacity: capacity) else {
                let busy = StorageError(
                    .refused(.busy), "node \(node) has no memory for more chunks")
                return send(.failed(busy.failure), ticket, caller)
            }
            caller.arriving[ticket] = ChunkBuffer(Digest(piece.chunk), in: buffer)
        }
        // Ignore further pieces of a chunk that was already refused.
        guard let chunk = caller.arriving[ticket] else { return }
        guard chunk.byteCount == Int(piece.offset),
            chunk.byteCount + bytes.byteCount <= Int(piece.byteCount),
            chunk.append(bytes) == bytes.byteCount
        else { return caller.link.abort() }
        guard chunk.byteCount == Int(piece.byteCount) else { return chunk.updateChecksums() }
        caller.arriving[ticket] = nil
        chunk.lastUse = piece.lastUse
        guard chunk.checksum == piece.checksum else {
            return send(.failed(StorageError.malformed.failure), ticket, caller)
        }
        answer(ticket, caller) { (node) throws(StorageError) in
            let isThrottled = piece.forMaintenance == true && node.demand.isBusy
            try await node.store(chunk, piece.epoch, isThrottled: isThrottled, kind: kind)
            return .done(ChunkDone())
        }
    }

    /// Sends one piece of each chunk in turn, so that a large chunk doesn't delay small ones.
    func sendPieces(to caller: InboundStorageConnection) {
        while !caller.isPaused, !caller.leaving.isEmpty {
            var leaving = caller.leaving.removeFirst()
            let range = leaving.bytes.range
            let start = range.lowerBound + leaving.offset
            let byteCount = settings.pieceByteCount / (leaving.isThrottled ? 2 : 1)
            let end = min(start + byteCount, range.upperBound)
            let piece = ChunkPiece(
                offset: UInt32(leaving.offset), checksum: leaving.checksum,
                lastUse: leaving.bytes.lastUse)
            let reply = StorageReply(
                ticket: leaving.ticket, isBusy: demand.isBusy, reply: .piece(piece))
            let outcome = leaving.bytes.buffer.withBytes {
                frame.send(reply, $0.extracting(start..<end), on: caller.link)
            }
            if outcome == .refused { return caller.link.abort() }
            caller.isPaused = outcome == .acceptedPause
            leaving.offset += end - start
            if end < range.upperBound { caller.leaving.append(leaving) }
            if leaving.isThrottled { return sendPiecesSoon(to: caller) }
        }
    }

    private func sendPiecesSoon(to caller: InboundStorageConnection) {
        if caller.timer == nil {
            caller.timer = lane.makeTimer { [weak self, weak caller] in
                if let caller { self?.assumeIsolated { $0.sendPieces(to: caller) } }
            }
        }
        caller.timer?.arm(after: .milliseconds(1))
    }

    static func littleEndian(_ number: some FixedWidthInteger) -> [UInt8] {
        stride(from: 0, to: number.bitWidth, by: 8).map { UInt8(truncatingIfNeeded: number >> $0) }
    }

    /// Decodes little-endian 64-bit integers.
    static func numbers(_ bytes: [UInt8]) -> [UInt64] {
        stride(from: 0, to: bytes.count, by: 8).map { start in
            (0..<8).reduce(0) { $0 | UInt64(bytes[start + $1]) << (8 * UInt64($1)) }
        }
    }
}

extension ReadChunk {
    var range: Range<Int> { Int(offset)..<Int(offset) + Int(byteCount) }
    var purpose: ReadPurpose {
        isLastCopy == true ? .lastCopy : forMaintenance ? .maintenance : .request
    }
}

extension ChunkState {
    init(_ chunk: StoredChunk) {
        self.init(
            byteCount: chunk.byteCount.map { UInt32($0) }, condemnedUntil: chunk.condemnation?.end,
            deleted: chunk.deleted, byteCountDeleted: chunk.byteCountDeleted.map { UInt32($0) },
            isDamaged: chunk.isDamaged ? true : nil)
    }
}

extension StorageError {
    static let malformed = StorageError(.refused(.malformed), "malformed chunk request or reply")
}
