internal import Chunks
package import Crypto
internal import Placement
package import Schema
internal import World

// Requests between storage nodes, for repair and garbage collection.
extension StorageClient {
    private static let answerTime = Duration.seconds(10)

    /// Returns each node's partition digests. Omits nodes that don't answer, or don't know the
    /// given placement epoch. Only those of `partitions` are valid, so that the bytes of a
    /// comparison don't grow with the number of nodes.
    func digests(
        of nodes: Set<UInt64>, in partitions: [Int], since epoch: UInt64 = 0
    ) async -> [UInt64: [PartitionDigests.Partition]] {
        let selected = partitions.count < PlacementTable.partitionCount ? partitions : nil
        let request = DigestChunks(
            partitions: selected?.flatMap { [UInt8(truncatingIfNeeded: $0), UInt8($0 >> 8)] })
        return await gather(nodes) { client, node in
            try? await client.digests(request, of: selected, at: node, since: epoch)
        }
    }

    private func digests(
        _ request: DigestChunks, of selected: [Int]?, at node: UInt64, since epoch: UInt64
    ) async throws(StorageError) -> [PartitionDigests.Partition] {
        if node == own, let local { return try await local.confirmedDigests().partitions }
        let reply = try await ask(node, .digest(request), until: now + Self.answerTime)
        guard case .digests(let answer) = reply.body, answer.epoch >= epoch,
            let digests = PartitionDigests.decoded(answer.digests, selected)
        else { throw .malformed }
        return digests
    }

    /// Marks chunks for deletion on a node. Returns a number for each mark, which the deletion must
    /// present; 0 for chunks that aren't stored there.
    func condemn(
        _ chunks: [Digest], at node: UInt64, _ epoch: UInt64, kind: PieceKind = .replica
    ) async throws(StorageError) -> [UInt64] {
        if node == own, let local { return try await local.condemn(chunks, epoch, kind: kind) }
        let condemn = CondemnChunks(chunks: chunks.joinedBytes, epoch: epoch)
        let reply = try await ask(node, .condemn(condemn), kind: kind, until: now + Self.answerTime)
        guard case .numbers(let answer) = reply.body, answer.numbers.count == 8 * chunks.count
        else {
            throw .malformed
        }
        return StorageNode.numbers(answer.numbers)
    }

    func delete(
        _ chunks: [(id: Digest, number: UInt64)], at node: UInt64, _ epoch: UInt64,
        kind: PieceKind = .replica
    ) async throws(StorageError) {
        if node == own, let local { return try await local.delete(chunks, epoch, kind: kind) }
        let delete = DeleteChunks(
            chunks: chunks.map(\.id).joinedBytes,
            numbers: chunks.flatMap { StorageNode.littleEndian($0.number) }, epoch: epoch)
        _ = try await ask(node, .deleteChunks(delete), kind: kind, until: now + Self.answerTime)
    }

    /// Returns a chunk's state on each storage node that answers.
    package func states(of chunk: Digest) async -> [UInt64: ChunkState] {
        let nodes = Set(view?.addresses.keys.map { $0 } ?? []).union(local == nil ? [] : [own])
        return await states(of: chunk, at: nodes)
    }

    func states(of chunk: Digest, at nodes: Set<UInt64>, kind: PieceKind = .replica) async
        -> [UInt64: ChunkState]
    {
        await gather(nodes) { client, node in
            try? await client.state(of: chunk, at: node, kind: kind)
        }
    }

    private func state(
        of chunk: Digest, at node: UInt64, kind: PieceKind = .replica
    ) async throws(StorageError) -> ChunkState {
        if node == own, let local {
            return ChunkState(try await local.state(of: chunk, kind: kind))
        }
        let describe = DescribeChunk(chunk: chunk.fixed)
        let reply = try await ask(node, .describe(describe), kind: kind, until: now + .seconds(3))
        guard case .state(let state) = reply.body else { throw .malformed }
        return state
    }

    /// Fetches from each reachable node its problems, its storage report and the Raft groups that
    /// it leads.
    package func problems(of nodes: Set<UInt64>) async -> [UInt64: NodeProblems] {
        await gather(nodes) { client, node in
            if node == client.own { return await client.local?.problems() }
            let reply = try? await client.ask(
                node, .problems(ListProblems()), until: client.now + .seconds(2))
            guard case .problems(let problems) = reply?.body else { return nil }
            return problems
        }
    }

    /// Sends an encoded `RelayedRequest` to another node, and returns its encoded `ClientAnswer`.
    package func relay(_ request: [UInt8], to node: UInt64, within time: Duration)
        async throws(StorageError) -> [UInt8]
    {
        try await ask(node, .relay(RelayMessage()), body: request, until: now + time).data ?? []
    }

    /// Whether the disk of each node has failed. Omits nodes that don't answer.
    package func diskFailures() async -> [UInt64: Bool] {
        guard let view else { return [:] }
        return await gather(Set(view.addresses.keys)) { (client, node) -> Bool? in
            do throws(StorageError) {
                // Send an empty query, which is answered from memory and fails only if the disk is
                // out of service.
                let (began, deadline) = (client.now, client.now + .seconds(2))
                _ = try await client.byteCounts(of: [], at: node, view.epoch, deadline)
                client.noteRoundTrip(client.now - began, to: node)
                return false
            } catch { return error.kind == .refused(.disk) ? true : nil }
        }
    }

    /// Queries the nodes concurrently.
    private func gather<Answer: Sendable>(
        _ nodes: Set<UInt64>,
        _ ask: @escaping @Sendable (isolated StorageClient, UInt64) async -> Answer?
    ) async -> [UInt64: Answer] {
        let tasks = nodes.sorted().map { node in
            (node, Task(executorPreference: lane) { await ask(self, node) })
        }
        var answers: [UInt64: Answer] = [:]
        for (node, task) in tasks { answers[node] = await task.value }
        return answers
    }
}

extension [Digest] {
    var joinedBytes: [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(count * Digest.byteCount)
        for id in self { id.append(to: &bytes) }
        return bytes
    }

    /// Fails unless the length is a multiple of the digest size.
    init?(splitting bytes: [UInt8]) {
        guard bytes.count % Digest.byteCount == 0 else { return nil }
        self = stride(from: 0, to: bytes.count, by: Digest.byteCount).compactMap { start in
            unsafe Digest(copying: bytes.span.bytes.extracting(start..<start + Digest.byteCount))
        }
    }
}

extension DigestChunks {
    /// The partitions to answer for. Nil for all of them.
    var selected: [Int]? {
        partitions.map { bytes in
            (0..<bytes.count / 2).map { Int(bytes[2 * $0]) | Int(bytes[2 * $0 + 1]) << 8 }
        }
    }
}
