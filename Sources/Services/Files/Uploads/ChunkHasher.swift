internal import Chunks
internal import Crypto
internal import Storage
package import World

/// Hashes chunks on dedicated threads, because a large chunk would block an event loop.
package struct ChunkHasher: Sendable {
    private let workers: [Worker]

    package init(on lanes: [any Lane]) {
        precondition(!lanes.isEmpty)
        workers = lanes.map { Worker(on: $0) }
    }

    /// Computes the chunk's hash. Also adds the chunk to the digest of the whole file, if a digest
    /// is given.
    func computeHash(_ chunk: ChunkBuffer, _ turn: Int, of whole: FileHasher?) async {
        await workers[turn % workers.count].computeHash(chunk, whole)
    }

    func add(_ bytes: ChunkBytes, _ turn: Int, to whole: FileHasher) async {
        await workers[turn % workers.count].add(bytes, to: whole)
    }

    private actor Worker {
        private let lane: any Lane

        nonisolated var unownedExecutor: UnownedSerialExecutor {
            unsafe lane.asUnownedSerialExecutor()
        }

        init(on lane: any Lane) { self.lane = lane }

        func computeHash(_ chunk: ChunkBuffer, _ whole: FileHasher?) {
            chunk.computeHash { whole?.add($0) }
        }

        func add(_ bytes: ChunkBytes, to whole: FileHasher) { whole.add(bytes) }
    }
}

extension Files {
    /// Hashes a chunk like `ChunkHasher`. A short chunk is hashed on the caller's lane, because that
    /// costs less than two crossings.
    func computeHash(_ chunk: ChunkBuffer, _ turn: Int, of whole: FileHasher?) async {
        guard chunk.byteCount > settings.uploads.hashedInPlaceByteCountMax else {
            return chunk.computeHash { whole?.add($0) }
        }
        await hashing.computeHash(chunk, turn, of: whole)
    }
}

/// SHA-256 of a file whose chunks come one after the other.
///
/// `@unchecked Sendable`: an upload waits for each chunk before it adds the next one.
final class FileHasher: @unchecked Sendable {
    private var digest = SHA256()

    func add(_ bytes: RawSpan) { digest.update(bytes) }

    func add(_ bytes: ChunkBytes) {
        bytes.buffer.withBytes { digest.update($0.extracting(bytes.range)) }
    }

    func finish() -> Digest { digest.finish() }
}
