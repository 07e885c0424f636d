internal import Backup
internal import Crypto
internal import Schema
internal import StorageMachines
internal import VirtualWorld
internal import World

/// Gets chunks for a backup through any running gateway.
struct SimulatedChunkSource: ChunkSource {
    struct NoAnswer: Error {}

    let files: SimulatedStorageNodes

    func contents(of read: ClientReadChunks, turn: Int) async throws -> ChunkContents {
        for _ in 0..<3 {
            let found = await withCheckedContinuation { continuation in
                files.contents(of: read) { continuation.resume(returning: $0) }
            }
            if let found { return found }
            await pause()
        }
        throw NoAnswer()
    }

    func areInFiles(_ chunks: [Digest]) async -> [Bool] {
        await withCheckedContinuation { continuation in
            files.areReferenced(chunks, isOfFiles: true) {
                continuation.resume(returning: $0 ?? chunks.map { _ in true })
            }
        }
    }

    func pause() async {
        await withCheckedContinuation { continuation in
            files.machines.simulator.schedule(after: .milliseconds(100)) { continuation.resume() }
        }
    }
}
