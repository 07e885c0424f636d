internal import Backup
internal import Crypto
internal import NativeClient
internal import Schema
internal import World

/// Gets chunks for a backup over the native protocol.
struct ClusterChunkSource: ChunkSource {
    let cluster: BackupConnection
    /// Each of these nodes can fetch any chunk from the nodes that store it.
    let nodes: [Endpoint]

    func contents(of read: ClientReadChunks, turn: Int) async throws -> ChunkContents {
        var failure: any Error = ClientError.refused(
            .notDone(.notNow, "no node is reachable to read file content from"))
        for attempt in nodes.indices {
            let node = nodes[(turn + attempt) % nodes.count]
            do {
                let answer = try await cluster.connection(to: node).ask(.readChunks(read))
                guard case .contents(let contents) = answer else {
                    throw ClientError.malformed(node)
                }
                return contents
            } catch { failure = error }
        }
        throw failure
    }

    func isInFile(_ chunk: Digest) async throws -> Bool {
        let question = ClientLocate(chunk: FixedBytes(bytes: chunk.bytes))
        guard case .located(let found) = try await cluster.client.ask(.locate(question)) else {
            return true
        }
        return found.isInFile != false
    }

    func pause() async throws { try await Task.sleep(for: .seconds(1)) }
}
