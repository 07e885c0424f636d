internal import Chunks
internal import Coding
internal import Crypto
internal import Placement
internal import Synchronization

// Compressing records. Fragments are compressed when they are written. Replicas wait until the
// node is quiet, because compression is slower than an upload. The scrub finds those that a restart
// or a long queue has dropped.
extension StorageNode {
    private static let uncompressedCountMax = 1 << 18

    /// Queues a new replica for compression, if a small sample shrinks.
    func noteIfCompressible(_ chunk: ChunkBuffer) {
        let (middle, sampleByteCount) = (chunk.byteCount / 2, 4 << 10)
        guard middle >= sampleByteCount,
            chunk.withBytes({
                ContentEncoding.isWorthCompressing($0.extracting(middle..<middle + sampleByteCount))
            })
        else { return }
        uncompressed.withLock { if $0.count < Self.uncompressedCountMax { $0.append(chunk.id) } }
    }

    /// Reads and verifies a piece. Then compresses its record, if that saves enough space.
    func scrub(_ id: Digest, _ kind: PieceKind) async throws(StorageError) {
        let piece = try await read(id, revives: false, for: .maintenance, kind: kind)
        guard !piece.wasCompressed, await compress(piece) else { return }
        // After a failure, such as on a full disk, the old record stays until the next scrub.
        _ = try? await withStores(kind) { try $0.shrink(piece, at: $1) }
        byteCountUnsaved += piece.byteCount
    }

    /// Prepares a compressed record on the maintenance lane, where no upload waits for it.
    @discardableResult func compress(_ piece: ChunkBuffer) async -> Bool {
        // A disk that hangs may still use the buffer.
        guard !hasHangingDisk,
            let reader = disksInService.first?.reader(of: .replica, for: .maintenance)
        else { return false }
        return (try? await reader.lane.call { piece.compress() }) ?? false
    }

    /// The disk space that compression saves.
    var byteCountSaved: Int {
        get async {
            var byteCount = 0
            for disk in disksInService {
                byteCount += await disk.writer.look { $0.byteCountSaved } ?? 0
            }
            return byteCount
        }
    }
}
