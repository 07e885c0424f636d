internal import Chunks
internal import Crypto
internal import KeyValue
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// A storage client whose answers are checked against the ledger and the chunks' true contents.
struct CheckedClient {
    let client: StorageClient
    let lane: any Lane
    let ledger: ReplicaLedger
    let pool: ChunkPool

    private static let answerTime = Duration.seconds(5)

    private var deadline: Instant { lane.clock.now() + Self.answerTime }

    private func begin() async -> ReplicaLedger.Call? {
        let began = ledger.machines.simulator.now
        return await client.view.map { ReplicaLedger.Call(began: began, view: $0) }
    }

    /// Returns nil if the client has learned of another placement since the call began.
    private func end(_ call: ReplicaLedger.Call?) async -> ReplicaLedger.Call? {
        guard let call, let view = await client.view, view.epoch == call.view.epoch else {
            return nil
        }
        return (view.next == nil) == (call.view.next == nil) ? call : nil
    }

    func store(_ id: Digest) async throws {
        let bytes = pool[id]
        let chunk = ChunkBuffer(
            id, in: AlignedBuffer(capacity: ChunkBuffer.capacity(for: bytes.count)))
        _ = unsafe chunk.append(bytes.span.bytes)
        let call = await begin()
        try await client.store(chunk, until: deadline)
        if let call = await end(call) { ledger.checkStored(id, by: call) }
    }

    func areStored(_ ids: [Digest]) async throws -> [Bool] {
        let call = await begin()
        let byteCounts = try await client.storedByteCounts(of: ids, until: deadline)
        if let call = await end(call) {
            for (id, byteCount) in zip(ids, byteCounts) {
                guard let byteCount else {
                    ledger.checkNotStored(id, by: call)
                    continue
                }
                ledger.checkStored(id, by: call)
                if byteCount != pool[id].count { ledger.fail("chunk \(id) has another length") }
            }
        }
        return byteCounts.map { $0 != nil }
    }

    func keepStored(_ ids: [Digest]) async throws {
        let call = await begin()
        try await client.keepStored(ids.map { ($0, pool[$0].count) }, within: Self.answerTime)
        guard let call = await end(call) else { return }
        for id in ids { ledger.checkStored(id, by: call) }
    }

    /// Declares a chunk with a wrong length, as a hostile user may.
    func keepStored(_ id: Digest, lengthOffBy error: Int) async throws {
        guard pool[id].count + error > 0 else { return }
        try await client.keepStored([(id, pool[id].count + error)], within: Self.answerTime)
        ledger.fail("chunk \(id) counts as stored with a wrong length")
    }

    /// Reads as a download does.
    func read(_ id: Digest, _ range: Range<Int>) async throws {
        let call = await begin()
        do {
            let bytes = try await client.reading(id, range, until: deadline).bytes()
            let found = bytes.buffer.withBytes { [UInt8](copying: $0.extracting(bytes.range)) }
            if found != Array(pool[id][range]) { ledger.fail("chunk \(id) has other bytes") }
        } catch {
            if Self.isLoss(error), let call = await end(call) { ledger.checkLost(id, by: call) }
            throw error
        }
    }

    /// Returns whether the check before a download finds one of the chunks lost.
    func findsLoss(among ids: [Digest]) async -> Bool {
        do { try await client.checkReadable(ids, until: deadline) } catch {
            return Self.isLoss(error)
        }
        return false
    }

    private static func isLoss(_ error: any Error) -> Bool {
        let kind = (error as? StorageError)?.kind
        return kind == .refused(.missing) || kind == .refused(.damaged)
    }

    /// Reads as a backup does. The backup leaves out a chunk whose length is given as 0.
    func backUp(_ ids: [Digest], from offset: Int) async {
        let call = await begin()
        let read = ClientReadChunks(chunks: ids.flatMap(\.array), offset: UInt32(offset))
        let answer = await client.contents(of: read, within: Self.answerTime).chunks
        let ended = await end(call)
        if answer.isEmpty { ledger.fail("a backup gets no chunk") }
        for (place, (id, content)) in zip(ids, answer).enumerated() {
            guard content.byteCount != 0 else {
                if let ended { ledger.checkAbsent(id, by: ended) }
                continue
            }
            let expected = pool[id].dropFirst(place == 0 ? offset : 0)
            let isWhole = content.data.isEmpty || content.data.count == expected.count
            guard content.byteCount == .max || content.byteCount == pool[id].count,
                expected.starts(with: content.data), isWhole || place == answer.count - 1
            else { return ledger.fail("a backup gets other bytes for chunk \(id)") }
        }
    }

    /// Asks for the state of the nodes, as the administration page does.
    func checkStatus(of nodes: [UInt64]) async {
        _ = await client.problems(of: Set(nodes))
        _ = await client.diskFailures()
    }
}
