package import Crypto

/// One chunk in the chunk list of a file.
package struct ChunkInfo: Hashable, Sendable {
    package var hash: Digest
    package var byteCount: Int

    package init(hash: Digest, byteCount: Int) {
        self.hash = hash
        self.byteCount = byteCount
    }
}

extension Digest {
    /// The digest of a file's content: the SHA-256 of its bytes if it has at most one chunk, and
    /// otherwise the SHA-256 of its chunks' hashes.
    ///
    /// Files with the same size and digest are equal. The reverse holds only if they were cut at
    /// the same places.
    package init(ofChunks chunks: [ChunkInfo]) {
        if chunks.count == 1 {
            self = chunks[0].hash
            return
        }
        var hasher = SHA256()
        for chunk in chunks { chunk.hash.withBytes { hasher.update($0) } }
        self = hasher.finish()
    }
}
