internal import Backup
internal import Cluster
internal import Crypto
internal import NativeClient
internal import Schema
internal import World

/// Gets chunks for a backup over the native protocol.
struct ClusterChunkSource: ChunkSource {
    let cluster: BackupConnection
    let region: UInt32?
    /// Each of these nodes can fetch any chunk of the region from the nodes that store it.
    let nodes: [Endpoint]

    func contents(of read: ClientReadChunks, turn: Int) async throws -> ChunkContents {
        var failure: any Error = ClientError.refused(
            .notDone(.notNow, "no node is reachable to read file content from"))
        let rotated = nodes.indices.map { nodes[(turn + $0) % nodes.count] }
        for node in cluster.preferringResponsive(rotated) {
            do {
                let answer = try await cluster.ask(.readChunks(read), of: node)
                guard case .contents(let contents) = answer else {
                    throw ClientError.malformed(node)
                }
                return contents
            } catch { failure = error }
        }
        throw failure
    }

    func areInFiles(_ chunks: [Digest]) async throws -> [Bool] {
        var check = ChunkReferenceCheck(chunks: chunks.map(\.array), isOfFiles: true, in: region)
        let query = try ShardQuery(question: .references(check.query)).encoded()
        var inputs = [ChunkReferenceCheck.Input.begin]
        while !inputs.isEmpty {
            var effects = ChunkReferenceCheck.Effects()
            check.step(inputs.removeFirst(), into: &effects)
            if case .areReferenced(let answer) = effects.outcome { return answer }
            guard effects.outcome == nil else { break }
            if let table = effects.table,
                case .slots(let slots) = try await cluster.ask(.slots(table))
            {
                inputs.append(.table(slots))
            }
            for shard in effects.shards {
                let answer = try ShardQueryAnswer(decoding: await cluster.client.read(shard, query))
                guard case .references(let found) = answer.answer else { continue }
                inputs.append(.references(shard: shard, found))
            }
        }
        return chunks.map { _ in true }
    }

    func pause() async throws { try await cluster.pause(.seconds(1)) }
}
